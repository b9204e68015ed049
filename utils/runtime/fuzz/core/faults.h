/* SPDX-License-Identifier: Apache-2.0 */
/* The kinds of faults that the fuzzer tells apart (faults.def), for the runtime and the driver.
 *
 * A shallow bug makes a large share of all inputs fail, so a failure must cost microseconds. The
 * runtime therefore knows only the kind of a fault and a site, which it derives from code
 * addresses. The sanitizers describe the fault later, when the driver repeats it. */
#ifndef TRANSVER_FUZZ_FAULTS_H
#define TRANSVER_FUZZ_FAULTS_H

enum FaultKind {
#define FAULT(kind, name, reports) kind##Fault,
#include "faults.def"
};

static const char *const FaultNames[] = {
#define FAULT(kind, name, reports) name,
#include "faults.def"
};

#endif
