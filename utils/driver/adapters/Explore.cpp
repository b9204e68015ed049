//===- Explore.cpp - Testing by enumeration of inputs ---------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// This built-in engine compiles and runs the program, forking at each
// nondeterministic input (runtime/explore/explore.c). If all inputs are Boolean
// and all executions terminate, the search is exhaustive and can yield a proof.
// For other types only a few values are tried, so finding no violation proves
// nothing.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/Engine.h"
#include "driver/adapters/EngineError.h"
#include "driver/adapters/Native.h"
#include "driver/adapters/Reached.h"
#include "driver/execution/SanitizerLog.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "shared/LibraryTable.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

/// Returns true if the external function \p Name is known to be deterministic.
/// \p HasInput means that the program's external input is fixed.
bool isDeterministic(StringRef Name, bool HasInput) {
  if (Name.consume_front("__VERIFIER_") || Name == "reach_error" ||
      Name.substr(0, 7) == "__msan_" || Name.substr(0, 12) == "__sanitizer_" ||
      Name.contains("_asan_") || Name.contains("__ubsan_") ||
      Name.contains("__sancov_") || Name == "_GLOBAL_OFFSET_TABLE_" ||
      Name == "stdout" || Name == "stderr" || Name == "__stack_chk_fail" ||
      Name.substr(0, 11) == "__transver_")
    return true;
  // Mutexes are deterministic in a single thread. A program that starts threads
  // is caught by its other pthread calls.
  if (has(Name, Trait::IsDeterministicIfAlone))
    return !HasInput;
  if (!Name.consume_front("__isoc99_"))
    Name.consume_front("__isoc23_");
  const LibraryTable &Library = libraryTable();
  const std::optional<External> Effect = Library.getEffect(Name);
  const ArrayRef<Trait> Traits = Library.getTraits(Name);
  for (External E : {External::Pure, External::Output, External::NoReturn,
                     External::Allocates, External::Frees, External::Resizes,
                     External::Fills, External::CopiesString})
    if (Effect == E)
      return true;
  return is_contained(Traits, Trait::IsDeterministic) ||
         is_contained(Traits, Trait::RegistersExitHandler) ||
         is_contained(Traits, Trait::SeedsRandom) ||
         (HasInput && (Effect == External::Jumps ||
                       is_contained(Traits, Trait::IsReproducible)));
}

} // namespace

std::string findUnportableExternal(const std::string &Object) {
  Expected<std::set<std::string>> Used = findReachableExternals(Object);
  if (!Used)
    return toString(Used.takeError());
  for (StringRef Name : *Used) {
    Name.consume_front("transver_");
    // Types such as jmp_buf and pthread_mutex_t differ in size.
    if (hasExactly(Name, Trait::DependsOnLayout) ||
        (!isDeterministic(Name, /*HasInput=*/false) &&
         !matchesAny(
             Name,
             "_ctype_ __model_* __start_* __stop_* __*di3 "
             "__executable_start __stack_chk_* _end _etext __data_start")))
      return Name.str();
  }
  return "";
}

std::string findNondeterminism(const Task &T, const std::string &Compiled,
                               bool HasInput) {
  if (HasInput &&
      (T.Facts.HasVolatile || T.Facts.HasThreads || T.Facts.HasAssembly))
    return "the program uses volatile objects, threads or inline assembly";
  if (!HasInput && T.Facts.HasVolatile)
    return "the program uses 'volatile'";
  if (!HasInput && T.Facts.UsesVaArg)
    return "va_arg may read a missing argument";
  if (!HasInput && T.Facts.UsesMainParameters)
    return "main has parameters";
  Expected<std::set<std::string>> Used = findReachableExternals(Compiled);
  if (!Used) {
    consumeError(Used.takeError());
    return "the program's object file cannot be read";
  }
  for (StringRef Name : *Used) {
    // The harness renames some library functions by adding this prefix.
    Name.consume_front("transver_");
    if (!(has(Name, Trait::ReadsClock) && !T.Facts.UsesTime) &&
        !isDeterministic(Name, HasInput))
      return "the program uses '" + Name.str() + "'";
  }
  return {};
}

