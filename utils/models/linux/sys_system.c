/* SPDX-License-Identifier: Apache-2.0 */
/* System information and miscellaneous system calls: <sys/utsname.h>, <sys/statvfs.h>,
 * <sys/vfs.h>, <sys/sysinfo.h>, <sys/times.h>, <sys/file.h>, <sys/random.h>, <sys/prctl.h>,
 * <sys/sysmacros.h>, <utime.h>, <sched.h> and <malloc.h>. */
#include "models.h"
#include <malloc.h>
#include <sched.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/statvfs.h>
#include <sys/sysinfo.h>
#include <sys/times.h>
#include <sys/utsname.h>
#include <sys/vfs.h>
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
  const long max = sizeof(long) == 8 ? (long)(1LL << 40) : 2147483647;
  static clock_t now;
  if (to) {
    to->tms_utime = __model_within(0, max), to->tms_stime = __model_within(0, max);
    to->tms_cutime = __model_within(0, max), to->tms_cstime = __model_within(0, max);
  }
  now = __model_within(now, max);
  return now;
}
int get_nprocs(void) { return (int)__model_within(1, 65536); }
STATUS(flock, int file, int how)
/* Random bytes never run out, so they do not count as input. */
ssize_t getrandom(void *to, size_t size, unsigned flags) {
  const long got = __model_count(size);
  if (got > 0)
    __model_some_bytes(to, (size_t)got, size);
  return got;
}
ON_PATH(utime, const struct utimbuf *times)

int sched_yield(void) { return 0; }
int __sched_cpucount(size_t size, const cpu_set_t *set) {
  return (void)*set, (int)__model_within(0, (long)size * 8);
}
cpu_set_t *__sched_cpualloc(size_t count) { return malloc((count + 63) / 64 * 8); }
void __sched_cpufree(cpu_set_t *set) { free(set); }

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
  case PR_SET_PDEATHSIG:
  case PR_GET_DUMPABLE:
  case PR_SET_DUMPABLE:
  case PR_SET_NO_NEW_PRIVS:
    break;
  default:
    BEYOND(1, this_prctl_request);
  }
  va_end(list);
  return __model_natural();
}
/* Without a model, nothing would show that the variadic argument may be written. */
int semctl(int set, int number, int command, ...) {
  BEYOND(1, System_V_semaphores);
  return __model_number();
}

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

int mallopt(int what, int value) { return __VERIFIER_nondet_bool(); }
