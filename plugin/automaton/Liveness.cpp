//===- Liveness.cpp - Something good happens at last ----------------------===//

#include "automaton/Liveness.h"
#include "automaton/Parser.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

/// State recording as for termination. What the first step has woven stays an error.
constexpr char Lasso[] = R"(INSTRUMENTATION AUTOMATON Waits FOR EACH LOOP
PROPERTY "<formula>"
LOCAL int saved = 0; LOCAL unsigned long long turn = 0; LOCAL unsigned long long lap = 0;
SHADOW state;
INITIAL STATE Head;
STATE USEFIRST Head AT LOOP_HEAD :
  MATCH cond AFTER -> <asserts> DO {if (<may save>) { <saves> }} GOTO Head;
END AUTOMATON
INSTRUMENTATION AUTOMATON WaitsInCalls FOR EACH FUNCTION
LOCAL int saved = 0; LOCAL unsigned long long turn = 0; LOCAL unsigned long long lap = 0;
LOCAL auto int mine = 0;
SHADOW state;
INITIAL STATE Run;
STATE USEFIRST Run :
  MATCH FUNCTION_ENTRY AFTER -> <asserts> DO {if (<may save>) { <saves> mine = 1; }} GOTO Run;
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

/// An automaton with both counters and this transition.
static Automaton withTransition(const std::string &Text) {
  SourceText Source;
  Source.Buffers.push_back(MemoryBuffer::getMemBufferCopy(
      "INSTRUMENTATION AUTOMATON A LOCAL unsigned long long pending_turns = 0; "
      "LOCAL unsigned long long fair_turns = 0; INITIAL STATE S; STATE S : " +
      Text + "; END AUTOMATON"));
  return std::move(parseAutomata(Source).Automata.front());
}

Liveness countTurns(Automaton &A) {
  const auto Count = [](Transition &T, const std::string &Counter) {
    Automaton Step = withTransition("TRUE -> DO {" + Counter + "++;} GOTO S");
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
    Automaton End = withTransition(
        "MATCH EXIT -> ERROR(\"the program ends in the pending state " +
        Names.back() + "\")");
    const auto BehindOwn =
        find_if(reverse(S.Transitions), [](const Transition &T) {
          return mentions(*T.When, Trigger::Kind::Exit);
        }).base();
    if (S.UseFirst || BehindOwn == S.Transitions.begin())
      S.Transitions.insert(BehindOwn, std::move(End.States[0].Transitions[0]));
    if (Names.size() == 1)
      append_range(A.Locals, End.Locals);
  }
  Liveness P;
  const std::string Laps = "__transver_" + A.Name + "_fair_turns";
  P.Turns = "__transver_" + A.Name + "_pending_turns";
  P.Condition =
      "(" + P.Turns + " & 1) == " + (A.States[A.Initial].IsPending ? "0" : "1");
  P.Declarations = "static unsigned long long " + P.Turns + ", " + Laps + ";\n";
  const bool AsksFair =
      any_of(A.States, [](const State &S) { return S.IsFair; });
  const std::pair<std::string, std::string> Parts[] = {
      {"<formula>", ServedFormula},
      {"<asserts>", "ASSERT {!saved || turn != " + P.Turns +
                        (AsksFair ? " || lap == " + Laps : "") +
                        " || DIFFERS(state)} \"the run can go round here for "
                        "ever, in the pending state " +
                        join(Names, " or ") + "\""},
      {"<may save>", "!saved && " + P.Condition + " && NONDET()"},
      {"<saves>",
       "SAVE(state); saved = 1; turn = " + P.Turns + "; lap = " + Laps + ";"}};
  P.Lasso = Lasso;
  for (const auto &[Word, Text] : Parts)
    for (size_t At; (At = P.Lasso.find(Word)) != std::string::npos;)
      P.Lasso.replace(At, Word.size(), Text);
  return P;
}

} // namespace transver
