//===- Work.h - Distributing a project over machines ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `check -p build --write-work DIR` writes one self-contained unit of work per
// translation unit, which lists the files that its functions can reach:
//
//   transver check DIR/NAME.work  checks it and writes DIR/NAME.answer
//   transver check DIR            summarizes the available answers
//   transver check DIR --slurm    first runs the other units as a job array
//
// DIR also receives a Makefile and a BenchExec definition that run the units.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_WORK_H
#define TRANSVER_DRIVER_FUNCTIONS_WORK_H

#include "driver/functions/Functions.h"

namespace transver {

/// Writes one work unit for each unit of \p All to the directory given by
/// --write-work. Returns the exit status.
int writeWork(const CheckRequest &Request, const std::deque<ListedUnit> &Units,
              llvm::ArrayRef<CheckedFunction> All);

/// Returns true if \p Path is a unit of work or a directory from writeWork().
bool isWork(llvm::StringRef Path);

/// Checks a unit of work or summarizes a directory. Returns the exit status.
int checkWork(const CheckRequest &Request);

} // namespace transver

#endif
