/* SPDX-License-Identifier: Apache-2.0 */
/* Logs the searches and conversions of strings as comparisons (core/comparisons.h). Each wrapper
 * records the string that it saw and what would have matched. Only the first line of a string is
 * considered for a missing separator. */
#include "../core/comparisons.h"
#include <ctype.h>
#include <stdarg.h>
#include <string.h>

__attribute__((weak)) char *__real_strpbrk(const char *, const char *);

/* Records that at most LIMIT bytes of SUFFIX should be appended to the first line of TEXT. */
static void log_suffix(const void *caller, const char *text, const char *suffix, size_t limit) {
  size_t size = 0;
  while (size <= TV_MAX_OPERAND && text[size] && text[size] != '\n')
    size++;
  if (size && size <= TV_MAX_OPERAND)
    tv_log_texts(caller, TV_WANTS_SUFFIX, 1, text, size, suffix, limit);
}

/* TEXT is null if a tokenizer continues. */
static void log_separator(const void *caller, const char *text, const char *separators) {
  if (text && !__real_strpbrk(text, separators))
    log_suffix(caller, text, separators, 1);
}

static void log_number(const void *caller, const char *text) {
  while (*text == ' ' || *text == '\t' || *text == '\n')
    text++;
  if (!*text)
    return;
  size_t size = 1;
  while (isxdigit((unsigned char)text[size]) || text[size] == '.' || text[size] == 'x')
    size++;
  tv_log_texts(caller, TV_WANTS_NUMBER, 1, text, size, "", 0);
}

#define CALLER __builtin_return_address(0)
#define SUFFIX(text, suffix, limit) log_suffix(CALLER, text, suffix, limit)
#define SEPARATOR(text, separators) log_separator(CALLER, text, separators)
#define NUMBER(text) log_number(CALLER, text)
#define FORMAT(text, format) \
  tv_log_texts(CALLER, TV_WANTS_FORMAT, 1, text, SIZE_MAX, format, SIZE_MAX)

/* The real functions are weak, because the C library may lack some. */
#define PARSER(type, name, parameters, arguments, before, if_null) \
  __attribute__((weak)) type __real_##name parameters;             \
  type __wrap_##name parameters {                                  \
    if (tv_active_log)                                             \
      (void)before;                                                \
    type result = __real_##name arguments;                         \
    if (tv_active_log && !result)                                  \
      (void)if_null;                                               \
    return result;                                                 \
  }
#define SCANNER(version)                                                              \
  int scan_##version(const char *, const char *, va_list) __asm__(#version "vsscanf") \
      __attribute__((weak));                                                          \
  int __wrap_##version##sscanf(const char *text, const char *format, ...) {           \
    va_list into;                                                                     \
    va_start(into, format);                                                           \
    FORMAT(text, format);                                                             \
    const int count = scan_##version(text, format, into);                             \
    va_end(into);                                                                     \
    return count;                                                                     \
  }
#include "parsers.def"
