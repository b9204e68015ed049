/* SPDX-License-Identifier: Apache-2.0 */
/* Runs the analyzer on the calling thread.
 *
 * A loop may be anywhere: in an allocator, in a signal handler, on a small stack. So this code uses
 * neither the C library nor vector registers, and the program sees no new descriptor, child process
 * or signal. */
#ifndef TRANSVER_RUNTIME_HANGS_PROBE_H
#define TRANSVER_RUNTIME_HANGS_PROBE_H

#include "hangs.h"
#include <sys/syscall.h>

#pragma GCC visibility push(hidden)

/* Who works on the query. */
enum turn { HELPER, THREAD, NOBODY };

struct probe {
  struct HangRequest request;
  struct HangReply reply;
  struct HangQuery query;
  char data[HangMaxQueryData]; /* follows the query */
  int turn, shares_files;
  int to_analyzer[2], from_analyzer[2]; /* pipes */
  char stacks[2][1 << 16];
};

/* Returns the result of a system call, or a negated error number. */
long __transver_syscall(long number, long a, long b, long c, long d, long e, long f);
#define PAD_ARGUMENTS(number, a, b, c, d, e, f, ...) \
  __transver_syscall(number, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))
#define SYSCALL(...) PAD_ARGUMENTS(SYS_##__VA_ARGS__, 0, 0, 0, 0, 0, 0, 0)

/* Returns a zeroed probe, or null if there is no client or no memory, which is reported once. */
struct probe *__transver_new_probe(void);

/* Adds the signal handlers and timers to the request, and waits for the reply. */
void __transver_run_probe(struct probe *probe);

/* Saves the floating-point and vector registers in a zeroed area that is aligned to 64 bytes. */
void __transver_save_extended_state(void *area);

/* Passes REPLY to the client, preserving errno and all registers. */
void __transver_deliver(const struct HangReply *reply);

/* Likewise, on the stack that ends at TOP. */
void __transver_deliver_on(const struct HangReply *reply, void *top);

void __transver_tick(void);

#pragma GCC visibility pop

#endif
