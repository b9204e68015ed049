//===- Coverage.h - Which goals a test suite executes -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The program is instrumented with a call at each goal, compiled, and run with
// each test. A test is a list of inputs: a file for replay (docs/check.md), or
// a test case of Test-Comp (XML).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHAIN_COVERAGE_H
#define TRANSVER_DRIVER_CHAIN_COVERAGE_H

#include "driver/adapters/Engine.h"
#include "driver/support/Process.h"
#include "driver/support/Request.h"
#include "shared/Findings.h"

namespace transver {

/// Appends the path \p Named to \p Found or, if it is a directory, the sorted
/// paths of all files below it. Returns false after reporting an error.
bool findTestFiles(llvm::StringRef Named, std::vector<std::string> &Found);

/// Runs the program on each test and records in \p Found which goals of the
/// property \p Goals were reached. Returns false after reporting an error.
bool findByTests(const CheckRequest &Request, llvm::StringRef Goals,
                 llvm::ArrayRef<std::string> Tests,
                 const TemporaryDirectory &Dir, Limits Within, Findings &Found);

/// Like findByTests(), for the libFuzzer corpus directories \p Corpora.
bool findByCorpus(const CheckRequest &Request, llvm::StringRef Goals,
                  llvm::ArrayRef<std::string> Corpora,
                  const TemporaryDirectory &Dir, Limits Within,
                  Findings &Found);

} // namespace transver

#endif
