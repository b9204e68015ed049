/* SPDX-License-Identifier: Apache-2.0 */
/* <time.h> */
#include "models.h"
#include <stdio.h>
#include <time.h>

time_t time(time_t *to) {
  const time_t now = __model_now();
  if (to)
    *to = now;
  return now;
}
/* A 32-bit clock_t wraps around within an hour, so it is not monotonic. */
clock_t clock(void) {
  static clock_t used;
  /* This name makes the verdict state the assumed bound on processor time. */
  enum { __model_most_seconds = 1 << 30 };
  if (sizeof used < 8)
    return __VERIFIER_nondet_long();
#ifndef __MODEL_HAS_ONE_PROCESS /* A child starts at 0. */
  used = 0;
#endif
  used = __model_within(used, (long)(__model_most_seconds * 1000000LL));
  return used;
}
double difftime(time_t a, time_t b) {
  const unsigned long long x = (unsigned long long)a, y = (unsigned long long)b;
  return a < b ? -(double)(y - x) : (double)(x - y); /* rounds only once */
}

/* The names of the local time zone, set by the functions that use local time. */
#ifdef __MODEL_HAS_NO_ZONE
#define find_zone() ((void)0)
#else
#undef tzname
static char zones[2][8] = {"GMT", "GMT"};
char *tzname[2] = {zones[0], zones[1]};
static void find_zone(void) {
  BEYOND(1, long_names_of_time_zones);
  __model_text(zones[0], sizeof zones[0]);
  __model_text(zones[1], sizeof zones[1]);
}
#endif

/* Yields EAST, the offset of the local time zone in seconds. A native execution installs the first
 * offset as TZ and keeps it. */
#if defined __MODEL_RUNS && defined __MODEL_HAS_NO_VARIABLES
#include <stdlib.h>
REAL(setenv)
REAL(tzset)
REAL(snprintf)
static long in_zone(long east) {
  static _Bool is_known;
  if (!is_known && east) {
    struct {
      char name[64], value[32];
    } zone = {"TZ"};
    /* An offset has less than 25 hours, to which a permanent summer time adds one. */
    const _Bool is_summer = east >= 25 * 3600;
    const long far = east < 0 ? -east : east - is_summer * 3600;
    const int size = __model_real_snprintf(zone.value, sizeof zone.value, "ANY%c%ld:%02ld:%02ld%s",
                                           east < 0 ? '+' : '-', far / 3600, far / 60 % 60,
                                           far % 60, is_summer ? "DST,0/-99,J365/99" : "");
    __model_real_setenv(zone.name, zone.value, 1);
    __model_real_tzset();
    GIVEN(1, 'v', &zone, sizeof zone.name + size + 1);
  }
  is_known = 1;
  return east;
}
#else
#define in_zone(east) (east)
#endif
/* The offsets that TZ can state. */
enum { day = 86400, max_west = 25 * 3600 - 1, max_east = 26 * 3600 - 1 };
#define ANY_ZONE() in_zone(__model_within(-max_west, max_east))

static void add_zone(long east, struct tm *to) {
  /* This name makes the verdict state the assumption about zone files. */
  enum { __model_plain_zones };
  MAY_SET_ERRNO(); /* glibc looks for a file that describes the zone. */
  to->tm_isdst = (int)__model_within(-1, 1);
#ifdef __USE_MISC
  to->tm_gmtoff = east;
#ifdef __MODEL_READS_ZONE_NAMES
  BEYOND(1, long_names_of_time_zones);
#endif
  static char zone[8];
  __model_text(zone, sizeof zone);
  to->tm_zone = zone;
#endif
}
/* Writes an arbitrary date in YEAR. Fails if the year does not fit in an int. */
static struct tm *date_in(long long year, struct tm *to) {
  if (year != (int)year || __VERIFIER_nondet_bool()) {
    __model_bytes(to, 9 * sizeof(int)); /* glibc fails after it has written some numbers */
    __model_fail(0);
    return 0;
  }
  to->tm_sec = (int)__model_within(0, 60);
  to->tm_min = (int)__model_within(0, 59);
  to->tm_hour = (int)__model_within(0, 23);
  to->tm_mday = (int)__model_within(1, 31);
  to->tm_mon = (int)__model_within(0, 11);
  to->tm_year = (int)year;
  to->tm_wday = (int)__model_within(0, 6);
  to->tm_yday = (int)__model_within(0, 365);
  add_zone(__model_within(-max_west, max_east), to);
  return to;
}
static struct tm *date(struct tm *to) { return date_in(__VERIFIER_nondet_int(), to); }
/* Converts TIME to a date in a zone EAST seconds ahead of UTC. The conversion is exact for times
 * that a clock can return, so a replay sees the same date as the engine. For other times only the
 * year is approximated, from the mean Gregorian year of 31556952 seconds. The redundant `%`
 * operations make each range obvious to a verifier. */
