// A loop that takes 2^32 iterations because a bound has wrapped around is not proved.
// RUN: %expect %s
#include <stddef.h>
#include <string.h>
int work(size_t);
struct buffer { size_t size; };

void minus_one(size_t n) { for (size_t i = 0; i < n - 1; i++) {} } // holds-if: `n - 1` has not wrapped
void checked(size_t n) { if (n) for (size_t i = 0; i < n - 1; i++) {} } // proved
void rearranged(size_t n) { for (size_t i = 0; i + 1 < n; i++) {} } // proved
void in_variable(unsigned n) { unsigned last = n - 1; for (unsigned i = 0; last > i; i++) {} } // holds-if: `last`
void in_memory(struct buffer *b, size_t header) { for (size_t i = 0; i < b->size - header; i++) {} } // holds-if: wrapped
void of_string(const char *s) { size_t n = strlen(s); for (size_t i = 0; i < n - 1; i++) {} } // holds-if: wrapped
void negative(int count) { for (size_t i = 0; i < count; i++) {} } // holds-if: `count`
void not_negative(int count) { if (count >= 0) for (size_t i = 0; i < count; i++) {} } // proved
void downwards(size_t n) { for (size_t i = n - 1; i > 0; i--) {} } // holds-if: `i` has not wrapped
void to_minus_one(size_t n) { for (size_t i = n - 1; i != (size_t)-1; i--) {} } // proved
void counts_down(size_t n) { while (n--) {} } // proved
void past_bound(size_t from, size_t to) { for (size_t i = from; i != to; i++) {} } // holds-if: `i` and `to` meet
void ordered(size_t from, size_t to) { if (from <= to) for (size_t i = from; i != to; i++) {} } // proved
void other_bound(size_t n) { for (size_t i = 0; i < n - 1 && i < 16; i++) {} } // proved
void other_exit(size_t from, size_t to, size_t n) { for (size_t i = from; i < n; i++) if (i == to) break; } // proved
void short_counter(unsigned char from, unsigned char to) { for (unsigned char i = from; i != to; i++) {} } // proved
void halves(size_t n) { for (size_t mask = n - 1; mask > 0; mask >>= 1) {} } // proved

void triangle(size_t n) {
  for (size_t i = 0; i < n; i++) // proved
    for (size_t j = 0; j < n - i - 1; j++) // proved
      work(j);
}

static void helper(size_t n) { for (size_t i = 0; i < n - 1; i++) {} } // proved
void caller(size_t n) { helper(3); if (n) helper(n); }
