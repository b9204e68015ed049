// The companion's sscanf() agrees with the C library on generated formats and texts, unless it gives up.
// RUN: %clang -w -D__MODEL_IS_COMPANION -I%build/share/transver/models %s -ffunction-sections -Wl,--gc-sections -o %t && %t

#include "models.h"
#include "formats.h"
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

double __VERIFIER_nondet_double(void) { return 0; }
static void store_integer(void *to, char length, long long value) {
  memcpy(to, &value, length == 'H' ? 1 : length == 'h' ? 2 : length ? 8 : 4);
}
#include "stdio_text.h"

static int model(const char *text, const char *format, ...) {
  int result;
  va_list list;
  va_start(list, format);
  return read_text(text, format, &list, &result) ? result : -2;
}

#define ANY(list) list[rand() % (sizeof list / sizeof *list)]

int main(void) {
  const char *directives[] = {"%d", "%2d", "%1d", "%ld", "%hhu", "%i", "%x", "%3x", "%o", "%*d", "%s", "%2s", "%*s", "%c", "%2c", "%n",
                              "%[a-c]", "%[^,]", "%2[]0-]", "%lf", "%3lf", " ", ",", "%%", "a", "0"};
  const char *pieces[] = {"0", "7", "42", "-", "+", " ", "\n", ",", "a", "f", "x", "e", ".", "%", "]", "4294967297", "nan"};
  int known = 0;
  for (int round = 0; round < 300000; round++) {
    char format[40] = "", text[80] = "";
    for (int n = rand() % 4; n >= 0; n--)
      strcat(format, ANY(directives));
    for (int n = rand() % 7; n; n--)
      strcat(text, ANY(pieces));
    union { char bytes[80]; double real; } ours[4] = {0}, real[4] = {0};
    const int got = model(text, format, ours, ours + 1, ours + 2, ours + 3);
    if (got == -2)
      continue;
    known++;
    int agrees = got == sscanf(text, format, real, real + 1, real + 2, real + 3);
    for (int i = 0; i < 4; i++)
      agrees &= !memcmp(ours + i, real + i, sizeof *ours) ||
                (strstr(format, "lf") && strchr(text, '.') && ours[i].real == (long long)real[i].real);
    if (!agrees)
      return printf("'%s' with '%s' gives %d\n", text, format, got), 1;
  }
  return known < 280000;
}
