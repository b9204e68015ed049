/* SPDX-License-Identifier: Apache-2.0 */
/* <monetary.h>. The output depends on the locale and is arbitrary. */
#include "models.h"
#include <locale.h>
#include <monetary.h>

static ssize_t print(char *to, size_t size, const char *format) {
  READS_STRING(format);
  return size && !__VERIFIER_nondet_bool() ? (ssize_t)__model_text(to, size) : __model_fail(-1);
}
ssize_t strfmon(char *__restrict to, size_t size, const char *__restrict format, ...) {
  return print(to, size, format);
}
ssize_t strfmon_l(char *__restrict to, size_t size, locale_t l, const char *__restrict format,
                  ...) {
  return print(to, size, format);
}
