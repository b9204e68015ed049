//===- Publish.h - The outputs of a checking command ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_CHECK_PUBLISH_H
#define TRANSVER_DRIVER_CHECK_PUBLISH_H

#include "driver/portfolio/Verdict.h"
#include "driver/report/Text.h"

namespace transver {

/// Returns which of several checked SV-COMP formulas \p V violates. Returns an
/// empty string if that is unknown, or if there is only one formula.
std::string violatedFormula(const InstrumentedProgram &P, const Verdict &V);

/// Writes the files of --witness, or prints why \p V has no witness. Returns
/// false if a file cannot be written.
bool writeWitnesses(const CheckRequest &Request, const InstrumentedProgram &P,
                    const Verdict &V);

/// Reports an error and returns false if a requested report cannot be written.
bool checkOutputPaths(const CheckRequest &Request);

/// Prints \p V, and produces what requires its program \p P: the page, the test
/// and the witnesses. Returns false after reporting an error.
bool publish(const CheckRequest &Request, const InstrumentedProgram &P,
             const TemporaryDirectory &Dir, Verdict &V);

/// Returns the program or function of \p Request, without results.
TargetResult targetOf(const CheckRequest &Request);

/// Publishes and reports a command's only verdict. Returns the exit status.
int reportResult(const CheckRequest &Request, const InstrumentedProgram &P,
                 const TemporaryDirectory &Dir, Verdict V);

} // namespace transver

#endif
