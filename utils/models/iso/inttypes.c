/* SPDX-License-Identifier: Apache-2.0 */
/* <inttypes.h> */
#include "models.h"
#include <inttypes.h>

intmax_t imaxabs(intmax_t value) { return value < 0 ? -value : value; }
imaxdiv_t imaxdiv(intmax_t a, intmax_t b) { return (imaxdiv_t){a / b, a % b}; }
intmax_t strtoimax(const char *__restrict s, char **__restrict end, int base) {
  return __model_integer(s, end, base, INTMAX_MIN, INTMAX_MAX);
}
uintmax_t strtoumax(const char *__restrict s, char **__restrict end, int base) {
  return __model_unsigned(s, end, base, UINTMAX_MAX);
}
