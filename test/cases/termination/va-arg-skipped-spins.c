// case: The cycle takes no argument.
// property: termination
// verdict: false
// explore: EXPLORE_DEPTH=40
#include <stdarg.h>
static void all(const char *f, ...) { va_list ap; va_start(ap, f); while (*f) if (*f == 100) f += va_arg(ap, int); va_end(ap); }
int main(void) { all("d?", 1); return 0; }
