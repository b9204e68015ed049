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

#include "driver/adapters/Session.h"
#include "llvm/Support/Error.h"

namespace transver {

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

/// How an engine decides.
enum class Technique {
  Analysis,    ///< It reasons about the program, and may prove it.
  Enumeration, ///< It executes the program, and proves it by trying all inputs.
  /// It executes the program, and proves nothing. It cannot choose which allocation
  /// to monitor, so its program monitors all.
  Fuzzing
};

/// When the scheduler runs an engine beside others.
enum class Priority {
  Normal,
  /// It finishes quickly, so it runs together with the testers.
  Early,
  /// It finds shallow bugs first, so it has a head start on programs without input.
  Leading,
  /// Other engines usually answer sooner, so it starts after a delay.
  Fallback,
  /// It runs only on large programs.
  LargePrograms
};

/// What `transver chain` can learn from an engine that does not finish.
enum class ChainSupport {
  None,          ///< The engine cannot work on a residual program.
  GoalByGoal,    ///< The chain asks it about each goal separately.
  PartialResults ///< It records them in Session::Done.
};

/// What many verifiers ignore without a warning. Where a program has one of these, a
/// proof counts only if the engine covers it (Skipped.h), or refuses such a proof itself.
enum ProofCoverage : unsigned {
  CoversEndlessRuns = 1, ///< A proof also shows that every execution ends.
  CoversModelLimits = 2, ///< Executions that exceed a bound of a library model.
  CoversImplicitCalls = 4, ///< Constructors, destructors and cleanup functions.
  CoversAssembly = 8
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
  Technique Method = Technique::Analysis;
  unsigned Covers = 0;     ///< A set of ProofCoverage.
  unsigned Components = 0; ///< A set of SharedComponent.
  Priority Scheduling = Priority::Normal;
  ChainSupport InChain = ChainSupport::GoalByGoal;
  bool IsDefault = true; ///< `--engine auto` selects it if it is installed.

  bool covers(ProofCoverage What) const { return Covers & What; }
  bool proves() const { return Method != Technique::Fuzzing; }
  bool isTester() const { return Method != Technique::Analysis; }
  bool isFuzzer() const { return Method == Technique::Fuzzing; }
  /// That one also tests libraries, and supports EngineOptions::Round.
  bool isDefaultFuzzer() const { return isFuzzer() && IsDefault; }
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

} // namespace transver

#endif
