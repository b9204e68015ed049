//===- Preconditions.cpp - Preconditions from counterexamples -------------===//
// SPDX-License-Identifier: Apache-2.0
//
// `check --entry f` calls f with all arguments that its types allow. Many of
// these calls are invalid: `average(values, 0)` divides by zero, but the caller
// is at fault. An alarm is therefore first treated as a bad call. Its replay
// reports which candidate conditions on the arguments were false
// (plugin/passes/entry/Entry.h). The cheapest set of conditions that excludes
// all bad calls is assumed, and the query is repeated until no violation is
// found.
//
// The function itself is at fault only if no call returns without a violation.
//
//===----------------------------------------------------------------------===//

#include "driver/check/Preconditions.h"
#include "driver/adapters/CBMC.h"
#include "driver/check/ListedUnit.h"
#include "driver/portfolio/Confirm.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Portfolio.h"
#include "driver/portfolio/Vacuity.h"
#include "driver/program/SourceCache.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "shared/ModelLimits.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include <functional>

using namespace llvm;

namespace transver {
namespace {

/// Returns true if \p Text contains \p Word as a whole word.
bool names(StringRef Text, StringRef Word) {
  const auto IsPart = [](char C) { return isAlnum(C) || C == '_'; };
  for (size_t At = 0; (At = Text.find(Word, At)) != StringRef::npos; ++At) {
    const size_t End = At + Word.size();
    if ((At == 0 || !IsPart(Text[At - 1])) &&
        (End == Text.size() || !IsPart(Text[End])))
      return true;
  }
  return false;
}

/// A call that ends in a violation or in other undefined behavior.
struct BadCall {
  std::vector<Replayed::Condition> Broken;
  Remark Description; ///< The violation.
  std::string Automaton;
  bool IsViolation;

  explicit BadCall(const Verdict &V)
      : Description(V.Property), Automaton(V.Property),
        IsViolation(V.S == IsFalse) {
    std::string Operation;
    if (V.S == IsUnknown) {
      Description = {V.Run.FaultAt, 0, V.Run.Fault};
      Operation =
          SourceCache().line(V.Run.FaultAt.File, V.Run.FaultAt.Line).str();
    } else if (!V.Alarm.Events.empty()) {
      const Counterexample::Event &E = V.Alarm.Events.back();
      Automaton = E.Automaton;
      Operation = E.Operation;
      Description = V.summary();
      Operation += " " + SourceCache().line(E.Where.File, E.Where.Line).str();
    }
    for (const Replayed::Condition &C : V.Run.Conditions)
      if (!C.Holds) {
        // Prefer conditions on variables that the violating operation mentions.
        const bool IsAbout =
            names(Operation, StringRef(C.Text).take_while([](char Letter) {
              return isAlnum(Letter) || Letter == '_';
            }));
        Broken.push_back(C);
        Broken.back().Cost = 2 * C.Cost + (IsAbout ? 0 : 3);
        // Prefer the condition on the very expression that overflows.
        if (!C.Expression.empty() &&
            StringRef(Operation).contains(C.Expression))
          Broken.back().Cost = 1;
      }
  }
};

/// Returns the cheapest set of preconditions that excludes every call in \p
/// Bad, meaning that each call violates at least one of them. The result
/// contains no set in \p Refused as a subset. Returns an empty set if the cost
/// would exceed a limit.
std::vector<Precondition>
choosePreconditions(ArrayRef<BadCall> Bad,
                    ArrayRef<std::vector<Precondition>> Refused) {
  constexpr unsigned Most = 20;
  std::vector<Precondition> Chosen;
  const auto IsChosen = [&](StringRef Condition) {
    return any_of(Chosen, [&](const Precondition &N) {
      return N.Condition == Condition;
    });
  };
  // Pick a call that is not yet excluded, and try each condition that it
  // violates.
  const std::function<bool(unsigned)> Choose = [&](unsigned Left) {
    const auto In = find_if(Bad, [&](const BadCall &Call) {
      return none_of(Call.Broken, [&](const Replayed::Condition &C) {
        return IsChosen(C.Text);
      });
    });
    if (In == Bad.end())
      return none_of(Refused, [&](ArrayRef<Precondition> Set) {
        return all_of(
            Set, [&](const Precondition &N) { return IsChosen(N.Condition); });
      });
    for (const Replayed::Condition &C : In->Broken) {
      if (C.Cost > Left)
        continue;
      Chosen.push_back({C.Text, In->Description, In->Automaton});
      if (Choose(Left - C.Cost))
        return true;
      Chosen.pop_back();
    }
    return false;
  };
  for (unsigned Cost = 1; Cost <= Most; ++Cost)
    if (Choose(Cost))
      return Chosen;
  return {};
}

/// Finds calls of the entry function that cause a violation or undefined
/// behavior, without transforming the program again for each set of
/// preconditions. CBMC searches a variant of the program in which a flag
/// enables each candidate precondition. Its counterexamples are replayed on a
/// second variant, which is compiled only once.
class BadCalls {
public:
  /// \p P is the program without preconditions, \p Property the combined name
  /// of its properties. \p Known are the preconditions that always apply.
  BadCalls(const ProgramOptions &Source, const InstrumentedProgram &P,
           ArrayRef<Precondition> Known, std::string Property,
           const TemporaryDirectory &In, Limits Within)
      : P(P), Property(std::move(Property)), Within(Within),
        Dir(In.file("bad-calls")), Searched(P.T), Running(P.T) {
    Running.Program = Dir + "/run.c";
    Searched.Program = Dir + "/program.c";
    std::vector<std::string> PluginArgs = {
        std::string("profile=") + cbmcEngine().capabilities().Profile,
        "blocks=1", "precondition=any"};
    for (const Precondition &N : Known)
      PluginArgs.push_back("precondition=" + N.Condition);
    const std::string All = Dir + "/switches.c";
    if (sys::fs::create_directory(Dir) ||
        !transformAgain(Source, P,
                        {"explain=yes", "real-library=pure", "choices=none"},
                        Running.Program) ||
        !transformAgain(Source, P, PluginArgs, All))
      return;
    Text = readTrustedFile(All);
  }

