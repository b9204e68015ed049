// case: A static initializer reads a constant.
// property: division-by-zero
// provers: shapes
// RUN: %faulty %s
static const int BUG(LIMIT = 4, LIMIT = 3);
static struct {
  int used, cap;
} cfg = {LIMIT, 4};
int main(void) { return 100 / (cfg.cap - cfg.used); }
