/* Resolves the nondeterministic choices of the property: always track the allocation. */
int __transver_choose(void) { return 1; }
