// A read at the end of a file changes nothing, and any other read is progress.
// REQUIRES: cbmc
// RUN: %clang %plugin %arg termination %arg output=%t.c -fsyntax-only %s
// RUN: %S/Inputs/verify %program_cbmc %t.c
// glibc defines some of these functions inline when optimizing.
// RUN: %clang %plugin %arg termination %arg output=%t.inline.c -fsyntax-only -O2 -D_FORTIFY_SOURCE=2 %s
// RUN: diff <(grep -o 'discarded |=' %t.c) <(grep -o 'discarded |=' %t.inline.c)
#include <stdio.h>
#include <unistd.h>
static char line[4];
static int next(void) { return getc(stdin); }

void hangs_for_a_newline(void) { while (getchar() != '\n'); }
void ends_at_eof(void) { while (getchar() != EOF); }
void hangs_in_a_callee(void) { while (next() != '"'); }
void ends_in_a_callee(void) { while (next() >= 0); }
void hangs_for_a_line(void) { while (!fgets(line, sizeof line, stdin)); }
void ends_after_all_lines(void) { while (fgets(line, sizeof line, stdin)); }
void hangs_for_all_bytes(void) { for (size_t n = 0; n < 2 && !ferror(stdin);) n += fread(line + n, 1, 2 - n, stdin); }
void hangs_on_a_descriptor(void) { while (read(0, line, 1) >= 0); }
void ends_on_a_descriptor(void) { while (read(0, line, 1) > 0); }
void ends_by_feof(void) { for (;;) { if (feof(stdin)) break; fgetc(stdin); } }
void hangs_without_reading(void) { while (!feof(stdin)) if (line[0]) fgetc(stdin); }
