//===- Describe.h - Explaining a result in source terms ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_HANGS_REPORT_DESCRIBE_H
#define TRANSVER_HANGS_REPORT_DESCRIBE_H

#include "hangs/analysis/Loop.h"
#include "hangs/analysis/Recursion.h"

namespace transver::hangs {

struct Description {
  std::string Location; ///< "FILE:LINE:COLUMN".
  std::string Message;  ///< One line, without a newline.
  std::string Details;  ///< Indented lines.
};

/// Emulates some iterations again, to list their branches and variables.
/// \p Location is that of HangLoop.
Description describeLoop(Machine &M, const LoopResult &Result,
                         llvm::StringRef Location);
Description describeRecursion(Machine &M, const RecursionResult &Result);
/// Describes the loop or recursion in which an interrupted thread is.
Description describeSample(Machine &M);

} // namespace transver::hangs

#endif
