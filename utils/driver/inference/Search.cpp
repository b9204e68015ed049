//===- Search.cpp - From counterexamples to a proof -----------------------===//

#include "driver/inference/Search.h"
#include "driver/inference/Argument.h"
#include "driver/inference/RankingSynthesis.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

static unsigned patienceWith(const Sketch &K) {
  return 30 + 5 * K.Places.size();
}

Search::Search(Teacher &Asked)
    : Asked(Asked), With(Asked.blank()), Patience(patienceWith(Asked.K)) {
  With.Links.flip();
  With.TracesIterations = false;
  for (size_t I = 0; I < With.Guesses.size(); ++I) {
    const CutPoint &P = Asked.K.Places[I];
    Places.push_back(
        {P, With.Guesses[I] = firstGuess(Asked.K, P), Facts(Asked.K, P)});
  }
}

void Search::lookAtRuns() {
  HasRun = true;
  for (const Path &Run : Asked.run(With.Overflows)) {
    // (Of memory a run knows less than CBMC.)
    IsOver |= Run.Fails && !Asked.K.QueriesValidity && Asked.K.HasMoreExact;
    for (const auto &[What, Index, State] : Run.States) {
      Place &Here = Places[Index];
      const int Turns = Here.P.find(Term::Role::Turns);
      if (What == TraceTag::Checked)
        Here.Known.addOfRun(State);
      else if (none_of(Here.P.Terms,
                       [](const Term &T) { return T.OfPointer; }) &&
               (Turns < 0 || (State.AtEntry[Here.P.find(Term::Role::Waits)] &&
                              State.AtEntry[Turns] == State.Now[Turns])))
        Here.Run.push_back(State);
    }
  }
  for (Place &Here : Places) {
    Here.Shown.clear();
    Here.At = any_of(Here.P.Terms, [](const Term &T) { return T.IsGiven; })
                  ? Stage::WithFacts
                  : Stage::Alone;
    if (Here.G.Order && !Here.HasFallen && Here.At == Stage::Alone)
      findOrder(Here);
  }
}

bool Search::allowConditions() {
  if (std::exchange(HasConditions, true))
    return false;
  Patience = patienceWith(Asked.K);
  for (Place &Here : Places) {
    Here.Known.allowConditions();
    append_range(Here.G.Facts, firstGuess(Asked.K, Here.P).Facts);
  }
  return true;
}

/// Sees to it that the facts exclude State, if they can.
bool Search::exclude(Place &Here, const Sample &State) {
  if (any_of(Here.G.Facts, [&](const Formula &F) { return !F.in(State); }))
    return true;
  const std::vector<Formula> New = Here.Known.excluding(State);
  append_range(Here.G.Facts, New);
  HasLearnt |= !New.empty();
  return !New.empty();
}

/// Learns facts from P; whether it cannot be told from a run.
bool Search::follow(const Path &P) {
  bool IsReal = true;
  for (const Seen &Each : P.States) {
    Place &Here = Places[Each.Place];
    if (Each.What == TraceTag::Assumed && exclude(Here, Each.State)) {
      Here.Excluded.push_back(Each.State);
      IsReal = false;
    } else if (Each.What == TraceTag::Checked && IsReal) {
      Here.Known.add(Each.State);
      const size_t Before = Here.G.Facts.size();
      erase_if(Here.G.Facts,
               [&](const Formula &F) { return !F.in(Each.State); });
      if (Here.G.Facts.size() == Before)
        continue;
      HasLearnt = true;
      erase_if(Here.Excluded,
               [&](const Sample &State) { return !exclude(Here, State); });
    }
  }
  return IsReal;
}

void Search::findOrder(Place &Here) {
  HasLearnt = true;
  for (; Here.At != Stage::Open;
       Here.At = Stage(int(Here.At) + 1), Here.Shown.clear()) {
    Here.G.Span = Here.At == Stage::TwoRounds ? 2 : 1;
    if (Here.Shown.size() > (Here.At <= Stage::Alone ? 2 : 12) ||
        (Here.G.Span > 1 && Here.P.Is != CutPoint::Kind::Loop))
      continue;
    std::vector<Sample> Rounds;
    for (size_t I = Here.G.Span - 1; I < Here.Run.size(); ++I)
      if (Here.G.Span == 1)
        Rounds.push_back(Here.Run[I]);
      else if (Here.Run[I - 1].Now == Here.Run[I].AtEntry)
        Rounds.push_back({Here.Run[I].Now, Here.Run[I - 1].AtEntry});
    append_range(Rounds, Here.Shown);
    Here.G.Order = transver::findOrder(
        Here.P, Rounds, Here.At == Stage::Alone ? Effort::Pairs : Effort::All);
    if (Here.G.Order && Here.At == Stage::WithConditions)
      allowConditions();
    if (Here.G.Order)
      return;
  }
  Here.G.Order.reset();
}

