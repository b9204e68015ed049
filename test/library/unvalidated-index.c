// An index that the function does not validate may be the caller's duty: a warning, not a violation.
// RUN: %open %fuzz --max-runs 3000 %s | %FileCheck %s --implicit-check-not=error:
// CHECK: warning: index {{.*}}, but prime_at() may require a valid 'index'
int prime_at(unsigned index) {
  static const int primes[] = {2, 3, 5};
  return primes[index];
}
