/* SPDX-License-Identifier: Apache-2.0 */
/* usage: transver-sandbox [--abi N] [OPTION VALUE]... -- PROGRAM [ARGUMENT]...
 *
 *   --abi N                   use at most this version of Landlock (for tests)
 *   --read PATH, --write PATH grant access
 *   --env NAME=VALUE          add a variable to the empty environment
 *   --max-bytes N             limit each file, and the temporary directory
 *   --max-tasks N             limit the user's processes and threads
 *
 * There are three processes. The first only waits, and the driver may kill it
 * at any time. Its child, the supervisor, then kills the program and removes
 * its temporary directory. The exit status is the program's, as in a shell. */

#include "sandbox.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <grp.h>
#include <limits.h>
#include <linux/capability.h>
#include <linux/securebits.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum { SETUP_FAILED = 125, NOBODY = 65534, MAX_FILES = 1024, WALK_DEPTH = 16 };
enum { WITH_PIDFD = 0x1000, AMBIENT = 47, AMBIENT_RAISE = 2 };

static rlim_t max_bytes = RLIM_INFINITY, max_tasks = RLIM_INFINITY;
/* The program's working, home and temporary directory. */
static char home[PATH_MAX];

void require(bool condition, const char *message) {
  if (condition)
    return;
  perror(message);
  _exit(SETUP_FAILED);
}

static void close_inherited_files(void) {
  DIR *files = opendir("/proc/self/fd");
  require(files, "cannot read /proc");
  for (struct dirent *entry; (entry = readdir(files));) {
    const int fd = atoi(entry->d_name);
    if (fd > STDERR_FILENO && fd != dirfd(files))
      close(fd);
  }
  closedir(files);
}

/* Root is exempt from the limit on processes, so it becomes `nobody`. The
 * granted paths may lie in root's private directories. It therefore keeps the
 * capability to ignore file permissions, which does not override Landlock. */
static void drop_privileges(void) {
  const bool is_root = !geteuid();
  const unsigned kept = is_root ? 1u << CAP_DAC_OVERRIDE : 0;
  struct __user_cap_header_struct header = {_LINUX_CAPABILITY_VERSION_3, 0};
  struct __user_cap_data_struct sets[2] = {{kept, kept, kept}, {0, 0, 0}};
  const char *message = "cannot give up root; run as another user";
  if (is_root)
    require(!prctl(PR_SET_SECUREBITS, (long)SECBIT_NO_SETUID_FIXUP) && !setgroups(0, NULL) &&
                !setgid(NOBODY) && !setuid(NOBODY),
            message);
  require(!syscall(SYS_capset, &header, sets), "cannot drop capabilities");
  if (is_root)
    require(!prctl(AMBIENT, (long)AMBIENT_RAISE, (long)CAP_DAC_OVERRIDE, 0L, 0L), message);
  require(!prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L), "cannot set no_new_privs");
}

static void lower_limit(int resource, rlim_t value) {
  struct rlimit limit;
  require(!getrlimit(resource, &limit), "cannot read a limit");
  if (value < limit.rlim_max)
    limit.rlim_max = value;
  limit.rlim_cur = limit.rlim_max;
  require(!setrlimit(resource, &limit), "cannot set a limit");
}