static struct tm *date_of(time_t time, long east, struct tm *to) {
  if (time < 0 || time > LAST_SECOND)
    return date_in(70 + time / 31556952 + __model_within(-2, 1), to);
  /* Count from 1969-12-30. A day has 128 * 675 seconds, which allows cheaper 32-bit division. */
  const unsigned long long moment = (unsigned long long)time + (unsigned long long)(east + 2 * day);
  const unsigned parts = (unsigned)(moment / 128),
                 second = parts % 675 * 128 + (unsigned)(moment % 128);
  /* Count from March 1 of year 0, so that a leap day is the last day of its year. */
  const unsigned days = parts / 675 + 719466, of_era = days % 146097;
  const unsigned years = (of_era - of_era / 1460 + of_era / 36524 - of_era / 146096) / 365;
  const unsigned of_year = of_era - (365 * years + years / 4 - years / 100),
                 month = (5 * of_year + 2) / 153;
  const _Bool is_leap = years % 4 == 0 && (years % 100 != 0 || years == 0);
  to->tm_sec = second % 60 == 59 && __VERIFIER_nondet_bool() ? 60 : (int)(second % 60);
  to->tm_min = (int)(second / 60 % 60);
  to->tm_hour = (int)(second / 3600 % 24);
  to->tm_mday = (int)((of_year - (153 * month + 2) / 5) % 31) + 1;
  to->tm_mon = (int)((month + 2) % 12);
  to->tm_year = (int)((days / 146097 * 400 + years + (month > 9) - 1969) % 8192) + 69;
  to->tm_wday = (int)((days + 3) % 7);
  to->tm_yday = (int)((month > 9 ? of_year - 306 : of_year + 59 + is_leap) % 366);
  add_zone(east, to);
  return to;
}
REAL(localtime_r)
REAL(gmtime_r)
REAL(localtime)
REAL(gmtime)
REAL(mktime)
REAL(timegm)
struct tm *localtime_r(const time_t *__restrict from, struct tm *__restrict to) {
  const long east = ANY_ZONE();
  return (void)*from, find_zone(),
         COMPUTED(localtime_r, (from, to), date_of(*from, east, GUESS_AT(to)));
}
struct tm *gmtime_r(const time_t *__restrict from, struct tm *__restrict to) {
  return (void)*from, find_zone(), COMPUTED(gmtime_r, (from, to), date_of(*from, 0, GUESS_AT(to)));
}
static struct tm shared;
struct tm *localtime(const time_t *from) {
  const long east = ANY_ZONE();
  return (void)*from, find_zone(), COMPUTED(localtime, (from), date_of(*from, east, &shared));
}
struct tm *gmtime(const time_t *from) {
  return (void)*from, find_zone(), COMPUTED(gmtime, (from), date_of(*from, 0, &shared));
}
#define READS_DATE(of)                                                                             \
  ((void)*(of), (void)(of)->tm_year, (void)(of)->tm_mon, (void)(of)->tm_mday, (void)(of)->tm_hour, \
   (void)(of)->tm_min, (void)(of)->tm_sec)
static time_t seconds(struct tm *from) { return date(from) ? __VERIFIER_nondet_long() : -1; }
time_t mktime(struct tm *from) {
  return READS_DATE(from), (void)from->tm_isdst, (void)in_zone(0), find_zone(),
         COMPUTED(mktime, (from), seconds(GUESS_AT(from)));
}
time_t timegm(struct tm *from) {
  return READS_DATE(from), find_zone(), COMPUTED(timegm, (from), seconds(GUESS_AT(from)));
}

/* Writes arbitrary text in the layout of asctime(): "Thu Jan  1 00:00:00 1970\n". */
static char *print_date(char *to) {
  if (__VERIFIER_nondet_bool()) /* A date that does not fit is truncated. */
    return __model_may_use(to, 26), __model_nothing();
  const long length = __model_within(22, 25); /* the year has up to four digits */
  __model_bytes(to, 26);
  to[length - 1] = '\n';
  to[length] = 0;
  return to;
}
/* True if the month, the day and the time of day each print as at most two characters. */
#define HAS_SHORT_FIELDS(of)                                       \
  ((unsigned)(of)->tm_mon < 99 && (unsigned)(of)->tm_mday < 100 && \
   (unsigned)(of)->tm_hour < 100 && (unsigned)(of)->tm_min < 100 && (unsigned)(of)->tm_sec < 100)
