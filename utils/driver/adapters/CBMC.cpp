//===- CBMC.cpp - Adapter for CBMC ----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Runs CBMC with increasing unwinding bounds until it decides or time runs out.
// Each loop has its own bound, because the cost of nested loops is the product
// of their bounds. If no unwinding assertion fails, the result is a proof. A
// violation within the bounds is an alarm.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/CBMC.h"
#include "driver/adapters/EngineError.h"
#include "driver/adapters/Skipped.h"
#include "driver/support/Cache.h"
#include "driver/support/Clang.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "shared/ModelLimits.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include <cstdlib>
#include <iterator>
#include <map>

using namespace llvm;

namespace transver {
namespace {

/// Returns the path of CBMC, or an empty string. Searches PATH, TransVer's
/// installation, and the directory of utils/get-engines.
std::string findCBMC() {
  const auto Variable = [](const char *Name) -> std::string {
    const char *Value = std::getenv(Name);
    return Value ? Value : "";
  };
  if (Variable("TRANSVER_CBMC") == "none")
    return "";
  if (std::string Path = findProgram({"cbmc"}, "TRANSVER_CBMC"); !Path.empty())
    return Path;
  const std::string Data = Variable("XDG_DATA_HOME");
  for (const std::string &Dir :
       {besideDriver("transver"),
        (Data.empty() ? Variable("HOME") + "/.local/share" : Data) +
            "/transver"})
    if (sys::fs::can_execute(Dir + "/cbmc/cbmc"))
      return Dir + "/cbmc/cbmc";
  return "";
}

/// Appends the inputs for a memory block of \p Size bytes. \p Values comes from
/// the last trace line `transver_bytes={ 1, 2 } (...)` before `INPUT memory:
/// SIZE`. For a large block, CBMC prints only the relevant bytes: `{ [3ul]=7
/// }`.
void addBytes(StringRef Values, uint64_t Size, EngineAlarm &A) {
  constexpr uint64_t MaxSingle = 4096;
  Values = Values.split('{').second.split('}').first;
  std::vector<std::string> Bytes(std::min(Size, MaxSingle), "0");
  uint64_t At = 0;
  for (StringRef Byte : splitNonEmpty(Values, ',')) {
    Byte = Byte.trim();
    if (Byte.consume_front("[")) {
      // An index may be an expression with its value in a comment:
      // `[sizeof(int) /*4ul*/ ]=0`.
      Byte = Byte.substr(Byte.find("/*") + 1).ltrim('*');
      (void)Byte.consumeInteger(10, At);
      Byte = Byte.split('=').second;
    }
    if (At < Bytes.size() && !Byte.empty())
      Bytes[At] = Byte.str();
    ++At;
  }
  for (std::string &Byte : Bytes)
    A.Inputs.push_back({"unsigned char", std::move(Byte)});
  if (Size > Bytes.size())
    A.Inputs.push_back({"zeros", std::to_string(Size - Bytes.size())});
}

/// A failed assertion: `[main.overflow.1] line 5 arithmetic overflow`.
struct Failure {
  StringRef Name, Text;
  /// True for the unwinding assertion of a loop or a recursion.
  bool isAboutBound() const {
    return Name.contains(".unwind.") || Name.contains(".recursion");
  }
};

/// Returns true if the log line \p Line only reports that a pointer-validity
/// query (__CPROVER_rw_ok) was applied to a pointer outside every live object.
/// Such a failure is harmless, because the query correctly answers "invalid".
/// Pointers to freed memory are an exception, because their address may be
/// reused (see Prepare.cpp).
bool isValidityQuery(StringRef Line) {
  return Line.contains(" in RW_OK(") && !Line.contains("deallocated");
}

/// Returns true if the only failed checks in CBMC's output \p Log are harmless
/// ones about pointer-validity queries (see isValidityQuery()).
bool hasOnlyValidityFailures(StringRef Log) {
  return all_of(splitNonEmpty(Log, '\n'), [](StringRef L) {
    return !L.contains(": FAILURE") || isValidityQuery(L);
  });
}

/// Returns the failed checks in CBMC's output \p Log. Omits the program's own
/// assertions, calls of functions without a body, and pointer-validity queries.
SmallVector<Failure, 8> failures(StringRef Log) {
  SmallVector<Failure, 8> All;
  for (StringRef Line : splitNonEmpty(Log, '\n'))
    if (auto [Name, Text] = Line.split("] ");
        Name.consume_front("[") && Text.consume_back(": FAILURE") &&
        (!Name.contains(".assertion.") || Text.contains("reach_error")) &&
        !Text.contains("no body for ") && !isValidityQuery(Text))
      All.push_back({Name, Text});
  return All;
}

/// Returns the name of the first failed assertion that violates the property,
/// or an empty string.
StringRef violated(const Task &T, StringRef Log) {
  if (T.Prepared.OwnChecks.empty())
    return Log.contains("reach_error: FAILURE") ? "reach_error" : "";
  for (const Failure &F : failures(Log))
    if (!F.isAboutBound())
      return F.Name;
  return {};
}

/// Reads the `INPUT TYPE: VALUE (BITS)` lines from the trace of the assertion
/// \p Violated, skipping other traces. Returns false if the trace depends on
/// input bytes that it does not list.
bool readTrace(StringRef Log, StringRef Violated, EngineAlarm &A) {
  bool IsOurs = false, IsWhole = true;
  // In the trace, each state consists of a line with its location, followed by
  // assignments.
  bool GivesBytes = false, UsesBytes = false;
  StringRef Bytes;
  for (StringRef Line : splitNonEmpty(Log, '\n')) {
    if (Line.consume_front("Trace for ")) {
      IsOurs = Line.substr(0, Violated.size()) == Violated;
      A.HasInputs |= IsOurs;
    }
    if (Line.substr(0, 6) == "State ")
      GivesBytes = Line.contains(" function __VERIFIER_nondet_memory ");
    if (Line.consume_front("  transver_bytes="))
      Bytes = Line;
    else if (GivesBytes && Line.contains('=') && Line.substr(0, 2) == "  ")
      UsesBytes |= none_of(
          ArrayRef<StringRef>{"  size=", "  block=", "  transver_",
                              "  __CPROVER_"},
          [&](StringRef Own) { return Line.substr(0, Own.size()) == Own; });
    if (!IsOurs || !Line.consume_front("  INPUT "))
      continue;
    if (Line.consume_front("memory: ")) {
      uint64_t Size = 0;
      (void)StringRef(
          valueFromBits("unsigned long", "", Line.rsplit(" (").second))
          .getAsInteger(10, Size);
      IsWhole &= !Bytes.empty() || !UsesBytes;
      addBytes(Bytes, Size, A);
      Bytes = "";
      UsesBytes = false;
      continue;
    }
    auto [Type, Rest] = Line.split(": ");
    // Skip the input that CBMC itself generates for main's argc.
    if (Type == "argc")
      continue;
    auto [Value, Bits] = Rest.rsplit(" (");
    A.Inputs.push_back({Type.str(), valueFromBits(Type, Value, Bits)});
  }
  return IsWhole;
}

/// Returns the name of a function without a body that CBMC's output \p Log
/// reports as called, or an empty string. Input functions are ignored. If \p
/// IsBound, considers only the marker functions that a library model calls on
/// exceeding one of its bounds; otherwise considers only the other functions.
StringRef findBodilessCallee(StringRef Log, bool IsBound = false) {
  for (StringRef Line : splitNonEmpty(Log, '\n')) {
    // CBMC 5 prints a warning; CBMC 6 reports a failed property.
    StringRef Name = Line.split("no body for function ").second.rtrim();
    if (Name.empty() && Line.contains(": FAILURE"))
      Name = Line.split("no body for callee ").second.split(':').first;
    if (!Name.empty() && !Name.consume_front("__VERIFIER_nondet_") &&
        Name.contains(ModelLimitPrefix) == IsBound)
      return Name;
  }
  return {};
}

constexpr char Slices[] = "--slice-formula";

/// The loop or function that an unwinding assertion refers to: `[f.unwind.1]
/// line 3 unwinding assertion loop 0` or `[f.recursion] ...`.
struct Unwound {
  std::string Name; ///< The identifier for --unwindset.
  Finding Where;

