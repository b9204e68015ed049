// A coarse slice leaves out the state machine around a check, and must then admit all of its states.
// REQUIRES: cbmc
// RUN: %reduce --slice --slice-depth 1 %s -o %t.i -- -DSTEP=0 && %not grep -w phase %t.i
// RUN: %check --engine shapes --property unreach-call %t.i
// RUN: for depth in 1 2 8; do \
// RUN:   %reduce --slice --slice-depth $depth %s -o %t.i -- -DSTEP=1 && %not grep -w distant %t.i && \
// RUN:   { %check --engine cbmc --property unreach-call %t.i; test $? = 1; } || exit 1; \
// RUN: done
int __VERIFIER_nondet_int(void);
void reach_error(void), abort(void);
int count;
int phase;
int distant;
static void expect(int holds) { if (!holds) reach_error(); }
static void assume(int holds) { if (!holds) abort(); }
static void advance(void) { count += STEP; }
int main(void) {
  distant = phase = __VERIFIER_nondet_int();
  if (distant == 3)
    advance();
  if (phase > 2) {
    assume(phase == 3);
    expect(count == 0);
  }
}
