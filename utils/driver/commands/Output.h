//===- Output.h - The outputs of a checking command -------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_COMMANDS_OUTPUT_H
#define TRANSVER_DRIVER_COMMANDS_OUTPUT_H

#include "driver/report/PrintVerdict.h"

namespace transver {

/// Returns which of several checked SV-COMP formulas \p V violates. Returns an
/// empty string if that is unknown, or if there is only one formula.
std::string violatedFormula(const InstrumentedProgram &P, const Verdict &V);

/// Writes the files of --witness, or prints why \p V has no witness. Returns
/// false if a file cannot be written.
bool writeWitnesses(const Arguments &Args, const InstrumentedProgram &P,
                    const Verdict &V);

/// Prints the verdict \p V and writes the output files that \p Args requests.
/// Returns the exit status.
int reportResult(const Arguments &Args, const InstrumentedProgram &P,
                 const TemporaryDirectory &Dir, const Verdict &V);

} // namespace transver

#endif
