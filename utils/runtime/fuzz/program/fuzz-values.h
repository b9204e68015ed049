/* SPDX-License-Identifier: Apache-2.0 */
/* Decodes the fuzzer's bytes into nondeterministic values, as fuzz.c describes. */
#ifndef TRANSVER_FUZZ_VALUES_H
#define TRANSVER_FUZZ_VALUES_H

/* Many verification tasks read values forever. Most executions therefore end soon after their bytes
 * do. The others get a share of the work, since a task may first fill a large array. */
enum { SURPLUS_PER_RUN = 200, INITIAL_SURPLUS = 1 << 21 };
static long long surplus,
    max_surplus = LLONG_MAX; /* bytes requested beyond the input, in all executions */

static unsigned next_byte(void) {
  if (at >= byte_count && ++surplus > max_surplus)
    give_up();
#ifndef TRANSVER_AFL
  if (shared) /* `shared` is still null in constructors */
    shared->wants_choices = 1;
#endif
  return at < byte_count ? bytes[at++] : 0;
}

static unsigned long long note(const char *type, unsigned long long value) {
  if (given_count < MAX_INPUTS)
    given[given_count++] = (struct given){type, value};
  return value;
}

static unsigned long long integer(unsigned size) {
#ifdef TRANSVER_TASK
  /* Beyond the input, an integer is the program's first constant, which never ends `while
   * (nondet())`. It is therefore 0 for a third of the inputs, including the empty one. */
  if (at >= byte_count && byte_count % 3 == 0)
    return next_byte();
#endif
  unsigned kind = next_byte();
#ifdef TRANSVER_TASK
  if (kind - FIRST_SMALL < SMALL_COUNT)
    return kind - FIRST_SMALL;
#endif
  if (kind < 192)
    return (unsigned long long)special[kind % SPECIAL_COUNT];
  if (kind < 224)
    return (unsigned long long)(long long)(signed char)next_byte();
  unsigned long long value = 0;
  for (unsigned i = 0; i < size; i++)
    value |= (unsigned long long)next_byte() << 8 * i;
  return value;
}

#define INTEGER(name, type)                                                    \
  API type __VERIFIER_nondet_##name(void) {                                    \
    return (type)note(#type, (unsigned long long)(type)integer(sizeof(type))); \
  }
INTEGER(char, char)
INTEGER(schar, signed char)
INTEGER(uchar, unsigned char)
INTEGER(u8, unsigned char)
INTEGER(short, short)
INTEGER(ushort, unsigned short)
INTEGER(u16, unsigned short)
INTEGER(int, int)
INTEGER(uint, unsigned)
INTEGER(u32, unsigned)
INTEGER(unsigned, unsigned)
INTEGER(long, long)
INTEGER(ulong, unsigned long)
INTEGER(longlong, long long)
INTEGER(ulonglong, unsigned long long)
INTEGER(u64, unsigned long long)
INTEGER(size_t, unsigned long)
INTEGER(loff_t, long long)
INTEGER(sector_t, unsigned long)
#ifdef __SIZEOF_INT128__
/* Only 64 bits are chosen, because a replay reads no more. */
API __int128 __VERIFIER_nondet_int128(void) { return (long long)note("__int128", integer(8)); }
API unsigned __int128 __VERIFIER_nondet_uint128(void) {
  return note("unsigned __int128", integer(8));
}
#endif
API void __VERIFIER_nondet_memory(void *block, size_t size) {
  for (size_t i = 0; i < size; i++)
    ((unsigned char *)block)[i] = __VERIFIER_nondet_uchar();
}
static double number(void) {
  union {
    double number;
    unsigned long long bits;
  } value;
  unsigned kind = next_byte();
  if (kind < 200)
    value.number = (double)(long long)special[kind % SPECIAL_COUNT];
  else if (kind < 220)
    value.number = (double)(signed char)next_byte() / 4;
  else
    value.bits = integer(8);
  return value.number;
}
static double note_number(double number) {
  unsigned long long bits;
  memcpy(&bits, &number, sizeof bits);
  note("double", bits);
  return number;
}
API double __VERIFIER_nondet_double(void) { return note_number(number()); }
API float __VERIFIER_nondet_float(void) { return (float)note_number((float)number()); }
#define POINTER(name, type)                                        \
  API type __VERIFIER_nondet_##name(void) {                        \
    return (type)(unsigned long)note("unsigned long", integer(1)); \
  }
POINTER(pointer, void *)
POINTER(charp, char *)
POINTER(pchar, char *)
API void __VERIFIER_atomic_begin(void) {}
API void __VERIFIER_atomic_end(void) {}

#endif
