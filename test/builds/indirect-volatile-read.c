// A volatile object may change, however it is read.
// REQUIRES: cbmc, m32
// RUN: for e in '__atomic_load_n(&flag,5)' '__sync_lock_test_and_set(&flag,0)' 'u.bytes[0]'; do \
// RUN:   %check --engine cbmc --property errors %s -- --target=thumbv7m-none-eabi -DREAD="$e"; [[ $? == [12] ]] || exit 1; done
void reach_error(void);
volatile int flag, other;
union { volatile int word; char bytes[4]; } u;
int main(void) {
  if (other && READ)
    reach_error();
}
