/* <syslog.h> */
#include "models.h"
#include <syslog.h>

void openlog(const char *name, int options, int facility) {
  if (name)
    IS_TEXT(name);
}
void closelog(void) {}
int setlogmask(int mask) { return __world_natural(); }
static void tell(const char *format) {
  STORES_NO_COUNT();
  IS_TEXT(format);
}
void syslog(int priority, const char *format, ...) { tell(format); }
void vsyslog(int priority, const char *format, va_list list) { tell(format); }
void __syslog_chk(int priority, int flag, const char *format, ...) { tell(format); }
void __vsyslog_chk(int priority, int flag, const char *format, va_list list) { tell(format); }
