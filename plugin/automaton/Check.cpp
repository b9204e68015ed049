//===- Check.cpp - Semantic checks of automata ----------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Checks the names of states, captures and variables, and warns about dead
// transitions and unreachable states. Weaving must not change the program's
// behavior, so an operation may read anything, but may write only automaton
// variables and call only building blocks (CheckOperations.cpp).
//
//===----------------------------------------------------------------------===//

#include "automaton/Check.h"
#include "llvm/ADT/StringMap.h"

using namespace llvm;

namespace transver {

namespace {

//===----------------------------------------------------------------------===//
// Names
//===----------------------------------------------------------------------===//

template <typename T>
void checkTwice(const std::vector<T> &Items, StringRef Description,
                DiagnosticSink &Diags, TextRange T::*Place = &T::Range) {
  StringMap<const T *> Seen;
  for (const T &Item : Items) {
    auto Inserted = Seen.try_emplace(Item.Name, &Item);
    if (Inserted.second || Item.Name.empty())
      continue;
    Diags.error(Item.*Place,
                Description + " '" + Twine(Item.Name) + "' is defined twice");
    Diags.note(Inserted.first->second->*Place, "previous definition is here");
  }
}

void resolveStates(Automaton &A, const PendingNames &Pending,
                   ParseOptions Options, DiagnosticSink &Diags) {
  StringMap<unsigned> Index;
  for (unsigned I = 0; I != A.States.size(); ++I)
    Index.try_emplace(A.States[I].Name, I);
  // Only CPAchecker's condition files may name undefined states.
  const bool MayBeUndefined =
      Options.UndefinedStateIsResidual && A.K != Automaton::Kind::Condition;
  const auto Unknown = [&](StringRef Name, TextRange Range) {
    Diags.misspelled(Range, "unknown state '" + Name + "'",
                     nearestName(Name, A.States));
  };
  for (const PendingNames::Goto &G : Pending.Gotos) {
    // The transition was dropped because of an error after its GOTO.
    if (G.State >= A.States.size() ||
        G.Transition >= A.States[G.State].Transitions.size())
      continue;
    Transition &T = A.States[G.State].Transitions[G.Transition];
    if (const auto Found = Index.find(G.Name); Found != Index.end()) {
      T.ToState = Found->second;
    } else if (G.Name == "ERROR" || G.Name == "STOP" || G.Name == "BREAK") {
      T.To = G.Name == "ERROR"  ? Transition::Target::Error
             : G.Name == "STOP" ? Transition::Target::Stop
                                : Transition::Target::Break;
    } else {
      T.ToState = ResidualState;
      if (!MayBeUndefined && !Pending.HasUnparsedState)
        Unknown(G.Name, G.Range);
    }
  }
  if (Pending.HasUnparsedState)
    return;
  if (Pending.Initial.empty())
    Diags.error(A.NameRange, "automaton '" + A.Name + "' has no INITIAL STATE");
  else if (Index.count(Pending.Initial))
    A.Initial = Index[Pending.Initial];
  else if (MayBeUndefined)
    A.Initial = ResidualState;
  else
    Unknown(Pending.Initial, Pending.InitialRange);
}

void checkDollars(const Automaton &A, const PendingNames &Pending,
                  DiagnosticSink &Diags) {
  for (const DollarName &D : Pending.Dollars) {
    if (findNamed(A.Locals, D.Name) || findNamed(A.ElementSets, D.Name))
      continue;
    StringRef Nearest = nearestName(D.Name, A.Locals, A.ElementSets);
    Diags.error(D.Range,
                "unknown automaton variable '" + Twine(D.Name) + "'" +
                    didYouMean(Nearest),
                Nearest.empty() ? "" : ("$$" + Nearest).str());
  }
}

const Trigger *findStatement(const Trigger &T) {
  if (T.K == Trigger::Kind::Statement)
    return &T;
  for (const auto &Operand : T.Operands)
    if (const Trigger *Found = findStatement(*Operand))
      return Found;
  return nullptr;
}

/// Checks the uses of `MATCH STATEMENT`. The start of a statement is not a CFA
/// edge, so such a transition cannot change the automaton's state. The trigger
/// is therefore allowed only in automata with a single state.
void checkStatements(const Automaton &A, DiagnosticSink &Diags) {
  for (const State &S : A.States)
    for (const Transition &T : S.Transitions)
      if (const Trigger *Found = findStatement(*T.When)) {
        if (A.K != Automaton::Kind::Instrumentation ||
            A.ForEach != Automaton::Each::Program || A.States.size() > 1)
          Diags.error(Found->Range, "'MATCH STATEMENT' needs an "
                                    "INSTRUMENTATION automaton with one state "
                                    "and one instance");
        else if (T.Place == Placement::After)
          Diags.error(Found->Range,
                      "'MATCH STATEMENT' cannot be combined with AFTER");
      }
}

/// Checks that a condition automaton has no operations and no errors, and that
/// no transition leaves its accepting states (Reducers, Definition 2.1).
void checkCondition(const Automaton &A, DiagnosticSink &Diags) {
  for (const Local &Variable : A.Locals)
    Diags.error(Variable.Range, "a condition automaton cannot have variables");
  for (const ElementSet &Set : A.ElementSets)
    Diags.error(Set.Range, "a condition automaton cannot have variables");
  for (const State &S : A.States) {
    if (S.IsTarget)
      Diags.error(S.Range, "a condition automaton cannot have a TARGET STATE; "
                           "use an ACCEPTING STATE");
    if (S.Where != At::True)
      Diags.error(
          S.Range,
          "the states of a condition automaton cannot have an AT clause");
    for (const Transition &T : S.Transitions) {
      for (const Action &Act : T.Actions)
        if (Act.K != Action::Kind::Assume)
          Diags.error(Act.Range,
                      "a condition automaton allows only ASSUME actions");
      if (T.Place != Placement::Default)
        Diags.error(T.Range,
                    "a condition automaton cannot use BEFORE or AFTER");
      if (T.To != Transition::Target::State)
        Diags.error(T.TargetRange,
                    "a transition of a condition automaton must go to a state");
      else if (S.IsAccepting && T.ToState < A.States.size() &&
               !A.States[T.ToState].IsAccepting)
        Diags.error(T.TargetRange,
                    "a transition cannot leave the accepting states: '" +
                        Twine(A.States[T.ToState].Name) +
                        "' is not accepting, and '" + S.Name + "' is");
    }
  }
}

bool matchesEverything(const Transition &T) {
  return T.When->K == Trigger::Kind::True && !T.Where;
}

void warnDeadTransitions(const Automaton &A, DiagnosticSink &Diags) {
  for (const State &S : A.States) {
    for (size_t I = 1; S.UseFirst && I < S.Transitions.size(); ++I) {
      if (!matchesEverything(S.Transitions[I - 1]))
        continue;
      Diags.warning(S.Transitions[I].Range, "the transition is never taken");
      Diags.note(S.Transitions[I - 1].When->Range,
                 "the preceding trigger always matches");
      break;
    }
  }
}

void warnUnreachableStates(const Automaton &A, DiagnosticSink &Diags) {
  if (A.Initial >= A.States.size())
    return;
  std::vector<bool> Reached(A.States.size(), false);
  std::vector<unsigned> Work = {A.Initial};
  Reached[A.Initial] = true;
  while (!Work.empty()) {
    unsigned Index = Work.back();
    Work.pop_back();
    for (const Transition &T : A.States[Index].Transitions) {
      if (T.To != Transition::Target::State || T.ToState >= Reached.size() ||
          Reached[T.ToState])
        continue;
      Reached[T.ToState] = true;
      Work.push_back(T.ToState);
    }
  }
  for (size_t I = 0; I != A.States.size(); ++I) {
    const State &S = A.States[I];
    // Do not warn about these two states, which CPAchecker writes into every
    // condition file.
    if (!Reached[I] && S.Name != "__TRUE" && S.Name != "__FALSE")
      Diags.warning(S.Range, "state '" + Twine(S.Name) + "' is unreachable");
  }
}

} // namespace

void checkAutomaton(Automaton &A, const PendingNames &Pending,
                    ParseOptions Options, DiagnosticSink &Diags) {
  unsigned ErrorsBefore = Diags.mark().Errors;
  checkTwice(A.States, "state", Diags);
  checkTwice(A.Locals, "automaton variable", Diags);
  checkTwice(A.ElementSets, "set", Diags);
  for (const ElementSet &Set : A.ElementSets)
    if (findNamed(A.Locals, Set.Name))
      Diags.error(Set.Range,
                  "'" + Twine(Set.Name) + "' is already an automaton variable");
  checkTwice(A.Shadows, "shadow", Diags);
  checkTwice(A.BlockSets, "set of blocks", Diags);
  if (A.States.empty() && !Pending.HasUnparsedState)
    Diags.error(A.NameRange, "automaton '" + Twine(A.Name) + "' has no states");
  else
    resolveStates(A, Pending, Options, Diags);
  const bool PerRun = A.isPerLoopOrFunction();
  if (!A.Shadows.empty() && !PerRun && !Pending.HasUnparsedState)
    Diags.error(
        A.Shadows.front().Range,
        "a SHADOW needs an automaton FOR EACH LOOP or FOR EACH FUNCTION");
  if (!A.ElementSets.empty() && PerRun)
    Diags.error(A.ElementSets.front().Range,
                "a set cannot be declared in an automaton FOR EACH LOOP or FOR "
                "EACH FUNCTION");
  checkDollars(A, Pending, Diags);
  checkTransitions(A, Pending, Options, Diags);
  checkStatements(A, Diags);
  if (A.K == Automaton::Kind::Condition)
    checkCondition(A, Diags);
  warnDeadTransitions(A, Diags);
  // Warn about unreachable states only if there was no error, since a
  // transition dropped because of an error may be the one that reaches a state.
  if (Diags.mark().Errors == ErrorsBefore && !Pending.HasUnparsedState &&
      !A.States.empty())
    warnUnreachableStates(A, Diags);
}

void checkFile(const std::vector<Automaton> &Automata, DiagnosticSink &Diags) {
  checkTwice(Automata, "automaton", Diags, &Automaton::NameRange);
}

} // namespace transver
