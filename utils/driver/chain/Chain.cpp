//===- Chain.cpp - Engines in sequence, each on what is left --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/chain/Chain.h"
#include "driver/adapters/Skipped.h"
#include "driver/chain/Coverage.h"
#include "driver/check/CheckOptions.h"
#include "driver/check/PluginOptions.h"
#include "driver/check/Publish.h"
#include "driver/portfolio/Confirm.h"
#include "driver/portfolio/DescribeAlarm.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Slicing.h"
#include "driver/portfolio/Vacuity.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/project/ProjectFile.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Process.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/raw_ostream.h"
#include <set>

using namespace llvm;

namespace transver {

namespace {

/// AllGoals is the plugin option that makes every call of reach_error() a
/// verification goal. OneGoal is the template of an automaton that makes only
/// the calls on one line a goal.
constexpr const char *AllGoals = "property=unreach-call", *OneGoal = R"(
INSTRUMENTATION AUTOMATON Goal
INITIAL STATE Run;
STATE USEFIRST Run :
  MATCH {{reach_error($?)} && COVERS_LINES({0}) BEFORE -> ERROR("it is called");
END AUTOMATON
)";

/// Returns the seconds that the first of \p Links may run: its explicit time
/// limit, or else an equal share of the time that no link has reserved. Time
/// that one engine does not use thus goes to later engines.
double shareOf(ArrayRef<Link> Links, const Limits &Within) {
  if (Links[0].Seconds > 0)
    return Links[0].Seconds;
  const double Left =
      std::chrono::duration<double>(Within.Deadline - Clock::now()).count();
  double Free = Left, Sharers = 0;
  for (const Link &L : Links) {
    Free -= L.Seconds;
    Sharers += L.Seconds == 0;
  }
  return Free > 0 ? Free / Sharers : Left / Links.size();
}

/// Formats how many goals in \p F are proved or executed, as in "5 of 6".
std::string doneOfAll(const Findings &F) {
  return std::to_string(countDone(F)) + " of " + std::to_string(F.Goals.size());
}

/// The sizes of a program and its residual program.
struct Sizes {
  unsigned Whole = 0, Left = 0; ///< The sizes are numbers of CFA locations.
  uint64_t WholeBytes = 0, LeftBytes = 0;

  /// Returns true if the residual program that the reducer \p By produced is
  /// likely to be easier to verify than the whole program. Duplicated loops
  /// cost a verifier more than the removed paths save, because the loop counter
  /// is no longer constant where the copies join. The ghost reducer may grow
  /// the program somewhat, because it keeps loops intact and only adds
  /// comparisons.
  bool pays(StringRef By) const {
    return By == "ghost" ? LeftBytes <= 2 * WholeBytes + 20000 : Left < Whole;
  }
};

class Chain {
public:
  Chain(const Arguments &Args, const InstrumentedProgram &P,
        const TemporaryDirectory &Dir, Limits Within, std::string Reducer)
      : Args(Args), P(P), Dir(Dir), Within(Within), Reducer(std::move(Reducer)),
        ForVerifiers(P.T.Program), ForTesters(P.T.Program) {}

