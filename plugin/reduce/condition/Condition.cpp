//===- Condition.cpp - Condition automata ---------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/condition/Condition.h"
#include "automaton/CParser.h"
#include "automaton/DiagnosticSink.h"
#include "automaton/print/Print.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

using namespace llvm;

namespace transver {

//===----------------------------------------------------------------------===//
// Canonical text
//===----------------------------------------------------------------------===//

std::string canonicalText(StringRef Text) {
  auto IsWord = [](char C) {
    return isalnum(static_cast<unsigned char>(C)) || C == '_' || C == '$';
  };
  std::string Out;
  bool Space = false;
  for (size_t I = 0; I < Text.size(); ++I) {
    char C = Text[I];
    StringRef Rest = Text.substr(I);
    if (hasPrefix(Rest, "/*") || hasPrefix(Rest, "//")) {
      size_t End = Rest.find(Rest[1] == '*' ? "*/" : "\n", 2);
      I = End == StringRef::npos ? Text.size() : I + End + (Rest[1] == '*');
      Space = true;
      continue;
    }
    if (isspace(static_cast<unsigned char>(C)) || hasPrefix(Rest, "\\\n")) {
      Space = true;
      continue;
    }
    // Keep a space where it separates tokens, as in `a b`, `+ +` and `/ *`.
    if (Space && !Out.empty() &&
        ((IsWord(Out.back()) && IsWord(C)) || (Out.back() == '/' && C == '*') ||
         (Out.back() == C && StringRef("+-&|<>=").contains(C))))
      Out += ' ';
    Space = false;
    Out += C;
    if (C != '"' && C != '\'')
      continue;
    while (++I < Text.size()) {
      Out += Text[I];
      if (Text[I] == '\\' && I + 1 < Text.size())
        Out += Text[++I];
      else if (Text[I] == C)
        break;
    }
  }
  while (!Out.empty() && Out.back() == ';')
    Out.pop_back();
  return Out;
}

/// Parses \p Text as a C expression. Returns null on a syntax error.
static std::unique_ptr<CExpr> parseExpression(StringRef Text) {
  SourceText Source;
  Source.Buffers.push_back(MemoryBuffer::getMemBufferCopy(Text));
  std::vector<AutomatonDiagnostic> Messages;
  DiagnosticSink Diags(Messages);
  Lexer L(Source, Diags, {0, 0, static_cast<unsigned>(Text.size())});
  CParser P(L, Diags, CParser::Mode::Pattern);
  std::unique_ptr<CExpr> E = P.parseWholeExpression();
  return Messages.empty() ? std::move(E) : nullptr;
}

static std::string print(const CExpr &E) {
  std::string Text;
  raw_string_ostream OS(Text);
  printExpr(OS, E, [](const CExpr &) { return false; });
  return canonicalText(OS.str());
}

std::string canonicalExpression(StringRef Text) {
  std::unique_ptr<CExpr> E = parseExpression(Text);
  return E ? print(*E) : canonicalText(Text);
}

/// Returns the branch label \p Text, given without its brackets, in normalized
/// form and without leading negations. Sets \p Outcome to false if an odd
/// number of negations was removed. For example, `!(x > 0)` yields `x>0` and
/// false.
static std::string canonicalAtom(StringRef Text, bool &Outcome) {
  Outcome = true;
  std::unique_ptr<CExpr> E = parseExpression(Text);
  if (E) {
    const CExpr *Atom = E.get();
    for (; Atom->K == CExpr::Kind::Prefix && Atom->Text == "!";
         Atom = Atom->Operands[0].get())
      Outcome = !Outcome;
    return print(*Atom);
  }
  // The text does not parse. Strip enclosing `!(` and `)` textually.
  Text = Text.trim();
  while (Text.size() > 3 && Text.substr(0, 2) == "!(" && Text.back() == ')') {
    Outcome = !Outcome;
    Text = Text.drop_front(2).drop_back().trim();
  }
  return canonicalText(Text);
}

EdgeLabel readLabel(StringRef Text) {
  Text = Text.trim();
  EdgeLabel L;
  L.IsBranch = Text.size() >= 2 && Text.front() == '[' && Text.back() == ']';
  L.Text = L.IsBranch ? canonicalAtom(Text.drop_front().drop_back(), L.Outcome)
                      : canonicalText(Text);
  return L;
}

NamedPlace readPlace(StringRef Place) {
  // The syntax is file:line or file:line:column. A file name that ends in a
  // colon and a number is therefore misread.
  unsigned Numbers[2] = {0, 0}, Count = 0;
  while (Count < 2) {
    auto [Rest, Last] = Place.rsplit(':');
    unsigned Number;
    if (Rest == Place || Last.getAsInteger(10, Number))
      break;
    Numbers[Count++] = Number;
    Place = Rest;
  }
  return {Place, Numbers[Count == 2], Count == 2 ? Numbers[0] : 0};
}

//===----------------------------------------------------------------------===//
// CPAchecker's blank edges
//===----------------------------------------------------------------------===//

/// Returns true for the label of a CPAchecker BlankEdge, which performs no
/// operation. Such a label is empty, a description, or the text of a jump
/// statement.
static bool isBlank(StringRef Canonical) {
  static const StringSet<> KnownLabels = {"",
                                          "INITGLOBALVARS",
                                          "Functionstartdummyedge",
                                          "while",
                                          "do",
                                          "for",
                                          "skip",
                                          "else",
                                          "break",
                                          "{",
                                          "}",
                                          "continue",
                                          "enddo",
                                          "endif",
                                          "defaultreturn"};
  std::string Squeezed;
  for (char C : Canonical)
    if (C != ' ')
      Squeezed += C;
  StringRef Text = Squeezed;
  return KnownLabels.count(Text) || hasPrefix(Text, "Goto:") ||
         hasPrefix(Text, "Label:") || hasPrefix(Canonical, "goto ") ||
         hasPrefix(Text, "switch(") || hasPrefix(Text, "case:") ||
         (!Text.empty() && Text.back() == ':');
}

namespace {

/// Translates a parsed automaton into a Condition.
class Compiler {
public:
  Compiler(Condition &C, const StringSet<> &Declared)
      : C(C), Declared(Declared) {}

