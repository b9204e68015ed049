//===- CandidateBugs.h - Inadmissible preconditions -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A public function that needs an inadmissible precondition is not proved. The
// precondition is reported as a candidate bug (docs/how-to/libraries.md).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CHECK_CANDIDATEBUGS_H
#define TRANSVER_DRIVER_CHECK_CANDIDATEBUGS_H

#include "driver/result/Result.h"
#include "driver/support/Request.h"
#include <optional>

namespace transver {

/// Returns the candidate preconditions that the portfolio may assume for the
/// function of `--entry`, or std::nullopt if it may assume any.
std::optional<std::vector<std::string>>
findAdmissibleCandidates(const CheckRequest &Request);

/// Returns the message that \p Failure occurs unless \p Condition holds.
Remark describeCandidateBug(llvm::StringRef Condition, Remark Failure);

} // namespace transver

#endif
