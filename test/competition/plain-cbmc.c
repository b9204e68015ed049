// The baseline of `utils/measure papers` increases CBMC's bound, and reports only violations of the given property.
// REQUIRES: cbmc
// RUN: cbmc() { env TRANSVER_CBMC=%program_cbmc %S/../dev/measuring/bin/cbmc --propertyfile %S/../tasks/Inputs/no-overflow.prp "$@" %s; }
// RUN: cbmc -DCOUNT=4 | grep -x TRUE
// RUN: cbmc -DCOUNT=5 | grep -x 'FALSE(no-overflow)'
int main(void) {
  int power = 1;
  for (int i = 0; i < COUNT; i++)
    power *= 100;
  __CPROVER_assert(0, "another property");
}
