// A fault of a private function is a violation only if public calls can cause it.
// RUN: %open %check --list functions --max-runs 2000 %s | %FileCheck %s
// CHECK: lookup: unknown (tested{{.*}} 100 % of lines)
struct table { int mode; };

static int lookup(int mode) {
  int *missing = 0;
  return mode == 7 ? *missing : 0;
}
void table_init(struct table *t) { t->mode = 1; }
int table_get(const struct table *t) { return lookup(t->mode); }
