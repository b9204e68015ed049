/* SPDX-License-Identifier: Apache-2.0 */
/* Names to which glibc's headers redirect the scanf() family. */
#include "models.h"
#include <stdio.h>

#define SCAN(name, file, ...)                            \
  int name(__VA_ARGS__ const char *format, ...) {        \
    va_list list;                                        \
    va_start(list, format);                              \
    const int result = __model_scan(file, format, list); \
    va_end(list);                                        \
    return result;                                       \
  }
#define SCAN_TEXT(name)                                    \
  int name(const char *s, const char *format, ...) {       \
    va_list list;                                          \
    va_start(list, format);                                \
    const int result = __model_scan_text(s, format, list); \
    va_end(list);                                          \
    return result;                                         \
  }
#define SCAN_LIST(name, file, ...)                         \
  int name(__VA_ARGS__ const char *format, va_list list) { \
    return __model_scan(file, format, list);               \
  }

SCAN(__isoc99_scanf, stdin, )
SCAN(__isoc23_scanf, stdin, )
SCAN(__isoc99_fscanf, f, FILE *f, )
SCAN(__isoc23_fscanf, f, FILE *f, )
SCAN_TEXT(__isoc99_sscanf)
SCAN_TEXT(__isoc23_sscanf)
SCAN_LIST(__isoc99_vscanf, stdin, )
SCAN_LIST(__isoc23_vscanf, stdin, )
SCAN_LIST(__isoc99_vfscanf, f, FILE *f, )
SCAN_LIST(__isoc23_vfscanf, f, FILE *f, )
int __isoc99_vsscanf(const char *s, const char *format, va_list list) {
  return __model_scan_text(s, format, list);
}
int __isoc23_vsscanf(const char *s, const char *format, va_list list) {
  return __model_scan_text(s, format, list);
}
