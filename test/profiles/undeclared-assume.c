// An undeclared assume function returns int, and so does the profile's definition, so the output is valid C.
// RUN: %transform --property unreach-call --profile cpachecker %s -o %t.c -- -std=gnu89 -w && %clang -std=gnu89 -w %t.c -o %t && %t && %not --crash %t 1
int main(int argc, char **argv) {
  argc ? __VERIFIER_assume(argc == 1) : 0;
  return 0;
}
