// An array of structs with a count is storage for the library, even if the function returns such a struct.
// RUN: %not %fuzz %s | %FileCheck %s --implicit-check-not=error:
struct token { const char *text; };

const struct token *split(const char *text, struct token pool[], unsigned qty) {
  for (unsigned i = 0; text[i] && i <= qty; i++)
    // CHECK: pool-array.c:[[#@LINE+1]]: error: heap-buffer-overflow in a write
    pool[i].text = text + i;
  return pool;
}
