/* SPDX-License-Identifier: Apache-2.0 */
/* <fcntl.h> */
#include "models.h"
#include "files.h"
#include <fcntl.h>
#include <sys/types.h>

static int open_file(const char *path, int flags) {
  const int file = (READS_STRING(path), __model_descriptor());
  IF_NATIVE(if (file > 2) __transver_opens(FD_KEY(file), path, flags & O_TRUNC, flags & O_APPEND))
  return file;
}
int open(const char *path, int flags, ...) { return open_file(path, flags); }
int openat(int directory, const char *path, int flags, ...) { return open_file(path, flags); }
int creat(const char *path, mode_t mode) { return open_file(path, O_TRUNC); }
int open64(const char *path, int flags, ...) { return open_file(path, flags); }
int openat64(int directory, const char *path, int flags, ...) { return open_file(path, flags); }
int creat64(const char *path, mode_t mode) { return open_file(path, O_TRUNC); }
static int control(int file, int command, va_list list) {
  if (__model_is_none(file))
    return -1;
  /* Linux's numbers, which the headers hide in some language modes. */
  enum { get_lock_64 = 12, get_owner = 16, get_own_lock = 36, get_write_hint = 1035 };
  if (command == F_GETLK || command == get_lock_64 || command == get_own_lock)
    __model_bytes(va_arg(list, struct flock *), sizeof(struct flock));
  else if (command == get_owner || command == get_write_hint)
    __model_bytes(va_arg(list, void *), 8);
  else if (command == F_SETLK || command == F_SETLKW)
    __model_reads(va_arg(list, struct flock *), sizeof(struct flock));
#ifdef F_GETOWN
  if (command == F_GETOWN) /* The result may be negative, which denotes a process group. */
    return MAY_SET_ERRNO(), __VERIFIER_nondet_int();
#endif
  /* Duplication may skip free descriptors, so the next free one is no longer known. */
  __model_has_gaps |= command == F_DUPFD || command == F_DUPFD_CLOEXEC;
  return command == F_DUPFD || command == F_DUPFD_CLOEXEC ? __model_descriptor() : __model_number();
}
#define CONTROLS(name)                               \
  int name(int file, int command, ...) {             \
    va_list list;                                    \
    va_start(list, command);                         \
    const int result = control(file, command, list); \
    va_end(list);                                    \
    return result;                                   \
  }
CONTROLS(fcntl)
CONTROLS(fcntl64)
int __open64_2(const char *path, int flags) { return open_file(path, flags); }
int __openat64_2(int directory, const char *path, int flags) { return open_file(path, flags); }
int posix_fadvise64(int file, __off64_t offset, __off64_t size, int advice) {
  return __model_natural();
}
int posix_fallocate64(int file, __off64_t offset, __off64_t size) { return __model_natural(); }
int __open_2(const char *path, int flags) { return open_file(path, flags); }
int __openat_2(int directory, const char *path, int flags) { return open_file(path, flags); }
int posix_fadvise(int file, off_t offset, off_t size, int advice) { return __model_natural(); }
int posix_fallocate(int file, off_t offset, off_t size) { return __model_natural(); }
