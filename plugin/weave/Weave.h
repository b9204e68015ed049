//===- Weave.h - Weaving automata into a program ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Implements the instrumentation operator of the TransVer paper (section 4).
// The product of the program and the automata yields *sites*: CFA edges at
// which an automaton has to act. The weave turns each site into edits of the
// program's tokens that preserve the program's own behavior.
//
// unit/UnitWeave.h describes how the work is divided among the subdirectories.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WEAVE_H
#define TRANSVER_WEAVE_WEAVE_H

#include "automaton/Automaton.h"
#include "support/options/Options.h"
#include "support/source/Edits.h"
#include "support/source/TokenBuffer.h"
#include "clang/AST/ASTContext.h"
#include <string>
#include <vector>

namespace transver {

class OriginMarks;
struct SourceText;

/// An automaton and the name that diagnostics and the report use for it.
struct WovenAutomaton {
  const Automaton *A;
  std::string Name;
  /// True if the user wrote the automaton, false if it is a built-in property.
  bool IsUsers = false;
  /// The automaton's source; null unless the user wrote or changed it.
  const SourceText *Text = nullptr;
};

/// What weave() produces in addition to the token edits.
struct WeaveResult {
  bool Good = true;                  ///< False if an error was reported.
  std::vector<std::string> Prologue; ///< Lines for the top of the output.
  std::vector<std::string> Epilogue; ///< Lines for the end of the output.
  std::string Report;                ///< The report, as JSON.
  /// The C constructs that must be replaced by lowering passes
  /// (plugin/passes/lower) whatever the target verifier is, because a violation
  /// could otherwise be missed. A set of `Avoid...` bits.
  unsigned Avoids = 0;
};

/// Weaves \p Automata into the translation unit, in the given order, and adds
/// the resulting token edits to \p Edits. For \p Marks, see Origins.h.
WeaveResult weave(clang::ASTContext &Context, const TokenBuffer &Tokens,
                  const std::vector<WovenAutomaton> &Automata,
                  const Options &Opts, llvm::StringRef InputName,
                  EditSet &Edits, OriginMarks *Marks = nullptr);

} // namespace transver

#endif
