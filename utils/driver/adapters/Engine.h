//===- Engine.h - The interface of verifiers and testers --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An engine decides whether a program can call reach_error(). Its adapter is a
// subclass of Engine in one file, and one line in portfolio/Engines.def. For each
// query the portfolio calls:
//
//   locate()    Is the tool installed?
//   supports()  Does it apply to this program and property?
//   prepare()   Generate its input, for example C in its dialect.
//   run()       Run it in a Session, and parse its output into an Answer.
//
// Code outside an adapter never tests which engine it holds; it consults the
// engine's Capabilities. A tool that needs only a command line can derive from
// CommandLineEngine (see External.cpp).
//
// An adapter must not claim more than the tool did. A tool that was bounded, cut
// paths, or treated an undefined function as a no-op has proved nothing.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_ENGINE_H
#define TRANSVER_DRIVER_ADAPTERS_ENGINE_H

#include "driver/adapters/Invariant.h"
#include "driver/execution/ProgramInputs.h"
#include "driver/program/InstrumentedProgram.h"
#include "driver/support/Process.h"
#include "driver/support/Terminal.h"
#include "shared/Findings.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// The type and value that one call of __VERIFIER_nondet_*() returns, as in one
/// line of a replay file. Type may also be `@NAME`, which stands for
/// __VERIFIER_nondet_NAME. In that case all inputs of the execution use this
/// form, and their order matters only among the inputs of the same function.
struct Input {
  std::string Type, Value;
};

struct Answer {
  enum class Kind {
    True, ///< reach_error() is unreachable.
    /// reach_error() is reachable, with Inputs if HasInputs is set. If Reason
    /// is not empty, the alarm counts only if replay confirms it.
    False,
    Unknown, ///< The engine did not decide; see Reason.
    Failed   ///< The engine malfunctioned; see Reason.
  };
  Kind K = Kind::Unknown;
  std::string Reason;
  std::vector<Input> Inputs;
  bool HasInputs = false;
  /// Reruns the engine to obtain inputs that may be missing from this alarm.
  /// Null if the inputs are complete.
  std::function<ProcessStatus(class Session &, Answer &)> Again;
  /// The command-line arguments, environment variables, files and standard
  /// input of the failing execution, if it reads anything besides Inputs.
  std::optional<ProgramInputs> EnvironmentInputs;
  bool RanNatively = false; ///< A native execution reached the error.
  /// The reported execution does not terminate, because the relevant part of
  /// its state has repeated.
  bool IsEndless = false;
  /// The alarm is a report of one of PropertyTraits::UndefinedChecks.
  bool IsUndefined = false;
  /// No execution has shown the alarm, so one attempt to replay it suffices.
  bool IsGuess = false;
  /// If not empty, the alarm is no violation, but an execution for which the
  /// property is undefined for this reason.
  std::string Undefined;
  bool IsInapplicable = false; ///< The engine does not apply to this program.
  /// The proof is valid even if the instrumentation may miss violations.
  bool IsUnconditional = false;
  /// The properties that were proved, even if others were not.
  std::vector<std::string> Proved;
  /// Why each of the others was not, if the engine tells them apart.
  std::map<std::string, std::string> ReasonByProperty;
  /// Reason is of little interest and is printed after those of other
  /// verifiers.
  bool IsMinorReason = false;
  /// For a proof: the paths of the engine's own witness and of the program that
  /// it refers to. Empty if the engine writes no witness.
  std::string Witness, Program;
  /// For a proof: its argument and assumptions, one line each.
  std::vector<std::string> Notes;
  /// For a proof: the invariants of the user's loops, and the candidates that
  /// remain unproved.
  std::vector<Invariant> Invariants;
  std::vector<std::string> Unproved;
  /// For an alarm that the engine found in a different instrumentation than the
  /// requested one: the plugin options that generate the program to replay.
  /// Otherwise empty.
  std::vector<std::string> Instead;

