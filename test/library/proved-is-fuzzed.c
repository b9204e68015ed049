// A function that is proved is also fuzzed, and the summary separates proofs from tests.
// RUN: %open %check --max-runs 2000 --list functions --json %t.json %s | %FileCheck %s
// RUN: grep -B2 '"function": "twice"' %t.json | grep '"coveredPercent": 100'
// CHECK: box_get: unknown (tested, 100 % of lines): candidate bug
// CHECK: twice: proved
// CHECK: 3 functions: 2 proved, 0 violated, 1 unknown (1 tested, 0 never reached)
struct box { unsigned divisor; };

unsigned twice(unsigned x) { return 2 * x; }
void box_init(struct box *box) { box->divisor = 2; }
unsigned box_get(const struct box *box) { return 10 / box->divisor; }
