// A fault in a helper does not hide the faults of its other callers.
// RUN: %not %fuzz --max-runs 3000 --sarif %t.sarif %s
// RUN: grep '"name": "first"' %t.sarif && grep '"name": "second"' %t.sarif
static int weight(int i) {
  static const int weights[4];
  return weights[i];
}
int first(void) { return weight(4); }
int second(void) { return weight(5); }
