// case: isspace() may be a macro that calls __ctype_b_loc(): the scan stops at a blank forever.
// property: termination
// verdict: false
// model: LP64
#include <ctype.h>
int main(void) {
  const char *p = "a b";
  int words = 0;
  while (*p) {
    if (isspace((unsigned char)*p))
      continue;
    words = 1;
    p++;
  }
  return words;
}
