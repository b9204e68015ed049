/* SPDX-License-Identifier: Apache-2.0 */
/* transver-sandbox confines a program without namespaces. Landlock restricts
 * its access to files and to other processes, and seccomp allows only a list of
 * system calls. The driver uses it where bubblewrap does not work.
 *
 * The kernel's newer interfaces are declared here rather than included, so that
 * the protection does not depend on the headers of the build machine. */

#ifndef TRANSVER_SANDBOX_SANDBOX_H
#define TRANSVER_SANDBOX_SANDBOX_H

#include <stdbool.h>
#include <sys/types.h>

/* The versions of Landlock that introduced these features. */
enum { ABI_REFER = 2, ABI_TRUNCATE = 3, ABI_SCOPES = 6 };

/* Unless `condition` holds, prints `message` with errno and exits. */
void require(bool condition, const char *message);

/* A set of Landlock rules. */
struct ruleset {
  int fd, abi;
};

/* Returns a ruleset that denies everything, using the kernel's version of
 * Landlock but at most `max_abi`. */
struct ruleset create_ruleset(int max_abi);

/* Grants access to `path` and everything beneath it, if it exists. */
void allow_path(struct ruleset rules, const char *path, bool is_writable);

/* Applies `rules` to this process and its descendants. */
void enforce_ruleset(struct ruleset rules);

/* Restricts the system calls of this process and its descendants to those that
 * are safe under version `abi` of Landlock. Returns the descriptor on which the
 * calls arrive that the supervisor must decide. */
int filter_syscalls(int abi);

/* Decides one call from `listener`, for the sandbox whose process group is
 * `group`. */
void answer_syscall(int listener, pid_t group);

#endif
