/* SPDX-License-Identifier: Apache-2.0 */
/* <err.h> and <error.h>. Messages are discarded; some functions then exit. */
#include "models.h"
#include <err.h>
#include <error.h>
#include <stdlib.h>

unsigned error_message_count;
int error_one_per_line;
void (*error_print_progname)(void);

static void check_format(const char *format) {
  STORES_NO_COUNT();
  COMPLAINS();
  if (format)
    READS_STRING(format);
}
void warn(const char *format, ...) { check_format(format); }
void vwarn(const char *format, va_list list) { check_format(format); }
void warnx(const char *format, ...) { check_format(format); }
void vwarnx(const char *format, va_list list) { check_format(format); }
void err(int status, const char *format, ...) { check_format(format), exit(status); }
void verr(int status, const char *format, va_list list) { check_format(format), exit(status); }
void errx(int status, const char *format, ...) { check_format(format), exit(status); }
void verrx(int status, const char *format, va_list list) { check_format(format), exit(status); }
static void report(int status, const char *format) {
  BEYOND(error_one_per_line, suppressing_repeated_messages);
#ifndef __MODEL_HAS_NO_ERROR_HOOK
  if (error_print_progname)
    error_print_progname();
#endif
  check_format(format);
  error_message_count++;
  if (status)
    exit(status);
}
void error(int status, int number, const char *format, ...) { report(status, format); }
void error_at_line(int status, int number, const char *file, unsigned line, const char *format,
                   ...) {
  report(status, format);
}
