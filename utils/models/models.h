/* What the C bodies of library functions and of the system share.
 *
 * Each file of this folder has the functions of one header, as ordinary C: what
 * a function does is written down, and what nobody can know before a run (a
 * byte that is read, whether a file can be opened) is asked for by
 * `__VERIFIER_nondet_T()`. So a verifier sees a whole program, and a run gets the
 * inputs that a verifier found. utils/models/README.md has the rules for bodies.
 *
 * It is included before any other header.
 */
#ifndef TRANSVER_MODELS_H
#define TRANSVER_MODELS_H

/* Much of what a function is given has no part in what may happen. */
#pragma clang diagnostic ignored "-Wunused-parameter"

/* What the headers declare by default, in each mode of the language, as plain
 * declarations: no inline functions for speed, no other names behind the standard
 * ones. */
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

/* Where allocations may fail, those of the bodies ask whether they do, as the program's own. */
#ifdef __WORLD_MAY_FAIL
#include <malloc.h>
#include <stdlib.h>
#define OR_FAILS(call)                                                         \
  (__VERIFIER_nondet_bool() ? (errno = ENOMEM, (void *)0) : (call))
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
/* Any bytes, written at once. */
extern void __VERIFIER_nondet_memory(void *block, size_t size);

/* The most bytes that an input has. What a program has written itself, or gets from a
 * device or a command, is none (plugin/support/Sources.h). */
#ifdef __WORLD_READS_ANY_SIZE
#undef __WORLD_INPUT_SIZE
#define __WORLD_INPUT_SIZE (__LONG_MAX__ / 4 * 3)
#elif !defined __WORLD_INPUT_SIZE
#define __WORLD_INPUT_SIZE (1L << 30)
#endif

/* A piece of a loop's body, eight times: a bounded verifier sees eight times as
 * much of a text in as many rounds. */
#define EIGHT_TIMES(...)                                                       \
  __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__ __VA_ARGS__      \
      __VA_ARGS__ __VA_ARGS__

/* A bound. Where IS_SO the function may do what its body does not say, so nothing is proved
 * of a program that gets there; WHAT are the words for it (plugin/shared/ModelLimits.h). The run
 * goes on, and may show a violation. */
#ifdef __WORLD_HAS_BOUNDS
#define BEYOND(is_so, what)                                                    \
  {                                                                            \
    extern void __world_beyond_##what(void) __attribute__((weak));             \
    if (is_so)                                                                 \
      __world_beyond_##what();                                                 \
  }
#else
#define BEYOND(is_so, what) ((void)0)
#endif
/* One that is none where nothing is known of what memory holds (__WORLD_IN_ROUNDS). */
#define BEYOND_UNWINDING(is_so, what) BEYOND(is_so, what##__unwinding)

/* In a body that takes a format and does not look into it. */
#ifdef __WORLD_COUNTS_OUTPUT
#define STORES_NO_COUNT() BEYOND(1, what_this_format_may_store)
#else
#define STORES_NO_COUNT() ((void)0)
#endif
/* In one whose result has a list of names or addresses, of which it makes some. */
#ifdef __WORLD_READS_LISTS
#define HAS_SHORT_LISTS() BEYOND(1, lists_of_members_aliases_and_addresses)
#else
#define HAS_SHORT_LISTS() ((void)0)
#endif

/* There is one locale. Which one "" stands for is the user's choice, and a verdict says so. */
#ifdef __WORLD_NAMES_LOCALES
#define TAKES_LOCALE(name)                                                     \
  {                                                                            \
    enum { __world_one_locale };                                               \
    BEYOND(name[0] && (name[0] != 'C' || name[1]), a_locale_that_the_program_names); \
  }
#else
#define TAKES_LOCALE(name) { enum { __world_one_locale }; }
#endif

/* Any number from LOW to HIGH. What is outside is moved to the border and not
 * cut off, so a run with any answer goes on. */
static __inline__ long __world_within(long low, long high) {
  long value = __VERIFIER_nondet_long();
  return value < low ? low : value > high ? high : value;
}

/* Any number that is not negative. */
static __inline__ int __world_natural(void) {
  int value = __VERIFIER_nondet_int();
  return value < 0 ? 0 : value;
}

/* What a comparison returns: only its sign is promised. */
static __inline__ int __world_sign(int order) {
  if (order == 0)
    return 0;
  const int any = __VERIFIER_nondet_int();
  return order < 0 ? (any < 0 ? any : -1) : any > 0 ? any : 1;
}

