//===- Invariant.h - Loop invariants found by an engine ---------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_ENGINES_INVARIANT_H
#define TRANSVER_DRIVER_ENGINES_INVARIANT_H

#include "shared/Reported.h"

namespace transver {

/// A condition that holds whenever control reaches the head of a loop.
struct Invariant {
  std::string File;
  /// The position of the loop's keyword; 0 if unknown.
  unsigned Line = 0, Column = 0;
  std::string Function; ///< The enclosing function; empty if unknown.
  /// A C expression, in which `\at(x, AnyPrev)` is x at any earlier visit.
  std::string Value;
  bool isTransition() const { return llvm::StringRef(Value).contains("\\at"); }
};

/// Returns the invariants of \p Loops. With \p OfEnd, returns their transition
/// invariants and the supporting invariants instead.
std::vector<Invariant> invariantsIn(llvm::ArrayRef<reported::Loop> Loops,
                                    bool OfEnd);

} // namespace transver

#endif
