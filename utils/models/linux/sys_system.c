/* SPDX-License-Identifier: Apache-2.0 */
/* System information and miscellaneous system calls: <sys/utsname.h>, <sys/statvfs.h>,
 * <sys/vfs.h>, <sys/sysinfo.h>, <sys/times.h>, <sys/file.h>, <sys/random.h>, <sys/sendfile.h>,
 * <sys/xattr.h>, <sys/mount.h>, <sys/auxv.h>, <sys/prctl.h>, <sys/swap.h>, <sys/timex.h>,
 * <sys/sysmacros.h>, <utime.h>, <sched.h>, <execinfo.h> and <malloc.h>. */
#include "models.h"
#include <execinfo.h>
#include <malloc.h>
#include <sched.h>
#include <sys/file.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/sendfile.h>
#include <sys/statvfs.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/timex.h>
#include <sys/utsname.h>
#include <sys/vfs.h>
#include <sys/xattr.h>
#include <utime.h>

int uname(struct utsname *to) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  __model_bytes(to, sizeof *to);
  to->sysname[sizeof to->sysname - 1] = to->nodename[sizeof to->nodename - 1] =
      to->release[sizeof to->release - 1] = 0;
  to->version[sizeof to->version - 1] = to->machine[sizeof to->machine - 1] = 0;
  return 0;
}
/* Like FILLS, but the member UNIT, a block or unit size, is positive. */
#define MEASURES(name, unit, ...)  \
  int name(__VA_ARGS__) {          \
    if (__VERIFIER_nondet_bool())  \
      return __model_fail(-1);     \
    __model_bytes(to, sizeof *to); \
    if (to->unit <= 0)             \
      to->unit = 1;                \
    return 0;                      \
  }
static MEASURES(measure, f_frsize, struct statvfs *to)
static MEASURES(measure_blocks, f_bsize, struct statfs *to)
int statvfs(const char *__restrict path, struct statvfs *__restrict to) {
  return READS_STRING(path), measure(to);
}
int fstatvfs(int file, struct statvfs *to) { return measure(to); }
int statfs(const char *path, struct statfs *to) { return READS_STRING(path), measure_blocks(to); }
int fstatfs(int file, struct statfs *to) { return measure_blocks(to); }
#ifdef __MODEL_LARGE
int statvfs64(const char *__restrict path, struct statvfs64 *__restrict to) {
  return READS_STRING(path), measure((struct statvfs *)to);
}
int fstatvfs64(int file, struct statvfs64 *to) { return measure((struct statvfs *)to); }
int statfs64(const char *path, struct statfs64 *to) {
  return READS_STRING(path), measure_blocks((struct statfs *)to);
}
int fstatfs64(int file, struct statfs64 *to) { return measure_blocks((struct statfs *)to); }
#endif
MEASURES(sysinfo, mem_unit, struct sysinfo *to)
clock_t times(struct tms *to) {
  static clock_t now;
  if (to) {
    to->tms_utime = __model_natural();
    to->tms_stime = __model_natural();
    to->tms_cutime = __model_natural();
    to->tms_cstime = __model_natural();
  }
  now = __model_within(now, sizeof(long) == 8 ? (long)(1LL << 40) : 2147483647);
  return now;
}
int get_nprocs(void) { return (int)__model_within(1, 65536); }
int get_nprocs_conf(void) { return (int)__model_within(1, 65536); }
STATUS(flock, int file, int how)
/* Random bytes never run out, so they do not count as input. */
ssize_t getrandom(void *to, size_t size, unsigned flags) {
  const long got = __model_count(size);
  if (got > 0)
    __model_some_bytes(to, (size_t)got, size);
  return got;
}
static ssize_t send_file(off_t *at, size_t size) {
  const ssize_t sent = __model_count(size);
  if (at && sent > 0)
    *at += sent;
  return sent;
}
ssize_t sendfile(int to, int from, off_t *at, size_t size) { return send_file(at, size); }
ssize_t sendfile64(int to, int from, __off64_t *at, size_t size) {
  return send_file((off_t *)at, size);
}
/* With a SIZE of 0, the result is the required size. */
static ssize_t attribute(void *to, size_t size) {
  return size ? __model_take(to, size) : __model_number();
}
ssize_t getxattr(const char *path, const char *name, void *to, size_t size) {
  return READS_STRING(path), READS_STRING(name), attribute(to, size);
}
ssize_t lgetxattr(const char *path, const char *name, void *to, size_t size) {
  return READS_STRING(path), READS_STRING(name), attribute(to, size);
}
ssize_t fgetxattr(int file, const char *name, void *to, size_t size) {
  return READS_STRING(name), attribute(to, size);
}
ssize_t listxattr(const char *path, char *to, size_t size) {
  return READS_STRING(path), attribute(to, size);
}
ssize_t llistxattr(const char *path, char *to, size_t size) {
  return READS_STRING(path), attribute(to, size);
}
ssize_t flistxattr(int file, char *to, size_t size) { return attribute(to, size); }
ON_PATH(setxattr, const char *name, const void *from, size_t size, int flags)
ON_PATH(lsetxattr, const char *name, const void *from, size_t size, int flags)
STATUS(fsetxattr, int file, const char *name, const void *from, size_t size, int flags)
ON_PATH(removexattr, const char *name)
ON_PATH(lremovexattr, const char *name)
STATUS(fremovexattr, int file, const char *name)
STATUS(mount, const char *from, const char *to, const char *kind, unsigned long flags,
       const void *more)