  explicit Unwound(const Failure &F) {
    const size_t At = F.Name.rfind(".unwind.");
    if (At == StringRef::npos) {
      Name = Where.Callee = F.Name.rsplit(".recursion").first.str();
      return;
    }
    Where.Function = F.Name.take_front(At).str();
    Name = Where.Function + "." + F.Text.rsplit(' ').second.str();
    (void)F.Text.split(' ').second.consumeInteger(10, Where.Line);
  }
};

/// The current unwinding bounds of loops and recursive functions. A loop with
/// an estimated trip count is unwound that far in one step.
class Unwinding {
public:
  Unwinding(const Task &T, unsigned Limit) : T(T), Limit(Limit) {}

  std::vector<std::string> options() const {
    std::string Own;
    for (const auto &[Loop, Bound] : Further)
      Own += (Own.empty() ? "" : ",") + Loop + ":" + std::to_string(Bound);
    std::vector<std::string> Options = {
        "--unwind", std::to_string(std::min(Default, Limit))};
    if (!Own.empty())
      Options.insert(Options.end(), {"--unwindset", Own});
    return Options;
  }

  /// Increases the bounds whose unwinding assertions failed in \p Log. Returns
  /// false if none can be increased. A loop that fails for the first time
  /// starts at the largest bound in use.
  bool increaseBounds(StringRef Log) {
    SmallVector<std::string, 8> Short;
    bool HasKnown = false;
    for (const Failure &F : failures(Log)) {
      if (!F.isAboutBound())
        continue;
      Unwound Loop(F);
      const auto Known =
          T.TripCounts.find({Loop.Where.Function, Loop.Where.Line});
      if (Known != T.TripCounts.end() && Known->second + 2 <= Limit &&
          Further.try_emplace(Loop.Name, Known->second + 2).second)
        HasKnown = true;
      else
        Short.push_back(std::move(Loop.Name));
    }
    // Without inputs, later loops tend to traverse what a short first one has
    // built. Discovering each of them would take a run of its own.
    if (HasKnown && Further.size() == 1 &&
        Further.begin()->second <= Bounds[2] && T.Facts.Allocates &&
        !T.Facts.HasThreads && T.ProfileFacts && T.ProfileFacts->Nondet.empty())
      Default = Further.begin()->second;
    if (Short.empty())
      return HasKnown;
    while (Most < std::size(Bounds) && all_of(
                                           Short,
                                           [&](const std::string &Loop) {
                                             return boundOf(Loop) >=
                                                    Bounds[Most];
                                           }))
      ++Most;
    if (Most == std::size(Bounds) || Bounds[Most] > Limit)
      return HasKnown;
    for (const std::string &Loop : Short)
      Further[Loop] = std::max(boundOf(Loop), Bounds[Most]);
    return true;
  }

