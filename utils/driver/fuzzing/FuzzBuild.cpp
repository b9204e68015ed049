//===- FuzzBuild.cpp - Building a library for fuzzing ---------------------===//

#include "driver/fuzzing/FuzzBuild.h"
#include "driver/execution/HangDetector.h"
#include "driver/execution/Sandbox.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Target.h"
#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Program.h"
#include <array>

using namespace llvm;

namespace transver {

FuzzBuild::FuzzBuild(Library &L, const TemporaryDirectory &Dir,
                     std::vector<std::string> Automata, std::string Checks,
                     unsigned Jobs, Clock::time_point Deadline)
    : L(L), Dir(Dir), Automata(std::move(Automata)), Checks(std::move(Checks)),
      Jobs(Jobs), Deadline(Deadline) {}

static const char NotBuiltInTime[] = "the run ended before it was built";

static Error buildError(const Twine &Text) {
  return createStringError(inconvertibleErrorCode(), Text);
}

Error FuzzBuild::runCompiler(std::vector<std::string> Flags,
                             const std::string &Output,
                             ArrayRef<std::string> PluginOptions) const {
  Flags.insert(Flags.end(), {"-w", "-Qunused-arguments", "-o", Output});
  std::vector<std::string> Command;
  if (!isOver(Deadline) &&
      clangCommand(clangPath(L.Units[0].Source.Clang), PluginOptions,
                   lenientFlags(Flags), Command) &&
      runProcess(Command, "", Output + ".log", {Deadline}, {"LC_ALL=C"})
          .exitedWith(0))
    return Error::success();
  return buildError(isOver(Deadline) ? NotBuiltInTime
                                     : readRegularFile(Output + ".log"));
}

std::vector<std::string> FuzzBuild::instrumentationFlags() const {
  // A project's own fuzz target is built as libFuzzer's users build it.
  // Assertions stay, since they state what callers must not do.
  std::vector<std::string> Flags = sanitizerFlags(
      Sanitize::Library,
      {L.Harness.WrapsFuzzTarget ? "-O1" : "-O0", "-gline-tables-only",
       "-gdwarf-4", "-fno-omit-frame-pointer", "-fno-optimize-sibling-calls",
       "-fno-lto", "-fno-finite-loops", "-fno-stack-protector", "-fno-common",
       "-UNDEBUG", "-U_FORTIFY_SOURCE",
       "-DLLVMFuzzerTestOneInput=transver_fuzz_target", "-include",
       runtimeDirectory() + "/common/sections.h"});
  if (definesOverflow(L.Units[0].Source.ClangFlags))
    Flags.push_back("-fwrapv");
  if (!Checks.empty())
    Flags.push_back(checkFlag(Checks));
  return Flags;
}

std::vector<std::string> FuzzBuild::linkFlags() const {
  std::vector<std::string> Flags = {"-no-pie",
                                    "-Wl,--allow-multiple-definition", "-lm"};
  // The default linker takes several times as long for the sanitizers' runtime.
  if (sys::findProgramByName("ld.gold"))
    Flags.push_back("-fuse-ld=gold");
  if (HasUndefinedSymbols)
    Flags.push_back("-Wl,--unresolved-symbols=ignore-all");
  append_range(Flags, linkerFlags(L.Units[0].Source.ClangFlags));
  return Flags;
}

Error FuzzBuild::compileUnits() {
  std::vector<std::string> Errors(L.Units.size());
  Objects.resize(L.Units.size());
  inParallel(Objects.size(), Jobs, [&](size_t I) {
    const LibraryUnit &U = L.Units[I];
    std::vector<std::string> Flags = U.Source.ClangFlags, Options;
    if (!Automata.empty()) {
      Options = Automata;
      Options.insert(Options.end(),
                     {"emit=object", "program=parts", "skip=remark"});
      append_range(Options, U.ProjectOptions);
    }
    append_range(Flags, instrumentationFlags());
    append_range(Flags, sanitizerFlags(Sanitize::AllBlocks, {"-c"}));
    if (hasHangDetector())
      append_range(Flags, hangCompilerFlags());
    Flags.push_back(realPath(U.Source.Files[0]));
    Objects[I] = Dir.file("unit" + utostr(I) + ".o");
    Errors[I] = toString(runCompiler(std::move(Flags), Objects[I], Options));
  });
  const std::string All = isOver(Deadline) ? NotBuiltInTime : join(Errors, "");
  return All.empty() ? Error::success() : buildError(All);
}

Error FuzzBuild::compileHarness() {
  std::vector<std::string> Flags = L.clientFlags();
  append_range(Flags, instrumentationFlags());
  append_range(Flags, sanitizerFlags(Sanitize::AllBlocks, {"-c"}));
  Flags.insert(Flags.end(),
               {"-DTV_EXTERNAL_RUNTIME", "-ferror-limit=0", harnessSource()});
  while (!L.Harness.Steps.empty()) {
    const std::string Source = api::printHarness(L.Harness);
    if (const std::error_code Failure = writeWholeFile(harnessSource(), Source))
      return errorCodeToError(Failure);
    const std::string Log = toString(runCompiler(Flags, Dir.file("harness.o")));
    if (Log.empty())
      return Error::success();
    SmallVector<StringRef, 0> Lines;
    StringRef(Source).split(Lines, '\n');
    StringMap<std::string> Broken;
    for (StringRef Line : split(Log, "\n"))
      if (size_t Number; Line.consume_front(harnessSource() + ":") &&
                         !Line.consumeInteger(10, Number) &&
                         Number < Lines.size() && Line.contains("error: "))
        Broken.insert({StringRef(Source)
                           .take_front(Lines[Number].data() - Source.data())
                           .rsplit("static void step_")
                           .second.split('(')
                           .first,
                       "its call does not compile: " +
                           Line.split("error: ").second.str()});
    const size_t Before = L.Harness.Steps.size();
    L.Harness.removeSteps(
        [&](const api::Step &S) { return Broken.lookup(S.Name); });
    if (L.Harness.Steps.size() == Before)
      return buildError(Log);
  }
  return buildError(api::explainEmptyHarness(L.Harness));
}

Error FuzzBuild::linkFuzzer() const {
  std::vector<std::string> Flags = {
#define CHECKED(NAME) "-Wl,--wrap=" #NAME,
#define ON_ACCESS(NAME) CHECKED(__asan_report_##NAME)
#define ON_ARITHMETIC(NAME) CHECKED(__ubsan_handle_##NAME)
#define ON_FATAL(NAME, KIND) CHECKED(NAME)
#define ON_EXIT(NAME) CHECKED(NAME)
#include "runtime/fuzz/library/wrapped.def"
      "-Wl,--whole-archive", besideDriver("libtransver_supervisor.a"),
      "-Wl,--no-whole-archive"};
  if (hasHangDetector())
    append_range(Flags, hangLinkerFlags());
  append_range(Flags, Objects);
  Flags.push_back(Dir.file("harness.o"));
  append_range(Flags, linkFlags());
  return runCompiler(
      sanitizerFlags({Sanitize::LibFuzzer, Sanitize::Addresses}, Flags),
      fuzzer());
}

Error FuzzBuild::buildFuzzer() {
  if (any_of(L.Units[0].Source.ClangFlags, [](StringRef Flag) {
        return api::matches(Flag, "-m32 -target --target*");
      }))
    return buildError("it is compiled for another target");
  // The state of an automaton connects calls that are otherwise independent.
  for (api::Step &S : L.Harness.Steps)
    S.IsStateful |= !Automata.empty();
  if (Error E = compileUnits())
    return E;
  if (Error E = compileHarness())
    return E;
  const std::string Log = toString(linkFuzzer());
  if (Log.empty())
    return Error::success();
  const api::CallGraph Graph(L.Interface);
  L.Harness.removeSteps([&](const api::Step &S) -> std::string {
    const StringSet<> Reached = Graph.reachableFrom(S.Function);
    for (const StringRef Line : split(Log, "\n"))
      if (const StringRef Name =
              Line.split("undefined reference to ").second.trim("`'");
          !Name.empty() && Reached.count(Name))
        return "it needs '" + Name.str() + "', which is not defined";
    return "";
  });
  HasUndefinedSymbols = true;
  if (Error E = compileHarness())
    return E;
  return linkFuzzer();
}

Error FuzzBuild::buildReproducer(StringRef Source, bool ReportsHangs) {
  std::vector<std::string> Flags = L.clientFlags();
  append_range(Flags, instrumentationFlags());
  const std::string Client = reproducer() + ".c";
  if (const std::error_code Failure = writeWholeFile(Client, Source))
    return errorCodeToError(Failure);
  Flags.push_back("-O0");
  if (hasHangDetector())
    append_range(Flags, hangLinkerFlags());
  if (ReportsHangs)
    Flags.insert(Flags.end(),
                 {"-Wl,--whole-archive", besideDriver("libtransver_rt.a"),
                  "-Wl,--no-whole-archive"});
  // The library comes first, so that its definitions win over tentative ones in
  // its headers. The automaton takes the addresses of inline functions.
  append_range(Flags, Objects);
  Flags.insert(Flags.end(), {Client, "-Wl,--unresolved-symbols=ignore-all"});
  append_range(Flags, linkFlags());
  return runCompiler(std::move(Flags), reproducer());
}

std::pair<ProcessStatus, std::string>
FuzzBuild::run(ArrayRef<std::string> Command, ArrayRef<std::string> Environment,
               const Limits &Within, StringRef LogName) const {
  const std::string Log = Dir.file(LogName);
  const ProcessStatus Ended =
      isSandboxOff()
          ? runProcess(Command, writable(""), Log, Within, Environment)
          : runProcess(inSandbox(Command, Environment,
                                 {Dir.path(),
                                  "",
                                  {writable("corpus"), writable("candidates"),
                                   writable("state")}}),
                       "", Log, Within);
  return {Ended, readRegularFile(Log)};
}

} // namespace transver
