// The fuzzer's report replaces the prover's, and keeps the function's other violation.
// RUN: %not %check --max-runs 3000 -j 1 --write-test %t.bugs --sarif %t.sarif %s
// RUN: %python -c 'import json, sys; print(*sorted(r["locations"][0]["physicalLocation"]["region"]["startLine"] \
// RUN:   for r in json.load(sys.stdin)["runs"][0]["results"] if r["level"] == "error"))' < %t.sarif | grep -x '8 9'
int pick(_Bool stale) {
  int table[4] = {1}, below = -1, *gone;
  { int local = 1; gone = &local; }
  if (stale) return *gone;
  return table[below];
}
