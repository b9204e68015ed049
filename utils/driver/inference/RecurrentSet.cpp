//===- RecurrentSet.cpp - Non-termination by recurrent sets ---------------===//
// SPDX-License-Identifier: Apache-2.0
//
// For odd x, `while (x != 0) x += 2;` repeats a state only after 2^31
// iterations. However, every iteration that starts with an odd x is followed by
// another such iteration. This recurrent set is learned like an invariant
// (inference/InvariantLearner.h) from the last states of an unfinished
// execution, and CBMC proves it closed. Whether the set is reachable is a
// separate query, whose counterexample is confirmed like any alarm.
//
// The set must be closed for every result of a signed overflow. If it is closed
// only until an overflow, the overflow is reported instead.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/CBMC.h"
#include "driver/inference/Argument.h"
#include "driver/inference/InvariantLearner.h"
#include "driver/inference/SketchEngine.h"
#include "driver/inference/SketchOracle.h"
#include "llvm/ADT/StringExtras.h"
#include <deque>
#include <numeric>

using namespace llvm;

namespace transver {
namespace {

/// The starting point for learning a recurrent set: states that one execution
/// had at one loop.
struct Seed {
  unsigned Place;
  std::vector<Sample> States;
};

/// For each loop on the path \p P, appends to \p Seeds the states of the loop's
/// last few iterations.
void addSeeds(const Sketch &K, const Path &P, std::vector<Seed> &Seeds) {
  constexpr size_t Most = 5;
  std::map<unsigned, std::vector<Sample>> Last;
  for (const Seen &Each : reverse(P.States))
    if (std::vector<Sample> &Its = Last[Each.Place];
        Each.Tag == TraceTag::Pair && Its.size() < 2 * Most)
      Its.insert(Its.end(), {{Each.State.Now, Each.State.Now},
                             {Each.State.AtEntry, Each.State.AtEntry}});
  for (auto &[Place, States] : Last)
    if (!States.empty() && isAloneOnLine(K, K.Places[Place]))
      Seeds.push_back({Place, std::move(States)});
}

/// A candidate recurrent set for one loop, learned from the states of a Seed.
struct Candidate {
  unsigned Place;
  InvariantLearner Known;
  std::vector<Formula> Set = {};

  /// Refines the set until CBMC proves it closed, that is, every iteration that
  /// starts in the set is followed by another that does. Returns false on
  /// failure.
  bool close(SketchOracle &Oracle, Overflow Overflows) {
    Filling With = Oracle.blank();
    With.Overflows = Overflows;
    for (unsigned AttemptsLeft = 10; AttemptsLeft; --AttemptsLeft) {
      With.Guesses[Place].Closed = Set;
      const auto Paths = Oracle.check(With);
      if (!Paths || Paths->empty())
        return bool(Paths);
      if (!all_of(*Paths, [&](const Path &P) { return learn(P); }))
        return false;
    }
    return false;
  }

  bool learn(const Path &P) {
    const auto Begin = find_if(P.States, [](const Seen &Each) {
      return Each.Tag == TraceTag::Inside;
    });
    if (Begin == P.States.end())
      return false;
    if (any_of(Set, [&](const Formula &F) { return !F.in(Begin->State); }))
      return true;
    const std::vector<Formula> New = Known.excluding(Begin->State);
    append_range(Set, New);
    if (!New.empty() || P.Fails != TraceTag::Pair)
      return !New.empty();
    const Sample &Next = P.States.back().State;
    Known.add(Next);
    erase_if(Set, [&](const Formula &F) { return !F.in(Next); });
    return true;
  }

  /// Drops each conjunct without which the set is still closed, so that more
  /// executions reach the set.
  void widen(SketchOracle &Oracle, Overflow Overflows) {
    Filling With = Oracle.blank();
    With.Overflows = Overflows;
    With.TracesIterations = false;
    for (size_t I = Set.size(); Set.size() > 1 && I-- > 0;) {
      std::vector<Formula> &Fewer = With.Guesses[Place].Closed.emplace(Set);
      Fewer.erase(Fewer.begin() + I);
      if (const auto Paths = Oracle.check(With); Paths && Paths->empty())
        Set = Fewer;
    }
  }

