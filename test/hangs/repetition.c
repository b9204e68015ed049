// A loop whose state repeats is an error, whatever it calls and however it is written.
// RUN: for level in -O0 -O2; do %monitored -g $level %s -o %t && %python %S/Inputs/ways.py %s %t || exit; done
// RUN: %monitored -g -O1 -fsanitize=address,undefined %s -o %t && %python %S/Inputs/ways.py %s %t library allocates prints
#include "Inputs/ways.h"

CASE(no_side_effect) {
  for (unsigned at = 0; at < 60;) // error: the state repeats in each iteration
    at += packet[at];
}
CASE(outer_loop) {
  while (keep(1)) // error
    for (int i = 0; keep(i) < 1000; i++)
      ;
}
CASE(inner_loop) {
  for (int i = 0; keep(1); i++)
    while (keep(i) == 100000) // error
      ;
}
CASE(merged_loops) {
  for (const unsigned char *at = packet;;) {
    for (;;) { // error
      if (keep(*at) == 8)
        break;
      at += *at;
    }
    if (keep(*at++) == 9)
      return;
  }
}
CASE(irreducible) {
  if (zero) goto second;
  first: keep(1); second: if (keep(2)) goto first; // error
}
CASE(long_jump) {
  static jmp_buf again;
  setjmp(again); // error
  longjmp(again, 1);
}
CASE(narrow_counter) {
  long sum = 0;
  for (uint16_t i = 0; i < 70000 + zero; i++) // error: every 65536 iterations
    sum += keep(i);
  keep(sum);
}
CASE(long_ring) {
  static struct node { struct node *next; } nodes[50021];
  for (int i = 0; i < 50021; i++)
    nodes[i].next = &nodes[(i + 1) % 50021];
  for (struct node *n = nodes; n; n = n->next) // error: every 50021 iterations
    keep(0);
}
CASE(long_iterations) {
  while (keep(1)) // error
    for (int i = 0; keep(i) < 100000; i++)
      ;
}
CASE(absorbed_step) {
  for (float x = 16777000; x < 2e7f; x += one) // error
    keep(x);
}
CASE(library) {
  char text[32];
  for (int n = 7; n;) // error
    snprintf(text, sizeof text, "%d %g", n, n / 3.0), sscanf(text, "%d", &n);
}
CASE(allocates) {
  for (char *name = strdup("a"); *name;) { // error
    char *copy = strdup(name);
    free(name);
    name = copy;
  }
}
CASE(prints) {
  for (int at = 0; at < 60; at += packet[at]) // error: the output grows
    if (printf("%d\n", at) < 0 || keep(0) || puts("next") < 0)
      exit(1);
}
CASE(end_of_file) {
  FILE *file = tmpfile();
  for (char byte = 0; keep(byte) != '\n' && keep(byte) != '\r';) // error
    if (fread(&byte, 1, 1, file))
      keep(0);
}
CASE(seeks_back) {
  FILE *file = fopen("/proc/self/exe", "r");
  for (char header[10]; fread(header, 10, 1, file) == 1;) // error: assuming that no other process changes
    if (fseek(file, 0, SEEK_END) || fseek(file, 0, SEEK_SET))
      break;
}

static volatile sig_atomic_t interrupted;
static void interrupt(int number) { interrupted = number; }
CASE(unrelated_handler) {
  signal(SIGINT, interrupt);
  while (keep(1)) // error
    ;
}
static void *idle(void *unused) { return pause(), unused; }
CASE(unrelated_thread) {
  static pthread_mutex_t lock;
  static long records;
  pthread_create(&(pthread_t){0}, 0, idle, 0);
  for (int at = 0; at < 60; at += packet[at]) // error: assuming that the loop has no data race
    pthread_mutex_lock(&lock), records++, pthread_mutex_unlock(&lock);
}
CASE(cyclic_list_beside_thread) {
  void **node = (void **)keep((long)malloc(sizeof *node));
  *node = node;
  pthread_create(&(pthread_t){0}, 0, idle, 0);
  while ((node = *node)); // error
}
static void *work(void *unused);
CASE(in_thread) {
  pthread_t thread;
  pthread_create(&thread, 0, work, 0);
  pthread_join(thread, 0);
}
static void *work(void *unused) {
  for (int at = 0; at < 60; at += packet[at]) // error
    ;
  return unused;
}
CASE(after_fork) {
  if (fork() == 0)
    while (keep(1)) // error
      ;
}
