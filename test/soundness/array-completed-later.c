// case: An array is indexed before its size is declared.
// property: array-bounds
// provers: cbmc
// RUN: %faulty %s
extern short table[];
static void set(int i) { table[i] = 1; }
short table[6];
int main(void) { set(BUG(6, 5)); }
