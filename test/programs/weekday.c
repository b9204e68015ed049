// Prints the day of the week of a date: weekday YEAR MONTH DAY
#include <stdio.h>
#include <stdlib.h>

static const char *const names[] = {"Sunday",   "Monday", "Tuesday", "Wednesday",
                                    "Thursday", "Friday", "Saturday"};

static int is_leap(int year) { return (year % 4 == 0 && year % 100 != 0) || year % 400 == 0; }

static int days_in(int year, int month) {
  static const int days[12] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  return month == 2 && is_leap(year) ? 29 : days[month - 1];
}

/* Sakamoto's method. */
static int weekday(int y, int m, int d) {
  static const int t[] = {0, 3, 2, 5, 0, 3, 5, 1, 4, 6, 2, 4};
  if (m < 3)
    y--;
  return (y + y / 4 - y / 100 + y / 400 + t[m - 1] + d) % 7;
}

int main(int argc, char *argv[]) {
  if (argc != 4) {
    fprintf(stderr, "usage: weekday year month day\n");
    return 2;
  }
  int year = atoi(argv[1]), month = atoi(argv[2]), day = atoi(argv[3]);
  if (year < 1583 || year > 9999 || month < 1 || month > 12 || day < 1 || day > days_in(year, month)) {
    fprintf(stderr, "there is no such day\n");
    return 1;
  }
  puts(names[weekday(year, month, day)]);
  return 0;
}
