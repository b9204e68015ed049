/* SPDX-License-Identifier: Apache-2.0 */
/* <locale.h> */
#include "models.h"
#include <limits.h>
#include <locale.h>

char *setlocale(int category, const char *name) {
  static char first[] = "C", *now = first;
  (void)category;
  if (!name)
    return now;
  READS_STRING(name), MAY_SET_ERRNO();
  if (__VERIFIER_nondet_bool())
    return 0;
  if (name != now)
    TAKES_LOCALE(name);
  /* The name is long if the environment selects different locales for the categories. */
  char *const next = __model_any_text();
  return next ? now = next : 0;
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
/* Locale objects have no model. */
REAL(uselocale)
locale_t uselocale(locale_t next) {
  BEYOND(next, named_locales);
  return COMPUTED(uselocale, (next), LC_GLOBAL_LOCALE);
}
