// property: memory-cleanup
// verdict: false
// note: which block is followed is asked in main, where whoever answers is ready
#include <stdlib.h>
static void *kept, *lost;
__attribute__((constructor(200))) static void second(void) { lost = kept ? malloc(1) : 0; }
__attribute__((constructor(150))) static void first(void) { kept = malloc(1); }
int main(void) { free(kept); return 0; }