  void run() {
    const Automaton &A = C.Parsed.Automata.front();
    C.IsCPAchecker = A.K == Automaton::Kind::Observer;
    C.Program = A.Program;
    C.ProvesNothing |= A.IsExecuted;
    if (C.IsCPAchecker)
      readCounters(A);
    C.IsContracted = C.IsCPAchecker && beginsWithBlank(A);
    for (const State &S : A.States)
      addState(A, S);
    C.Initial = A.Initial < C.States.size() ? A.Initial : ResidualState;
    if (C.IsContracted && C.Initial != ResidualState && !contract(C, Declared))
      C.warning(C.States[A.Initial].Range,
                "the condition does not begin with the declarations of this "
                "program; no paths are removed");
    else if (C.IsCPAchecker && C.Initial != ResidualState && !C.IsContracted)
      skipBlankEdges();
    C.finish();
  }

private:
  /// Returns true if the first labeled transition of the automaton \p A matches
  /// an empty label or "INIT GLOBAL VARS". That is how the automata begin that
  /// CPAchecker generates for a whole program.
  static bool beginsWithBlank(const Automaton &A) {
    if (A.Initial >= A.States.size())
      return false;
    for (const Transition &T : A.States[A.Initial].Transitions)
      if (T.When->K == Trigger::Kind::Text)
        return T.When->Text.empty() || T.When->Text == "INIT GLOBAL VARS";
    return false;
  }

  /// Reads the only two variables that CPAchecker uses: a branch counter and
  /// its constant threshold.
  void readCounters(const Automaton &A) {
    for (const Local &V : A.Locals) {
      unsigned Value;
      if (V.Name == "branchingThreshold" &&
          !StringRef(V.Init).getAsInteger(10, Value) && Value > 0)
        C.Threshold = Value;
      else if (V.Name != "branchingCount" || V.Init != "0")
        C.error(V.Range,
                "variables are not allowed in a condition, except CPAchecker's "
                "'branchingThreshold' and 'branchingCount'");
    }
  }

  void addState(const Automaton &A, const State &S) {
    ConditionState &New = C.States.emplace_back();
    New.Name = S.Name;
    New.Range = S.Range;
    New.UseFirst = S.UseFirst;
    New.IsAccepting = C.IsCPAchecker ? S.Name == "__TRUE" : S.IsAccepting;
    New.IsInner = C.IsCPAchecker && isInnerName(S.Name);
    // CPAchecker's state `__FALSE` stands for the paths that were not verified,
    // so its transitions are ignored.
    if (C.IsCPAchecker && S.Name == "__FALSE")
      return;
    if (S.IsTarget || S.Where != At::True)
      C.error(S.Range, "a state of a condition cannot be an error state or be "
                       "restricted to certain locations");
    for (const Transition &T : S.Transitions)
      addTransition(A, New, T);
  }

