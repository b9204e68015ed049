/* SPDX-License-Identifier: Apache-2.0 */
/* The runtime is linked with arbitrary programs, so none of its names may clash with theirs. */
#ifndef TRANSVER_LINKAGE_H
#define TRANSVER_LINKAGE_H

/* Marks a definition that gives way to the program's own. */
#define API __attribute__((weak))

/* Ends the declaration of anything that the modules of the runtime share. The linker then sees a
 * reserved name, and no shared library exports it. */
#define RESERVED(name) __asm__("__transver_runtime_" #name) __attribute__((visibility("hidden")))

#endif
