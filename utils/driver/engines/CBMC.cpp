//===- CBMC.cpp - The bounded model checker -------------------------------===//
//
// Loops are unwound more and more until time is up, each only as far as it needs:
// of two loops, one in the other, the product is paid for. With unwinding
// assertions a bound that suffices is a proof; an alarm within a bound is one.
//
//===----------------------------------------------------------------------===//

#include "driver/engines/CBMC.h"
#include "driver/engines/EngineError.h"
#include "driver/engines/Skipped.h"
#include "shared/ModelLimits.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include <cstdlib>
#include <iterator>
#include <map>

using namespace llvm;

namespace transver {
namespace {

/// On $PATH, or where utils/get-engines puts it.
std::string findCBMC() {
  std::string Path = findProgram({"cbmc"}, "TRANSVER_CBMC");
  if (!Path.empty())
    return Path;
  SmallString<128> Cached;
  if (const char *Cache = std::getenv("TRANSVER_CACHE")) {
    Cached = Cache;
  } else if (const char *XDG = std::getenv("XDG_CACHE_HOME")) {
    Cached = XDG;
    sys::path::append(Cached, "transver");
  } else {
    sys::path::home_directory(Cached);
    sys::path::append(Cached, ".cache", "transver");
  }
  sys::path::append(Cached, "cbmc", "cbmc");
  return sys::fs::can_execute(Cached) ? Cached.str().str() : std::string();
}

/// Size bytes that were written at once, from the last line `  transver_bytes={ 1, 2
/// } (…)` before their `INPUT memory: SIZE`; of many only those are told that
/// matter: `{ [3ul]=7 }`.
void addBytes(StringRef Values, uint64_t Size, Answer &A) {
  constexpr uint64_t MaxSingle = 4096;
  Values = Values.split('{').second.split('}').first;
  SmallVector<StringRef, 64> Told;
  Values.split(Told, ',', -1, false);
  std::vector<std::string> Bytes(std::min(Size, MaxSingle), "0");
  uint64_t At = 0;
  for (StringRef Byte : Told) {
    Byte = Byte.trim();
    if (Byte.consume_front("[")) {
      // `[sizeof(int) /*4ul*/ ]=0`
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

/// An assertion that fails: `[main.overflow.1] line 5 arithmetic overflow`.
struct Failure {
  StringRef Name, Text;
  /// Loops or recursion are not unwound far enough.
  bool isAboutBound() const {
    return Name.contains(".unwind.") || Name.contains(".recursion");
  }
};

/// Whether Line tells of a question about memory that is in no object which is
/// alive. It has an answer: that is not valid. (Only a block that was freed may
/// come again: Prepare.cpp.)
bool isAnswered(StringRef Line) {
  return Line.contains(" in RW_OK(") && !Line.contains("deallocated");
}

/// Whether nothing else fails.
bool holdsAsAsked(StringRef Log) {
  SmallVector<StringRef, 64> Lines;
  Log.split(Lines, '\n', -1, false);
  return Log.contains("VERIFICATION FAILED") && all_of(Lines, [](StringRef L) {
           return !L.contains(": FAILURE") || isAnswered(L);
         });
}

/// Those of Log. The program's own assertions are left out.
SmallVector<Failure, 8> failures(StringRef Log) {
  SmallVector<Failure, 8> All;
  SmallVector<StringRef, 64> Lines;
  Log.split(Lines, '\n', -1, false);
  for (StringRef Line : Lines)
    if (auto [Name, Text] = Line.split("] ");
        Name.consume_front("[") && Text.consume_back(": FAILURE") &&
        (!Name.contains(".assertion.") || Text.contains("reach_error")) &&
        !Text.contains("no body for ") && !isAnswered(Text))
      All.push_back({Name, Text});
  return All;
}

/// The first assertion that fails and is a violation; empty if there is none.
StringRef violated(const Task &T, StringRef Log) {
  if (T.Prepared.OwnChecks.empty())
    return Log.contains("reach_error: FAILURE") ? "reach_error" : "";
  for (const Failure &F : failures(Log))
    if (!F.isAboutBound())
      return F.Name;
  return {};
}

/// Lines `  INPUT TYPE: VALUE (BITS)` of the trace of the assertion Violated.
/// An unwinding assertion that fails has one, too. False if bytes play a part that
/// are not told.
bool readTrace(StringRef Log, StringRef Violated, Answer &A) {
  bool IsOurs = false, IsWhole = true;
  // A state is told by the line of its place, and what it assigns.
  bool GivesBytes = false, UsesBytes = false;
  SmallVector<StringRef, 64> Lines;
  Log.split(Lines, '\n', -1, false);
  StringRef Bytes;
  for (StringRef Line : Lines) {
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
    if (Type == "argc") // cbmc's own, for main
      continue;
    auto [Value, Bits] = Rest.rsplit(" (");
    A.Inputs.push_back({Type.str(), valueFromBits(Type, Value, Bits)});
  }
  return IsWhole;
}

/// A function that is called and has no body, and is no input; empty if there
/// is none. IsBound: one that stands for a bound of the world, instead of another.
StringRef withoutBody(StringRef Log, bool IsBound = false) {
  SmallVector<StringRef, 64> Lines;
  Log.split(Lines, '\n', -1, false);
  for (StringRef Line : Lines) {
    // A warning of version 5, a property of version 6.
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

/// What an assertion about a bound is about: `[f.unwind.1] line 3 unwinding
/// assertion loop 0`, `[f.recursion] …`.
struct Unwound {
  std::string Name; ///< as --unwindset has it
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

/// How far loops and recursion are unwound. Where the program says how often a loop
/// goes round, it goes so far at once.
class Unwinding {
public:
  Unwinding(const Task &T, unsigned Limit) : T(T), Limit(Limit) {}

  std::vector<std::string> options() const {
    std::string Own;
    for (const auto &[Loop, Bound] : Further)
      Own += (Own.empty() ? "" : ",") + Loop + ":" + std::to_string(Bound);
    std::vector<std::string> Options = {
        "--unwind", std::to_string(std::min(Bounds[0], Limit))};
    if (!Own.empty())
      Options.insert(Options.end(), {"--unwindset", Own});
    return Options;
  }

  /// Goes further where Log says that it did not suffice; false if there is no
  /// larger bound. Who is late gets at once what others have.
  bool goFurther(StringRef Log) {
    SmallVector<std::string, 8> Short;
    bool HasKnown = false;
    for (const Failure &F : failures(Log)) {
      if (!F.isAboutBound())
        continue;
      Unwound Loop(F);
      const auto Known = T.Rounds.find({Loop.Where.Function, Loop.Where.Line});
      if (Known != T.Rounds.end() && Known->second + 2 <= Limit &&
          Further.try_emplace(Loop.Name, Known->second + 2).second)
        HasKnown = true;
      else
        Short.push_back(std::move(Loop.Name));
    }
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

  /// Notes what is verified, if Log has no other failures than those of bounds.
  /// The first loop that a run takes too far is one of these.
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

private:
  unsigned boundOf(const std::string &Loop) const {
    const auto Its = Further.find(Loop);
    return Its == Further.end() ? Bounds[0] : Its->second;
  }

  static constexpr unsigned Bounds[] = {2,   5,    12,   36,   110,
                                        330, 1000, 3000, 10000};
  const Task &T;
  const unsigned Limit; ///< No bound is larger.
  size_t Most = 0;      ///< the largest that was used
  std::map<std::string, unsigned> Further;
};

/// The text of a program whose signed operations are looked at; empty if it cannot
/// be read.
std::string withOverflows(StringRef Program) {
  auto Buffer = MemoryBuffer::getFile(Program);
  std::string Text = Buffer ? (*Buffer)->getBuffer().str() : std::string();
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
  if (T.Options.MallocMayFail)
    Common.insert(Common.end(), {"--malloc-may-fail", "--malloc-fail-null"});
  else
    Common.push_back("--no-malloc-may-fail");
  if (T.Is32)
    Common.push_back("--32");
  if (T.Property
          .MustEnd) // else `while (1);` ends the path, as an assumption does
    Common.push_back("--no-self-loops-to-assumptions");
  if (is_contained(T.Unlike, CharIsUnsigned))
    Common.push_back("--unsigned-char");
  Common.insert(Common.end(), T.Prepared.OwnChecks.begin(),
                T.Prepared.OwnChecks.end());
  Common.push_back(T.Program);
  return Common;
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
  // All runs end, if those do that overflow.
  auto WithoutOverflow = [&] {
    Answer Unwritten;
    if (!S.write("overflows.c", withOverflows(T.Program), Unwritten))
      return Unwritten;
    std::vector<std::string> Command = With(Loops.options());
    *llvm::find(Command, T.Program) = S.file("overflows.c");
    Command.push_back("--signed-overflow-check");
    ProcessStatus E = S.run(Command);
    if (E.What != ProcessStatus::How::Exited)
      return S.ended("cbmc", E);
    for (const Failure &F : failures(S.log()))
      if (F.Name.contains(".overflow."))
        return Answer::unknown(
            "all runs end, but some overflow, which C leaves undefined: " +
            F.Text.str());
    return Answer::proof();
  };
  std::string Beyond;
  do {
    // The trace costs little beside the search for it, which nobody may have
    // the time to repeat.
    std::vector<std::string> Options = Loops.options();
    Options.push_back("--trace");
    ProcessStatus E = S.run(With(Options));
    StringRef Log = S.log();
    if (E.What != ProcessStatus::How::Exited)
      return Beyond.empty() ? S.ended("cbmc", E) : Answer::unknown(Beyond);
    if (StringRef Violated = violated(T, Log); !Violated.empty()) {
      Answer A = Answer::alarm();
      // Once more, with all that there is.
      std::vector<std::string> Whole = With(Options);
      Whole.erase(llvm::find(Whole, Slices));
      // No run can be told of its own failures, but of those that are inputs.
      if (T.Options.MallocMayFail && is_contained(T.Facts.Nondet, "bool")) {
        *llvm::find(Whole, "--malloc-may-fail") = "--no-malloc-may-fail";
        Whole.erase(llvm::find(Whole, "--malloc-fail-null"));
      }
      const auto Again = [Whole, T](Session &S, Answer &A) {
        const ProcessStatus E = S.run(Whole);
        const StringRef Log = S.log();
        A = Answer::alarm();
        if (E.What == ProcessStatus::How::Exited)
          (void)readTrace(Log, violated(T, Log), A);
        return E;
      };
      if (readTrace(Log, Violated, A)) {
        A.Again = Again;
      } else {
        if (E = Again(S, A); E.What != ProcessStatus::How::Exited)
          return S.ended("cbmc", E);
        Log = S.log();
      }
      if (!withoutBody(Log).empty())
        A.Reason = "a function without a body was taken to do anything";
      else if (!T.Prepared.OwnChecks.empty())
        A.Reason = "its checks are not those of the property";
      return A;
    }
    StringRef Missing = withoutBody(Log);
    if (!Missing.empty())
      return Answer::unknown("cbmc knows nothing of the function '" +
                             Missing.str() + "'");
    // No proof comes of it, but there may be a violation in later rounds.
    if (const std::string Why = describeModelLimit(withoutBody(Log, true));
        !Why.empty()) {
      Beyond = Why;
      continue;
    }
    if (Log.contains("VERIFICATION SUCCESSFUL") || holdsAsAsked(Log) ||
        (!T.Prepared.OwnChecks.empty() && Log.contains("VERIFICATION FAILED") &&
         failures(Log).empty()))
      return T.Facts.HasAssembly
                 ? Answer::unknown("cbmc does not know assembly code")
             : T.Facts.HasCleanups
                 ? Answer::unknown("cbmc does not call functions at the ends "
                                   "of scopes")
             : T.Property.OverflowMayNotEnd ? WithoutOverflow()
                                            : Answer::proof();
    if (!Log.contains("VERIFICATION FAILED"))
      return complaint("cbmc", E, Log);
    if (T.Options.IsFollowed && !T.Facts.HasCleanups &&
        !T.Property.OverflowMayNotEnd &&
        unlessSkipped(Answer::proof(), cbmcEngine(), S).K == Answer::Kind::True)
      Loops.note(Log, S.Done);
  } while (Loops.goFurther(S.log()));
  if (!Beyond.empty())
    return Answer::unknown(Beyond);
  // What its library asks of its callers is an assertion, too.
  for (const Failure &F : failures(S.log()))
    if (!F.isAboutBound())
      return Answer::unknown(F.Text.contains("deallocated dynamic object")
                                 ? "the address of memory that is gone is "
                                   "looked at, and there may "
                                   "be other memory now"
                                 : "finds fault with the program: " +
                                       F.Text.str());
  return Answer::unknown("no bound that was tried suffices");
}

/// CBMC represents pointers differently from a machine, so a pointer that is
/// partly overwritten is havocked (plugin/weave/runtime/blur.c).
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
      : Engine("cbmc", "bounded model checking; a proof if a bound suffices") {
    Caps.Profile = "cbmc";
    Caps.DataModels = DataModelSupport::UnsignedChar;
    Caps.ProvesTermination = true;
    Caps.ChecksModelLimits = true;
    Caps.HandlesImplicitCalls = true;
    Caps.OmitsChoices = true;
    Caps.EnablesPreconditionSearch = true;
    Caps.HasPartialResults = true;
  }

  std::string locate() const override { return findCBMC(); }
  Answer run(StringRef Executable, Session &S) const override {
    return runCBMC(Executable, S);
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
    if (!In.Program.Report.SplitsPointers)
      return Error::success();
    return addAutomaton(In, "overlays.ia", Overlays, Options);
  }
};

} // namespace

Error addCBMCOptions(const Preparation &In, const Task &T,
                     std::vector<std::string> &Options) {
  // Track one nondeterministically chosen allocation. This is cheaper but can
  // cause false alarms, which replay filters out (Capabilities::OmitsChoices).
  if (none_of(In.Program.Words,
              [](StringRef Option) { return Option.consume_front("blocks="); }))
    Options.push_back("blocks=1");
  if (!T.Facts.Frees)
    return Error::success();
  return addAllocatorChecks(In, Options);
}

const Engine &cbmcEngine() { return engineSingleton<CBMCEngine>(); }

} // namespace transver
