// C that GCC 12 accepts with warnings is checked and executed.
// RUN: %not %check --engine explore --property division-by-zero %s | %FileCheck %s
// CHECK: confirmed by running it
static count;
int nothing(void) { return; }
void (*handler)(char) = nothing;
main() {
  char *p = count;
  return 1 / later(p != 0);
}
int later(int n) { return n; }
