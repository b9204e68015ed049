// case: the copy of a string is leaked
// property: valid-memtrack
// verdict: false
#include <string.h>
int main(void) { return strndup("abc", 2) == 0; }