  static bool isInnerName(StringRef Name) {
    if (!hasPrefix(Name, "ARG"))
      return false;
    auto [State, Edge] = Name.drop_front(3).split('M');
    unsigned Number;
    return !State.getAsInteger(10, Number) && !Edge.getAsInteger(10, Number);
  }

  void addTransition(const Automaton &A, ConditionState &S,
                     const Transition &T) {
    ConditionTransition New;
    New.When = T.When.get();
    New.Range = T.Range;
    if (T.To != Transition::Target::State)
      return C.error(
          T.TargetRange,
          "the target of a transition in a condition must be a state");
    if (T.ToState < A.States.size() &&
        !(C.IsCPAchecker && A.States[T.ToState].Name == "__FALSE"))
      New.To = T.ToState;
    bool ToAccepting = New.To != ResidualState &&
                       (C.IsCPAchecker ? A.States[New.To].Name == "__TRUE"
                                       : A.States[New.To].IsAccepting);
    if (S.IsAccepting && C.IsCPAchecker && !ToAccepting)
      return C.error(T.TargetRange, "a transition from the accepting state "
                                    "'__TRUE' must lead to '__TRUE'");
    for (const Action &Act : T.Actions) {
      if (Act.K == Action::Kind::Assume) {
        StringRef Text = StringRef(Act.Text).trim().rtrim(';').trim();
        New.IsTrue &= Text == "true" || Text == "1" || Text.empty();
      } else if (Act.K == Action::Kind::Do && C.IsCPAchecker) {
        std::string Text = canonicalText(StringRef(Act.Text));
        if (Text == "branchingCount=0")
          New.Counter = ConditionTransition::Count::Reset;
        else if (Text == "branchingCount=branchingCount+1")
          New.Counter = ConditionTransition::Count::Increment;
        else
          C.error(Act.Range, "a condition cannot execute statements");
      } else if (Act.K != Action::Kind::Print) {
        C.error(Act.Range,
                "the only actions allowed in a condition are assumptions");
      }
    }
    New.IsCatchAll = C.IsCPAchecker && ToAccepting && !S.IsAccepting &&
                     T.When->K == Trigger::Kind::True;
    if (T.When->K == Trigger::Kind::Text && C.IsContracted) {
      StringRef Text = StringRef(T.When->Text).trim();
      bool InBrackets =
          Text.size() >= 2 && Text.front() == '[' && Text.back() == ']';
      if (InBrackets)
        Text = Text.drop_front().drop_back().trim();
      // CPAchecker labels both outcomes of an assumption with the statement in
      // brackets, such as `[__VERIFIER_assume(x > 0);]`. Do not treat this as a
      // branch, since one of the outcomes ends the path.
      New.Label.IsBranch = InBrackets && !Text.empty() && Text.back() != ';';
      New.Text = C.Texts.add(canonicalText(Text));
    } else if (T.When->K == Trigger::Kind::Text) {
      New.Label = readLabel(T.When->Text);
    }
    S.Transitions.push_back(std::move(New));
  }

  /// Bypasses the automaton states that only match one of CPAchecker's blank
  /// (no-op) edges, since no program step corresponds to such an edge. The
  /// default transitions of these states can be ignored, because default
  /// transitions apply only to branches.
  void skipBlankEdges() {
    C.Initial = skipBlanks(C.Initial);
    for (ConditionState &S : C.States)
      for (ConditionTransition &T : S.Transitions)
        T.To = skipBlanks(T.To);
    for (unsigned I = 0; I < C.States.size(); ++I)
      dropBlanks(I);
  }

  /// Returns the transition of the automaton state \p I that matches an edge
  /// label, if there is exactly one and its label is not a branch outcome.
  /// Otherwise returns null.
  const ConditionTransition *onlyListed(unsigned I) const {
    const ConditionTransition *Only = nullptr;
    for (const ConditionTransition &T : C.States[I].Transitions) {
      if (T.When->K == Trigger::Kind::True || T.When->K == Trigger::Kind::Equal)
        continue;
      if (Only || T.When->K != Trigger::Kind::Text || T.Label.IsBranch)
        return nullptr;
      Only = &T;
    }
    return Only;
  }

  /// Returns true if state \p I has a wildcard transition that skips arbitrary
  /// operations. A transition for one of CPAchecker's blank (no-op) edges then
  /// marks a position in the path, so the state cannot be bypassed.
  bool waits(unsigned I) const {
    for (const ConditionTransition &T : C.States[I].Transitions)
      if (T.When->K == Trigger::Kind::True && !T.IsCatchAll &&
          T.To != ResidualState)
        return true;
    return false;
  }