  /// Returns a failing call that satisfies \p Preconditions, and variations of
  /// that call that fail too. Returns an empty list if a short search finds no
  /// such call.
  std::vector<BadCall> find(ArrayRef<Precondition> Preconditions) {
    std::string Program = Text;
    for (size_t I = 0; I < Conditions.size(); ++I)
      if (any_of(Preconditions, [&](const Precondition &N) {
            return N.Condition == Conditions[I];
          }))
        turnOn(Program, I);
    const double Left = secondsLeft({Within.Deadline});
    if (Text.empty() || Left <= 0 || writeWholeFile(Searched.Program, Program))
      return {};
    Limits Soon = Within;
    Soon.Deadline = after(std::min(Left, std::max(0.7, Left / 6)));
    Session S(Searched, Dir, Soon);
    const Answer Reply = cbmcEngine().run(cbmcEngine().locate(), S);
    std::vector<BadCall> Found;
    if (!Reply.alarm() || !run(*Reply.alarm(), /*IsGuess=*/false, Found))
      return Found;
    const EngineAlarm &A = *Reply.alarm();
    // The engine reports irrelevant inputs as 0. Vary them, so that conditions
    // on them are not mistaken for the cause.
    const auto IsZero = [](const Input &I) {
      return I.Value == "0" && I.Type != "_Bool" && I.Type != "unsigned char";
    };
    EngineAlarm Like = A;
    for (Input &I : Like.Inputs)
      if (IsZero(I))
        I.Value = "1";
    if (count_if(A.Inputs, IsZero) == 0 || run(Like, /*IsGuess=*/true, Found))
      return Found;
    constexpr unsigned MaxGuesses = 6;
    unsigned Guesses = 0;
    for (size_t I = 0; I < A.Inputs.size() && Guesses < MaxGuesses; ++I)
      if (IsZero(A.Inputs[I])) {
        Like = A;
        Like.Inputs[I].Value = "1";
        run(Like, /*IsGuess=*/true, Found);
        ++Guesses;
      }
    return Found;
  }

private:
  /// Replays the alarm \p A. If the call of the entry function ends in a
  /// violation or in undefined behavior, adds the call to \p Found and returns
  /// true.
  bool run(const EngineAlarm &A, bool IsGuess, std::vector<BadCall> &Found) {
    Verdict V;
    V.Property = Property;
    V.Run = Again.run(A, IsGuess);
    acceptFaultAsViolation(P, V.Run);
    if (V.Run.Conditions.empty() ||
        (!V.Run.Confirmed && (IsGuess || V.Run.Fault.empty())))
      return false;
    if (Conditions.empty())
      for (const Replayed::Condition &C : V.Run.Conditions)
        Conditions.push_back(C.Text);
    if (V.Run.Confirmed) {
      V.S = IsFalse;
      V.Alarm = explain(V.Run, P.Report);
    }
    Found.emplace_back(V);
    return true;
  }

