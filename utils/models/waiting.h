/* Threads that wait for each other. What is between ALONE and TOGETHER no other thread sees half done. */
#ifndef TRANSVER_MODELS_WAITING_H
#define TRANSVER_MODELS_WAITING_H

#include <pthread.h>

/* (A mutex also tells whoever asks whether the program ends that it may wait.) */
static pthread_mutex_t __world_turn __attribute__((unused)) = PTHREAD_MUTEX_INITIALIZER;

#if defined __WORLD_RUNS && !defined __WORLD_TAKES_TURNS
static pthread_cond_t __world_news = PTHREAD_COND_INITIALIZER;
#define ALONE pthread_mutex_lock(&__world_turn)
#define TOGETHER (pthread_cond_broadcast(&__world_news), pthread_mutex_unlock(&__world_turn))
#define UNTIL(condition)                                                       \
  while (!(condition))                                                         \
  pthread_cond_wait(&__world_news, &__world_turn)
#else
extern void __VERIFIER_assume(int);
#ifdef __WORLD_HAS_ONE_THREAD
#define ALONE pthread_mutex_lock(&__world_turn)
#define TOGETHER pthread_mutex_unlock(&__world_turn)
#else
extern void __VERIFIER_atomic_begin(void), __VERIFIER_atomic_end(void);
#define ALONE __VERIFIER_atomic_begin()
#define TOGETHER __VERIFIER_atomic_end()
#endif
/* Right behind ALONE. Who would have to wait has the same run by coming later. */
#define UNTIL(condition) __VERIFIER_assume(condition)
#endif

/* Calls CALL unless somebody has; STATE is 1 while that lasts, and 2 then. */
static __inline__ void __world_once(int *state, void (*call)(void)) {
  ALONE;
  UNTIL(*state != 1);
  const _Bool is_first = !*state;
  *state += is_first;
  TOGETHER;
  if (is_first)
    call(), ALONE, *state = 2, TOGETHER;
}

#endif
