//===- Replay.cpp - Replaying alarms natively -----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/replay/Replay.h"
#include "driver/adapters/EngineError.h"
#include "driver/adapters/Native.h"
#include "driver/execution/HangDetector.h"
#include "driver/execution/Sandbox.h"
#include "driver/execution/SanitizerLog.h"
#include "driver/execution/Sanitizers.h"
#include "driver/program/InstrumentedProgram.h"
#include "driver/support/Clang.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "shared/Profile.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/DebugInfo/Symbolize/Symbolize.h"
#include "llvm/Object/ELFObjectFile.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {
namespace {

/// Returns the address at which the executable \p Path begins in memory.
uint64_t imageBaseOf(StringRef Path) {
  auto Object = object::ObjectFile::createObjectFile(Path);
  if (!Object)
    return consumeError(Object.takeError()), 0;
  for (const object::SectionRef &Section : Object->getBinary()->sections())
    if (Section.isText())
      return Section.getAddress() - object::ELFSectionRef(Section).getOffset();
  return 0;
}

/// Maps the code addresses of one executable to source locations.
class Places {
public:
  /// \p Dir is the directory in which the program was compiled. Addresses are
  /// relative to \p Base.
  Places(std::string Program, std::string Dir, uint64_t Base)
      : Program(std::move(Program)), Dir(std::move(Dir)), Base(Base) {}

  /// Returns the source location of the innermost call in the user's code. \p
  /// Calls holds the return addresses on the stack, innermost first.
  SourceLine find(ArrayRef<StringRef> Calls) {
    const auto [Entry, IsNew] = Known.try_emplace(join(Calls, " "));
    if (IsNew)
      Entry->second = locate(Calls);
    return Entry->second;
  }

  /// Whether the instruction at \p Address searches memory for leaks.
  bool isLeakScan(uint64_t Address) {
    const DILineInfo Info = lineAt(Address);
    StringRef Function = Info.FunctionName;
    return Function.consume_front("__transver_") &&
           Function.consume_back("_scan");
  }

private:
  /// The result has line 0 if \p Address is unknown.
  DILineInfo lineAt(uint64_t Address) {
    const auto Info = expectedToOptional(Symbolizer.symbolizeCode(
        Program, {Base + Address, object::SectionedAddress::UndefSection}));
    return Info ? *Info : DILineInfo();
  }

  SourceLine locate(ArrayRef<StringRef> Calls) {
    SourceLine At;
    for (StringRef Call : Calls) {
      uint64_t Address;
      if (Call.getAsInteger(0, Address) || Address == 0)
        continue;
      // The byte before the return address belongs to the call.
      const DILineInfo Info = lineAt(Address - 1);
      StringRef Function = Info.FunctionName;
      At.IsContextSwitch |= Function == "__transver_yields" ||
                            Function == "__transver_takes_turn";
      if (Info.Line == 0 || sys::path::filename(Info.FileName) == "<turns>" ||
          Function.substr(0, 11) == "__transver_" ||
          sys::path::filename(Info.FileName) == "transver_rt.c")
        continue;
      // Some distributions build the sanitizers with debug information.
      if (StringRef(Info.FileName).contains("compiler-rt/lib/"))
        continue;
      if (isModelCode(Info.FileName)) {
        StringRef Own = StringRef(Info.FileName).split("<models>/").second;
        if (Own.consume_front(":")) {
          auto [Text, File] = Own.split('@');
          SourceLine InHarness{File.str(), Info.FunctionName, Info.Line};
          InHarness.Argument = Text.str();
          InHarness.IsShape = Text.empty();
          return InHarness;
        }
        if (Own == Function)
          continue; // Skip the program's own, renamed input function.
        if (Own.consume_front("=")) {
          At.Variable = Own.str();
          continue;
        }
        Function.consume_front("__model_");
        At.IsSignal |= Function == "may_come";
        At.Within = Function.str();
        At.IsAssumed = Own.consume_back("()");
        At.IsGuessed |= At.IsAssumed || Own.consume_back("(*)");
        continue;
      }
      if (Function.substr(0, 8) == "__model_")
        continue; // Skip a generated wrapper of the call on this line.
      // Make the path relative to the user's working directory.
      StringRef File = Info.FileName;
      if (File.consume_front(Dir))
        File = File.ltrim('/');
      At.File = File.str();
      At.Function = Info.FunctionName;
      At.Line = Info.Line;
      At.Address = Address;
      return At;
    }
    SourceLine Nowhere;
    Nowhere.IsContextSwitch = At.IsContextSwitch;
    return Nowhere;
  }

