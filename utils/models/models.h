/* SPDX-License-Identifier: Apache-2.0 */
/* Declarations shared by all library models. Include this before any other header.
 *
 * A model is an ordinary C definition of a library function. It obtains everything that depends on
 * the environment (a byte of input, whether a file can be opened) from `__VERIFIER_nondet_T()`. A
 * verifier therefore sees a closed program, and a native execution can replay the values in a
 * counterexample. Each file has the functions of one header. README.md has the rules for models
 * and lists the __MODEL_* configuration macros. */
#ifndef TRANSVER_MODELS_H
#define TRANSVER_MODELS_H

/* Many parameters do not affect a model's behavior. */
#pragma clang diagnostic ignored "-Wunused-parameter"

/* Get the default declarations in every language mode, without the inline wrappers of optimized or
 * fortified builds and without redirection to other symbols. */
#define _DEFAULT_SOURCE 1
#undef _FORTIFY_SOURCE
#undef __OPTIMIZE__
#if __has_include(<features.h>)
#include <features.h>
#undef __GLIBC_USE_DEPRECATED_SCANF
#define __GLIBC_USE_DEPRECATED_SCANF 1
#endif

#include <errno.h>
#include <stdarg.h>
#include <stddef.h>

/* CBMC needs the parameter, which the macro of C23 drops. */
#undef va_start
#define va_start(list, last) __builtin_va_start(list, last)

/* If the program's allocations may fail, so do those in models (allocation.c). */
#ifdef __MODEL_MAY_FAIL
#include <malloc.h>
#include <stdlib.h>
extern void __model_runs_out(void);
extern void __model_gives_up(void);
#define OR_FAILS(call) \
  (__VERIFIER_nondet_bool() ? (errno = ENOMEM, __model_runs_out(), (void *)0) : (call))
#ifndef __MODEL_HAS_EXIT_HANDLERS
#define exit(status) (__model_gives_up(), exit(status))
#endif
#define malloc(size) OR_FAILS(malloc(size))
#define calloc(count, size) OR_FAILS(calloc(count, size))
#define realloc(block, size) OR_FAILS(realloc(block, size))
#endif

extern _Bool __VERIFIER_nondet_bool(void);
extern char __VERIFIER_nondet_char(void);
extern unsigned char __VERIFIER_nondet_uchar(void);
extern int __VERIFIER_nondet_int(void);
extern unsigned int __VERIFIER_nondet_uint(void);
extern long __VERIFIER_nondet_long(void);
extern long long __VERIFIER_nondet_longlong(void);
extern double __VERIFIER_nondet_double(void);
/* Havocs SIZE bytes at BLOCK in one step. */
extern void __VERIFIER_nondet_memory(void *block, size_t size);

/* The maximum size of an input in bytes. The user's limit does not apply to a program that may
 * read its own output, a device or a command's output (plugin/support/Sources.h). */
#ifdef __MODEL_READS_ANY_SIZE
#undef __MODEL_INPUT_SIZE
#define __MODEL_INPUT_SIZE (__LONG_MAX__ / 4 * 3)
#elif !defined __MODEL_INPUT_SIZE
#define __MODEL_INPUT_SIZE (1L << 30)
#endif

/* Unrolls a loop body eight times, so that a bounded model checker covers eight characters of a
 * string per unwinding. */
#define EIGHT_TIMES(...) \
  __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__

/* Likewise, but only where the user chooses the bound. */
#ifdef __MODEL_IS_COMPANION
#define UNROLLED EIGHT_TIMES
#else
#define UNROLLED(...) __VA_ARGS__
#endif

/* In a companion, whether main() has got arguments. */
extern _Bool __model_has_arguments;

/* Marks a model limit: if CONDITION holds, the real function may do more than the model does. A
 * program that can reach a limit is not proved safe, and WHAT names the limit in the report
 * (plugin/shared/ModelLimits.h). Execution continues, so violations can still be found. */
#ifdef __MODEL_HAS_BOUNDS
#define BEYOND(condition, what)                                    \
  {                                                                \
    extern void __model_beyond_##what(void) __attribute__((weak)); \
    if (condition)                                                 \
      __model_beyond_##what();                                     \
  }
