//===- Engine.h - The interface of verifiers and testers --------*- C++ -*-===//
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

#ifndef TRANSVER_DRIVER_ENGINE_H
#define TRANSVER_DRIVER_ENGINE_H

#include "driver/engines/Invariant.h"
#include "driver/program/InstrumentedProgram.h"
#include "driver/support/Process.h"
#include "driver/support/ProgramInputs.h"
#include "shared/Findings.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/Error.h"
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// What one call of __VERIFIER_nondet_*() gave, as the replay file has it. The
/// type may be `@NAME` for __VERIFIER_nondet_NAME; then all are, and they are in
/// order for each function alone.
struct Input {
  std::string Type, Value;
};

struct Answer {
  enum class Kind {
    True,    ///< reach_error() cannot be called
    False,   ///< it can: Inputs is how, if HasInputs. With a Reason, it may
             ///< be none, and only counts if a run confirms it
    Unknown, ///< the engine did not decide: Reason
    Failed   ///< it did not do what was asked of it: Reason
  };
  Kind K = Kind::Unknown;
  std::string Reason;
  std::vector<Input> Inputs;
  bool HasInputs = false;
  /// Asks for the inputs of this alarm once more, where some may be missing; empty
  /// if there is no more to know.
  std::function<ProcessStatus(class Session &, Answer &)> Again;
  /// What else the program was given, if it reads more than Inputs.
  std::optional<ProgramInputs> World;
  bool RanNatively = false; ///< the call was seen in a run of the program
  /// That run goes on for ever: all that decides about it has recurred.
  bool IsEndless = false;
  bool HasNoSay = false; ///< the program is none for this engine
  /// Of a proof: nothing is left open that the property leaves open for others.
  bool JudgesAll = false;
  /// The properties that hold, also if not all do.
  std::vector<std::string> Proved;
  /// Its reason says little of the program, and is told behind those of provers.
  bool IsAside = false;
  /// Of a proof: the file with the engine's own witness, and the program that
  /// the engine was given; empty if it writes none.
  std::string Witness, Program;
  /// Of a proof: why it holds and what it takes for granted, a line each.
  std::vector<std::string> Notes;
  /// Of a proof: what it has shown of the user's loops, and the candidates that it has not.
  std::vector<Invariant> Invariants;
  std::vector<std::string> Unproved;
  /// Of an alarm: the words of the automaton that its run violates, if that is another
  /// one than was asked for.
  std::vector<std::string> Instead;

