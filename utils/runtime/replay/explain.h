/* SPDX-License-Identifier: Apache-2.0 */
/*===- explain.h - Reporting interface for violations -----------*- C -*-===*\
|*
|* A program instrumented with explain=yes calls these functions, and explain.c
|* implements them. Instrumented objects have weak definitions that do nothing,
|* and a verifier may leave the functions undefined.
|*
|* To report a violation, the program passes the values, then the notes, and
|* then calls __transver_explain, which consumes them:
|*
|*     __transver_value_signed("a", a);
|*     __transver_value_signed("b", b);
|*     __transver_explain("foo.c", 12, 9, "no-overflow",
|*                        "%1 + %2 does not fit int");
|*     reach_error();
|*
|* prints
|*
|*     foo.c:12:9: 2147483647 + 1 does not fit int [no-overflow]
|*
|* All strings must have static lifetime. Pending values and notes are per
|* thread.
|*
\*===--------------------------------------------------------------------===*/

#ifndef TRANSVER_EXPLAIN_H
#define TRANSVER_EXPLAIN_H

#ifdef __cplusplus
extern "C" {
#endif

/* Adds a value to the next report. A 128-bit value is passed as two halves. */
void __transver_value_signed(const char *name, long long value);
void __transver_value_unsigned(const char *name, unsigned long long value);
void __transver_value_wide(const char *name, int is_signed, unsigned long long high,
                           unsigned long long low);
void __transver_value_double(const char *name, double value);
void __transver_value_pointer(const char *name, const volatile void *value);

/* Adds a note at another location, such as in the body of a macro. */
void __transver_note(const char *file, int line, int column, const char *text);

/* Reports a violation of PROPERTY. In TEXT, %1 to %9 expand to the values and %% to a percent
 * sign. %{x} expands to the location at which the automaton variable x was last assigned, or at
 * which the queried allocation was added to the set x. Values that TEXT does not mention are
 * printed after it. Returns nonzero if the report was written, so that the caller need not print
 * its own. */
int __transver_explain(const char *file, int line, int column, const char *property,
                       const char *text);

/* Records that the operation at a location assigned an automaton variable or entered a state. Only
 * the most recent event of each kind is kept. */
void __transver_assigned(const char *property, const char *variable, const char *file, int line,
                         int column);
void __transver_entered(const char *property, const char *state, const char *file, int line,
                        int column);

/* Records that an allocation was added to or removed from a set, or that the allocation containing
 * AT was queried. A report shows where the last queried one was allocated and freed. */
void __transver_added(const char *property, const char *set, unsigned long long at,
                      unsigned long long size, const char *file, int line, int column);
void __transver_removed(const char *property, const char *set, unsigned long long at,
                        const char *file, int line, int column);
void __transver_asked(unsigned long long at);

/* For properties that look for a recurring state: records one more loop iteration or function
 * entry, and that the state was saved. The iterations before the save are the stem of the lasso,
 * and those after it are its loop. */
void __transver_round(const char *property);
void __transver_saved(const char *property, const char *file, int line, int column);

/* Records a step of the trace and consumes the pending values. KIND is "entry", "exit", "branch",
 * "call" or "operation". */
void __transver_step(const char *file, int line, int column, const char *function, const char *kind,
                     const char *text);

#ifdef __cplusplus
}
#endif

#endif