  /// For a fuzzer's alarm: where the execution failed, in the form of
  /// FuzzingRound::KnownSites.
  std::string Site;
  FuzzingProgress Tested;
  /// An execution under a sanitizer timed out, so it may be endless.
  bool HasTimeouts = false;

  static Answer unknown(std::string Reason) {
    Answer A;
    A.Reason = std::move(Reason);
    return A;
  }
  static Answer failed(std::string Reason) {
    Answer A = unknown(std::move(Reason));
    A.K = Kind::Failed;
    return A;
  }
  static Answer proof() {
    Answer A;
    A.K = Kind::True;
    return A;
  }
  static Answer alarm() {
    Answer A;
    A.K = Kind::False;
    return A;
  }
};

/// Returns the compiler flags that confine a program in a harness to one
/// process (runtime/common/single-process.h).
std::vector<std::string> singleProcessFlags();
/// Returns the flags that prevent the reuse of freed memory
/// (runtime/common/no-reuse.h).
std::vector<std::string> noReuseFlags();

/// Returns why two executions of the program, compiled to the file \p Object,
/// may differ although they get the same nondeterministic values, or an empty
/// string if no reason is found. \p HasInput means that both executions also
/// get the same external input, such as arguments and files.
std::string findNondeterminism(const Task &T, const std::string &Object,
                               bool HasInput = false);

/// Returns a function or variable that the object file \p Object uses and that
/// may differ between C libraries, or an empty string.
std::string findUnportableExternal(const std::string &Object);

/// The progress of an engine that has not reached a verdict. Engines update it
/// continually, since time may run out at any moment. At most one member is
/// nonempty.
struct PartialResult {
  Findings Found;
  /// The path of a condition automaton that describes the verified paths of the
  /// engine's input program.
  std::string Condition;
  std::vector<std::string> Corpora; ///< Directories of fuzzer inputs.

  /// Records that the property holds in all executions that unwind each loop or
  /// recursion in \p Bounds at most \p Unwound times. Unwindings are counted as
  /// by CBMC's --unwind.
  void setBounds(std::vector<Finding> Bounds, unsigned Unwound);
};

/// One run of one engine, with its working directory and resource limits.
class Session {
public:
  Session(const Task &T, std::string Dir, Limits Within)
      : T(T), Dir(std::move(Dir)), Within(Within) {}
  /// Creates a session for another task, which shares the directory of \p Outer
  /// and gets at most \p Seconds of its time.
  Session(const Task &T, const Session &Outer, double Seconds);

