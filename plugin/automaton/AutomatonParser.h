//===- AutomatonParser.h - The parser's inside ------------------*- C++ -*-===//
//
// A recursive-descent parser for the automata language: a function for each rule of the
// grammar, and one AutomatonReader that they all read from. Parser.cpp has files,
// automata and states, Locals.cpp and Sets.cpp variables, Transitions.cpp what stands
// before an arrow, Actions.cpp what stands behind it, Tests.cpp tests of variables,
// Queries.cpp what is asked of other analyses. Each returns false or null after a
// mistake, which has then been reported.
//
// Names are resolved by Check.cpp when an automaton is complete, because a GOTO may
// come before its state; until then they wait in PendingNames.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_AUTOMATONPARSER_H
#define TRANSVER_AUTOMATON_AUTOMATONPARSER_H

#include "automaton/CParser.h"
#include "automaton/Check.h"
#include "llvm/ADT/STLExtras.h"

namespace transver {

/// Where the parser is: at a token of a file, in an automaton.
class AutomatonReader {
public:
  AutomatonReader(SourceText &Text, std::vector<AutomatonDiagnostic> &Out,
                  ParseOptions Options)
      : Diags(Out), L(Text, Diags), Options(Options) {}

  DiagnosticSink Diags;
  Lexer L;
  const ParseOptions Options;
  Automaton *Current = nullptr;
  PendingNames Pending;     ///< of that one
  bool InUnparsedState = false; ///< after a state's header that could not be read

  const Token &token() const { return L.token(); }
  bool is(Token::Kind K) const { return token().is(K); }
  bool isWord(llvm::StringRef W) const { return token().isWord(W); }
  bool isPunct(llvm::StringRef P) const { return token().isPunct(P); }
  bool atItemStart() const;
  /// From Begin to the end of what has been read.
  TextRange since(TextRange Begin) const;

  void advance() { L.advance(); }
  /// Passes P if it stands here.
  bool skipPunct(llvm::StringRef P);
  bool expectPunct(llvm::StringRef P);
  bool expectWord(llvm::StringRef W);
  /// Passes `{…}`; Body is what stands inside.
  bool scanBraces(TextRange &Body);
  /// After a mistake: to behind the next `;`, or to where a new item starts.
  void skipToNextItem();

  /// Reports that What is missing at the current token. Always false.
  bool expected(const llvm::Twine &What);
  /// Reports the current word as unknown. Always false.
  bool unknownWord(llvm::StringRef What,
                   llvm::ArrayRef<llvm::StringRef> Candidates);
  /// Leaves the `$$name`s that P has met to the checks.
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

/// True if a query stands here, which is refused.
bool refuseQuery(AutomatonReader &In);
std::unique_ptr<Trigger> parseCheck(AutomatonReader &In);

} // namespace transver

#endif
