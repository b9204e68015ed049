/* usage: deny namespaces|all COMMAND...
 *
 * Runs a command that cannot create namespaces, as under Docker's seccomp profile. With `all`, Landlock is missing too. */
#define _GNU_SOURCE
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stddef.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#define LOAD(FIELD) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, FIELD))
#define FAIL_IF(TEST, VALUE, ERROR) BPF_JUMP(BPF_JMP | TEST, VALUE, 0, 1), BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | ERROR)
enum { CLONE3 = 435, LANDLOCK_CREATE_RULESET = 444 };

int main(int argc, char **argv) {
  struct sock_filter code[] = {LOAD(nr),
                               FAIL_IF(BPF_JEQ, SYS_unshare, EPERM),
                               FAIL_IF(BPF_JEQ, CLONE3, ENOSYS),
                               FAIL_IF(BPF_JEQ, strcmp(argv[1], "all") ? CLONE3 : LANDLOCK_CREATE_RULESET, ENOSYS),
                               BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_clone, 0, 3),
                               LOAD(args[0]),
                               FAIL_IF(BPF_JSET, CLONE_NEWUSER | CLONE_NEWNS, EPERM),
                               BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)};
  struct sock_fprog program = {sizeof code / sizeof *code, code};
  if (!prctl(PR_SET_NO_NEW_PRIVS, 1L, 0L, 0L, 0L) && !prctl(PR_SET_SECCOMP, (long)SECCOMP_MODE_FILTER, &program))
    execvp(argv[2], argv + 2);
  return 99;
}
