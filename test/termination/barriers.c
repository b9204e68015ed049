// A call of an unknown function discards the saved state. So does one whose unit gives no summary.
// REQUIRES: cbmc
// RUN: %clang %plugin %arg termination %arg output=%t.c -fsyntax-only -fno-caret-diagnostics %s 2>&1 | %FileCheck %s
// RUN: echo 'int busy(void) { static int n; return ++n < 4; }' >> %t.c
// RUN: %S/Inputs/verify %program_cbmc %t.c
// RUN: %clang %plugin-text %arg termination %arg output=- -fsyntax-only -DUNCHECKED %arg program=whole %s | %not grep __transver_
int busy(void);
static int ask(void) { return busy(); }

// CHECK: warning: transver:
// CHECK: note: {{.*}}this loop is checked in part: it calls 'busy'{{.*}}transver transform
void ends_unseen(void) { while (ask()); }
int only_calls_another_unit(void) { return busy(); }

#ifndef UNCHECKED
static int ask_if(int c) { return c ? busy() : 1; }
static void poll(int c) { while (ask_if(c)); }
void hangs_beside_the_call(void) { poll(0); }
void ends_through_the_call(void) { poll(1); }

static void each(int step, int (*visit)(void)) { for (int i = 0; i < 4; i += step) if (i & 1) visit(); }
void hangs_beside_a_callback(void) { each(0, busy); }
#endif
