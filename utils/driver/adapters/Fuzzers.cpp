//===- Fuzzers.cpp - Adapters for libFuzzer and AFL++ ---------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Fuzzers find violations but prove nothing. Both drive the program through
// runtime/fuzz/program, which decodes their bytes into inputs. libFuzzer
// ships with Clang.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/Engine.h"
#include "driver/adapters/Native.h"
#include "driver/adapters/ProgramCorpus.h"
#include "driver/adapters/Reached.h"
#include "driver/execution/Corpus.h"
#include "driver/execution/HangDetector.h"
#include "driver/execution/LibFuzzer.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Clang.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "shared/LibraryTable.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include <climits>
#include <random>

using namespace llvm;

namespace transver {

std::vector<std::string> fuzzedProgramFlags() {
  std::vector<std::string> Flags = singleProcessFlags();
  Flags.push_back("-Dmain=transver_fuzzed_main");
  for (StringRef Name : functionsOf(Trait::ReplacedInFuzzer))
    Flags.push_back(("-D" + Name + "=transver_" + Name.rtrim("64")).str());
  return Flags;
}

static bool mayHandleSignals(StringRef Object) {
  Expected<std::set<std::string>> Used = findReachableExternals(Object);
  if (!Used)
    return consumeError(Used.takeError()), true;
  return any_of(*Used, [](StringRef Name) { return Name.contains("sig"); });
}

static bool readsInput(const Session &S) {
  return !findNondeterminism(S.T, S.file("program.o")).empty();
}

bool compileHarness(Session &S, StringRef Compiler, const HarnessOptions &How,
                    Answer &Failure) {
  const Task &T = S.T;
  const bool HasSanitizer = How.Sanitizer != FuzzSanitizer::None;
  const std::pair<StringRef, uint64_t> Values[] = {
      {"input_size", T.Options.InputSize},
      {"reads_input", readsInput(S)},
      {"reads_arguments", T.Facts.UsesMainParameters},
      {"is_task", T.Facts.IsVerificationTask},
      {"may_handle_signals", mayHandleSignals(S.file("program.o"))},
      {"assumes_memory",
       T.Facts.IsVerificationTask && !T.Options.MallocMayFail},
      {"has_sanitizer", HasSanitizer},
      {"runs_under_afl", How.IsForAFL},
      {"finds_invalid_accesses", T.Property.FaultIsError},
      {"finds_stack_overflows", T.Property.StackOverflowIsError},
      {"finds_undefined_behavior", How.ChecksUndefined},
      {"finds_hangs", How.SeeksHangs && !HasSanitizer},
      {"reports_timeout", How.SeeksHangs && HasSanitizer}};
  std::string Members, Constants, Words;
  for (const auto &[Name, Value] : Values)
    Members += formatv(".{0}={1},", Name, Value);
  if (!How.IsForAFL && !T.Facts.HasThreads)
    Members +=
        HasSanitizer ? ".heap=&tv_sanitizer_heap" : ".heap=&tv_arena_heap";
  for (const std::string &C : T.Constants)
    Constants += C + "LL,";
  for (const std::string &Literal : T.Literals)
    Words += Literal + ",\n";
  if (!S.write("words.h", Words, Failure))
    return false;
  // A short compile time matters more than a fast harness.
  std::vector<std::string> Harness = {Compiler.str(),
                                      "-w",
                                      "-O0",
                                      "-DTRANSVER_MEMBERS=" + Members,
                                      "-DTRANSVER_CONSTANTS=" + Constants,
                                      "-DTRANSVER_WORDS=\"" +
                                          S.file("words.h") + "\""};
  if (How.IsForAFL)
    Harness.push_back("-DTRANSVER_AFL");
  // MemorySanitizer must see the writes to the program's memory.
  if (How.Sanitizer == FuzzSanitizer::Memory)
    append_range(Harness, memorySanitizerFlags());
  append_range(Harness, harnessFlags(T));
  Harness.insert(Harness.end(), {"-c", T.RuntimeDir + "/fuzz/program/fuzz.c",
                                 "-o", S.file("harness.o")});
  ProcessStatus E = S.make(Harness);
  if (!E.exitedWith(0))
    Failure = S.ended("the compiler", E);
  return E.exitedWith(0);
}

/// Returns the library with the other modules of the harness. TransVer lacks
/// the 32-bit one if the C library for it was installed later.
static std::string harnessLibrary(Session &S) {
  const StringRef Name =
      S.T.Is32 ? "libtransver_fuzz32.a" : "libtransver_fuzz.a";
  if (sys::fs::exists(besideDriver(Name)))
    return besideDriver(Name);
  std::vector<std::string> Compile = {S.T.Clang,      "-w",
                                      "-c",           "-O2",
                                      "-fno-builtin", "-fno-omit-frame-pointer",
                                      "-D_GNU_SOURCE"},
                           Archive = {findProgram({"ar"}), "rcs", S.file(Name)};
  append_range(Compile, harnessFlags(S.T));
  for (const char *Dir : {"/fuzz/core", "/fuzz/program"})
    for (const std::string &File : listDirectory(S.T.RuntimeDir + Dir))
      if (sys::path::extension(File) == ".c" &&
          sys::path::stem(File) != "fuzz") {
        Compile.push_back(File);
        Archive.push_back(sys::path::stem(File).str() + ".o");
      }
  // The linker reports a failure.
  if (!sys::fs::exists(S.file(Name)) && S.run(Compile).exitedWith(0))
    S.run(Archive);
  return S.file(Name);
}

std::vector<std::string> harnessLinkerInputs(Session &S,
                                             const HarnessOptions &How) {
  std::vector<std::string> Inputs = {S.file("harness.o"), harnessLibrary(S),
                                     "-lm", "-pthread"};
  if (How.IsForAFL)
    return Inputs;
  const auto Wrap = [&](StringRef Name) {
    Inputs.push_back("-Wl,--wrap=" + Name.str());
  };
  if (How.Sanitizer != FuzzSanitizer::None)
    for (StringRef Name : functionsOf(Trait::IsReplaceableAllocator))
      Wrap(Name);
  if (How.Sanitizer == FuzzSanitizer::Address) {
#define ON_ACCESS(NAME) Wrap("__asan_report_" #NAME);
#include "runtime/fuzz/core/faults.def"
  }
  if (readsInput(S)) {
    append_range(Inputs, comparisonLogFlags());
    Wrap("fgets");
#define PARSER(TYPE, NAME, ...) Wrap(#NAME);
#define SCANNER(VERSION) Wrap(#VERSION "sscanf"), Wrap(#VERSION "scanf");
#include "runtime/fuzz/program/parsers.def"
  }
  return sanitizerFlags(Sanitize::LibFuzzer, Inputs);
}

namespace {

/// Compiles and links the program and the harness. On error, sets \p Failure
/// and returns false.
bool build(Session &S, StringRef Compiler, bool IsLibFuzzer,
           FuzzSanitizer Sanitizer, Answer &Failure) {
  const Task &T = S.T;
  if (!findEmulator(T).empty()) {
    Failure = Answer::unknown("fuzzers do not run under qemu-user");
    return false;
  }
  std::vector<std::string> ProgramFlags;
  if (IsLibFuzzer)
    ProgramFlags = sanitizerFlags(
        Sanitize::Coverage,
        {"-include", T.RuntimeDir + "/common/sections.h",
         ignoreListFlag(T.RuntimeDir + "/fuzz/program/uncovered.txt",
                        /*FromCoverage=*/true)});
  // Tracing the comparisons of a large task takes most of the time.
  if (IsLibFuzzer && T.Facts.IsVerificationTask &&
      StringRef(optimizationFlag(T)) == "-O0")
    append_range(ProgramFlags, sanitizerFlags(Sanitize::NoComparisons));
  std::vector<std::string> Checks;
  if (Sanitizer == FuzzSanitizer::Address)
    Checks = sanitizerFlags(Sanitize::Addresses);
  else if (Sanitizer == FuzzSanitizer::Memory)
    Checks = memorySanitizerFlags();
  append_range(ProgramFlags, Checks);
  // libFuzzer always links the runtime of UndefinedBehaviorSanitizer.
  const StringRef Undefined =
      IsLibFuzzer ? StringRef(T.Property.UndefinedChecks) : StringRef();
  if (!Undefined.empty())
    ProgramFlags.push_back(checkFlag(Undefined));
  std::vector<std::string> Own = fuzzedProgramFlags();
  if (T.Options.Round)
    ProgramFlags.push_back("-fno-omit-frame-pointer");
  // The optimizer would remove dead stores and writes to string literals before
  // a sanitizer sees them. -fwrapv would disable the checks for overflow.
  if (Undefined.contains("overflow"))
    Own.push_back("-O0");
  else
    Own.insert(Own.end(),
               {Checks.empty() ? optimizationFlag(T) : "-O0", "-fwrapv"});
  const bool SeeksHangs =
      IsLibFuzzer && T.Property.ChecksTermination && hasHangDetector();
  if (SeeksHangs && Checks.empty())
    append_range(Own, hangCompilerFlags());
  // AddressSanitizer must see deallocations, and delays reuse itself.
  if (T.Property.TracksAllocations && Sanitizer != FuzzSanitizer::Address)
    for (std::string &Flag : noReuseFlags())
      Own.push_back(std::move(Flag));
  if (!S.compile(Compiler, Own, ProgramFlags, "program.o", Failure))
    return false;
  const HarnessOptions How = {Sanitizer, /*IsForAFL=*/!IsLibFuzzer,
                              /*ChecksUndefined=*/!Undefined.empty(),
                              SeeksHangs};
  if (!compileHarness(S, Compiler, How, Failure))
    return false;
  // Lazy binding would repeat the symbol lookups in every execution.
  std::vector<std::string> Link = {Compiler.str(), "-w", "-Wl,-z,now"};
  for (const std::string &Flag : harnessFlags(T))
    Link.push_back(Flag);
  if (SeeksHangs && Checks.empty())
    append_range(Link, hangLinkerFlags(T.Is32));
  append_range(Link, Checks);
  Link.insert(Link.end(), {S.file("program.o"), "-o", S.file("program")});
  append_range(Link, harnessLinkerInputs(S, How));
  return S.link(Link, Failure);
}

/// Returns the failing execution that the fuzzing harness has recorded, if any.
std::optional<EngineAlarm> readFound(Session &S) {
  std::string Path = S.written("found");
  auto Buffer = MemoryBuffer::getFile(Path);
  if (!Buffer)
    return std::nullopt;
  (void)sys::fs::remove(Path);
  EngineAlarm A;
  A.HasInputs = A.RanNatively = true;
  std::optional<FaultKind> Kind;
  for (StringRef Line : splitNonEmpty((*Buffer)->getBuffer(), '\n')) {
    if (Line.consume_front("fault "))
      Kind = faultNamed(Line);
    else if (Line.consume_front("site "))
      A.Site = Line.str();
    else
      A.Inputs.push_back(readInput(Line));
  }
  A.IsEndless = Kind == HangFault;
  A.IsUndefined = Kind == ArithmeticFault;
  if (Kind == MemoryFault || Kind == StackFault)
    A.Doubt = "an execution crashes";
  if (A.IsUndefined)
    A.Doubt = "a sanitizer reports undefined behavior";
  A.EnvironmentInputs = readProgramInputs(S.written("given"));
  return A;
}

/// Returns true if \p T was prepared for fuzzSchedules().
bool isFuzzingSchedules(const Task &T) { return bool(T.Prepared.Analyse); }

/// Adds long schedules to the seeds, which mutation would take long to grow:
/// all with a short period, and random ones with more and more rare switches.
bool writeScheduleSeeds(Session &S, Answer &Failure) {
  constexpr unsigned Periodic = 128, All = 192, Length = 512;
  // NOLINTNEXTLINE(bugprone-random-generator-seed): every run gets the same seeds.
  std::minstd_rand Random;
  for (unsigned Seed = 2; Seed < All; ++Seed) {
    std::string Choices;
    for (unsigned I = 0; I < Length; ++I)
      Choices += Seed < Periodic ? Seed >> I % Log2_32(Seed) & 1
                                 : Random() % (2 + (Seed - Periodic) / 4) == 0;
    if (!S.write("seeds/schedule-" + utostr(Seed), Choices, Failure))
      return false;
  }
  return true;
}

/// Builds the program and fuzzes it for the fraction \p Share of the remaining
/// time and of the executions. Returns false if either step fails.
bool fuzzWith(Session &S, FuzzSanitizer Sanitizer, double Share, Answer &A,
              std::vector<std::string> Environment = {}) {
  if (!build(S, S.T.Clang, /*IsLibFuzzer=*/true, Sanitizer, A) ||
      !writeProgramSeeds(S, A) ||
      (isFuzzingSchedules(S.T) && !writeScheduleSeeds(S, A)))
    return false;
  S.Done.Corpora = {S.written("corpus"), S.file("seeds")};
  (void)sys::fs::create_directory(S.Done.Corpora.front());
  const std::optional<FuzzingRound> &Round = S.T.Options.Round;
  if (Round) {
    copyCorpus(Round->Corpus, S.Done.Corpora.front(), MaxProgramInputBytes);
    Environment.push_back("TRANSVER_KNOWN= " + join(Round->KnownSites, " ") +
                          " ");
  }
  const WorkLimits &Work = S.workLimits();
  // The mutator for external input controls the length itself.
  const bool IsTask = S.T.Facts.IsVerificationTask,
             ReadsInput = !IsTask && readsInput(S);
  LibFuzzerRun Run = {S.file("program"), S.Done.Corpora,
                      ReadsInput ? MaxProgramInputBytes : MaxUsualInputBytes};
  Run.Seed = Work.Seed;
  Run.Tuning = {
      IsTask || ReadsInput ? "-len_control=0" : "-len_control=20",
      "-timeout=1000",
      "-rss_limit_mb=0",
      "-purge_allocator_interval=-1",
      "-reload=0",
      "-max_total_time=" +
          std::to_string(std::max(1, static_cast<int>(S.left() * Share)))};
  if (Work.Runs != WorkLimits::Unlimited)
    Run.Runs = Work.Runs * Share;
  else if (ReadsInput)
    Run.Tuning.push_back("-entropic_scale_per_exec_time=1");
  if (Round && Work.Runs == WorkLimits::Unlimited)
    Environment.push_back("TRANSVER_SECONDS=" + utostr(Round->Seconds));
  const std::string Options =
      std::string("_OPTIONS=") + FuzzingSanitizerOptions;
  Environment.insert(
      Environment.end(),
      {"TRANSVER_PROGRESS=" + S.progressFile(),
       "TRANSVER_FOUND=" + S.written("found"),
       "TRANSVER_GIVEN=" + S.written("given"),
       "TRANSVER_FAILING=" + S.written("corpus/failing"), "MSAN" + Options,
       "UBSAN_OPTIONS=symbolize=0",
       // The harness decides which reports end an execution. The sizes limit
       // page faults, and the frames to collect after each execution.
       "ASAN" + Options +
           ":halt_on_error=0:quarantine_size_mb=16:max_uar_stack_size_log=16"});
  const ProcessStatus E =
      S.runProgram(Run.command(), Environment, 0,
                   /*HasShadow=*/Sanitizer != FuzzSanitizer::None);
  keepProgramCorpus(S, S.Done.Corpora.front());
  if (Round)
    copyCorpus(S.Done.Corpora.front(), Round->Corpus, MaxProgramInputBytes);
  if (std::optional<EngineAlarm> Found = readFound(S)) {
    A = std::move(*Found);
    return true;
  }
  if (E.Termination == ProcessStatus::How::Exited && E.Status) {
    A = S.ended("libFuzzer", E);
    return false;
  }
  A = Answer::unknown("no violation found by fuzzing");
  return E.Termination != ProcessStatus::How::Killed;
}

Answer runLibFuzzer(StringRef, Session &S) {
  Answer A;
  const PropertyTraits &P = S.T.Property;
  const FuzzSanitizer Sanitizer = P.UninitializedIsError ? FuzzSanitizer::Memory
                                  : P.FaultIsError ? FuzzSanitizer::Address
                                                   : FuzzSanitizer::None;
  const std::string Slow = S.written("corpus/slow");
  // A sanitizer is not available everywhere.
  if (Sanitizer == FuzzSanitizer::None ||
      (!fuzzWith(S, Sanitizer, 1, A, {"TRANSVER_SLOW=" + Slow}) &&
       S.left() > 0)) {
    fuzzWith(S, FuzzSanitizer::None, 1, A);
    return A;
  }
  A.HasTimeouts = sys::fs::exists(Slow) ||
                  (A.alarm() && A.alarm()->Site == FaultNames[StackFault]);
  if (A.alarm() || !A.HasTimeouts || S.T.Options.Round)
    return A;
  // An execution may be endless, but this build has no hang detector.
  if (fuzzWith(S, FuzzSanitizer::None, 0.5, A) && !A.alarm())
    fuzzWith(S, Sanitizer, 1, A);
  return A;
}

Answer runAFL(StringRef Program, Session &S) {
  SmallString<128> Compiler(sys::path::parent_path(Program));
  sys::path::append(Compiler, "afl-clang-fast");
  if (!sys::fs::can_execute(Compiler))
    return Answer::failed(
        "cannot find afl-clang-fast in the directory of afl-fuzz");
  Answer A;
  if (!build(S, Compiler, /*IsLibFuzzer=*/false, FuzzSanitizer::None, A))
    return A;
  if (!writeProgramSeeds(S, A))
    return A;
  S.Done.Corpora = {S.written("out") + "/default/queue"};
  ProcessStatus E = S.runProgram(
      {Program.str(), "-i", S.file("seeds"), "-o", S.written("out"), "-V",
       std::to_string(std::max(1, static_cast<int>(S.left()))), "-s",
       utostr(S.workLimits().Seed), "-E", utostr(S.workLimits().Runs), "--",
       S.file("program")},
      {"TRANSVER_FOUND=" + S.written("found"),
       "TRANSVER_GIVEN=" + S.written("given"), "AFL_NO_UI=1",
       "AFL_SKIP_CPUFREQ=1", "AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1",
       "AFL_NO_AFFINITY=1", "AFL_BENCH_UNTIL_CRASH=1", "AFL_QUIET=1"});
  if (std::optional<EngineAlarm> Found = readFound(S))
    return std::move(*Found);
  if (E.Termination == ProcessStatus::How::Exited && E.Status)
    return S.ended("afl-fuzz", E);
  return Answer::unknown("no violation found by fuzzing");
}

/// Fuzzes the sequentialized program, whose inputs include the schedule. Falls
/// back to real threads if it cannot be generated.
Answer fuzzSchedules(StringRef Executable, Session &S) {
  const std::vector<std::string> Sequential = {"avoid=threads,blocking",
                                               "skip=remark"};
  Task T = S.T;
  T.Program = S.file("sequential.c");
  T.Facts.HasThreads = false;
  // These would be confirmed on the unmodified program, without the schedule.
  T.Property.UndefinedChecks.clear();
  std::vector<std::string> Options = Sequential;
  Options.insert(Options.end(), {"choices=none", "output=" + T.Program});
  if (!S.runHere(T.Prepared.Analyse(Options)).exitedWith(0))
    return runLibFuzzer(Executable, S);
  Session Own(T, S, S.left());
  Answer A = runLibFuzzer(Executable, Own);
  if (A.alarm()) {
    A.alarm()->Instead = Sequential;
    A.alarm()->doubt("the thread schedule must be confirmed by replay");
  }
  return A;
}

class LibFuzzerEngine final : public Engine {
public:
  LibFuzzerEngine()
      : Engine("libfuzzer", "coverage-guided fuzzing with Clang's fuzzer") {
    Caps.Method = Technique::Fuzzing;
    Caps.Covers = CoversModelLimits;
    Caps.InChain = ChainSupport::PartialResults;
  }

