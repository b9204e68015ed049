//===- CPAchecker.cpp - The configurable software verifier ----------------===//
//
// A question with several parts is too much for it where each alone is easy, so
// it is asked one after the other.
//
// Its value analysis, which is among those that run by default, misses what is
// written through a pointer or an unknown index, and says nothing of it. So it
// follows only the variables that change by their names
// (plugin/reduce/produce/PlainVariables.h).
//
// Where another engine follows, that analysis runs alone, and writes what it has
// explored as a condition. Then only that file says whether all is verified.
//
//===----------------------------------------------------------------------===//

#include "driver/engines/CommandLine.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {
namespace {

/// Lines of its log that it answers all the same after, and why that answer is
/// none.
const std::pair<const char *, const char *> Doubts[] = {
    {"Inline assembler ignored", "it does not know assembly code"},
    {"no possible target functions were found",
     "it does not know what is called through a pointer"},
    {"Assuming external function ([A-Za-z_0-9]+)",
     "it takes functions without a body to write nothing"}};

std::string doubtOf(StringRef Log) {
  SmallVector<StringRef, 64> Lines;
  Log.split(Lines, '\n', -1, false);
  for (const auto &[Words, Why] : Doubts)
    for (StringRef Line : Lines) {
      SmallVector<StringRef, 2> Groups;
      if (!Regex(Words).match(Line, &Groups))
        continue;
      else if (Groups.size() < 2)
        return Why;
      else if (Groups[1] != "reach_error" &&
               Groups[1].substr(0, 11) != "__VERIFIER_")
        return Why + (" ('" + Groups[1] + "')").str();
    }
  return {};
}

/// The inputs of an alarm, from the test harness beside it: for each function
/// the values that it returns, in their order.
void readHarness(StringRef Text, Answer &A) {
  Regex Head("^[^;]*__VERIFIER_nondet_([A-Za-z_0-9]+) ?\\(.*\\{$"),
      Value("retval = (\\([^0-9)]*\\))?\\(?([^;()]+)\\)?;");
  SmallVector<StringRef, 64> Lines;
  Text.split(Lines, '\n', -1, false);
  StringRef Function;
  A.HasInputs = true;
  for (StringRef Line : Lines) {
    SmallVector<StringRef, 2> Groups;
    if (Head.match(Line, &Groups))
      Function = Groups[1];
    else if (Line == "}")
      Function = "";
    else if (!Function.empty() && Value.match(Line, &Groups))
      A.Inputs.push_back(
          {"@" + Function.str(), Groups[2].rtrim("uUlLfF").str()});
  }
}

/// The file `Counterexample.N` plus Suffix in Folder; empty if there is none.
std::string counterexample(StringRef Folder, StringRef Suffix) {
  std::error_code Error;
  for (sys::fs::directory_iterator At(Folder, Error), End; At != End && !Error;
       At.increment(Error)) {
    StringRef Name = sys::path::filename(At->path());
    if (Name.consume_front("Counterexample.") && Name.consume_back(Suffix))
      return At->path();
  }
  return {};
}

/// What the plugin says of the variables of File; empty if it cannot.
json::Object variablesOf(StringRef File, Session &S) {
  std::vector<std::string> Flags = {"-fsyntax-only", "-w"}, Command;
  append_range(Flags, S.T.Flags);
  Flags.insert(Flags.end(), {"-x", "c", File.str()});
  const std::string Listed = S.file("variables.json");
  return clangCommand(S.T.Clang, {"dump-cfa=variables", "output=" + Listed},
                      Flags, Command) &&
                 S.runHere(Command).exitedWith(0)
             ? objectIn(Listed)
             : json::Object();
}

/// The options with which it follows the values of no other than the plain
/// Variables. (Within a block of statements it would follow all.)
std::string plainValuesOnly(const json::Object &Variables) {
  constexpr size_t LongestWord = 100000;
  std::string Names = "__CPAchecker_TMP_[0-9]+|__retval__";
  for (const std::string &Name : textsOf(Variables, "plain"))
    if (Names.size() < LongestWord)
      Names += "|" + Regex::escape(Name);
  return " --option cpa.composite.aggregateBasicBlocks=false --option "
         "precision.variableBlacklist=.* --option "
         "precision.variableWhitelist=(static__.*__)?(" +
         Names + ")(__[0-9]+)?";
}

/// How names the analysis, and its time.
Answer askBy(const Twine &How, StringRef Program, Session &S, StringRef File) {
  // (With its own assertions it ends at a loop that is never reached.)
  std::string Line =
      How.str() +
      " --{bits} --disable-java-assertions --option "
      "counterexample.export.exportHarness=true --option "
      "cpa.predicate.enableMemoryAssignmentFunctions=true --output-path {out} "
      "--spec {prp} '" +
      File.str() + "'";
  if (!S.T.Options.MallocMayFail)
    Line += " --option cpa.predicate.memoryAllocationsAlwaysSucceed=true";
  Answer Failure;
  std::vector<std::string> Command = commandOf(Line, S, Failure);
  if (Command.empty())
    return Failure;
  Command.insert(Command.begin(), Program.str());
  ProcessStatus E = S.run(Command);
  Answer A = readAnswer("cpachecker", S, E, "^Verification result: TRUE",
                        "^Verification result: FALSE");
  std::string Doubt = doubtOf(S.log());
  if (A.K == Answer::Kind::True && !Doubt.empty())
    return Answer::unknown("it says true, but " + Doubt);
  if (A.K == Answer::Kind::True) {
    A.Witness = S.file("out") + "/witness-2.0.yml";
    A.Program = File.str();
  }
  if (A.K == Answer::Kind::False) {
    A.Reason = std::move(Doubt);
    if (auto Harness =
            MemoryBuffer::getFile(counterexample(S.file("out"), ".harness.c")))
      readHarness((*Harness)->getBuffer(), A);
  }
  return A;
}

/// By default it runs several analyses, and an exception in one ends them all: the
/// strongest gets the rest of the time then.
Answer ask(StringRef Program, Session &S, StringRef File) {
  const Answer First = askBy("--default --timelimit {seconds}s" +
                                 plainValuesOnly(variablesOf(File, S)),
                             Program, S, File);
  if (First.K != Answer::Kind::Failed ||
      !StringRef(S.log()).contains("Exception in thread"))
    return First;
  Answer Second =
      askBy("--predicateAnalysis --timelimit {seconds}s", Program, S, File);
  if (Second.K == Answer::Kind::Unknown)
    Second.Reason += " (asked again after " + First.Reason + ")";
  return Second;
}

/// The configuration that writes a condition; empty if it is not there.
std::string conditionalConfig(StringRef Program) {
  SmallString<128> Path;
  if (sys::fs::real_path(Program, Path))
    return {};
  Path.resize(sys::path::parent_path(sys::path::parent_path(Path)).size());
  sys::path::append(Path, "config", "components",
                    "valueAnalysis-generate-cmc-condition.properties");
  return sys::fs::exists(Path) ? Path.str().str() : std::string();
}

Answer askForCondition(StringRef Config, StringRef Program, Session &S) {
  const json::Object Variables = variablesOf(S.T.Program, S);
  if (const auto Unseen = Variables.getBoolean("unseenCalls");
      !Unseen || *Unseen)
    return ask(Program, S, S.T.Program);
  // It writes the file when its own time is over, and that takes a while.
  constexpr double ToBegin = 2, Share = 0.7;
  const std::string Seconds =
      std::to_string(std::max(1, int((S.left() - ToBegin) * Share)));
  // (Its analysis of pointers to functions knows as little of memory.)
  Answer A = askBy(
      "--config '" + Config + "' --option limits.time.cpu=" + Seconds +
          "s --option limits.time.wall=" + Seconds +
          "s --option CompositeCPA.cpas=cpa.location.LocationCPA,"
          "cpa.callstack.CallstackCPA,cpa.value.ValueAnalysisCPA,"
          "cpa.assumptions.storage.AssumptionStorageCPA --option "
          "cpa.arg.export=false --option assumptions.export.location=false "
          "--option report.export=false" +
          plainValuesOnly(Variables),
      Program, S, S.T.Program);
  if (A.K == Answer::Kind::False) {
    if (A.Reason.empty())
      A.Reason = "its value analysis knows nothing of memory";
    return A;
  }
  const std::string File = S.file("out") + "/AssumptionAutomaton.txt";
  const auto Buffer = MemoryBuffer::getFile(File);
  const StringRef Text = Buffer ? (*Buffer)->getBuffer().rtrim() : "";
  if (Text.take_back(13) != "END AUTOMATON")
    return A.K == Answer::Kind::True
               ? Answer::unknown("it says true, but has written no condition")
               : A;
  if (const std::string Doubt = doubtOf(S.log()); !Doubt.empty())
    return Answer::unknown("its condition is not used: " + Doubt);
  if (Text.contains("\nINITIAL STATE __TRUE;"))
    return A.K == Answer::Kind::True ? A : Answer::proof();
  S.Done.Condition = File;
  return Answer::unknown("it has verified some runs");
}

Answer runCPAchecker(StringRef Program, Session &S) {
  if (S.T.Options.IsFollowed)
    if (const std::string Config = conditionalConfig(Program); !Config.empty())
      return askForCondition(Config, Program, S);
  if (S.T.Prepared.Parts.empty())
    return ask(Program, S, S.T.Program);
  Answer A;
  for (const std::string &Part : S.T.Prepared.Parts) {
    A = ask(Program, S, Part);
    if (A.K != Answer::Kind::True)
      return A;
  }
  // There is a witness for each part, and none for all.
  A.Witness.clear();
  return A;
}

class CPAcheckerEngine final : public Engine {
public:
  CPAcheckerEngine() : Engine("cpachecker", "predicate and value analysis") {
    Caps.Profile = "cpachecker";
    Caps.HasPartialResults = true;
  }

  std::string locate() const override {
    return findProgram({"cpachecker"}, "TRANSVER_CPACHECKER");
  }
  Error prepare(const Preparation &In, Task &T) const override {
    std::vector<std::string> Options;
    if (Error Failure = addProfileOptions(In, T, Options))
      return Failure;
    if (Error Failure = writeInProfile(In, T, Options))
      return Failure;
    T.Prepared.Parts =
        transformParts(In.Source, In.Program, Options, T.Program);
    return Error::success();
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runCPAchecker(Executable, S);
  }
};

} // namespace

const Engine &cpacheckerEngine() { return engineSingleton<CPAcheckerEngine>(); }

} // namespace transver
