/* SPDX-License-Identifier: Apache-2.0 */
/* <iconv.h>. A conversion descriptor has no state that the program can observe. */
#include "models.h"
#include <iconv.h>
#include <stdlib.h>

iconv_t iconv_open(const char *to, const char *from) {
  READS_STRING(to), READS_STRING(from), MAY_SET_ERRNO();
  void *new = __VERIFIER_nondet_bool() ? 0 : calloc(1, 1);
  return new ? (iconv_t) new : (iconv_t)(long)__model_fail(-1);
}
size_t iconv(iconv_t with, char **__restrict from, size_t *__restrict from_size,
             char **__restrict to, size_t *__restrict to_size) {
  (void)*(char *)with;
  if (from && *from) {
    (void)*to_size;
    if (!*to) /* Input needs a buffer for the output. */
      (void)**to;
    const size_t read = (size_t)__model_within(
        0, (long)(*from_size < (size_t)-1 / 2 ? *from_size : (size_t)-1 / 2));
    __model_reads(*from, read);
    *from += read;
    *from_size -= read;
  }
  if (to && *to) {
    const size_t written =
        (size_t)__model_within(0, (long)(*to_size < (size_t)-1 / 2 ? *to_size : (size_t)-1 / 2));
    __model_bytes(*to, written);
    *to += written;
    *to_size -= written;
  }
  return __VERIFIER_nondet_bool() ? (size_t)__model_fail(-1) : (size_t)__model_natural();
}
int iconv_close(iconv_t with) { return with == (iconv_t)-1 ? __model_fail(-1) : (free(with), 0); }
