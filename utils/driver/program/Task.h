//===- Task.h - The input of an engine --------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A task has four parts: the program with its facts, the checked property, the
// user's options, and the input that Engine::prepare() generated for one engine.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROGRAM_TASK_H
#define TRANSVER_DRIVER_PROGRAM_TASK_H

#include "shared/Reported.h"
#include "shared/Targets.h"
#include "llvm/ADT/StringRef.h"
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// Returns the name that \p Function has in the source. The plugin renames main
/// if a library model supplies its arguments.
inline llvm::StringRef sourceNameOf(llvm::StringRef Function) {
  return Function == "main_of_program" ? "main" : Function;
}

/// The aspects of the checked properties that calls of reach_error() do not
/// express.
struct PropertyTraits {
  bool ChecksTermination = false;     ///< One of the properties is termination.
  bool ChecksOnlyTermination = false; ///< Termination is the only property.
  /// One of the properties is termination or another liveness property.
  bool ChecksLiveness = false;
  std::string TerminationName; ///< The name of the termination property.
  /// A proof must show that every execution terminates.
  bool MustTerminate = false;
  /// Signed overflow is undefined, so an execution that overflows cannot be
  /// said to terminate.
  bool OverflowMayDiverge = false;
  /// The user supplied candidate invariants or ranking functions.
  bool HasCandidates = false;
  /// An invalid memory access violates one of the properties.
  bool FaultIsError = false;
  /// A stack overflow violates one of the properties.
  bool StackOverflowIsError = false;
  /// An invalid memory access or deallocation violates one of the properties.
  bool TracksAllocations = false;
  /// The only property forbids uses of uninitialized memory, so every report of
  /// MemorySanitizer is a violation.
  bool UninitializedIsError = false;
  /// The checks of UndefinedBehaviorSanitizer whose reports are candidate
  /// violations, separated by commas.
  std::string UndefinedChecks;
};

/// One of several runs of a fuzzer that continue each other.
struct FuzzingRound {
  /// The time for fuzzing, excluding the build.
  unsigned Seconds = 1;
  /// The directory of the inputs that all rounds share.
  std::string Corpus;
  /// The failures that merely end an execution
  /// (runtime/fuzz/program/findings.h).
  std::vector<std::string> KnownSites;
};

/// The settings that apply to every engine, as chosen by the user or by the
/// driver command.
struct EngineOptions {
  bool MallocMayFail = false;     ///< The engine must let allocations fail.
  bool FailuresAreInputs = false; ///< The program does so itself.
  bool allocationsSucceed() const {
    return !MallocMayFail && !FailuresAreInputs;
  }
  bool IsStrict = false; ///< A proof may not rest on assumptions.
  /// The maximum size in bytes of the standard input and of each file.
  uint64_t InputSize = 1 << 30;
  /// Another engine continues with this one's partial result (Session::Done).
  bool IsFollowed = false;
  /// If not empty, the name of the only engine that verifies slices.
  std::string SliceVerifier;
  /// The path of an automaton that restricts executions to those that follow
  /// the witness being validated, or empty.
  std::string Guide;
  /// The user's source files, which locate a fuzzer's samples and saved corpus.
  /// Empty if they have no names, or if execution does not start at main.
  std::vector<std::string> SourceFiles;
  std::vector<std::string> CorpusDirs; ///< Directories of sample inputs.
  /// Unset if a fuzzer runs only once, until its deadline.
  std::optional<FuzzingRound> Round;
};

/// The data that Engine::prepare() produces for one engine in addition to the
/// program file.
struct PreparedInput {
  /// Why "no violation found" is not a proof for this input; empty if it is one.
  /// If unset, InstrumentedProgram::Proofs applies.
  std::optional<std::string> NoProof;
  /// Why an alarm for this input may be false unless a replay confirms it;
  /// empty if there is no such reason.
  std::string NoAlarm;
  /// Exceeding a limit of a library model calls reach_error() (Skipped.h).
  bool FailsAtBounds = false;
  /// One program for each part of the property; empty if it has one part.
  std::vector<std::string> Parts;
  /// If not empty, the program has no calls of reach_error(), and these options
  /// enable the engine's built-in checks.
  std::vector<std::string> OwnChecks;

  /// A property, and the checks of the shape analysis that together imply it,
  /// as its automata declare with `NATIVE "shapes ..."`. Checks is empty if the
  /// shape analysis cannot prove the property.
  struct Described {
    std::string Property;
    std::vector<std::string> Checks;
  };
  std::vector<Described> ForShapes;

  /// Transforms the program again into the file \p Output, with the additional
  /// plugin options \p Options. If \p Options names an automaton, it replaces
  /// the checked properties. Returns false on failure.
  std::function<bool(std::vector<std::string> Options, llvm::StringRef Output)>
      Transform;
  /// Returns the command line that runs the plugin with additional options, for
  /// engines that run it within their own limits; empty on failure.
  std::function<std::vector<std::string>(std::vector<std::string> Options)>
      Analyse;
};

/// An instrumented program, and everything an engine needs to check it.
struct Task {
  std::string Program; ///< The path of the program.
  /// The Clang executable that compiles the program.
  std::string Clang;
  std::vector<std::string> Flags; ///< The user's compiler flags.
  std::string RuntimeDir;         ///< The directory of the harnesses' sources.

  /// Features of the program, as the plugin reports them.
  reported::ProgramFacts Facts;
  /// The features of the program after its translation into this engine's
  /// dialect of C, if it was translated. They differ from Facts where the
  /// translation replaces a construct.
  std::optional<reported::ProgramFacts> ProfileFacts;
  /// The library models, stubs and harness that are linked into the program.
  reported::LinkedCode Linked;
  bool Is32 = false; ///< Pointers have 32 bits.
  /// The deviations from the data model that verifiers assume
  /// (plugin/support/DataModel.h).
  std::vector<std::string> DataModelDeviations;
  /// The program's behavior depends on its working directory.
  bool NamesFiles = false;

  /// The program's integer literals, which testers try as inputs.
  std::vector<std::string> Constants;
  /// The program's string and character literals in C syntax, for a fuzzer's
  /// dictionary.
  std::vector<std::string> Literals;
  /// The estimated trip counts of the program's loops, by function and line.
  std::map<std::pair<std::string, unsigned>, unsigned> TripCounts;

  PropertyTraits Property;
  EngineOptions Options;
  PreparedInput Prepared;
};

} // namespace transver

#endif
