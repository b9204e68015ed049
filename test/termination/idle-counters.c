// If a counter cannot be left out of the state, the check is practically unable to fail, and the plugin says so.
// RUN: %clang %plugin %arg termination %arg output=%t.c -fsyntax-only -fno-caret-diagnostics %s 2>&1 | %FileCheck %s --implicit-check-not=note:
static const unsigned char step[8] = {1, 2};
struct reader { unsigned at; unsigned long records; };

unsigned long walk(unsigned at, unsigned long depth) { return at < 8 ? walk(at + step[at], depth + 1) : depth; }
// CHECK: :[[@LINE-1]]:1: note: recursion of this function is checked in part: its state includes the counter 'depth'

unsigned long limited(unsigned at, unsigned long depth) { return depth < 8 ? limited(at, depth + 1) : at; }

void copied(struct reader r) {
  while (r.at < 8) {
    // CHECK: :[[@LINE-1]]:3: note: this loop is checked in part: its state includes the counter 'records'
    struct reader before = r;
    r.records++;
    r.at += step[before.at];
  }
}
