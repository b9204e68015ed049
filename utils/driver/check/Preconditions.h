//===- Preconditions.h - Preconditions from counterexamples -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_CHECK_PRECONDITIONS_H
#define TRANSVER_DRIVER_CHECK_PRECONDITIONS_H

#include "driver/portfolio/Portfolio.h"

namespace transver {

/// Like runPortfolio(), but with --entry it repeats the query as long as new
/// preconditions can exclude the violations found. On entry, V.Preconditions
/// holds the preconditions that are already known. The verdict is "unknown" if
/// only preconditions help that a public function may not have (harness/ParameterConventions.h).
int checkQuery(const CheckRequest &Request, const CheckOptions &W,
               Limits Within, const TemporaryDirectory &Dir,
               InstrumentedProgram &P, Verdict &V);

} // namespace transver

#endif
