/* SPDX-License-Identifier: Apache-2.0 */
/* What the macros of newlib's headers refer to, for bare-metal programs that run on the host. */
#include <errno.h>
#include <stdlib.h>

__attribute__((weak)) int *__errno(void) { return &errno; }

__attribute__((weak)) void __assert_func(const char *file, int line, const char *function,
                                         const char *text) {
  (void)file, (void)line, (void)function, (void)text;
  abort();
}

enum {
  UPPER = 1,
  LOWER = 2,
  DIGIT = 4,
  SPACE = 8,
  PUNCT = 16,
  CONTROL = 32,
  HEX = 64,
  BLANK = 128
};
#define FROM(first, last) [1 + first... 1 + last]
__attribute__((weak)) const unsigned char _ctype_[257] = {
    FROM(0, 8) = CONTROL,           FROM(9, 13) = CONTROL | SPACE, FROM(14, 31) = CONTROL,
    FROM(' ', ' ') = SPACE | BLANK, FROM('!', '/') = PUNCT,        FROM('0', '9') = DIGIT,
    FROM(':', '@') = PUNCT,         FROM('A', 'F') = UPPER | HEX,  FROM('G', 'Z') = UPPER,
    FROM('[', '`') = PUNCT,         FROM('a', 'f') = LOWER | HEX,  FROM('g', 'z') = LOWER,
    FROM('{', '~') = PUNCT,         FROM(127, 127) = CONTROL};
