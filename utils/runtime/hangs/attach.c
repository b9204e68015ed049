/* SPDX-License-Identifier: Apache-2.0 */
/* The entry point of libtransver_hangs.so, which instrumented code loads if it has been linked
 * without the runtime (utils/hangs/pass/CountLoops.cpp). */
#include "probe.h"

/* Returns the function for the slow path of the counters. ANALYZER is the path of the analyzer. */
void (*__transver_attach(const char *analyzer))(void) {
  /* The caller may be unloaded. */
  static char path[4096];
  if (!__transver_hang_settings.analyzer)
    __transver_hang_settings.analyzer = __builtin_strncpy(path, analyzer, sizeof path - 1);
  return __transver_tick;
}
