/* Runs programs on pairs of inputs, and reports to oracle.py on standard error.
 *
 * usage: runner A B [A B]...
 *
 * Each entry of runner_programs gets a process, in which it runs on one pair after the other until a sanitizer stops
 * it. Executions are limited by their number of basic blocks, so that no result depends on the machine's speed.
 *
 * If runner_max_blocks is 0, the programs have the hang monitor instead. Each then runs on its own pair, for a short time. */
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

extern void (*const runner_programs[])(long long, long long);
extern const long runner_max_blocks;
size_t __sanitizer_get_current_allocated_bytes(void) __attribute__((weak));

enum { max_probes = 512, max_unfinished = 8 };
/* Inputs are identified by their index in argv; 0 means none. */
static struct progress {
  int input, first_unfinished, first_leak;
  struct extreme {
    long long value;
    int input;
  } least[max_probes], greatest[max_probes];
} *progress;
static long long pair[2];
static unsigned values_read;
static long blocks_left;
static jmp_buf unfinished;

void __sanitizer_cov_trace_pc(void) {
  if (--blocks_left == 0)
    longjmp(unfinished, 1);
}

void runner_probe(int index, long long value) {
  if (index >= max_probes || !progress)
    return;
  const struct extreme seen = {value, progress->input};
  if (!progress->least[index].input || value < progress->least[index].value)
    progress->least[index] = seen;
  if (!progress->greatest[index].input || value > progress->greatest[index].value)
    progress->greatest[index] = seen;
}

void runner_pause(void) { usleep(2000); }

#define NONDET(name, type)                                                                                             \
  __attribute__((weak)) type __VERIFIER_nondet_##name(void) { return (type)pair[values_read++ % 2]; }
NONDET(bool, _Bool) NONDET(char, char) NONDET(uchar, unsigned char) NONDET(short, short) NONDET(ushort, unsigned short)
NONDET(int, int) NONDET(uint, unsigned) NONDET(long, long) NONDET(ulong, unsigned long) NONDET(longlong, long long)

__attribute__((weak)) void __VERIFIER_assume(int holds) {
  if (!holds)
    _exit(0);
}
__attribute__((weak)) void reach_error(void) {
  fputs("reach_error is called\n", stderr);
  _exit(1);
}
__attribute__((weak)) void __VERIFIER_error(void) { reach_error(); }

static size_t allocated(void) {
  return __sanitizer_get_current_allocated_bytes ? __sanitizer_get_current_allocated_bytes() : 0;
}

static void run(void (*program)(long long, long long), char **argv) {
  static int count;
  setbuf(stdout, 0); /* A buffer would look like a leak. */
  for (progress->input = 1; argv[progress->input] && count < max_unfinished; progress->input += 2) {
    pair[0] = atoll(argv[progress->input]);
    pair[1] = atoll(argv[progress->input + 1]);
    blocks_left = runner_max_blocks;
    const size_t before = allocated();
    if (setjmp(unfinished)) {
      if (!count++)
        progress->first_unfinished = progress->input;
      continue;
    }
    program(pair[0], pair[1]);
    if (allocated() != before && !progress->first_leak)
      progress->first_leak = progress->input;
  }
  _exit(0);
}

/* The monitor examines a loop after 0.2 s. It would take a timer in the child for a way out of the loop. */
static int wait_briefly(pid_t child) {
  int status;
  clockid_t clock;
  struct timespec used;
  for (; !waitpid(child, &status, WNOHANG); usleep(2000))
    if (!clock_getcpuclockid(child, &clock) && !clock_gettime(clock, &used) && (used.tv_sec || used.tv_nsec > 300000000))
      kill(child, SIGKILL);
  return status;
}

int main(int argc, char **argv) {
  for (int index = 0; runner_programs[index]; ++index) {
    progress = mmap(0, sizeof *progress, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    const pid_t child = fork();
    if (!child)
      run(runner_programs[index], runner_max_blocks ? argv : (char *[]){0, argv[2 * index + 1], argv[2 * index + 2], 0});
    int status;
    if (runner_max_blocks)
      wait(&status);
    else
      status = wait_briefly(child);
    for (int i = 0; i < max_probes; ++i)
      if (progress->least[i].input)
        fprintf(stderr, "\n@probe %d %lld %d %lld %d\n", i, progress->least[i].value, progress->least[i].input,
                progress->greatest[i].value, progress->greatest[i].input);
    fprintf(stderr, "\n@end %d %d %d\n", status ? progress->input : 0, progress->first_unfinished, progress->first_leak);
    munmap(progress, sizeof *progress);
  }
  _exit(0);
}
