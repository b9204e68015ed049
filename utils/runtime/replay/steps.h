/* SPDX-License-Identifier: Apache-2.0 */
/* With steps=FILE in TRANSVER_OPTIONS, explain.c records the steps of an execution. On a violation,
 * they are written to FILE, one JSON object per line:
 *
 *     {"kind":"entry","file":"a.c","line":3,"column":5,"function":"f",
 *      "text":"entry","values":[{"name":"n","value":"7"}]}
 *     {"kind":"input","type":"int","value":"-1"}
 *     {"kind":"saved","file":"a.c","line":5,"column":3}
 *     {"kind":"assigned","file":"a.c","line":7,"column":3,"text":"tracked"}
 *     {"kind":"left-out","count":81231}
 *
 * Only the first and the last steps of a long execution are kept; a "left-out" entry counts the
 * others. Inputs and state saves count as steps. The steps of different threads appear in the order
 * of their execution. */
#ifndef TRANSVER_REPLAY_STEPS_H
#define TRANSVER_REPLAY_STEPS_H

#include "../common/linkage.h"

/* These are null unless explain.c is linked. TYPE must have static lifetime. */
API void __transver_input(const char *type, const char *value);
API void __transver_write_steps(void);

#endif
