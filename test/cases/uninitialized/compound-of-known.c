// case: The operands and results of ++ and += are initialized.
// property: uninitialized
// verdict: true
int main(void) {
  int x, y;
  x = y = 1;
  x += y++;
  x <<= --y;
  return x == 0;
}
