// A loop that reads to the end of a file is not known to terminate if a callee may reopen the file.
// RUN: %transform --value-analysis=yes --property termination --report %t.json %s -o %t.i -- -DREOPEN= && grep terminatingLoops %t.json
// RUN: %transform --value-analysis=yes --property termination --report %t.json %s -o %t.i -- '-DREOPEN=reopen()' && %not grep terminatingLoops %t.json
// RUN: %transform --value-analysis=yes --property termination --report %t.json %s -o %t.i -- '-DREOPEN=hook()' && %not grep terminatingLoops %t.json
#include <fcntl.h>
#include <unistd.h>
static void (*hook)(void);
static void reopen(void) { close(3), open("data", O_RDONLY); }
static void step(void) { REOPEN; }
int main(void) {
  char byte;
  hook = reopen;
  int file = open("data", O_RDONLY);
  while (read(file, &byte, 1) > 0)
    step();
}
