// Only a definition of main makes a program, however it is spelled.
// RUN: %check --engine none --property division-by-zero %s | grep '1 function: 1 proved'
// RUN: %check --engine none --property division-by-zero %s -- -DPROGRAM -ffreestanding | grep -x proved
struct task { int (*main)(int); };
int size(struct task *t) { return sizeof t->main(1); }
#ifdef PROGRAM
#define JOIN(a, b) a##b
int JOIN(ma, in)(void) { return 0; }
#endif
