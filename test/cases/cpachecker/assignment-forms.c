// case: x++, x += 1 and x = x + 1 are one form; a declaration is no assignment.
// automaton: assignment-forms.spc
// verdict: false
void seen(int n) {}
void done(void) {}
int main(void) {
  int x = 5, y;
  seen(0);
  x++;
  y = ++x;
  x += 1;
  x = x + 1;
  seen(4);
  x -= 2;
  x = x - 2;
  seen(24);
  x *= y;
  seen(124);
  done();
  return 0;
}
