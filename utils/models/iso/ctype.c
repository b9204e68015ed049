/* SPDX-License-Identifier: Apache-2.0 */
/* <ctype.h> in the "C" locale. glibc's macros and inline functions read tables that have one bit
 * per character class. */
#include "models.h"
#define __NO_CTYPE 1 /* declare functions, not macros */
#include <ctype.h>

static _Bool is(int c, int low, int high) { return c >= low && c <= high; }
#ifndef __GLIBC__
enum {
  _ISupper = 1,
  _ISlower,
  _ISalpha,
  _ISdigit,
  _ISxdigit,
  _ISspace,
  _ISprint,
  _ISgraph,
  _ISblank,
  _IScntrl,
  _ISpunct,
  _ISalnum
};
#endif
/* Like glibc, these return the bit of the class for true. */
#define CLASS(name, bit, ...) \
  int(name)(int c) { return PRECONDITION(c >= -128 && c <= 255), (__VA_ARGS__) ? bit : 0; }

CLASS(isupper, _ISupper, is(c, 'A', 'Z'))
CLASS(islower, _ISlower, is(c, 'a', 'z'))
CLASS(isalpha, _ISalpha, is(c, 'A', 'Z') || is(c, 'a', 'z'))
CLASS(isdigit, _ISdigit, is(c, '0', '9'))
CLASS(isxdigit, _ISxdigit, is(c, '0', '9') || is(c, 'A', 'F') || is(c, 'a', 'f'))
CLASS(isalnum, _ISalnum, is(c, '0', '9') || is(c, 'A', 'Z') || is(c, 'a', 'z'))
CLASS(isspace, _ISspace, c == ' ' || is(c, '\t', '\r'))
CLASS(isblank, _ISblank, c == ' ' || c == '\t')
CLASS(isprint, _ISprint, is(c, ' ', '~'))
CLASS(isgraph, _ISgraph, is(c, '!', '~'))
CLASS(iscntrl, _IScntrl, is(c, 0, 31) || c == 127)
CLASS(ispunct, _ISpunct, is(c, '!', '/') || is(c, ':', '@') || is(c, '[', '`') || is(c, '{', '~'))
/* glibc maps a negative character other than EOF to its unsigned value. */
#ifdef __GLIBC__
#define same_letter(c) (c >= -128 && c < -1 ? c + 256 : c)
#else
#define same_letter(c) c
#endif
int(tolower)(int c) { return is(c, 'A', 'Z') ? c - 'A' + 'a' : same_letter(c); }
int(toupper)(int c) { return is(c, 'a', 'z') ? c - 'a' + 'A' : same_letter(c); }
int(isascii)(int c) { return is(c, 0, 127); }
int(toascii)(int c) { return c & 127; }

#ifdef __GLIBC__
/* The tables start at -128 because glibc accepts signed characters. They avoid range designators
 * (`[0 ... 8]`), which some verifiers misinterpret. */
enum { first = 128 };
#define TWO(word) word, word
#define FOUR(word) TWO(word), TWO(word)
#define SIX(word) FOUR(word), TWO(word)
#define SIXTEEN(word) SIX(word), SIX(word), FOUR(word)
#define MARK _ISprint | _ISgraph | _ISpunct
#define LETTER _ISprint | _ISgraph | _ISalnum | _ISalpha
static const unsigned short classes[first + 256] = {
    [first] = SIX(_IScntrl),
    TWO(_IScntrl),
    _IScntrl,
    [first + '\t'] = _IScntrl | _ISspace | _ISblank,
    [first + '\n'] = FOUR(_IScntrl | _ISspace),
    [first + 14] = SIXTEEN(_IScntrl),
    TWO(_IScntrl),
    [first + ' '] = _ISprint | _ISspace | _ISblank,
    [first + '!'] = SIX(MARK),
    SIX(MARK),
    TWO(MARK),
    MARK,
    [first + '0'] = SIX(_ISprint | _ISgraph | _ISalnum | _ISdigit | _ISxdigit),
    FOUR(_ISprint | _ISgraph | _ISalnum | _ISdigit | _ISxdigit),
    [first + ':'] = SIX(MARK),
    MARK,
    [first + 'A'] = SIX(LETTER | _ISupper | _ISxdigit),
    [first + 'G'] = SIXTEEN(LETTER | _ISupper),
    FOUR(LETTER | _ISupper),
    [first + '['] = SIX(MARK),
    [first + 'a'] = SIX(LETTER | _ISlower | _ISxdigit),
    [first + 'g'] = SIXTEEN(LETTER | _ISlower),
    FOUR(LETTER | _ISlower),
    [first + '{'] = FOUR(MARK),
    [first + 127] = _IScntrl};

const unsigned short **__ctype_b_loc(void) {
  static const unsigned short *table = classes + first;
  return &table;
}

/* TEN(f, 0) expands to f(0), ..., f(9). */
#define TEN(f, n) \
  f(n), f(n + 1), f(n + 2), f(n + 3), f(n + 4), f(n + 5), f(n + 6), f(n + 7), f(n + 8), f(n + 9)
#define ALL(f)                                                                                    \
  f(-1), TEN(f, 0), TEN(f, 10), TEN(f, 20), TEN(f, 30), TEN(f, 40), TEN(f, 50), TEN(f, 60),       \
      TEN(f, 70), TEN(f, 80), TEN(f, 90), TEN(f, 100), TEN(f, 110), TEN(f, 120), TEN(f, 130),     \
      TEN(f, 140), TEN(f, 150), TEN(f, 160), TEN(f, 170), TEN(f, 180), TEN(f, 190), TEN(f, 200),  \
      TEN(f, 210), TEN(f, 220), TEN(f, 230), TEN(f, 240), f(250), f(251), f(252), f(253), f(254), \
      f(255)
#define BELOW(f)                                                                               \
  TEN(f, 128), TEN(f, 138), TEN(f, 148), TEN(f, 158), TEN(f, 168), TEN(f, 178), TEN(f, 188),   \
      TEN(f, 198), TEN(f, 208), TEN(f, 218), TEN(f, 228), TEN(f, 238), f(248), f(249), f(250), \
      f(251), f(252), f(253), f(254)
#define LOWER(c) ((c) >= 'A' && (c) <= 'Z' ? (c) + 32 : (c))
#define UPPER(c) ((c) >= 'a' && (c) <= 'z' ? (c) - 32 : (c))
static const int lower[first + 256] = {BELOW(LOWER), ALL(LOWER)};
static const int upper[first + 256] = {BELOW(UPPER), ALL(UPPER)};

const int **__ctype_tolower_loc(void) {
  static const int *table = lower + first;
  return &table;
}
const int **__ctype_toupper_loc(void) {
  static const int *table = upper + first;
  return &table;
}
#endif
