//===- Staged.h - Checking the changes staged in git ------------*- C++ -*-===//
//
// `check --staged` checks git's index, which may differ from the work tree. The
// sources of the index and of HEAD are each copied to a directory. Everything
// else (generated headers, the build, submodules) is symlinked, and the build's
// flags are redirected to the copy.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHECK_STAGED_H
#define TRANSVER_DRIVER_CHECK_STAGED_H

#include "driver/support/Request.h"

namespace transver {

/// Checks the functions that the staged changes affect and prints new findings.
/// Returns the exit status.
int checkStaged(const CheckRequest &Request);

} // namespace transver

#endif