  /// Runs \p Command and stores its output in log(). If not 0, \p Seconds is an
  /// additional time limit.
  ProcessStatus run(llvm::ArrayRef<std::string> Command,
                    llvm::ArrayRef<std::string> Environment = {},
                    double Seconds = 0);
  /// Like run(), but in the user's working directory, so that the user's
  /// relative paths remain valid. \p DefaultMemory, in bytes, applies if the
  /// user has set no memory limit.
  ProcessStatus runHere(llvm::ArrayRef<std::string> Command,
                        uint64_t DefaultMemory = 0);
  /// Runs the compiler's \p Command, which names its output after `-o`, unless
  /// that file already results from the same command and input files. \p IsHere
  /// selects the working directory of runHere().
  ProcessStatus make(llvm::ArrayRef<std::string> Command, bool IsHere = false);
  /// Like run(), for a command that executes the user's program. It runs in the
  /// sandbox (Sandbox.h) with only the variables in \p Environment, and can
  /// write only the session files that written() returns. \p HasShadow lifts
  /// the memory limit for sanitizers that reserve most of the address space.
  ProcessStatus runProgram(llvm::ArrayRef<std::string> Command,
                           llvm::ArrayRef<std::string> Environment = {},
                           double Seconds = 0, bool HasShadow = false);
  /// Returns the path of the file \p Name in the only directory that the
  /// sandboxed program may write to, and creates that directory.
  std::string written(llvm::StringRef Name) const;
  /// Returns the path of the file for FuzzingProgress::read().
  std::string progressFile() const { return file("written/progress"); }
  const std::string &log() const { return Log; }
  /// Returns the last nonempty line of the log.
  llvm::StringRef lastLine() const;
  /// Returns the path of the file \p Name in the session's directory.
  std::string file(llvm::StringRef Name) const;
  /// Writes a session file. On error, sets \p Failure and returns false.
  bool write(llvm::StringRef Name, llvm::StringRef Text, Answer &Failure);
  /// Compiles the program for native execution (Native.h) to the session file
  /// \p Output. \p Before and \p After surround the user's flags. On error,
  /// sets \p Failure and returns false.
  bool compile(llvm::StringRef Compiler, llvm::ArrayRef<std::string> Before,
               llvm::ArrayRef<std::string> After, llvm::StringRef Output,
               Answer &Failure);
  /// Runs a link command. On error, sets \p Failure and returns false. A linker
  /// error yields "unknown", because the engine is not at fault.
  bool link(llvm::ArrayRef<std::string> Command, Answer &Failure);
  /// Seconds until the deadline; 0 if the session is canceled.
  double left() const;
  /// Returns the time limit for a step that normally needs far less than
  /// \p Seconds: that many seconds, but at most the fraction \p Share of the
  /// remaining time. The limit grows with a time limit of several minutes, so
  /// that a user can compensate for a slow machine.
  double timeForStep(double Seconds, double Share) const {
    return std::min(Seconds * std::max(1.0, left() / 120), left() * Share);
  }
  const Limits &limits() const { return Within; }
  const WorkLimits &workLimits() const { return Within.Work; }
  /// Returns the answer for a tool \p Program that ended abnormally with \p E.
  Answer ended(llvm::StringRef Program, const ProcessStatus &E) const;

  const Task &T;
  PartialResult Done;

private:
  ProcessStatus runWithin(llvm::ArrayRef<std::string> Command,
                          llvm::ArrayRef<std::string> Environment, Limits L,
                          double Seconds, bool IsHere = false);

  std::string Dir;
  Limits Within;
  std::string Log;
};

/// Returns the flags for compiling a program that will be linked with the
/// fuzzing harness, runtime/fuzz/program/fuzz.c.
std::vector<std::string> fuzzedProgramFlags();
/// Compiles the fuzzing harness, runtime/fuzz/program/fuzz.c, to the session
/// file harness.o. The program must already be compiled to program.o, because
/// the harness's configuration depends on it. On error, sets \p Failure and
/// returns false.
bool compileHarness(Session &S, llvm::StringRef Compiler,
                    llvm::ArrayRef<std::string> More, Answer &Failure);

/// The form in which an engine takes the program.
enum class InputKind {
  Instrumented, ///< C in which a violation is a call of reach_error().
  /// Instrumented C with holes for loop invariants (plugin/shared/sketch).
  Sketch,
  /// The user's source. The engine checks all properties in one run, and uses
  /// contracts instead of the library models.
  Source
};

/// The deviations from the default data model that an engine can represent.
enum class DataModelSupport {
  Default,
  UnsignedChar,
  Embedded, ///< Unsigned char, and the alignments of 32-bit Arm and RISC-V.
  Any
};

/// When the scheduler runs an engine that does not execute the program.
enum class Priority {
  Normal,
  /// The engine finishes quickly, so it runs together with the testers.
  Early,
  /// Other engines usually answer sooner, so this one starts after a delay.
  Fallback
};

/// The components that several engines may rely on for their proofs. A bug in
/// one of them affects all of these engines.
enum SharedComponent : unsigned {
  UsesCBMC = 1,
  UsesShapes = 2,
  UsesExecution = 4,
  UsesValueAnalysis = 8
};

