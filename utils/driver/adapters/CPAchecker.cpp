//===- CPAchecker.cpp - Adapter for CPAchecker ----------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// The parts of a property are checked one at a time, because CPAchecker often
// fails on their combination even if each is easy.
//
// Its value analysis, which runs by default, silently misses writes through
// pointers and unknown indices. It is therefore restricted to variables that
// are modified only by name (plugin/reduce/produce/PlainVariables.h).
//
// If another engine follows in a chain, the value analysis runs alone and
// writes the explored state space as a condition. Only that file then
// determines whether the whole program is verified.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/CommandLine.h"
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

/// Patterns for warnings that invalidate CPAchecker's verdict, each with the
/// reason to report.
const std::pair<const char *, const char *> UnsoundWarnings[] = {
    {"Inline assembler ignored", "it does not support inline assembly"},
    {"no possible target functions were found",
     "it cannot resolve a call through a function pointer"},
    {"Assuming external function ([A-Za-z_0-9]+)",
     "it assumes that functions without a body have no side effects"}};

std::string findUnsoundWarning(StringRef Log) {
  auto Lines = splitNonEmpty(Log, '\n');
  for (const auto &[Pattern, Reason] : UnsoundWarnings)
    for (StringRef Line : Lines) {
      SmallVector<StringRef, 2> Groups;
      if (!Regex(Pattern).match(Line, &Groups))
        continue;
      else if (Groups.size() < 2)
        return Reason;
      else if (Groups[1] != "reach_error" &&
               Groups[1].substr(0, 11) != "__VERIFIER_")
        return Reason + (" ('" + Groups[1] + "')").str();
    }
  return {};
}

