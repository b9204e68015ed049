//===- CandidateViolations.cpp - Confirming candidate violations ----------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/CandidateViolations.h"
#include "driver/execution/Sandbox.h"
#include "driver/execution/SanitizerLog.h"
#include "driver/execution/Sanitizers.h"
#include "driver/report/RegressionTest.h"
#include "driver/support/Cache.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCache.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "shared/OwnFiles.h"
#include "llvm/DebugInfo/Symbolize/Symbolize.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"
#include <array>
#include <set>

using namespace llvm;

namespace transver {
namespace {

/// Returns the command that compiles the translation unit \p U with sanitizers.
/// The program's main is renamed, so that a generated test can define its own
/// main.
std::vector<std::string> sanitizing(const ListedUnit &U) {
  std::vector<std::string> Command = {clangPath(U.Source.Clang)};
  append_range(Command, U.Source.ClangFlags);
  Command.insert(Command.end(), {"-w", "-g", "-O0", "-Dmain=main_of_program"});
  return sanitizerFlags({Sanitize::ProverFaults, Sanitize::StopAtFirst},
                        Command);
}

/// The AddressSanitizer options under which a test reproduces the failure.
constexpr StringLiteral RunOptions =
    "detect_stack_use_after_return=1:allocator_may_return_null=1";

/// The linker flags for a generated test. They tolerate undefined functions,
/// which is harmless as long as the test does not call them.
const std::array<const char *, 5> LinkFlags = {
    "-lm", "-no-pie", "-Wl,--unresolved-symbols=ignore-all",
    "-Wl,--allow-multiple-definition", "-Wl,-z,lazy"};

std::string programWith(const ListedUnit &U, StringRef Main, StringRef Path) {
  return "#include \"" + includeFrom(Path, U.Source.Files[0]) +
         "\"\n#undef main\n\n" + Main.str();
}

bool compiles(std::vector<std::string> Command, const std::string &Log,
              Clock::time_point Deadline) {
  const std::vector<std::string> Lenient = lenientFlags({});
  Command.insert(Command.begin() + 1, Lenient.begin(), Lenient.end());
  return findClang(std::string(Command[0]), Command[0]) &&
         runProcess(Command, "", Log, {std::min(Deadline, after(120))})
             .exitedWith(0);
}

/// Returns the file names and lines in the first stack of a sanitizer report.
std::set<std::pair<std::string, unsigned>>
linesIn(const SanitizerReport &Report, const std::string &Program) {
  std::set<std::pair<std::string, unsigned>> Lines;
  symbolize::LLVMSymbolizer Symbolizer;
  for (const SanitizerReport::Frame &Frame : Report.frames()) {
    if (sys::path::filename(Frame.Module) != sys::path::filename(Program))
      continue;
    Expected<DIInliningInfo> Frames = Symbolizer.symbolizeInlinedCode(
        Program, {Frame.Offset, object::SectionedAddress::UndefSection});
    if (!Frames) {
      consumeError(Frames.takeError());
      continue;
    }
    for (unsigned I = 0; I < Frames->getNumberOfFrames(); ++I)
      Lines.emplace(sys::path::filename(Frames->getFrame(I).FileName),
                    Frames->getFrame(I).Line);
  }
  return Lines;
}

/// Returns true if the sanitizer's \p Report shows the same kind of fault as
/// the engine's \p Finding. Comparing locations is not enough, because one line
/// may have several faults.
bool isOfKind(const SanitizerReport &Report, const json::Object &Finding) {
  const std::string Fault = textOf(Finding, "fault");
  const bool IsCall = textOf(Finding, "check").rfind("call:", 0) == 0;
  const StringRef Seen = Report.Fault;
  // An abort confirms only a finding about a call. Otherwise it comes from an
  // unrelated assertion in a callee, whose stack trace may contain the same
  // lines.
  if ((Seen == "ABRT" || Seen == "assertion") && !IsCall)
    return false;
  return Report.IsNull == (Fault == "null") &&
         (Seen.contains("use-after-free") || Seen.contains("double-free")) ==
             (Fault == "freed");
}

} // namespace

std::string testOf(const CheckedFunction &A, StringRef Path) {
  std::string Text = "// " + A.summary().str() + ".\n//\n//    ";
  std::vector<std::string> Command = sanitizing(*A.Unit);
  Command[0] = "clang";
  Command.push_back(sys::path::filename(Path).str());
  for (const ListedUnit *Other : A.Others)
    Command.push_back(includeFrom(Path, Other->Source.Files[0]));
  append_range(Command, linkerFlags(A.Unit->Source.ClangFlags));
  append_range(Command, LinkFlags);
  for (const std::string &Arg : Command)
    Text += " " + shellWord(Arg);
  return Text + " && ./a.out\n//\n// fails until the violation is fixed.\n// " +
         Signature +
         "\n#undef main\n"
         "#define main main_of_program\n" +
         programWith(*A.Unit, A.Main, Path) +
         "\nconst char *__asan_default_options(void) { return \"" +
         RunOptions.str() + "\"; }\n";
}

std::string ExampleRunner::objectOf(const ListedUnit &U) {
  const std::lock_guard<std::mutex> Held(Lock);
  const auto [Known, IsNew] = Objects.try_emplace(
      &U, Dir + "/unit-" + std::to_string(Objects.size()) + ".o");
  if (IsNew) {
    std::vector<std::string> Command = sanitizing(U);
    Command.insert(Command.end(),
                   {"-c", U.Source.Files[0], "-o", Known->second});
    append_range(Command, lenientFlags({}));
    if (findClang(clangPath(U.Source.Clang), Command[0]))
      compileCached(Command, Known->second, Options.HardDeadline);
  }
  return Known->second;
}

std::optional<bool> ExampleRunner::fails(const CheckedFunction &A,
                                         const json::Object &Suspect,
                                         const std::string &Own) {
  const std::string Source = Own + "/test.c", Program = Own + "/test";
  std::vector<std::string> Command = sanitizing(*A.Unit);
  Command.insert(Command.end(), {Source, "-o", Program});
  for (const ListedUnit *Other : A.Others)
    Command.push_back(objectOf(*Other));
  append_range(Command, linkerFlags(A.Unit->Source.ClangFlags));
  append_range(Command, LinkFlags);
  if (sys::fs::create_directory(Own) ||
      writeWholeFile(Source,
                     programWith(*A.Unit,
                                 textOf(*Suspect.getObject("example"), "main"),
                                 Source)) ||
      !compiles(Command, Own + "/log", Options.HardDeadline))
    return std::nullopt;
  const bool IsLeak = textOf(Suspect, "check") == "lost";
  const Task None;
  Session S(None, Own, Limits{std::min(Options.HardDeadline, after(10))});
  const ProcessStatus E = S.runProgram(
      {Program},
      {"ASAN_OPTIONS=symbolize=0:handle_abort=1:" + RunOptions.str() +
           ":detect_leaks=" + (IsLeak ? "1" : "0"),
       "UBSAN_OPTIONS=symbolize=0:print_stacktrace=1"},
      0, /*HasShadow=*/true);
  if (isOver(Options.HardDeadline))
    return std::nullopt;
  return !E.exitedWith(0) &&
         any_of(parseSanitizerLog(S.log()), [&](const SanitizerReport &Report) {
           const auto Lines = linesIn(Report, Program);
           return IsLeak == (Report.Tool == SanitizerReport::Leak) &&
                  isOfKind(Report, Suspect) &&
                  all_of(objectsOf(Suspect, "at"), [&](const json::Object *At) {
                    return Lines.count(
                        {sys::path::filename(textOf(*At, "file")).str(),
                         numberOf(*At, "line")});
                  });
         });
}

bool ExampleRunner::confirms(const CheckedFunction &A,
                             const json::Object &Suspect, StringRef Key) {
  if (!getSandboxError().empty() || isCrossCompiled(A.Unit->Source.ClangFlags))
    return false;
  CacheKey Test("test");
  Test.add(Key)
      .add(formatv("{0}", json::Value(json::Object(Suspect))).str())
      .addAll(A.Unit->Source.ClangFlags);
  if (const auto Before = Options.UsesCache ? readCache(Test) : std::nullopt)
    return *Before == "fails";
  if (isOver(Options.Deadline))
    return false;
  const std::optional<bool> Fails = fails(A, Suspect, Dir + "/" + Test.str());
  if (Options.UsesCache && Fails.has_value())
    writeCache(Test, *Fails ? "fails" : "passes");
  return Fails.value_or(false);
}

} // namespace transver