  /// If only unwinding assertions failed in \p Log, records in \p Done the
  /// loops whose bounds were exceeded. All executions that stay within these
  /// bounds are verified.
  void note(StringRef Log, PartialResult &Done) const {
    std::vector<Finding> Open;
    unsigned Least = ~0u;
    for (const Failure &F : failures(Log)) {
      if (!F.isAboutBound())
        return;
      const Unwound Loop(F);
      Open.push_back(Loop.Where);
      Least = std::min(Least, boundOf(Loop.Name));
    }
    Done.setBounds(std::move(Open), Least);
  }

  /// Saves the bounds, so that a later run on the same program starts with them.
  void save(const CacheKey &Key) const {
    json::Object Loops;
    for (const auto &[Name, Bound] : Further)
      Loops[Name] = Bound;
    writeCachedObject(Key, json::Object{{"step", int64_t(Most)},
                                        {"default", Default},
                                        {"loops", std::move(Loops)}});
  }

  /// Adopts the bounds that save() stored, if any. Any bounds are sound.
  void restore(const CacheKey &Key) {
    const json::Object Saved = readCachedObject(Key);
    const json::Object *Loops = Saved.getObject("loops");
    if (!Loops)
      return;
    Most = *Saved.getInteger("step");
    Default = *Saved.getInteger("default");
    for (const auto &Loop : *Loops)
      Further[Loop.first.str()] = *Loop.second.getAsInteger();
  }

private:
  unsigned boundOf(const std::string &Loop) const {
    const auto Its = Further.find(Loop);
    return Its == Further.end() ? Default : Its->second;
  }

