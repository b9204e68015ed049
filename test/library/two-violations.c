// The fuzzer's report replaces the prover's, and keeps the function's other violation.
// RUN: %not %check --max-runs 3000 -j 1 --write-test %t.bugs --sarif %t.sarif %s
// RUN: %python -c 'import json, sys; print(*sorted(r["locations"][0]["physicalLocation"]["region"]["startLine"] \
// RUN:   for r in json.load(sys.stdin)["runs"][0]["results"] if r["level"] == "error"))' < %t.sarif | grep -x '9 10'
static const int table[4] = {1};
int pick(_Bool high) {
  int above = 4, below = -1;
  if (high)
    return table[above];
  return table[below];
}
