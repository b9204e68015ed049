/* SPDX-License-Identifier: Apache-2.0 */
/* <locale.h> */
#include "models.h"
#include <limits.h>
#include <locale.h>
#include <stdlib.h>

char *setlocale(int category, const char *name) {
  static char now[32] = "C";
  (void)category;
  if (!name)
    return now;
  READS_STRING(name);
  if (__VERIFIER_nondet_bool())
    return 0;
  if (name != now)
    TAKES_LOCALE(name);
  __model_bytes(now, sizeof now - 1);
  return now;
}
struct lconv *localeconv(void) {
  static struct lconv c = {.decimal_point = ".",
                           .thousands_sep = "",
                           .grouping = "",
                           .int_curr_symbol = "",
                           .currency_symbol = "",
                           .mon_decimal_point = "",
                           .mon_thousands_sep = "",
                           .mon_grouping = "",
                           .positive_sign = "",
                           .negative_sign = "",
                           .int_frac_digits = CHAR_MAX,
                           .frac_digits = CHAR_MAX,
                           .p_cs_precedes = CHAR_MAX,
                           .p_sep_by_space = CHAR_MAX,
                           .n_cs_precedes = CHAR_MAX,
                           .n_sep_by_space = CHAR_MAX,
                           .p_sign_posn = CHAR_MAX,
                           .n_sign_posn = CHAR_MAX,
                           CHAR_MAX,
                           CHAR_MAX,
                           CHAR_MAX,
                           CHAR_MAX,
                           CHAR_MAX,
                           CHAR_MAX}; /* the six international variants */
  return &c;
}
#ifdef __GLIBC__
/* Macros such as isalpha_l() read these tables from the locale object. */
const unsigned short **__ctype_b_loc(void);
const int **__ctype_tolower_loc(void), **__ctype_toupper_loc(void);
static locale_t make(void) {
  locale_t new = __VERIFIER_nondet_bool() ? __model_nothing() : __model_block(sizeof *new);
  if (new)
    *new = (__typeof__(*new)){.__ctype_b = *__ctype_b_loc(),
                              .__ctype_tolower = *__ctype_tolower_loc(),
                              .__ctype_toupper = *__ctype_toupper_loc()};
  return new;
}
#else
static locale_t make(void) {
  return __VERIFIER_nondet_bool() ? __model_nothing() : __model_block(1);
}
#endif
locale_t newlocale(int mask, const char *name, locale_t base) {
  READS_STRING(name);
  TAKES_LOCALE(name);
  locale_t new = make();
  return new && base ? base : new;
}
locale_t duplocale(locale_t l) { return make(); }
void freelocale(locale_t l) { (void)*(char *)l, free(l); }
locale_t uselocale(locale_t next) {
  static locale_t now = LC_GLOBAL_LOCALE;
  const locale_t before = now;
  now = next ? next : now;
  return before;
}