  static constexpr unsigned Bounds[] = {2,   5,    12,   36,   110,
                                        330, 1000, 3000, 10000};
  const Task &T;
  const unsigned Limit; ///< The upper limit for all unwinding bounds.
  /// The index in Bounds of the largest unwinding bound used so far.
  size_t Most = 0;
  unsigned Default = Bounds[0]; ///< The bound of the loops not in Further.
  std::map<std::string, unsigned> Further;
};

/// Returns the source in the file \p Program without the pragma that disables
/// signed-overflow checks, or an empty string if it cannot be read.
std::string withOverflows(StringRef Program) {
  std::string Text = readTrustedFile(Program);
  const StringRef Off = "#pragma CPROVER check disable \"signed-overflow\"";
  if (size_t At = Text.find(Off.str()); At != std::string::npos)
    Text.replace(At, Off.size(), "");
  return Text;
}

/// Returns the part of CBMC's command line that does not depend on the bounds.
std::vector<std::string> baseCommand(StringRef Program, const Task &T) {
  // With slicing, a trace reports the inputs that are irrelevant as 0.
  std::vector<std::string> Common = {
      Program.str(), "--no-standard-checks", "--unwinding-assertions",
      Slices,        "--object-bits",        "11"};
  append_range(Common, allocationFlags(T));
  if (T.Is32)
    Common.push_back("--32");
  // Without the following flag, CBMC treats `while (1);` like a failed
  // assumption, and so misses the non-termination.
  if (T.Property.MustTerminate)
    Common.push_back("--no-self-loops-to-assumptions");
  if (is_contained(T.DataModelDeviations, CharIsUnsigned))
    Common.push_back("--unsigned-char");
  Common.insert(Common.end(), T.Prepared.OwnChecks.begin(),
                T.Prepared.OwnChecks.end());
  Common.push_back(T.Program);
  return Common;
}

/// Reruns \p Command with overflow checks, because termination is proved only if
/// no execution has a signed overflow.
Answer proveWithoutOverflow(std::vector<std::string> Command, Session &S) {
  Answer Unwritten;
  if (!S.write("overflows.c", withOverflows(S.T.Program), Unwritten))
    return Unwritten;
  *llvm::find(Command, S.T.Program) = S.file("overflows.c");
  Command.push_back("--signed-overflow-check");
  ProcessStatus E = S.run(Command);
  if (readCBMCVerdict(E, S.log()) == ToolVerdict::None)
    return S.ended("cbmc", E);
  for (const Failure &F : failures(S.log()))
    if (F.Name.contains(".overflow."))
      return Answer::unknown("all executions terminate, but some have a "
                             "signed overflow, which is undefined: " +
                             F.Text.str());
  return EngineProof();
}

Answer runCBMC(StringRef Program, Session &S) {
  const Task &T = S.T;
  const std::vector<std::string> Common = baseCommand(Program, T);
  auto With = [&](ArrayRef<std::string> More) {
    std::vector<std::string> Command = Common;
    Command.insert(Command.end(), More.begin(), More.end());
    return Command;
  };
  Unwinding Loops(T, S.workLimits().Unwind);
  std::optional<CacheKey> Key;
  if (!T.Options.IsFollowed && S.workLimits().areAbsent()) {
    Key.emplace("unwinding")
        .addAll(ArrayRef<std::string>(Common).drop_back())
        .add(readRegularFile(T.Program));
    Loops.restore(*Key);
  }
  std::string ExceededLimit;
  do {
    if (Key && !S.log().empty())
      Loops.save(*Key);
    // Always request a trace. It is cheap compared with the search, and there
    // may be no time to repeat the search after a violation is found.
    std::vector<std::string> Options = Loops.options();
    Options.push_back("--trace");
    ProcessStatus E = S.run(With(Options));
    StringRef Log = S.log();
    const ToolVerdict Verdict = readCBMCVerdict(E, Log);
    if (Verdict == ToolVerdict::None)
      return ExceededLimit.empty() ? S.ended("cbmc", E)
                                   : Answer::unknown(ExceededLimit);
    if (StringRef Violated = violated(T, Log); !Violated.empty()) {
      EngineAlarm A;
      // Prepare a second run without slicing, whose trace lists all inputs.
      std::vector<std::string> Whole = With(Options);
      Whole.erase(llvm::find(Whole, Slices));
      const auto Again = [Whole, T](Session &S, EngineAlarm &A) {
        const ProcessStatus E = S.run(Whole);
        const StringRef Log = S.log();
        A = {};
        A.OmitsChoices = true;
        if (E.Termination == ProcessStatus::How::Exited)
          (void)readTrace(Log, violated(T, Log), A);
        return E;
      };
      if (readTrace(Log, Violated, A)) {
        A.Again = Again;
      } else {
        if (E = Again(S, A); E.Termination != ProcessStatus::How::Exited)
          return S.ended("cbmc", E);
        Log = S.log();
      }
      if (!findBodilessCallee(Log).empty())
        A.Doubt = "a function without a body was assumed to return any value";
      else if (!T.Prepared.OwnChecks.empty())
        A.Doubt = "the engine's built-in checks only approximate the property";
      return A;
    }
    StringRef Missing = findBodilessCallee(Log);
    if (!Missing.empty())
      return Answer::unknown("cbmc has no model of the function '" +
                             Missing.str() + "'");
    // An execution exceeded a bound of a library model. A proof is then
    // impossible, but a larger unwinding bound may still reveal a violation.
    if (const std::string Reason =
            describeModelLimit(findBodilessCallee(Log, true));
        !Reason.empty()) {
      ExceededLimit = Reason;
      continue;
    }
    if (Verdict == ToolVerdict::Successful || hasOnlyValidityFailures(Log) ||
        (!T.Prepared.OwnChecks.empty() && failures(Log).empty()))
      return T.Facts.HasAssembly
                 ? Answer::unknown("cbmc does not support inline assembly")
             : T.Facts.HasCleanups
                 ? Answer::unknown(
                       "cbmc does not support the cleanup attribute")
             : T.Property.OverflowMayDiverge
                 ? proveWithoutOverflow(With(Loops.options()), S)
                 : Answer(EngineProof());
    if (T.Options.IsFollowed && !T.Facts.HasCleanups &&
        !T.Property.OverflowMayDiverge &&
        unlessSkipped(EngineProof(), cbmcEngine(), S).proof())
      Loops.note(Log, S.Done);
  } while (Loops.increaseBounds(S.log()));
  if (!ExceededLimit.empty())
    return Answer::unknown(ExceededLimit);
  // A remaining failure need not be an unwinding assertion: CBMC also checks
  // the preconditions of its own library functions.
  for (const Failure &F : failures(S.log()))
    if (!F.isAboutBound())
      return Answer::unknown(
          F.Text.contains("deallocated dynamic object")
              ? "the program may compare a pointer to freed memory, whose "
                "address may have been reused; cbmc does not model that"
              : "a built-in check of cbmc failed: " + F.Text.str());
  return Answer::unknown(
      "no violation found up to the largest unwinding bound");
}

/// An automaton that havocs a pointer when some of its bytes are overwritten
/// (plugin/weave/runtime/blur.c). This is needed because CBMC represents
/// pointers differently from a real machine.
const char Overlays[] = R"(INSTRUMENTATION AUTOMATON Overlays
INITIAL STATE Run;
STATE USEFIRST Run :
  MATCH ENTRY -> GOTO Run;
  MATCH {WRITE($1)} WHERE OVERLAYS($1) && !BITFIELD($1) AFTER -> DO {BLUR(ADDRESS($1) + SIZE($1));} GOTO Run;
  MATCH {WRITES_BYTES($1, $?, $2)} || MATCH {WRITES_BYTES($1, $2)} WHERE OVERLAYS($1) && INTEGER($2) AFTER ->
    DO {BLUR((char *)$1 + $2);} GOTO Run;
END AUTOMATON
)";

class CBMCEngine final : public Engine {
public:
  CBMCEngine()
      : Engine("cbmc", "bounded model checking; proves programs whose loops "
                       "unwind completely") {
    Caps.Profile = "cbmc";
    Caps.DataModels = DataModelSupport::Embedded;
    Caps.Covers = CoversEndlessRuns | CoversModelLimits | CoversImplicitCalls;
    Caps.Components = UsesCBMC;
    Caps.Scheduling = Priority::Leading;
    Caps.InChain = ChainSupport::PartialResults;
  }

