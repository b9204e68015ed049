//===- Search.cpp - Counterexample-guided proof search --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/inference/Search.h"
#include "driver/inference/Argument.h"
#include "driver/inference/RankingCandidates.h"
#include "shared/ModelLimits.h"
#include "shared/OutputFiles.h"
#include "shared/sketch/Guesses.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

static unsigned maxAttempts(const Sketch &K) {
  return 30 + 5 * K.Places.size();
}

Search::Search(SketchOracle &Oracle)
    : Oracle(Oracle), With(Oracle.blank()),
      AttemptsLeft(maxAttempts(Oracle.K)) {
  With.Links.flip();
  With.TracesIterations = false;
  const Task &T = Oracle.S.T;
  if (T.Property.OverflowMayDiverge && T.Property.ChecksTermination) {
    // Wrap-around preserves an equation. Bounds on its sides, which would
    // exclude an overflow, are often nonlinear.
    AssumesWrapping = T.Facts.IsVerificationTask && !T.Options.IsStrict &&
                      !Oracle.K.Places.empty() &&
                      all_of(Oracle.K.Places, testsOnlyEquations);
    With.Overflows = AssumesWrapping ? Overflow::Wraps : Overflow::Havocs;
  }
  for (size_t I = 0; I < With.Guesses.size(); ++I) {
    const CutPoint &P = Oracle.K.Places[I];
    Places.push_back({P, With.Guesses[I] = firstGuess(Oracle.K, P),
                      InvariantLearner(Oracle.K, P)});
  }
}

