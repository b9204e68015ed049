// A state also repeats in a loop that calls back into the harness.
// RUN: %not %fuzz --max-runs 1500 %s | %FileCheck %s
// CHECK: hang-with-callback.c:[[#@LINE+2]]: error: infinite loop: all that decides its exit repeats in each iteration
void find(void *key, void *value, int (*equal)(void *, void *)) {
  while (!equal(key, value))
    continue;
}
