//===- AutomatonParser.h - Internals of the automaton parser ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A recursive-descent parser with one function per grammar rule, all reading
// from one AutomatonReader. Each function returns false or null after reporting
// an error.
//
//   Parser.cpp            files, automata and states
//   Locals.cpp, Sets.cpp  variable declarations
//   Transitions.cpp       triggers (before the arrow)
//   Actions.cpp           actions and targets (after the arrow)
//   Tests.cpp             tests of variables in triggers
//   Queries.cpp           CPAchecker's queries to other analyses
//
// A GOTO may precede the state it names, so names are collected in PendingNames
// and resolved by Check.cpp when the automaton is complete.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_AUTOMATONPARSER_H
#define TRANSVER_AUTOMATON_AUTOMATONPARSER_H

#include "automaton/CParser.h"
#include "automaton/Check.h"
#include "llvm/ADT/STLExtras.h"
#include <optional>

namespace transver {

/// The parser's state: the current token and the automaton being built.
class AutomatonReader {
public:
  AutomatonReader(SourceText &Text, std::vector<AutomatonDiagnostic> &Out,
                  ParseOptions Options)
      : Diags(Out), L(Text, Diags), Options(Options) {}

  DiagnosticSink Diags;
  Lexer L;
  const ParseOptions Options;
  Automaton *Current = nullptr;
  /// The names in Current that are not resolved yet.
  PendingNames Pending;
  /// True if the last state header failed to parse.
  bool InUnparsedState = false;

  const Token &token() const { return L.token(); }
  bool is(Token::Kind K) const { return token().is(K); }
  bool isWord(llvm::StringRef W) const { return token().isWord(W); }
  bool isPunct(llvm::StringRef P) const { return token().isPunct(P); }
  bool atItemStart() const;
  /// Returns the index of the current token in \p Words (Keywords.h), if any.
  std::optional<unsigned> indexIn(llvm::ArrayRef<llvm::StringRef> Words) const;
  /// Returns the range from Begin to the end of the last consumed token.
  TextRange since(TextRange Begin) const;

  void advance() { L.advance(); }
  bool skipPunct(llvm::StringRef P) { return L.skipPunct(P); }
  bool skipWord(llvm::StringRef W) { return L.skipWord(W); }
  /// Consumes a word or a string, and returns its text without quotes and escapes.
  std::string takeText();
  bool expectPunct(llvm::StringRef P);
  bool expectWord(llvm::StringRef W);
  /// Consumes `{…}` and sets Body to the text between the braces.
  bool scanBraces(TextRange &Body);
  /// Error recovery: skips past the next `;` or to the start of the next item.
  void skipToNextItem();

  /// Reports an error at the current token.
  ParseFailure error(const llvm::Twine &Message) {
    return Diags.error(token().Range, Message);
  }
  /// Reports that Description was expected at the current token, or that the
  /// token is a misspelling of one of \p Keywords.
  ParseFailure expected(const llvm::Twine &Description,
                        llvm::ArrayRef<llvm::StringRef> Keywords = {});
  /// Reports the current word as unknown and suggests the closest of \p Candidates.
  ParseFailure unknownWord(llvm::StringRef Description,
                           llvm::ArrayRef<llvm::StringRef> Candidates);
  /// Records the references to automaton variables (`$$name`) that \p P has
  /// parsed, to be resolved when the automaton is complete.
  void noteDollars(const CParser &P) {
    llvm::append_range(Pending.Dollars, P.dollarNames());
  }
};

bool parseLocal(AutomatonReader &In);
bool parseSet(AutomatonReader &In);
bool parseTransition(AutomatonReader &In, State &S);
bool parseActions(AutomatonReader &In, Transition &T);
bool parseTarget(AutomatonReader &In, Transition &T, unsigned StateIndex,
                 unsigned TransitionIndex);

bool startsTest(const AutomatonReader &In);
bool isOperandInParentheses(AutomatonReader &In);
std::unique_ptr<Trigger> parseTest(AutomatonReader &In);

/// If one of CPAchecker's queries to another analysis (CHECK, EVAL, MODIFY)
/// starts here, reports it as unsupported and returns true.
bool refuseQuery(AutomatonReader &In);
std::unique_ptr<Trigger> parseCheck(AutomatonReader &In);

} // namespace transver

#endif
