//===- CandidateBugs.h - Inadmissible preconditions -------------*- C++ -*-===//
//
// A public function that needs an inadmissible precondition is not proved. The
// precondition is reported as a candidate bug (docs/how-to/libraries.md).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_CANDIDATEBUGS_H
#define TRANSVER_DRIVER_PROJECT_CANDIDATEBUGS_H

#include "driver/support/Arguments.h"
#include <optional>

namespace transver {

/// Returns false after reporting an invalid value of `--preconditions`.
bool checkPreconditionsOption(const Arguments &Args);

/// Returns true for `--preconditions any`.
bool allowsAnyPrecondition(const Arguments &Args);

/// Returns the candidate preconditions that the portfolio may assume for the
/// function of `--entry`, or std::nullopt if it may assume any.
std::optional<std::vector<std::string>>
findAdmissibleCandidates(const Arguments &Args);

/// Returns the message that \p Failure occurs unless \p Condition holds. If
/// Failure starts with a location, so does the message.
std::string describeCandidateBug(llvm::StringRef Condition,
                                 llvm::StringRef Failure);

/// Returns the note of a portfolio verdict for describeCandidateBug()'s \p
/// Message.
std::string makeCandidateBugNote(llvm::StringRef Message);

/// The inverse of makeCandidateBugNote(). Returns an empty string if \p Notes
/// report no candidate bug.
std::string findCandidateBug(llvm::ArrayRef<std::string> Notes);

} // namespace transver

#endif
