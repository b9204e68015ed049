/* SPDX-License-Identifier: Apache-2.0 */
/* MemorySanitizer does not check the strings that printf() reads. With it, the printf() family is
 * wrapped (-Wl,--wrap=printf ...) to check each `%s` argument. */
#ifndef TRANSVER_PRINTF_MSAN_H
#define TRANSVER_PRINTF_MSAN_H
#ifdef TRANSVER_SHOWS_PRINTED

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void __msan_check_mem_is_initialized(const volatile void *at, size_t size);

#ifndef CHECKS_PRINTED
#define CHECKS_PRINTED 1
#endif

/* Checks the arguments up to the first conversion of unknown type. */
__attribute__((no_sanitize("memory"))) static void check_string_arguments(const char *format,
                                                                          va_list given) {
  va_list list;
  va_copy(list, given);
  for (const char *f = format; CHECKS_PRINTED && (f = strchr(f, '%')); f++) {
    long precision = -1;
    f += 1 + strspn(f + 1, "-+ #'0123456789");
    if (*f == '*')
      f++, (void)va_arg(list, int);
    if (*f == '.' && f[1] == '*')
      f += 2, precision = va_arg(list, int);
    else if (*f == '.')
      precision = strtol(f + 1, (char **)&f, 10);
    const size_t letters = strspn(f, "hlLqjzt");
    const char size = !letters || *f == 'h' ? 0 : letters == 2 ? 'q' : *f;
    f += letters;
    if (!*f || !strchr("%mdiouxXcaAeEfFgGpns", *f))
      break;
    if (strchr("pns", *f)) {
      const char *text = va_arg(list, const char *);
      size_t length = 0;
      if (*f != 's' || size || !text)
        continue;
      while (length != (size_t)precision && text[length++])
        ;
      __msan_check_mem_is_initialized(text, length);
    } else if (strchr("aAeEfFgG", *f)) {
      size == 'L' ? (void)va_arg(list, long double) : (void)va_arg(list, double);
    } else if (strchr("diouxXc", *f)) {
      !size || *f == 'c'    ? (void)va_arg(list, int)
      : strchr("qjL", size) ? (void)va_arg(list, long long)
                            : (void)va_arg(list, long);
    }
  }
  va_end(list);
}

#define WITH(...) __VA_ARGS__
#define WRAP(name, parameters, arguments)                                                      \
  int __real_v##name(WITH parameters const char *format, va_list list);                        \
  __attribute__((weak)) int __wrap_v##name(WITH parameters const char *format, va_list list) { \
    check_string_arguments(format, list);                                                      \
    return __real_v##name(WITH arguments format, list);                                        \
  }                                                                                            \
  __attribute__((weak)) int __wrap_##name(WITH parameters const char *format, ...) {           \
    va_list list;                                                                              \
    va_start(list, format);                                                                    \
    const int result = __wrap_v##name(WITH arguments format, list);                            \
    va_end(list);                                                                              \
    return result;                                                                             \
  }
WRAP(printf, (), ())
WRAP(fprintf, (FILE * to, ), (to, ))
WRAP(dprintf, (int to, ), (to, ))
WRAP(sprintf, (char *to, ), (to, ))
WRAP(snprintf, (char *to, size_t capacity, ), (to, capacity, ))
WRAP(asprintf, (char **to, ), (to, ))
#undef WRAP
#undef WITH

#endif
#endif
