/* SPDX-License-Identifier: Apache-2.0 */
/* Default values for the placeholders (shared/code/Fixed.h) that several of the C
 * templates in this directory use. They let the tests compile each template on
 * its own. */
#pragma once
#define WORD __UINTPTR_TYPE__ /* An address as an integer. */
#define SIZE __SIZE_TYPE__
#define ROOM 16             /* The capacity of a table. */
#define CHOICE any_truth    /* Returns a nondeterministic Boolean. */
#define ADDRESS any_address /* Returns a nondeterministic address. */
#define OWN __thread        /* The storage class of per-thread variables. */
#define LINKAGE static      /* That of program-wide variables. */
#define WEAK __attribute__((weak))
/* The placeholder SET stands for the name prefix of a set of memory blocks. It
 * needs no default value. */
int any_truth(void);
WORD any_address(void);