/// The facts about an engine that the rest of the driver may depend on. The
/// defaults describe a sound verifier that follows the conventions of SV-COMP.
struct Capabilities {
  InputKind Input = InputKind::Instrumented;
  /// The plugin's `profile=` for the engine's dialect of C; null for plain C.
  const char *Profile = nullptr;
  /// For InputKind::Sketch, the plugin option that generates the sketch.
  const char *SketchOption = nullptr;
  DataModelSupport DataModels = DataModelSupport::Default;
  Priority Scheduling = Priority::Normal;
  unsigned Components = 0; ///< A set of SharedComponent.

  /// `--engine auto` selects the engine if it is installed.
  bool IsDefault = true;
  bool Proves = true;    ///< The engine can answer Answer::Kind::True.
  bool IsTester = false; ///< The engine compiles and executes the program.
  /// The engine's proofs also show that every execution terminates.
  bool ProvesTermination = false;
  /// The engine itself refuses a proof if an execution exceeds a bound of a
  /// library model.
  bool ChecksModelLimits = false;
  /// The engine does not silently skip constructors, destructors and cleanup
  /// functions.
  bool HandlesImplicitCalls = false;
  /// The engine's proofs state what they assume about inline assembly.
  bool HandlesAssembly = false;
  /// The engine's counterexamples contain only the program's inputs, and not
  /// the nondeterministic choices of the instrumentation.
  bool OmitsChoices = false;
  /// If this engine is selected, `check --entry` uses bounded model checking to
  /// search for the preconditions of the function.
  bool EnablesPreconditionSearch = false;
  /// The `slice` engine runs this engine on its slices.
  bool VerifiesSlices = false;
  /// In a program without external input, the engine tends to find a violation
  /// first.
  bool FindsShallowBugs = false;
  /// The engine supports EngineOptions::Round.
  bool FuzzesInRounds = false;
  /// For smaller source files, the engine runs only if no other is selected.
  unsigned MinSourceBytes = 0;
  /// The engine can work on a residual program in `transver chain`.
  bool RunsInChain = true;
  /// The engine records partial results in Session::Done. Otherwise `transver
  /// chain` queries it for each goal separately.
  bool HasPartialResults = false;

  /// Returns true if the engine executes the program and cannot prove
  /// properties. Such an engine cannot choose nondeterministically which
  /// allocation to monitor, so its program monitors all allocations.
  bool isFuzzer() const { return IsTester && !Proves; }
};

/// The material from which Engine::prepare() generates an engine's input. The
/// referenced objects outlive the engine's run.
struct Preparation {
  const ProgramOptions &Source;
  const InstrumentedProgram &Program;
  /// The temporary directory, which all engines share.
  const TemporaryDirectory &Dir;
  std::string Name; ///< A prefix for the engine's files in Dir.
  /// Overflow of the instrumentation's log of memory writes must count as a
  /// violation (EngineInstance::IsForProof).
  bool IsForProof = false;
  /// The engine uses its built-in checks instead of the automata.
  bool IsNative = false;
};

/// The plugin option that makes an overflow of the instrumentation's log of
/// memory writes a violation (see Preparation::IsForProof).
constexpr char FullLogIsError[] = "full-log=error";

/// The adapter of a verifier or tester. There is one immutable object for each
/// engine, and its methods are called from several threads.
class Engine {
public:
  virtual ~Engine() = default;

  /// The name for `--engine`.
  llvm::StringRef name() const { return Name; }
  /// One line for `--help`.
  llvm::StringRef description() const { return Description; }
  const Capabilities &capabilities() const { return Caps; }

  /// Returns the path of the executable, or an empty string if it is not
  /// installed. A built-in engine returns its name.
  virtual std::string locate() const { return Name; }

  /// Returns false if the engine does not apply to this kind of program or
  /// property. It is then left out without a note.
  virtual bool supports(const Task &) const { return true; }

