// A global that is declared only after the loop is saved by name too, even if a local variable has its name.
// REQUIRES: cbmc
// RUN: %clang %plugin %arg termination %arg output=%t.c -fsyntax-only %s 2>&1 | %not grep warning:
// RUN: %S/Inputs/verify %program_cbmc %t.c
static int step(unsigned mask);
void hangs_later(void) { while (step(1)) {} }
void ends_later(void) { while (step(7)) {} }
void ends_behind_a_local(void) { int level = 1; while (step(7) && level) {} }

unsigned level;
static int step(unsigned mask) { return (level = (level + 1) & mask) != 4; }
