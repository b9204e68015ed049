//===- PrintVerdict.h - A verdict as text, JSON or HTML ---------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_REPORT_PRINTVERDICT_H
#define TRANSVER_DRIVER_REPORT_PRINTVERDICT_H

#include "driver/portfolio/Verdict.h"
#include "driver/support/Files.h"

namespace transver {

/// Writes \p V as attributes of the current JSON object.
void printAttributes(const Verdict &V, llvm::json::OStream &JSON);

/// Writes the HTML report V.ReportFile. Returns false after reporting an error.
bool writeReport(const Arguments &Args, const InstrumentedProgram &P,
                 const TemporaryDirectory &Dir, const Verdict &V);

/// Prints \p V as text.
void printVerdict(const Verdict &V, llvm::raw_ostream &OS);

/// Prints the verdict \p V and writes it to the file given by `--json`, if any.
/// Returns false after reporting an error.
bool printResult(const Arguments &Args, const Verdict &V);

} // namespace transver

#endif
