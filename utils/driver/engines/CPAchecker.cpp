//===- CPAchecker.cpp - The configurable software verifier ----------------===//
//
// A question with several parts is too much for it where each alone is easy, so
// it is asked one after the other.
//
//===----------------------------------------------------------------------===//

#include "CommandLine.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {
namespace {

std::string findCPAchecker() {
  return findProgram({"cpachecker"}, "TRANSVER_CPACHECKER");
}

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

Answer askBy(StringRef Analysis, StringRef Program, Session &S,
             StringRef File) {
  // (With its own assertions it ends at a loop that is never reached.)
  std::string Line =
      Analysis.str() +
      " --{bits} --timelimit {seconds}s --disable-java-assertions "
      "--option "
      "cpa.predicate.enableMemoryAssignmentFunctions=true --output-path {out} "
      "--spec {prp} '" +
      File.str() + "'";
  if (!S.T.MallocMayFail)
    Line += " --option cpa.predicate.memoryAllocationsAlwaysSucceed=true";
  Answer Failure;
  std::vector<std::string> Command = commandOf(Line, S, Failure);
  if (Command.empty())
    return Failure;
  Command.insert(Command.begin(), Program.str());
  Ended E = S.run(Command);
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
  const Answer First = askBy("--default", Program, S, File);
  if (First.K != Answer::Kind::Failed ||
      !StringRef(S.log()).contains("Exception in thread"))
    return First;
  Answer Second = askBy("--predicateAnalysis", Program, S, File);
  if (Second.K == Answer::Kind::Unknown)
    Second.Reason += " (asked again after " + First.Reason + ")";
  return Second;
}

Answer runCPAchecker(StringRef Program, Session &S) {
  if (S.T.Parts.empty())
    return ask(Program, S, S.T.Program);
  Answer A;
  for (const std::string &Part : S.T.Parts) {
    A = ask(Program, S, Part);
    if (A.K != Answer::Kind::True)
      return A;
  }
  // There is a witness for each part, and none for all.
  A.Witness.clear();
  return A;
}

} // namespace

const Engine CPAchecker = {"cpachecker",
                           "the configurable software verifier",
                           findCPAchecker,
                           runCPAchecker,
                           /*Profile=*/"cpachecker",
                           /*IsDefault=*/true,
                           /*Proves=*/true,
                           /*Tests=*/false,
                           /*Knows=*/"",
                           /*SeesEnds=*/false,
                           /*InParts=*/true};

} // namespace transver
