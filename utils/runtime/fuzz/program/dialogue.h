/* SPDX-License-Identifier: Apache-2.0 */
/* Answers the questions of an interactive program.
 *
 * A menu or a game may ask dozens of questions before it does anything new, and one malformed
 * answer makes scanf() fail forever. Coverage gives no guidance there. One mutation therefore runs
 * the program, and whenever scanf() or fgets() would reach the end of standard input, appends an
 * answer that fits the call. The result is an ordinary input. */
#ifndef TRANSVER_FUZZ_DIALOGUE_H
#define TRANSVER_FUZZ_DIALOGUE_H

#include "input.h"

/* Runs the program on F or on a part of it, and adds the answers. Does nothing if each execution
 * needs a new process. */
void tv_continue_dialogue(struct fields *f) RESERVED(continue_dialogue);

#endif
