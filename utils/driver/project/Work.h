//===- Work.h - A project's functions, for many machines --------*- C++ -*-===//
//
// `check -p build --write-work DIR` checks nothing. It writes a unit of work for each
// function, which names the files that the function can come to and needs no other unit:
//
//   transver check DIR/NAME.work    checks it, and leaves DIR/NAME.answer
//   transver check DIR              tells all answers that are there as one summary
//
// DIR also gets a Makefile and a definition for BenchExec that run the units.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_WORK_H
#define TRANSVER_DRIVER_PROJECT_WORK_H

#include "driver/project/Functions.h"

namespace transver {

/// Writes the units of work for All, which Args ask about; returns the exit status.
int writeWork(const Arguments &Args, const std::deque<ListedUnit> &Units,
              llvm::ArrayRef<CheckedFunction> All);

/// Whether Path is a unit of work, or a folder that writeWork has filled.
bool isWork(llvm::StringRef Path);

/// Does or sums up the work that Args name; returns the exit status.
int checkWork(const Arguments &Args);

} // namespace transver

#endif
