// An input with an end pointer is not terminated just because the function can do without that end.
// RUN: %not %fuzz --max-runs 3000 %s | grep 'optional-end.c:9: error: .*valid-deref'
#include <string.h>
int ends_in_unit(const char *text, const char *end) {
  if (!end)
    end = text + strlen(text);
  while (text < end && *text >= '0' && *text <= '9')
    text++;
  return *text == 'k';
}
