// What the hardware model does not cover gives neither a proof nor an alarm.
// REQUIRES: cbmc, m32
// RUN: for d in POINTER ASSEMBLY FLASH; do %check --engine cbmc,explore --property valid-deref %s -- --target=thumbv7m-none-eabi -ffreestanding -D$d; test $? = 2 || exit 1; done
int cells[2], *volatile current = cells;
int main(void) {
#if POINTER
  return *current;
#elif ASSEMBLY
  __asm__ volatile("svc 0");
  return cells[cells[0]];
#else
  return cells[*(const int *)0x1000f000];
#endif
}
