/* <err.h> and <error.h>. Messages are discarded; some functions then exit. */
#include "models.h"
#include <err.h>
#include <error.h>
#include <stdlib.h>

unsigned error_message_count;
int error_one_per_line;
void (*error_print_progname)(void);

static void told(const char *format) {
  STORES_NO_COUNT();
  if (format)
    IS_TEXT(format);
}
void warn(const char *format, ...) { told(format); }
void vwarn(const char *format, va_list list) { told(format); }
void warnx(const char *format, ...) { told(format); }
void vwarnx(const char *format, va_list list) { told(format); }
void err(int status, const char *format, ...) { told(format), exit(status); }
void verr(int status, const char *format, va_list list) { told(format), exit(status); }
void errx(int status, const char *format, ...) { told(format), exit(status); }
void verrx(int status, const char *format, va_list list) { told(format), exit(status); }
void error(int status, int number, const char *format, ...) {
  told(format);
  error_message_count++;
  if (status)
    exit(status);
}
void error_at_line(int status, int number, const char *file, unsigned line, const char *format, ...) {
  told(format);
  error_message_count++;
  if (status)
    exit(status);
}