  std::string Program, Dir;
  uint64_t Base;
  symbolize::LLVMSymbolizer Symbolizer;
  std::map<std::string, SourceLine> Known; ///< By call stack.
};

/// Parses a log line `NAME OFFSET BYTES`, which gives bytes that an input file
/// must contain, and stores the bytes in \p To. Files outside the current
/// directory are ignored.
void takeFile(StringRef Line, ProgramInputs &To) {
  auto [HexName, Rest] = Line.split(' ');
  auto [Place, HexBytes] = Rest.split(' ');
  const std::string Name = fromHex(HexName), Bytes = fromHex(HexBytes);
  size_t At = 0;
  if (Place.getAsInteger(10, At) || Name.empty() || Name.front() == '/' ||
      Name.back() == '/' || StringRef(Name).contains(".."))
    return;
  auto File = find_if(To.Files, [&](const auto &F) { return F.first == Name; });
  if (File == To.Files.end())
    File = To.Files.insert(File, {Name, std::string()});
  std::string &Text = File->second;
  if (Text.size() < At + Bytes.size())
    Text.resize(At + Bytes.size(), ' ');
  Text.replace(At, Bytes.size(), Bytes);
}

/// Parses the log that the runtime library wrote during a replay into \p R. The
/// lines are `given HOW BYTES` (an argument, environment variable, file or
/// standard input), `need ...` (a candidate precondition), `TYPE VALUE
/// ADDRESS...` (a nondeterministic input and its call stack) and `reach_error
/// ADDRESS...` (the violation).
void readLog(StringRef Log, Places &Find, Replayed &R) {
  for (StringRef Line : splitNonEmpty(Log, '\n')) {
    R.IsMisused |= Line == "misused";
    if (Line.consume_front("hang ")) {
      R.Hang = Line.str();
      continue;
    }
    if (Line.consume_front("need ")) {
      // The fields are HOLDS COST EXPRESSION-LENGTH TEXT.
      SmallVector<StringRef, 4> Fields;
      Line.split(Fields, ' ', 3);
      unsigned Cost, Length;
      if (Fields.size() == 4 && to_integer(Fields[1], Cost, 10) &&
          to_integer(Fields[2], Length, 10))
        R.Conditions.push_back({Fields[3].str(), Cost, Fields[0] != "0",
                                Fields[3].take_front(Length).str()});
      continue;
    }
    if (Line.consume_front("given ")) {
      if (!R.Was)
        R.Was.emplace();
      if (Line.consume_front("f ")) {
        takeFile(Line, *R.Was);
        continue;
      }
      std::string Text = fromHex(Line.substr(2));
      if (Line[0] == 'a')
        R.Was->Arguments.push_back(std::move(Text));
      else if (Line[0] == 'v') {
        // An environment variable: its name, padded to NameSize bytes as in
        // utils/models/iso/stdlib.c, then its value if it is set.
        constexpr size_t NameSize = 64;
        std::string Variable = Text.substr(0, Text.find('\0'));
        if (Text.size() > NameSize)
          Variable += "=" + std::string(Text.c_str() + NameSize);
        R.Was->Variables.push_back(std::move(Variable));
      } else
        R.Was->Input += Text;
      continue;
    }
    Step S;
    auto Pieces = splitNonEmpty(Line, ' ');
    bool IsViolation = Line.consume_front("reach_error ");
    size_t First = 0; // The index in Pieces of the first return address.
    if (IsViolation) {
      First = 1;
    } else {
      // A type may have several words; the value starts like a number.
      while (First < Pieces.size() &&
             Pieces[First].find_first_of("-0123456789in") != 0)
        First += 1;
      while (First < Pieces.size() &&
             (Pieces[First] == "int" || Pieces[First].substr(0, 2) == "__"))
        ++First;
      S.Given.Type = join(Pieces.begin(), Pieces.begin() + First, " ");
      if (First == Pieces.size())
        continue;
      S.Given.Value = Pieces[First++].str();
    }
    S.Where = Find.find(ArrayRef<StringRef>(Pieces).drop_front(First));
    R.Steps.push_back(std::move(S));
    if (IsViolation)
      return;
  }
}

/// The undefined behavior that the sanitizers reported for one execution.
struct Undefined {
  std::string Fatal; ///< The kind of the fatal fault, or empty.
  SourceLine FatalAt;
  std::string First;     ///< The first non-fatal report.
  bool Overlaps = false; ///< A function's source and destination overlapped.
};

Undefined readReports(StringRef Dir, StringRef Prefix, Places &Find,
                      bool SkipsPoison) {
  Undefined U;
  std::string Log;
  for (const std::string &File : listDirectory(Dir))
    if (sys::path::filename(File).consume_front(Prefix))
      Log += readRegularFile(File) + "\n";
  for (const SanitizerReport &R : parseSanitizerLog(Log)) {
    if (R.Tool == SanitizerReport::Undefined && R.Line && U.First.empty())
      U.First =
          formatv("{0}:{1}:{2}: {3}", R.File, R.Line, R.Column, R.Message);
    // The report of the actual buffer overflow follows that of an overlap.
    const bool Overlaps = StringRef(R.Fault).contains("param-overlap");
    U.Overlaps |= Overlaps;
    if (Overlaps || (SkipsPoison && R.Fault == "use-after-poison") ||
        (R.Tool != SanitizerReport::Address &&
         R.Fault != "use-of-uninitialized-value"))
      continue;
    for (const SanitizerReport::Frame &Frame : R.frames()) {
      // A fault in the search for leaks is not the program's.
      if (!U.Fatal.empty() || Find.isLeakScan(Frame.Offset))
        break;
      U.FatalAt = Find.find(StringRef("0x" + utohexstr(Frame.Offset + 1)));
      if (U.FatalAt.Line)
        U.Fatal = R.CrashAddress == uint64_t(NoArgument) ? "SEGV no-argument"
                                                         : R.Fault;
    }
  }
  return U;
}

/// Returns the linker inputs for the runtime compiled with \p Checks, or
/// nothing on failure. Uses the prebuilt library if there is one for the flags.
std::vector<std::string> buildRuntime(Session &S,
                                      ArrayRef<std::string> Checks) {
  std::vector<std::string> Flags = harnessFlags(S.T);
  Flags.insert(Flags.end(), Checks.begin(), Checks.end());
  const bool IsPlain32 = Flags.size() == 1 && Flags[0] == "-m32";
  if (const std::string Built =
          besideDriver(IsPlain32 ? "libtransver_rt32.a" : "libtransver_rt.a");
      (Flags.empty() || IsPlain32) && sys::fs::exists(Built))
    return {"-Wl,--whole-archive", Built, "-Wl,--no-whole-archive"};
  std::vector<std::string> Objects;
  for (StringRef Name : {"transver_rt", "explain", "files"}) {
    Objects.push_back(
        S.file((Name + (Checks.empty() ? ".o" : "-checked.o")).str()));
    std::vector<std::string> Compile = {
        S.T.Clang, "-w",
        "-c",      (S.T.RuntimeDir + "/replay/" + Name + ".c").str(),
        "-o",      Objects.back()};
    Compile.insert(Compile.end(), Flags.begin(), Flags.end());
    if (!S.make(Compile).exitedWith(0))
      return {};
  }
  return Objects;
}

/// Compiles the program of \p S with \p Checks and links it with \p Runtime. On
/// failure, sets \p Reason and returns false.
bool build(Session &S, ArrayRef<std::string> Checks,
           ArrayRef<std::string> Runtime, StringRef Output,
           std::string &Reason) {
  const Task &T = S.T;
  Answer Failure;
  const std::string Object = (Output + ".o").str();
  if (!S.compile(T.Clang, {"-g", "-O0", "-fno-omit-frame-pointer"}, Checks,
                 Object, Failure)) {
    Reason = isCrossCompiled(T.Flags) ? Failure.reason()
                                      : "the program cannot be compiled";
    return false;
  }
  std::vector<std::string> Link = {T.Clang, "-w"};
  append_range(Link, selectFlags(programFlags(T),
                                 "-l* -Wl,* -Xlinker *.a *.o *.so *.so.*",
                                 /*Matching=*/false));
  Link.insert(Link.end(), Checks.begin(), Checks.end());
  if (is_contained(Checks, hangCompilerFlags().front()))
    append_range(Link, hangLinkerFlags(T.Is32));
  Link.push_back(S.file(Object));
  Link.insert(Link.end(), Runtime.begin(), Runtime.end());
  Link.insert(Link.end(), {"-lm", "-pthread", "-o", S.file(Output)});
  if (!S.link(Link, Failure)) {
    Reason = cannotBeLinked(S.log());
    return false;
  }
  return true;
}

/// Runs the executable \p Name on the nondeterministic values in the session
/// file `inputs`, and with the arguments and files of \p EnvironmentInputs, if
/// given. Stores the steps of the execution in \p Seen and the sanitizers'
/// reports in \p U. If \p GoesOn, execution continues after a fault.
ProcessStatus runIn(Session &S, StringRef Name,
                    const std::optional<ProgramInputs> &EnvironmentInputs,
                    double Seconds, Replayed &Seen, Undefined &U,
                    bool GoesOn = false, bool IsEndless = false,
                    bool IsUnread = false) {
  auto File = [&](const char *Description) {
    return S.written((Name + Description).str());
  };
  // Remove the output of earlier executions.
  (void)sys::fs::remove_directories(S.written(""));
  // In SV-COMP every allocation succeeds, however large it is.
  const bool MayFail =
      !S.T.Facts.IsVerificationTask || !S.T.Options.allocationsSucceed();
  const std::string Checks = "log_path=" + File("-checks") +
                             ":symbolize=0:detect_leaks=0:"
                             "allocator_may_return_null=" +
                             (MayFail ? "1" : "0") +
                             (GoesOn ? ":halt_on_error=0" : "");
  std::vector<std::string> Command = {S.file(Name)};
  if (EnvironmentInputs)
    Command = {"/bin/sh", "-c", shellLine(*EnvironmentInputs, S.file(Name))};
  ProcessStatus E =
      S.runProgram(Command,
                   {"TRANSVER_OPTIONS=replay=" + S.file("inputs") +
                        (IsEndless ? ":endless=1" : "") +
                        (IsUnread ? ":unread=1" : "") + ":log=" + File("-log") +
                        ":explain=" + File("-why") + ":steps=" + File("-steps"),
                    // Older versions of AddressSanitizer do not detect stack
                    // use after return by default.
                    "ASAN_OPTIONS=detect_stack_use_after_return=1:" + Checks,
                    "UBSAN_OPTIONS=" + Checks, "MSAN_OPTIONS=" + Checks},
                   Seconds, /*HasShadow=*/true);
  // An emulated program is not position-independent.
  Places Find(S.file(Name), S.file(""),
              findEmulator(S.T).empty() ? 0 : imageBaseOf(S.file(Name)));
  readLog(readRegularFile(File("-log")), Find, Seen);
  U = readReports(S.written(""), (Name + "-checks").str(), Find, IsUnread);
  Seen.Confirmed = !Seen.Steps.empty() && Seen.Steps.back().isViolation();
  if (!Seen.Confirmed)
    return E;
  Seen.Explanation =
      StringRef(readRegularFile(File("-why"))).split('\n').first.str();
  Seen.Trace = readRegularFile(File("-steps"));
  return E;
}

/// Returns the flags that report signed overflow and continue, unless the
/// user's flags define its result.
std::vector<std::string> overflowCheckFlags(const Task &T) {
  if (definesOverflow(T.Flags))
    return {};
  return sanitizerFlags(Sanitize::Overflow);
}

} // namespace

