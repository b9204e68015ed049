//===- Changed.h - The functions that a change affects ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_FUNCTIONS_CHANGED_H
#define TRANSVER_DRIVER_FUNCTIONS_CHANGED_H

#include "driver/check/ListedUnit.h"
#include "driver/functions/FunctionEngines.h"
#include "driver/fuzzing/LineCoverage.h"

namespace transver {

/// Sets IsEdited and IsAffected, and takes the unaffected functions from the
/// provers. A change outside any function affects the units that read its file. A
/// function counts as a caller if its source text mentions the callee's name.
/// A file that no unit reads affects everything, unless it is a test or a document.
void markAffected(llvm::MutableArrayRef<CheckedFunction> All, const Project &P,
                  const Change &Reviewed);

/// Returns true if the relative \p Path is documentation or a hidden file.
bool isDocument(llvm::StringRef Path);

/// Makes a prover's violation unknown if the same function, possibly renamed, has
/// one on a line with the same text in the base commit. Returns false after an
/// error.
bool excuseOldViolations(FunctionQuery &Query);

/// Prints which of the changed lines in \p All are proved, executed or neither.
/// Returns the number of the last kind.
size_t printChangedLines(const Change &Reviewed,
                         llvm::ArrayRef<CheckedFunction> All,
                         const LineCoverage &Coverage);

} // namespace transver

#endif