  Error prepare(const Preparation &In, Task &T) const override {
    if (T.Facts.HasThreads)
      T.Prepared.Analyse =
          [&Source = In.Source,
           Common = In.Program.PluginArgs](std::vector<std::string> Options) {
            Options.insert(Options.begin(), Common.begin(), Common.end());
            return Source.pluginCommand(Options, {"-w"});
          };
    return Engine::prepare(In, T);
  }
  Answer run(StringRef Executable, Session &S) const override {
    Answer A = isFuzzingSchedules(S.T) ? fuzzSchedules(Executable, S)
                                       : runLibFuzzer(Executable, S);
    A.Tested = FuzzingProgress::read(S.progressFile());
    return A;
  }
};

class AFLEngine final : public Engine {
public:
  AFLEngine() : Engine("afl++", "coverage-guided fuzzing") {
    Caps.Method = Technique::Fuzzing;
    Caps.Covers = CoversModelLimits;
    Caps.InChain = ChainSupport::PartialResults;
    Caps.IsDefault = false; // AFL++ would duplicate libFuzzer's work.
  }

  std::string locate() const override {
    return findProgram({"afl-fuzz"}, "TRANSVER_AFL");
  }
  Answer run(StringRef Executable, Session &S) const override {
    return runAFL(Executable, S);
  }
};

} // namespace

const Engine &libFuzzerEngine() { return engineSingleton<LibFuzzerEngine>(); }

const Engine &aflEngine() { return engineSingleton<AFLEngine>(); }

} // namespace transver