  /// Runs the engines in sequence. If \p IsStrict, the program also calls
  /// reach_error() when the instrumentation's log of memory writes overflows,
  /// so alarms count only if replay confirms them.
  Verdict run(ArrayRef<Link> Links, bool IsStrict);

private:
  std::string directoryOf(unsigned I) const {
    return Dir.file("link-" + std::to_string(I + 1));
  }
  bool usesConditions() const {
    return Reducer != "identity" && Reducer != "slice";
  }
  /// Returns true if there is a residual program whose proof needs no knowledge
  /// of the original, such as its caveats or the limits of its library models.
  bool hasSelfContainedResidual() const {
    return ForVerifiers != P.T.Program && P.Proofs.Refusal.empty() &&
           P.T.Facts.ModelLimits.empty() && !P.T.Facts.HasAssembly &&
           !P.T.Property.MustTerminate;
  }
  EngineResult runOnSource(const Engine &E, EngineResult F,
                           const std::string &Own, const Limits &Its,
                           bool OnResidual);
  bool decidesSlices(unsigned I, Limits Its, EngineResult &F);
  void replay(EngineResult &F) const {
    // An alarm that arrives at the deadline still deserves its replay.
    confirm(ProgramOptions(Args), P, Dir, Within, F,
            Within.Deadline + std::chrono::seconds(1));
  }
  Answer runLink(const Link &L, unsigned I, Task &T, const Limits &Its,
                 PartialResult &Done);
  Answer runQuery(const std::string &Question, const Engine &E,
                  StringRef Program, Task &T, const std::string &Own,
                  const Limits &Its, PartialResult &Done);
  Answer runPerGoal(const Link &L, unsigned I, Task &T, const Limits &Its,
                    Findings &Found);
  std::vector<Finding> goalsOf(const std::string &Program, unsigned I);
  std::string passOn(unsigned I, const std::string &Given, PartialResult &Done,
                     ArrayRef<Link> Rest);
  std::string reduceBy(const std::string &Condition, const std::string &About,
                       unsigned I, bool IsVerified);
  std::optional<Sizes> reduceOne(const std::string &Condition,
                                 const std::string &Program, StringRef By,
                                 const std::string &Output);
  bool runPlugin(ArrayRef<std::string> PluginArgs, const std::string &Input);
  std::string firstError() const;
  void keep(StringRef Path, const Twine &Name) const;