/// Reads the inputs of an alarm from CPAchecker's test harness, which lists the
/// return values of each input function in order.
void readHarness(StringRef Text, EngineAlarm &A) {
  Regex Head("^[^;]*__VERIFIER_nondet_([A-Za-z_0-9]+) ?\\(.*\\{$"),
      Value("retval = (\\([^0-9)]*\\))?\\(?([^;()]+)\\)?;");
  StringRef Function;
  A.HasInputs = true;
  for (StringRef Line : splitNonEmpty(Text, '\n')) {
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

/// Returns the file `Counterexample.N<Suffix>` in \p Dir, or an empty
/// string.
std::string counterexample(StringRef Dir, StringRef Suffix) {
  std::error_code Error;
  for (sys::fs::directory_iterator At(Dir, Error), End; At != End && !Error;
       At.increment(Error)) {
    StringRef Name = sys::path::filename(At->path());
    if (Name.consume_front("Counterexample.") && Name.consume_back(Suffix))
      return At->path();
  }
  return {};
}

/// Returns the plugin's classification of the variables in \p File, or an empty
/// object on failure.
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

/// Returns the CPAchecker options that restrict its value analysis to the
/// variables that \p Variables lists as "plain", that is, modified only by
/// name. The options also disable the aggregation of basic blocks, because
/// within an aggregated block the analysis tracks every variable.
std::string plainValuesOnly(const json::Object &Variables) {
  constexpr size_t MaxArgLength = 100000;
  std::string Names = "__CPAchecker_TMP_[0-9]+|__retval__";
  for (const std::string &Name : textsOf(Variables, "plain"))
    if (Names.size() < MaxArgLength)
      Names += "|" + Regex::escape(Name);
  return " --option cpa.composite.aggregateBasicBlocks=false --option "
         "precision.variableBlacklist=.* --option "
         "precision.variableWhitelist=(static__.*__)?(" +
         Names + ")(__[0-9]+)?";
}

/// Runs CPAchecker on \p File. \p How selects the analysis and its time limit.
Answer runAnalysis(const Twine &How, StringRef Program, Session &S,
                   StringRef File) {
  // With Java assertions enabled, CPAchecker aborts on an unreachable loop.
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
  std::string Caveat = findUnsoundWarning(S.log());
  if (A.proof() && !Caveat.empty())
    return Answer::unknown("the engine reports true, but " + Caveat);
  if (EngineProof *Proof = A.proof()) {
    Proof->Witness = S.file("out") + "/witness-2.0.yml";
    Proof->Program = File.str();
  }
  if (EngineAlarm *Alarm = A.alarm()) {
    Alarm->Doubt = std::move(Caveat);
    if (auto Harness =
            MemoryBuffer::getFile(counterexample(S.file("out"), ".harness.c")))
      readHarness((*Harness)->getBuffer(), *Alarm);
  }
  return A;
}

/// Runs CPAchecker's default configuration on \p File. An exception in one of
/// its parallel analyses aborts all of them; in that case the predicate
/// analysis is rerun alone for the remaining time.
Answer analyzeFile(StringRef Program, Session &S, StringRef File) {
  Answer First = runAnalysis("--default --timelimit {seconds}s" +
                                 plainValuesOnly(variablesOf(File, S)),
                             Program, S, File);
  if (!First.hasFailed() || !StringRef(S.log()).contains("Exception in thread"))
    return First;
  Answer Second = runAnalysis("--predicateAnalysis --timelimit {seconds}s",
                              Program, S, File);
  if (Second.open() && !Second.hasFailed())
    Second.open()->Reason += " (retried after " + First.reason() + ")";
  return Second;
}

/// Returns the path of the CPAchecker configuration that writes the verified
/// state space as a condition automaton, or an empty string if it is not
/// installed.
std::string conditionalConfig(StringRef Program) {
  SmallString<128> Path;
  if (sys::fs::real_path(Program, Path))
    return {};
  Path.resize(sys::path::parent_path(sys::path::parent_path(Path)).size());
  sys::path::append(Path, "config", "components",
                    "valueAnalysis-generate-cmc-condition.properties");
  return sys::fs::exists(Path) ? Path.str().str() : std::string();
}

Answer runForCondition(StringRef Config, StringRef Program, Session &S) {
  const json::Object Variables = variablesOf(S.T.Program, S);
  if (const auto Unseen = Variables.getBoolean("unseenCalls");
      !Unseen || *Unseen)
    return analyzeFile(Program, S, S.T.Program);
  // CPAchecker writes the condition after its own time limit, so leave time for
  // that.
  constexpr double ToBegin = 2, Share = 0.7;
  const std::string Seconds =
      std::to_string(std::max(1, int((S.left() - ToBegin) * Share)));
  // Omit CPAchecker's function-pointer analysis because, like its value
  // analysis, it does not model memory.
  Answer A = runAnalysis(
      "--config '" + Config + "' --option limits.time.cpu=" + Seconds +
          "s --option limits.time.wall=" + Seconds +
          "s --option CompositeCPA.cpas=cpa.location.LocationCPA,"
          "cpa.callstack.CallstackCPA,cpa.value.ValueAnalysisCPA,"
          "cpa.assumptions.storage.AssumptionStorageCPA --option "
          "cpa.arg.export=false --option assumptions.export.location=false "
          "--option report.export=false" +
          plainValuesOnly(Variables),
      Program, S, S.T.Program);
  if (A.alarm()) {
    A.alarm()->doubt("its value analysis does not model memory");
    return A;
  }
  const std::string File = S.file("out") + "/AssumptionAutomaton.txt";
  const auto Buffer = MemoryBuffer::getFile(File);
  const StringRef Text = Buffer ? (*Buffer)->getBuffer().rtrim() : "";
  if (Text.take_back(13) != "END AUTOMATON" ||
      !StringRef(S.log()).contains("Verification result: ") ||
      !S.Last.exitedWith(0))
    return A.proof() ? Answer::unknown(
                           "the engine reports true, but wrote no condition")
                     : A;
  if (const std::string Caveat = findUnsoundWarning(S.log()); !Caveat.empty())
    return Answer::unknown("the engine's condition is ignored because " +
                           Caveat);
  if (Text.contains("\nINITIAL STATE __TRUE;"))
    return A.proof() ? A : Answer(EngineProof());
  S.Done.Condition = File;
  return Answer::unknown("only some executions were verified");
}

Answer runCPAchecker(StringRef Program, Session &S) {
  if (S.T.Options.IsFollowed)
    if (const std::string Config = conditionalConfig(Program); !Config.empty())
      return runForCondition(Config, Program, S);
  if (S.T.Prepared.Parts.empty())
    return analyzeFile(Program, S, S.T.Program);
  Answer A;
  for (const std::string &Part : S.T.Prepared.Parts) {
    A = analyzeFile(Program, S, Part);
    if (!A.proof())
      return A;
  }
  // Each part of the property has its own witness, but none covers the whole
  // property.
  A.proof()->Witness.clear();
  return A;
}

class CPAcheckerEngine final : public Engine {
public:
  CPAcheckerEngine() : Engine("cpachecker", "predicate and value analysis") {
    Caps.Profile = "cpachecker";
    Caps.InChain = ChainSupport::PartialResults;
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
