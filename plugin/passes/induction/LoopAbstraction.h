//===- LoopAbstraction.h - Loop abstraction for induction -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Cuts every cycle of the program at a cut point: a loop head, the target of a
// backward `goto`, or the entry of a recursive function. The result is a sketch
// (shared/sketch/Sketch.h) with holes at the cut points. shared/sketch/Fill.h
// fills them with invariants and ranking functions, so that checking one
// arbitrary iteration proves all of them by induction.
//
// This is sound because each iteration starts by havocking all tracked objects
// that the loop may modify (analysis/effects/LoopModSet.h), and untracked
// objects are never read (Havoc.h). Threads, exit handlers, `setjmp`, inline
// assembly and computed gotos are unsupported.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_INDUCTION_LOOPABSTRACTION_H
#define TRANSVER_PASSES_INDUCTION_LOOPABSTRACTION_H

#include "shared/sketch/Fill.h"
#include "support/options/Options.h"
#include "support/source/Edits.h"
#include "clang/AST/ASTContext.h"

namespace transver {

/// What abstractLoops() produces in addition to the token edits.
struct LoopAbstractionResult {
  bool Good = true; ///< False if an error was reported.
  std::vector<std::string> Prologue;
  /// The description of the placeholders; the caller adds the program text.
  Sketch Holes;
};

/// Adds to \p Edits the edits that abstract the program and insert placeholders
/// for invariants and ranking functions into each loop and recursive function.
/// If the program is unsupported, Sketch::Refused in the result gives the
/// reason.
LoopAbstractionResult abstractLoops(clang::ASTContext &Context,
                                    const TokenBuffer &Tokens,
                                    const Options &Opts, EditSet &Edits);

/// Returns the contents of the placeholders in \p K for a generic verifier: the
/// first candidate invariant and ranking function of each cut point.
Filling getDefaultFilling(const Sketch &K);

/// Returns a JSON report that lists the invariants and ranking functions in
/// \p With, and explains what a verifier's verdict on the resulting program
/// means.
std::string reportClaims(const Sketch &K, const Filling &With,
                         llvm::StringRef InputName);

} // namespace transver

#endif
