// A hang is reported at its loop, as a repeated state.
// RUN: rm -rf %t.bugs && %not %fuzz --max-runs 1500 %s | %FileCheck %s
// CHECK: repeated-state.c:[[#@LINE+2]]: error: infinite loop: all that decides its exit repeats in each iteration [termination]
void skip_letters(const char *text) {
  while (*text)
    text += *text != '#';
}
