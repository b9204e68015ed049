/* SPDX-License-Identifier: Apache-2.0 */
/* Turns reach_error(), crashes, hangs and the sanitizers' reports into candidate violations.
 *
 * A finding in libFuzzer's process only asks for a repetition in a new one. That writes the file
 * that TRANSVER_FOUND names: the values (values.h), `site SITE`, and `fault KIND` (core/faults.h).
 *
 * Sites let fuzzing continue after a finding. A site identifies a failure within one executable. It
 * is `PLACE:CALLER`, two code offsets, or a word for a kind of crash. TRANSVER_KNOWN lists the
 * sites, or just their places, that the driver has seen, with a space on both sides of each. A
 * failure there only ends the execution. Without that variable, every failure counts. */
#ifndef TRANSVER_FUZZ_FINDINGS_H
#define TRANSVER_FUZZ_FINDINGS_H

#include "../../common/linkage.h"
#include "../core/faults.h"

/* The value of TRANSVER_KNOWN, or null. */
extern const char *tv_known_sites RESERVED(known_sites);

/* Ends the execution with a fault that has no place in the code. */
_Noreturn void tv_fail_as(enum FaultKind kind) RESERVED(fail_as);

void tv_forget_finding(void) RESERVED(forget_finding);

#endif
