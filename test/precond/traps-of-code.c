// Errors that are invisible in the compiled code give no proof; the correct variants are proved.
// RUN: %python %S/Inputs/expect.py %transver %s %t
// clang-format off
#include <limits.h>
#include <stdio.h>
#include <string.h>
struct two { int a[2]; };
static struct two made(void){ struct two x = {{1, 2}}; return x; }
// wrong
int temporary(void){ int *p = made().a; return *p; }
// wrong
int jumped(void){ for (int i = 0; i < 2; i++) switch (i) { int y; case 0: y = 1; break; case 1: return y; } return 0; }
// wrong
int folded(void){ int a[2] = {INT_MAX + 1, 2}; return a[1]; }
// wrong
int calls_folded(void){ return folded(); }
// wrong
int folded_condition(void){ const int most = INT_MAX; if (most * 2 > 0) return 1; return 0; }
// wrong
int folded_shift(void){ unsigned a[1] = {1u << 40}; return a[0] > 0; }
// wrong
int folded_sign(void){ int a[1] = {1 << 31}; return a[0]; }
// wrong
int complex_sum(void){ _Complex int z = INT_MAX; z = z + z; return __real__ z; }
// wrong
int over_itself(void){ char b[20] = "abc"; sprintf(b, "%s!", b); return b[0]; }
// wrong
int into_itself(void){ char b[20] = "abc"; snprintf(b + 2, 9, "%s!", b); return b[0]; }
// wrong
void message(void){ strerror(1)[0] = 'x'; }
// proved
int element(void){ return made().a[1]; }
// proved
int fits(void){ int a[2] = {INT_MAX - 1 + 1, 1 << 30}; return a[1]; }
// proved
int beside_itself(void){ char b[20] = "abc"; snprintf(b + 4, 9, "%s!", b); return b[0]; }
// proved
int reads_message(void){ return strerror(1)[0]; }
