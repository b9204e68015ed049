/* SPDX-License-Identifier: Apache-2.0 */
/* Decides which faults the driver should see. Each new one is minimized and written to
 * $TRANSVER_CAMPAIGN/candidates, as a trace of the values drawn (driver/fuzzing/Candidate.h). */
#ifndef TRANSVER_FUZZ_LIBRARY_FINDINGS_H
#define TRANSVER_FUZZ_LIBRARY_FINDINGS_H

#include "../../common/linkage.h"
#include "../harness/harness-input.h"

/* Examines the faults of the latest execution, whose SEQUENCE was decoded from DATA. Returns true
 * if it has recorded one. */
int examine_faults(const uint8_t *data, size_t size, const struct tv_sequence *sequence)
    RESERVED(examine_faults);

#endif