  std::string locate() const override { return findCBMC(); }
  Answer run(StringRef Executable, Session &S) const override {
    Answer A = runCBMC(Executable, S);
    if (A.alarm())
      A.alarm()->OmitsChoices = true;
    return A;
  }

private:
  Error addWorkarounds(const Preparation &In, const Task &T,
                       std::vector<std::string> &Options) const override {
    if (!In.IsNative) {
      if (Error Failure = addCBMCOptions(In, T, Options))
        return Failure;
    } else if (T.Property.FaultIsError) {
      Options.push_back("avoid=parameters");
    }
    Options.push_back("avoid=backward-jumps");
    if (!In.Program.Report.SplitsPointers)
      return Error::success();
    return addAutomaton(In, "overlays.ia", Overlays, Options);
  }
};

} // namespace

ToolVerdict readCBMCVerdict(const ProcessStatus &E, StringRef Log) {
  return readVerdict(E, Log, "^VERIFICATION SUCCESSFUL$",
                     "^VERIFICATION FAILED$",
                     /*FailureStatus=*/10);
}

std::vector<std::string> allocationFlags(const Task &T) {
  if (T.Options.MallocMayFail)
    return {"--malloc-may-fail", "--malloc-fail-null"};
  // In SV-COMP every allocation succeeds. With 32 bits, CBMC's largest object
  // is far smaller than a machine's.
  if (T.Facts.IsVerificationTask || T.Is32)
    return {"--no-malloc-may-fail"};
  // An allocation that exceeds the address space fails on every machine.
  // (--no-malloc-may-fail is implied, and would override this flag.)
  return {"--malloc-fail-null"};
}

Error addCBMCOptions(const Preparation &In, const Task &T,
                     std::vector<std::string> &Options) {
  // Track one nondeterministically chosen allocation. This is cheaper but can
  // cause false alarms, which replay filters out (EngineAlarm::OmitsChoices).
  if (none_of(In.Program.PluginArgs,
              [](StringRef Option) { return Option.consume_front("blocks="); }))
    Options.push_back("blocks=1");
  if (!T.Facts.Frees)
    return Error::success();
  return addAllocatorChecks(In, Options);
}

const Engine &cbmcEngine() { return engineSingleton<CBMCEngine>(); }

} // namespace transver
