// case: the string of a call is too long for the array
// property: valid-deref
// verdict: false
#include <string.h>
static const char *name(void) {
  static int calls;
  calls++;
  return "seven";
}
int main(void) {
  char small[5];
  strcpy(small, name());
  return small[0] != 's';
}