void Search::learn(ArrayRef<Path> Paths) {
  // Most first guesses are right, and were asked as cheaply as can be.
  if (!std::exchange(With.TracesIterations, true)) {
    if (Asked.K.ChecksReachability)
      lookAtRuns();
    else if (Asked.S.T.Property.MayAssumeFits)
      With.Overflows = Overflow::EndsPath;
    return;
  }
  HasLearnt = false;
  bool IsStuck = false;
  for (const Path &P : Paths) {
    if (P.Fails == TraceTag::Link && P.Of < With.Links.size()) {
      With.Links[P.Of] = false;
      for (Place &Here : Places)
        Here.HasFallen = false;
      HasLearnt = true;
    } else if (P.Fails != TraceTag::Pair || P.States.empty()) {
      IsStuck |= !HasRun || (follow(P) && P.Fails == TraceTag::Error);
    } else if (Place &Here = Places[P.Of];
               Here.At < Stage::WithFacts || follow(P)) {
      Here.Shown.push_back(P.States.back().State);
      if (HasRun) {
        findOrder(Here);
        continue;
      }
      const auto Order = transver::findOrder(Here.P, Here.Shown, Effort::Plain);
      if (Order && Order->size() == 1 && Here.Shown.size() <= 2 &&
          none_of(Here.P.Terms, [](const Term &T) { return T.IsGiven; }))
        Here.G.Order = Order, HasLearnt = true;
      else
        IsStuck = true;
    }
  }
  if (!IsStuck && HasLearnt && --Patience)
    return;
  if (HasRun) {
    IsOver = !allowConditions();
    return;
  }
  Patience = patienceWith(Asked.K);
  lookAtRuns();
}

/// Whether all guesses hold without what they were allowed to take for granted.
bool Search::holdsIfWrapping() {
  Filling Wrapping = With;
  Wrapping.Overflows = Overflow::Wraps;
  Wrapping.TracesIterations = false;
  const auto Paths = Asked.ask(Wrapping, Asked.S.left() / 4);
  if (!Paths || !Paths->empty())
    return false;
  With.Overflows = Overflow::Wraps;
  return true;
}

bool Search::run(double Spare) {
  while (!IsOver && Asked.S.left() > Spare) {
    Filling Now = With;
    Now.TracesHeads = HasRun && (Asked.K.ChecksReachability ||
                                 any_of(Places, [](const Place &Here) {
                                   return Here.At > Stage::Alone;
                                 }));
    bool IsAll = true;
    for (size_t I = 0; I < Places.size(); ++I)
      if (Places[I].HasFallen)
        Now.Guesses[I].Order.reset(), IsAll = false;
    // (A question that is cut short is lost.)
    const auto Paths = Asked.ask(Now, Asked.S.left() - Spare * 2 / 3);
    HasAnswered = bool(Paths);
    if (!Paths) {
      IsOver = Asked.S.left() > Spare;
      return false;
    }
    for (size_t I = 0; I < Places.size(); ++I)
      Places[I].HasFallen = !Paths->empty() && Places[I].G.Order &&
                            none_of(*Paths, [&](const Path &P) {
                              return P.Fails == TraceTag::Pair && P.Of == I;
                            });
    if (!Paths->empty()) {
      learn(*Paths);
      IsOver |= ++Refinements >= Asked.S.workLimits().Refinements;
      continue;
    }
    const bool HasAll = none_of(
        Places, [](const Place &Here) { return Here.At == Stage::Open; });
    if (HasAll && With.Overflows != Overflow::Wraps &&
        !std::exchange(HasWrapped, true))
      IsAll |= holdsIfWrapping();
    IsOver = IsAll;
    IsProved = IsAll && HasAll;
    for (Place &Here : Places)
      Here.IsSure = IsAll && Here.At != Stage::Open;
  }
  return IsProved;
}

Answer Search::answer() const {
  if (IsProved)
    return argumentOf(Asked.K, With);
  if (!HasAnswered)
    return Asked.Failure;
  if (!IsOver)
    return Asked.S.ended("cbmc", {ProcessStatus::How::TimedOut, 0, {}});
  if (Asked.K.ChecksReachability &&
      none_of(Places, [](const Place &Here) { return Here.At == Stage::Open; }))
    return Answer::unknown("one round of each loop, from any state that was "
                           "thought of, may reach the error");
  std::vector<std::string> Open;
  for (const Place &Here : Places)
    if (!Here.IsSure && Here.P.Is != CutPoint::Kind::Result)
      Open.push_back(Here.P.where());
  return Answer::unknown("nothing was found that falls in each round of " +
                         join(Open, ", "));
}

} // namespace transver
