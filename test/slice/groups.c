// Each check belongs to one group, whose slice lacks what only the others need.
// RUN: %reduce --slice --slice-part 1/2 %s -o %t.1.i && %not grep second %t.1.i
// RUN: %reduce --slice --slice-part 2/2 %s -o %t.2.i && %not grep first %t.2.i
// RUN: %clang -w %t.1.i -o %t && %t
// RUN: %clang -w %t.2.i -o %t && %not --crash %t
void reach_error(void) { __builtin_trap(); }
static void expect(int holds) {
  if (!holds)
    reach_error();
}
int main(void) {
  int first = 1;
  int second = 1;
  second--;
  expect(first);
  expect(second);
}
