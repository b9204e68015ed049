// case: An uninitialized pointer is dereferenced.
// property: uninitialized
// verdict: false
int main(void) {
  int *p, x = 0;
  if (x)
    p = &x;
  return *p;
}