#else
#define BEYOND(condition, what) ((void)0)
#endif
/* A limit that exists only to keep loops bounded. It does not apply under the inductive loop
 * abstraction (__MODEL_IN_ROUNDS), which havocs memory. */
#define BEYOND_UNWINDING(condition, what) BEYOND(condition, what##__unwinding)

/* Marks a model that takes a printf() format but does not implement `%n`. */
#ifdef __MODEL_COUNTS_OUTPUT
#define STORES_NO_COUNT() BEYOND(1, writes_through_the_arguments_of_this_format)
#else
#define STORES_NO_COUNT() ((void)0)
#endif
/* Marks a model that does not set errno if a number is out of range. */
#ifdef __MODEL_IGNORES_ERRNO
#define SETS_NO_ERRNO() ((void)0)
#elif defined __MODEL_IS_COMPANION
#define SETS_NO_ERRNO() (__VERIFIER_nondet_bool() ? (void)(errno = ERANGE) : (void)0)
#else
#define SETS_NO_ERRNO() BEYOND_UNWINDING(1, errno_after_this_conversion)
#endif
/* Marks a model whose result has a list of names or addresses of bounded length. */
#ifdef __MODEL_READS_LISTS
#define HAS_SHORT_LISTS() BEYOND(1, long_lists_of_members_aliases_and_addresses)
#else
#define HAS_SHORT_LISTS() ((void)0)
#endif

/* Only the "C" locale is modeled. The enumerator makes the verdict state the assumption that the
 * user's locale "" behaves like it. */
#ifdef __MODEL_NAMES_LOCALES
#define TAKES_LOCALE(name)                                         \
  {                                                                \
    enum { __model_one_locale };                                   \
    BEYOND(name[0] && (name[0] != 'C' || name[1]), named_locales); \
  }
#else
#define TAKES_LOCALE(name)       \
  {                              \
    enum { __model_one_locale }; \
  }
#endif

/* Returns a nondeterministic value in [LOW, HIGH]. The value is clamped and not constrained by an
 * assumption, so a native execution continues with any input. */
static __inline__ long __model_within(long low, long high) {
  long value = __VERIFIER_nondet_long();
  return value < low ? low : value > high ? high : value;
}

/* Returns a nondeterministic nonnegative int. */
static __inline__ int __model_natural(void) {
  int value = __VERIFIER_nondet_int();
  return value < 0 ? 0 : value;
}

/* Returns any value with the sign of ORDER, since comparison functions specify only the sign. */
static __inline__ int __model_sign(int order) {
  if (order == 0)
    return 0;
  const int any = __VERIFIER_nondet_int();
  return order < 0 ? (any < 0 ? any : -1) : any > 0 ? any : 1;
}

#define COMPARED(name, arguments, order) COMPUTED(name, arguments, __model_sign(order))

/* Evaluates VALUE on first use and yields the same result afterwards. */
#define SAME(type, value)          \
  ({                               \
    static type __model_known;     \
    static _Bool __model_is_known; \
    if (!__model_is_known) {       \
      __model_is_known = 1;        \
      __model_known = value;       \
    }                              \
    __model_known;                 \
  })

/* Disables memory checks in a function whose accesses are valid whenever its arguments are. The
 * arguments are checked at the call. */
#define CHECKED_AT_CALL __attribute__((no_sanitize("address", "null")))

/* Havocs SIZE bytes at TO. The last byte is first written separately, so that memory-safety checks
 * see the extent of the access. */
static __inline__ void __model_bytes(void *to, size_t size) {
  if (size) {
    ((char *)to)[size - 1] = 0;
    __VERIFIER_nondet_memory(to, size);
  }
}

/* Havocs SIZE bytes, which is at most MAX. CBMC handles a write of unknown size badly, but MAX is
 * usually a small constant. */
