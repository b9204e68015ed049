// Every cycle of the control flow gets a result, however it is written.
// RUN: %expect %s
#include <setjmp.h>
int work(void);
jmp_buf again;

void backward(int n) { next: if (n > 0) { n--; goto next; } } // proved
void retry(void) { next: if (work()) goto next; } // unknown
void two_entries(int n) { if (n) goto b; a: work(); b: work(); goto a; } // unknown
void computed(void) { static void *to[] = {&&a, &&b}; a: goto *to[work()]; b:; } // unknown
void long_jump(void) { for (volatile int i = 0; i < 9; i++) if (!setjmp(again)) work(); } // unknown: jumps
void once(void) { do work(); while (0); }
void old_style(n) char n; { while (n > 0) n--; } // proved
void after_setjmp(void) { if (!setjmp(again)) for (int i = 0; i < 9; i++) work(); } // proved
