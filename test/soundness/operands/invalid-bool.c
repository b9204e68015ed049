// case: Bytes are copied into a _Bool.
// property: valid-operands
// provers: shapes,none
// RUN: %faulty %s
#include <string.h>
struct s {
  _Bool flag;
} s, t;
char byte = 2;
int main(void) {
  memcpy(&s, BUG(&byte, &t), 1);
  return s.flag;
}
