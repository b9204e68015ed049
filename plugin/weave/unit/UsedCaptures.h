//===- UsedCaptures.h - What a transition asks for -------------*- C++ -*-===//
//
// Which parts of the matched operation the actions of a transition mention:
// only what is mentioned has to be held, or passed to a helper.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_USEDCAPTURES_H
#define TRANSVER_WEAVE_UNIT_USEDCAPTURES_H

#include "automaton/Automaton.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringRef.h"

namespace transver {

/// The captures whose values the actions of T ask for. FITS asks for the
/// operands of the operation, what is of a type for none.
struct UsedCaptures {
  llvm::SmallVector<unsigned, 2> Numbers;
  llvm::SmallVector<unsigned, 2> Assumed; ///< those of them in an ASSUME
  /// Those that are read, and those of which ADDRESS or its like is asked.
  llvm::SmallVector<unsigned, 2> Read, Located;
  bool Fits = false;
};
UsedCaptures capturesOf(const Transition &T);

/// Whether all that T does is to TELL.
bool onlyTells(const Transition &T);

} // namespace transver

#endif
