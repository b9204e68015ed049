/* SPDX-License-Identifier: Apache-2.0 */
/* <wctype.h>, in the "C" locale. */
#include "models.h"
#include <wctype.h>

static int is(wint_t c, wint_t low, wint_t high) { return c >= low && c <= high; }

/* True is any positive value. */
#define CLASS(name, ...) \
  REAL(name)             \
  int name(wint_t c) { return COMPARED(name, (c), __VA_ARGS__); }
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
