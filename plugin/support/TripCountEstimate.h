//===- TripCountEstimate.h - How often loops are likely to go round -*- C++ -*-===//
//
// `for (i = 0; i < 256; i++)` takes 256 rounds, and `while (n) n /= 10;` no more than
// an int has digits. A bounded model checker that is told so unwinds the loop once
// as far as it needs, and not further and further until a bound suffices. It makes
// sure of it by itself, so this is a hint: what bodies do to the condition besides,
// and in which order functions run, is not looked at.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_TRIPCOUNTESTIMATE_H
#define TRANSVER_SUPPORT_TRIPCOUNTESTIMATE_H

#include "clang/AST/ASTContext.h"
#include <cstdint>
#include <vector>

namespace transver {

struct TripCount {
  const clang::FunctionDecl *Function;
  clang::SourceLocation Where; ///< its keyword; of a `do`, its `while`
  uint64_t Rounds;
  /// The same, for all rounds of the loops around it.
  uint64_t Altogether;
  bool HasConstantLimit; ///< and none that a variable is likely to hold
};

/// The loops of the unit whose numbers are known, in the order of the text.
std::vector<TripCount> estimateTripCounts(const clang::ASTContext &Unit);

} // namespace transver

#endif
