//===- NextStep.h - Advice for unknown results ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_REPORT_NEXTSTEP_H
#define TRANSVER_DRIVER_REPORT_NEXTSTEP_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// Returns the step that is most likely to decide \p V, the unknown verdict for
/// some properties of \p P.
std::string suggestNextStep(const CheckRequest &Request,
                            const InstrumentedProgram &P, const Verdict &V);

/// Likewise for the function \p F of a library or project.
std::string suggestNextStep(const TargetResult &F);

} // namespace transver

#endif
