// A cursor or a remaining length must move on every path, whatever the input holds.
// RUN: %expect %s
#include <stdint.h>
#include <string.h>
typedef const unsigned char *bytes;
void show(const void *);

void unchecked(bytes data, unsigned short size) {
  for (unsigned at = 0; at < size;) { // unknown: `at` does not advance if `length == 0`, read at line 10
    unsigned length = data[at];
    at += length;
  }
}

void checked(bytes p, unsigned left) {
  while (left) { // proved: left
    unsigned length = *p;
    if (!length || length > left) return;
    p += length, left -= length;
  }
}

void sum_wraps(bytes p, bytes end) { while (p < end) p += 8 + *(const uint64_t *)p; } // unknown
void scaled_step_wraps(const uint64_t *p) { while (*p > 0 && *p < 1ull << 62) p += *p; } // unknown
void skips_step(bytes p, bytes end) { while (p < end) { if (*p == 7) continue; p++; } } // unknown: on this path
void string(const char *s) { while (*s) s++; } // proved-if: the string that `*s` reads is terminated
void finds_next(const char *s) { while ((s = strchr(s, ','))) s++; } // proved
void finds_same(const char *s) { while ((s = strchr(s, ','))) show(s); } // unknown
void range(long *p, long *end) { for (; p != end; p++) show(p); } // holds-if: delimit an array
void range_skips_end(long *p, long *end) { for (; p != end; p += 2) show(p); } // unknown

void words(bytes p, bytes end) {
  while (p < end) { // proved
    while (p < end && *p == ' ') p++; // proved
    while (p < end && *p != ' ') p++; // proved
  }
}

void words_without_tab(bytes p, bytes end) {
  while (p < end) { // unknown
    while (p < end && *p == ' ') p++; // proved
    while (p < end && *p > ' ') p++; // proved
  }
}
void no_exit(int *p) { for (; 1; p++) *p = 0; } // unknown
void fixed_exit(int *p, int n) { while (n) *p++ = 0; } // unknown
