/* SPDX-License-Identifier: Apache-2.0 */
/* A daemon closes its descriptors, and any file may then become descriptor 2.
 *
 * Keeping a copy of the first one would keep a pipe open, for whose end a parent may wait. So only
 * its identity is kept, and it is opened again for a message. */
#ifndef TRANSVER_MONITOR_STANDARD_ERROR_H
#define TRANSVER_MONITOR_STANDARD_ERROR_H

#include "monitor.h"

/* Prints LINE without changing any file of the program, which may be correct. */
void print_warning(const char *line) RESERVED(print_warning);

#endif
