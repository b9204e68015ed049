// case: The switch jumps over the declaration of a variable, which is not in scope at the loop's head.
// property: termination
// verdict: true
int main(void) {
  int x = 5;
  while (x)
    switch (x & 1) {
      int t[2];
    case 0: t[0] = 1; x -= t[0]; break;
    default: x--;
    }
  return 0;
}
