//===- Rewrites.h - Making implicit behavior explicit -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Before the library models are linked, each of these rewrites turns into code
// something that a compiler, the hardware or the system would contribute. It
// records edits of the unit's tokens, and adds the helpers that they call.
// frontend/ClosedProgram.cpp selects and orders the rewrites.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_REWRITES_H
#define TRANSVER_PASSES_LINK_REWRITES_H

#include "passes/link/UnitText.h"
#include "shared/code/Fixed.h"
#include "support/ModelSource.h"

namespace transver {

/// Instantiates the section \p Part of added.c with \p Substitutions.
/// Every line of the result ends with a newline.
inline Code added(llvm::StringRef Part,
                  llvm::ArrayRef<c::Substitution> Substitutions = {}) {
  static constexpr c::Fixed Text{
#include "transver/added.inc"
  };
  return c::statements("$0\n", c::list(Text.lines(Part, Substitutions), "\n"));
}

/// The input and output of a rewrite.
struct RewrittenUnit {
  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  UnitText &Program;   ///< Receives the edits.
  std::string &Before; ///< The source that must precede the unit.

  TokenRange rangeOf(const clang::Stmt &S) const {
    return Tokens.rangeOf(S.getSourceRange());
  }
  Code tokensOf(const clang::Stmt &S) const { return c::tokens(rangeOf(S)); }
  /// Of two edits of the same tokens, the inner one must come first.
  void replace(TokenRange Range, const Code &New) {
    Program.Rewritten.emplace_back(Range, New);
  }
  void replace(const clang::Stmt &S, const Code &New) {
    replace(rangeOf(S), New);
  }
  /// Adds the section \p Part of added.c, as the model file \p File.
  void addHelper(const llvm::Twine &File, llvm::StringRef Part,
                 llvm::ArrayRef<c::Substitution> Substitutions = {}) {
    Before +=
        c::paste({modelLineMarker(File), added(Part, Substitutions)}).str();
  }
};

/// Initializes the arithmetic variables that Clang's -Wuninitialized analysis
/// reports. Each calls its own helper, under the line marker `<models>/=NAME`
/// (UninitializedInputs.cpp).
void initializeWithInputs(RewrittenUnit &Unit);
/// Redirects the uses of abort() to wrappers (Aborts.cpp). A wrapper fails an
/// assertion only if \p IsAssertion. If \p MayGiveUp, it is also a way out
/// (AllocationFailures.h). With \p IncludesTraps, __builtin_trap() counts as abort().
void redirectAborts(RewrittenUnit &Unit, bool IsAssertion, bool MayGiveUp,
                    bool IncludesTraps);
/// Redirects each call of a `__builtin_` alias to the library function, which
/// is declared if necessary (BuiltinAliases.cpp).
void redirectBuiltinAliases(RewrittenUnit &Unit);
/// Makes the memory accesses of builtins visible to automata (BuiltinAccesses.cpp).
void exposeBuiltinAccesses(RewrittenUnit &Unit);
/// Spells out what verifiers would not know of the target: the values of
/// characters above 127 and, on bare metal, the sizes of enums (Hardware.cpp).
void spellOutDataModel(RewrittenUnit &Unit);
/// Adds the environment of firmware (Hardware.cpp). If \p HasBounds, a volatile
/// read that cannot become an input is marked as a model limit.
void modelHardware(RewrittenUnit &Unit, bool HasBounds);
/// Makes cleanup calls explicit (Cleanups.cpp). A function is left unchanged if
/// that cannot be done exactly, for example because a name that a call needs is
/// shadowed, or because the scope is a statement expression.
void lowerCleanups(RewrittenUnit &Unit);
/// Replaces products in loop conditions by ghosts (StrengthReduction.cpp).
void reduceStrength(RewrittenUnit &Unit);

} // namespace transver

#endif
