//===- Parser.cpp - Parsing files, automata and states --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/AutomatonParser.h"
#include "automaton/Headers.h"
#include "automaton/Keywords.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include <map>

using namespace llvm;

namespace transver {

namespace {

const StringRef ItemWords[] = {
    "PROPERTY", "DEFAULT",   "DOUBT",    "NATIVE", "BLOCKS",  "SOURCE",
    "SAYS",     "LOCAL",     "EXECUTED", "SHADOW", "INITIAL", "STATE",
    "TARGET",   "ACCEPTING", "PENDING",  "FAIR",   "END"};
const StringRef TransitionWords[] = {
    "MATCH",  "TRUE",    "FALSE",  "COVERS_LINES", "PLACE",    "HOLDS",
    "FAILS",  "STATE",   "TARGET", "ACCEPTING",    "PROPERTY", "DEFAULT",
    "DOUBT",  "SAYS",    "BLOCKS", "LOCAL",        "SHADOW",   "INITIAL",
    "NATIVE", "PENDING", "FAIR",   "END"};

bool isItemWord(StringRef Word) { return is_contained(ItemWords, Word); }

/// Sorts diagnostics by location, since semantic checks run after parsing.
/// Notes stay with their diagnostic. If \p IsFull, "too many errors" stays last.
void sortByPlace(std::vector<AutomatonDiagnostic> &Diagnostics, bool IsFull) {
  // Not std::stable_sort: libstdc++'s version of it makes Clang warn.
  std::multimap<std::pair<unsigned, unsigned>, AutomatonDiagnostic> Sorted;
  std::pair<unsigned, unsigned> Place;
  for (AutomatonDiagnostic &D : Diagnostics) {
    if (IsFull && &D == &Diagnostics.back())
      Place = {~0u, ~0u};
    else if (D.L != AutomatonDiagnostic::Level::Note)
      Place = {D.Range.Buffer, D.Range.Begin};
    Sorted.emplace(Place, std::move(D));
  }
  Diagnostics.clear();
  append_range(Diagnostics, make_second_range(Sorted));
}

/// Returns true if T can start a transition.
bool startsTransition(const Token &T) {
  if (T.isPunct("(") || T.isPunct("!") || T.isPunct("-") ||
      T.is(Token::Kind::Number) || T.is(Token::Kind::Capture))
    return true;
  return T.is(Token::Kind::Word) && !isItemWord(T.Text);
}

} // namespace

bool ParsedAutomata::hasErrors() const {
  return any_of(Diagnostics, [](const AutomatonDiagnostic &D) {
    return D.L == AutomatonDiagnostic::Level::Error;
  });
}

//===----------------------------------------------------------------------===//
// The reader
//===----------------------------------------------------------------------===//

ParseFailure AutomatonReader::expected(const Twine &Description,
                                       ArrayRef<StringRef> Keywords) {
  if (is(Token::Kind::Bad))
    return {};
  if (is(Token::Kind::Eof))
    return Diags.error(L.endOfPrevious(), "expected " + Description +
                                              " before the end of the file");
  if (is(Token::Kind::Word) && !nearestWord(token().Text, Keywords).empty())
    return unknownWord("keyword", Keywords);
  return error("expected " + Description + " before '" + token().Text + "'");
}

std::string AutomatonReader::takeText() {
  const Token T = token();
  advance();
  return T.is(Token::Kind::String) ? unescape(withoutQuotes(T.Text))
                                   : T.Text.str();
}

bool AutomatonReader::expectPunct(StringRef P) {
  if (skipPunct(P))
    return true;
  // Report a missing `;` at the end of the previous token, not at the next one.
  if (P == ";" && !is(Token::Kind::Bad))
    return Diags.error(L.endOfPrevious(), "expected ';'", ";");
  return expected("'" + P + "'");
}

bool AutomatonReader::expectWord(StringRef W) {
  return skipWord(W) || expected("'" + W + "'", W);
}

ParseFailure AutomatonReader::unknownWord(StringRef Description,
                                          ArrayRef<StringRef> Candidates) {
  return Diags.misspelled(token().Range,
                          "unknown " + Description + " '" + token().Text + "'",
                          nearestWord(token().Text, Candidates));
}

std::optional<unsigned>
AutomatonReader::indexIn(ArrayRef<StringRef> Words) const {
  const StringRef *Found = find(Words, token().Text);
  if (Found == Words.end())
    return std::nullopt;
  return Found - Words.begin();
}

bool AutomatonReader::atItemStart() const {
  return is(Token::Kind::Eof) ||
         (is(Token::Kind::Word) && isItemWord(token().Text));
}

void AutomatonReader::skipToNextItem() {
  DiagnosticSink::Mark M = Diags.mark();
  bool Skipped = false, Operator = false;
  while (!atItemStart()) {
    if (skipPunct(";"))
      break;
    // A MATCH at the start of a line begins a transition after a missing `;`.
    if (isWord("MATCH") && Skipped && L.startsLine() && !Operator)
      break;
    Skipped = true;
    Operator = isPunct("||") || isPunct("&&") || isPunct("!") || isPunct("(");
    TextRange Body;
    if (!isPunct("{") || !L.scanBraces(Body))
      advance();
  }
  // Discard diagnostics about the skipped tokens.
  Diags.rollback(M);
}

TextRange AutomatonReader::since(TextRange Begin) const {
  TextRange End = L.endOfPrevious();
  // If the construct spans files, use only its beginning.
  if (End.Buffer != Begin.Buffer || End.End < Begin.Begin)
    return Begin;
  return {Begin.Buffer, Begin.Begin, End.End};
}

bool AutomatonReader::scanBraces(TextRange &Body) {
  return L.scanBraces(Body) || error("expected '}' to match this '{'");
}

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

/// Parses `PROPERTY`, `DOUBT` or `SAYS`, followed by a string.
static bool parseText(AutomatonReader &In) {
  const StringRef Word = In.token().Text;
  std::string &Text = Word == "DOUBT"  ? In.Current->Caveat
                      : Word == "SAYS" ? In.Current->DefaultMessage
                                       : In.Current->Property;
  In.advance();
  if (!In.is(Token::Kind::String))
    return In.expected(Word == "DOUBT"  ? "the caveat as a string"
                       : Word == "SAYS" ? "the message as a string"
                                        : "the property as a string");
  if (!Text.empty())
    return In.error("an automaton can have only one " + Word);
  if (Word == "SAYS")
    In.Current->DefaultMessageRange = In.token().Range;
  Text = In.takeText();
  if (Word == "DOUBT" && In.skipWord("ENDLESS"))
    In.Current->IfEndless = true;
  else if (Word == "DOUBT" && In.skipWord("LITERALS"))
    In.Current->IfLiterals = true;
  In.skipPunct(";");
  return true;
}

/// Parses `DEFAULT 4 "signed overflow"`.
static bool parseDefault(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  In.advance();
  unsigned Rank = 0;
  if (!In.is(Token::Kind::Number) || In.token().Text.getAsInteger(10, Rank) ||
      !Rank)
    return In.expected("a positive rank");
  In.advance();
  if (!In.is(Token::Kind::String) || withoutQuotes(In.token().Text).empty())
    return In.expected("the name of the violation as a string");
  if (In.Current->Rank)
    return In.Diags.error(Begin, "an automaton can have only one DEFAULT");
  In.Current->Rank = Rank;
  In.Current->Finds = In.takeText();
  if (In.skipWord("PROGRAM"))
    In.Current->IsOnlyForPrograms = true;
  else
    In.Current->IsOnlyForThreads = In.skipWord("THREADS");
  In.Current->Recovers = In.skipWord("RECOVERS");
  In.skipPunct(";");
  return true;
}

/// Parses `NATIVE "cbmc --signed-overflow-check"`.
static bool parseNative(AutomatonReader &In) {
  In.advance();
  if (!In.is(Token::Kind::String) ||
      withoutQuotes(In.token().Text).trim().empty())
    return In.expected("an engine and its options as a string");
  In.Current->Native.push_back(In.takeText());
  In.skipPunct(";");
  return true;
}

/// Parses `SOURCE "sha256:..."`.
static bool parseProgram(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  In.advance();
  if (!In.is(Token::Kind::String))
    return In.expected("the program's hash as a string");
  StringRef Hash = withoutQuotes(In.token().Text);
  constexpr size_t Digits = 64;
  StringRef Hex = Hash;
  if (In.Current->K != Automaton::Kind::Condition)
    In.Diags.error(Begin, "only a CONDITION automaton can have a SOURCE");
  else if (!Hex.consume_front("sha256:") || Hex.size() != Digits ||
           !llvm::all_of(Hex, llvm::isHexDigit))
    In.error("expected 'sha256:' followed by 64 hexadecimal digits");
  In.Current->Program = Hash.lower();
  In.Current->ProgramRange = In.token().Range;
  In.advance();
  In.skipPunct(";");
  return true;
}

/// Parses `EXECUTED;`.
static bool parseExecuted(AutomatonReader &In) {
  if (In.Current->K != Automaton::Kind::Condition)
    In.error("only a CONDITION automaton can be marked EXECUTED");
  In.Current->IsExecuted = true;
  In.advance();
  return In.expectPunct(";");
}

/// Parses `SHADOW name;` or `BLOCKS name;`.
template <class Named>
static bool parseName(AutomatonReader &In, StringRef Description,
                      std::vector<Named> &Into) {
  In.advance();
  if (!In.is(Token::Kind::Word))
    return In.expected(Description);
  Into.push_back({In.token().Range, In.token().Text.str()});
  In.advance();
  return In.expectPunct(";");
}

static bool parseInitial(AutomatonReader &In) {
  TextRange Begin = In.token().Range;
  In.advance();
  if (!In.expectWord("STATE")) {
    In.Pending.HasUnparsedState = true;
    return false;
  }
  if (!In.is(Token::Kind::Word)) {
    In.Pending.HasUnparsedState = true;
    return In.expected("the name of the initial state");
  }
  if (!In.Pending.Initial.empty()) {
    In.Diags.error(Begin, "an automaton can have only one initial state");
    In.Diags.note(In.Pending.InitialRange,
                  "the initial state is '" + Twine(In.Pending.Initial) + "'");
    return false;
  }
  In.Pending.InitialRange = In.token().Range;
  In.Pending.Initial = In.takeText();
  return In.expectPunct(";");
}

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

static bool parseAt(AutomatonReader &In, State &S) {
  if (!In.is(Token::Kind::Word))
    return In.expected("a location after AT");
  const std::optional<unsigned> Where = In.indexIn(AtWords);
  if (!Where)
    return In.unknownWord("location", AtWords);
  S.Where = At(*Where);
  In.advance();
  return true;
}

static bool parseState(AutomatonReader &In) {
  State S;
  if (In.skipWord("TARGET")) {
    S.IsTarget = true;
  } else if (In.isWord("ACCEPTING")) {
    S.IsAccepting = true;
    if (In.Current->K != Automaton::Kind::Condition)
      In.error("only a CONDITION automaton can have accepting states");
    In.advance();
  } else if (In.isWord("PENDING") || In.isWord("FAIR")) {
    S.IsPending = true;
    S.IsFair = In.isWord("FAIR");
    if (In.Current->K == Automaton::Kind::Condition ||
        In.Current->ForEach != Automaton::Each::Program)
      In.error("only an automaton that observes the "
               "whole program can have pending states");
    In.advance();
  }
  // If the header has an error, suppress follow-up errors about this state's
  // name and transitions.
  bool SavedRecovering = In.Pending.HasUnparsedState;
  In.Pending.HasUnparsedState = In.InUnparsedState = true;
  if (!In.expectWord("STATE"))
    return false;
  if (!In.skipWord("USEALL"))
    S.UseFirst = In.skipWord("USEFIRST");
  if (!In.is(Token::Kind::Word))
    return In.expected("the state's name");
  S.Range = In.token().Range;
  S.Name = In.takeText();
  if (In.is(Token::Kind::Word) && !In.isWord("AT")) {
    // In `STATE USEFRST Head :`, the apparent name is a misspelled keyword.
    StringRef Nearest = nearestWord(S.Name, {"USEFIRST", "USEALL"});
    if (!Nearest.empty())
      return In.Diags.misspelled(S.Range, "unknown keyword '" + S.Name + "'",
                                 Nearest);
  }
  if ((In.skipWord("AT") && !parseAt(In, S)) || !In.expectPunct(":"))
    return false;
  In.Pending.HasUnparsedState = SavedRecovering;
  In.InUnparsedState = false;

  In.Current->States.push_back(std::move(S));
  while (startsTransition(In.token()) && !In.Diags.full()) {
    if (In.isWord("INVARIANT")) {
      In.error("a state invariant cannot be woven; write it as an ASSERT");
      In.skipToNextItem();
      continue;
    }
    bool Known = In.isPunct("(") || In.isPunct("!") ||
                 is_contained(TransitionWords, In.token().Text) ||
                 In.isWord("true") || In.isWord("false");
    Known |= startsTest(In) || In.isWord("CHECK");
    if (!Known && !refuseQuery(In)) {
      if (isItemWord(nearestWord(In.token().Text, TransitionWords)))
        In.Pending.HasUnparsedState = true;
      In.expected("a transition", TransitionWords);
    }
    if (!Known || !parseTransition(In, In.Current->States.back()))
      In.skipToNextItem();
  }
  return In.atItemStart() || In.expected("a transition");
}

//===----------------------------------------------------------------------===//
// Files and automata
//===----------------------------------------------------------------------===//

static bool parseForEach(AutomatonReader &In, Automaton &A) {
  TextRange Begin = In.token().Range;
  In.advance();
  if (!In.expectWord("EACH"))
    return false;
  if (!In.is(Token::Kind::Word))
    return In.expected("'LOOP', 'FUNCTION' or 'ALLOCATION'");
  const std::optional<unsigned> Scope = In.indexIn(EachWords);
  if (!Scope)
    return In.unknownWord("scope", EachWords);
  A.ForEach = Automaton::Each(*Scope + 1);
  In.advance();
  if (A.K != Automaton::Kind::Instrumentation)
    In.Diags.error(In.since(Begin),
                   "FOR EACH needs an INSTRUMENTATION automaton");
  return true;
}

static bool parseHeader(AutomatonReader &In, Automaton &A) {
  // CPAchecker allows `AUTOMATON` without a kind, which means CONTROL.
  A.K = Automaton::Kind::Control;
  if (!In.isWord("AUTOMATON")) {
    A.K = Automaton::Kind(*In.indexIn(FileWords));
    In.advance();
  }
  if (!In.expectWord("AUTOMATON"))
    return false;
  if (!In.is(Token::Kind::Word))
    return In.expected("the automaton's name");
  A.NameRange = In.token().Range;
  A.Name = In.takeText();
  return !In.isWord("FOR") || parseForEach(In, A);
}

/// Parses one declaration, or one state with its transitions.
static bool parseItem(AutomatonReader &In) {
  if (In.isWord("PROPERTY") || In.isWord("DOUBT") || In.isWord("SAYS"))
    return parseText(In);
  if (In.isWord("DEFAULT"))
    return parseDefault(In);
  if (In.isWord("NATIVE"))
    return parseNative(In);
  if (In.isWord("SOURCE"))
    return parseProgram(In);
  if (In.isWord("EXECUTED"))
    return parseExecuted(In);
  if (In.isWord("LOCAL"))
    return parseLocal(In);
  if (In.isWord("SHADOW"))
    return parseName(In, "the shadow's name", In.Current->Shadows);
  if (In.isWord("BLOCKS"))
    return parseName(In, "the name of the set of blocks",
                     In.Current->BlockSets);
  if (In.isWord("INITIAL"))
    return parseInitial(In);
  if (In.isWord("STATE") || In.isWord("TARGET") || In.isWord("ACCEPTING") ||
      In.isWord("PENDING") || In.isWord("FAIR"))
    return parseState(In);
  if (!In.is(Token::Kind::Word))
    return In.expected("a state");
  if (In.isWord("MATCH") || In.isWord("TRUE")) {
    if (!In.InUnparsedState)
      In.error("a transition must appear in a state");
    return false;
  }
  In.Pending.HasUnparsedState = true;
  In.InUnparsedState = true;
  return In.unknownWord("keyword", ItemWords);
}

static bool parseAutomaton(AutomatonReader &In, Automaton &A) {
  if (!parseHeader(In, A)) {
    In.Pending.HasUnparsedState = true;
    In.skipToNextItem();
  }
  while (!In.isWord("END") && !In.Diags.full()) {
    if (In.is(Token::Kind::Eof)) {
      In.Diags.error(In.L.endOfPrevious(),
                     "expected 'END AUTOMATON' before the end of the file");
      if (!A.Name.empty())
        In.Diags.note(A.NameRange,
                      "automaton '" + Twine(A.Name) + "' begins here");
      In.Pending.HasUnparsedState = true; // the missing part may define states
      return false;
    }
    if (!parseItem(In))
      In.skipToNextItem();
  }
  if (In.Diags.full())
    return false;
  In.advance();
  if (!In.expectWord("AUTOMATON"))
    return false;
  In.skipPunct(";"); // tolerate a trailing semicolon
  return true;
}

static void parseFile(AutomatonReader &In, std::vector<Automaton> &Automata) {
  bool IsRecovering = false;
  while (!In.is(Token::Kind::Eof) && !In.Diags.full()) {
    if (!In.indexIn(FileWords)) {
      if (!IsRecovering && In.isWord("ASSERT"))
        In.error("an assertion must appear in an automaton");
      else if (!IsRecovering && In.is(Token::Kind::Word))
        In.unknownWord("keyword", FileWords);
      else if (!IsRecovering)
        In.expected("an automaton");
      IsRecovering = true;
      In.advance();
      continue;
    }
    Automata.emplace_back();
    In.Pending = PendingNames();
    In.Current = &Automata.back();
    IsRecovering = !parseAutomaton(In, Automata.back());
    In.Pending.HasHeaders = !findHeaderDirectives(In.L.source()).empty();
    checkAutomaton(Automata.back(), In.Pending, In.Options, In.Diags);
  }
  if (Automata.empty() && !In.Diags.mark().Errors)
    In.Diags.error(In.L.endOfPrevious(), "the file contains no automaton");
  checkFile(Automata, In.Diags);
}

ParsedAutomata parseAutomata(SourceText &Text, ParseOptions Options) {
  ParsedAutomata Result;
  AutomatonReader In(Text, Result.Diagnostics, Options);
  parseFile(In, Result.Automata);
  sortByPlace(Result.Diagnostics, In.Diags.full());
  assert((Result.hasErrors() ||
          (!Result.Automata.empty() &&
           llvm::all_of(Result.Automata,
                        [](const Automaton &A) {
                          return A.Initial == ResidualState ||
                                 A.Initial < A.States.size();
                        }))) &&
         "an input yields either usable automata or an error");
  return Result;
}

} // namespace transver
