/* SPDX-License-Identifier: Apache-2.0 */
/* AddressSanitizer cannot be loaded into a running process, so a Clang that
 * loads the sanitized plugin starts again with it. */

#include <stdlib.h>
#include <unistd.h>

__attribute__((weak)) void __asan_init(void);

__attribute__((constructor(101))) static void restart(int argc, char **argv) {
  (void)argc;
  if (__asan_init)
    return;
  setenv("LD_PRELOAD", PRELOAD, 1);
  execv("/proc/self/exe", argv);
  abort();
}
