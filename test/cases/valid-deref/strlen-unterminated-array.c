// case: strlen of an unterminated array, in a struct whose next member terminates it
// property: valid-deref
// verdict: false
#include <string.h>
static char row[3] = "abc";
int main(void) { return strlen(row) == 7; }
