// case: *(1 + p) is p[1], also as the base of a member access.
// property: null-dereference
// verdict: false
struct s { int a, b; };
int main(void) { struct s *p = 0; int i = 1; return (*(i + p)).b; }
