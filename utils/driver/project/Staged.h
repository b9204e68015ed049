//===- Staged.h - The project before and after the next commit --*- C++ -*-===//
//
// `check --staged` judges what git is about to commit, which need not be what is
// in the work tree. So the sources of the index, and those of HEAD, are written
// into a folder each. All else of the work tree (generated headers, the build,
// submodules) is there by links, and the flags of the build lead into the copy.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_STAGED_H
#define TRANSVER_DRIVER_PROJECT_STAGED_H

#include "driver/support/Arguments.h"

namespace transver {

/// Checks the functions that the next commit changes, prints what is new, and returns
/// the exit status.
int checkStaged(const Arguments &Args);

} // namespace transver

#endif
