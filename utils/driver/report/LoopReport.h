//===- LoopReport.h - The results of loops ----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_REPORT_LOOPREPORT_H
#define TRANSVER_DRIVER_REPORT_LOOPREPORT_H

#include "driver/result/Result.h"

namespace transver {

struct ListedLoop {
  const TargetResult *Function;
  const LoopResult *Loop;
};
/// Returns the loops of \p All, the most suspicious first. A loop that is compiled
/// several times is listed once, with its worst result.
std::vector<ListedLoop> rankLoops(llvm::ArrayRef<TargetResult> All);

inline Remark remarkOf(const LoopNote &Note) {
  return {{Note.File, "", Note.Line}, Note.Column, Note.Text};
}

/// Returns a sentence with the outcome of \p L and its reason.
std::string describeLoop(const LoopResult &L);
/// Returns the line with the number of loops for each outcome.
std::string countLoops(llvm::ArrayRef<ListedLoop> Loops);

/// Returns the first few \p Loops that may hang.
std::vector<ListedLoop> mostSuspicious(llvm::ArrayRef<ListedLoop> Loops);
/// Prints the first few \p Loops that may hang, or with \p IsComplete all loops, and the
/// warnings about annotations.
void printLoops(llvm::ArrayRef<ListedLoop> Loops, bool IsComplete);
/// Prints the unknown loop \p L, which was proved in the commit \p Base.
void printLostProof(const LoopResult &L, llvm::StringRef Base);

/// Returns \p L for `--json`.
llvm::json::Object asJSON(const LoopResult &L);
/// Returns \p L as a row of the HTML overview.
llvm::json::Object asRow(const ListedLoop &L);

} // namespace transver

#endif
