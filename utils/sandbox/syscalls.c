/* SPDX-License-Identifier: Apache-2.0 */
/* The system calls that a sandboxed program may make. All others fail with
 * ENOSYS, so the calls of future kernels are denied too. Decisions depend only
 * on registers, never on memory, which another thread could change. */

#include "sandbox.h"
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <seccomp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <unistd.h>

/* Calls that change only the caller, or that Landlock checks. */
static const char harmless[] =
    /* Descriptors */
    "read readv pread64 preadv preadv2 write writev pwrite64 pwritev pwritev2 "
    "lseek _llseek close close_range dup dup2 dup3 pipe pipe2 sendfile "
    "sendfile64 copy_file_range fsync fdatasync ftruncate ftruncate64 flock "
    "fadvise64 fadvise64_64 getdents getdents64 poll ppoll ppoll_time64 select "
    "_newselect pselect6 pselect6_time64 epoll_create epoll_create1 epoll_ctl "
    "epoll_wait epoll_pwait eventfd2 signalfd4 timerfd_create timerfd_settime "
    "timerfd_gettime memfd_create "
    /* Paths */
    "creat access faccessat faccessat2 stat stat64 lstat lstat64 fstat fstat64 "
    "newfstatat fstatat64 statx statfs statfs64 fstatfs fstatfs64 readlink "
    "readlinkat getcwd chdir fchdir umask mkdir mkdirat rmdir mknod mknodat "
    "link linkat symlink symlinkat unlink unlinkat rename renameat renameat2 "
    /* Memory */
    "brk mmap mmap2 munmap mremap mprotect madvise mincore msync mlock munlock "
    "mlockall munlockall membarrier "
    /* Processes and threads. LeakSanitizer traces its own threads. */
    "fork vfork execve execveat exit exit_group wait4 waitid waitpid ptrace "
    "process_vm_readv prctl arch_prctl personality futex futex_time64 rseq "
    "set_robust_list set_tid_address set_thread_area get_thread_area set_tls "
    "cacheflush riscv_flush_icache sched_yield setrlimit "
    /* Signals and time */
    "rt_sigaction rt_sigprocmask rt_sigpending rt_sigsuspend rt_sigreturn "
    "rt_sigtimedwait rt_sigtimedwait_time64 sigaction sigprocmask sigreturn "
    "sigaltstack restart_syscall pause alarm getitimer setitimer timer_create "
    "timer_delete timer_settime timer_gettime timer_getoverrun nanosleep "
    "clock_nanosleep clock_nanosleep_time64 clock_gettime clock_gettime64 "
    "clock_getres clock_getres_time64 gettimeofday time times "
    /* Queries */
    "getpid getppid gettid getpgid getpgrp getsid getuid geteuid getgid "
    "getegid getresuid getresgid getgroups getuid32 geteuid32 getgid32 "
    "getegid32 getresuid32 getresgid32 getgroups32 capget getrlimit ugetrlimit "
    "getrusage getpriority getcpu getrandom uname sysinfo sched_getaffinity "
    "sched_getparam sched_getscheduler sched_get_priority_min "
    "sched_get_priority_max";

/* Calls that send a signal to the process in their first argument. */
static const char signaling[] = "kill tkill tgkill rt_sigqueueinfo rt_tgsigqueueinfo";

static scmp_filter_ctx filter;

/* Applies `action` to the calls in the list `names` if the bits `mask` of their
 * argument `index` equal `value`. */
static void add_if(uint32_t action, const char *names, unsigned index, uint32_t mask,
                   uint32_t value) {
  char name[32];
  for (int length; sscanf(names, "%31s%n", name, &length) == 1; names += length) {
    const int number = seccomp_syscall_resolve_name(name);
    if (number == __NR_SCMP_ERROR)
      continue;
    errno = -seccomp_rule_add(filter, action, number, mask != 0,
                              SCMP_CMP(index, SCMP_CMP_MASKED_EQ, mask, value));
    require(!errno, name);
  }
}

static void add(uint32_t action, const char *names) { add_if(action, names, 0, 0, 0); }

/* Adds the rules for the call `name`, whose argument `index` has the flags of
 * open(). Before ABI_TRUNCATE, O_TRUNC needs no right to write. */
static void add_open(const char *name, unsigned index) {
  const uint32_t unnamed = O_TMPFILE & ~O_DIRECTORY;
  add_if(SCMP_ACT_ALLOW, name, index, unnamed | O_ACCMODE | O_TRUNC, O_RDONLY);
  add_if(SCMP_ACT_ALLOW, name, index, unnamed | O_ACCMODE, O_WRONLY);
  add_if(SCMP_ACT_ALLOW, name, index, unnamed | O_ACCMODE, O_RDWR);
  add_if(SCMP_ACT_NOTIFY, name, index, unnamed, unnamed);
}

