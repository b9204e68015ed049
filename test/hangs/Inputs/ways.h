/* Defines a program that runs the case which its argument names. See ways.py. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <setjmp.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static void (*selected)(void);
#define CASE(name)                                                             \
  static void case_##name(void);                                               \
  __attribute__((constructor)) static void select_##name(int count,            \
                                                         char **words) {       \
    if (count > 1 && strcmp(words[1], #name) == 0)                             \
      selected = case_##name;                                                  \
  }                                                                            \
  static void case_##name(void)
int main(void) { selected(); }

/* The optimizer sees neither into these functions, nor the values of these variables. */
#define OPAQUE __attribute__((weak, noinline))
OPAQUE long keep(long value) { return value; }
int zero, one = 1;
unsigned char packet[64] = {4, 0, 0, 0, 8};

/* Sleeps until the process has used enough CPU time for a warning, however busy the machine is. */
static inline void await_examination(pid_t process) {
  clockid_t clock;
  struct timespec used = {0};
  while (clock_getcpuclockid(process, &clock) == 0 &&
         clock_gettime(clock, &used) == 0 && used.tv_sec < 1)
    usleep(20000);
}
