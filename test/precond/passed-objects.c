// If a callee's accesses to an object passed to it depend on the caller's arguments, the bound becomes a precondition.
// REQUIRES: sandbox
// RUN: %python %S/Inputs/expect.py %transver %s %t
#include <string.h>

struct out { int mode; int is_full; unsigned sum; };
static unsigned decode(const unsigned char *s) {
  if (s[0] < 0x80) return s[0];
  if (s[0] < 0xe0) return s[0] << 6 ^ s[1];
  return s[0] << 12 ^ s[1] << 6 ^ s[2];
}
static int by_mode(const struct out *o, const char *s) {
  switch (o->mode) { case 1: return s[1]; case 3: return s[5]; default: return s[0]; }
}
static int by_choice(int is_wide, const char *s) { return s[is_wide ? 7 : 1]; }
static int two_calls_down(const struct out *o, const char *s) { return by_mode(o, s); }
static void print(struct out *o, const unsigned char *s) {
  const unsigned char *end = s + strlen((const char *)s);
  while (s != end) { o->sum ^= *s; s += *s < 0x80 ? 1 : *s < 0xe0 ? 2 : 3; }
}

// proved: c < 224
unsigned one_character(unsigned char c) { unsigned char s[2] = {c}; return decode(s); }
// proved: o != NULL; o->mode != 3
int switched(const struct out *o) { char s[4] = {0}; return by_mode(o, s); }
// proved: is_wide == 0
int chosen(int is_wide) { char s[4] = {0}; return by_choice(is_wide, s); }
// proved: o != NULL; o->mode != 3
int further_down(const struct out *o) { char s[4] = {0}; return two_calls_down(o, s); }
// proved: o != NULL; o->mode >= -48; o->mode < 80
void digit(struct out *o) { unsigned char s[2] = {'0' + o->mode}; print(o, s); }

// A call that violates such a precondition is a bug.
// found: a read is outside of s
unsigned breaks_it(void) { return one_character(0xe2); }
// found: a read is outside of s
int has_asked(const struct out *o) { char s[4] = {0}; return o->mode == 3 ? by_mode(o, s) : 0; }

// So is a call that is useless unless it goes out of bounds, and one that passes too large a length.
static int header(const struct out *o, const char *s) { return o->mode != 1 ? -1 : s[0] + s[7]; }
// found: a read is outside of s
int too_short(const struct out *o) { char s[4] = {0}; return header(o, s); }
static int put(struct out *o, char c) { if (o->is_full) return 0; o->sum ^= c; return 1; }
static void put_all(struct out *o, const char *s, int n) { for (int i = 0; i < n && put(o, s[i]); i++) {} }
// found: a read is outside of s
void too_many(struct out *o) { char s[4] = {0}; put_all(o, s, 5); }
