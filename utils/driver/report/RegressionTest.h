//===- RegressionTest.h - Regression tests from violations ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `check --write-test FILE` writes a C file that includes the program and
// supplies the counterexample's inputs. Until the bug is fixed, the test ends
// in a sanitizer report, a failed assertion or a timeout. It requires only a
// compiler.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_REPORT_REGRESSIONTEST_H
#define TRANSVER_DRIVER_REPORT_REGRESSIONTEST_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// Writes a regression test for the violation \p V to \p Path. The test is run
/// first; if it does not fail, no file is written and the reason is printed.
/// Returns false on an I/O error.
bool writeTest(const CheckRequest &Request, const InstrumentedProgram &P,
               const TemporaryDirectory &Dir, llvm::StringRef Path,
               const Verdict &V);

} // namespace transver

#endif
