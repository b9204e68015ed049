/* SPDX-License-Identifier: Apache-2.0 */
/* <syslog.h> */
#include "models.h"
#include <syslog.h>

void openlog(const char *name, int options, int facility) {
  if (name)
    READS_STRING(name);
  MAY_SET_ERRNO();
}
void closelog(void) {}
int setlogmask(int mask) { return __model_natural(); }
static void check_format(const char *format) {
  STORES_NO_COUNT();
  READS_STRING(format), MAY_SET_ERRNO();
}
void syslog(int priority, const char *format, ...) { check_format(format); }
void vsyslog(int priority, const char *format, va_list list) { check_format(format); }
void __syslog_chk(int priority, int flag, const char *format, ...) { check_format(format); }
void __vsyslog_chk(int priority, int flag, const char *format, va_list list) {
  check_format(format);
}
