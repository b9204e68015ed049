/* SPDX-License-Identifier: Apache-2.0 */
/* Remembers that an allocation has failed (plugin/passes/link/AllocationFailures.h). */
#include "models.h"

extern void __VERIFIER_assume(int);

static _Bool has_run_out;

void __model_runs_out(void) { has_run_out = 1; }

/* The program is about to end. */
void __model_gives_up(void) { __VERIFIER_assume(!has_run_out); }
