/* The holes that several of these files have (code/Fixed.h), as the tests fill them. */
#pragma once
#define WORD __UINTPTR_TYPE__ /* an address as a number */
#define SIZE __SIZE_TYPE__
#define ROOM 16             /* the length of a table */
#define CHOICE any_truth    /* a function that returns any truth value */
#define ADDRESS any_address /* one that returns any address */
#define OWN __thread        /* each thread has one */
#define WEAK __attribute__((weak))
/* SET begins the names of a set of blocks. */
int any_truth(void);
WORD any_address(void);
