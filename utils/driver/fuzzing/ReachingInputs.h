//===- ReachingInputs.h - The inputs that reach each function ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A kept corpus can take longer to run than a pull request has. So a campaign records
// which inputs were the first to reach the blocks of each function, and a later one
// starts with those of the changed functions. Functions are identified by name.
//
// The index is the file CORPUS-index, with lines `FUNCTION INPUT`. It is only a hint:
// an input that has left the corpus is skipped, and errors are ignored.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_REACHINGINPUTS_H
#define TRANSVER_DRIVER_FUZZING_REACHINGINPUTS_H

#include "driver/fuzzing/LineCoverage.h"

namespace transver {

/// Adds the inputs that State.FirstInput names, which the workers have written to
/// \p Dir, to \p Corpus and its index.
void keepReachingInputs(const BlockLines &Blocks, const CampaignState &State,
                        llvm::StringRef Dir, const std::string &Corpus);

/// Copies to \p Dir the inputs of \p Corpus that have reached the functions which
/// State.Proximity marks as changed.
void copyReachingInputs(const BlockLines &Blocks, const CampaignState &State,
                        const std::string &Corpus, llvm::StringRef Dir);

} // namespace transver

#endif
