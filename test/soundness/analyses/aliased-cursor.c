// case: A loop's pointer is reset through an alias.
// property: termination
// provers: none
// RUN: %faulty %s
int main(void) {
  char text[] = "abc", *p = text, *other, **alias = &BUG(p, other);
  for (; *p; p++)
    *alias = text;
}
