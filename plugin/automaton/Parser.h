//===- Parser.h - Parser for the automata language --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Parses the language of docs/automata.md. The parser returns its diagnostics
// instead of printing them: the plugin shows them through Clang's diagnostics
// engine and the driver through llvm::SourceMgr, in the same format.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_PARSER_H
#define TRANSVER_AUTOMATON_PARSER_H

#include "automaton/Automaton.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/MemoryBuffer.h"
#include <memory>
#include <string>
#include <vector>

namespace transver {

/// The text of an automaton file and of all that it includes. Buffer 0 is the
/// file itself; TextRange::Buffer indexes Buffers. Owns the buffers.
struct SourceText {
  std::vector<std::unique_ptr<llvm::MemoryBuffer>> Buffers;
};

/// A diagnostic about an automaton.
struct AutomatonDiagnostic {
  enum class Level { Error, Warning, Note };
  Level L = Level::Error;
  TextRange Range;     ///< Begin is where the caret points
  std::string Message; ///< in Clang's style: lower case, no full stop
  /// The suggested replacement for Range, or empty if there is none.
  std::string FixIt;
};

struct ParsedAutomata {
  std::vector<Automaton> Automata;
  std::vector<AutomatonDiagnostic> Diagnostics;
  bool hasErrors() const;
};

/// How strictly a file is read.
struct ParseOptions {
  /// Set for condition files (docs/automata.md, "Condition files"). A
  /// GOTO to an undefined state is then not an error. It leads to
  /// ResidualState, a sink in which no path counts as verified.
  bool UndefinedStateIsResidual = false;
};

/// The value of Transition::ToState for a GOTO to an undefined state (see
/// ParseOptions::UndefinedStateIsResidual).
constexpr unsigned ResidualState = ~0u;

/// Parses Text.Buffers[0]. Included files are resolved relative to the
/// including buffer's identifier and appended to Text. After an error, parsing
/// resumes at the next `;`, STATE or END. Every input yields either automata or
/// at least one error.
ParsedAutomata parseAutomata(SourceText &Text,
                             ParseOptions Options = ParseOptions());

} // namespace transver

#endif
