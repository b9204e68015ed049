// The plugin guesses the role of each parameter, and the harness compiles.
// RUN: %clang %plugin-text %arg harness=yes %arg output=%t.c -w -fsyntax-only %s
// RUN: %FileCheck %s < %t.c
// RUN: %clang -DTV_EXTERNAL_RUNTIME -Werror=incompatible-pointer-types -fsyntax-only %t.c
#include <stdio.h>
#include <stdlib.h>

// CHECK: run is not called: it may call system().
int run(const char *command) { return system(command); }

// CHECK-LABEL: step_a_range(
// CHECK: a_range(begin, begin + count);
int a_range(const char *begin, const char *end) { return begin < end ? *begin : 0; }

// CHECK-LABEL: step_b_capacity(
// CHECK: tv_output(sizeof *values, 0);
// CHECK: *used = count;
void b_capacity(int *values, size_t *used) { values[--*used] = 0; }

// CHECK-LABEL: step_c_optional(
// CHECK: name = tv_string(TV_NULLABLE);
// CHECK: fallback = tv_string(0);
int c_optional(const char *name, const char *fallback) { return name ? *name : *fallback; }

typedef enum { BOLD = 1, ITALIC = 2, WIDE = 4 } style;
enum color { RED, GREEN, COLOR_COUNT };
// CHECK-LABEL: step_d_enums(
// CHECK: tv_flags(BOLD | ITALIC | WIDE);
// CHECK: {RED, GREEN}[tv_integer(0, 1)];
int d_enums(style s, enum color c) { return s + c; }

static FILE *open_input(const char *where) { return fopen(where, "r"); }
// CHECK-LABEL: step_e_path(
// CHECK: tv_path();
int e_path(const char *where) { return !open_input(where); }

// CHECK-LABEL: step_f_old_style(
// CHECK: f_old_style(data, length);
int f_old_style(data, length) const char *data; int length; { return length ? *data : 0; }

// CHECK-LABEL: step_make__item(
// CHECK: tv_object(TYPE_item, TV_STORED | TV_NULLABLE);
// CHECK: object->next = next;
struct item { const char *name; struct item *next; };
int g_list(const struct item *list) { return list->next ? g_list(list->next) : *list->name; }
