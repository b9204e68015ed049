// CBMC has its own va_list.
// REQUIRES: cbmc, x86-64
// RUN: %not %check --engine cbmc --property errors %s | grep ^violated
void reach_error(void);
int main(void) {
  if (sizeof(__builtin_va_list) == 24)
    reach_error();
}
