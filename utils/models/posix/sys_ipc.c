/* SPDX-License-Identifier: Apache-2.0 */
/* System V IPC: <sys/ipc.h>, <sys/shm.h>, <sys/msg.h> and <sys/sem.h>. */
#include "models.h"
#include <sys/ipc.h>
#include <sys/msg.h>
#include <sys/sem.h>
#include <sys/shm.h>

key_t ftok(const char *path, int project) {
  return READS_STRING(path), __VERIFIER_nondet_bool() ? __model_fail(-1) : __VERIFIER_nondet_int();
}
int msgget(key_t key, int flags) { return __model_number(); }
int msgsnd(int queue, const void *from, size_t size, int flags) {
  return __model_reads(from, sizeof(long) + size), __model_status();
}
ssize_t msgrcv(int queue, void *to, size_t size, long kind, int flags) {
  const ssize_t got = __model_count(size);
  if (got < 0)
    return got;
  __model_took();
  __model_bytes(to, sizeof(long) + (size_t)got);
  if (*(long *)to < 1)
    *(long *)to = 1;
  return got;
}
int msgctl(int queue, int command, struct msqid_ds *to) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  if (command == IPC_STAT)
    __model_bytes(to, sizeof *to);
  return 0;
}
static int semaphores = 1; /* the number of semaphores in the most recent semget() call */
int semget(key_t key, int count, int flags) {
  return semaphores = count > 0 ? count : 1, __model_number();
}
int semctl(int set, int number, int command, ...) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  BEYOND(command == GETALL || command == SETALL, GETALL_and_SETALL_of_semctl);
  va_list list;
  va_start(list, command);
  if (command == IPC_STAT)
    __model_bytes(va_arg(list, void *), sizeof(struct semid_ds));
  else if (command == GETALL)
    __model_bytes(va_arg(list, void *), (size_t)semaphores * sizeof(unsigned short));
  else if (command == SETALL)
    __model_reads(va_arg(list, void *), (size_t)semaphores * sizeof(unsigned short));
  va_end(list);
  return __model_natural();
}
int semop(int set, struct sembuf *what, size_t count) {
  return __model_reads(what, count * sizeof *what), __model_took(), __model_status();
}

/* Shared memory. The sizes of the last eight segments are recorded; any other segment has at least
 * one page. */
static struct segment {
  int number;
  size_t size;
} segments[8];
static unsigned segment_count;
int shmget(key_t key, size_t size, int flags) {
  const int number = __model_number();
  if (number >= 0)
    segments[segment_count++ % 8] = (struct segment){number, size ? size : 4096};
  return number;
}
void *shmat(int number, const void *wish, int flags) {
  size_t size = 4096;
  for (unsigned i = 0; i < 8 && i < segment_count; i++)
    if (segments[i].number == number)
      size = segments[i].size;
  char *new = __VERIFIER_nondet_bool() ? 0 : __model_block(size);
  if (!new)
    return (void *)(long)__model_fail(-1);
  BEYOND(1, memory_shared_between_processes);
  __model_bytes(new, size);
  return new;
}
STATUS(shmdt, const void *block)
int shmctl(int number, int command, struct shmid_ds *to) {
  if (__VERIFIER_nondet_bool())
    return __model_fail(-1);
  if (command == IPC_STAT)
    __model_bytes(to, sizeof *to);
  return __model_natural();
}