  unsigned skipBlanks(unsigned I) const {
    for (unsigned Steps = 0; I != ResidualState && !C.States[I].IsAccepting &&
                             Steps <= C.States.size();
         ++Steps) {
      const ConditionTransition *Only = onlyListed(I);
      if (!Only || !isBlank(Only->Label.Text) || waits(I))
        return I;
      I = Only->IsTrue ? Only->To : ResidualState;
    }
    return I;
  }

  /// Removes the remaining transitions for CPAchecker's blank (no-op) edges,
  /// and warns if that changes the condition's meaning.
  void dropBlanks(unsigned I) {
    const bool ChangesMeaning = waits(I) || !onlyListed(I);
    erase_if(C.States[I].Transitions, [&](const ConditionTransition &T) {
      const bool Blank = T.When->K == Trigger::Kind::Text &&
                         !T.Label.IsBranch && isBlank(T.Label.Text);
      if (Blank && ChangesMeaning)
        C.warning(T.Range, "this no-op edge of CPAchecker corresponds to no "
                           "program step; the transition is never taken");
      return Blank;
    });
  }

  Condition &C;
  const StringSet<> &Declared;
};

} // namespace

std::vector<bool>
Condition::reaching(function_ref<bool(const ConditionState &)> IsGoal) const {
  std::vector<bool> Result(States.size());
  std::vector<std::vector<unsigned>> From(States.size());
  std::vector<unsigned> Work;
  for (unsigned I = 0; I < States.size(); ++I) {
    if (IsGoal(States[I]))
      Work.push_back(I);
    // CPAchecker's default transition accepts the branch outcomes that have no
    // transition of their own, because those are infeasible. Removing only
    // infeasible paths does not justify duplicating code, so default
    // transitions are ignored here.
    for (const ConditionTransition &T : States[I].Transitions)
      if (T.IsTrue && T.To < States.size() && !(IsContracted && T.IsCatchAll))
        From[T.To].push_back(I);
  }
  while (!Work.empty()) {
    unsigned I = Work.back();
    Work.pop_back();
    if (!Result[I])
      append_range(Work, From[I]);
    Result[I] = true;
  }
  return Result;
}

/// Returns the source line that a program step must be on to match the trigger
/// \p T, or 0 if \p T does not require a particular line.
static unsigned requiredLine(const Trigger &T) {
  if (T.K == Trigger::Kind::And)
    return requiredLine(*T.Operands[0]);
  return T.K == Trigger::Kind::Place ? readPlace(T.Text).Line : 0;
}

void Condition::finish() {
  constexpr size_t Few = 8;
  for (ConditionState &S : States)
    if (S.Transitions.size() > Few) {
      S.ByLine = std::make_unique<decltype(S.ByLine)::element_type>();
      for (unsigned I = 0; I < S.Transitions.size(); ++I)
        (*S.ByLine)[requiredLine(*S.Transitions[I].When)].push_back(I);
    }
  CanAccept = reaching([](const ConditionState &S) { return S.IsAccepting; });
  ReachesCatchAll = reaching([](const ConditionState &S) {
    return any_of(S.Transitions, [](const auto &T) { return T.IsCatchAll; });
  });
}

std::unique_ptr<Condition> readCondition(std::unique_ptr<MemoryBuffer> Buffer,
                                         const StringSet<> &Declared) {
  auto C = std::make_unique<Condition>();
  // A witness is a YAML list of entries, each with an entry_type.
  StringRef Text = Buffer->getBuffer();
  bool IsYaml = Text.contains("entry_type") && !Text.contains("AUTOMATON");
  C->Source.Buffers.push_back(std::move(Buffer));
  if (IsYaml) {
    readWitness(*C);
  } else {
    ParseOptions Options;
    Options.UndefinedStateIsResidual = true;
    C->Parsed = parseAutomata(C->Source, Options);
  }
  if (C->Parsed.hasErrors())
    return C;
  const Automaton &A = C->Parsed.Automata.front();
  if (C->Parsed.Automata.size() != 1)
    C->error(A.NameRange,
             "a condition file must contain exactly one automaton");
  else if (A.K != Automaton::Kind::Observer &&
           A.K != Automaton::Kind::Condition)
    C->error(A.NameRange, "expected a CONDITION automaton or an OBSERVER "
                          "automaton generated by CPAchecker");
  else
    Compiler(*C, Declared).run();
  return C;
}

} // namespace transver