  static Answer unknown(std::string Why) {
    Answer A;
    A.Reason = std::move(Why);
    return A;
  }
  static Answer failed(std::string Why) {
    Answer A = unknown(std::move(Why));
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

/// Flags for a program that runs in a harness, and is alone there
/// (runtime/single-process.h).
std::vector<std::string> underHarness();
/// Flags for one whose long jumps are looked at like rounds (runtime/jumps.h).
std::vector<std::string> watchingJumps();
/// Flags for a program whose blocks stay when it releases them (runtime/no-reuse.h).
std::vector<std::string> keepingBlocks();
/// Flags with which MemorySanitizer sees what has no value (the same file, and
/// runtime/printf-msan.h).
std::vector<std::string> followingValues();

/// Why one run of a program, compiled to the file Object, does not speak for all
/// that give the same answers; empty if it does, as far as can be seen.
/// HasInput: all that the program is given is known, too.
std::string findNondeterminism(const Task &T, const std::string &Object,
                               bool HasInput = false);

/// What an engine has done that has not decided. It is kept up to date, since the
/// time may end at any moment; at most one of these is not empty.
struct PartialResult {
  Findings Found;
  std::string Condition;            ///< a file, about the text that it got
  std::vector<std::string> Corpora; ///< folders with a fuzzer's inputs
  std::vector<std::string> Tests;   ///< files for replay

  /// No run violates the property that unwinds each of Bounds at most Unwound
  /// times, as CBMC counts.
  void setBounds(std::vector<Finding> Bounds, unsigned Unwound);
};

/// One run of one engine: its folder, and its limits.
class Session {
public:
  Session(const Task &T, std::string Folder, Limits Within)
      : T(T), Folder(std::move(Folder)), Within(Within) {}
  /// One for another task, in the folder of Outer and with Seconds of its time.
  Session(const Task &T, const Session &Outer, double Seconds);

  /// Runs a program; what it prints is in log() then. Seconds: less time than
  /// is left, if not 0.
  ProcessStatus run(llvm::ArrayRef<std::string> Command,
                    llvm::ArrayRef<std::string> Environment = {},
                    double Seconds = 0);
  /// The same in the user's folder, where the paths of the command line begin.
  ProcessStatus runHere(llvm::ArrayRef<std::string> Command);
  /// The same for what executes the user's program: where it can do no harm
  /// (Sandbox.h), with no other variables than Environment. Of our files it can
  /// only write those that written() names. HasShadow: it reserves most of the
  /// address space, as some sanitizers do.
  ProcessStatus runProgram(llvm::ArrayRef<std::string> Command,
                           llvm::ArrayRef<std::string> Environment = {},
                           double Seconds = 0, bool HasShadow = false);
  /// A file that the user's program may write; its folder is there.
  std::string written(llvm::StringRef Name) const;
  const std::string &log() const { return Log; }
  /// The last line of the log that is not empty.
  llvm::StringRef lastLine() const;
  /// A file of this session's own.
  std::string file(llvm::StringRef Name) const;
  /// Writes one; false (and the answer to give in Failure) if it cannot.
  bool write(llvm::StringRef Name, llvm::StringRef Text, Answer &Failure);
  /// Compiles the program to be run (Native.h), with flags before and after the
  /// user's, to a file of the session; false, and the answer in Failure, if that
  /// fails.
  bool compile(llvm::StringRef Compiler, llvm::ArrayRef<std::string> Before,
               llvm::ArrayRef<std::string> After, llvm::StringRef Output,
               Answer &Failure);
  /// Runs a command that links; a program that cannot be linked is no failure
  /// of the engine.
  bool link(llvm::ArrayRef<std::string> Command, Answer &Failure);
  /// Seconds until the deadline.
  double left() const;
  const WorkLimits &workLimits() const { return Within.Work; }
  /// The answer of an engine whose program ended otherwise than it should.
  Answer ended(llvm::StringRef Program, const ProcessStatus &E) const;

  const Task &T;
  PartialResult Done;

private:
  ProcessStatus runWithin(llvm::ArrayRef<std::string> Command,
                          llvm::ArrayRef<std::string> Environment, Limits L,
                          double Seconds, bool IsHere = false);

  std::string Folder;
  Limits Within;
  std::string Log;
};

/// Flags for the program that runtime/fuzz.c runs.
std::vector<std::string> underFuzzer();
/// Compiles that for program.o, which is compiled so, to harness.o; false, and
/// the answer in Failure, if that fails.
bool compileHarness(Session &S, llvm::StringRef Compiler,
                    llvm::ArrayRef<std::string> More, Answer &Failure);

/// The form in which an engine takes the program.
enum class InputKind {
  Instrumented, ///< C in which a violation is a call of reach_error().
  Sketch,       ///< The same with holes for loop invariants (plugin/sketch).
  /// The user's source. The engine checks all properties in one run, and uses
  /// contracts instead of the library models.
  Source
};

/// The deviations from the default data model that an engine can represent.
enum class DataModelSupport { Default, UnsignedChar, Any };

/// When the scheduler runs an engine that does not execute the program.
enum class Priority {
  Normal,
  Early,   ///< It finishes quickly, so it runs together with the testers.
  Fallback ///< Others usually answer sooner, so they get a head start.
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

  bool IsDefault = true; ///< `--engine auto` selects it, if it is installed.
  bool Proves = true;    ///< It can answer Answer::Kind::True.
  bool IsTester = false; ///< It compiles and executes the program.
  /// Its proofs also show that every execution terminates.
  bool ProvesTermination = false;
  /// It gives no proof if an execution exceeds a limit of a library model.
  bool ChecksModelLimits = false;
  /// It does not silently skip constructors, destructors and cleanup functions.
  bool HandlesImplicitCalls = false;
  /// Its counterexamples contain only the program's inputs, and not the
  /// nondeterministic choices of the instrumentation.
  bool OmitsChoices = false;
  /// Selecting it enables the bounded search for a function's preconditions.
  bool EnablesPreconditionSearch = false;
  bool RunsInChain = true; ///< It can work on a residual program.
  /// It fills Session::Done. Otherwise `chain` queries it for each goal.
  bool HasPartialResults = false;

  /// A fuzzer cannot guess which allocation to track, so it tracks all.
  bool isFuzzer() const { return IsTester && !Proves; }
};

/// The material from which Engine::prepare() generates an engine's input. The
/// referenced objects outlive the engine's run.
struct Preparation {
  const ProgramOptions &Source;
  const InstrumentedProgram &Program;
  const TemporaryFolder &Folder; ///< Shared by all engines.
  std::string Name;              ///< A prefix for the engine's files in Folder.
  /// A full memory log must be an error (EngineInstance::IsForProof).
  bool IsForProof = false;
  /// The engine uses its built-in checks instead of the automata.
  bool IsNative = false;
};

/// The plugin option for Preparation::IsForProof.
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

  /// Generates the engine's input. \p T starts as a copy of the common task;
  /// this sets its Program and Prepared. The default writes the instrumented
  /// program in Capabilities::Profile.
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

  /// Replaces prepare() for Preparation::IsNative.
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

  /// The two steps of prepare() for an engine with a profile: computing the
  /// plugin's \p Options, and running the plugin with them.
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

/// Adds an automaton that fails where a verifier's allocator model differs from
/// a real allocator.
llvm::Error addAllocatorChecks(const Preparation &In,
                               std::vector<std::string> &Options);

/// The path of the first of Names that is on $PATH, or $Variable names; empty
/// if none is.
std::string findProgram(llvm::ArrayRef<llvm::StringRef> Names,
                        const char *Variable = nullptr);

/// The C type of the values of `__VERIFIER_nondet_Name`; empty if it is not
/// known.
llvm::StringRef typeOfNondet(llvm::StringRef Name);

/// A line of a replay file, `TYPE VALUE`, and the text of a whole one.
Input readInput(llvm::StringRef Line);
std::string replayText(llvm::ArrayRef<Input> Inputs);
/// A value as that file has it. Bits are its binary digits, and what is between
/// them; of a truth value Text counts.
std::string valueFromBits(llvm::StringRef Type, llvm::StringRef Text,
                          llvm::StringRef Bits);

} // namespace transver

#endif
