/* SPDX-License-Identifier: Apache-2.0 */
/* Turns the reports of AddressSanitizer and LeakSanitizer into violations, so that
 * TRANSVER_OPTIONS, the suppressions and the program's reach_error() apply to them.
 *
 * The sanitizer writes to an invalid descriptor, and passes each piece of its text to a hook. It
 * has no other interface for leaks. transver-cc binds the hooks when it links an executable. */
#ifndef TRANSVER_MONITOR_SANITIZERS_H
#define TRANSVER_MONITOR_SANITIZERS_H

#include "monitor.h"

#define HOOK __attribute__((weak, visibility("hidden")))
#define OPTIONAL __attribute__((weak))

extern struct sanitizer {
  volatile int is_linked; /* it is set before the first constructor runs */
  volatile int checks_leaks;
  int is_silenced, is_reporting;
  void **escape; /* from a leak check that fails */
  size_t length;
  char text[1 << 15]; /* of the current report or leak, or else of the latest warning */
} sanitizer RESERVED(sanitizer);

#endif