  const Arguments &Args;
  const InstrumentedProgram &P;
  const TemporaryDirectory &Dir;
  Limits Within;
  /// The name of the reducer that builds residual programs. If empty, several
  /// are tried, and the first whose output is small enough is used.
  std::string Reducer;
  std::string ForVerifiers, ForTesters;
};

/// Runs the plugin within the limits, with its output redirected to the log.
bool Chain::runPlugin(ArrayRef<std::string> PluginArgs,
                      const std::string &Input) {
  const std::vector<std::string> Command =
      derivedProgram(P.T, Input).pluginCommand(PluginArgs);
  return !Command.empty() &&
         runProcess(Command, "", Dir.file("plugin.log"), Within).exitedWith(0);
}

/// Returns the first error message of the last plugin run, prefixed with ": ",
/// or an empty string if there is none.
std::string Chain::firstError() const {
  auto Log = MemoryBuffer::getFile(Dir.file("plugin.log"));
  if (!Log)
    return {};
  StringRef Message = (*Log)->getBuffer().split("error: ").second;
  return Message.empty() ? "" : (": " + Message.split('\n').first).str();
}

/// Returns the number on the first line of \p Log that starts with \p Row, or
/// 0.
unsigned numberIn(StringRef Log, StringRef Row) {
  unsigned Number = 0;
  (void)Log.split(("\n" + Row + " ").str())
      .second.ltrim()
      .consumeInteger(10, Number);
  return Number;
}

std::optional<Sizes> Chain::reduceOne(const std::string &Condition,
                                      const std::string &Program, StringRef By,
                                      const std::string &Output) {
  if (!runPlugin({"condition=" + Condition, ("reducer=" + By).str(),
                  "output=" + Output, "line-markers=no", "stats=yes"},
                 Program))
    return std::nullopt;
  Sizes Of;
  (void)sys::fs::file_size(Program, Of.WholeBytes);
  (void)sys::fs::file_size(Output, Of.LeftBytes);
  if (auto Log = MemoryBuffer::getFile(Dir.file("plugin.log"))) {
    Of.Whole = numberIn((*Log)->getBuffer(), "locations of the program");
    Of.Left =
        numberIn((*Log)->getBuffer(), "locations of the residual program");
  }
  return Of;
}

/// Copies a file to the directory of --keep, if given.
void Chain::keep(StringRef Path, const Twine &Name) const {
  if (!Args.has("--keep"))
    return;
  SmallString<128> To(Args.get("--keep"));
  To += "/";
  Name.toVector(To);
  (void)writeFile(To, readTrustedFile(Path));
}

/// Builds the residual program of the file \p About, without the paths that \p
/// Condition covers. \p I is the index of the link that produced the condition.
/// If \p IsVerified, later verifiers get the residual program; otherwise only
/// testers do. Returns a description of the outcome for the user.
std::string Chain::reduceBy(const std::string &Condition,
                            const std::string &About, unsigned I,
                            bool IsVerified) {
  const std::string Output = directoryOf(I) + "/residual.c";
  keep(Condition, "condition-" + Twine(I + 1) + ".txt");
  keep(About, "program-" + Twine(I + 1) + ".c");
  std::vector<StringRef> Tried = {"product", "ghost", "fold-location"};
  if (!Reducer.empty())
    Tried = {Reducer};
  std::optional<Sizes> Size;
  const auto By = find_if(Tried, [&](StringRef Name) {
    Size = reduceOne(Condition, About, Name, Output);
    return !Size || Size->pays(Name) || !Reducer.empty();
  });
  if (!Size)
    return "; cannot generate the residual program" + firstError();
  if (By == Tried.end())
    return "; the residual program is not used because it would be too large";
  if (!runPlugin({"output=" + Output + ".read"}, Output))
    return "; cannot parse the residual program" + firstError();
  keep(Output, "residual-" + Twine(I + 1) + ".c");
  // If the testers already have their own residual program, keep it.
  if (!IsVerified || ForVerifiers == ForTesters)
    ForTesters = Output;
  if (IsVerified)
    ForVerifiers = Output;
  return formatv(
      "; the residual program has {0} of {1} locations ({2:F0} %){3}",
      Size->Left, Size->Whole, 100.0 * Size->Left / std::max(Size->Whole, 1u),
      By == Tried.begin() ? "" : ", by " + By->str());
}

/// Prepares the input of the remaining engines \p Rest, by removing from the
/// program \p Given the paths that the partial result \p Done of link \p I
/// covers. Returns a description of the outcome for the user.
std::string Chain::passOn(unsigned I, const std::string &Given,
                          PartialResult &Done, ArrayRef<Link> Rest) {
  if (Rest.empty() || !usesConditions())
    return {};
  if (!Done.Condition.empty())
    return reduceBy(Done.Condition, Given, I, /*IsVerified=*/true);
  Findings &Found = Done.Found;
  std::string Note;
  if (!Found.Bounds.empty())
    Note = "; verified " + summaryOf(Found);
  if (!Done.Corpora.empty() && any_of(Rest, [](const Link &L) {
        return !L.Producer.capabilities().proves();
      })) {
    Arguments Its = Args;
    Its.Files = {ForTesters};
    TemporaryDirectory Own;
    if (Own.create() ||
        !findByCorpus(Its, "cover-branches", Done.Corpora, Own, Within, Found))
      return {};
    Note = "; executed " + doneOfAll(Found) + " branches";
  }
  if (Found.Goals.empty() && Found.Bounds.empty())
    return {};
  std::string About = Found.AreExecuted ? ForTesters : ForVerifiers;
  const std::string In = directoryOf(I) + "/findings.json",
                    Assuming = directoryOf(I) + "/assuming.c",
                    Condition = directoryOf(I) + "/condition.txt";
  const bool IsWritten = !writeWholeFile(In, printFindings(Found));
  // Insert the proved invariants as assumptions. The first of the two outputs
  // keeps its line markers, so that the goals' locations still match it.
  if (!Found.Invariants.empty() &&
      runPlugin({"proved=" + In, "output=" + Assuming}, About) &&
      runPlugin({"line-markers=no", "output=" + Assuming + ".c"}, Assuming)) {
    Note = "; invariants passed on: " + utostr(Found.Invariants.size());
    if (ForTesters == ForVerifiers)
      ForTesters = Assuming + ".c";
    ForVerifiers = Assuming + ".c";
    About = Assuming;
  }
  if (!IsWritten ||
      !runPlugin({"findings=" + In, "output=" + Condition}, About))
    return Note + "; cannot generate a condition from this result" +
           firstError();
  return Note + reduceBy(Condition, About, I, !Found.AreExecuted);
}

/// Returns the calls of reach_error() in \p Program.
std::vector<Finding> Chain::goalsOf(const std::string &Program, unsigned I) {
  const std::string Report = directoryOf(I) + "/goals.json";
  std::vector<Finding> Goals;
  if (!runPlugin({AllGoals, "output=" + Report + ".c", "report=" + Report},
                 Program))
    return Goals;
  for (const reported::Automaton &A : readReport(Report).Automata)
    for (const reported::Operation &Call : A.Operations) {
      Finding &Goal = Goals.emplace_back();
      Goal.File = Call.File;
      Goal.Function = Call.Function;
      Goal.Line = Call.Line;
    }
  return Goals;
}

/// Runs an engine that gives no partial results. It first gets half of the time
/// for all goals (calls of reach_error()) at once. If that is inconclusive, it
/// is run once for each line that has goals; reaching a goal on another line
/// then ends the execution. \p Found receives the proved goals.
Answer Chain::runPerGoal(const Link &L, unsigned I, Task &T, const Limits &Its,
                         Findings &Found) {
  std::vector<Finding> Goals = goalsOf(T.Program, I);
  std::set<unsigned> Lines;
  for (const Finding &Goal : Goals)
    Lines.insert(Goal.Line);
  const auto RunQuery = [&](const std::string &Question, const std::string &Own,
                            size_t Shares) {
    Limits Share = Its;
    Share.Deadline = Clock::now() + (Its.Deadline - Clock::now()) / Shares;
    Task One = T;
    PartialResult Nothing;
    return runQuery(Question, *L.Producer.E, L.Producer.Program, One, Own,
                    Share, Nothing);
  };
  Answer Whole = RunQuery(AllGoals, directoryOf(I), Lines.size() > 1 ? 2 : 1);
  if (isDefinite(Whole) || Whole.hasFailed() || Lines.size() < 2)
    return Whole;
  size_t Left = Lines.size();
  for (const unsigned Line : Lines) {
    const std::string Own = directoryOf(I) + "/goal-" + utostr(Line);
    if (Clock::now() >= Its.Deadline || stopSignal() ||
        writeWholeFile(Own + ".ia", formatv(OneGoal, Line).str()))
      break;
    const Answer A = RunQuery("automaton=" + Own + ".ia", Own, Left--);
    if (A.alarm())
      return A;
    if (!A.proof())
      continue;
    for (Finding &Goal : Goals)
      Goal.IsDone |= Goal.Line == Line;
    for (const Invariant &Each : A.proof()->Invariants)
      if (!Each.isTransition() &&
          none_of(Found.Invariants, [&](const Finding &F) {
            return F.Line == Each.Line && F.Text == Each.Value;
          }))
        Found.Invariants.push_back(
            {Each.File, Each.Function, Each.Line, 0, "", Each.Value});
  }
  Found.Goals = std::move(Goals);
  const size_t Proved = countDone(Found);
  if (!Proved)
    Found = {};
  return Proved && Proved == Found.Goals.size() ? Answer(EngineProof()) : Whole;
}

/// Runs the engine of \p L, which is link number \p I of the chain. Afterwards,
/// T.Program is the file that the engine received.
Answer Chain::runLink(const Link &L, unsigned I, Task &T, const Limits &Its,
                      PartialResult &Done) {
  const Engine &E = *L.Producer.E;
  (void)sys::fs::create_directory(directoryOf(I));
  if (const std::string DataModelError = E.checkDataModel(T);
      !DataModelError.empty())
    return Answer::unknown(DataModelError);
  if (!E.supports(T))
    return Answer::unknown("the engine does not support this property");
  T.Program = E.capabilities().proves() ? ForVerifiers : ForTesters;
  Session S(T, directoryOf(I), Its);
  if (std::optional<Answer> A =
          E.analyzeGoals(L.Producer.Program, S, Done.Found)) {
    if (!unlessSkipped(EngineProof(), E, S).proof())
      Done = {};
    return unlessSkipped(*A, E, S);
  }
  Answer A = T.Options.IsFollowed &&
                     E.capabilities().InChain == ChainSupport::GoalByGoal &&
                     usesConditions()
                 ? runPerGoal(L, I, T, Its, Done.Found)
                 : runQuery(AllGoals, E, L.Producer.Program, T, directoryOf(I),
                            Its, Done);
  // The invariants refer to a residual program and may not hold in the
  // original.
  if (EngineProof *Proof = A.proof()) {
    Proof->Invariants.clear();
    Proof->Witness.clear();
    Proof->Notes.clear();
  }
  return A;
}

/// Runs the engine \p E in the directory \p Own. \p Question is the plugin
/// option that selects the goals to check. \p Done receives the engine's
/// partial result.
Answer Chain::runQuery(const std::string &Question, const Engine &E,
                       StringRef Program, Task &T, const std::string &Own,
                       const Limits &Its, PartialResult &Done) {
  (void)sys::fs::create_directory(Own);
  const Capabilities &Caps = E.capabilities();
  if (Caps.Profile && (T.Facts.Frees || P.Report.SplitsPointers)) {
    // Only the adapter knows where the engine's model of memory is unsound.
    InstrumentedProgram Input = P;
    Input.PluginArgs = {Question};
    if (Error Failure = E.prepare({derivedProgram(T, T.Program).within(Within),
                                   Input, Dir, E.name().str()},
                                  T))
      return Answer::failed(toString(std::move(Failure)));
    T.TripCounts.clear();
    readTripCounts(readReport(T.Program + ".json"), T);
  } else if (Caps.Profile || (Question != AllGoals && !Caps.SketchOption)) {
    const std::string Text = Own + "/program.c",
                      Profile = Caps.Profile ? Caps.Profile : "svcomp";
    if (!runPlugin({Question, "output=" + Text, "report=" + Text + ".json",
                    "profile=" + Profile},
                   T.Program))
      return Answer::failed("cannot translate the program into the verifier's "
                            "C dialect, profile " +
                            Profile);
    T.Program = Text;
    // Read the trip counts again, because the loops of this program are on
    // different lines than in the original.
    T.TripCounts.clear();
    readTripCounts(readReport(Text + ".json"), T);
  }
  if (Caps.SketchOption) {
    T.Prepared.Transform =
        [this, Question, Given = T.Program](std::vector<std::string> PluginArgs,
                                            StringRef Output) {
          PluginArgs.insert(PluginArgs.end(),
                            {Question, ("output=" + Output).str()});
          return runPlugin(PluginArgs, Given);
        };
    T.Program = Own + "/sketch";
    if (!T.Prepared.Transform({Caps.SketchOption}, T.Program))
      return Answer::failed("cannot generate the engine's input");
  }
  Session S(T, Own, Its);
  const Answer A = unlessSkipped(E.run(Program, S), E, S);
  // Use the partial result only if the engine skipped no part of the program,
  // that is, if a complete proof from this run would have been accepted.
  if (unlessSkipped(EngineProof(), E, S).proof())
    Done = std::move(S.Done);
  return A;
}

/// Completes \p F by running \p E, which transforms its input itself, in the
/// directory \p Own. The input is the residual program or the original.
EngineResult Chain::runOnSource(const Engine &E, EngineResult F,
                                const std::string &Own, const Limits &Its,
                                bool OnResidual) {
  F.Producer.E = &E;
  F.Reply = Answer::unknown("the engine does not support this program");
  if (!E.supports(P.T) || !E.checkDataModel(P.T).empty() ||
      sys::fs::create_directory(Own) ||
      any_of(P.Report.Automata, [](const reported::Automaton &A) {
        return !A.Unprovable.empty();
      }))
    return F;
  ProgramOptions Source(Args);
  InstrumentedProgram Input = P;
  TemporaryDirectory InputDir;
  if (OnResidual) {
    Source = derivedProgram(P.T, ForVerifiers);
    Input = {};
    Input.PluginArgs = {AllGoals};
    if (InputDir.create() ||
        prepare(Source.within(Its), !P.T.Options.allocationsSucceed(), InputDir,
                Input))
      return F;
    if (E.capabilities().Input == InputKind::Source)
      copy_if(P.PluginArgs, std::back_inserter(Input.PluginArgs),
              [](StringRef Arg) { return Arg.consume_front("model-dir="); });
  }
  Task T = P.T;
  T.Options.SliceVerifier = F.Producer.Name;
  if (errorToBool(E.prepare({Source, Input, Dir, F.Producer.Name}, T)))
    return F;
  Session S(T, Own, Its);
  F.Reply = unlessSkipped(E.run(E.locate(), S), E, S);
  // Contracts replace library models only in the original.
  if (OnResidual && E.capabilities().Input == InputKind::Source &&
      P.T.Linked.HasModels && !isDefinite(F.Reply))
    return runOnSource(E, F, Own, Its, /*OnResidual=*/false);
  EngineProof *Proof = F.Reply.proof();
  if (Proof)
    Proof->Invariants.clear();
  F.Reply.Proved.clear();
  F.NoProof = Proof && Proof->IsUnconditional ? "" : T.Prepared.NoProof;
  return F;
}

/// Gives the engine of \p F, link number \p I, two thirds of its time for slices
/// of the residual program. Returns true and sets \p F if that decides.
bool Chain::decidesSlices(unsigned I, Limits Its, EngineResult &F) {
  if (!(Reducer.empty() || Reducer == "slice") ||
      !verifiesSlices(*F.Producer.E))
    return false;
  Its.Deadline -= (Its.Deadline - Clock::now()) / 3;
  EngineResult Sliced =
      runOnSource(sliceEngine(), F, directoryOf(I) + "-slices", Its,
                  hasSelfContainedResidual());
  replay(Sliced);
  if (!isDefinite(Sliced.Reply))
    return false;
  F = std::move(Sliced);
  return true;
}

Verdict Chain::run(ArrayRef<Link> Links, bool IsStrict) {
  std::vector<std::string> Notes;
  Verdict V;
  for (unsigned I = 0; I < Links.size() && !stopSignal(); ++I) {
    Limits Its = Within;
    Its.Deadline =
        std::min(Within.Deadline, after(shareOf(Links.drop_front(I), Within)));
    const Clock::time_point Begin = Clock::now();
    const bool HasNext = I + 1 < Links.size();
    Task T = P.T;
    T.Options.IsFollowed = HasNext;
    PartialResult Done;
    EngineResult F;
    F.Producer = Links[I].Producer;
    F.Producer.IsForProof = IsStrict;
    const bool IsSliced = I > 0 && !IsStrict && decidesSlices(I, Its, F);
    if (!IsSliced && F.Producer.capabilities().Input == InputKind::Source)
      F = runOnSource(*F.Producer.E, F, directoryOf(I), Its,
                      hasSelfContainedResidual());
    else if (!IsSliced)
      F.Reply = runLink(Links[I], I, T, Its, Done);
    F.Seconds = std::chrono::duration<double>(Clock::now() - Begin).count();
    if (IsStrict && F.Reply.alarm())
      F.Reply.alarm()->doubt(
          "the log of memory writes used to compare states may overflow");
    // A transformation that the deadline interrupts has not failed.
    if (F.Reply.hasFailed() && Clock::now() >= Within.Deadline)
      F.Reply = Answer::unknown("out of time");
    if (!IsSliced)
      replay(F);
    const EngineResult *Alarm = nullptr;
    V = decide(F, Caveats(P), Alarm);
    if (Alarm)
      describeAlarm(ProgramOptions(Args), P, *Alarm, parseAlarmDetail(Args),
                    Dir, V);
    if (V.S == IsTrue || V.S == IsFalse)
      break;
    // The engine did not decide, so pass the unverified paths to the next one.
    std::string Note = V.Notes.empty() ? Links[I].Producer.Name + ": undecided"
                                       : V.Notes.front().str();
    V.Notes.clear();
    if (!Done.Found.Goals.empty())
      Note = Links[I].Producer.Name + ": verified " + doneOfAll(Done.Found) +
             " goals in " + seconds(F.Seconds) + ", unproved checks at " +
             std::to_string(Done.Found.Unproved.size()) + " places";
    Notes.push_back(Note + passOn(I, T.Program, Done, Links.drop_front(I + 1)));
    V.S = V.S == IsError && HasNext ? IsUnknown : V.S;
  }
  V.Notes.insert(V.Notes.begin(), Notes.begin(), Notes.end());
  return V;
}

} // namespace

int runChain(const Arguments &Args, ArrayRef<Link> Links) {
  InstrumentedProgram P;
  std::vector<std::string> Names;
  // Without a property, check the program's own calls of reach_error().
  Arguments Given = Args;
  if (describeExcluded(Args).empty())
    Given.setPluginArg("reducer", "");
  if (Args.checksDefaults())
    Given.Properties = {{"unreach-call"}};
  if (!buildPluginOptions(Given, P.PluginArgs, Names))
    return IsError;
  bool HasModels = false;
  addModelOptions(Given, /*Otherwise=*/true, P.PluginArgs, HasModels);
  const RequestedLimits Requested = Args.limits();
  if (!checkOutputPaths(Args))
    return IsError;
  if (Args.has("--keep"))
    if (std::error_code Error = sys::fs::create_directories(Args.get("--keep")))
      return reportErrorStatus("cannot create the directory '" +
                               Args.get("--keep") + "': " + Error.message());
  const CleanupScope Tidy;
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return IsError;
  const Limits Within = Requested.until(Args.deadline());
  const ProgramOptions Source(Given);
  if (int Status = prepare(Source, Requested.MallocMayFail, Dir, P))
    return Status;
  if (overlooksFailingAllocations(Given, P.T)) {
    withFailingAllocations(P.PluginArgs);
    if (int Status = prepare(Source, /*MallocMayFail=*/true, Dir, P))
      return Status;
  }
  // The compiler must not replace calls of modeled library functions by its
  // built-ins.
  if (HasModels && P.T.Linked.HasModels)
    P.T.Flags.push_back("-fno-builtin");
  // Omit line markers, so that each output line has a distinct location.
  InstrumentedProgram Chained = P;
  Chained.T.Program = Dir.file("chained.c");
  // Inline the checks, because a check in a helper function would be a single
  // goal for all its callers.
  std::vector<std::string> More = {"line-markers=no", "avoid=helpers"};
  if (P.Proofs.IfLogSuffices)
    More.push_back(FullLogIsError);
  if (!transformAgain(Source, P, More, Chained.T.Program))
    return IsError;
  const TimeLimitScope Limit(Within.Deadline);
  Verdict V = Chain(Given, Chained, Dir, Within, Args.get("--reducer").str())
                  .run(Links, P.Proofs.IfLogSuffices);
  if (int Signal = stopSignal())
    return 128 + Signal;
  V.Property = join(Names, "+");
  rejectVacuousProof(Source, P, Dir, V);
  addAssumptions(Source, P.T, V);
  V.rejectConditions(acceptedConditions(Given, Given), Given.Entry);
  return reportResult(Given, P, Dir, V);
}

} // namespace transver
