/* SPDX-License-Identifier: Apache-2.0 */
/* Blocking synchronization. The code between BEGIN_ATOMIC and END_ATOMIC is atomic with respect to
 * other threads. */
#ifndef TRANSVER_MODELS_WAITING_H
#define TRANSVER_MODELS_WAITING_H

#include <pthread.h>

/* The mutex for atomic sections. Its use also signals to the termination check that the program
 * may block. */
static pthread_mutex_t __model_turn __attribute__((unused)) = PTHREAD_MUTEX_INITIALIZER;

#if defined __MODEL_RUNS && !defined __MODEL_TAKES_TURNS
static pthread_cond_t __model_news = PTHREAD_COND_INITIALIZER;
#define BEGIN_ATOMIC pthread_mutex_lock(&__model_turn)
#define END_ATOMIC (pthread_cond_broadcast(&__model_news), pthread_mutex_unlock(&__model_turn))
#define WAIT_UNTIL(condition) \
  while (!(condition))        \
  pthread_cond_wait(&__model_news, &__model_turn)
#else
extern void __VERIFIER_assume(int);
#ifdef __MODEL_HAS_ONE_THREAD
#define BEGIN_ATOMIC pthread_mutex_lock(&__model_turn)
#define END_ATOMIC pthread_mutex_unlock(&__model_turn)
#else
extern void __VERIFIER_atomic_begin(void), __VERIFIER_atomic_end(void);
#define BEGIN_ATOMIC __VERIFIER_atomic_begin()
#define END_ATOMIC __VERIFIER_atomic_end()
#endif
/* Must directly follow BEGIN_ATOMIC. An assumption loses no behavior, because a thread that would
 * block is equivalent to one that is scheduled later. */
#define WAIT_UNTIL(condition) __VERIFIER_assume(condition)
#endif

/* Calls CALL once. *STATE is 0 before, 1 during and 2 after the call. */
static __inline__ void __model_once(int *state, void (*call)(void)) {
  BEGIN_ATOMIC;
  WAIT_UNTIL(*state != 1);
  const _Bool is_first = !*state;
  *state += is_first;
  END_ATOMIC;
  if (is_first)
    call(), BEGIN_ATOMIC, *state = 2, END_ATOMIC;
}

#endif
