/* SPDX-License-Identifier: Apache-2.0 */
/* <uchar.h> */
#include "models.h"
#include <uchar.h>

static char32_t rest; /* a pending low surrogate, or 0 */

size_t mbrtoc32(char32_t *__restrict to, const char *__restrict from, size_t size,
                mbstate_t *__restrict state) {
  wchar_t c = 0;
  const size_t length = from ? __model_decode(&c, from, size) : 0;
  if (to && length <= size)
    *to = (char32_t)c;
  return length;
}
size_t mbrtoc16(char16_t *__restrict to, const char *__restrict from, size_t size,
                mbstate_t *__restrict state) {
  if (rest) {
    if (to)
      *to = (char16_t)rest;
    rest = 0;
    return (size_t)-3;
  }
  wchar_t c = 0;
  const size_t length = from ? __model_decode(&c, from, size) : 0;
  if (c > 0xffff) {
    rest = 0xdc00 + (((char32_t)c - 0x10000) & 0x3ff);
    c = (wchar_t)(0xd800 + (((char32_t)c - 0x10000) >> 10 & 0x3ff));
  }
  if (to && length <= size)
    *to = (char16_t)c;
  return length;
}
size_t c32rtomb(char *__restrict to, char32_t c, mbstate_t *__restrict state) {
  return to ? __model_encode(to, (wchar_t)c) : 1;
}
size_t c16rtomb(char *__restrict to, char16_t c, mbstate_t *__restrict state) {
  return !to ? 1 : c >= 0xd800 && c < 0xdc00 ? 0 : __model_encode(to, (wchar_t)c);
}
