//===- WriteSummary.h - What a function of another unit writes --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The step of a loop is often in another file:
//
//   while (next_token(&lexer) != END) ...
//
// A repeated state of the caller means a hang only if the callee has no hidden
// state. The callee's unit can tell. A function has a *summary* if it only writes
// its own variables, globals that it names, and the one object that each
// parameter points to. It may read anything. It neither allocates, nor calls a
// function with unknown effects, such as one of a third unit.
//
// The analysis is syntactic, and misses a write through a copy of a parameter.
// weave/ghost/Summaries.h passes the result between the units.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_SHADOW_WRITESUMMARY_H
#define TRANSVER_WEAVE_SHADOW_WRITESUMMARY_H

#include "analysis/effects/ModRef.h"
#include <map>

namespace transver {

/// The most scalars that a saved object may have if it is compared without a loop.
constexpr unsigned MaxCopiedScalars = 256;
/// A summary covers this many parameters.
constexpr unsigned MaxSummarizedParameters = 8;

struct WriteSummary {
  unsigned Parameters =
      0; ///< Bit I is set if the target of parameter I may be written.
  llvm::SmallSetVector<const clang::VarDecl *, 2> Globals;
};

/// Returns true if an object of type \p T can be assigned and compared at file scope.
bool isSmallValue(clang::QualType T, const clang::ASTContext &Context);

class WriteSummaries {
public:
  explicit WriteSummaries(const UnitEffects &Effects) : Effects(Effects) {}

  /// Returns the summary of function \p I, or null.
  const WriteSummary *of(unsigned I);

private:
  bool addFunction(unsigned I, WriteSummary &Into);
  bool addCall(unsigned I, const clang::CallExpr &Call, WriteSummary &Into);
  /// These add a write of \p LValue, or of the object that \p Pointer points to, in function \p I.
  bool addObject(unsigned I, const clang::Expr *LValue,
                 WriteSummary &Into) const;
  bool addTarget(unsigned I, const clang::Expr *Pointer,
                 WriteSummary &Into) const;

  const UnitEffects &Effects;
  std::map<unsigned, std::optional<WriteSummary>> Known;
};

} // namespace transver

#endif
