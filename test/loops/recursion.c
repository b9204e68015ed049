// A recursion is a loop over the parameters of one of its functions.
// RUN: %expect %s
struct tree { struct tree *left, *right; };
struct parser { int depth; };
int more(void), odd(unsigned);

int factorial(int n) { return n > 0 ? n * factorial(n - 1) : 1; } // proved
int negative(int n) { return n ? negative(n - 1) : 1; } // unknown
int size(struct tree *t) { return t ? size(t->left) + size(t->right) : 0; } // holds-if: acyclic
int second_call(unsigned n) { return n ? second_call(n - 1) + second_call(n) : 0; } // unknown
int even(unsigned n) { return !n || odd(n - 1); } // proved
int odd(unsigned n) { return even(n); }
void limited(int depth) { if (depth < 100 && more()) limited(depth + 1); } // proved
void unlimited(int depth) { if (more()) unlimited(depth + 1); } // unknown
void counted(struct parser *p) { if (p->depth < 100) p->depth++, counted(p); } // proved
unsigned ackermann(unsigned m, unsigned n) { return !m ? n + 1 : ackermann(m - 1, n ? ackermann(m, n - 1) : 1); } // proved: m, n
void indirect(void) { void (*volatile self)(void) = indirect; self(); } // unknown: function pointer
