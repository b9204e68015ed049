//===- Staged.h - Checking the changes staged in git ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `check --staged` checks git's index, which may differ from the work tree. It runs
// in a hook, so it finds the build by itself, and only a new violation fails it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUNCTIONS_STAGED_H
#define TRANSVER_DRIVER_FUNCTIONS_STAGED_H

#include "driver/check/ListedUnit.h"

namespace transver {

/// Checks the functions that the staged changes affect and prints new findings.
/// Returns the exit status.
int checkStaged(CheckRequest Request);

/// Prints the results \p All, and why the files in \p Unlisted have none. Returns
/// the exit status.
int reportStaged(const CheckRequest &Request, const Project &P,
                 llvm::ArrayRef<CheckedFunction> All,
                 llvm::ArrayRef<TargetResult> Unlisted);

} // namespace transver

#endif
