// An object that was left out of the state is compared after all if the loop reads it through another pointer.
// REQUIRES: cbmc
// RUN: %clang %plugin %arg termination %arg output=%t.c -fsyntax-only %s
// RUN: %S/Inputs/verify %program_cbmc %t.c
#include <string.h>
struct reader { const unsigned char *at; unsigned char records, mask; };
static unsigned char zero;

static void scan(struct reader *r) { while (*r->at < 4) r->records = (r->records + 1) & r->mask; }
void hangs_apart(void) { struct reader r = {&zero, 0, 255}; scan(&r); }
void ends_on_its_counter(void) { struct reader r = {&r.records, 0, 255}; scan(&r); }
void hangs_on_its_counter(void) { struct reader r = {&r.records, 0, 1}; scan(&r); }

static void compare(struct reader *r, int k) { while (memcmp(r->at + k, "\4", 1)) r->records++; }
void hangs_in_the_library(void) { struct reader r = {&zero}; compare(&r, 0); }
void ends_in_the_library(void) { struct reader r = {&r.records}; compare(&r, 0); }

// What flows into the aliased object then matters, too.
static void copy(unsigned *from, unsigned *to) { for (unsigned n = 0; !*from; n++) *to = n / 4; }
void hangs_copying(void) { unsigned a = 0, b = 0; copy(&a, &b); }
void ends_copying(void) { unsigned a = 0; copy(&a, &a); }

// Reading a bit-field does not read its neighbors.
struct flags { unsigned long records; unsigned end : 1, other : 9; };
static void tally(struct flags *f, unsigned char *total) { while (!f->end) f->records++, ++*total; }
void hangs_beside_a_bit_field(void) { struct flags f = {0}; unsigned char total = 0; tally(&f, &total); }
void ends_on_a_bit_field(void) { struct flags f = {0}; tally(&f, (unsigned char *)(&f.records + 1)); }
