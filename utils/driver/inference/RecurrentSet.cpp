//===- RecurrentSet.cpp - Loops that never end, though no state recurs soon -===//
//
// With an odd x, `while (x != 0) x += 2;` comes to the same state again after 2^31
// rounds. But each round that begins with an odd x leads to another one that does.
// Such a set is learnt like an invariant (inference/InvariantLearner.h), from the last states of
// a run that has not ended, and CBMC proves it closed. That a run comes into it is
// a question of reachability, whose answer is confirmed like any alarm.
//
// A set counts if it is closed whatever a signed overflow gives. If it is closed
// only up to one, the loop has an overflow, and that is said instead.
//
//===----------------------------------------------------------------------===//

#include "driver/engines/CBMC.h"
#include "driver/inference/Argument.h"
#include "driver/inference/InvariantLearner.h"
#include "driver/inference/SketchEngine.h"
#include "driver/inference/Teacher.h"
#include "llvm/ADT/StringExtras.h"
#include <deque>
#include <numeric>

using namespace llvm;

namespace transver {
namespace {

/// States of one run at one loop.
struct Seed {
  unsigned Place;
  std::vector<Sample> States;
};

/// The last rounds of P at each loop that it has been in at last.
void addSeeds(const Sketch &K, const Path &P, std::vector<Seed> &Seeds) {
  constexpr size_t Most = 5;
  std::map<unsigned, std::vector<Sample>> Last;
  for (const Seen &Each : reverse(P.States))
    if (std::vector<Sample> &Its = Last[Each.Place];
        Each.What == TraceTag::Pair && Its.size() < 2 * Most)
      Its.insert(Its.end(), {{Each.State.Now, Each.State.Now},
                             {Each.State.AtEntry, Each.State.AtEntry}});
  for (auto &[Place, States] : Last)
    if (!States.empty() && isAloneOnLine(K, K.Places[Place]))
      Seeds.push_back({Place, std::move(States)});
}

/// A set around a seed.
struct Candidate {
  unsigned Place;
  Facts Known;
  std::vector<Formula> Set = {};

  /// Makes it closed, if it can.
  bool close(Teacher &Asked, Overflow Overflows) {
    Filling With = Asked.blank();
    With.Overflows = Overflows;
    for (unsigned Patience = 10; Patience; --Patience) {
      With.Guesses[Place].Closed = Set;
      const auto Paths = Asked.ask(With);
      if (!Paths || Paths->empty())
        return bool(Paths);
      if (!all_of(*Paths, [&](const Path &P) { return learn(P); }))
        return false;
    }
    return false;
  }