#ifdef __MODEL_IS_COMPANION
static __inline__ void __model_up_to_8(char *to, size_t i, size_t size, size_t max) {
  EIGHT_TIMES(if (i < max && i < size) to[i] = __VERIFIER_nondet_char(); i++;)
}
static __inline__ void __model_up_to_64(char *to, size_t i, size_t size, size_t max) {
  EIGHT_TIMES(if (i < max) __model_up_to_8(to, i, size, max); i += 8;)
}
static __inline__ void __model_some_bytes(void *to, size_t size, size_t max) {
  size_t i = 0;
  if (max > 512) {
    __model_bytes(to, size);
    return;
  }
  EIGHT_TIMES(if (i < max) __model_up_to_64(to, i, size, max); i += 64;)
}
#else
#define __model_some_bytes(to, size, max) __model_bytes(to, size)
#endif

/* Models a read of SIZE bytes at FROM. Memory-safety checks need only the first and last byte. */
static __inline__ void __model_reads(const void *from, size_t size) {
  if (size)
    (void)((const char *)from)[0], (void)((const char *)from)[size - 1];
}

/* Defined if the large-file functions are declared and use the same types as the plain ones. */
#if defined __USE_LARGEFILE64 && __SIZEOF_LONG__ == 8
#define __MODEL_LARGE 1
#endif

/* Havocs *TO, an optional output parameter that receives the previous setting. */
#define __model_old(to) ((to) ? __model_bytes(to, sizeof *(to)) : (void)0)

/* Havocs a buffer that the library takes over. Its bytes are not reported as program input. */
#define __model_uses(to, size) (GUESSES(1), __model_bytes(to, size), GUESSES(0))
/* Likewise for a buffer that the library may use for intermediate results, or leave unchanged. */
#define __model_may_use(to, size) \
  (GUESSES(1), __VERIFIER_nondet_bool() ? __model_bytes(to, size) : (void)0, GUESSES(0))

/* Models a read of the string S up to its terminator. Automata check the call itself, which avoids
 * a loop that would have to be unwound to the length of the string. */
void __model_reads_text(const char *s);
#define READS_STRING(s) ((void)*(s), __model_reads_text(s))

/* Preconditions of the C standard that no single memory access violates. The property valid-deref
 * forbids the calls of these two functions. Execution continues after them. */
void __model_invalid_argument(void), __model_overlap(void);
#define PRECONDITION(condition) ((condition) ? (void)0 : __model_invalid_argument())
/* Requires that the byte ranges [A, A_END) and [B, B_END) do not overlap. */
#define REQUIRE_DISJOINT(a, a_end, b, b_end) \
  ((size_t)(a_end) <= (size_t)(b) || (size_t)(b_end) <= (size_t)(a) ? (void)0 : __model_overlap())

/* Allocates SIZE bytes that the program may free but that do not count as leaked. */
void *__model_block(size_t size);
/* PATH_MAX limits the paths that a system call takes, but not the depth of a directory. */
#define MAX_PATH_LENGTH (1L << 30)
/* Returns null or an arbitrary nonempty path in a heap block that has exactly its size. */
#define NEW_PATH()                                                                   \
  ({                                                                                 \
    const size_t __model_length = (size_t)__model_within(1, MAX_PATH_LENGTH);        \
    char *const __model_path = malloc(__model_length + 1);                           \
    if (__model_path)                                                                \
      __model_bytes(__model_path, __model_length), __model_path[__model_length] = 0; \
    __model_path;                                                                    \
  })
/* Allocates SIZE zero bytes that must not be passed to free(); __model_release() deallocates them.
 */
void *__model_pages(size_t size);
void __model_release(void *block);

/* Some functions are deterministic but too complex for a verifier, so their models choose the
 * result nondeterministically. A native execution (__MODEL_RUNS) consumes the same
 * nondeterministic values, to keep later inputs in order, and then calls the real function.
 *
 * COMPUTED(NAME, (ARGUMENTS), GUESS) yields GUESS for a verifier and the real result natively. It
 * requires REAL(NAME) at file scope. GUESS_AT(TO) is the address to which GUESS writes an output:
 * TO for a verifier, and a temporary natively. */
