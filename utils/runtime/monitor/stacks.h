/* SPDX-License-Identifier: Apache-2.0 */
/* Records call stacks, and symbolizes them with llvm-symbolizer. The caller holds the lock. */
#ifndef TRANSVER_MONITOR_STACKS_H
#define TRANSVER_MONITOR_STACKS_H

#include "monitor.h"

/* An instrumented operation and the calls that led to it. Equal stacks are stored once. */
struct stack {
  struct stack *next;
  uint64_t hash;
  const char *where; /* a copy, because its library may be unloaded */
  struct finding *finding; /* the current step's latest finding with this origin */
  unsigned count;
  uintptr_t addresses[];
};

struct stack *store_stack(const char *where, const uintptr_t *addresses, unsigned count)
    RESERVED(store_stack);

/* Returns up to LIMIT frames of the current stack, starting at the return address CALLER. */
struct stack *record_stack(const char *where, const void *caller, unsigned limit)
    RESERVED(record_stack);

/* What is known about a code address. */
struct symbol {
  struct symbol *next;
  uintptr_t address, offset;
  const char *module;
  struct frame {
    struct frame *caller; /* the function into which this one is inlined */
    const char *function, *location; /* empty if unknown */
  } *frames;
};

struct symbol *symbol_at(uintptr_t address) RESERVED(symbol_at);

/* Gives each address of STACK at least one frame. */
void symbolize(const struct stack *stack) RESERVED(symbolize);

/* Returns whether FRAME is in TransVer's code or in a sanitizer's. */
int is_generated(const struct frame *frame) RESERVED(is_generated);

#endif