void Search::sampleExecutions() {
  HasRun = true;
  for (const Path &Run :
       Oracle.run(With.Overflows == Overflow::Wraps ? Overflow::Wraps
                                                    : Overflow::EndsPath)) {
    // If a native execution reaches the error, give up in favor of the more
    // exact sketch, unless the program queries pointer validity: a native
    // execution models memory less precisely than CBMC.
    IsOver |= Run.Fails && !Oracle.K.QueriesValidity && Oracle.K.HasMoreExact;
    for (const auto &[Tag, Index, State] : Run.States) {
      Place &Here = Places[Index];
      const int Turns = Here.P.find(Term::Role::Turns);
      if (Tag == TraceTag::Checked)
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
    Here.At =
        EndsWithoutOverflow ||
                any_of(Here.P.Terms, [](const Term &T) { return T.IsGiven; })
            ? Stage::WithFacts
            : Stage::Alone;
    if (Here.G.Ranking && !Here.HasDecreased && Here.At == Stage::Alone)
      findRanking(Here);
  }
}

bool Search::allowConditions() {
  if (std::exchange(HasConditions, true))
    return false;
  AttemptsLeft = maxAttempts(Oracle.K);
  for (Place &Here : Places) {
    Here.Known.allowConditions();
    append_range(Here.G.Facts, firstGuess(Oracle.K, Here.P).Facts);
  }
  return true;
}

/// Strengthens the invariant to exclude \p State. Returns false if it cannot.
bool Search::exclude(Place &Here, const Sample &State) {
  if (any_of(Here.G.Facts, [&](const Formula &F) { return !F.in(State); }))
    return true;
  const std::vector<Formula> New = Here.Known.excluding(State);
  append_range(Here.G.Facts, New);
  HasLearnt |= !New.empty();
  return !New.empty();
}

/// Refines the candidate invariants using the counterexample \p P. Returns true
/// if no invariant could exclude the counterexample, so that it may be
/// feasible.
bool Search::learnFromPath(const Path &P) {
  bool IsReal = true;
  for (const Seen &Each : P.States) {
    Place &Here = Places[Each.Place];
    if (Each.Tag == TraceTag::Assumed && exclude(Here, Each.State)) {
      Here.Excluded.push_back(Each.State);
      IsReal = false;
    } else if (Each.Tag == TraceTag::Checked && IsReal) {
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

void Search::findRanking(Place &Here) {
  HasLearnt = true;
  for (; Here.At != Stage::Open;
       Here.At = Stage(int(Here.At) + 1), Here.Shown.clear()) {
    Here.G.Span = Here.At == Stage::TwoIterations ? 2 : 1;
    if (Here.Shown.size() > (Here.At <= Stage::Alone ? 2 : 12) ||
        (Here.G.Span > 1 && Here.P.Is != CutPoint::Kind::Loop))
      continue;
    std::vector<Sample> Iterations;
    for (size_t I = Here.G.Span - 1; I < Here.Run.size(); ++I)
      if (Here.G.Span == 1)
        Iterations.push_back(Here.Run[I]);
      else if (Here.Run[I - 1].Now == Here.Run[I].AtEntry)
        Iterations.push_back({Here.Run[I].Now, Here.Run[I - 1].AtEntry});
    append_range(Iterations, Here.Shown);
    Here.G.Ranking = transver::findRanking(
        Here.P, Iterations,
        Here.At == Stage::Alone ? Effort::Pairs : Effort::All);
    if (Here.G.Ranking && Here.At == Stage::WithConditions)
      allowConditions();
    if (Here.G.Ranking)
      return;
  }
  Here.G.Ranking.reset();
}

void Search::learn(ArrayRef<Path> Paths) {
  // The first guess is usually right, so CBMC checked it without recording the
  // states of loop iterations. The guess has failed, so record these states in
  // all further queries.
  if (!std::exchange(With.TracesIterations, true)) {
    if (Oracle.K.ChecksReachability)
      sampleExecutions();
    else if (With.Overflows == Overflow::Havocs)
      With.Overflows = Overflow::EndsPath;
    return;
  }
  // The ranking functions are known, and only invariants are missing.
  if (EndsWithoutOverflow && any_of(Places, [](const Place &Here) {
        return Here.At < Stage::WithFacts;
      })) {
    if (!HasRun)
      sampleExecutions();
    for (Place &Here : Places)
      Here.At = std::max(Here.At, Stage::WithFacts);
    return;
  }
  HasLearnt = false;
  bool IsStuck = false;
  for (const Path &P : Paths) {
    if (P.Fails == TraceTag::Link && P.Of < With.Links.size()) {
      With.Links[P.Of] = false;
      for (Place &Here : Places)
        Here.HasDecreased = false;
      HasLearnt = true;
    } else if (P.Fails != TraceTag::Pair || P.States.empty()) {
      IsStuck |= !HasRun || (learnFromPath(P) && P.Fails == TraceTag::Error);
    } else if (Place &Here = Places[P.Of];
               Here.At < Stage::WithFacts || learnFromPath(P)) {
      Here.Shown.push_back(P.States.back().State);
      if (HasRun) {
        findRanking(Here);
        continue;
      }
      const auto Ranking =
          transver::findRanking(Here.P, Here.Shown, Effort::Plain);
      if (Ranking && Ranking->size() == 1 && Here.Shown.size() <= 2 &&
          none_of(Here.P.Terms, [](const Term &T) { return T.IsGiven; }))
        Here.G.Ranking = Ranking, HasLearnt = true;
      else
        IsStuck = true;
    }
  }
  if (!IsStuck && HasLearnt && --AttemptsLeft)
    return;
  if (HasRun) {
    IsOver = !allowConditions();
    return;
  }
  AttemptsLeft = maxAttempts(Oracle.K);
  sampleExecutions();
}

/// Continues a search that has succeeded for the executions without a signed
/// overflow. Now an overflow has any result, so invariants must exclude those
/// that decide a loop.
void Search::allowOverflows() {
  EndsWithoutOverflow = true;
  With.Overflows = Overflow::Havocs;
  AttemptsLeft = maxAttempts(Oracle.K);
}

bool Search::run(double Spare) {
  while (!IsOver && Oracle.S.left() > Spare) {
    Filling Now = With;
    Now.TracesHeads = HasRun && (Oracle.K.ChecksReachability ||
                                 any_of(Places, [](const Place &Here) {
                                   return Here.At > Stage::Alone;
                                 }));
    bool IsAll = true;
    for (size_t I = 0; I < Places.size(); ++I)
      if (Places[I].HasDecreased)
        Now.Guesses[I].Ranking.reset(), IsAll = false;
    // Let the query use part of the time reserved by Spare, because all its
    // work is lost if it is interrupted.
    const auto Paths = Oracle.check(Now, Oracle.S.left() - Spare * 2 / 3);
    HasAnswered = bool(Paths);
    if (!Paths) {
      IsOver = Oracle.S.left() > Spare;
      return false;
    }
    for (size_t I = 0; I < Places.size(); ++I)
      Places[I].HasDecreased = !Paths->empty() && Places[I].G.Ranking &&
                               none_of(*Paths, [&](const Path &P) {
                                 return P.Fails == TraceTag::Pair && P.Of == I;
                               });
    if (!Paths->empty()) {
      learn(*Paths);
      IsOver |= ++Refinements >= Oracle.S.workLimits().Refinements;
      continue;
    }
    const bool HasAll = none_of(
        Places, [](const Place &Here) { return Here.At == Stage::Open; });
    if (HasAll && With.Overflows == Overflow::EndsPath) {
      allowOverflows();
      continue;
    }
    IsOver = IsAll;
    IsProved = IsAll && HasAll;
    for (Place &Here : Places)
      Here.IsSure = IsAll && Here.At != Stage::Open;
  }
  return IsProved;
}

Answer Search::answer() const {
  if (IsProved) {
    EngineProof A = argumentOf(Oracle.K, With);
    if (AssumesWrapping)
      A.Assumes.push_back(assumed::WrapAround);
    else if (const char *File = std::getenv(GuessesVariable))
      (void)writeWholeFile(File, writeGuesses(Oracle.K, With));
    return A;
  }
  if (EndsWithoutOverflow)
    return Answer::unknown("terminates unless a signed operation overflows, "
                           "which is not excluded; try --property no-overflow");
  if (!HasAnswered)
    return Oracle.Failure;
  if (!IsOver)
    return Oracle.S.ended("cbmc", {ProcessStatus::How::TimedOut, 0, {}});
  if (Oracle.K.ChecksReachability &&
      none_of(Places, [](const Place &Here) { return Here.At == Stage::Open; }))
    return Answer::unknown(
        "no inductive invariant was found that excludes the error");
  std::vector<std::string> Open;
  for (const Place &Here : Places)
    if (!Here.IsSure && Here.P.Is != CutPoint::Kind::Result)
      Open.push_back(Here.P.where());
  return Answer::unknown("no ranking function was found for " +
                         join(Open, ", "));
}

} // namespace transver
