//===- Chain.cpp - transver chain -----------------------------------------===//
//
// Conditional verification with tools that know nothing of it (Reducers,
// Section 3): a verifier works on the program; what it has verified becomes a
// condition; the reducer makes the residual program of it; the next verifier or
// tester works on that; and so on, until one of them decides.
//
// CPAchecker writes a condition itself. Of others it is made of what they say:
// goals that are proved, bounds that were reached, branches that were executed. Who
// says nothing but a verdict is asked for each goal by itself, if all are too much.
//
// What tests executed is not verified. So there are two residual programs: one
// for engines that can prove something, made of what was proved, and one for
// mere testers, which is also without the paths on which they have nothing left
// to do.
//
//===----------------------------------------------------------------------===//

#include "driver/commands/Commands.h"
#include "driver/commands/CheckOptions.h"
#include "driver/commands/Coverage.h"
#include "driver/commands/Output.h"
#include "driver/engines/Skipped.h"
#include "driver/portfolio/Confirm.h"
#include "driver/portfolio/Models.h"
#include "driver/portfolio/Vacuity.h"
#include "driver/portfolio/Verdict.h"
#include "driver/program/LeftOut.h"
#include "driver/project/PluginOptions.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Process.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/raw_ostream.h"
#include <set>

using namespace llvm;

namespace transver {
namespace {

/// The plugin's word for all calls of reach_error(), and an automaton for those of a line.
constexpr const char *AllGoals = "property=unreach-call", *OneGoal = R"(
INSTRUMENTATION AUTOMATON Goal
INITIAL STATE Run;
STATE USEFIRST Run :
  MATCH {{reach_error($?)} && COVERS_LINES({0}) BEFORE -> ERROR("it is called");
END AUTOMATON
)";

/// An engine of the chain, and its time.
struct Link {
  EngineInstance Who;
  double Seconds = 0; ///< 0: an equal share of what is left
};

/// Reads `--first NAME[:TIME]` and `--then NAME[:TIME]`; reports what is wrong.
bool readLinks(const Arguments &Args, std::vector<Link> &Links) {
  for (const auto &[Name, Value] : Args.Options) {
    if (Name != "--first" && Name != "--then")
      continue;
    if ((Name == "--first") != Links.empty()) {
      fail(Links.empty() ? "a chain begins with --first"
                         : "--first may be given only once; use --then for later engines");
      return false;
    }
    auto [Engine, Time] = StringRef(Value).split(':');
    Link L;
    if (!Time.empty() && !parseSeconds(Time, L.Seconds)) {
      fail("'" + Time + "' is not a duration such as '10s'");
      return false;
    }
    if (!chooseEngine(Engine, {}, L.Who))
      return false;
    // These ask the property's automaton, and a chain has only what was woven.
    if (!L.Who.capabilities().RunsInChain)
      return bad("'" + Engine + "' cannot be used in a chain; use it with 'check'");
    Links.push_back(std::move(L));
  }
  if (Links.empty())
    fail("no engines specified; use --first and --then");
  return !Links.empty();
}

/// The seconds of the first of Links: its own, or as many as the others without have of
/// what the rest leaves. (So the time of one that gives up early is not lost.)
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

/// "5 of 6".
std::string doneOfAll(const Findings &F) {
  return std::to_string(countDone(F)) + " of " + std::to_string(F.Goals.size());
}

/// Of a program and its residual program.
struct Sizes {
  unsigned Whole = 0, Left = 0; ///< locations
  uint64_t WholeBytes = 0, LeftBytes = 0;

