/* SPDX-License-Identifier: Apache-2.0 */
/* What transver_rt.c shares with the monitor (monitor/monitor.h), which extends it. */
#ifndef TRANSVER_REPLAY_TRANSVER_RT_H
#define TRANSVER_REPLAY_TRANSVER_RT_H

#include "../common/linkage.h"
#include <stdio.h>

/* The start of the executable. Offsets from it are the same in every execution. */
extern const char __ehdr_start[] __attribute__((visibility("hidden")));

enum { MAX_FRAMES = 32, MAX_PLACES = 256 };

extern struct runtime {
  int is_read; /* read_options() has set the others */
  int continues;
  char report[1024];
} runtime RESERVED(runtime);

void read_options(void) RESERVED(read_options);
/* These exit with a message on TRANSVER_OPTIONS, the second only if it cannot open NAME. */
void option_error(const char *what, const char *name) RESERVED(option_error);
FILE *open_for(const char *name, const char *mode) RESERVED(open_for);

/* Appends LINE to the report file. */
void report(const char *line) RESERVED(report);
/* Prints a line to the report file or to standard error. */
void __transver_tell(const char *line);

/* Set by instrumented code before it calls reach_error(): the location and the property, or "" if
 * the violation has already been reported. Null in programs instrumented for verifiers. */
extern const char *__transver_where;

#ifdef TRANSVER_MONITOR
/* A shared library must not export a name that a program might define, and the tests of some
 * packages check that. One hidden declaration hides reach_error in everything that is linked with
 * it. Libraries reach the program's reach_error through __transver_violation instead. */
extern void reach_error(void) __attribute__((visibility("hidden")));

/* Applies an entry of TRANSVER_OPTIONS. Returns 0 if NAME is unknown. */
int set_monitor_option(const char *name, const char *value) RESERVED(set_monitor_option);
/* Prints the current violation. Returns 0 if only its first line is known or wanted. */
int print_monitor_report(void) RESERVED(print_monitor_report);
void print_error_line(const char *line) RESERVED(print_error_line);
#else
#define set_monitor_option(name, value) 0
#define print_monitor_report() 0
#define print_error_line(line) fprintf(stderr, "%s\n", line)
#endif

#endif
