//===- Printer.h - Writing the functions as C -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_PASSES_MODULAR_PRINTER_H
#define TRANSVER_PASSES_MODULAR_PRINTER_H

#include "passes/modular/Program.h"

namespace transver::modular {

/// The candidates that a request to the search contains (shared/sketch/ClauseProtocol.h).
struct Round {
  llvm::SetVector<const Function *> Checked;
  llvm::DenseSet<const Cycle *> Measured, WithInvariants;
  /// Subsets of Checked. All callers of the second must be checked too.
  llvm::DenseSet<const Function *> Summarized, Constrained;
  bool HasSmallArrays = false;
};

/// How a clause refers to earlier values.
enum class Dialect { Plain, ACSL, CBMC };

/// Returns \p C of \p F in the terms of the user's program.
std::string describe(const Clause &C, const Function &F,
                     Dialect In = Dialect::Plain);
/// Returns the components of the ranking function of \p L.
std::vector<std::string> describeRanking(const Cycle &L, const Function &F,
                                         Dialect In = Dialect::Plain);

/// Writes the three functions that stand for a function `f`:
///
///   body_f    its code, in which each loop runs at most once
///   call_f    what its callers see: they assert its precondition and assume its summary
///   check_f   runs the body on any arguments that meet the precondition, and asserts the summary
class Printer {
public:
  /// Writes the candidates of \p Asked or, if that is null, the chosen clauses. Failures
  /// are attributed to \p Property.
  Printer(const Program &P, const Round *Asked, llvm::StringRef Property);

  /// Returns the functions, without the helpers that they use.
  std::string print();
  bool hasCheck(const Function &F) const { return Checks.count(&F); }
  /// Returns a string literal that says \p Text about the code at \p At.
  std::string message(clang::SourceLocation At, const llvm::Twine &Text) const;

private:
  class FunctionPrinter;
  bool asserts(const Function &F) const;
  void require(const Function &F);

  const Program &P;
  const Round *Asked;
  llvm::StringRef Property;
  llvm::DenseSet<const Function *> Checks, Bodies, Stubs;
};

/// How the output reports failures.
enum class Reader {
  Search, ///< See shared/sketch/ClauseProtocol.h.
  Any, ///< Macros name each failure for CBMC, and call `reach_error` otherwise.
  Plain, ///< No macros: a failure calls `reach_error`, which fails an assertion.
  Verifier ///< Likewise, but `reach_error` is left to the verifier.
};
/// Returns the types and helpers that \p Text uses.
std::string writePrologue(const Program &P, llvm::StringRef Text, Reader For);

/// Returns \p Text in a form that neither ends a comment nor starts one.
std::string commented(llvm::StringRef Text);

} // namespace transver::modular

#endif