#ifdef __MODEL_RUNS
/* Nondeterministic values between GUESSES(1) and GUESSES(0) are not reported as inputs. */
extern void __transver_guesses(int begins) __attribute__((weak));
#define GUESSES(begins) (__transver_guesses ? __transver_guesses(begins) : (void)0)
/* If CONDITION holds, records SIZE bytes as input of the program: a command-line argument (HOW is
 * 'a'), standard input ('i') or an environment variable ('v'). */
extern void __transver_given(char how, const void *from, size_t size) __attribute__((weak));
#define GIVEN(condition, how, from, size) \
  ((condition) && __transver_given ? __transver_given(how, from, size) : (void)0)
#define REAL(name) extern __typeof__(name) __model_real_##name __asm__(#name);
#define COMPUTED(name, arguments, guess)   \
  ({                                       \
    const int __model_errno = errno;       \
    GUESSES(1), (void)(guess), GUESSES(0); \
    errno = __model_errno;                 \
    __model_real_##name arguments;         \
  })
#define GUESS_AT(to) (&(__typeof__(*(to))){0})
#else
#define GUESSES(begins) ((void)0)
#define GIVEN(condition, how, from, size) ((void)0)
#define REAL(name)
#define COMPUTED(name, arguments, guess) (guess)
#define GUESS_AT(to) (to)
#endif

/* Sets errno to a nondeterministic positive value and returns RESULT. */
static __inline__ int __model_fail(int result) {
  int why = __VERIFIER_nondet_int();
  errno = why <= 0 ? EIO : why;
  return result;
}

/* Returns any truth value to a verifier, and false in a native execution. It selects a behavior
 * that needs a rare environment, so an alarm that depends on it is not confirmed. */
static __inline__ _Bool __model_rarely(void) {
  GUESSES(1);
  const _Bool happens = __VERIFIER_nondet_bool();
  GUESSES(0);
#ifdef __MODEL_RUNS
  return (void)happens, 0;
#else
  return happens;
#endif
}

/* Lets errno take any value, as after a function that recovers from the failure of a system call. A
 * native execution ignores the choice, so an alarm that depends on it is not confirmed. */
#ifdef __MODEL_IGNORES_ERRNO
#define MAY_SET_ERRNO() ((void)0)
#else
static __inline__ void __model_any_errno(void) {
  GUESSES(1);
  const int any __attribute__((unused)) = __model_natural();
  GUESSES(0);
#ifndef __MODEL_RUNS
  errno = any;
#endif
}
#define MAY_SET_ERRNO() __model_any_errno()
#endif

/* Returns 0, or -1 with errno set, as most system calls do. */
static __inline__ int __model_status(void) {
  return __VERIFIER_nondet_bool() ? (__model_fail(0), -1) : 0;
}

/* Records that the program consumed input. Input is finite, so a loop that does this in every
 * iteration is not an endless loop. A call that only waits, or that fails, consumes nothing. */
#if defined __MODEL_COUNTS_INPUT && !defined __MODEL_REPEATS_INPUT && \
    __SIZEOF_LONG__ == 8 /* for termination proofs by the shape analysis */
void __model_count_input(void);
#define __model_took() __model_count_input()
#else
static __inline__ void __model_took(void) {}
#endif

/* Sets errno and returns null. */
static __inline__ void *__model_nothing(void) {
  __model_fail(0);
  return 0;
}

/* Macros that define a function whose only visible effect is to succeed or fail. */
#define STATUS(name, ...) \
  int name(__VA_ARGS__) { return __model_status(); }
