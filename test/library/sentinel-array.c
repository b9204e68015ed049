// The harness passes one struct where an array may be required. Reading beyond it is no bug, but other faults are.
// RUN: %not %fuzz --max-runs 20000 %s | %FileCheck %s --implicit-check-not=error:
struct filter {
  int id, size;
};
void filter_init(struct filter *filter, int id) { *filter = (struct filter){id, 0}; }
int chain_length(const struct filter *filters) {
  int count = 0;
  if (filters->id == 7)
    return 1 / filters->size; // CHECK: [[@LINE]]: error: division by zero
  while (filters[count].id)
    count++;
  return count;
}