  /// Generates the engine's input. \p T starts as a copy of the task that all
  /// engines share, and this method sets T.Program and T.Prepared. The default
  /// implementation writes the instrumented program in the engine's dialect of
  /// C (Capabilities::Profile).
  virtual llvm::Error prepare(const Preparation &In, Task &T) const;

  /// Decides whether the program of \p S can call reach_error().
  /// \p Executable is the result of locate().
  virtual Answer run(llvm::StringRef Executable, Session &S) const = 0;

  /// For `chain`: analyzes the program of \p S, which is plain C, and records
  /// the status of each call of reach_error() in \p Found. Returns nothing if
  /// the engine has no such mode.
  virtual std::optional<Answer> analyzeGoals(llvm::StringRef /*Executable*/,
                                             Session & /*S*/,
                                             Findings & /*Found*/) const {
    return std::nullopt;
  }

  /// Returns why the engine would misread the data model of \p T, or an empty
  /// string if it would not.
  std::string checkDataModel(const Task &T) const;

  /// Returns the command-line options with which the engine itself checks all
  /// properties of \p P, or none if it cannot (see Prepare.cpp).
  std::vector<std::string> nativeChecks(const InstrumentedProgram &P) const;

  /// Like prepare(), but generates a program without the property automata, on
  /// which the engine runs its built-in checks (Preparation::IsNative).
  llvm::Error prepareNative(const Preparation &In, Task &T) const;

protected:
  Engine(const char *Name, const char *Description)
      : Name(Name), Description(Description) {}

  /// Adds plugin options that work around the engine's defects.
  virtual llvm::Error
  addWorkarounds(const Preparation &, const Task &,
                 std::vector<std::string> & /*Options*/) const {
    return llvm::Error::success();
  }

  /// The two steps of prepare() for an engine that needs its own dialect of C.
  /// addProfileOptions() computes the plugin's \p Options, and writeInProfile()
  /// runs the plugin with them.
  llvm::Error addProfileOptions(const Preparation &In, Task &T,
                                std::vector<std::string> &Options) const;
  llvm::Error writeInProfile(const Preparation &In, Task &T,
                             std::vector<std::string> Options) const;

  Capabilities Caps;

private:
  const char *Name, *Description;
};

/// Returns the only object of the adapter class \p T.
template <typename T> const Engine &engineSingleton() {
  static const T Instance;
  return Instance;
}

/// Returns an error for Engine::prepare().
llvm::Error prepareError(const llvm::Twine &Message);

/// Writes the automaton \p Text to the file \p Name, and adds it to the plugin's
/// \p Options.
llvm::Error addAutomaton(const Preparation &In, llvm::StringRef Name,
                         llvm::StringRef Text,
                         std::vector<std::string> &Options);

/// Adds to the plugin's \p Options an automaton that reports an error wherever
/// a verifier's model of the allocator could behave differently from a real
/// allocator.
llvm::Error addAllocatorChecks(const Preparation &In,
                               std::vector<std::string> &Options);

/// Returns the absolute path in the environment variable \p Variable, or else
/// of the first of \p Names on PATH, or else an empty string.
std::string findProgram(llvm::ArrayRef<llvm::StringRef> Names,
                        const char *Variable = nullptr);

/// Returns the result type of `__VERIFIER_nondet_<Name>`, or an empty string if
/// it is unknown.
llvm::StringRef typeOfNondet(llvm::StringRef Name);

/// readInput() parses one line `TYPE VALUE` of a replay file. replayText()
/// returns the contents of a replay file that lists \p Inputs.
Input readInput(llvm::StringRef Line);
std::string replayText(llvm::ArrayRef<Input> Inputs);
/// Formats a value for a replay file from its binary digits \p Bits, ignoring
/// separators. A Boolean is read from \p Text instead.
std::string valueFromBits(llvm::StringRef Type, llvm::StringRef Text,
                          llvm::StringRef Bits);

} // namespace transver

#endif