int filter_syscalls(int abi) {
  filter = seccomp_init(SCMP_ACT_ERRNO(ENOSYS));
  require(filter, "cannot create a seccomp filter");
  seccomp_attr_set(filter, SCMP_FLTATR_API_SYSRAWRC, 1);
  seccomp_attr_set(filter, SCMP_FLTATR_ACT_BADARCH, SCMP_ACT_KILL_PROCESS);

  /* i386 multiplexes these calls and hides their arguments, so they precede the
   * addition of that architecture. Unlike a stream, a pair of datagram sockets
   * could send to any address. */
  if (seccomp_arch_native() != SCMP_ARCH_X86) {
    add_if(SCMP_ACT_ALLOW, "socketpair", 1, ~(SOCK_CLOEXEC | SOCK_NONBLOCK), SOCK_STREAM);
    add(SCMP_ACT_ALLOW, "sendto sendmsg recvfrom recvmsg shutdown getsockopt shmdt");
    add(SCMP_ACT_NOTIFY, "shmget shmat");
  }
  if (seccomp_arch_native() == SCMP_ARCH_X86_64)
    seccomp_arch_add(filter, SCMP_ARCH_X86);

  add(SCMP_ACT_ALLOW, harmless);
  add(abi >= ABI_SCOPES ? SCMP_ACT_ALLOW : SCMP_ACT_NOTIFY, signaling);
  if (abi >= ABI_TRUNCATE)
    add(SCMP_ACT_ALLOW, "truncate truncate64");
  add_open("open", 1);
  add_open("openat", 2);
  add_if(SCMP_ACT_ALLOW, "clone", 0, CLONE_NEWUSER, 0);
  add_if(SCMP_ACT_ALLOW, "prlimit64 sched_setaffinity", 0, ~0u, 0);
  /* These succeed without effect. No process leaves the group, so one signal
   * ends them all. */
  add(SCMP_ACT_ERRNO(0), "setsid setpgid");

  /* F_SETOWN is missing because it directs signals at any process. */
  enum { GETLK64 = 12, SETLK64, SETLKW64 };
  static const uint32_t commands[] = {F_DUPFD,  F_DUPFD_CLOEXEC, F_GETFD, F_SETFD,
                                      F_GETFL,  F_SETFL,         F_GETLK, F_SETLK,
                                      F_SETLKW, GETLK64,         SETLK64, SETLKW64};
  for (size_t i = 0; i < sizeof commands / sizeof *commands; i++)
    add_if(SCMP_ACT_ALLOW, "fcntl fcntl64", 1, ~0u, commands[i]);
  static const uint32_t requests[] = {TCGETS, TIOCGWINSZ, FIONREAD, FIONBIO, FIOCLEX, FIONCLEX};
  for (size_t i = 0; i < sizeof requests / sizeof *requests; i++)
    add_if(SCMP_ACT_ALLOW, "ioctl", 1, ~0u, requests[i]);

  errno = -seccomp_load(filter);
  require(!errno, "cannot load a seccomp filter");
  return seccomp_notify_fd(filter);
}

/* Gives the caller an unnamed file, since tmpfile() ignores TMPDIR and /tmp is
 * not accessible. Returns the caller's descriptor, or -1. */
static int add_unnamed_file(int listener, uint64_t call) {
  const int file = memfd_create("tmpfile", 0);
  if (file < 0)
    return -1;
  struct {
    uint64_t id;
    uint32_t flags, source, target, target_flags;
  } addfd = {.id = call, .source = file};
  const int added = ioctl(listener, _IOW('!', 3, addfd), &addfd);
  close(file);
  return added;
}

/* Creates a shared memory segment, as AFL++ needs, that disappears with the
 * sandbox. Returns its ID, or -1. */
static int create_segment(size_t size) {
  const int id = shmget(IPC_PRIVATE, size, 0600);
  if (id >= 0) {
    shmat(id, NULL, SHM_RDONLY);
    shmctl(id, IPC_RMID, NULL);
  }
  return id;
}

static bool is_own_segment(int id) {
  struct shmid_ds status;
  return !shmctl(id, IPC_STAT, &status) && status.shm_cpid == getpid();
}

static bool is_in_group(pid_t target, pid_t group) {
  return target > 0 ? getpgid(target) == group : !target || target == -group;
}

static bool is_call(const struct seccomp_notif *call, const char *name) {
  return call->data.nr == seccomp_syscall_resolve_name_arch(call->data.arch, name);
}

void answer_syscall(int listener, pid_t group) {
  struct seccomp_notif *call;
  struct seccomp_notif_resp *answer;
  if (seccomp_notify_alloc(&call, &answer))
    return;
  if (!seccomp_notify_receive(listener, call)) {
    const int first = (int)call->data.args[0];
    answer->id = call->id;
    if (is_call(call, "open") || is_call(call, "openat"))
      answer->val = add_unnamed_file(listener, call->id);
    else if (is_call(call, "shmget"))
      answer->val = first == IPC_PRIVATE ? create_segment(call->data.args[1]) : -1;
    else if (is_call(call, "shmat") ? is_own_segment(first) : is_in_group(first, group))
      answer->flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE;
    else
      answer->val = -1;
    answer->error = answer->val < 0 ? -EPERM : 0;
    seccomp_notify_respond(listener, answer);
  }
  seccomp_notify_free(call, answer);
}