static int wait_for(pid_t child) {
  int status;
  require(waitpid(child, &status, 0) == child, "cannot wait for a process");
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

static rlim_t used_bytes;

static int count_file(const char *path, const struct stat *status, int kind, struct FTW *position) {
  (void)path, (void)position;
  /* Even an empty file takes an inode. */
  if (kind != FTW_NS)
    used_bytes += (status->st_blocks + 1) * S_BLKSIZE;
  return used_bytes > max_bytes;
}

/* Returns true if `home` is too large. Looks at most ten times per second. */
static bool is_home_full(void) {
  static long long last_tick;
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  const long long tick = now.tv_sec * 10LL + now.tv_nsec / 100000000;
  if (tick == last_tick)
    return false;
  last_tick = tick;
  used_bytes = 0;
  return nftw(home, count_file, WALK_DEPTH, FTW_PHYS) > 0;
}

static int remove_file(const char *path, const struct stat *status, int kind,
                       struct FTW *position) {
  (void)status, (void)kind, (void)position;
  remove(path);
  return 0;
}

/* Runs `command` until it ends or the pipe `lifeline` is closed. Returns its
 * exit status after all its descendants have ended. */
static int supervise(char **command, struct ruleset rules, int lifeline) {
  int *listener =
      mmap(NULL, sizeof *listener, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  require(listener != MAP_FAILED && !prctl(PR_SET_CHILD_SUBREAPER, 1L),
          "cannot start the supervisor");
  *listener = -1;
  /* The child shares our descriptors until it executes the program, which is
   * how we receive the listener. */
  int pidfd = -1;
  const pid_t child = syscall(SYS_clone, (long)(CLONE_FILES | CLONE_VFORK | WITH_PIDFD | SIGCHLD),
                              NULL, &pidfd, NULL, NULL);
  require(child >= 0, "cannot start the program");
  if (!child) {
    require(!setpgid(0, 0) && !prctl(PR_SET_PDEATHSIG, (long)SIGKILL) && !chdir(home),
            "cannot start the program");
    lower_limit(RLIMIT_NPROC, max_tasks);
    lower_limit(RLIMIT_FSIZE, max_bytes);
    lower_limit(RLIMIT_NOFILE, MAX_FILES);
    enforce_ruleset(rules);
    *listener = filter_syscalls(rules.abi);
    execvp(command[0], command);
    require(false, command[0]);
  }
  struct pollfd events[] = {{pidfd, POLLIN, 0}, {lifeline, POLLIN, 0}, {*listener, POLLIN, 0}};
  while (poll(events, 3, 100) >= 0 && !events[0].revents && !events[1].revents && !is_home_full()) {
    if (events[2].revents & POLLIN)
      answer_syscall(*listener, child);
    /* Reap orphans. The child stays, so that its group ID is not reused. */
    for (siginfo_t ended; !waitid(P_ALL, 0, &ended, WEXITED | WNOHANG | WNOWAIT) && ended.si_pid &&
                          ended.si_pid != child;)
      waitpid(ended.si_pid, NULL, 0);
  }
  kill(-child, SIGKILL);
  const int status = wait_for(child);
  while (waitpid(-1, NULL, __WALL) > 0)
    ;
  return status;
}

/* Applies the options in `args`, and returns the command that follows them. */
static char **apply_options(char **args, struct ruleset rules) {
  for (; args[0] && args[1]; args += 2) {
    if (!strcmp(args[0], "--"))
      return args + 1;
    if (!strcmp(args[0], "--read") || !strcmp(args[0], "--write"))
      allow_path(rules, args[1], !strcmp(args[0], "--write"));
    else if (!strcmp(args[0], "--env"))
      putenv(args[1]);
    else if (!strcmp(args[0], "--max-bytes"))
      max_bytes = strtoull(args[1], NULL, 10);
    else if (!strcmp(args[0], "--max-tasks"))
      max_tasks = strtoull(args[1], NULL, 10);
    else
      break;
  }
  fputs("transver-sandbox: internal tool; run 'transver check'\n", stderr);
  exit(SETUP_FAILED);
}

int main(int argc, char **argv) {
  close_inherited_files();
  const bool has_abi = argc > 2 && !strcmp(argv[1], "--abi");
  const struct ruleset rules = create_ruleset(has_abi ? atoi(argv[2]) : INT_MAX);
  const char *parent = getenv("TMPDIR");
  char name[PATH_MAX];
  snprintf(name, sizeof name, "%s/sandbox-XXXXXX", parent && *parent ? parent : "/tmp");
  clearenv();
  char **command = apply_options(argv + (has_abi ? 3 : 1), rules);

  int lifeline[2];
  require(!pipe2(lifeline, O_CLOEXEC), "cannot create a pipe");
  const pid_t supervisor = fork();
  require(supervisor >= 0, "cannot start the supervisor");
  if (supervisor)
    return wait_for(supervisor);
  close(lifeline[1]);
  require(!setpgid(0, 0), "cannot start the supervisor");
  drop_privileges();
  require(mkdtemp(name) && realpath(name, home), "cannot create a temporary directory");
  allow_path(rules, home, true);
  setenv("HOME", home, /*overwrite=*/0);
  setenv("TMPDIR", home, /*overwrite=*/0);
  const int status = supervise(command, rules, lifeline[0]);
  nftw(home, remove_file, WALK_DEPTH, FTW_PHYS | FTW_DEPTH);
  return status;
}
