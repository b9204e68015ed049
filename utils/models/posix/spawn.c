/* SPDX-License-Identifier: Apache-2.0 */
/* <spawn.h>. The child process has no effect on this one. */
#include "models.h"
#include <spawn.h>
#include <stdlib.h>

/* These functions return 0 or an error number. */
static int status(void) { return __model_natural(); }
static int begun(pid_t *to) {
  const int why = status();
  MAY_SET_ERRNO();
  if (!why && to)
    *to = (pid_t)__model_within(1, 1 << 22);
  return why;
}
#define SPAWNS(name)                                                              \
  int name(pid_t *__restrict to, const char *__restrict path,                     \
           const posix_spawn_file_actions_t *__restrict files,                    \
           const posix_spawnattr_t *__restrict how, char *const *__restrict argv, \
           char *const *__restrict variables) {                                   \
    return READS_STRING(path), (void)*argv, begun(to);                            \
  }
SPAWNS(posix_spawn)
SPAWNS(posix_spawnp)
int posix_spawn_file_actions_init(posix_spawn_file_actions_t *to) {
  __model_bytes(to, sizeof *to);
  to->__actions = 0;
  return status();
}
int posix_spawn_file_actions_destroy(posix_spawn_file_actions_t *to) {
  return free(to->__actions), status();
}
/* The actions lie in a heap block. */
static int add_action(posix_spawn_file_actions_t *to) {
  const int why = status();
  if (!to->__actions && !why && !(to->__actions = malloc(1)))
    return ENOMEM;
  return why;
}
int posix_spawn_file_actions_addopen(posix_spawn_file_actions_t *__restrict to, int file,
                                     const char *__restrict path, int flags, mode_t mode) {
  return READS_STRING(path), add_action(to);
}
int posix_spawn_file_actions_addclose(posix_spawn_file_actions_t *to, int file) {
  return add_action(to);
}
int posix_spawn_file_actions_adddup2(posix_spawn_file_actions_t *to, int file, int as) {
  return add_action(to);
}
int posix_spawn_file_actions_addchdir_np(posix_spawn_file_actions_t *__restrict to,
                                         const char *__restrict path) {
  return READS_STRING(path), add_action(to);
}
