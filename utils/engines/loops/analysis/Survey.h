//===- Survey.h - The termination of all functions of a project -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Loops are proved in small batches, each in a forked process. That contains
// crashes, frees the terms, and makes the results independent of the number of jobs.
// A function terminates if its loops and its callees do.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_SURVEY_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_SURVEY_H

#include "driver/result/LoopProtocol.h"

namespace transver::loops {

/// Answers \p Request. Temporary files get names that start with \p Scratch. Fails
/// if a unit cannot be read.
llvm::Expected<std::vector<FunctionTermination>>
surveyLoops(const LoopRequest &Request, const std::string &Scratch);

} // namespace transver::loops

#endif