  /// Edits the source text \p Program so that it assumes the candidate
  /// precondition number \p I (see plugin/passes/entry/Entry.h).
  static void turnOn(std::string &Program, size_t I) {
    const std::string Off = "__entry_need_" + std::to_string(I) + " = 0";
    if (size_t At = Program.find(Off + " "); At != std::string::npos)
      Program[At + Off.size() - 1] = '1';
  }

  const InstrumentedProgram &P;
  const std::string Property;
  const Limits Within;
  const std::string Dir;
  Task Searched, Running;
  std::string Text;
  /// The candidate conditions, in the harness's order.
  std::vector<std::string> Conditions;
  Session Runs{Running, Dir, Within};
  Replay Again{Runs};
};

/// The preconditions that callers of the entry function keep by convention.
struct Conventions {
  std::vector<std::string> Admissible;
  bool IsPublic = true;

  bool admits(const std::string &Condition) const {
    const StringRef Rest = StringRef(Condition).drop_while(isDigit);
    return is_contained(Admissible, Condition) ||
           is_contained(Admissible, "*" + Rest.str());
  }
};

/// Appends to \p PluginArgs what the source says of the calls of the entry function.
Conventions readConventions(const CheckRequest &Request,
                            std::vector<std::string> &PluginArgs) {
  Conventions Found;
  for (const std::string &File : Request.Files) {
    std::deque<ListedUnit> Units;
    if (!listUnits(forOneFile(Request, File), 1, /*Complains=*/false, Units) ||
        Units.empty())
      continue;
    for (const json::Value &Each : *Units[0].List.getArray("stated"))
      if (const std::string Option = formatv("stated={0}", Each);
          !is_contained(PluginArgs, Option))
        PluginArgs.push_back(Option);
    const json::Object *F = Units[0].function(Request.Entry);
    if (!F)
      continue;
    const json::Object *Public = F->getObject("conventions");
    Found = {textsOf(Public ? *Public : *F->getObject("privateConventions"),
                     "admissible"),
             Public != nullptr};
    if (Public)
      for (const std::string &Name : textsOf(*Public, "bounded"))
        PluginArgs.push_back("bounded=" + Name);
  }
  return Found;
}

/// Repeats one query on a function, refining its preconditions.
class PreconditionSearch {
public:
  /// On entry, \p P holds the plugin options, and \p V holds the property name
  /// and the preconditions that are already known. Both receive the result of
  /// the search.
  PreconditionSearch(const ProgramOptions &Source, const CheckOptions &W,
                     Limits Within, const TemporaryDirectory &Dir,
                     InstrumentedProgram &P, Verdict &V,
                     const Conventions *Admissible)
      : Quiet(Source.withoutWarnings()), W(W), Within(Within), Dir(Dir), P(P),
        V(V), PluginArgs(P.PluginArgs), Known(V.Preconditions),
        Property(V.Property), Admissible(Admissible) {}

  int run(const ProgramOptions &Source);

private:
  double left() const { return secondsLeft({Within.Deadline}); }
  bool isOutOfWork() const {
    return Searches + Queries >= Within.Work.Refinements;
  }
  std::vector<Precondition> all() const {
    std::vector<Precondition> All = Known;
    All.insert(All.end(), Preconditions.begin(), Preconditions.end());
    return All;
  }
  int open(const ProgramOptions &Source);
  bool admits(const std::string &Condition) const {
    return !Admissible || Admissible->admits(Condition);
  }
  /// Returns the first current precondition that is not admissible, or null.
  const Precondition *findInadmissible() const {
    const auto Found = find_if(Preconditions, [&](const Precondition &N) {
      return !admits(N.Condition);
    });
    return Found == Preconditions.end() ? nullptr : &*Found;
  }
  void choose();
  void settle();
  int runQuery();
  int giveUp();
  bool violatesOnEveryCall(double Seconds) {
    return any_of(Bad, [](const BadCall &Call) { return Call.IsViolation; }) &&
           alwaysViolates(Quiet, Plain, Dir, std::min(Seconds, left()));
  }

