//===- Explore.cpp - Runs the program for every answer --------------------===//
//
// The engine that is always there: the program is compiled and run, and forks
// where it asks for an input (runtime/explore.c). What only asks for truth
// values, as a program without inputs whose state is recorded does, is decided
// if all runs end; of other types a few values are tried, so silence says
// nothing.
//
//===----------------------------------------------------------------------===//

#include "automaton/Embedded.h"
#include "driver/engines/Engine.h"
#include "driver/engines/EngineError.h"
#include "driver/engines/Native.h"
#include "driver/engines/Reached.h"
#include "shared/LibraryTable.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace transver {
namespace {

/// Whether the library of functions without a body says of Name that it always
/// does the same. HasInput: when it has the same input.
bool isDeterministic(StringRef Name, bool HasInput) {
  if (Name.consume_front("__VERIFIER_") || Name == "reach_error" ||
      Name.substr(0, 7) == "__msan_" || Name.substr(0, 12) == "__sanitizer_" ||
      Name.contains("__sancov_") || Name == "srand" || // rand is not
      Name == "_GLOBAL_OFFSET_TABLE_" || Name == "stdout" || Name == "stderr" ||
      Name == "__stack_chk_fail" || Name.substr(0, 11) == "__transver_")
    return true;
  // (Who starts a thread uses another function, too.)
  if (Name.substr(0, 13) == "pthread_mutex")
    return !HasInput && !Name.contains("time") && !Name.contains("clock");
  if (!Name.consume_front("__isoc99_"))
    Name.consume_front("__isoc23_");
  static const LibraryTable Library(EmbeddedLibrary);
  const std::optional<External> Effect = Library.getEffect(Name);
  const ArrayRef<Trait> Traits = Library.getTraits(Name);
  for (External E : {External::Pure, External::Output, External::Ends,
                     External::Allocates, External::Frees, External::Resizes,
                     External::Fills, External::CopiesText})
    if (Effect == E)
      return true;
  return is_contained(Traits, Trait::Computes) ||
         is_contained(Traits, Trait::RegistersExitHandler) ||
         (HasInput &&
          (Effect == External::Jumps || is_contained(Traits, Trait::Repeats)));
}

} // namespace

std::string findNondeterminism(const Task &T, const std::string &Compiled,
                               bool HasInput) {
  if (HasInput &&
      (T.Facts.HasVolatile || T.Facts.HasThreads || T.Facts.HasAssembly))
    return "it may change by itself";
  if (!HasInput && T.Facts.HasVolatile)
    return "it has a 'volatile'";
  if (!HasInput && T.Facts.UsesVaArg)
    return "it may ask for an argument that is not there";
  if (!HasInput && T.Facts.UsesMainParameters)
    return "main has parameters";
  Expected<std::set<std::string>> Used = reachedOutside(Compiled);
  if (!Used) {
    consumeError(Used.takeError());
    return "its object cannot be read";
  }
  for (StringRef Name : *Used) {
    Name.consume_front("transver_"); // so the harness calls it
    if (!(Name == "time" && !T.Facts.UsesTime) &&
        !isDeterministic(Name, HasInput))
      return "it uses '" + Name.str() + "'";
  }
  return {};
}

