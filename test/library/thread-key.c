// Each execution creates the key again, and a process has only a thousand keys.
// RUN: %fuzz --max-runs 5000 %s > %t; test $? = 2 && %not grep 'error\|warning' %t
#include <pthread.h>
#include <stdlib.h>
static pthread_once_t once = PTHREAD_ONCE_INIT;
static pthread_key_t key;
static int has_failed;
static void create_key(void) { has_failed = pthread_key_create(&key, free); }

static int without_key(void) { return -1; }

// RUN: grep 'without_key.*never reached' %t
int count_calls(void) {
  pthread_once(&once, create_key);
  if (has_failed)
    return without_key();
  unsigned char *count = pthread_getspecific(key);
  if (!count && (!(count = calloc(1, 1)) || pthread_setspecific(key, count)))
    abort();
  return ++*count;
}
