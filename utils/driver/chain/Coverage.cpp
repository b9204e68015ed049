//===- Coverage.cpp - Which goals a test suite executes -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/chain/Coverage.h"
#include "driver/adapters/Native.h"
#include "driver/execution/LibFuzzer.h"
#include "driver/execution/Sanitizers.h"
#include "driver/program/Claims.h"
#include "driver/program/Inspect.h"
#include "driver/support/Clang.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include <optional>
#include <set>

using namespace llvm;

namespace transver {
namespace {

constexpr double SecondsPerTest = 10;

//===----------------------------------------------------------------------===//
// Reading test files
//===----------------------------------------------------------------------===//

/// Expands the predefined XML entities, such as `&lt;`.
std::string unescapeXML(StringRef Text) {
  std::string Plain;
  while (!Text.empty()) {
    bool Known = false;
    for (auto [Name, Char] : {std::make_pair("&lt;", '<'),
                              {"&gt;", '>'},
                              {"&amp;", '&'},
                              {"&quot;", '"'},
                              {"&apos;", '\''}})
      if (Text.consume_front(Name)) {
        Plain += Char;
        Known = true;
        break;
      }
    if (!Known) {
      Plain += Text.front();
      Text = Text.drop_front();
    }
  }
  return Plain;
}

/// Returns the inputs of a Test-Comp test case, one per line. They have the
/// form `<input variable="x" type="int">5</input>`.
std::string readTestCase(StringRef XML) {
  std::string Lines;
  while (true) {
    size_t Begin = XML.find("<input");
    if (Begin == StringRef::npos)
      return Lines;
    XML = XML.drop_front(Begin);
    size_t Value = XML.find('>'), End = XML.find("</input>");
    if (Value == StringRef::npos || End == StringRef::npos || End < Value)
      return Lines;
    StringRef Text = XML.slice(Value + 1, End).trim();
    // The value may be a character literal, or a number with a suffix such as
    // `UL`.
    std::string Plain = unescapeXML(Text);
    if (Plain.size() == 3 && Plain.front() == '\'' && Plain.back() == '\'')
      Plain = std::to_string(static_cast<int>(Plain[1]));
    Lines += StringRef(Plain).rtrim("uUlL").str() + "\n";
    XML = XML.drop_front(End);
  }
}

/// Returns true if each line of \p Text is `TYPE VALUE` or `VALUE`.
bool isReplay(StringRef Text) {
  return llvm::all_of(splitNonEmpty(Text, '\n'), [](StringRef Line) {
    StringRef Value = Line.rtrim().rsplit(' ').second;
    if (Value.empty())
      Value = Line.rtrim();
    double Number;
    return !Value.getAsDouble(Number) ||
           Value.ltrim('-').substr(0, 3) == "inf" ||
           Value.ltrim('-').substr(0, 3) == "nan";
  });
}

/// Converts the test in \p Path to the replay format, or returns nothing if it
/// is not a test. Sets \p IsOther if the file is a test suite's metadata.
std::optional<std::string> readTest(StringRef Path, bool &IsOther) {
  IsOther = false;
  auto Buffer = MemoryBuffer::getFile(Path, /*IsText=*/true);
  if (!Buffer)
    return std::nullopt;
  StringRef Text = (*Buffer)->getBuffer();
  if (Text.ltrim().substr(0, 1) != "<")
    return isReplay(Text) ? std::optional<std::string>(Text.str())
                          : std::nullopt;
  if (Text.contains("<testcase"))
    return readTestCase(Text);
  IsOther = Text.contains("<test-metadata");
  return std::nullopt;
}

//===----------------------------------------------------------------------===//
// Building the program that records reached goals
//===----------------------------------------------------------------------===//

/// A program that records which goals it reaches.
struct GoalProgram {
  Task T;
  std::vector<Finding> Goals; ///< Goal N is Goals[N - 1].
  std::string Reached;        ///< The file that records reached goals.
};

/// Reads the goals and program facts from the report in the file \p Path.
/// Returns false if the file is not a valid report.
bool readGoals(StringRef Path, GoalProgram &P) {
  const reported::Report Report = readReport(Path);
  if (!Report.Program)
    return false;
  P.T.Facts = *Report.Program;
  for (const reported::Automaton &A : Report.Automata)
    for (const reported::Goal &G : A.Goals)
      P.Goals.push_back(
          {G.File, G.Function, G.Line, G.Column, /*Callee=*/"", G.Text});
  return true;
}

/// Instruments and compiles the program in the directory of \p S. On failure,
/// returns false and sets \p Reason, unless Clang already reported the error.
bool build(const CheckRequest &Request, StringRef Goals, Session &S,
           GoalProgram &P, ArrayRef<std::string> Flags, std::string &Reason) {
  std::string Report = S.file("report.json");
  if (runOnInput(Request,
                 {("property=" + Goals).str(), "output=" + P.T.Program,
                  "report=" + Report},
                 {"-fsyntax-only", "-w"}))
    return false;
  auto Text = MemoryBuffer::getFile(P.T.Program);
  if (!Text || !readGoals(Report, P)) {
    Reason = "the instrumented program cannot be read";
    return false;
  }
  if (P.Goals.empty()) {
    Reason = ("the program has no coverage goals for '" + Goals + "'").str();
    return false;
  }
  // Replace the empty goal functions by those of runtime/replay/goals.c.
  std::string Program = (*Text)->getBuffer().str(), List;
  for (size_t N = 1; N <= P.Goals.size(); ++N) {
    std::string Name = "__transver_goal_" + std::to_string(N);
    std::string Empty = "static void " + Name + "(void) {}";
    size_t At = Program.find(Empty);
    if (At != std::string::npos)
      Program.replace(At, Empty.size(), "extern void " + Name + "(void);");
    List += "GOAL(" + std::to_string(N) + ")\n";
  }
  collectLiterals(Program, P.T);
  Answer Failure;
  P.Reached = S.written("reached");
  if (!S.write("program.c", Program, Failure) ||
      !S.write("goals.list", List, Failure) ||
      !S.write("written/reached", std::string(P.Goals.size(), '\0'), Failure)) {
    Reason = Failure.reason();
    return false;
  }
  std::vector<std::string> Before = {"-O1"};
  Before.insert(Before.end(), Flags.begin(), Flags.end());
  std::vector<std::string> Compile = {P.T.Clang, "-w", "-O1", "-c"};
  if (P.T.Is32)
    Compile.push_back("-m32");
  Compile.insert(Compile.end(),
                 {"-DTRANSVER_GOALS=\"" + S.file("goals.list") + "\"",
                  P.T.RuntimeDir + "/replay/goals.c", "-o", S.file("goals.o")});
  if (!S.compile(P.T.Clang, Before, {}, "program.o", Failure) ||
      !S.run(Compile).exitedWith(0)) {
    Reason = "the instrumented program cannot be compiled";
    return false;
  }
  return true;
}

Task taskFor(const CheckRequest &Request, StringRef Program) {
  Task T;
  T.Program = Program.str();
  T.Clang = clangPath(Request.Clang);
  T.Flags = flagsForOutput(Request);
  T.RuntimeDir = runtimeDirectory();
  T.Is32 = is_contained(T.Flags, "-m32");
  return T;
}

/// Reads which goals the executions of \p P have reached, and stores the goals
/// in \p Found. Returns false if the coverage data cannot be read.
bool collect(GoalProgram &P, Findings &Found) {
  auto Bytes = MemoryBuffer::getFile(P.Reached, /*IsText=*/false,
                                     /*RequiresNullTerminator=*/false,
                                     /*IsVolatile=*/true);
  if (!Bytes || (*Bytes)->getBufferSize() != P.Goals.size())
    return false;
  for (size_t N = 0; N < P.Goals.size(); ++N)
    P.Goals[N].IsDone = (*Bytes)->getBuffer()[N] != 0;
  Found.AreExecuted = true;
  Found.Goals = std::move(P.Goals);
  return true;
}

} // namespace

bool findTestFiles(StringRef Named, std::vector<std::string> &Found) {
  if (!sys::fs::is_directory(Named)) {
    if (!sys::fs::exists(Named))
      return reportFailure("no such test: '" + Named + "'");
    Found.push_back(Named.str());
    return true;
  }
  std::set<std::string> Sorted;
  std::error_code Error;
  for (sys::fs::recursive_directory_iterator It(Named, Error), End;
       It != End && !Error; It.increment(Error))
    if (sys::fs::is_regular_file(It->path()))
      Sorted.insert(It->path());
  if (Error)
    return reportFailure("cannot read the directory '" + Named +
                         "': " + Error.message());
  Found.insert(Found.end(), Sorted.begin(), Sorted.end());
  return true;
}

bool findByTests(const CheckRequest &Request, StringRef Goals,
                 ArrayRef<std::string> Tests, const TemporaryDirectory &Dir,
                 Limits Within, Findings &Found) {
  std::vector<std::string> AllInputs;
  for (const std::string &Test : Tests) {
    bool IsOther;
    std::optional<std::string> Inputs = readTest(Test, IsOther);
    if (Inputs)
      AllInputs.push_back(std::move(*Inputs));
    else if (!IsOther)
      return reportFailure(
          "'" + Test +
          "' is not a test: expected a list of inputs or a Test-Comp "
          "test case");
  }
  GoalProgram P;
  P.T = taskFor(Request, Dir.file("program.c"));
  Session S(P.T, Dir.path(), Within);
  std::string Reason;
  if (!build(Request, Goals, S, P, {}, Reason))
    return Reason.empty() ? false : reportFailure(Reason);
  std::vector<std::string> Link = {P.T.Clang, "-w"};
  std::vector<std::string> Compile = {P.T.Clang, "-w", "-O1", "-c"};
  if (P.T.Is32) {
    Link.push_back("-m32");
    Compile.push_back("-m32");
  }
  Compile.insert(Compile.end(), {P.T.RuntimeDir + "/replay/transver_rt.c", "-o",
                                 S.file("transver_rt.o")});
  Link.insert(Link.end(),
              {S.file("transver_rt.o"), S.file("program.o"), S.file("goals.o"),
               "-lm", "-pthread", "-o", S.file("program")});
  if (!S.run(Compile).exitedWith(0) || !S.run(Link).exitedWith(0))
    return reportFailure("the instrumented program cannot be linked");
  for (const std::string &Inputs : AllInputs) {
    Answer Failure;
    if (!S.write("inputs", Inputs, Failure))
      return reportFailure(Failure.reason());
    ProcessStatus E =
        S.runProgram({S.file("program")},
                     {"TRANSVER_OPTIONS=replay=" + S.file("inputs"),
                      "TRANSVER_REACHED=" + P.Reached},
                     SecondsPerTest);
    if (E.Termination == ProcessStatus::How::NotRun)
      return reportFailure("the instrumented program cannot be run: " +
                           E.Reason);
    if (E.Termination == ProcessStatus::How::Stopped)
      return false;
  }
  return collect(P, Found) || reportFailure("cannot read the coverage data");
}

bool findByCorpus(const CheckRequest &Request, StringRef Goals,
                  ArrayRef<std::string> Corpora, const TemporaryDirectory &Dir,
                  Limits Within, Findings &Found) {
  GoalProgram P;
  P.T = taskFor(Request, Dir.file("program.c"));
  Session S(P.T, Dir.path(), Within);
  std::string Reason;
  Answer Failure;
  std::vector<std::string> Flags = fuzzedProgramFlags();
  append_range(Flags, sanitizerFlags(Sanitize::Coverage));
  if (!build(Request, Goals, S, P, Flags, Reason))
    return false;
  if (!compileHarness(S, P.T.Clang, {}, Failure))
    return false;
  std::vector<std::string> Link = {P.T.Clang,         "-w", S.file("program.o"),
                                   S.file("goals.o"), "-o", S.file("program")};
  append_range(Link, harnessLinkerInputs(S, {}));
  if (!S.link(Link, Failure))
    return false;
  // Copy the corpus into the session's directory, because other files are not
  // visible in the sandbox.
  std::string Inputs = S.file("corpus");
  (void)sys::fs::create_directory(Inputs);
  unsigned Count = 0;
  for (const std::string &Corpus : Corpora) {
    std::vector<std::string> Files;
    if (sys::fs::is_directory(Corpus) && !findTestFiles(Corpus, Files))
      return false;
    for (const std::string &File : Files)
      (void)sys::fs::copy_file(File, Inputs + "/" + std::to_string(++Count));
  }
  LibFuzzerRun Run = {
      S.file("program"), {Inputs}, /*MaxInputBytes=*/4096, /*Runs=*/0};
  Run.Tuning = {"-timeout=1000", "-rss_limit_mb=0"};
  S.runProgram(Run.command(), {"TRANSVER_REACHED=" + P.Reached});
  return collect(P, Found);
}

} // namespace transver
