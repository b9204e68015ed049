/* SPDX-License-Identifier: Apache-2.0 */
/* <sys/stat.h> */
#include "models.h"
#include "files.h"
#include <sys/stat.h>

static int any_status(struct stat *to) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  __model_bytes(to, sizeof *to);
  if (to->st_size < 0)
    to->st_size = 0;
  if (to->st_blksize <= 0)
    to->st_blksize = 4096;
  if (to->st_blocks < 0)
    to->st_blocks = 0;
  return 0;
}
static int path_status(const char *path, struct stat *to) {
  READS_STRING(path);
  const int result = any_status(to);
  IF_NATIVE(if (result == 0) {
    __transver_opens(to, path, 0, 1);
    to->st_size = __transver_rest(to, to->st_size);
  })
  return result;
}
int stat(const char *__restrict path, struct stat *__restrict to) { return path_status(path, to); }
int lstat(const char *__restrict path, struct stat *__restrict to) { return path_status(path, to); }
static int file_status(int file, struct stat *to) {
  const int result = ((void)file, any_status(to));
  IF_NATIVE(if (result == 0) {
    const long at = __transver_at(FD_KEY(file));
    to->st_size = at + __transver_rest(FD_KEY(file), to->st_size > at ? to->st_size - at : 0);
  })
  return result;
}
int fstat(int file, struct stat *to) { return file_status(file, to); }
#ifdef __MODEL_LARGE
int stat64(const char *__restrict path, struct stat64 *__restrict to) {
  return path_status(path, (struct stat *)to);
}
int lstat64(const char *__restrict path, struct stat64 *__restrict to) {
  return path_status(path, (struct stat *)to);
}
int fstat64(int file, struct stat64 *to) { return file_status(file, (struct stat *)to); }
int fstatat64(int directory, const char *__restrict path, struct stat64 *__restrict to, int flags) {
  return READS_STRING(path), any_status((struct stat *)to);
}
#endif
int fstatat(int directory, const char *__restrict path, struct stat *__restrict to, int flags) {
  return (void)directory, READS_STRING(path), (void)flags, any_status(to);
}
ON_PATH(chmod, mode_t mode)
ON_PATH(mkdir, mode_t mode)
ON_PATH(mkfifo, mode_t mode)
ON_PATH(mknod, mode_t mode, dev_t device)
AT_PATH(fchmodat, mode_t mode, int flags)
AT_PATH(mkdirat, mode_t mode)
AT_PATH(utimensat, const struct timespec times[2], int flags)
STATUS(futimens, int file, const struct timespec times[2])
STATUS(fchmod, int file, mode_t mode)
mode_t umask(mode_t mode) {
  static mode_t now;
  static _Bool is_known;
  const mode_t before = is_known ? now : (mode_t)__VERIFIER_nondet_uint() & 0777;
  is_known = 1;
  now = mode & 0777;
  return before;
}
