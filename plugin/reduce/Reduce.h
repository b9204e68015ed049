//===- Reduce.h - Reducers for conditional model checking -------*- C++ -*-===//
//
// Given a program and a condition (condition/Condition.h), a reducer produces a
// *residual program*. It contains every path that the condition does not cover,
// and no path that the original lacks (Reducers, Definition 2.3). The reducers
// are:
//
//    identity   The original program.
//    ghost      Keeps the condition's state in a variable.
//    product    Unfolds locations by the condition's states (Algorithm 1).
//    fold-...   Like product, but merges states at some locations.
//
// A *cut* ends a path just before a covered step takes effect: its operands and
// conditions have been evaluated, but a covered call is not made.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_REDUCE_H
#define TRANSVER_REDUCE_REDUCE_H

#include "Options.h"
#include "product/Product.h"
#include "reduce/residual/Residual.h"
#include "source/Edits.h"
#include "weave/unit/Names.h"

namespace transver {

struct ReduceResult {
  /// False if an error was reported.
  bool Good = true;
  std::vector<std::string> Prologue, Epilogue; ///< Lines to add to the output.
  std::string Dump; ///< The requested dumps of the condition and the product.
};

/// The inputs and results that all reducers share.
struct Reduction {
  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  const Options &Opts;
  EditSet &Edits;
  UnitCFAs &Unit;
  ProgramSteps &Steps;
  Residual &Product;
  Names &Fresh;
  Ranges &RangeOf;
  std::string CutFunction; ///< The name of the function that ends a path.
  bool UsesCut = false;
  unsigned Sites = 0; ///< The number of places where code was inserted.
  /// True if the output tracks the automaton state in a variable.
  bool KeepsState = false;
};

/// Reads the condition that Opts selects, and adds the edits that turn the unit
/// into the residual program.
ReduceResult reduce(clang::ASTContext &Context, const TokenBuffer &Tokens,
                    const Options &Opts, EditSet &Edits);

/// Emits the residual program with a state variable (Ghost.cpp).
bool writeGhost(Reduction &R);

/// Emits the unfolded product (unfold/Specialize.cpp). If it cannot be
/// expressed in C, sets Reason and ReasonLoc and returns false.
bool writeProduct(Reduction &R, std::string &Reason,
                  clang::SourceLocation &ReasonLoc);

/// Returns the hash of the main file in the form `sha256:…`.
std::string hashOfInput(const clang::SourceManager &SM);

/// Reports an automaton's diagnostics through Clang.
void showMessages(const SourceText &Text,
                  llvm::ArrayRef<AutomatonDiagnostic> Messages,
                  clang::DiagnosticsEngine &Diags, clang::SourceManager &SM);

} // namespace transver

#endif
