/* SPDX-License-Identifier: Apache-2.0 */
/* Restricts access to files and other processes; see landlock(7). Any ruleset
 * also prevents tracing a process outside of the sandbox and reading its memory
 * or environment. */

#include "sandbox.h"
#include <fcntl.h>
#include <stdint.h>
#include <sys/stat.h>
#include <unistd.h>

enum { CREATE_RULESET = 444, ADD_RULE, RESTRICT_SELF };
enum { QUERY_VERSION = 1, RULE_PATH_BENEATH = 1, SCOPE_SIGNAL = 2 };
enum {
  EXECUTE = 1 << 0,
  WRITE_FILE = 1 << 1,
  READ_FILE = 1 << 2,
  READ_DIR = 1 << 3,
  REFER = 1 << 13,
  TRUNCATE = 1 << 14,
  RIGHTS_OF_FIRST_ABI = REFER - 1
};

static uint64_t all_rights(int abi) {
  return RIGHTS_OF_FIRST_ABI | (abi >= ABI_REFER ? REFER : 0) |
         (abi >= ABI_TRUNCATE ? TRUNCATE : 0);
}

struct ruleset create_ruleset(int max_abi) {
  int abi = syscall(CREATE_RULESET, NULL, 0L, QUERY_VERSION);
  require(abi > 0, "it needs Linux 5.13 or later with Landlock enabled");
  if (abi > max_abi)
    abi = max_abi;
  const struct {
    uint64_t files, network, scopes;
  } handled = {all_rights(abi), 0, abi >= ABI_SCOPES ? SCOPE_SIGNAL : 0};
  const int fd = syscall(CREATE_RULESET, &handled, sizeof handled, 0);
  require(fd >= 0, "cannot create a ruleset");
  return (struct ruleset){fd, abi};
}

void allow_path(struct ruleset rules, const char *path, bool is_writable) {
  struct __attribute__((packed)) {
    uint64_t rights;
    int32_t fd;
  } rule = {is_writable ? all_rights(rules.abi) : EXECUTE | READ_FILE | READ_DIR,
            open(path, O_PATH | O_CLOEXEC)};
  if (rule.fd < 0)
    return;
  struct stat status;
  require(!fstat(rule.fd, &status), path);
  if (!S_ISDIR(status.st_mode))
    rule.rights &= EXECUTE | READ_FILE | WRITE_FILE | TRUNCATE;
  require(!syscall(ADD_RULE, rules.fd, RULE_PATH_BENEATH, &rule, 0), path);
  close(rule.fd);
}

void enforce_ruleset(struct ruleset rules) {
  require(!syscall(RESTRICT_SELF, rules.fd, 0), "cannot enforce the ruleset");
}
