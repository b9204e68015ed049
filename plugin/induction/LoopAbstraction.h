//===- LoopAbstraction.h - The sketch of a program --------------*- C++ -*-===//
//
// Each cycle of the program is cut at one place: the head of a loop, a label that
// `goto` leads back to, the entry of a function that calls itself. There the text
// gets holes (sketch/Sketch.h), which sketch/Fill.h fills so that one round speaks
// for all. That is right only if the round begins with any value in all that the
// loop may change (analysis/effects/LoopModSet.h), and if nothing else is read (Values.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_INDUCTION_LOOPABSTRACTION_H
#define TRANSVER_INDUCTION_LOOPABSTRACTION_H

#include "Options.h"
#include "sketch/Fill.h"
#include "source/Edits.h"
#include "clang/AST/ASTContext.h"

namespace transver {

struct OneRoundResult {
  bool Good = true; ///< else an error has been reported
  std::vector<std::string> Prologue;
  Sketch Holes; ///< but for its text
};

/// Writes the holes of each loop and recursion of the program.
OneRoundResult writeOneRound(clang::ASTContext &Context,
                             const TokenBuffer &Tokens, const Options &Opts,
                             EditSet &Edits);

/// The claims of a text for any verifier: the first guess of each place.
Filling givenClaims(const Sketch &K);

/// What such a text claims, and what its answers mean, as JSON.
std::string reportClaims(const Sketch &K, const Filling &With,
                         llvm::StringRef InputName);

} // namespace transver

#endif
