// Counters have the widths of their C types, and their overflow is not assumed away.
// RUN: %expect %s
#include <stddef.h>
#include <stdint.h>
int work(int);

void up(int n) { for (int i = 0; i < n; i++) work(i); } // proved: n - i
void narrow(int n) { for (uint8_t i = 0; i < n; i++) work(i); } // unknown: only 8 bits
void narrow_and_checked(int n) { if (n < 256) for (uint8_t i = 0; i < n; i++) work(i); } // proved
void wide_bound(uint64_t n) { for (unsigned i = 0; i < n; i++) work(i); } // unknown: wrap around
void inclusive(int n) { for (int i = 0; i <= n; i++) work(i); } // unknown: overflow
void inclusive_index(int *a, int n) { for (int i = 0; i <= n; i++) a[i] = 0; } // proved-if: 2^30 elements
void until_overflow(int i) { while (++i > 0) work(i); } // unknown: overflow
void never_negative(size_t n) { for (size_t i = n; i >= 0; i--) work(i); } // unknown
void down_past_zero(size_t n) { for (size_t i = n - 1; i < n; i--) work(i); } // proved
void modular(unsigned n) { do work(0); while (--n); } // holds-if: without wrapping around
void signed_modular(int n) { do work(0); while (--n); } // unknown: overflow
void skips_zero(unsigned n) { while (n) n -= 2; } // unknown: below zero
void even(unsigned n) { if (n % 2 == 0) while (n) n -= 2; } // proved
void any_step(int n, int step) { while (n > 0) n -= step; } // unknown: `step == 0`
void halves(unsigned n) { while (n) n >>= 1; } // proved
void halves_negative(int n) { while (n) n >>= 1; } // unknown
void shifts_too_far(unsigned n) { for (int k = 0; n >> k; k++) work(k); } // unknown
void clears_bits(unsigned n) { while (n) n &= n - 1; } // proved
void doubles(unsigned n) { for (unsigned size = 1; size < n; size *= 2) work(0); } // unknown
void doubles_checked(unsigned n) { if (n < 1u << 30) for (unsigned size = 1; size < n; size *= 2) work(0); } // proved
void doubles_zero(unsigned size) { while (size < 100) size *= 2; } // unknown
void mask(void) { for (unsigned bit = 1; bit; bit <<= 1) work(bit); } // proved
void gcd(unsigned a, unsigned b) { while (b) { unsigned r = a % b; a = b; b = r; } } // proved

void lexicographic(unsigned rows, unsigned columns) {
  while (rows) // proved: rows, columns
    if (columns) columns--;
    else rows--, columns = work(0);
}

void bisect(size_t low, size_t high) {
  while (low < high) { // proved: high - low
    size_t middle = low + (high - low) / 2;
    if (work(middle)) high = middle; else low = middle + 1;
  }
}

void bisect_wrongly(size_t low, size_t high) {
  while (low < high) { // unknown
    size_t middle = low + (high - low) / 2;
    if (work(middle)) high = middle; else low = middle;
  }
}

static void repeat(int n) { while (n--) work(0); } // proved-if: called only as in its file
static void repeat_any(int n) { while (n--) work(0); } // unknown
void callers(int n) { repeat(3); if (n > 0) repeat(n); repeat_any(3); repeat_any(n); }
void doubles_safely(size_t n) { for (size_t s = 1; s < n;) if (__builtin_mul_overflow(s, (size_t)2, &s)) return; } // proved
void shifts_out(unsigned bits) { while (bits & 0x40) bits <<= 1; } // proved: trailing zeros
void never_shifts_in(unsigned bits) { while (!(bits & 0x40)) bits <<= 1; } // unknown
