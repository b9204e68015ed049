//===- Relevance.h - The statements that the checks depend on ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Computes a backward slice (Weiser, 1981) from the calls of reach_error(), as the
// least solution of rules such as these:
//
//   - A kept read makes its variable, or the targets of its pointer, relevant.
//   - A write to something relevant is kept if a check may follow it. If it is
//     visible outside its function, the calls of that function are kept too.
//   - A kept statement keeps the branches and jumps that it is control dependent
//     on (StatementGraph.h).
//   - A kept call needs the arguments of the relevant parameters.
//
// Data dependence is insensitive to flow, fields and context, and is thus
// over-approximated. As in Symbiotic (Chalupa and Strejcek, 2019), calls that end
// the execution are kept, but irrelevant loops are not. So in this *exact* slice
// an error is reachable if it is in the program, and conversely unless a removed
// loop or library call does not return.
//
// An *abstract* slice keeps only numeric variables whose address is not taken, and
// follows conditions only up to a given distance from the checks. All other values
// are nondeterministic, so it has further executions: its proofs carry over to the
// program, but its alarms do not. (Compare the value slices of Kumar, Sanyal and
// Khedker, 2015.) For globals the distance is shorter.
//
// Both assume that the program has no undefined behavior before the error, and
// that assembly code affects only its operands and exposed memory.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_SLICE_RELEVANCE_H
#define TRANSVER_PASSES_SLICE_RELEVANCE_H

#include "passes/slice/Implications.h"
#include "passes/slice/Program.h"
#include "support/options/Options.h"

namespace transver::slice {

class Relevance {
public:
  /// Computes the slice that the `slice-` options in \p Opts describe.
  Relevance(Program &P, const Options &Opts);

  /// Returns true if the slice executes \p S, which is a branch, a jump, a
  /// write, a call or assembly code. Its operands are kept independently.
  bool keeps(const clang::Stmt *S) const { return holds(S, Kept); }
  /// Returns true if \p V has the same value in the slice as in the program.
  bool keeps(const clang::VarDecl *V) const {
    return holds(V->getCanonicalDecl(), Value);
  }
  bool keepsInitializer(const clang::VarDecl *V) const {
    return holds(V, Kept);
  }
  bool keepsArraySizes(const clang::VarDecl *V) const { return holds(V, Used); }
  bool keepsResult(const clang::FunctionDecl *Definition) const {
    return holds(Definition, Value);
  }
  /// Returns true if the checks depend on the side effects of \p Definition.
  bool keepsEffects(const clang::FunctionDecl *Definition) const {
    return holds(Definition, Effects);
  }
  bool keepsArgument(const clang::Expr *Argument) const {
    return holds(Argument, Value);
  }

private:
  friend class RuleBuilder;

  /// What a fact says about its subject.
  enum Aspect : unsigned {
    Kept,
    Value,        ///< Its content or result is needed.
    Used,         ///< The variable is named, or the function is called.
    Effects,      ///< All calls of the function are needed.
    VarArgs,      ///< The variadic arguments of the function are needed.
    HasCheck,     ///< A call of the function may execute a check.
    PrecedesCheck ///< A check may follow the step, or the function's return.
  };
  using Key = std::pair<const void *, unsigned>;

  bool holds(const void *Subject, Aspect A) const {
    return Solution.test(Facts.lookup({Subject, A}));
  }

  llvm::DenseMap<Key, Implications::Fact> Facts;
  llvm::BitVector Solution;
};

} // namespace transver::slice

#endif
