/* SPDX-License-Identifier: Apache-2.0 */
/* Prints violations in the style of the sanitizers, and suppresses them.
 *
 * Instrumented code describes an operation as "FILE:LINE:COLUMN: PROPERTY: TEXT". If the message
 * mentions captures, their source text follows the terminator, as "$1=text\0$2=text\0\0". */
#ifndef TRANSVER_MONITOR_REPORTS_H
#define TRANSVER_MONITOR_REPORTS_H

#include "stacks.h"

/* A failed check, for the objects that have the same origin. */
struct finding {
  struct finding *next;
  const char *message;
  const char *key; /* the automaton variable that identifies an object */
  struct stack *origin; /* where the automaton chose the object, or null */
  struct stack *change; /* where it last changed the object's variables, or null */
  unsigned long count; /* of objects; 0 if the finding is suppressed */
};

struct violation {
  const char *where;
  const void *caller;
  struct finding *findings;
  const char *details; /* lines that follow the stack, or null */
  const struct stack *stack; /* if it is not that of CALLER */
};

/* Calls reach_error(), unless VIOLATION is suppressed. */
void raise_violation(struct violation violation) RESERVED(raise_violation);

/* The caller of the following functions holds the lock. */
void read_suppressions(const char *name) RESERVED(read_suppressions);
int is_suppressed(const struct stack *stack) RESERVED(is_suppressed);
int has_suppressions(void) RESERVED(has_suppressions);

/* A report is written at once, so that the reports of different processes do not interleave. */
extern char report_text[1 << 17] RESERVED(report_text);
extern size_t report_length RESERVED(report_length);
__attribute__((format(printf, 1, 2))) void append(const char *format, ...) RESERVED(append);

/* Returns the innermost function, or "" if it is unknown. */
const char *append_stack(const struct stack *stack) RESERVED(append_stack);

#endif