  bool learn(const Path &P) {
    const auto Begin = find_if(P.States, [](const Seen &Each) {
      return Each.What == TraceTag::Inside;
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

  /// Leaves out what it is closed without: more runs come into it then.
  void widen(Teacher &Asked, Overflow Overflows) {
    Filling With = Asked.blank();
    With.Overflows = Overflows;
    With.TracesIterations = false;
    for (size_t I = Set.size(); Set.size() > 1 && I-- > 0;) {
      std::vector<Formula> &Fewer = With.Guesses[Place].Closed.emplace(Set);
      Fewer.erase(Fewer.begin() + I);
      if (const auto Paths = Asked.ask(With); Paths && Paths->empty())
        Set = Fewer;
    }
  }

  Formula whole() const {
    return std::accumulate(Set.begin(), Set.end(), Formula(1), both);
  }
};

/// Looks for a run that begins a round of P in Set; of a `do` loop the first round is
/// not one from any state.
Answer reach(StringRef Program, Session &S, const CutPoint &P,
             const Formula &Set) {
  const std::string Why =
      Set.is(1) ? "no round can leave it"
                : P.words(Set) + " holds, and each round keeps it";
  Answer A;
  if (!S.write("closed.ia",
               "INSTRUMENTATION AUTOMATON " + S.T.Property.TerminationName +
                   " FOR EACH LOOP\n"
                   "LOCAL int later = 0;\nINITIAL STATE Head;\nSTATE USEFIRST "
                   "Head AT LOOP_HEAD :\n"
                   "  MATCH cond AFTER -> ASSERT {!later || !(" +
                   sourceOf(P, Set) + ")} \"this loop never ends: " + Why +
                   "\" DO {later = 1;} GOTO Head;\nEND AUTOMATON\n",
               A))
    return A;
  const std::vector<std::string> Instead = {"automaton=" + S.file("closed.ia"),
                                            "loops=function:" + P.Function +
                                                ":" + itostr(P.Line)};
  Task Reached = S.T;
  Reached.Program = S.file("reach.c");
  Reached.Property.OverflowMayNotEnd = false;
  std::vector<std::string> Words = Instead;
  Words.push_back("profile=cbmc");
  if (!S.T.Options.Guide.empty())
    Words.push_back("automaton=" + S.T.Options.Guide);
  if (!S.T.Prepared.Transform(Words, Reached.Program))
    return A;
  Session Own(Reached, S, S.left() / 2);
  A = cbmcEngine().run(Program, Own);
  A.Instead = Instead;
  A.Reason = "a run has to come into the closed set";
  return A;
}

/// What CBMC knows of some rounds of each loop: no random input may come there.
void addSolvedSeeds(Teacher &Asked, std::vector<Seed> &Seeds) {
  Filling With = Asked.blank();
  With.Overflows = Asked.S.T.Property.OverflowMayNotEnd ? Overflow::EndsPath
                                                        : Overflow::Wraps;
  for (unsigned I = 0; I < With.Guesses.size(); ++I) {
    if (!isAloneOnLine(Asked.K, Asked.K.Places[I]) ||
        any_of(Seeds, [&](const Seed &Each) { return Each.Place == I; }))
      continue;
    With.Guesses[I] = {
        {}, std::vector<Measure>(), /*Span=*/3, {}, /*IsExact=*/true};
    for (const Path &P :
         Asked.ask(With, Asked.S.left() / 8).value_or(std::vector<Path>()))
      addSeeds(Asked.K, P, Seeds);
    With.Guesses[I] = {};
  }
}

Answer runClosedSet(StringRef Program, Session &S) {
  Answer None =
      Answer::unknown("no set of states was found that a loop never leaves");
  None.HasNoSay = true;
  Teacher Asked(Program, S);
  if (!Asked.read(S.T.Program) || !Asked.K.Trusted.empty() ||
      S.T.Facts.HasThreads)
    return None;
  const bool Wraps = !S.T.Property.OverflowMayNotEnd;
  const Overflow UpToOverflow = Wraps ? Overflow::Wraps : Overflow::EndsPath,
                 Always = Wraps ? Overflow::Wraps : Overflow::Havocs;
  std::vector<Seed> Seeds;
  for (const Path &Run : Asked.run(UpToOverflow))
    if (Run.IsUnfinished)
      addSeeds(Asked.K, Run, Seeds);
  std::deque<Candidate> Tried;
  constexpr size_t Most = 8;
  bool HasSolved = false;
  for (size_t I = 0; Tried.size() < Most && S.left() > 0; ++I) {
    if (I == Seeds.size() && !std::exchange(HasSolved, true))
      addSolvedSeeds(Asked, Seeds);
    if (I == Seeds.size())
      break;
    const Seed &From = Seeds[I];
    const CutPoint &P = Asked.K.Places[From.Place];
    if (any_of(Tried, [&](const Candidate &C) {
          return C.Place == From.Place && C.whole().in(From.States[0]);
        }))
      continue;
    Candidate &C = Tried.emplace_back(
        Candidate{From.Place, Facts(Asked.K, P, /*OfSet=*/true)});
    for (const Sample &State : From.States)
      C.Known.add(State);
    if (!C.close(Asked, UpToOverflow))
      continue;
    if (Candidate Real = C; Wraps || Real.close(Asked, Always)) {
      Real.widen(Asked, Always);
      if (Answer A = reach(Program, S, P, Real.whole());
          A.K == Answer::Kind::False)
        return A;
    } else if (None.HasNoSay) {
      C.widen(Asked, UpToOverflow);
      if (reach(Program, S, P, C.whole()).K == Answer::Kind::False)
        None = Answer::unknown(
            "the loop at " + P.where() +
            " does not end before a signed number overflows" +
            (C.Set.empty() ? "" : " once " + P.words(C.whole()) + " holds") +
            "; see --property no-overflow, or -fwrapv");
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
    Caps.RunsInChain = false;
  }

  bool supports(const Task &T) const override {
    return T.Property.AsksOnlyForEnd;
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runClosedSet(Executable, S);
  }
};

} // namespace

const Engine &recurrentSetEngine() {
  return engineSingleton<RecurrentSetEngine>();
}

} // namespace transver
