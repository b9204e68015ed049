// case: A compiled pattern is used after regfree().
// property: valid-deref
// provers: shapes
// RUN: %faulty %s
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int main(void) {
  regex_t r;
  if (regcomp(&r, "a", 0))
    return 0;
  regfree(&r);
  regexec(&r, "a", 0, 0, 0);
  return 0;
}
