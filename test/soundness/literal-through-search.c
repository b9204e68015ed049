// case: A string literal is written through the result of a search.
// property: valid-deref
// provers: shapes,cbmc
// RUN: %faulty %s
#include <string.h>
int main(void) {
  char copy[] = "k=v";
  const char *s = BUG("k=v", copy);
  char *p = strchr(s, '=');
  if (p)
    *p = 0;
}
