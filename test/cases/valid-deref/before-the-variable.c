// case: the remainder of a negative number is negative, and so is the index
// property: valid-deref
// verdict: false
static int last[8];
int main(void) {
  int next = 2, sum = 0;
  for (int i = 0; i < 4; i++)
    sum += last[(next - i) % 8];
  return sum;
}
