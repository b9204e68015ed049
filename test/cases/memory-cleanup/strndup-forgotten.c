// case: The result of strndup is an operand, and is never stored.
// property: memory-cleanup
// verdict: false
#include <string.h>
int main(void) { return strcmp(strndup("ab", 1), "a"); }
