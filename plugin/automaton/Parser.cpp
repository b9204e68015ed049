//===- Parser.cpp - Files, automata and states ----------------------------===//

#include "automaton/AutomatonParser.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"
#include <tuple>

using namespace llvm;

namespace transver {

namespace {

const StringRef FileWords[] = {"OBSERVER", "CONTROL", "INSTRUMENTATION",
                               "CONDITION", "AUTOMATON"};
const StringRef ItemWords[] = {
    "PROPERTY", "DEFAULT",   "DOUBT",    "NATIVE", "BLOCKS",  "SOURCE",
    "SAYS",     "LOCAL",     "EXECUTED", "SHADOW", "INITIAL", "STATE",
    "TARGET",   "ACCEPTING", "PENDING",  "FAIR",   "END"};
const StringRef TransitionWords[] = {
    "MATCH",  "TRUE",    "FALSE",  "COVERS_LINES", "PLACE",    "HOLDS",
    "FAILS",  "STATE",   "TARGET", "ACCEPTING",    "PROPERTY", "DEFAULT",
    "DOUBT",  "SAYS",    "BLOCKS", "LOCAL",        "SHADOW",   "INITIAL",
    "NATIVE", "PENDING", "FAIR",   "END"};
const StringRef EachWords[] = {"LOOP", "FUNCTION", "ALLOCATION"};
const StringRef AtWords[] = {"TRUE", "FALSE",          "LOOP_HEAD",
                             "INIT", "FUNCTION_ENTRY", "FUNCTION_EXIT",
                             "EXIT"};

bool isItemWord(StringRef Word) {
  for (StringRef W : ItemWords)
    if (W == Word)
      return true;
  return false;
}

/// Checks run after parsing, so that the messages are out of order. Notes stay
/// with what they explain.
void sortByPlace(std::vector<AutomatonDiagnostic> &Diagnostics) {
  using Group = std::vector<AutomatonDiagnostic>;
  std::vector<Group> Groups;
  for (AutomatonDiagnostic &D : Diagnostics) {
    if (D.L != AutomatonDiagnostic::Level::Note || Groups.empty())
      Groups.emplace_back();
    Groups.back().push_back(std::move(D));
  }
  // That there are too many is the last thing to say.
  size_t Errors = llvm::count_if(Groups, [](const Group &G) {
    return G.front().L == AutomatonDiagnostic::Level::Error;
  });
  auto End =
      Errors > DiagnosticSink::MaxErrors ? Groups.end() - 1 : Groups.end();
  // Not std::stable_sort: libstdc++'s version of it makes Clang warn.
  std::vector<std::tuple<unsigned, unsigned, size_t>> Order;
  for (auto I = Groups.begin(); I != End; ++I)
    Order.emplace_back(I->front().Range.Buffer, I->front().Range.Begin,
                       I - Groups.begin());
  llvm::sort(Order);
  if (End != Groups.end())
    Order.emplace_back(~0u, ~0u, Groups.size() - 1);
  Diagnostics.clear();
  for (const auto &Key : Order)
    for (AutomatonDiagnostic &D : Groups[std::get<2>(Key)])
      Diagnostics.push_back(std::move(D));
}

/// Whether an identifier can begin a transition, so that a state goes on.
bool startsTransition(const Token &T) {
  if (T.isPunct("(") || T.isPunct("!") || T.isPunct("-") ||
      T.is(Token::Kind::Number) || T.is(Token::Kind::Capture))
    return true;
  return T.is(Token::Kind::Word) && !isItemWord(T.Text);
}

} // namespace

bool ParsedAutomata::hasErrors() const {
  for (const AutomatonDiagnostic &D : Diagnostics)
    if (D.L == AutomatonDiagnostic::Level::Error)
      return true;
  return false;
}

ParsedAutomata parseAutomata(SourceText &Text, ParseOptions Options) {
  ParsedAutomata Result;
  AutomatonParser(Text, Result.Diagnostics, Options).parseFile(Result.Automata);
  sortByPlace(Result.Diagnostics);
  return Result;
}

//===----------------------------------------------------------------------===//
// Shared by both files
//===----------------------------------------------------------------------===//

/// Reports that What is missing at the current token. Always false.
bool AutomatonParser::expected(const Twine &What) {
  const Token &T = token();
  if (T.is(Kind::Bad))
    return false;
  if (T.is(Kind::Eof))
    Diags.error(L.endOfPrevious(),
                "expected " + What + " before the end of the file");
  else
    Diags.error(T.Range, "expected " + What + " before '" + T.Text + "'");
  return false;
}

bool AutomatonParser::expectPunct(StringRef P) {
  if (token().isPunct(P)) {
    L.advance();
    return true;
  }
  // A missing `;` is best shown where it should stand.
  if (P == ";" && !token().is(Kind::Bad)) {
    Diags.error(L.endOfPrevious(), "expected ';'", ";");
    return false;
  }
  return expected("'" + P + "'");
}

bool AutomatonParser::expectWord(StringRef W) {
  if (token().isWord(W)) {
    L.advance();
    return true;
  }
  if (token().is(Kind::Word) && !nearestWord(token().Text, W).empty())
    return unknownWord("keyword", W);
  return expected("'" + W + "'");
}

/// Reports the current word as unknown. Always false.
bool AutomatonParser::unknownWord(StringRef What,
                                  ArrayRef<StringRef> Candidates) {
  StringRef Nearest = nearestWord(token().Text, Candidates);
  Diags.error(token().Range,
              "unknown " + What + " '" + token().Text + "'" +
                  didYouMean(Nearest),
              Nearest);
  return false;
}

bool AutomatonParser::atItemStart() const {
  return token().is(Kind::Eof) ||
         (token().is(Kind::Word) && isItemWord(token().Text));
}

/// After a mistake: to behind the next `;`, or to where a new item starts.
void AutomatonParser::skipToNextItem() {
  DiagnosticSink::Mark M = Diags.mark();
  bool Skipped = false, Operator = false;
  while (!atItemStart()) {
    if (token().isPunct(";")) {
      L.advance();
      break;
    }
    // A transition on a line of its own: the `;` before it is what was
    // forgotten.
    if (token().isWord("MATCH") && Skipped && L.startsLine() && !Operator)
      break;
    Skipped = true;
    Operator = token().isPunct("||") || token().isPunct("&&") ||
               token().isPunct("!") || token().isPunct("(");
    TextRange Body;
    if (!token().isPunct("{") || !L.scanBraces(Body))
      L.advance();
  }
  // What is skipped is not judged.
  Diags.rollback(M);
}

TextRange AutomatonParser::since(TextRange Begin) const {
  TextRange End = L.endOfPrevious();
  // A construct that began in another file than it ends in is shown by its
  // beginning.
  if (End.Buffer != Begin.Buffer || End.End < Begin.Begin)
    return Begin;
  return {Begin.Buffer, Begin.Begin, End.End};
}

//===----------------------------------------------------------------------===//
// Files and automata
//===----------------------------------------------------------------------===//

void AutomatonParser::parseFile(std::vector<Automaton> &Automata) {
  bool Lost = false;
  while (!token().is(Kind::Eof) && !Diags.full()) {
    bool Starts = token().isWord("OBSERVER") || token().isWord("CONTROL") ||
                  token().isWord("INSTRUMENTATION") ||
                  token().isWord("CONDITION") || token().isWord("AUTOMATON");
    if (!Starts) {
      if (!Lost && token().isWord("ASSERT"))
        Diags.error(token().Range, "an assertion must stand in an automaton");
      else if (!Lost && token().is(Kind::Word))
        unknownWord("keyword", FileWords);
      else if (!Lost)
        expected("an automaton");
      Lost = true;
      L.advance();
      continue;
    }
    Automata.emplace_back();
    Pending = PendingNames();
    Current = &Automata.back();
    Lost = !parseAutomaton(Automata.back());
    checkAutomaton(Automata.back(), Pending, Options, Diags);
  }
  if (Automata.empty() && !Diags.mark().Errors)
    Diags.error(L.endOfPrevious(), "the file contains no automaton");
  checkFile(Automata, Diags);
}

bool AutomatonParser::parseAutomaton(Automaton &A) {
  if (!parseHeader(A)) {
    Pending.StateLost = true;
    skipToNextItem();
  }
  while (!token().isWord("END") && !Diags.full()) {
    if (token().is(Kind::Eof)) {
      Diags.error(L.endOfPrevious(),
                  "expected 'END AUTOMATON' before the end of the file");
      if (!A.Name.empty())
        Diags.note(A.NameRange,
                   "automaton '" + Twine(A.Name) + "' begins here");
      Pending.StateLost = true; // the missing rest may define it
      return false;
    }
    if (!parseItem())
      skipToNextItem();
  }
  if (Diags.full())
    return false;
  L.advance();
  if (!expectWord("AUTOMATON"))
    return false;
  if (token().isPunct(";")) // harmless, and easily written
    L.advance();
  return true;
}

bool AutomatonParser::parseHeader(Automaton &A) {
  // The bare form is CPAchecker's, where CONTROL is the default.
  A.K = Automaton::Kind::Control;
  if (!token().isWord("AUTOMATON")) {
    A.K = StringSwitch<Automaton::Kind>(token().Text)
              .Case("OBSERVER", Automaton::Kind::Observer)
              .Case("CONTROL", Automaton::Kind::Control)
              .Case("CONDITION", Automaton::Kind::Condition)
              .Default(Automaton::Kind::Instrumentation);
    L.advance();
  }
  if (!expectWord("AUTOMATON"))
    return false;
  if (!token().is(Kind::Word))
    return expected("the automaton's name");
  A.Name = token().Text.str();
  A.NameRange = token().Range;
  L.advance();
  return !token().isWord("FOR") || parseForEach(A);
}

bool AutomatonParser::parseForEach(Automaton &A) {
  TextRange Begin = token().Range;
  L.advance();
  if (!expectWord("EACH"))
    return false;
  if (!token().is(Kind::Word))
    return expected("'LOOP', 'FUNCTION' or 'ALLOCATION'");
  A.ForEach = StringSwitch<Automaton::Each>(token().Text)
                  .Case("LOOP", Automaton::Each::Loop)
                  .Case("FUNCTION", Automaton::Each::Function)
                  .Case("ALLOCATION", Automaton::Each::Allocation)
                  .Default(Automaton::Each::Program);
  if (A.ForEach == Automaton::Each::Program)
    return unknownWord("place", EachWords);
  L.advance();
  if (A.K != Automaton::Kind::Instrumentation)
    Diags.error(since(Begin), "FOR EACH needs an INSTRUMENTATION automaton");
  return true;
}

/// One declaration, or one state with its transitions.
bool AutomatonParser::parseItem() {
  if (token().isWord("PROPERTY") || token().isWord("DOUBT") ||
      token().isWord("SAYS"))
    return parseText();
  if (token().isWord("DEFAULT"))
    return parseDefault();
  if (token().isWord("NATIVE"))
    return parseNative();
  if (token().isWord("SOURCE"))
    return parseProgram();
  if (token().isWord("EXECUTED"))
    return parseExecuted();
  if (token().isWord("LOCAL"))
    return parseLocal();
  if (token().isWord("SHADOW"))
    return parseShadow();
  if (token().isWord("BLOCKS"))
    return parseBlocks();
  if (token().isWord("INITIAL"))
    return parseInitial();
  if (token().isWord("STATE") || token().isWord("TARGET") ||
      token().isWord("ACCEPTING") || token().isWord("PENDING") ||
      token().isWord("FAIR"))
    return parseState();
  if (!token().is(Kind::Word))
    return expected("a state");
  if (token().isWord("MATCH") || token().isWord("TRUE")) {
    if (!InLostState)
      Diags.error(token().Range, "a transition must stand in a state");
    return false;
  }
  Pending.StateLost = true;
  InLostState = true;
  return unknownWord("keyword", ItemWords);
}

/// `PROPERTY`, `DOUBT` or `SAYS`, and a string.
bool AutomatonParser::parseText() {
  const StringRef Word = token().Text;
  std::string &Text = Word == "DOUBT"  ? Current->Doubt
                      : Word == "SAYS" ? Current->Says
                                       : Current->Property;
  L.advance();
  if (!token().is(Kind::String))
    return expected(Word == "DOUBT"  ? "the doubt as a string"
                    : Word == "SAYS" ? "the sentence as a string"
                                     : "the property as a string");
  if (!Text.empty()) {
    Diags.error(token().Range, "an automaton has one " + Word);
    return false;
  }
  if (Word == "SAYS")
    Current->SaysRange = token().Range;
  Text = unescape(withoutQuotes(token().Text));
  L.advance();
  if (Word == "DOUBT" && token().isWord("ENDLESS")) {
    Current->IfEndless = true;
    L.advance();
  } else if (Word == "DOUBT" && token().isWord("LITERALS")) {
    Current->IfLiterals = true;
    L.advance();
  }
  if (token().isPunct(";"))
    L.advance();
  return true;
}

/// `DEFAULT 4 "signed overflow"`.
bool AutomatonParser::parseDefault() {
  TextRange Begin = token().Range;
  L.advance();
  unsigned Rank = 0;
  if (!token().is(Kind::Number) || token().Text.getAsInteger(10, Rank) || !Rank)
    return expected("its rank, a number from 1 on");
  L.advance();
  if (!token().is(Kind::String) || withoutQuotes(token().Text).empty())
    return expected("what is looked for, as a string");
  if (Current->Rank) {
    Diags.error(Begin, "an automaton has one DEFAULT");
    return false;
  }
  Current->Rank = Rank;
  Current->Finds = unescape(withoutQuotes(token().Text));
  L.advance();
  if (token().isPunct(";"))
    L.advance();
  return true;
}

/// `NATIVE "cbmc --signed-overflow-check"`.
bool AutomatonParser::parseNative() {
  L.advance();
  if (!token().is(Kind::String) || withoutQuotes(token().Text).trim().empty())
    return expected("an engine and its options as a string");
  Current->Native.push_back(unescape(withoutQuotes(token().Text)));
  L.advance();
  if (token().isPunct(";"))
    L.advance();
  return true;
}

/// `SOURCE "sha256:..."`.
bool AutomatonParser::parseProgram() {
  TextRange Begin = token().Range;
  L.advance();
  if (!token().is(Kind::String))
    return expected("the program's hash as a string");
  StringRef Hash = withoutQuotes(token().Text);
  constexpr size_t Digits = 64;
  StringRef Hex = Hash;
  if (Current->K != Automaton::Kind::Condition)
    Diags.error(Begin, "only a CONDITION automaton is about one SOURCE");
  else if (!Hex.consume_front("sha256:") || Hex.size() != Digits ||
           !llvm::all_of(Hex, llvm::isHexDigit))
    Diags.error(token().Range,
                "the hash is 'sha256:' and 64 hexadecimal digits");
  Current->Program = Hash.lower();
  Current->ProgramRange = token().Range;
  L.advance();
  if (token().isPunct(";"))
    L.advance();
  return true;
}

/// `EXECUTED;`
bool AutomatonParser::parseExecuted() {
  if (Current->K != Automaton::Kind::Condition)
    Diags.error(token().Range,
                "only what a CONDITION automaton covers can be EXECUTED");
  Current->IsExecuted = true;
  L.advance();
  return expectPunct(";");
}

bool AutomatonParser::parseShadow() {
  L.advance();
  if (!token().is(Kind::Word))
    return expected("the shadow's name");
  Current->Shadows.push_back({token().Range, token().Text.str()});
  L.advance();
  return expectPunct(";");
}

bool AutomatonParser::parseBlocks() {
  L.advance();
  if (!token().is(Kind::Word))
    return expected("the name of the set of blocks");
  Current->BlockSets.push_back({token().Range, token().Text.str()});
  L.advance();
  return expectPunct(";");
}

bool AutomatonParser::parseInitial() {
  TextRange Begin = token().Range;
  L.advance();
  if (!expectWord("STATE")) {
    Pending.StateLost = true;
    return false;
  }
  if (!token().is(Kind::Word)) {
    Pending.StateLost = true;
    return expected("the name of the initial state");
  }
  if (!Pending.Initial.empty()) {
    Diags.error(Begin, "an automaton has one initial state");
    Diags.note(Pending.InitialRange,
               "the initial state is '" + Twine(Pending.Initial) + "'");
    return false;
  }
  Pending.Initial = token().Text.str();
  Pending.InitialRange = token().Range;
  L.advance();
  return expectPunct(";");
}

//===----------------------------------------------------------------------===//
// States
//===----------------------------------------------------------------------===//

bool AutomatonParser::parseState() {
  State S;
  if (token().isWord("TARGET")) {
    S.IsTarget = true;
    L.advance();
  } else if (token().isWord("ACCEPTING")) {
    S.IsAccepting = true;
    if (Current->K != Automaton::Kind::Condition)
      Diags.error(token().Range,
                  "only a CONDITION automaton has accepting states");
    L.advance();
  } else if (token().isWord("PENDING") || token().isWord("FAIR")) {
    S.IsPending = true;
    S.IsFair = token().isWord("FAIR");
    if (Current->K == Automaton::Kind::Condition ||
        Current->ForEach != Automaton::Each::Program)
      Diags.error(token().Range, "only an automaton that observes the whole "
                                 "program has pending states");
    L.advance();
  }
  // Whatever is wrong with the header, the state's name stays unknown, and its
  // transitions are not complained about.
  bool SavedLost = Pending.StateLost;
  Pending.StateLost = InLostState = true;
  if (!expectWord("STATE"))
    return false;
  if (token().isWord("USEFIRST") || token().isWord("USEALL")) {
    S.UseFirst = token().isWord("USEFIRST");
    L.advance();
  }
  if (!token().is(Kind::Word))
    return expected("the state's name");
  S.Name = token().Text.str();
  S.Range = token().Range;
  L.advance();
  if (token().is(Kind::Word) && !token().isWord("AT")) {
    // `STATE USEFRST Head :`
    StringRef Nearest = nearestWord(S.Name, {"USEFIRST", "USEALL"});
    if (!Nearest.empty()) {
      Diags.error(S.Range,
                  "unknown keyword '" + Twine(S.Name) + "'" +
                      didYouMean(Nearest),
                  Nearest);
      return false;
    }
  }
  if (token().isWord("AT") && !parseAt(S))
    return false;
  if (!expectPunct(":"))
    return false;
  Pending.StateLost = SavedLost;
  InLostState = false;

  Current->States.push_back(std::move(S));
  while (startsTransition(token()) && !Diags.full()) {
    if (token().isWord("INVARIANT")) {
      Diags.error(token().Range,
                  "a state invariant cannot be woven; write it as an ASSERT");
      skipToNextItem();
      continue;
    }
    bool Known = token().isPunct("(") || token().isPunct("!") ||
                 is_contained(TransitionWords, token().Text) ||
                 token().isWord("true") || token().isWord("false");
    Known |= startsTest() || token().isWord("CHECK");
    if (!Known && !refuseQuery()) {
      StringRef Nearest = nearestWord(token().Text, TransitionWords);
      if (isItemWord(Nearest))
        Pending.StateLost = true;
      if (Nearest.empty())
        expected("a transition");
      else
        unknownWord("keyword", TransitionWords);
      Known = false;
    }
    if (!Known || !parseTransition(Current->States.back()))
      skipToNextItem();
  }
  if (!atItemStart())
    return expected("a transition");
  return true;
}

bool AutomatonParser::parseAt(State &S) {
  L.advance();
  if (!token().is(Kind::Word))
    return expected("a location after AT");
  int Index = -1;
  for (int I = 0; I != static_cast<int>(sizeof(AtWords) / sizeof(*AtWords));
       ++I)
    if (token().Text == AtWords[I])
      Index = I;
  if (Index < 0)
    return unknownWord("location", AtWords);
  S.Where = static_cast<At>(Index); // AtWords is in the order of At
  L.advance();
  return true;
}

} // namespace transver
