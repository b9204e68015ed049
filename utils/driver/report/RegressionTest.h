//===- RegressionTest.h - A violation as a test of its own ------*- C++ -*-===//
//
// `check --write-test FILE` makes a C file of a violation: it includes the program,
// gives it the inputs of the run, and so ends with a sanitizer's report, a failed
// assertion or a time-out as long as the fault is there. It needs a compiler only.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPORT_REGRESSIONTEST_H
#define TRANSVER_DRIVER_REPORT_REGRESSIONTEST_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// File as an `#include` in the folder of Test names it.
std::string includeFrom(llvm::StringRef Test, llvm::StringRef File);

/// Writes the test for the violation V of P to the file Path. It was tried: where it
/// does not fail, nothing is written, and the reason is told. False if that is an
/// error.
bool writeTest(const Arguments &Args, const InstrumentedProgram &P,
               const TemporaryFolder &Folder, llvm::StringRef Path,
               const Verdict &V);

} // namespace transver

#endif
