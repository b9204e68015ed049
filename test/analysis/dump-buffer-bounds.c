// dump-analysis=buffer-bounds prints the relations of indices to pointers.
// RUN: %clang -fsyntax-only %plugin %arg dump-analysis=buffer-bounds %s | %FileCheck %s

int length(void) {
  char s[8] = "abc";
  int i = 0;
  while (s[i])
    i++;
  return i;
}

// CHECK-LABEL: function length:
// CHECK:      {0 <= end(s), i <= end(s), capacity(s) >= 8, strlen(s) <= 3}
// CHECK-NEXT:   --s[i]-->
// CHECK:      {0 <= end(s), i < end(s), capacity(s) >= 8, strlen(s) <= 3}
// CHECK-NEXT:   --read for i++-->
