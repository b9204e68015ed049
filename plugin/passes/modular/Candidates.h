//===- Candidates.h - Guessing and reading clauses --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Candidates come from templates over a function's places and comparisons, and from
// the user. None is trusted: the output asserts each one that it assumes. A measure
// is an unsigned integer, so any measure that decreases is a ranking function.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_MODULAR_CANDIDATES_H
#define TRANSVER_PASSES_MODULAR_CANDIDATES_H

#include "passes/modular/Program.h"
#include "support/options/Options.h"
#include "support/source/TokenBuffer.h"

namespace transver::modular {

/// Adds candidates to the loops of the sliced function \p F, and to its contract.
void guessClauses(Program &P, Function &F);
/// Gives the functions of a recursion the same list of measures.
void guessRecursionMeasures(llvm::ArrayRef<Function *> Component);

/// Reads the user's clauses: ACSL comments, CBMC's loop contracts, stated
/// preconditions, and the options.
class Annotations {
public:
  Annotations(const Options &Opts, const TokenBuffer &Tokens,
              clang::ASTContext &Context);

  /// Replaces the clauses of \p F, which is lowered but not yet sliced, by the user's.
  void addTo(Function &F);
  /// Reports the clauses that cannot be used. Returns false if one is an option.
  bool report() const;

private:
  struct Given {
    bool IsMeasure;
    std::string Text;
    clang::SourceLocation At;
  };
  std::vector<Given> findInComments(clang::SourceLocation Loop) const;
  std::vector<Given> findInContract(const clang::Stmt &Loop) const;
  /// Returns an error message, or an empty string.
  std::string add(Function &F, Cycle *To, const Given &G, Clause::Source From);
  void addOptions(Function &F, Cycle &To);

  const Options &Opts;
  const TokenBuffer &Tokens;
  clang::ASTContext &Context;
  std::map<clang::SourceLocation, std::string> Ignored;
  /// For each of Options::Candidates, why it is invalid, and whether it is used.
  std::vector<std::pair<std::string, bool>> Outcomes;
};

/// Translates the expression \p Text over the places of \p F, preferring those that
/// \p Loop can see. As in ACSL, integers below 64 bits do not overflow.
llvm::Expected<Clause> translateClause(llvm::StringRef Text, bool IsMeasure,
                                       const Function &F, const Cycle *Loop,
                                       const clang::Preprocessor &PP);

} // namespace transver::modular

#endif
