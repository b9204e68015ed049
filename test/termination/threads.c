// Threads exempt only the loops that they can end without a data race.
// REQUIRES: cbmc
// RUN: %clang %plugin %arg termination %arg remarks=all %arg output=%t.c -fsyntax-only -fno-caret-diagnostics %s 2>&1 | %FileCheck %s
// RUN: %S/Inputs/verify %program_cbmc %t.c
#include <pthread.h>
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static int step, position, done;
static volatile int stop;

// CHECK: :[[#@LINE+1]]:{{.*}} is position; no false alarms if the program has no data race; no missed violations
void hangs_on_plain_memory(void) { while (position < 4) position += step; }

static void *wait(void *unused) {
  // CHECK: :[[#@LINE+1]]:{{.*}} not checked: it depends on 'stop'
  while (!stop);
  // CHECK: :[[#@LINE+1]]:{{.*}} not checked: it calls 'pthread_mutex_unlock'
  for (pthread_mutex_lock(&lock); !done; pthread_mutex_lock(&lock)) pthread_mutex_unlock(&lock);
  return unused;
}
int start(pthread_t *thread) { return pthread_create(thread, 0, wait, 0); }
