// An operation is repeated until the container is exactly full.
// RUN: rm -rf %t.bugs && %not %fuzz --sarif %t.sarif %s | %FileCheck %s
// RUN: %FileCheck %s --check-prefix=SARIF < %t.sarif
// SARIF: "stacks"
// SARIF: "logicalLocations"
// SARIF: "name": "stack_sum"
// SARIF: "name": "stack_create"
// CHECK: error: heap-buffer-overflow
// CHECK: calls:
// CHECK-NEXT: stack_create(
// CHECK-NEXT: stack_push({{.*}}), 8 times
// CHECK-NEXT: stack_sum(
#include <stdlib.h>

typedef struct { unsigned char *items; int count; } Stack;

int stack_create(Stack **out) {
  *out = calloc(1, sizeof(Stack));
  (*out)->items = calloc(8, 1);
  return 0;
}
void stack_push(Stack *stack, unsigned char item) {
  if (stack->count < 8)
    stack->items[stack->count++] = item;
}
int stack_sum(const Stack *stack) {
  int sum = 0;
  for (int i = 0; i <= stack->count; i++)
    sum += stack->items[i];
  return sum;
}
void stack_destroy(Stack *stack) { free(stack->items), free(stack); }
