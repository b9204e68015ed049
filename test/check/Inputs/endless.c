// Each function runs forever for some argument, but has a form that a careless ranking function
// argument would accept. WAY selects the function.
extern int __VERIFIER_nondet_int(void);
extern unsigned __VERIFIER_nondet_uint(void);
struct pair { int a, b; };
struct node { struct node *next; };
extern void *malloc(unsigned long);
int g, *pointer;
void more(void) { g++; }
void five(int *p) { *p = 5; }
void deeper(int *p) { five(p); }
int flips(void) { static int c; c = !c; return c; }
int left(int n); int right(int n) { return n > 0 ? left(n) : 0; }
void inner(void) { int go = 1, x = 3; do { while (go) { if (x > 100) go = 0; } x--; } while (x > 0); }
void narrow(void) { unsigned char c = 0; while (c < 300) c++; }
void back_up(void) { int x = 10; while (x > 0) { int y = x; x--; if (y % 2) x += 2, x--; if (x == 5) x = 7; } }
int left(int n) { return right(n); }
void kept_address(void) { int x = 5; pointer = &x; while (x > 0) { x--; *pointer = 5; } }
void two_calls_deep(void) { int x = 5; while (x > 0) { x--; deeper(&x); } }
void inner_adds(void) { int x = 5, n = 0; for (;;) { if (x <= 0) break; for (int k = 0; k < 2; k++) { if (k == 1) x++; else x--; } n++; if (n > 1000000) n = 0; } }
void hidden_state(void) { int x = 5; while (x > 0) { if (flips()) x--; else x++; } }
void inner_resets(void) { int i = 0, n = 10; while (i < n) { int j = 0; while (j < 2) { j++; if (i == 0) j = 0; } i++; } }
void global_grows(void) { g = 5; while (g > 0) { g--; more(); } }
void members(void) { struct pair s; s.a = 4; s.b = 0; while (s.a > 0) { s.a--; s.b++; if (s.b > 2) { s.a = 4; s.b = 0; } } }
void second_name(void) { int a[2]; a[0] = 5; int *p = a; while (a[0] > 0) { a[0]--; p[0]++; } }
void pointers_swap(void) { int x = 5, y = 3, *p = &x, *q = &y, *t; while (*p > 0) { *p = *p - 1; t = p; p = q; q = t; *p = 3; } }
void continues(void) { int x = 1; switch (x) { case 1: while (x < 3) { switch (x) { case 1: x = 2; continue; default: x = 1; } } } }
void jumps(void) { int x = 3; goto in; out: x++; in: if (x > 0) { x--; if (x < 2) goto out; goto in; } }
int calls_itself(int n) { if (n <= 0) return 0; int i = n; while (i > 0) { i--; calls_itself(n); } return 1; }
void wraps(void) { unsigned u = __VERIFIER_nondet_uint(); while (u != 0) u += 2; }
void hidden_name(void) { int x = 3; int *p = &x; { int x = 0; while (*p > 0) { (*p)--; x++; *p = 3; } } }
void ring(void) { struct node *a = malloc(sizeof *a), *b = malloc(sizeof *b); a->next = b; b->next = a; while (a) a = a->next; }
void self(void) { struct node *a = malloc(sizeof *a); a->next = a; struct node **p = &a->next; *p = a; while (a) a = a->next; }
void by_condition(void) { int i = 0, n = 5; while (i++ < n) n++; }
void cell(void) { int *p = malloc(sizeof *p); *p = 4; int *q = p; while (*p > 0) { --*p; ++*q; } }
void spin(int *p) { while (*p) ; }
void at_scope_end(void) { int x __attribute__((cleanup(spin))) = 1; }
void drain(int *p, int *q) { while (*p > 0) --*p, ++*q; }
void of_caller(void) { int x = 3; drain(&x, &x); }
int depth(int n) { return n <= 0 ? 0 : depth(n - 1) + 1; }
void by_result(void) { while (depth(70000) == 70000) ; }
int main(void) {
#if WAY == 1
  inner();
#elif WAY == 2
  narrow();
#elif WAY == 3
  back_up();
#elif WAY == 4
  left(3);
#elif WAY == 5
  kept_address();
#elif WAY == 6
  two_calls_deep();
#elif WAY == 7
  inner_adds();
#elif WAY == 8
  hidden_state();
#elif WAY == 9
  inner_resets();
#elif WAY == 10
  global_grows();
#elif WAY == 11
  members();
#elif WAY == 12
  second_name();
#elif WAY == 13
  pointers_swap();
#elif WAY == 14
  continues();
#elif WAY == 15
  jumps();
#elif WAY == 16
  calls_itself(2);
#elif WAY == 17
  wraps();
#elif WAY == 18
  hidden_name();
#elif WAY == 19
  ring();
#elif WAY == 20
  self();
#elif WAY == 21
  by_condition();
#elif WAY == 22
  cell();
#elif WAY == 23
  at_scope_end();
#elif WAY == 24
  of_caller();
#elif WAY == 25
  by_result();
#endif
  return 0;
}