#define COMPARED(name, arguments, order) COMPUTED(name, arguments, __world_sign(order))

/* A value that is not known, and stays the same. */
#define SAME(type, value)                                                      \
  ({                                                                           \
    static type __world_known;                                                 \
    static _Bool __world_is_known;                                             \
    if (!__world_is_known) {                                                   \
      __world_is_known = 1;                                                    \
      __world_known = value;                                                   \
    }                                                                          \
    __world_known;                                                             \
  })

/* A function that accesses memory rightly if it is called rightly, which its caller shows. */
#define JUDGED_BY_CALL __attribute__((no_sanitize("address", "null")))

/* SIZE unknown bytes at TO. The last one is written by itself first, so checks
 * of memory see how far the block must reach. */
static __inline__ void __world_bytes(void *to, size_t size) {
  if (size) {
    ((char *)to)[size - 1] = 0;
    __VERIFIER_nondet_memory(to, size);
  }
}

/* A function reads SIZE bytes from FROM on: the ends are enough for checks of
 * memory. */
static __inline__ void __world_reads(const void *from, size_t size) {
  if (size)
    (void)((const char *)from)[0], (void)((const char *)from)[size - 1];
}

/* Names for large files are there, and those are all that there are. */
#if defined __USE_LARGEFILE64 && __SIZEOF_LONG__ == 8
#define __WORLD_LARGE 1
#endif

/* What was there before goes to TO, if anybody wants it. */
#define __world_old(to) ((to) ? __world_bytes(to, sizeof *(to)) : (void)0)

/* SIZE bytes at TO are the library's from now on, which are no input. */
#define __world_uses(to, size) (GUESSES(1), __world_bytes(to, size), GUESSES(0))

/* A function reads the text at S, to its end. (Automata see that call: a loop would have to be
 * unwound as far as the text.) */
void __world_reads_text(const char *s);
#define IS_TEXT(s) ((void)*(s), __world_reads_text(s))

/* SIZE bytes that may be released, and need not be. */
void *__world_block(size_t size);
/* SIZE zeros that are nothing for free(); they are gone. */
void *__world_pages(size_t size);
void __world_release(void *block);

/* What a function computes from its arguments is no input. Where that is too much
 * for a verifier, a body asks for the result like for one. A program that runs asks,
 * too, so later inputs stay in their order, and then lets the library compute;
 * `__WORLD_RUNS` is defined for it.
 *
 * COMPUTED(NAME, (ARGUMENTS), GUESS) is the result, after REAL(NAME) at file scope.
 * GUESS_AT(TO) is where a guess is written that must leave no trace. */
#ifdef __WORLD_RUNS
/* Inputs are not shown from GUESSES(1) to GUESSES(0). */
extern void __transver_guesses(int begins) __attribute__((weak));
#define GUESSES(begins) (__transver_guesses ? __transver_guesses(begins) : (void)0)
/* Where IS_SO: the program was given these bytes, as an argument ('a') or from its
 * standard input ('i'). */
extern void __transver_given(char how, const void *from, size_t size) __attribute__((weak));
#define GIVEN(is_so, how, from, size)                                          \
  ((is_so) && __transver_given ? __transver_given(how, from, size) : (void)0)
#define REAL(name) extern __typeof__(name) __world_real_##name __asm__(#name);
#define COMPUTED(name, arguments, guess)                                       \
  ({                                                                           \
    const int __world_errno = errno;                                           \
    GUESSES(1), (void)(guess), GUESSES(0);                                     \
    errno = __world_errno;                                                     \
    __world_real_##name arguments;                                             \
  })
#define GUESS_AT(to) (&(__typeof__(*(to))){0})
#else
#define GUESSES(begins) ((void)0)
#define GIVEN(is_so, how, from, size) ((void)0)
#define REAL(name)
#define COMPUTED(name, arguments, guess) (guess)
#define GUESS_AT(to) (to)
#endif

/* Something went wrong: errno says why, RESULT is what the function returns. */
static __inline__ int __world_fail(int result) {
  int why = __VERIFIER_nondet_int();
  errno = why <= 0 ? EIO : why;
  return result;
}

/* 0, or -1 and errno: what most functions of the system return. */
static __inline__ int __world_status(void) {
  return __VERIFIER_nondet_bool() ? (__world_fail(0), -1) : 0;
}

/* The program has read something, or waited for it: who does so again and again is not
 * endless. */
