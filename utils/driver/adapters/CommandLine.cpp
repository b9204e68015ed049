//===- CommandLine.cpp - Verifiers run from a command template ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/adapters/CommandLine.h"
#include "driver/adapters/EngineError.h"
#include "driver/support/StringUtils.h"
#include "shared/ModelLimits.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {
namespace {

const char Property[] = "CHECK( init(main()), LTL(G ! call(reach_error())) )\n";
const char Harness[] =
    "extern void __assert_fail(const char *, const char *, unsigned, const "
    "char *);\nextern void abort(void);\n"
    "void reach_error(void) { __assert_fail(\"0\", \"reach_error\", 0, "
    "\"reach_error\"); }\n"
    "void __VERIFIER_assume(int c) { if (!c) abort(); }\n";

/// Splits \p Command at white space, except within single or double quotes.
std::vector<std::string> splitCommandLine(StringRef Command) {
  std::vector<std::string> Argv;
  bool Inside = false;
  char Quote = 0;
  for (char C : Command) {
    if (!Quote && isSpace(C)) {
      Inside = false;
      continue;
    }
    if (!Inside)
      Argv.emplace_back();
    Inside = true;
    if (Quote ? C == Quote : C == '\'' || C == '"')
      Quote = Quote ? 0 : C;
    else
      Argv.back() += C;
  }
  return Argv;
}

} // namespace

std::vector<std::string> commandOf(StringRef Line, Session &S,
                                   Answer &Failure) {
  if (!S.write("harness.c", Harness, Failure) ||
      !S.write("unreach-call.prp", Property, Failure))
    return {};
  (void)sys::fs::create_directory(S.file("out"));
  const std::pair<StringRef, std::string> Values[] = {
      {"{file}", S.T.Program},
      {"{harness}", S.file("harness.c")},
      {"{prp}", S.file("unreach-call.prp")},
      {"{out}", S.file("out")},
      {"{bits}", S.T.Is32 ? "32" : "64"},
      {"{model}", S.T.Is32 ? "ILP32" : "LP64"},
      {"{seconds}", std::to_string(std::max(1, static_cast<int>(S.left())))}};
  std::vector<std::string> Argv = splitCommandLine(Line);
  for (std::string &Arg : Argv)
    for (const auto &[Name, Value] : Values)
      for (size_t At = Arg.find(Name.str()); At != std::string::npos;
           At = Arg.find(Name.str(), At + Value.size()))
        Arg.replace(At, Name.size(), Value);
  if (Argv.empty())
    Failure = Answer::failed("the engine's command is empty");
  return Argv;
}

Answer readAnswer(StringRef Engine, const Session &S, const ProcessStatus &E,
                  StringRef True, StringRef False) {
  const ToolVerdict Verdict = readVerdict(E, S.log(), True, False);
  return Verdict == ToolVerdict::Successful ? Answer(EngineProof())
         : Verdict == ToolVerdict::Failed   ? Answer(EngineAlarm())
                                            : S.ended(Engine, E);
}

CommandLineEngine::CommandLineEngine(const CommandLineTool &Tool)
    : Engine(Tool.Name, Tool.Description), Tool(Tool) {
  Caps.Components = Tool.Components;
}

std::string CommandLineEngine::locate() const {
  return findProgram({Tool.Executable}, Tool.Variable);
}

Answer CommandLineEngine::run(StringRef Program, Session &S) const {
  Answer Failure;
  std::vector<std::string> Command = commandOf(Tool.Arguments, S, Failure);
  if (Command.empty())
    return Failure;
  Command.insert(Command.begin(), Program.str());
  ProcessStatus E = S.run(Command);
  return readAnswer(Tool.Name, S, E, Tool.True, Tool.False);
}

namespace {

/// Returns the first failed property in the \p Log of CBMC, ESBMC or 2LS, or an
/// empty string if there is none or if reach_error() is among them. These tools
/// also fail on an exhausted bound and on their own checks.
StringRef unrelatedFailure(StringRef Log) {
  const auto Lines = splitNonEmpty(Log, '\n');
  StringRef First;
  for (size_t I = 0; I < Lines.size(); ++I) {
    StringRef Place = Lines[I].trim(), Description = Place;
    if (Place == "Violated property:" && I + 2 < Lines.size()) {
      Place = Lines[I + 1];
      Description = Lines[I + 2].trim();
    } else if (!Description.consume_back(": FAILURE")) {
      continue;
    }
    if (Place.contains("reach_error") || Description.contains("reach_error"))
      return {};
    if (First.empty())
      First = Description;
  }
  return First;
}

/// Returns true if \p Command, in the syntax of CBMC and ESBMC, silently ignores
/// the executions beyond a bound.
bool ignoresDeepExecutions(ArrayRef<std::string> Command) {
  const auto Has = [&](StringRef Flag) { return is_contained(Command, Flag); };
  return Has("--depth") ||
         ((Has("--unwind") || Has("--unwindset")) &&
          (Has("--no-unwinding-assertions") ||
           (Has("--no-standard-checks") && !Has("--unwinding-assertions"))));
}

class UserCommandEngine final : public Engine {
public:
  UserCommandEngine() : Engine("engine-command", "the user's command") {
    // The user is responsible for configuring the tool to fit the program.
    Caps.DataModels = DataModelSupport::Any;
    Caps.Covers = CoversImplicitCalls;
    // The command may be CBMC, also behind a script.
    Caps.Components = UsesCBMC;
  }

  Answer run(StringRef Line, Session &S) const override {
    Answer Failure;
    std::vector<std::string> Command = commandOf(Line, S, Failure);
    if (Command.empty())
      return Failure;
    std::string Program = findProgram({Command[0]});
    if (Program.empty())
      return Answer::failed("cannot find the executable '" + Command[0] + "'");
    Command[0] = Program;
    ProcessStatus E = S.run(Command);
    Answer A = readAnswer("the engine", S, E,
                          "^(RESULT: |Verification result: |VERIFICATION "
                          ")?(TRUE|SUCCESSFUL)([^a-z]|$)",
                          "^(RESULT: |Verification result: |VERIFICATION "
                          ")?(FALSE|FAILED)([^a-z]|$)");
    if (A.proof()) {
      if (ignoresDeepExecutions(Command))
        return Answer::unknown(
            "the engine finds no violation within its bound; a proof needs "
            "--unwinding-assertions, and no --depth");
      A.proof()->Assumes.push_back(assumed::CompleteAnswer);
    }
    const StringRef Other = unrelatedFailure(S.log());
    if (!A.alarm() || Other.empty())
      return A;
    return Answer::unknown("the engine does not reach reach_error(), but "
                           "fails another check: " +
                           Other.str());
  }
};

} // namespace

const Engine &userCommandEngine() {
  return engineSingleton<UserCommandEngine>();
}

} // namespace transver
