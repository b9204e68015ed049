// A pragma keeps its punctuation when the macros in it are expanded.
// RUN: %transform --property no-overflow --profile native %s -o %t.c && %clang %t.c -o %t && %t
#define ALIGNMENT 1
#pragma pack(push, ALIGNMENT)
struct packed { char c; int i; };
#pragma pack(pop)
int main(void) { return sizeof(struct packed) != 5; }