namespace {

/// Reads the inputs of a failing execution: the `TYPE VALUE` lines between the
/// last `answers:` and the verdict. The program's own output may precede them.
void readInputs(StringRef Log, EngineAlarm &A) {
  size_t At = Log.rfind("answers:");
  if (At == StringRef::npos)
    return;
  A.HasInputs = true;
  for (StringRef Line :
       splitNonEmpty(Log.substr(At).split('\n').second, '\n')) {
    if (Line.consume_front("VERDICT"))
      return;
    A.Inputs.push_back(readInput(Line));
  }
}

/// Returns the harness's verdict, which follows the program's output in the
/// log.
StringRef verdictOf(const Session &S) {
  StringRef Log = S.log();
  size_t At = Log.rfind("VERDICT ");
  return At == StringRef::npos ? StringRef() : Log.substr(At).rtrim();
}

/// Compiles and links the program. On error, sets \p Failure and returns false.
/// If given, \p HarnessFlags replace \p Flags for the harness and the linker.
bool build(Session &S, ArrayRef<std::string> Flags, Answer &Failure,
           ArrayRef<std::string> HarnessFlags = {}) {
  const Task &T = S.T;
  std::vector<std::string> Own = singleProcessFlags();
  Own.push_back("-g");
  // Exclude the functions that update the instrumentation's allocation tables
  // from the coverage callbacks, at which threads are switched. The updates
  // must be atomic.
  if (T.Facts.HasThreads &&
      !S.write("atomic.txt",
               "fun:__transver_*_ADD\nfun:__transver_*_REMOVE\nfun:__transver_*"
               "_HAS\nfun:__transver_*_WITHIN\nfun:__transver_*_KEEP\n",
               Failure))
    return false;
  if (T.Facts.HasThreads)
    append_range(Own, sanitizerFlags(Sanitize::Preemption,
                                     {"-fno-inline", "-femulated-tls",
                                      ignoreListFlag(S.file("atomic.txt"),
                                                     /*FromCoverage=*/true)}));
  if (!S.compile(T.Clang, Own, Flags, "program.o", Failure))
    return false;
  std::vector<std::string> Link = {T.Clang, "-w"};
  append_range(Link, HarnessFlags.empty() ? Flags : HarnessFlags);
  Link.insert(Link.end(),
              {S.file("program.o"),
               T.RuntimeDir + (T.Facts.HasThreads ? "/explore/threads.c"
                                                  : "/explore/explore.c"),
               "-Wl,--wrap=main,--wrap=free,--wrap=realloc",
               "-Wl,--wrap=getline,--wrap=getdelim", "-lm", "-o",
               S.file("program")});
  for (const std::string &Flag : harnessFlags(T))
    Link.push_back(Flag);
  // Prevent the reuse of freed memory, except when checking termination: states
  // can repeat only if addresses do. `free` is already wrapped.
  if (T.Property.TracksAllocations && !T.Property.ChecksTermination)
    Link.push_back("-DTRANSVER_KEEPS");
  return S.link(Link, Failure);
}

/// Returns the flags that detect uninitialized values and, where termination
/// depends on it, signed overflow.
std::vector<std::string> determinismFlags(const Task &T) {
  std::vector<std::string> Flags = memorySanitizerFlags();
  Flags.push_back("-O0");
  if (T.Property.OverflowMayDiverge)
    return sanitizerFlags(Sanitize::Overflow, Flags);
  Flags.push_back("-fwrapv");
  return Flags;
}

/// Builds the program with MemorySanitizer, and returns true on success. For 32
/// bits, its runtime is runtime/common/msan32.c, which knows few library
/// functions.
bool buildWithMemorySanitizer(Session &S) {
  Answer Failure;
  if (!S.T.Is32)
    return build(S, determinismFlags(S.T), Failure);
  std::vector<std::string> Flags = minimalMemorySanitizerFlags();
  Flags.push_back(S.T.Property.OverflowMayDiverge ? "-ftrapv" : "-fwrapv");
  for (const std::string &Name : functionsOf(Trait::ReplacedInMsan32))
    Flags.push_back("-D" + Name + "=__msan_checked_" + Name);
  if (!build(S, Flags, Failure,
             {"-no-pie", S.T.RuntimeDir + "/common/msan32.c"}))
    return false;
  Expected<std::set<std::string>> Used =
      findReachableExternals(S.file("program.o"));
  if (!Used)
    return consumeError(Used.takeError()), false;
  return all_of(*Used, [](StringRef Name) {
    // The instrumentation calls memset() on the shadow.
    return hasExactly(Name, Trait::SetsBytes) ||
           hasExactly(Name, Trait::EndsPlainly) ||
           Name == "_GLOBAL_OFFSET_TABLE_" || Name == "__VERIFIER_assume" ||
           Name == "__VERIFIER_nondet_bool" ||
           matchesAny(Name, "__msan_* reach_error __stack_chk_* __*di3");
  });
}

/// Returns true if the program calls a library function whose memory accesses
/// the instrumentation checks only in part.
bool hasUncheckedLibraryCall(const Session &S) {
  const LibraryTable &Library = libraryTable();
  Expected<std::set<std::string>> Used =
      findReachableExternals(S.file("program.o"));
  if (!Used)
    return consumeError(Used.takeError()), true;
  return any_of(*Used, [&](StringRef Name) {
    return has(Name, Trait::TakesScanfFormat) ||
           is_contained(Library.getTraits(Name), Trait::DuplicatesString) ||
           is_contained(Library.getTraits(Name), Trait::IsDeterministic) ||
           (Library.getEffect(Name) == External::Pure && Name.front() != '_' &&
            !hasExactly(Name, Trait::ReturnsLength));
  });
}

/// Repeats the search under AddressSanitizer, which checks the accesses of the
/// library.
bool passesAddressSanitizer(Session &S, std::vector<std::string> Environment) {
  Environment.push_back(
      "ASAN_OPTIONS=symbolize=0:detect_leaks=0:allocator_may_return_null=1");
  Answer Failure;
  return build(S, sanitizerFlags(Sanitize::Addresses, {"-O0", "-fwrapv"}),
               Failure) &&
         S.runProgram({S.file("program")}, Environment, 0, /*HasShadow=*/true)
             .exitedWith(0) &&
         !mayHaveReported(S.log(), SanitizerReport::Address) &&
         verdictOf(S).contains(" exhaustive");
}

/// Decides whether an exhaustive search that found no violation is a proof,
/// which requires that the inputs alone determine each execution. To exclude a
/// dependence on uninitialized values, repeats the search under
/// MemorySanitizer, unless \p WasThere indicates that the first search already
/// used it.
Answer proveBy(Session &S, ArrayRef<std::string> Environment, bool WasThere) {
  std::string Reason = findNondeterminism(S.T, S.file("program.o"));
  if (S.T.Facts.HasThreads)
    Reason = "the program uses threads";
  if (S.T.Facts.HasAssembly)
    Reason = "the program contains assembly code";
  if (!S.T.Facts.Untestable.empty())
    Reason = "the program has " + S.T.Facts.Untestable;
  if (isCrossCompiled(S.T.Flags))
    Reason = "it did not run on its own target";
  if (S.T.Options.MallocMayFail)
    Reason = "not every allocation failure was tried";
  // With 32 bits, the sanitized program does not show its library calls.
  const bool HasUncheckedCall = S.T.Is32 && hasUncheckedLibraryCall(S);
  if (Reason.empty() && !WasThere && !buildWithMemorySanitizer(S))
    Reason =
        "MemorySanitizer is not available to detect uninitialized variables";
  if (Reason.empty() && !WasThere) {
    ProcessStatus E =
        S.runProgram({S.file("program")}, Environment, 0, /*HasShadow=*/true);
    // The log holds only the program's output; do not search it for errors.
    if (!E.exitedWith(0))
      return diagnoseFailure("the program", E, "");
    if (S.T.Property.FaultIsError &&
        any_of(parseSanitizerLog(S.log()),
               [](const SanitizerReport &R) { return R.Fault == "SEGV"; })) {
      EngineAlarm A;
      // Replay the crash without inputs; it rarely depends on them.
      A.HasInputs = true;
      A.Doubt = "an execution crashes";
      return A;
    }
    if (mayHaveReported(S.log(), SanitizerReport::Memory))
      Reason = "execution depends on an uninitialized variable";
    else if (mayHaveReported(S.log(), SanitizerReport::Undefined))
      Reason = "the program has a signed overflow, which is undefined";
    else if (!verdictOf(S).contains("VERDICT true") ||
             !verdictOf(S).contains(" exhaustive"))
      Reason = "repeated executions behave differently";
  }
  if (Reason.empty() && S.T.Property.FaultIsError &&
      (HasUncheckedCall || hasUncheckedLibraryCall(S)) &&
      !passesAddressSanitizer(S, Environment))
    return Answer::unknown("a library call may access invalid memory");
  if (!Reason.empty())
    return Answer::unknown(
        "no violation found, but other executions may exist: " + Reason);
  EngineProof A;
  A.IsUnconditional = WasThere;
  return A;
}

Answer runExplore(StringRef, Session &S) {
  const Task &T = S.T;
  Answer Failure;
  const bool Follows =
      T.Property.UninitializedIsError && build(S, determinismFlags(T), Failure);
  if (!Follows && !build(S, {optimizationFlag(T), "-fwrapv"}, Failure, {"-O0"}))
    return Failure;

  // A program without inputs terminates if its only execution does. The choices
  // of the instrumentation only serve to find a repeated state.
  if (T.Property.ChecksOnlyTermination && T.Facts.HasOnlyChoices &&
      findNondeterminism(T, S.file("program.o")).empty()) {
    std::vector<std::string> Once = {"EXPLORE_CHOICES=no", "EXPLORE_DEPTH=0",
                                     "EXPLORE_CRASH=cut"};
    if (S.runProgram({S.file("program")}, Once).exitedWith(0) &&
        verdictOf(S).contains("VERDICT true")) {
      Once.push_back("EXPLORE_MS=20000");
      return proveBy(S, Once, /*WasThere=*/false);
    }
  }

  std::string Few = "0,1,-1,2", Many = Few + ",2147483647,-2147483648,3";
  for (size_t I = 0; I < T.Constants.size() && I < 24; ++I) {
    if (I < 4)
      Few += "," + T.Constants[I];
    Many += "," + T.Constants[I];
  }
  struct SearchBounds {
    const char *Depth;
    unsigned Runs;
    const char *Milliseconds;
    bool HasMany;
  };
  unsigned RunsLeft = S.workLimits().Runs;
  for (const SearchBounds &R : {SearchBounds{"6", 2000, "100", true},
                                SearchBounds{"12", 4000, "250", false},
                                SearchBounds{"40", 10000, "500", true},
                                SearchBounds{"14", 200000, "500", true},
                                SearchBounds{"200", 100000, "1000", false},
                                SearchBounds{"200", 100000000, "4000", true}}) {
    if (!RunsLeft)
      break;
    const unsigned Runs = std::min(R.Runs, RunsLeft);
    RunsLeft -= Runs;
    std::string Depth = T.Facts.HasThreads ? "200" : R.Depth;
    const std::string TimeBound = std::string("EXPLORE_MS=") + R.Milliseconds;
    std::vector<std::string> Bounds = {
        "EXPLORE_DEPTH=" + Depth, "EXPLORE_RUNS=" + utostr(Runs), TimeBound,
        "EXPLORE_VALUES=" + (T.Facts.HasThreads ? "0,2"
                             : R.HasMany        ? Many
                                                : Few),
        "EXPLORE_CRASH=cut"};
    if (Follows)
      Bounds.insert(Bounds.end(),
                    {"EXPLORE_UNSET=error", "MSAN_OPTIONS=symbolize=0"});
    ProcessStatus E = S.runProgram({S.file("program")}, Bounds, 0, Follows);
    // The log holds only the program's output; do not search it for errors.
    if (!E.exitedWith(0))
      return diagnoseFailure("the program", E, "");
    StringRef Verdict = verdictOf(S);
    if (Verdict.consume_front("VERDICT false")) {
      EngineAlarm A;
      A.RanNatively = true;
      readInputs(S.log(), A);
      return A;
    }
    if (Verdict.consume_front("VERDICT true")) {
      if (Verdict.consume_back(" exhaustive")) {
        // A sanitizer slows the executions down.
        *find(Bounds, TimeBound) = "EXPLORE_MS=20000";
        return proveBy(S, Bounds, Follows);
      }
      if (R.HasMany)
        return Answer::unknown(
            "no violation found; the search was not exhaustive");
    }
  }
  return Answer::unknown("no violation found; the search was not exhaustive");
}

class ExploreEngine final : public Engine {
public:
  ExploreEngine()
      : Engine("explore",
               "executes the program for combinations of small inputs") {
    Caps.Method = Technique::Enumeration;
    Caps.Covers = CoversEndlessRuns | CoversModelLimits;
    Caps.Components = UsesExecution;
    Caps.InChain = ChainSupport::PartialResults;
  }

  Answer run(StringRef Executable, Session &S) const override {
    return runExplore(Executable, S);
  }
};

} // namespace

const Engine &exploreEngine() { return engineSingleton<ExploreEngine>(); }

} // namespace transver
