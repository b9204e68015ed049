// Firmware that allocates nothing loses nothing.
// RUN: %check --engine shapes --property valid-memtrack %s -- --target=thumbv7m-none-eabi -ffreestanding -std=c99
void main(void) {
  for (;;)
    *(volatile unsigned *)0x48000014u ^= 4;
}
