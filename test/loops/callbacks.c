// A function is not proved if it hands a library a callback that may hang.
// RUN: %not %loops --list functions %s | %FileCheck %s
// CHECK-DAG: sorts: proved
// CHECK-DAG: chooses: unknown
// CHECK-DAG: signals: unknown
#include <signal.h>
#include <stdlib.h>
static int good(const void *a, const void *b) { return 0; }
static int spins(const void *a, const void *b) { for (;;) {} }
static void handler(int number) { for (;;) {} }

void sorts(int *a) { qsort(a, 2, sizeof *a, good); }
void chooses(int *a, int flag) { qsort(a, 2, sizeof *a, flag ? good : spins); }
void signals(void) { sigaction(SIGINT, &(struct sigaction){.sa_handler = handler}, 0); raise(SIGINT); }
