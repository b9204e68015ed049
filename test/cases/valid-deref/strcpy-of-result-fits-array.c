// case: the array's own size counts, not that of the temporary that holds its address during the call
// property: valid-deref
// verdict: true
#include <string.h>
static const char *name(void) {
  static int calls;
  calls++;
  return "seven";
}
int main(void) {
  char small[6];
  strcpy(small, name());
  return small[0] != 's';
}
