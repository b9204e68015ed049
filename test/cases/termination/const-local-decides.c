// case: A counter decides the loop through a const local.
// property: termination
// verdict: true
// explore: EXPLORE_DEPTH=40
int main(void) { for (unsigned n = 0;; n++) { const unsigned copy = n; if (copy == 5) return 0; } }