  /// The program's options with warnings disabled, so that repeated queries do
  /// not print them again.
  const ProgramOptions Quiet;
  const CheckOptions &W;
  const Limits Within;
  const TemporaryDirectory &Dir;
  InstrumentedProgram &P;
  Verdict &V;
  const std::vector<std::string> PluginArgs;
  const std::vector<Precondition> Known;
  const std::string Property;
  /// The conditions that a proof may assume; null stands for all.
  const Conventions *const Admissible;
  std::vector<std::string> Before; ///< Files in Dir to keep between queries.

  InstrumentedProgram Plain; ///< The program without preconditions.
  std::vector<BadCall> Bad;
  /// The current preconditions. They exclude all calls in Bad.
  std::vector<Precondition> Preconditions;
  /// The sets of preconditions that turned out to be unsatisfiable.
  std::vector<std::vector<Precondition>> Refused;
  std::optional<BadCalls> Search;
  /// The function itself is at fault: no call of it returns without a
  /// violation.
  bool IsOwn = false;
  size_t Searches = 0, Queries = 0;
  /// After this many failing calls have been found, check whether every call of
  /// the function has a violation.
  static constexpr size_t MaxBefore = 3;
};

/// Selects preconditions that exclude all bad calls, admissible ones if
/// possible.
void PreconditionSearch::choose() {
  std::vector<BadCall> Restricted = Bad;
  for (BadCall &Call : Restricted)
    erase_if(Call.Broken,
             [&](const Replayed::Condition &C) { return !admits(C.Text); });
  Preconditions = choosePreconditions(Restricted, Refused);
  if (Preconditions.empty() && Admissible)
    Preconditions = choosePreconditions(Bad, Refused);
}

/// Refines Preconditions until a short search finds no more failing calls that
/// satisfy them. Leaves Preconditions empty if no set of candidate conditions
/// excludes the failing calls found so far.
void PreconditionSearch::settle() {
  while (Search && left() > 0 && !isOutOfWork()) {
    std::vector<BadCall> Next = Search->find(all());
    if (Next.empty())
      return;
    std::move(Next.begin(), Next.end(), std::back_inserter(Bad));
    if (++Searches == MaxBefore && violatesOnEveryCall(1)) {
      IsOwn = true;
      return;
    }
    const std::vector<Precondition> Last = std::move(Preconditions);
    choose();
    // Stop if there are no suitable preconditions, or if they did not change.
    // The latter means that the replay diverged from the counterexample.
    if (Preconditions.empty() ||
        std::equal(Preconditions.begin(), Preconditions.end(), Last.begin(),
                   Last.end(),
                   [](const Precondition &A, const Precondition &B) {
                     return A.Condition == B.Condition;
                   }))
      return;
  }
}

/// Runs the portfolio under the current preconditions.
int PreconditionSearch::runQuery() {
  ++Queries;
  for (const std::string &Path : listDirectory(Dir.path()))
    if (!is_contained(Before, Path) && sys::fs::remove(Path))
      (void)sys::fs::remove_directories(Path);
  P = InstrumentedProgram();
  P.PluginArgs = PluginArgs;
  for (const Precondition &N : all())
    P.PluginArgs.push_back("precondition=" + N.Condition);
  V = Verdict();
  V.Property = Property;
  const int Status = runPortfolio(Quiet, W, Within, Dir, P, V);
  V.Preconditions = all();
  return Status;
}

/// Determines the verdict when no set of admissible preconditions excludes all
/// failing calls. Reruns the query without them if every call has a violation;
/// otherwise the verdict is "unknown".
int PreconditionSearch::giveUp() {
  const Precondition *Needed = findInadmissible();
  Remark Note =
      "no precondition was found that excludes all violating calls: " +
      Bad.back().Description.str();
  if (Needed) {
    Note = Needed->Else.by("inference");
    Note.Text = "candidate bug: fails unless " + Needed->Condition + " (" +
                Note.Text + ")";
  }
  const auto Reason =
      Needed ? UnknownReason::CandidateBug : UnknownReason::Undecided;
  Preconditions.clear();
  if (violatesOnEveryCall(left() / 2))
    return runQuery();
  P = Plain;
  V = Verdict();
  V.Property = Property;
  V.Preconditions = Known;
  V.Notes = {Note};
  V.Reason = Reason;
  return 0;
}

/// Prepares the program without preconditions, and the search for bad calls.
int PreconditionSearch::open(const ProgramOptions &Source) {
  Plain.PluginArgs = PluginArgs;
  append_range(Plain.PluginArgs, W.PluginOptions);
  if (int Status = prepare(Source, W.Limits.MallocMayFail, Dir, Plain))
    return Status;
  if (!holdsTrivially(Plain.Report) &&
      any_of(W.Engines, [](const EngineInstance &C) {
        return C.Program == cbmcEngine().locate();
      }))
    Search.emplace(Quiet, Plain, Known, Property, Dir, Within);
  Before = listDirectory(Dir.path());
  return 0;
}

int PreconditionSearch::run(const ProgramOptions &Source) {
  Before = listDirectory(Dir.path());
  // Known preconditions usually suffice, so postpone preparing the search.
  if (Known.empty())
    if (int Status = open(Source))
      return Status;
  for (;;) {
    settle();
    if (findInadmissible() && IsOwn)
      Preconditions.clear();
    if (!Bad.empty() && (Preconditions.empty() || findInadmissible()) && !IsOwn)
      return giveUp();
    if (int Status = runQuery())
      return Status;
    const bool IsProved = V.S != IsFalse && V.provesAnything();
    if (!V.Run.Conditions.empty()) {
      if (IsOwn)
        return 0;
      Bad.emplace_back(V);
      if (Plain.PluginArgs.empty())
        if (int Status = open(Quiet))
          return Status;
      if (Bad.size() == MaxBefore && violatesOnEveryCall(1))
        return 0;
    } else if (IsProved && !Preconditions.empty() &&
               hasUnsatisfiablePreconditions(Quiet, P, Dir)) {
      Refused.push_back(Preconditions);
      V.withdrawProofs("no call satisfies the preconditions");
    } else if (IsProved && !Preconditions.empty() && secondsLeft() <= 0) {
      V.withdrawProofs(
          "out of time while testing that the preconditions are satisfiable");
      P.Report = {};
      return 0;
    } else if (V.S == IsFalse && V.Run.Confirmed && !V.Preconditions.empty()) {
      // The violation occurs although all candidate conditions are already
      // assumed.
      Bad.emplace_back(V);
      if (Plain.PluginArgs.empty())
        if (int Status = open(Quiet))
          return Status;
      return giveUp();
    } else {
      // If the replay does not show which candidate conditions held, the fault
      // may be either the caller's or the function's.
      if (V.S == IsFalse &&
          (!V.Run.Confirmed || P.T.Facts.ReportsPreconditions)) {
        V.S = IsUnknown;
        V.Notes = {V.Engine + " reports a violation, but replay does not "
                              "reveal the function's arguments"};
      }
      return 0;
    }
    choose();
    if (Preconditions.empty() || isOutOfWork())
      return giveUp();
    if (left() <= 0) {
      V.S = IsUnknown;
      V.Notes = {"out of time; some calls violate the property: " +
                 Bad.back().Description.str()};
      return 0;
    }
  }
}

} // namespace

int checkQuery(const CheckRequest &Request, const CheckOptions &W,
               Limits Within, const TemporaryDirectory &Dir,
               InstrumentedProgram &P, Verdict &V) {
  const ProgramOptions Source =
      ProgramOptions(Request).within({Clock::time_point::max()});
  if (!Source.HasEntry)
    return runPortfolio(Source, W, Within, Dir, P, V);
  const Conventions Usual = readConventions(Request, P.PluginArgs);
  const bool AdmitsAll = Request.AllowsAnyPrecondition || !Usual.IsPublic;
  const int Status = PreconditionSearch(Source, W, Within, Dir, P, V,
                                        AdmitsAll ? nullptr : &Usual)
                         .run(Source);
  if (!Request.ChecksCallers || Usual.IsPublic)
    for (Precondition &Each : V.Preconditions)
      Each.IsUnchecked =
          !Usual.admits(Each.Condition) || Each.Condition == NoAliasCondition;
  if (!Status || secondsLeft() > 0)
    return Status;
  V.S = IsUnknown;
  V.Notes = {"out of time while transforming the program"};
  return 0;
}

} // namespace transver