#define ON_PATH(name, ...) \
  int name(const char *path, ##__VA_ARGS__) { return READS_STRING(path), __model_status(); }
#define AT_PATH(name, ...)                                   \
  int name(int directory, const char *path, ##__VA_ARGS__) { \
    return READS_STRING(path), __model_status();             \
  }
#define READS_FROM(name, ...) \
  int name(__VA_ARGS__) { return (void)*(const char *)from, __model_status(); }
#define DESCRIPTOR(name, ...) \
  int name(__VA_ARGS__) { return __model_descriptor(); }
/* Like STATUS, but success also havocs *to. */
#define FILLS(name, ...)           \
  int name(__VA_ARGS__) {          \
    if (__VERIFIER_nondet_bool())  \
      return __model_fail(-1);     \
    __model_bytes(to, sizeof *to); \
    return 0;                      \
  }

/* Returns a file descriptor that is not in use, or -1 with errno set. */
int __model_descriptor(void);
/* True once descriptors may have been opened or closed without being tracked, as by fopen(). */
extern _Bool __model_has_gaps;

/* Returns a nonnegative value, or -1 with errno set. */
static __inline__ int __model_number(void) {
  return __VERIFIER_nondet_bool() ? __model_fail(-1) : __model_natural();
}

/* Returns true and sets errno if the descriptor is negative. */
static __inline__ _Bool __model_is_none(int file) {
  if (file < 0)
    errno = EBADF;
  return file < 0;
}

/* Returns a byte count of at most SIZE, or -1 with errno set. */
static __inline__ long __model_count(size_t size) {
  const size_t max = (size_t)-1 / 2;
  return __VERIFIER_nondet_bool() ? (__model_fail(0), -1)
                                  : __model_within(0, (long)(size < max ? size : max));
}
/* Like __model_count(), and havocs that many bytes at TO. */
static __inline__ long __model_take(void *to, size_t size) {
  const size_t max = (size_t)-1 / 2;
  const long got = __model_within(-1, (long)(size < max ? size : max));
  if (got < 0)
    return __model_fail(0), -1;
  if (got) /* A result of 0 means end of file, which consumes no input. */
    __model_took();
  if (got > 0)
    __model_some_bytes(to, (size_t)got, size);
  return got;
}

/* Calendar time in seconds. It is not monotonic, because the clock can be set. No Linux clock
 * reaches the end of the year 9999. */
#define LAST_SECOND (sizeof(long) == 8 ? (long)253402300799 : __LONG_MAX__)
#define __model_now() __model_within(0, LAST_SECOND)

/* Writes an arbitrary string of less than SIZE characters to TO and returns its length. */
static __inline__ size_t __model_text(char *to, size_t size) {
  const size_t length = (size_t)__model_within(0, (long)size - 1);
  __model_some_bytes(to, length, size);
  to[length] = 0;
  return length;
}

/* Returns an arbitrary string that belongs to the library, or null. Only one value of the first
 * choice allows a long string, so a counterexample has one only if it needs it. */
static __inline__ char *__model_any_text(void) {
  const _Bool may_be_long = __VERIFIER_nondet_int() == 0x4c4f4e47;
  const size_t length = (size_t)__model_within(0, may_be_long ? MAX_PATH_LENGTH : 255);
  char *const text = __model_pages(length + 1);
  if (text)
    __model_bytes(text, length);
  return text;
}

/* vfscanf() and vsscanf(). FILE is null if no stream is read. */
int __model_scan(void *file, const char *format, va_list list);
int __model_scan_text(const char *text, const char *format, va_list list);

/* strtol() for the range [LOW, HIGH], strtoul() for [0, HIGH], and strtod(). */
long long __model_integer(const char *s, char **end, int base, long long low, long long high);
unsigned long long __model_unsigned(const char *s, char **end, int base, unsigned long long high);

double __model_floating(const char *s, char **end);

/* The models of fgetc(), ungetc() and feof(), for use by other models. */
int __model_byte(void *file);
int __model_unread(int c, void *file);
_Bool __model_has_ended(void *file);
/* Sets the error indicator of the open stream FILE if FAILS, which it returns. */
_Bool __model_stream_fails(void *file, _Bool fails);
/* Models the output of a message on stderr by a function that has no result. */
#ifdef __MODEL_ASKS_FOR_NO_ERROR
#define COMPLAINS() MAY_SET_ERRNO()
#else
void __model_complains(void);
#define COMPLAINS() (MAY_SET_ERRNO(), __model_complains())
#endif

/* Returns true if the program has called getpid() and PROCESS is its result. */
_Bool __model_is_this(int process);
/* Runs a signal handler of the program, if one is installed. */
void __model_await_signal(void);

#endif
