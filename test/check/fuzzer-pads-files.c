// A file that the program would create may exist already, and have the size of a page.
// REQUIRES: sandbox
// RUN: %not %check --engine libfuzzer --max-runs 200000 --property division-by-zero %s | grep -x 'violated(division-by-zero)'
#include <fcntl.h>
#include <unistd.h>
int main(void) {
  long size = lseek(open("pages", O_RDWR | O_CREAT, 0600), 0, SEEK_END);
  return size % 4096 ? 0 : 1 / (size / 4096 - 1);
}
