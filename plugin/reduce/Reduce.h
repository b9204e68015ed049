//===- Reduce.h - Reducers for conditional model checking -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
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

#include "product/Product.h"
#include "reduce/residual/Residual.h"
#include "support/options/Options.h"
#include "support/source/Edits.h"
#include "weave/unit/Names.h"

namespace transver {

struct ReduceResult {
  /// False if an error was reported.
  bool Good = true;
  /// Lines to add before and after the program in the output.
  std::vector<std::string> Prologue, Epilogue;
  /// The printed condition automaton and product, if the options request them.
  std::string Dump;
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
  /// The name of the generated function that ends an already verified path.
  std::string CutFunction;
  bool UsesCut = false;
  unsigned Sites = 0; ///< The number of places where code was inserted.
  /// True if the output tracks the automaton state in a variable.
  bool KeepsState = false;
};

/// Reads the condition automaton that \p Opts selects, which describes the
/// already verified paths. Adds to \p Edits the edits that remove these paths
/// from the translation unit, yielding the residual program.
ReduceResult reduce(clang::ASTContext &Context, const TokenBuffer &Tokens,
                    const Options &Opts, EditSet &Edits);

/// Emits the residual program by inserting code that tracks the state of the
/// condition automaton in a variable (Ghost.cpp). Returns false on an error.
bool writeGhost(Reduction &R);

/// Emits the residual program by duplicating code for each state of the
/// condition automaton (unfold/Specialize.cpp). If the result cannot be
/// expressed in C, sets \p Reason and \p ReasonLoc and returns false.
bool writeProduct(Reduction &R, std::string &Reason,
                  clang::SourceLocation &ReasonLoc);

/// Returns the hash of the main file in the form `sha256:…`.
std::string hashOfInput(const clang::SourceManager &SM);

} // namespace transver

#endif