#if defined __WORLD_COUNTS_INPUT && __SIZEOF_LONG__ == 8 /* for the analysis of shapes, where it asks only that */
void __world_count_input(void);
#define __world_took() __world_count_input()
#else
static __inline__ void __world_took(void) {}
#endif

/* Null, and errno says why. */
static __inline__ void *__world_nothing(void) {
  __world_fail(0);
  return 0;
}

/* Functions of which nobody sees more than whether they could do their work. */
#define STATUS(name, ...)                                                      \
  int name(__VA_ARGS__) { return __world_status(); }
#define ON_PATH(name, ...)                                                     \
  int name(const char *path, ##__VA_ARGS__) { return IS_TEXT(path), __world_status(); }
#define AT_PATH(name, ...)                                                     \
  int name(int folder, const char *path, ##__VA_ARGS__) { return IS_TEXT(path), __world_status(); }
#define READS_FROM(name, ...)                                                  \
  int name(__VA_ARGS__) { return (void)*(const char *)from, __world_status(); }
#define DESCRIPTOR(name, ...)                                                  \
  int name(__VA_ARGS__) { return __world_descriptor(); }
/* The same, and something is written at TO. */
#define FILLS(name, ...)                                                       \
  int name(__VA_ARGS__) {                                                      \
    if (__VERIFIER_nondet_bool())                                              \
      return __world_fail(-1);                                                 \
    __world_bytes(to, sizeof *to);                                             \
    return 0;                                                                  \
  }

/* A file or the like that was opened, or -1 and errno. No two that are open have one
 * number. */
int __world_descriptor(void);
/* Numbers were taken or given up that nobody has seen, as those of streams. */
extern _Bool __world_has_gaps;

/* A number, or -1 and errno. */
static __inline__ int __world_number(void) { return __VERIFIER_nondet_bool() ? __world_fail(-1) : __world_natural(); }

/* No file has a number below 0. */
static __inline__ _Bool __world_is_none(int file) {
  if (file < 0)
    errno = EBADF;
  return file < 0;
}

/* How much of SIZE bytes was read or written, or -1 and errno. */
static __inline__ long __world_count(size_t size) {
  const size_t most = (size_t)-1 / 2;
  return __VERIFIER_nondet_bool() ? (__world_fail(0), -1) : __world_within(0, (long)(size < most ? size : most));
}
/* The same, and what was read is at TO. */
static __inline__ long __world_take(void *to, size_t size) {
  const size_t most = (size_t)-1 / 2;
  const long got = __world_within(-1, (long)(size < most ? size : most));
  if (got < 0)
    return __world_fail(0), -1;
  if (got) /* at the end of a file nothing is taken */
    __world_took();
  if (got > 0)
    __world_bytes(to, (size_t)got);
  return got;
}

/* The time of the calendar, in seconds: somebody may set it, also back. No clock of Linux goes
 * as far as the end of the year 9999. */
#define LAST_SECOND (sizeof(long) == 8 ? (long)253402300799 : __LONG_MAX__)
#define __world_now() __world_within(0, LAST_SECOND)

/* A text of up to SIZE - 1 characters at TO. */
static __inline__ size_t __world_text(char *to, size_t size) {
  const size_t length = (size_t)__world_within(0, (long)size - 1);
  __world_bytes(to, length);
  to[length] = 0;
  return length;
}

/* What scanf and its kin do; FILE is null where no stream is read. */
int __world_scan(void *file, const char *format, va_list list);
int __world_scan_text(const char *text, const char *format, va_list list);

/* The integer that S begins with, from LOW to HIGH, as strtol() has it; and up to HIGH,
 * as strtoul(). */
long long __world_integer(const char *s, char **end, int base, long long low, long long high);
unsigned long long __world_unsigned(const char *s, char **end, int base, unsigned long long high);

double __world_floating(const char *s, char **end);

/* fgetc(), ungetc() and feof() */
int __world_byte(void *file);
int __world_unread(int c, void *file);
_Bool __world_has_ended(void *file);

/* A wide character from up to SIZE bytes, as mbrtowc() has it, and the bytes of one. */
size_t __world_decode(wchar_t *to, const char *from, size_t size);
size_t __world_encode(char *to, wchar_t c);

/* fork() */
int __world_child(void);
/* fopen() and fclose() */
void *__world_stream(const char *path, const char *mode);
int __world_stream_ends(void *file);
/* Whether that is the number of the program itself, and it has asked for it. */
_Bool __world_is_this(int process);
/* A function of the program has handled a signal, if there is one. */
void __world_await_signal(void);

#endif
