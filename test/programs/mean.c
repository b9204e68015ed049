// Prints the mean and range of the grades that it reads, one per line.
#include <stdio.h>

int main(void) {
  int mark, count = 0, sum = 0, best = 0, worst = 100;
  while (count < 1000 && scanf("%d", &mark) == 1) {
    if (mark < 0 || mark > 100) {
      printf("%d is no mark\n", mark);
      continue;
    }
    count++;
    sum += mark;
    if (mark > best)
      best = mark;
    if (mark < worst)
      worst = mark;
  }
  printf("%d marks from %d to %d\n", count, worst, best);
  printf("mean: %d\n", sum / count); // FLAW division-by-zero
  return 0;
}