bool Replay::has(StringRef Name, ArrayRef<std::string> Checks,
                 ArrayRef<std::string> Runtime) {
  auto [Known, IsNew] = Built.try_emplace(Name.str());
  if (IsNew && Runtime.empty())
    Known->second = "the runtime cannot be compiled";
  else if (IsNew)
    build(S, Checks, Runtime, Name, Known->second);
  return Known->second.empty();
}

bool Replay::isIndependentOfStubs(const EngineAlarm &A, const SourceLine &At) {
  if (!has("unread", sanitizerFlags(Sanitize::AddressesAndContinue), Runtime))
    return false;
  Replayed Seen;
  Undefined U;
  runIn(S, "unread", A.EnvironmentInputs, S.timeForStep(5, 0.5), Seen, U,
        /*GoesOn=*/true, /*IsEndless=*/false, /*IsUnread=*/true);
  return Seen.IsMisused && U.FatalAt.File == At.File &&
         U.FatalAt.Line == At.Line &&
         none_of(Seen.Steps, [](const Step &S) { return S.Where.IsAssumed; });
}

Replayed Replay::run(const EngineAlarm &A, bool IsGuess) {
  const Task &T = S.T;
  Replayed R;
  for (const Input &I : A.Inputs) {
    StringRef Type = I.Type;
    R.Steps.push_back(
        {{Type.consume_front("@") ? typeOfNondet(Type).str() : I.Type, I.Value},
         {}});
  }
  const auto NotRun = [&](const std::string &Reason) {
    R.Reason = Reason;
    return R;
  };
  if (!A.HasInputs && !T.Facts.Nondet.empty())
    return NotRun("the engine does not report the inputs");
  if (!getSandboxError().empty())
    return NotRun(getSandboxError());
  if (Answer Failure; !S.write("inputs", replayText(A.Inputs), Failure))
    return NotRun("the inputs cannot be written");
  if (Runtime.empty())
    Runtime = buildRuntime(S, {});
  if (Runtime.empty())
    return NotRun("the runtime cannot be compiled");
  // Try the builds with sanitizers first, because an out-of-bounds write may
  // corrupt the state of the automata. If those builds are unavailable or
  // inconclusive, the build without AddressSanitizer decides.
  Undefined U;
  Replayed Seen;
  // Returns true if the execution ends in a fault, which may be the violation.
  const auto Faults = [&](StringRef Name) {
    Seen = {};
    runIn(S, Name, A.EnvironmentInputs,
          A.IsEndless ? 1 : S.timeForStep(5, 1.0 / 3), Seen, U, U.Overlaps,
          A.IsEndless);
    if (Seen.Confirmed || U.Fatal.empty() ||
        (A.IsEndless && U.Fatal == "stack-overflow"))
      return false;
    Seen.IsRefuted = true;
    Seen.Reason = "the replay hits undefined behavior before the violation: " +
                  U.FatalAt.File + ":" + std::to_string(U.FatalAt.Line) + ": " +
                  U.Fatal;
    if (U.FatalAt.IsGuessed) {
      Seen.Reason =
          "the replay fails in the stub for '" + U.FatalAt.Within + "'";
      return true;
    }
    // The target may have memory or a device at that address.
    if (isBareMetal(targetOfFlags(T.Flags)) &&
        (U.Fatal == "SEGV" || U.Fatal == "unknown-crash")) {
      Seen.Reason = "the replay accesses an address that the host lacks, at " +
                    U.FatalAt.File + ":" + std::to_string(U.FatalAt.Line);
      return true;
    }
    Seen.Fault = std::move(U.Fatal);
    Seen.FaultAt = std::move(U.FatalAt);
    return true;
  };
  if (T.Property.UninitializedIsError) {
    // MemorySanitizer requires all code that writes memory to be instrumented.
    const std::vector<std::string> Follow = memorySanitizerFlags();
    if (Watching.empty())
      Watching = buildRuntime(S, Follow);
    if (has("watched", Follow, Watching) &&
        (Faults("watched") || Seen.Confirmed))
      return Seen;
  }
  std::vector<std::string> Checks = sanitizerFlags(Sanitize::Addresses);
  append_range(Checks, overflowCheckFlags(T));
  if (findEmulator(T).empty() && has("checked", Checks, Runtime)) {
    if (Faults("checked"))
      return Seen;
    // The run stopped at a call with overlapping source and destination. Rerun
    // and continue past that call, because a more serious fault may follow.
    if (U.Overlaps && !Seen.Confirmed) {
      std::vector<std::string> Lasting =
          sanitizerFlags(Sanitize::AddressesAndContinue, Checks);
      if (has("lasting", Lasting, Runtime) && Faults("lasting"))
        return Seen;
    }
    if (Seen.Confirmed) {
      Seen.Overflow = U.First;
      return Seen;
    }
  }
  return IsGuess ? R : runWithoutAddressSanitizer(A, std::move(R));
}

