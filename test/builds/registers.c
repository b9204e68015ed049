// Every form of volatile read is an input, and registers are valid memory.
// REQUIRES: cbmc, m32
// RUN: %not %check --engine cbmc --property valid-deref %s -- --target=thumbv7m-none-eabi -ffreestanding -DSIZE=7 | %FileCheck %s
// RUN: %check --engine cbmc --property valid-deref %s -- --target=thumbv7m-none-eabi -ffreestanding -DSIZE=8 | grep 'change only volatile objects'
// CHECK: confirmed by running it on the host
// CHECK: volatile REG(base + 4) reads as 11
// CHECK: volatile UART->mode reads as 7
// CHECK: error: frame[
#define REG(address) (*(volatile unsigned *)(address))
typedef struct { volatile unsigned data, fifo[4], mode : 3; } uart;
#define UART ((uart *)0xe0001000)
static volatile unsigned char ticks, counts[2];
static char frame[SIZE];
static unsigned receive(uart *from) { return from->data; }
int main(void) {
  unsigned base = 0x48000000, i = 0, mask;
  REG(base + 4) = 0;
  __asm__ volatile("cpsid i\n dsb" ::: "memory");
  __asm__ volatile("mrs %0, primask" : "=r"(mask));
  if (REG(base + 4) == 11 && (REG(base) |= 1) == 13 && ticks++ == 5 && ++counts[i++] == 9 && i == 1 && mask == 1 &&
      receive(UART) == 3 && UART->fifo[2] == 4 && ((volatile short *)0x20000000)[100] == -2)
    frame[UART->mode] = 1;
  return 0;
}
