//===- Output.h - The outputs of a checking command -------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_COMMANDS_OUTPUT_H
#define TRANSVER_DRIVER_COMMANDS_OUTPUT_H

#include "driver/report/PrintVerdict.h"

namespace transver {

/// Writes the files of --witness, or says why V has none; false if one cannot
/// be written.
bool writeWitnesses(const Arguments &Args, const InstrumentedProgram &P, const Verdict &V);

/// Prints V, and writes the files that are asked for; the exit status.
int reportResult(const Arguments &Args, const InstrumentedProgram &P,
         const TemporaryFolder &Folder, const Verdict &V);

} // namespace transver

#endif
