// Clang would ignore this attribute of GCC.
// RUN: %not %check --engine none --property errors %s 2>&1 | grep "error: .*scalar_storage_order is not supported"
struct __attribute__((scalar_storage_order("big-endian"))) header { int size; };
int main(void) {}
