// case: The argument of a <ctype.h> function is not a character.
// property: valid-deref
// provers: shapes,cbmc
// RUN: %faulty %s
#include <ctype.h>
int main(void) {
  int c = BUG(-2000000000, 200);
  return (isalpha)(c) != 0;
}