  /// Copies of a loop cost a verifier more than the cuts in them save: where they
  /// meet again, its counter is no constant any more. A variable for the state
  /// leaves the loops as they are, and costs what it is compared with.
  bool pays(StringRef By) const {
    return By == "ghost" ? LeftBytes <= 2 * WholeBytes + 20000 : Left < Whole;
  }
};

class Chain {
public:
  Chain(const Arguments &Args, const InstrumentedProgram &P, const TemporaryFolder &Folder,
        Limits Within, std::string Reducer)
      : Args(Args), P(P), Folder(Folder), Within(Within),
        Reducer(std::move(Reducer)), ForVerifiers(P.T.Program),
        ForTesters(P.T.Program) {}

  /// Asks the engines one after the other. IsStrict: a log without room is an
  /// error in the program, so alarms have to be seen to happen.
  Verdict run(ArrayRef<Link> Links, bool IsStrict);

private:
  std::string folderOf(unsigned I) const {
    return Folder.file("link-" + std::to_string(I + 1));
  }
  Answer runLink(const Link &L, unsigned I, Task &T, const Limits &Its,
             PartialResult &Done);
  Answer runQuery(const std::string &Question, const Engine &E, StringRef Program,
                Task &T, const std::string &Own, const Limits &Its,
                PartialResult &Done);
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
  bool runPlugin(ArrayRef<std::string> Words, const std::string &Input);
  std::string firstError() const;
  void keep(StringRef Path, const Twine &Name) const;

