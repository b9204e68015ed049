// case: A row is selected before its index is checked.
// property: valid-operands
// provers: cbmc,shapes
// RUN: %faulty %s
char names[4][8], *row;
int i = BUG(5, 3);
int main(void) { row = names[i]; }
