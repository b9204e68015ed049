/* SPDX-License-Identifier: Apache-2.0 */
/* <libintl.h>, <nl_types.h> and <langinfo.h>. Messages are not translated. */
#include "models.h"
#include <langinfo.h>
#include <libintl.h>
#include <nl_types.h>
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
static char *kept(const char *name) {
  static char text[256] = "messages";
  if (!name)
    return text;
  if (__VERIFIER_nondet_bool())
    return __model_nothing();
  __model_text(text, sizeof text);
  return text;
}
char *textdomain(const char *domain) { return kept(domain); }
char *bindtextdomain(const char *domain, const char *directory) { return kept(directory); }
char *bind_textdomain_codeset(const char *domain, const char *set) { return kept(set); }
static char *word(void) {
  static char text[256];
  __model_text(text, sizeof text);
  return text;
}
char *nl_langinfo(nl_item item) { return word(); }
char *nl_langinfo_l(nl_item item, locale_t l) { return word(); }

/* catgets() returns the caller's default or an arbitrary message. */
static char catalogue;
nl_catd catopen(const char *name, int flags) {
  return READS_STRING(name),
         __VERIFIER_nondet_bool() ? (nl_catd)(long)__model_fail(-1) : (nl_catd)&catalogue;
}
char *catgets(nl_catd from, int set, int number, const char *otherwise) {
  return __VERIFIER_nondet_bool() ? word() : (char *)otherwise;
}
STATUS(catclose, nl_catd c)
