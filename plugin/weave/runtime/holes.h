/* Default values for the holes (code/Fixed.h) that several files here share.
 * They let the tests compile each file on its own. */
#pragma once
#define WORD __UINTPTR_TYPE__ /* An address as an integer. */
#define SIZE __SIZE_TYPE__
#define ROOM 16             /* The capacity of a table. */
#define CHOICE any_truth    /* Returns a nondeterministic Boolean. */
#define ADDRESS any_address /* Returns a nondeterministic address. */
#define OWN __thread        /* The storage class of per-thread variables. */
#define WEAK __attribute__((weak))
/* SET is the name prefix of a block set. */
int any_truth(void);
WORD any_address(void);
