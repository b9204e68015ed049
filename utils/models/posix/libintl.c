/* SPDX-License-Identifier: Apache-2.0 */
/* <libintl.h> and <langinfo.h>. Messages are not translated. */
#include "models.h"
#include <langinfo.h>
#include <libintl.h>
#undef gettext
#undef dgettext
#undef dcgettext
#undef ngettext
#undef dngettext
#undef dcngettext

char *gettext(const char *text) { return READS_STRING(text), (char *)text; }
char *dgettext(const char *domain, const char *text) { return READS_STRING(text), (char *)text; }
char *dcgettext(const char *domain, const char *text, int category) {
  return READS_STRING(text), (char *)text;
}
char *ngettext(const char *one, const char *many, unsigned long n) {
  return (char *)(n == 1 ? one : many);
}
char *dngettext(const char *domain, const char *one, const char *many, unsigned long n) {
  return (char *)(n == 1 ? one : many);
}
char *dcngettext(const char *domain, const char *one, const char *many, unsigned long n,
                 int category) {
  return (char *)(n == 1 ? one : many);
}
/* The library returns its own copy of the setting, or null if there is none. */
static char *kept(const char *name) {
  if (name)
    READS_STRING(name);
  MAY_SET_ERRNO();
  return __VERIFIER_nondet_bool() ? 0 : __model_any_text();
}
char *textdomain(const char *domain) { return kept(domain); }
char *bindtextdomain(const char *domain, const char *directory) { return kept(directory); }
char *bind_textdomain_codeset(const char *domain, const char *set) { return kept(set); }
char *nl_langinfo(nl_item item) {
  static char text[256]; /* enough for the "C" locale */
  __model_text(text, sizeof text);
  return text;
}
