/* SPDX-License-Identifier: Apache-2.0 */
/* <utmpx.h>: login records. */
#include "models.h"
#include <utmp.h>
#include <utmpx.h>

static struct utmpx *entry(void) {
  static struct utmpx now;
  if (__VERIFIER_nondet_bool())
    return __model_nothing();
  __model_bytes(&now, sizeof now); /* the strings need not be terminated */
  return &now;
}
void setutxent(void) {}
void endutxent(void) {}
struct utmpx *getutxent(void) { return entry(); }
struct utmpx *getutxid(const struct utmpx *like) { return (void)like->ut_type, entry(); }
struct utmpx *getutxline(const struct utmpx *like) { return (void)like->ut_line[0], entry(); }
struct utmpx *pututxline(const struct utmpx *new) { return (void)new->ut_type, entry(); }
void updwtmpx(const char *path, const struct utmpx *new) { READS_STRING(path), (void)new->ut_type; }

/* The older equivalents in <utmp.h>. */
static struct utmp *old_entry(void) {
  static struct utmp now;
  if (__VERIFIER_nondet_bool())
    return __model_nothing();
  __model_bytes(&now, sizeof now);
  return &now;
}
void setutent(void) {}
void endutent(void) {}
struct utmp *getutent(void) { return old_entry(); }
struct utmp *getutid(const struct utmp *like) { return (void)like->ut_type, old_entry(); }
struct utmp *getutline(const struct utmp *like) { return (void)like->ut_line[0], old_entry(); }
struct utmp *pututline(const struct utmp *new) { return (void)new->ut_type, old_entry(); }
ON_PATH(utmpname)
void updwtmp(const char *path, const struct utmp *new) { READS_STRING(path), (void)new->ut_type; }
void logwtmp(const char *line, const char *name, const char *host) {
  READS_STRING(line), READS_STRING(name), READS_STRING(host);
}
int logout(const char *line) { return READS_STRING(line), __VERIFIER_nondet_bool(); }
void login(const struct utmp *new) { (void)new->ut_type; }
