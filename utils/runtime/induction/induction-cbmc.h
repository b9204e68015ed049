/* SPDX-License-Identifier: Apache-2.0 */
/* The definitions that precede a sketch when it is passed to CBMC. A sketch (plugin/shared/sketch)
 * is the program with holes for loop invariants. This file is not preprocessed. */
typedef __int128 __transver_wide;

static _Bool __transver_any_bool(void) {
  unsigned char v;
  return v & 1;
}
static char __transver_any_char(void) {
  char v;
  return v;
}
static signed char __transver_any_schar(void) {
  signed char v;
  return v;
}
static unsigned char __transver_any_uchar(void) {
  unsigned char v;
  return v;
}
static short __transver_any_short(void) {
  short v;
  return v;
}
static unsigned short __transver_any_ushort(void) {
  unsigned short v;
  return v;
}
static int __transver_any_int(void) {
  int v;
  return v;
}
static unsigned __transver_any_uint(void) {
  unsigned v;
  return v;
}
static long __transver_any_long(void) {
  long v;
  return v;
}
static unsigned long __transver_any_ulong(void) {
  unsigned long v;
  return v;
}
static long long __transver_any_longlong(void) {
  long long v;
  return v;
}
static unsigned long long __transver_any_ulonglong(void) {
  unsigned long long v;
  return v;
}
static float __transver_any_float(void) {
  float v;
  return v;
}
static double __transver_any_double(void) {
  double v;
  return v;
}
static void *__transver_any_address(void) {
  void *v;
  return v;
}

/* The bound keeps offsets far from wrapping around in CBMC. SketchEmitter::farthest() uses
 * the same bound. */
static void *__transver_any_pointer(void) {
  void *v;
  __CPROVER_assume(__CPROVER_POINTER_OFFSET(v) >= 0 &&
                   __CPROVER_POINTER_OFFSET(v) <= (sizeof v == 4 ? 0xeffff : 0xffffffffff));
  return v;
}

static void __transver_any_memory(void *p, unsigned long n) {
  if (n) {
    unsigned char any[n];
    __CPROVER_array_replace((unsigned char *)p, any);
  }
}

/* Returns N as a symbolic value, so that CBMC does not flatten an array of that size. */
static unsigned long __transver_some(unsigned long n) {
  unsigned long v;
  __CPROVER_assume(v == n);
  return v;
}

/* Returns P, expressed in terms of BASE so that CBMC's points-to analysis sees its target. */
static void *__transver_from(const char *base, const void *p) {
  return __CPROVER_same_object(base, p)
             ? base + (__CPROVER_POINTER_OFFSET(p) - __CPROVER_POINTER_OFFSET(base))
             : p;
}

/* The amount of unread input. It is kept so far above 0 that one iteration cannot exhaust it. */
static long long __transver_inputs = 0x3fffffffffffff;
static void __transver_read_on(void) {
  long long v;
  __CPROVER_assume(v >= 0xffffffffff && v <= __transver_inputs);
  __transver_inputs = v;
}

/* For linked structures that are ordered by allocation time (plugin/passes/induction/Links.h): each
 * new allocation has a higher address than all earlier ones, by far more than its size. */
static unsigned long __transver_clock = 0x8000000000000000;
static void *__transver_any_older(void) {
  void *v = __transver_any_pointer();
  __CPROVER_assume((unsigned long)v <= __transver_clock + 0xffffffff);
  return v;
}
static void __transver_later(void) {
  unsigned long v;
  __CPROVER_assume(v >= __transver_clock && v < 0xfff0000000000000);
  __transver_clock = v;
}
static void *__transver_new(void) {
  void *v;
  if (__transver_fails && __transver_any_bool())
    return 0;
  __CPROVER_assume((unsigned long)v > __transver_clock + 0xffffffff &&
                   (unsigned long)v < 0xfff0000000000000);
  __transver_clock = (unsigned long)v;
  return v;
}

/* An arbitrary index that represents all array indices. It is undefined and hence
 * nondeterministic. */
extern long __transver_index;
static _Bool __transver_other; /* the last element read had a different index */
static long __transver_element(long index) {
  __transver_other = index != __transver_index;
  return index;
}

/* Set once the path has started an iteration inside the recurrent set. */
static int __transver_inside;
