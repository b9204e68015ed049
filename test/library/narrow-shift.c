// The amount is valid for the promoted type, so the fault is an overflow. The sanitizer's message says otherwise.
// REQUIRES: sandbox
// RUN: %not %check --engine libfuzzer --property no-overflow %s -- -w | grep 'error: left shift by 31 .*\[no-overflow\]'
// RUN: %check --engine libfuzzer --property shift %s -- -w; test $? = 2
int to_sign_bit(unsigned char c) {
  c <<= 31;
  return c;
}
