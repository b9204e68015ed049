/* SPDX-License-Identifier: Apache-2.0 */
/* Finds a command line with which a program processes its input, such as `-v -r @@`. A greedy
 * search adds the option that most increases the code whose execution depends on the input. */
#ifndef TRANSVER_FUZZ_LIBRARY_COMMAND_LINE_H
#define TRANSVER_FUZZ_LIBRARY_COMMAND_LINE_H

#include "../../common/linkage.h"
#include "../harness/harness-input.h"

/* The directory PROBES has the files `0`, `1` and so on, and a list of `options`. */
void search_command_line(const struct tv_step *step, const char *probes)
    RESERVED(search_command_line);

#endif
