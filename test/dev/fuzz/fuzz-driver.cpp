//===- fuzz-driver.cpp - Fuzzing the driver's parsers ---------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// $PARSER selects one of the targets below. None may crash or hang.
// See the script `run`.
//
//===----------------------------------------------------------------------===//

#include "driver/execution/SanitizerLog.h"
#include "driver/portfolio/EngineSelection.h"
#include "driver/program/TaskFile.h"
#include "driver/project/BuildSystem.h"
#include "driver/project/ProjectFile.h"
#include "driver/project/SourceScan.h"
#include "driver/report/Reports.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/witness/Witness.h"
#include "harness/api/Names.h"
#include "harness/api/Overrides.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;
using namespace transver;

static TemporaryDirectory Scratch;
static StringRef Bytes;       ///< The fuzzer's input.
static unsigned ProcessCount; ///< The calls of runProcess() for this input.

/// Replaces runProcess(), so that no input can start a program. The first few
/// processes print the input, and its last byte is their exit status.
ProcessStatus runNothing(ArrayRef<std::string>, StringRef, StringRef Log,
                         Limits,
                         ArrayRef<std::string>) asm("__wrap_" RUN_PROCESS);
ProcessStatus runNothing(ArrayRef<std::string>, StringRef, StringRef Log,
                         Limits, ArrayRef<std::string>) {
  const bool Runs = ++ProcessCount <= 3;
  (void)writeWholeFile(Log, Runs ? Bytes : "");
  return {Runs ? ProcessStatus::How::Exited : ProcessStatus::How::Stopped,
          Bytes.empty() ? 0 : Bytes.back() & 15, ""};
}

static std::string writeAs(StringRef Name, StringRef Text = Bytes) {
  if (writeWholeFile(Scratch.file(Name), Text))
    abort();
  return Scratch.file(Name);
}

static const std::string &program() {
  static const std::string Path = writeAs(
      "a.c", "int main(void) {\n  int i = __VERIFIER_nondet_int(), n = 0;\n  "
             "while (i) {\n    if (i > n) i--;\n  }\n  reach_error();\n}\n");
  return Path;
}

static void fuzzWitness() {
  static const UserText User({{program()}, {}, "", ""});
  readInvariants(Bytes.str(), User, program());
  TaskFile Task;
  readTaskFile(writeAs("task.yml"), Task);
}

static void fuzzRules() {
  const auto Rules = readProjectFile(writeAs(".transver"));
  if (!Rules)
    return;
  for (const auto &Role : Rules->Roles)
    matchesAny(program(), Role.first);
  api::Function F;
  F.Name = "f";
  for (const char *Name : {"p", "n"})
    F.Parameters.emplace_back().Name = Name;
  F.Parameters[0].Ty.Kind = api::TypeKind::Pointer;
  api::CallConvention Call;
  for (const auto &Parameter : F.Parameters)
    Call.Parameters.push_back({&Parameter, api::Role::Number});
  for (StringRef Rule : Rules->PluginArgs) {
    if (Rule.consume_front("convention="))
      consumeError(api::applyRule(Rule, F, Call).takeError());
  }
}

static void fuzzDatabase() {
  std::vector<CompileCommand> Commands;
  readDatabase(writeAs("compile_commands.json"), Commands);
}

static void fuzzBuild() {
  for (const char *Name :
       {"build.ninja", "Makefile", "cmake_install.cmake", "CMakeCache.txt"})
    writeAs(Name);
  const CompileCommand Command{
      program(), {}, {"cc"}, Scratch.file(""), {}, Scratch.file("a.o"), {}};
  BuildSystem(Command.Directory, Command).targetsOf(Command);
  mayDefine(Bytes, "main");
  implementationMacro(Bytes);
  requiredMacros(Bytes);
  assertionSwitches(Bytes);
}

/// Skips the checksum of a cache entry, which would reject every mutation.
static void fuzzCache() {
  deserialize<CheckRequest>(Bytes);
  consumeError(parseFindings(Bytes).takeError());
  if (const auto Results = deserialize<std::vector<TargetResult>>(Bytes))
    if (!deserialize<std::vector<TargetResult>>(serialize(*Results)))
      abort();
}

static void fuzzEngines() {
  parseSanitizerLog(Bytes, /*WithMonitors=*/true);
  lastFaultIn(Bytes);
  Task T;
  T.Program = program();
  (void)sys::fs::create_directory(Scratch.file("out"));
  writeAs("out/Counterexample.1.harness.c");
  for (const Engine *E : allEngines()) {
    if (!matchesAny(E->name(), "cbmc esbmc cpachecker frama-c 2ls"))
      continue;
    ProcessCount = 0;
    Session S(T, Scratch.file(""), {after(100)});
    if (const Answer A = E->run("engine", S); A.alarm())
      replayText(A.alarm()->Inputs);
  }
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *Data, size_t Size) {
  static const auto Target =
      StringSwitch<void (*)()>(getenv("PARSER") ? getenv("PARSER") : "")
          .Case("witness", fuzzWitness)
          .Case("rules", fuzzRules)
          .Case("database", fuzzDatabase)
          .Case("build", fuzzBuild)
          .Case("cache", fuzzCache)
          .Case("engines", fuzzEngines)
          .Default(nullptr);
  static const std::error_code Failure = Scratch.create();
  if (!Target || Failure)
    report_fatal_error(Target ? "no temporary directory" : "unknown $PARSER");
  Bytes = StringRef(reinterpret_cast<const char *>(Data), Size);
  Target();
  return 0;
}