/* The static buffer is large enough for any values of the fields. */
static char *print_any_date(_Bool has_short_fields) {
  static char text[68];
  const long length = __model_within(22, has_short_fields ? 32 : 67);
  if (__VERIFIER_nondet_bool())
    return __model_nothing();
  __model_bytes(text, (size_t)length);
  text[length - 1] = '\n';
  text[length] = 0;
  return text;
}
REAL(asctime)
REAL(ctime)
REAL(asctime_r)
REAL(ctime_r)
REAL(strftime)
char *asctime(const struct tm *from) {
  return (void)*from, COMPUTED(asctime, (from), print_any_date(HAS_SHORT_FIELDS(from)));
}
char *ctime(const time_t *from) {
  const long east = ANY_ZONE();
  return (void)*from, find_zone(),
         COMPUTED(ctime, (from), date_of(*from, east, &shared) ? print_any_date(1) : 0);
}
char *asctime_r(const struct tm *__restrict from, char *__restrict to) {
  return (void)*from, COMPUTED(asctime_r, (from, to), print_date(to));
}
char *ctime_r(const time_t *__restrict from, char *__restrict to) {
  return (void)*from, (void)in_zone(0), find_zone(), MAY_SET_ERRNO(),
         COMPUTED(ctime_r, (from, to), print_date(to));
}
#ifdef __MODEL_DATES_FIT
#define FITS(of) HAS_SHORT_FIELDS(of)
#else
#define FITS(of) 0
#endif
static size_t print_any(char *to, size_t size, const struct tm *from) {
  /* A date that does not fit leaves the buffer without a terminator. */
  if (__VERIFIER_nondet_bool() && !FITS(from))
    return __model_bytes(to, size), 0;
  if (size == 0)
    return 0;
  const size_t length =
      (size_t)__model_within(0, size > __LONG_MAX__ ? __LONG_MAX__ : (long)size - 1);
  __model_bytes(to, length);
  to[length] = 0;
  return length;
}
#if defined __MODEL_DATES_FIT || defined __MODEL_RUNS /* the former excludes `%Z` */
#define READS_ZONE(of) ((void)0)
#else
#define READS_ZONE(of) ((of)->tm_zone ? (void)*(of)->tm_zone : (void)0)
#endif
size_t strftime(char *__restrict to, size_t size, const char *__restrict format,
                const struct tm *__restrict from) {
  return READS_STRING(format), READS_DATE(from), READS_ZONE(from), find_zone(), MAY_SET_ERRNO(),
         COMPUTED(strftime, (to, size, format, from), print_any(to, size, from));
}

/* Reads a monotonic clock whose previous value is *LAST. */
static int read_steady(struct timespec *last, struct timespec *to) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  const long seconds = __model_within(last->tv_sec, LAST_SECOND);
  last->tv_nsec = __model_within(seconds == last->tv_sec ? last->tv_nsec : 0, 999999999);
  last->tv_sec = seconds;
  to->tv_sec = seconds, to->tv_nsec = last->tv_nsec;
  return 0;
}
static int read_clock(struct timespec *to) {
  struct timespec first = {0, 0};
  return read_steady(&first, to);
}
int clock_gettime(clockid_t id, struct timespec *to) {
  static struct timespec steady, raw, coarse, since_boot;
#ifdef __MODEL_HAS_ONE_PROCESS
  static struct timespec of_process;
  static _Thread_local struct timespec of_thread;
#endif
  switch (id) {
  case CLOCK_MONOTONIC:
    return read_steady(&steady, to);
#ifdef __MODEL_HAS_ONE_PROCESS
  case CLOCK_PROCESS_CPUTIME_ID:
    return read_steady(&of_process, to);
  case CLOCK_THREAD_CPUTIME_ID:
    return read_steady(&of_thread, to);
#endif
  case CLOCK_MONOTONIC_RAW:
    return read_steady(&raw, to);
  case CLOCK_MONOTONIC_COARSE:
    return read_steady(&coarse, to);
  case CLOCK_BOOTTIME:
    return read_steady(&since_boot, to);
  default:
    return read_clock(to);
  }
}
int clock_getres(clockid_t id, struct timespec *to) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  if (to)
    *to = (struct timespec){0, __model_within(1, 999999999)};
  return 0;
}
int timespec_get(struct timespec *to, int base) {
  return (base != 1 /* TIME_UTC */ && __VERIFIER_nondet_bool()) || read_clock(to) ? 0 : base;
}
int nanosleep(const struct timespec *time, struct timespec *left) {
  const time_t max = time->tv_sec;
  if (!__VERIFIER_nondet_bool())
    return 0;
  if (left) {
    left->tv_sec = __model_within(0, max < 0 ? 0 : max);
    left->tv_nsec = __model_within(0, 999999999);
  }
  return __model_fail(-1);
}
void tzset(void) { find_zone(), MAY_SET_ERRNO(); }
int clock_nanosleep(clockid_t id, int flags, const struct timespec *time, struct timespec *left) {
  (void)*time;
  if (left && __VERIFIER_nondet_bool())
    read_clock(left);
  return __model_natural();
}
#ifdef __USE_XOPEN
REAL(strptime)
/* Consumes any prefix of the string and may overwrite the date. */
static char *scan_date(const char *text, struct tm *to) {
  if (__VERIFIER_nondet_bool())
    return 0;
  struct tm any;
  if (date(&any))
    *to = any;
  long length = 0;
  while (text[length])
    length++;
  return (char *)text + __model_within(0, length);
}
char *strptime(const char *__restrict text, const char *__restrict format,
               struct tm *__restrict to) {
  BEYOND(1, which_fields_strptime_sets);
  return READS_STRING(format),
         COMPUTED(strptime, (text, format, to), scan_date(text, GUESS_AT(to)));
}
#endif
