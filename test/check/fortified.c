// _FORTIFY_SOURCE is turned off, however it is defined, also in the reproducer.
// REQUIRES: sandbox
// RUN: %not %check --engine explore --property valid-deref %s -- -O2 -D_FORTIFY_SOURCE=2 | %FileCheck %s
// RUN: %not %check --engine explore --property valid-deref %s -- -O2 -Wp,-U_FORTIFY_SOURCE,-D_FORTIFY_SOURCE=3 | %FileCheck %s
#include <string.h>
#ifdef _FORTIFY_SOURCE
#error the flag is passed on
#endif
char small[4], large[] = "too long";
int main(void) {
  // CHECK: fortified.c:[[@LINE+1]]:{{.*}}error
  strcpy(small, large);
  // CHECK: without TransVer: {{.*}}FORTIFY_SOURCE={{.}} -Wp,-U_FORTIFY_SOURCE
  return small[0];
}
