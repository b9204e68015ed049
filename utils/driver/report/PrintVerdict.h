//===- PrintVerdict.h - A verdict as text, JSON or HTML ---------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_REPORT_PRINTVERDICT_H
#define TRANSVER_DRIVER_REPORT_PRINTVERDICT_H

#include "driver/portfolio/Verdict.h"
#include "driver/support/Files.h"

namespace transver {

/// The attributes of V in an object of JSON.
void printAttributes(const Verdict &V, llvm::json::OStream &JSON);

/// Writes the page V.ReportFile; reports why not, and returns false.
bool writeReport(const Arguments &Args, const InstrumentedProgram &P,
                 const TemporaryFolder &Folder, const Verdict &V);

/// Prints V for a person.
void printVerdict(const Verdict &V, llvm::raw_ostream &OS);

/// Prints V, and writes it as JSON if that is asked for; false after an error.
bool printResult(const Arguments &Args, const Verdict &V);

} // namespace transver

#endif