  const Arguments &Args;
  const InstrumentedProgram &P;
  const TemporaryFolder &Folder;
  Limits Within;
  std::string Reducer; ///< empty: the first that pays
  std::string ForVerifiers, ForTesters;
};

/// Runs the plugin, silently, within the limits; its words are in the log.
bool Chain::runPlugin(ArrayRef<std::string> Words, const std::string &Input) {
  std::vector<std::string> Flags = {"-fsyntax-only", "-w"}, Command;
  Flags.insert(Flags.end(), Args.ClangFlags.begin(), Args.ClangFlags.end());
  Flags.insert(Flags.end(), {"-x", "c", Input});
  return clangCommand(clangPath(Args.get("--clang")), Words, Flags, Command) &&
         runProcess(Command, "", Folder.file("plugin.log"), Within)
             .exitedWith(0);
}

/// What clang complained of first, if it did.
std::string Chain::firstError() const {
  auto Log = MemoryBuffer::getFile(Folder.file("plugin.log"));
  if (!Log)
    return {};
  StringRef Message = (*Log)->getBuffer().split("error: ").second;
  return Message.empty() ? "" : (": " + Message.split('\n').first).str();
}

/// The number behind the first line of Log that begins with Row; 0 if none.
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
  if (auto Log = MemoryBuffer::getFile(Folder.file("plugin.log"))) {
    Of.Whole = numberIn((*Log)->getBuffer(), "locations of the program");
    Of.Left =
        numberIn((*Log)->getBuffer(), "locations of the residual program");
  }
  return Of;
}

/// Copies a file to the user's folder, if there is one.
void Chain::keep(StringRef Path, const Twine &Name) const {
  if (!Args.has("--keep"))
    return;
  SmallString<128> To(Args.get("--keep"));
  To += "/";
  Name.toVector(To);
  if (std::error_code Error = sys::fs::copy_file(Path, To))
    fail("cannot write '" + To + "': " + Error.message());
}

/// Makes the residual programs of a condition of link I, which is about the text
/// About; both of what is verified, else the testers' one. Tells of it.
std::string Chain::reduceBy(const std::string &Condition,
                            const std::string &About, unsigned I,
                            bool IsVerified) {
  const std::string Output = folderOf(I) + "/residual.c";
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
    return "; no residual program could be made of it" + firstError();
  if (By == Tried.end())
    return "; its residual program would be too large to help";
  if (!runPlugin({"output=" + Output + ".read"}, Output))
    return "; its residual program cannot be read" + firstError();
  keep(Output, "residual-" + Twine(I + 1) + ".c");
  // Where the testers' program is another, it keeps what it has.
  if (!IsVerified || ForVerifiers == ForTesters)
    ForTesters = Output;
  if (IsVerified)
    ForVerifiers = Output;
  return formatv(
      "; the residual program has {0} of {1} locations ({2:F0} %){3}",
      Size->Left, Size->Whole, 100.0 * Size->Left / std::max(Size->Whole, 1u),
      By == Tried.begin() ? "" : ", by " + By->str());
}

/// Gives the Rest of the chain what link I has left of the text Given, and tells
/// of it.
std::string Chain::passOn(unsigned I, const std::string &Given, PartialResult &Done,
                          ArrayRef<Link> Rest) {
  if (Rest.empty() || Reducer == "identity")
    return {};
  if (!Done.Condition.empty())
    return reduceBy(Done.Condition, Given, I, /*IsVerified=*/true);
  Findings &Found = Done.Found;
  std::string Note;
  if (!Found.Bounds.empty())
    Note = "; verified " + summaryOf(Found);
  if ((!Done.Corpora.empty() || !Done.Tests.empty()) &&
      any_of(Rest, [](const Link &L) { return !L.Who.capabilities().Proves; })) {
    Arguments Its = Args;
    Its.Files = {ForTesters};
    TemporaryFolder Own;
    if (Own.create() ||
        !(Done.Tests.empty() ? findByCorpus(Its, "cover-branches", Done.Corpora,
                                            Own, Within, Found)
                             : findByTests(Its, "cover-branches", Done.Tests,
                                           Own, Within, Found)))
      return {};
    Note = "; executed " + doneOfAll(Found) + " branches";
  }
  if (Found.Goals.empty() && Found.Bounds.empty())
    return {};
  std::string About = Found.AreExecuted ? ForTesters : ForVerifiers;
  const std::string In = folderOf(I) + "/findings.json",
                    Assuming = folderOf(I) + "/assuming.c",
                    Condition = folderOf(I) + "/condition.txt";
  const bool IsWritten = !writeWholeFile(In, printFindings(Found));
  // Its line markers keep the places of the goals.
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
    return Note + "; no condition could be made of it" + firstError();
  return Note + reduceBy(Condition, About, I, !Found.AreExecuted);
}

/// The calls of reach_error() in Program.
std::vector<Finding> Chain::goalsOf(const std::string &Program, unsigned I) {
  const std::string Report = folderOf(I) + "/goals.json";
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

/// Asks for all goals in half of the time, and then for those of each line. The other
/// calls end a run meanwhile: a run that comes to one of them is theirs.
Answer Chain::runPerGoal(const Link &L, unsigned I, Task &T, const Limits &Its,
                         Findings &Found) {
  std::vector<Finding> Goals = goalsOf(T.Program, I);
  std::set<unsigned> Lines;
  for (const Finding &Goal : Goals)
    Lines.insert(Goal.Line);
  const auto Ask = [&](const std::string &Question, const std::string &Own,
                       size_t Shares) {
    Limits Share = Its;
    Share.Deadline = Clock::now() + (Its.Deadline - Clock::now()) / Shares;
    Task One = T;
    PartialResult Nothing;
    return runQuery(Question, *L.Who.E, L.Who.Program, One, Own, Share, Nothing);
  };
  const Answer Whole = Ask(AllGoals, folderOf(I), Lines.size() > 1 ? 2 : 1);
  if (Whole.K != Answer::Kind::Unknown || Lines.size() < 2)
    return Whole;
  size_t Left = Lines.size();
  for (const unsigned Line : Lines) {
    const std::string Own = folderOf(I) + "/goal-" + utostr(Line);
    if (Clock::now() >= Its.Deadline || stopSignal() ||
        writeWholeFile(Own + ".ia", formatv(OneGoal, Line).str()))
      break;
    const Answer A = Ask("automaton=" + Own + ".ia", Own, Left--);
    if (A.K == Answer::Kind::False)
      return A;
    if (A.K != Answer::Kind::True)
      continue;
    for (Finding &Goal : Goals)
      Goal.IsDone |= Goal.Line == Line;
    for (const Invariant &Each : A.Invariants)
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
  return Proved && Proved == Found.Goals.size() ? Answer::proof() : Whole;
}

/// T.Program is the text that the engine got, afterwards.
Answer Chain::runLink(const Link &L, unsigned I, Task &T, const Limits &Its,
                  PartialResult &Done) {
  const Engine &E = *L.Who.E;
  (void)sys::fs::create_directory(folderOf(I));
  if (const std::string Unlike = E.checkDataModel(T); !Unlike.empty())
    return Answer::unknown(Unlike);
  T.Program = E.capabilities().Proves ? ForVerifiers : ForTesters;
  Session S(T, folderOf(I), Its);
  if (std::optional<Answer> A = E.analyzeGoals(L.Who.Program, S, Done.Found))
    return *A;
  Answer A =
      T.Options.IsFollowed && !E.capabilities().HasPartialResults && Reducer != "identity"
          ? runPerGoal(L, I, T, Its, Done.Found)
          : runQuery(AllGoals, E, L.Who.Program, T, folderOf(I), Its, Done);
  // Its argument is about another text, and perhaps about some runs only.
  A.Invariants.clear();
  A.Witness.clear();
  A.Notes.clear();
  return A;
}

/// Asks E, in the folder Own, for the automaton that the word Question names.
Answer Chain::runQuery(const std::string &Question, const Engine &E,
                     StringRef Program, Task &T, const std::string &Own,
                     const Limits &Its, PartialResult &Done) {
  (void)sys::fs::create_directory(Own);
  const Capabilities &Caps = E.capabilities();
  if (Caps.Profile || (Question != AllGoals && !Caps.SketchOption)) {
    const std::string Text = Own + "/program.c",
                      Profile = Caps.Profile ? Caps.Profile : "svcomp";
    if (!runPlugin({Question, "output=" + Text, "report=" + Text + ".json",
                    "profile=" + Profile},
                   T.Program))
      return Answer::failed("the program cannot be written in profile " +
                            Profile);
    T.Program = Text;
    // Its loops stand on other lines than the user's.
    T.Rounds.clear();
    readRounds(readReport(Text + ".json"), T);
  }
  if (Caps.SketchOption) {
    if (!E.supports(T))
      return Answer::unknown("it does not support this property");
    T.Prepared.Transform = [this, Question, Given = T.Program](
                      std::vector<std::string> Words, StringRef Output) {
      Words.insert(Words.end(), {Question, ("output=" + Output).str()});
      return runPlugin(Words, Given);
    };
    T.Program = Own + "/sketch";
    if (!T.Prepared.Transform({Caps.SketchOption}, T.Program))
      return Answer::failed("the program cannot be written for it");
  }
  Session S(T, Own, Its);
  const Answer A = unlessSkipped(E.run(Program, S), E, S);
  // What would be no proof of all runs is none of some.
  if (unlessSkipped(Answer::proof(), E, S).K == Answer::Kind::True)
    Done = std::move(S.Done);
  return A;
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
    F.Who = Links[I].Who;
    F.Who.IsForProof = IsStrict;
    F.What = runLink(Links[I], I, T, Its, Done);
    F.Seconds = std::chrono::duration<double>(Clock::now() - Begin).count();
    if (IsStrict && F.What.K == Answer::Kind::False && F.What.Reason.empty())
      F.What.Reason = "the memory log may overflow";
    confirm(ProgramOptions(Args), P, Folder, Limits{after(20)}, F);
    const EngineResult *Alarm = nullptr;
    V = decide(F, P.Alarms.WhyNot, P.Proofs.WhyNot, Alarm);
    if (Alarm)
      describeAlarm(ProgramOptions(Args), P, *Alarm, parseAlarmDetail(Args), Folder, V);
    if (V.S == IsTrue || V.S == IsFalse)
      break;
    // Undecided: what is left for the others?
    std::string Note =
        V.Notes.empty() ? Links[I].Who.Name + ": undecided" : V.Notes.front();
    V.Notes.clear();
    if (!Done.Found.Goals.empty())
      Note = Links[I].Who.Name + ": verified " + doneOfAll(Done.Found) +
             " goals in " + seconds(F.Seconds) + ", unproved checks at " +
             std::to_string(Done.Found.Unproved.size()) + " places";
    Notes.push_back(Note + passOn(I, T.Program, Done, Links.drop_front(I + 1)));
    V.S = V.S == IsError && HasNext ? IsUnknown : V.S;
  }
  V.Notes.insert(V.Notes.begin(), Notes.begin(), Notes.end());
  return V;
}

int chain(const Arguments &Args) {
  if (!hasOneInput(Args, "chain"))
    return IsError;
  if (Args.Files[0] == "-")
    return wrong("the program is read more than once; it cannot be the "
                 "standard input");
  std::vector<Link> Links;
  InstrumentedProgram P;
  std::vector<std::string> Names;
  // Without a property the program's own calls of reach_error() are meant.
  Arguments Given = Args;
  if (whatIsLeftOut(Args).empty())
    llvm::erase_if(Given.Options,
                   [](const auto &O) { return O.first == "--reducer"; });
  if (!Args.has("--property") && !Args.has("--automaton"))
    Given.Options.emplace_back("--property", "unreach-call");
  if (!readLinks(Args, Links) || !buildPluginOptions(Given, P.Words, Names))
    return IsError;
  bool HasModels = false;
  addModelOptions(Given, /*Otherwise=*/true, P.Words, HasModels);
  AskedLimits Asked;
  if (!readLimits(Args, Asked))
    return IsError;
  if (Args.has("--keep"))
    if (std::error_code Error = sys::fs::create_directories(Args.get("--keep")))
      return wrong("cannot create the directory '" + Args.get("--keep") +
                   "': " + Error.message());
  const TidyUp Tidy;
  TemporaryFolder Folder;
  if (!Folder.createOrTell())
    return IsError;
  Limits Within;
  Within.Memory = Asked.Memory;
  Within.Work = Asked.Work;
  Within.Deadline = after(Asked.Seconds);
  const ProgramOptions Source(Given);
  if (int Status = prepare(Source, Asked.MallocMayFail, Folder, P))
    return Status;
  // What it calls is in its text, whatever the compiler knows of it.
  if (HasModels && P.T.Linked.HasModels)
    P.T.Flags.push_back("-fno-builtin");
  // Each line of what the engines get is one line of a file, so that places can
  // be told apart.
  InstrumentedProgram Chained = P;
  Chained.T.Program = Folder.file("chained.c");
  // Of a check in a function of its own all its calls are one goal.
  std::vector<std::string> More = {"line-markers=no", "avoid=helpers"};
  if (P.Proofs.IfLogSuffices)
    More.push_back(FullLogIsError);
  if (!transformAgain(Source, P, More, Chained.T.Program))
    return IsError;
  Verdict V = Chain(Given, Chained, Folder, Within, Args.get("--reducer").str())
                  .run(Links, P.Proofs.IfLogSuffices);
  if (int Signal = stopSignal())
    return 128 + Signal;
  V.Property = join(Names, "+");
  rejectVacuousProof(Source, P, Folder, V);
  addAssumptions(Source, P.T, V);
  return reportResult(Given, P, Folder, V);
}

} // namespace

const CommandInfo ChainCommand = {
    "chain",
    "--first ENGINE --then ENGINE... [OPTION]... FILE [-- CLANG-FLAG...]",
    "Runs engines in sequence, each on the unverified part of FILE.\n"
    "The exit status is as for 'check'.",
    ForChain | ForWeaving | ForProgram,
    /*PassesWordsOn=*/true,
    chain,
    IsError};

} // namespace transver