namespace {

/// The answers of a run that failed: `TYPE VALUE` in each line between the last
/// `answers:`, which may stand behind what the program has printed, and the
/// verdict.
void readInputs(StringRef Log, Answer &A) {
  size_t At = Log.rfind("answers:");
  if (At == StringRef::npos)
    return;
  A.HasInputs = true;
  SmallVector<StringRef, 32> Lines;
  Log.substr(At).split('\n').second.split(Lines, '\n', -1, false);
  for (StringRef Line : Lines) {
    if (Line.consume_front("VERDICT"))
      return;
    A.Inputs.push_back(readInput(Line));
  }
}

/// What stands last in the log, behind what the program has printed.
StringRef verdictOf(const Session &S) {
  StringRef Log = S.log();
  size_t At = Log.rfind("VERDICT ");
  return At == StringRef::npos ? StringRef() : Log.substr(At).rtrim();
}

/// Compiles and links the program; false, and the answer in Failure, if that
/// fails.
bool build(Session &S, ArrayRef<std::string> Flags, Answer &Failure) {
  const Task &T = S.T;
  std::vector<std::string> Own = underHarness();
  Own.push_back("-g");
  // No other thread sees a table of blocks half changed.
  if (T.Facts.HasThreads &&
      !S.write("atomic.txt",
               "fun:__transver_*_ADD\nfun:__transver_*_REMOVE\nfun:__transver_*"
               "_HAS\nfun:__transver_*_WITHIN\nfun:__transver_*_KEEP\n",
               Failure))
    return false;
  if (T.Facts.HasThreads)
    Own.insert(Own.end(),
               {"-fsanitize-coverage=bb,no-prune,trace-pc-guard", "-fno-inline",
                "-fsanitize-coverage-ignorelist=" + S.file("atomic.txt"),
                "-femulated-tls"});
  if (!S.compile(T.Clang, Own, Flags, "program.o", Failure))
    return false;
  std::vector<std::string> Link = {T.Clang, "-w"};
  Link.insert(Link.end(), Flags.begin(), Flags.end());
  Link.insert(
      Link.end(),
      {S.file("program.o"),
       T.RuntimeFolder + (T.Facts.HasThreads ? "/threads.c" : "/explore.c"),
       "-Wl,--wrap=main,--wrap=free,--wrap=realloc,--wrap=getline,--"
       "wrap=getdelim",
       "-lm", "-o", S.file("program")});
  for (const std::string &Flag : harnessFlags(T))
    Link.push_back(Flag);
  // (States recur only if blocks are released; here `free` is wrapped anyway.)
  if (T.Property.KnowsBlocks && !T.Property.AsksForEnd)
    Link.push_back("-DTRANSVER_KEEPS");
  return S.link(Link, Failure);
}

/// Flags with which MemorySanitizer sees what has no value and, where it is asked
/// whether runs end, another one what overflows.
std::vector<std::string> followingAll(const Task &T) {
  std::vector<std::string> Flags = followingValues();
  Flags.push_back("-O0");
  Flags.push_back(T.Property.OverflowMayNotEnd
                      ? "-fsanitize=signed-integer-overflow"
                      : "-fwrapv");
  return Flags;
}

/// All answers were tried, and no run violates it: a proof, if nothing else
/// than the answers decides what happens. What a variable without a value holds
/// is looked for by MemorySanitizer, in all runs again if it has not been there
/// yet.
Answer proveBy(Session &S, ArrayRef<std::string> Environment, bool WasThere) {
  std::string Why = findNondeterminism(S.T, S.file("program.o"));
  if (S.T.Facts.HasThreads)
    Why = "it has threads";
  if (S.T.Facts.HasAssembly)
    Why = "it has assembly code";
  if (S.T.Options.MallocMayFail)
    Why = "not each allocation failed in them";
  Answer Failure;
  if (Why.empty() && !WasThere && !build(S, followingAll(S.T), Failure))
    Why = "what variables without a value hold cannot be followed here";
  if (Why.empty() && !WasThere) {
    ProcessStatus E =
        S.runProgram({S.file("program")}, Environment, 0, /*HasShadow=*/true);
    if (!E.exitedWith(0))
      return complaint("the program", E, ""); // what it prints is its own
    if (S.T.Property.FaultIsError &&
        StringRef(S.log()).contains("Sanitizer: SEGV")) {
      Answer A = Answer::alarm();
      A.HasInputs = true; // few of them matter
      A.Reason = "a run crashes";
      return A;
    }
    if (StringRef(S.log()).contains("MemorySanitizer"))
      Why = "a variable without a value decides";
    else if (StringRef(S.log()).contains("signed integer overflow"))
      Why = "it overflows, which C leaves undefined";
    else if (!verdictOf(S).contains("VERDICT true") ||
             !verdictOf(S).contains(" exhaustive"))
      Why = "they differ from run to run";
  }
  if (!Why.empty())
    return Answer::unknown("no run violates it, but there may be others: " +
                           Why);
  Answer A = Answer::proof();
  A.JudgesAll = WasThere;
  return A;
}

Answer runExplore(StringRef, Session &S) {
  const Task &T = S.T;
  Answer Failure;
  const bool Follows =
      T.Property.UnsetIsError && build(S, followingAll(T), Failure);
  if (!Follows && !build(S, {"-O1", "-fwrapv"}, Failure))
    return Failure;

  std::string Few = "0,1,-1,2", Many = Few + ",2147483647,-2147483648,3";
  for (size_t I = 0; I < T.Constants.size() && I < 24; ++I) {
    if (I < 4)
      Few += "," + T.Constants[I];
    Many += "," + T.Constants[I];
  }
  struct Round {
    const char *Depth;
    unsigned Runs;
    const char *Milliseconds;
    bool HasMany;
  };
  unsigned RunsLeft = S.workLimits().Runs;
  for (const Round &R :
       {Round{"6", 2000, "100", true}, Round{"12", 4000, "250", false},
        Round{"40", 10000, "500", true}, Round{"14", 200000, "500", true},
        Round{"200", 100000, "1000", false},
        Round{"200", 100000000, "4000", true}}) {
    if (!RunsLeft)
      break;
    const unsigned Runs = std::min(R.Runs, RunsLeft);
    RunsLeft -= Runs;
    std::string Depth = T.Facts.HasThreads ? "200" : R.Depth;
    std::vector<std::string> Bounds = {
        "EXPLORE_DEPTH=" + Depth, "EXPLORE_RUNS=" + utostr(Runs),
        std::string("EXPLORE_MS=") + R.Milliseconds,
        "EXPLORE_VALUES=" + (T.Facts.HasThreads ? "0,2"
                             : R.HasMany        ? Many
                                                : Few),
        "EXPLORE_CRASH=cut"};
    if (Follows)
      Bounds.insert(Bounds.end(),
                    {"EXPLORE_UNSET=error", "MSAN_OPTIONS=symbolize=0"});
    ProcessStatus E = S.runProgram({S.file("program")}, Bounds, 0, Follows);
    if (!E.exitedWith(0))
      return complaint("the program", E, ""); // what it prints is its own
    StringRef Verdict = verdictOf(S);
    if (Verdict.consume_front("VERDICT false")) {
      Answer A = Answer::alarm();
      A.RanNatively = true;
      readInputs(S.log(), A);
      return A;
    }
    if (Verdict.consume_front("VERDICT true")) {
      if (Verdict.consume_back(" exhaustive"))
        return proveBy(S, Bounds, Follows);
      if (R.HasMany)
        return Answer::unknown("no run of those that were tried calls it");
    }
  }
  return Answer::unknown("no run of those that were tried calls it");
}

class ExploreEngine final : public Engine {
public:
  ExploreEngine()
      : Engine("explore",
               "executes the program for combinations of small inputs") {
    Caps.IsTester = true;
    Caps.ChecksModelLimits = true;
    Caps.HasPartialResults = true;
    Caps.ProvesTermination = true;
  }

  Answer run(StringRef Executable, Session &S) const override {
    return runExplore(Executable, S);
  }
};

} // namespace

const Engine &exploreEngine() { return engineSingleton<ExploreEngine>(); }

} // namespace transver
