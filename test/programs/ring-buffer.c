// A fixed-size queue: numbers are enqueued, and every third one also dequeues two.
#include <assert.h>
#include <stdbool.h>
#include <stdio.h>

#define CAPACITY 8

typedef struct {
  int items[CAPACITY];
  unsigned head, count;
} queue;

static bool put(queue *q, int item) {
  if (q->count == CAPACITY)
    return false;
  q->items[(q->head + q->count) % CAPACITY] = item;
  q->count++;
  return true;
}

static bool get(queue *q, int *item) {
  if (q->count == 0)
    return false;
  *item = q->items[q->head];
  q->head = (q->head + 1) % CAPACITY;
  q->count--;
  return true;
}

int main(void) {
  queue q = {{0}, 0, 0};
  int x, out;
  for (int round = 1; round <= 20; round++) {
    if (scanf("%d", &x) != 1)
      break;
    if (!put(&q, x))
      printf("full, %d is dropped\n", x);
    if (round % 3 == 0)
      for (int i = 0; i < 2; i++)
        if (get(&q, &out))
          printf("%d\n", out);
    assert(q.count <= CAPACITY);
  }
  while (get(&q, &out))
    printf("%d\n", out);
  assert(q.count == 0);
  return 0;
}
