/* SPDX-License-Identifier: Apache-2.0 */
/* An execution is a sequence of steps. Each step draws arguments with the functions below and makes
 * one call. */
#ifndef TV_API_H
#define TV_API_H
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
  TV_NULLABLE = 1 << 0, /* The argument may be NULL. */
  TV_MODIFIED = 1 << 1, /* The call invalidates pointers into the object. */
  TV_STORED = 1 << 2, /* The call may store the object in another one. */
  TV_PART = 1 << 3, /* The object must come from the step's first object. */
  TV_FREED = 1 << 4, /* The call may free or reallocate the object. */
  TV_FINISHED = 1 << 5, /* Afterwards, the object may only be destroyed. */
  TV_DESTROYED = 1 << 6, /* The call ends the object's lifetime. */
  TV_ESCAPES = 1 << 7, /* The library takes the object over. */
  TV_READ_ONLY = 1 << 8, /* The result must not be modified. */
  TV_BORROWED = 1 << 9, /* The result must not be destroyed. */
  TV_VIEW = 1 << 10, /* The result is borrowed if it shares memory with an argument. */
  TV_IN_PLACE = 1 << 11, /* The harness has allocated the result. */
  TV_TERMINATED = 1 << 12, /* A zero element follows the data. */
  TV_COPIED = 1 << 14, /* The struct is passed by value, so the call may use up its contents. */
  TV_GUESSED =
      1 << 13 /* The required size is unknown, so an overflow is ignored. A new buffer is padded. */
};

/* Returns a live object that the library has made. If there is none, tv_ready() returns 0. */
void *tv_object(int type, int flags);
int tv_ready(void);

int64_t tv_integer(int64_t least, int64_t most);
uint64_t tv_size(uint64_t most); /* Small, or large enough to make computations overflow. */
uint64_t tv_flags(uint64_t mask);
double tv_real(void);

/* Buffers are allocated with their exact size, and live until the execution ends. */
void *tv_input(size_t element_size, int flags);
void *tv_output(size_t element_size, int flags);
void *tv_zeroed(size_t size, int flags);
void *tv_element(void); /* An opaque value for a container or a callback. */
void *tv_string(int flags);
void *tv_string_or(const void *member, int flags);
size_t tv_count(void); /* The number of elements of the latest buffer. */
FILE *tv_stream(int flags);
char *tv_path(void);

/* Allocations between these calls are the library's. They are tracked, and may fail. */
void tv_enter(void);
void tv_leave(void);

void tv_add_object(int type, const void *object, int flags); /* Later steps may use the object. */
void tv_keep(const void *result); /* The result is not a leak. */

enum { TV_MAX_OBJECT_ARGUMENTS = 4 };
enum {
  TV_SETUP = 1, /* The step runs once, before all others. */
  TV_GLOBAL = 2, /* It stores pointers in global variables. */
  TV_STATEFUL = 4, /* It affects later steps through global variables. */
  TV_PARSER = 8, /* It takes data and reaches much of the library. */
  TV_UPDATES = 16, /* It modifies an object. */
  TV_FUZZ_TARGET = 32, /* It runs a fuzz target of the project. */
  TV_PROGRAM = 64, /* It runs a program, on a file and with a command line. */
  TV_RESETS = 128, /* It prepares an object for another use. */
  TV_ENTRY = TV_FUZZ_TARGET | TV_PROGRAM
};
struct tv_step {
  const char *name;
  void (*run)(void);
  const char *fields; /* What it draws, in order: o for an object, i for a number, d for data. */
  int flags;
  int produces;
  int needs[TV_MAX_OBJECT_ARGUMENTS];
};
/* The names of the steps that destroy an object, or NULL. */
struct tv_destructors {
  const char *allocated_by_library, *allocated_by_caller;
};
extern const struct tv_step tv_steps[]; /* Sorted by name. */
extern const struct tv_destructors tv_destructors[]; /* Indexed by type. */
extern const unsigned tv_step_count;
extern const int tv_allocations_fail;
#endif
