/* SPDX-License-Identifier: Apache-2.0 */
/* <wctype.h>, in the "C" locale. */
#include "models.h"
#include <wctype.h>

static int is(wint_t c, wint_t low, wint_t high) { return c >= low && c <= high; }

/* The locale argument is ignored. */
#define CLASS(name, ...)                     \
  int name(wint_t c) { return __VA_ARGS__; } \
  int name##_l(wint_t c, locale_t l) { return __VA_ARGS__; }
CLASS(iswupper, is(c, 'A', 'Z'))
CLASS(iswlower, is(c, 'a', 'z'))
CLASS(iswalpha, is(c, 'A', 'Z') || is(c, 'a', 'z'))
CLASS(iswdigit, is(c, '0', '9'))
CLASS(iswxdigit, is(c, '0', '9') || is(c, 'A', 'F') || is(c, 'a', 'f'))
CLASS(iswalnum, is(c, '0', '9') || is(c, 'A', 'Z') || is(c, 'a', 'z'))
CLASS(iswspace, c == ' ' || is(c, '\t', '\r'))
CLASS(iswblank, c == ' ' || c == '\t')
CLASS(iswprint, is(c, ' ', '~'))
CLASS(iswgraph, is(c, '!', '~'))
CLASS(iswcntrl, is(c, 0, 31) || c == 127)
CLASS(iswpunct, is(c, '!', '/') || is(c, ':', '@') || is(c, '[', '`') || is(c, '{', '~'))
wint_t towlower(wint_t c) { return is(c, 'A', 'Z') ? c - 'A' + 'a' : c; }
wint_t towupper(wint_t c) { return is(c, 'a', 'z') ? c - 'a' + 'A' : c; }
wint_t towlower_l(wint_t c, locale_t l) { return is(c, 'A', 'Z') ? c - 'A' + 'a' : c; }
wint_t towupper_l(wint_t c, locale_t l) { return is(c, 'a', 'z') ? c - 'a' + 'A' : c; }

/* Named classes and mappings. A wctype_t is an index into this array. */
static const char *const classes[] = {"",      "alnum", "alpha", "blank", "cntrl", "digit", "graph",
                                      "lower", "print", "punct", "space", "upper", "xdigit"};
static _Bool equals(const char *a, const char *b) {
  while (*a && *a == *b)
    a++, b++;
  return *a == *b;
}
static wctype_t class_of(const char *name) {
  for (wctype_t i = 1; i < sizeof classes / sizeof *classes; i++)
    if (equals(name, classes[i]))
      return i;
  return 0;
}
wctype_t wctype(const char *name) { return class_of(name); }
wctype_t wctype_l(const char *name, locale_t l) { return class_of(name); }
static int is_in(wint_t c, wctype_t kind) {
  const int letter = is(c, 'A', 'Z') || is(c, 'a', 'z'), number = is(c, '0', '9'),
            visible = is(c, '!', '~');
  switch (kind) {
  case 1:
    return letter || number;
  case 2:
    return letter;
  case 3:
    return c == ' ' || c == '\t';
  case 4:
    return is(c, 0, 31) || c == 127;
  case 5:
    return number;
  case 6:
    return visible;
  case 7:
    return is(c, 'a', 'z');
  case 8:
    return visible || c == ' ';
  case 9:
    return visible && !letter && !number;
  case 10:
    return c == ' ' || is(c, '\t', '\r');
  case 11:
    return is(c, 'A', 'Z');
  case 12:
    return number || is(c, 'A', 'F') || is(c, 'a', 'f');
  default:
    return 0;
  }
}
int iswctype(wint_t c, wctype_t kind) { return is_in(c, kind); }
int iswctype_l(wint_t c, wctype_t kind, locale_t l) { return is_in(c, kind); }
static const int changes[2];
static wctrans_t change_of(const char *name) {
  return equals(name, "tolower") ? &changes[0] : equals(name, "toupper") ? &changes[1] : 0;
}
wctrans_t wctrans(const char *name) { return change_of(name); }
wctrans_t wctrans_l(const char *name, locale_t l) { return change_of(name); }
static wint_t changed(wint_t c, wctrans_t how) {
  return how == &changes[0] && is(c, 'A', 'Z')   ? c + 32
         : how == &changes[1] && is(c, 'a', 'z') ? c - 32
                                                 : c;
}
wint_t towctrans(wint_t c, wctrans_t how) { return changed(c, how); }
wint_t towctrans_l(wint_t c, wctrans_t how, locale_t l) { return changed(c, how); }
