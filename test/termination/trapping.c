// With -ftrapv a counter that only feeds itself ends the loop one day, so it belongs to the state.
// RUN: %transform --property termination --remarks all %s -o %t.c -- -ftrapv 2>&1 | %FileCheck %s
int overflows_one_day(unsigned x) {
  int rounds = 0;
  // CHECK: trapping.c:[[#@LINE+1]]:3: remark: transver: the state of this loop is x, rounds;
  while (x)
    rounds++, x *= 3;
  return rounds;
}
