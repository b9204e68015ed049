//===- Liveness.cpp - Liveness properties ---------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/Liveness.h"
#include "automaton/Parser.h"
#include "shared/code/Code.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

/// A template for the automata that search the instrumented program for a
/// lasso, that is, a repeated program state. They save and compare states as
/// the termination check does, and also report the errors of the original
/// automaton. $0 is the property formula, $1 the assertion that the state does
/// not repeat, $2 the condition for saving the state and $3 the code that saves
/// it.
constexpr char Lasso[] = R"(INSTRUMENTATION AUTOMATON Waits FOR EACH LOOP
PROPERTY "$0"
LOCAL int saved = 0; LOCAL unsigned long long turn = 0; LOCAL unsigned long long lap = 0;
SHADOW state;
INITIAL STATE Head;
STATE USEFIRST Head AT LOOP_HEAD :
  MATCH cond AFTER -> $1 DO {if ($2) { $3 }} GOTO Head;
END AUTOMATON
INSTRUMENTATION AUTOMATON WaitsInCalls FOR EACH FUNCTION
LOCAL int saved = 0; LOCAL unsigned long long turn = 0; LOCAL unsigned long long lap = 0;
LOCAL auto int mine = 0;
SHADOW state;
INITIAL STATE Run;
STATE USEFIRST Run :
  MATCH FUNCTION_ENTRY AFTER -> $1 DO {if ($2) { $3 mine = 1; }} GOTO Run;
  MATCH FUNCTION_EXIT BEFORE -> DO {if (mine) saved = 0;} GOTO Run;
END AUTOMATON
INSTRUMENTATION AUTOMATON Woven
INITIAL STATE Run;
STATE USEFIRST Run :
  MATCH {reach_error()} BEFORE -> ERROR;
END AUTOMATON
)";

bool hasPendingStates(const Automaton &A) {
  return any_of(A.States, [](const State &S) { return S.IsPending; });
}

/// Parses an automaton that declares the two liveness counters and has the
/// single transition Text.
static Automaton withTransition(const Code &Text) {
  SourceText Source;
  Source.Buffers.push_back(MemoryBuffer::getMemBufferCopy(
      c::quote("INSTRUMENTATION AUTOMATON A LOCAL unsigned long long "
               "pending_turns = 0; "
               "LOCAL unsigned long long fair_turns = 0; INITIAL STATE S; "
               "STATE S : $0; END AUTOMATON",
               Text)
          .str()));
  return std::move(parseAutomata(Source).Automata.front());
}

Liveness addLivenessCounters(Automaton &A) {
  const auto Count = [](Transition &T, StringRef Counter) {
    Automaton Step =
        withTransition(c::quote("TRUE -> DO {$0++;} GOTO S", Counter));
    T.Actions.push_back(std::move(Step.States[0].Transitions[0].Actions[0]));
  };
  std::vector<std::string> Names;
  for (State &S : A.States) {
    for (Transition &T : S.Transitions) {
      if (T.To != Transition::Target::State)
        continue;
      if (A.States[T.ToState].IsPending != S.IsPending)
        Count(T, "pending_turns");
      if (A.States[T.ToState].IsFair)
        Count(T, "fair_turns");
    }
    if (!S.IsPending)
      continue;
    Names.push_back("'" + S.Name + "'");
    Automaton End = withTransition(c::quote(
        "MATCH EXIT -> ERROR(\"the program ends in the pending state $0\")",
        Names.back()));
    const auto AfterExits =
        find_if(reverse(S.Transitions), [](const Transition &T) {
          return mentions(*T.When, Trigger::Kind::Exit);
        }).base();
    if (S.UseFirst || AfterExits == S.Transitions.begin())
      S.Transitions.insert(AfterExits, std::move(End.States[0].Transitions[0]));
    if (Names.size() == 1)
      append_range(A.Locals, End.Locals);
  }
  Liveness P;
  const std::string Laps = "__transver_" + A.Name + "_fair_turns";
  P.Turns = "__transver_" + A.Name + "_pending_turns";
  P.Condition =
      c::quote("($0 & 1) == $1", P.Turns, int(!A.States[A.Initial].IsPending))
          .str();
  P.Declarations =
      c::statements("static unsigned long long $0, $1;\n", P.Turns, Laps).str();
  const bool HasFairStates =
      any_of(A.States, [](const State &S) { return S.IsFair; });
  const Code Differs = c::list(
      {"!saved", c::quote("turn != $0", P.Turns),
       HasFairStates ? c::quote("lap == $0", Laps) : Code(), "DIFFERS(state)"},
      " || ");
  P.Lasso =
      c::quote(Lasso, ResponseFormula,
               c::quote("ASSERT {$0} \"the execution can loop here forever, in "
                        "the pending state $1\"",
                        Differs, join(Names, " or ")),
               c::quote("!saved && $0 && NONDET()", P.Condition),
               c::statements("SAVE(state); saved = 1; turn = $0; lap = $1;",
                             P.Turns, Laps))
          .str();
  return P;
}

} // namespace transver