  Formula whole() const {
    return std::accumulate(Set.begin(), Set.end(), Formula(1), both);
  }
};

/// Searches for an execution that starts an iteration of \p P in \p Set. The
/// first iteration is skipped, because a `do` loop enters it unconditionally.
/// If \p Overflows, the set is closed only until a signed overflow.
Answer reach(StringRef Program, Session &S, const CutPoint &P,
             const Formula &Set, bool Overflows) {
  const std::string Reason =
      (Overflows ? "only a signed overflow can end this loop: "
                 : "infinite loop: ") +
      (Set.is(1) ? "no iteration can exit the loop"
                 : P.toSource(Set) + " holds, and each iteration preserves it");
  Answer A;
  if (!S.write("closed.ia",
               "INSTRUMENTATION AUTOMATON " +
                   (Overflows ? "overflow" : S.T.Property.TerminationName) +
                   " FOR EACH LOOP\n"
                   "LOCAL int later = 0;\nINITIAL STATE Head;\nSTATE USEFIRST "
                   "Head AT LOOP_HEAD :\n"
                   "  MATCH cond AFTER -> ASSERT {!later || !(" +
                   sourceOf(P, Set) + ")} \"" + Reason +
                   "\" DO {later = 1;} GOTO Head;\nEND AUTOMATON\n",
               A))
    return A;
  const std::vector<std::string> Instead = {"automaton=" + S.file("closed.ia"),
                                            "loops=function:" + P.Function +
                                                ":" + itostr(P.Line)};
  Task Reached = S.T;
  Reached.Program = S.file("reach.c");
  Reached.Property.OverflowMayDiverge = false;
  std::vector<std::string> PluginArgs = Instead;
  PluginArgs.push_back("profile=cbmc");
  if (!S.T.Options.Guide.empty())
    PluginArgs.push_back("automaton=" + S.T.Options.Guide);
  if (!S.T.Prepared.Transform(PluginArgs, Reached.Program))
    return A;
  Session Own(Reached, S, S.left() / 2);
  A = cbmcEngine().run(Program, Own);
  if (EngineAlarm *Alarm = A.alarm()) {
    Alarm->Instead = Instead;
    Alarm->Doubt = "replay must confirm that the recurrent set is reachable";
  }
  return A;
}

/// For each loop that the executions on random inputs gave no seed for, asks
/// CBMC for a few iterations and appends their states to \p Seeds.
void addSolvedSeeds(SketchOracle &Oracle, std::vector<Seed> &Seeds) {
  Filling With = Oracle.blank();
  With.Overflows = Oracle.S.T.Property.OverflowMayDiverge ? Overflow::EndsPath
                                                          : Overflow::Wraps;
  for (unsigned I = 0; I < With.Guesses.size(); ++I) {
    if (!isAloneOnLine(Oracle.K, Oracle.K.Places[I]) ||
        any_of(Seeds, [&](const Seed &Each) { return Each.Place == I; }))
      continue;
    With.Guesses[I] = {
        {}, std::vector<Measure>(), /*Span=*/3, {}, /*IsExact=*/true};
    for (const Path &P :
         Oracle.check(With, Oracle.S.left() / 8).value_or(std::vector<Path>()))
      addSeeds(Oracle.K, P, Seeds);
    With.Guesses[I] = {};
  }
}

Answer runRecurrentSet(StringRef Program, Session &S) {
  Answer None = Answer::unknown(
      "no recurrent set was found (a set of states that a loop never leaves)");
  None.open()->IsInapplicable = true;
  SketchOracle Oracle(Program, S);
  if (!Oracle.read(S.T.Program) || !Oracle.K.Trusted.empty() ||
      S.T.Facts.HasThreads)
    return None;
  const bool Wraps = !S.T.Property.OverflowMayDiverge;
  const Overflow UpToOverflow = Wraps ? Overflow::Wraps : Overflow::EndsPath,
                 Always = Wraps ? Overflow::Wraps : Overflow::Havocs;
  std::vector<Seed> Seeds;
  for (const Path &Run : Oracle.run(UpToOverflow))
    if (Run.IsUnfinished)
      addSeeds(Oracle.K, Run, Seeds);
  std::deque<Candidate> Tried;
  constexpr size_t Most = 8;
  bool HasSolved = false;
  double Spare = 0; // The seconds that are kept for replaying an overflow.
  for (size_t I = 0; Tried.size() < Most && S.left() > Spare; ++I) {
    if (I == Seeds.size() && !std::exchange(HasSolved, true))
      addSolvedSeeds(Oracle, Seeds);
    if (I == Seeds.size())
      break;
    const Seed &From = Seeds[I];
    const CutPoint &P = Oracle.K.Places[From.Place];
    if (any_of(Tried, [&](const Candidate &C) {
          return C.Place == From.Place && C.whole().in(From.States[0]);
        }))
      continue;
    Candidate &C = Tried.emplace_back(Candidate{
        From.Place, InvariantLearner(Oracle.K, P, /*ForRecurrentSet=*/true)});
    for (const Sample &State : From.States)
      C.Known.add(State);
    if (!C.close(Oracle, UpToOverflow))
      continue;
    if (Candidate Real = C; Wraps || Real.close(Oracle, Always)) {
      Real.widen(Oracle, Always);
      if (Answer A = reach(Program, S, P, Real.whole(), /*Overflows=*/false);
          A.alarm())
        return A;
    } else if (None.open()) {
      C.widen(Oracle, UpToOverflow);
      Answer A = reach(Program, S, P, C.whole(), /*Overflows=*/true);
      if (!A.alarm())
        continue;
      None = std::move(A);
      None.alarm()->Undefined =
          "termination is undefined: the loop at " + P.where() +
          " does not terminate before a signed overflow; -fwrapv defines it";
      Spare = S.left() * 3 / 4;
    }
  }
  return None;
}

class RecurrentSetEngine final : public SketchEngine {
public:
  RecurrentSetEngine()
      : SketchEngine("recurrent-set",
                     "non-termination by recurrent sets (needs CBMC)",
                     "loop-abstraction=recurrent-set") {
    // Most infinite loops repeat a state, which other engines find sooner.
    Caps.Scheduling = Priority::Fallback;
    Caps.InChain = ChainSupport::None;
  }

  bool supports(const Task &T) const override {
    return T.Property.ChecksOnlyTermination;
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runRecurrentSet(Executable, S);
  }
};

} // namespace

const Engine &recurrentSetEngine() {
  return engineSingleton<RecurrentSetEngine>();
}

} // namespace transver