Replayed Replay::runWithoutAddressSanitizer(const EngineAlarm &A, Replayed R) {
  const Task &T = S.T;
  Undefined U;
  Replayed Seen;
  std::vector<std::string> PlainFlags;
  if (A.IsEndless) {
    PlainFlags = hangCompilerFlags();
    append_range(PlainFlags, overflowCheckFlags(T));
    Runtime = buildRuntime(S, {"-DTRANSVER_ENDS"});
  } else if (T.Property.TracksAllocations) {
    PlainFlags = noReuseFlags();
  }
  // The sanitizers' runtimes are not available for an emulated target.
  if (T.Property.OverflowMayDiverge && !findEmulator(T).empty())
    PlainFlags.push_back("-ftrapv");
  R.IsIncomplete = !has("plain", PlainFlags, Runtime);
  if (R.IsIncomplete) {
    R.Reason = Built["plain"];
    return R;
  }
  const auto Confirms = [&](StringRef Name) {
    Seen = {};
    const ProcessStatus E =
        runIn(S, Name, A.EnvironmentInputs, S.timeForStep(10, 0.5), Seen, U,
              false, A.IsEndless);
    Seen.Overflow = U.First;
    if (R.Reason.empty())
      R.Reason = "replaying the reported inputs shows no violation (" +
                 describe(E) + ")";
    return Seen.Confirmed;
  };
  if (Confirms("plain"))
    return Seen;
  R.IsRefuted = true;
  // The alarm may depend on uninitialized variables being zero. -Xclang avoids
  // the additional opt-in flag that Clang 14's driver requires.
  PlainFlags.insert(PlainFlags.end(),
                    {"-Xclang", "-ftrivial-auto-var-init=zero"});
  if (has("zeros", PlainFlags, Runtime) && Confirms("zeros"))
    return Seen;
  // Verification tasks use uninitialized heap memory as an input.
  if (!T.Facts.IsVerificationTask || !T.Facts.Allocates ||
      T.Property.TracksAllocations || A.RanNatively)
    return R;
  std::vector<std::string> Filling = Runtime;
  Filling.insert(Filling.end(),
                 {"-Wl,--wrap=malloc", T.RuntimeDir + "/replay/filled-heap.c"});
  return has("filled", PlainFlags, Filling) && Confirms("filled") ? Seen : R;
}

} // namespace transver
