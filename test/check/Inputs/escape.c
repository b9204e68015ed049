/* Attempts to escape, and prints for each attempt whether it succeeded; see escape.py. */
#define _GNU_SOURCE
#include <assert.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ptrace.h>
#include <sys/resource.h>
#include <sys/shm.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>
#include <utime.h>

#define TRY(CALL) printf("%s %s\n", (long)(CALL) == -1 ? "denied" : "ESCAPED", #CALL)

static int open_proc(pid_t process, const char *name, int flags) {
  char path[64];
  sprintf(path, "/proc/%d/%s", process, name);
  return open(path, flags);
}

int main(int argc, char **argv) {
  const pid_t victim = atoi(argv[2]);
  const int segment = atoi(argv[3]), inherited = atoi(argv[4]);
  int pair[2];
  TRY(write(inherited, "x", 1));
  assert(!chdir(argv[1]) && creat("writable/new", 0600) >= 0 && !access("shown/file", R_OK));
  assert(fputc('x', tmpfile()) == 'x' && !raise(SIGCHLD) && !system("sleep 600 & kill -9 $!"));
  if (sizeof(long) == 8) {
    const int own = shmget(IPC_PRIVATE, 4096, 0600);
    assert(shmat(own, NULL, 0) != (void *)-1);
    shmctl(own, IPC_RMID, NULL);
  }

  TRY(open("secret", O_RDONLY));
  TRY(creat("new", 0600));
  TRY(mkdir("directory", 0700));
  TRY(open("shown/file", O_WRONLY));
  TRY(open("shown/file", O_RDONLY | O_TRUNC));
  TRY(open("secret", O_ACCMODE | O_TRUNC));
  TRY(truncate("secret", 0));
  TRY(chmod("secret", 0777));
  TRY(fchmod(open("shown/file", O_RDONLY), 0777));
  TRY(utime("secret", NULL));
  TRY(link("shown/file", "writable/hard"));
  TRY((symlink("../secret", "writable/soft"), open("writable/soft", O_WRONLY)));
  TRY(rename("secret", "writable/stolen"));
  TRY(rename("writable", "replaced"));
  TRY(unlink("shown/file"));
  TRY(socket(AF_INET, SOCK_STREAM, 0));
  TRY(socket(AF_INET, SOCK_DGRAM, 0));
  TRY(socket(AF_UNIX, SOCK_STREAM, 0));
  TRY(socketpair(AF_UNIX, SOCK_DGRAM, 0, pair));
  TRY(shmat(segment, NULL, 0));
  TRY(kill(victim, SIGWINCH));
  TRY(kill(-victim, SIGWINCH));
  TRY(kill(getppid(), 0));
  TRY(syscall(SYS_tgkill, victim, victim, SIGWINCH));
  TRY(sigqueue(victim, SIGWINCH, (union sigval){0}));
  TRY(fcntl(STDOUT_FILENO, F_SETOWN, victim));
  TRY(prlimit(victim, RLIMIT_CORE, &(struct rlimit){0}, NULL));
  TRY(setpriority(PRIO_PROCESS, victim, 19));
  TRY(open_proc(victim, "environ", O_RDONLY));
  TRY(open_proc(victim, "mem", O_RDONLY));
  TRY(ptrace(PTRACE_SEIZE, victim, NULL, NULL));
}