ON_PATH(umount)
ON_PATH(umount2, int flags)
unsigned long getauxval(unsigned long kind) { return (unsigned long)__VERIFIER_nondet_long(); }
ON_PATH(utime, const struct utimbuf *times)

int sched_yield(void) { return 0; }
int sched_get_priority_max(int policy) { return __VERIFIER_nondet_int(); }
int sched_get_priority_min(int policy) { return __VERIFIER_nondet_int(); }
int sched_getaffinity(pid_t process, size_t size, cpu_set_t *to) {
  __model_bytes(to, size);
  return __model_status();
}
STATUS(sched_setaffinity, pid_t process, size_t size, const cpu_set_t *from)
READS_FROM(sched_setscheduler, pid_t process, int policy, const struct sched_param *from)
int sched_getscheduler(pid_t process) { return __model_number(); }
FILLS(sched_getparam, pid_t process, struct sched_param *to)
READS_FROM(sched_setparam, pid_t process, const struct sched_param *from)
int sched_getcpu(void) { return __model_number(); }
int __sched_cpucount(size_t size, const cpu_set_t *set) {
  return (void)*set, (int)__model_within(0, (long)size * 8);
}
STATUS(sched_rr_get_interval, pid_t process, struct timespec *to)
cpu_set_t *__sched_cpualloc(size_t count) { return malloc((count + 63) / 64 * 8); }
void __sched_cpufree(cpu_set_t *set) { free(set); }
STATUS(setns, int file, int kind)
STATUS(unshare, int flags)

int prctl(int what, ...) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  va_list list;
  va_start(list, what);
  switch (what) {
  case PR_GET_NAME:
    __model_text(va_arg(list, char *), 16);
    break;
  case PR_SET_NAME:
    READS_STRING(va_arg(list, const char *));
    break;
  case PR_GET_PDEATHSIG:
  case PR_GET_UNALIGN:
  case PR_GET_FPEMU:
  case PR_GET_FPEXC:
  case PR_GET_ENDIAN:
  case PR_GET_TSC:
  case PR_GET_CHILD_SUBREAPER:
    *va_arg(list, int *) = __VERIFIER_nondet_int();
    break;
  }
  va_end(list);
  return __model_natural();
}
ON_PATH(swapon, int flags)
ON_PATH(swapoff)
STATUS(personality, unsigned long kind)
static int steer_clock(struct timex *to) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  __model_bytes(to, sizeof *to);
  return (int)__model_within(0, 5);
}
int adjtimex(struct timex *to) { return (void)to->modes, steer_clock(to); }
int ntp_adjtime(struct timex *to) { return (void)to->modes, steer_clock(to); }

/* Device numbers. */
unsigned gnu_dev_major(dev_t device) {
  return (unsigned)((device >> 8 & 0xfff) | (device >> 32 & ~0xfffu));
}
unsigned gnu_dev_minor(dev_t device) {
  return (unsigned)((device & 0xff) | (device >> 12 & ~0xffu));
}
dev_t gnu_dev_makedev(unsigned major, unsigned minor) {
  return (dev_t)(major & 0xfff) << 8 | (dev_t)(major & ~0xfffu) << 32 | (minor & 0xff) |
         (dev_t)(minor & ~0xffu) << 12;
}

/* Backtraces. */
int backtrace(void **to, int size) {
  const int count = (int)__model_within(0, size < 0 ? 0 : size);
  __model_bytes(to, (size_t)count * sizeof *to);
  return count;
}
char **backtrace_symbols(void *const *addresses, int count) {
  static char text[256];
  BEYOND(count > 0, backtrace_symbols);
  char **all = __VERIFIER_nondet_bool() ? 0 : malloc((size_t)(count > 0 ? count : 1) * sizeof *all);
  __model_text(text, sizeof text);
  for (int i = 0; all && i < count; i++)
    all[i] = text;
  return all;
}
void backtrace_symbols_fd(void *const *addresses, int count, int file) {}

/* Allocator tuning and statistics. */
int mallopt(int what, int value) { return __VERIFIER_nondet_bool(); }
int malloc_trim(size_t left) { return __VERIFIER_nondet_bool(); }
void malloc_stats(void) {}
struct mallinfo mallinfo(void) {
  struct mallinfo about;
  __model_bytes(&about, sizeof about);
  return about;
}

/* Privileged operations. */
STATUS(reboot, int how)
STATUS(vhangup, void)
STATUS(acct, const char *path)
int klogctl(int what, char *to, int size) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  if (what < 2 || what > 4)
    return __model_natural();
  const int length = (int)__model_within(0, size < 0 ? 0 : size);
  __model_bytes(to, (size_t)length);
  return length;
}
long ulimit(int what, ...) {
  return __VERIFIER_nondet_bool() ? __model_fail(-1) : __model_natural();
}
