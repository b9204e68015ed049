//===- Invariant.h - Loop invariants found by an engine ---------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_ENGINES_INVARIANT_H
#define TRANSVER_DRIVER_ENGINES_INVARIANT_H

#include "shared/Reported.h"

namespace transver {

/// What holds whenever control reaches the head of a loop.
struct Invariant {
  std::string File;
  unsigned Line = 0, Column = 0; ///< of the loop's first word; 0: not known
  std::string Function;          ///< empty if it is not known
  /// A C expression, in which `\at(x, AnyPrev)` is x at any earlier visit.
  std::string Value;
  bool isTransition() const { return llvm::StringRef(Value).contains("\\at"); }
};

/// What a report, or the analysis of shapes, says of each loop by itself:
/// why it ends, or what holds.
std::vector<Invariant> invariantsIn(llvm::ArrayRef<reported::Loop> Loops,
                                    bool OfEnd);

} // namespace transver

#endif
