//===- Request.h - What the user asks for -----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The command line is parsed and validated once (commands/ParseRequest.cpp).
// Everything below the commands sees only a CheckRequest, or the part of it that
// it needs. A smaller question, such as one function of a library, is asked with
// a modified copy. The answer is a TargetResult (result/Result.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_REQUEST_H
#define TRANSVER_DRIVER_SUPPORT_REQUEST_H

#include "driver/support/Messages.h"
#include "driver/support/Process.h"
#include "shared/Serialize.h"

namespace transver {

/// The command with which a build compiles File, without the options for outputs.
struct BuildCommand {
  std::string File, Directory;
  std::vector<std::string> Words; ///< Their paths are relative to Directory.
  std::vector<std::string> ClangFlags; ///< What we make of it.
  TRANSVER_FIELDS(File, Directory, Words, ClangFlags)
};

/// Source files, and how to compile them.
struct Compilation {
  std::vector<std::string> Files, ClangFlags;
  std::string Clang;    ///< The argument of clangPath().
  std::string Database; ///< A compilation database or its directory, or empty.
  size_t Configuration = 0; ///< From 1, if one of several has been chosen.
  std::vector<BuildCommand> Build = {}; ///< For the files from a database.
  TRANSVER_FIELDS(Files, ClangFlags, Clang, Database, Build)
};

/// Returns true if there is exactly one input file; otherwise reports an error.
bool hasOneInput(const Compilation &Source, llvm::StringRef Command);

/// Returns true if Clang will treat all input files as source files. Otherwise
/// reports the first that Clang would silently pass to the linker.
bool checkInputFiles(const Compilation &Source);

/// Everything besides the program that determines the right verdict.
struct Specification {
  struct Property {
    std::string Name; ///< A built-in name, or the path of a file.
    bool IsAutomaton = false;
    TRANSVER_FIELDS(Name, IsAutomaton)
  };
  std::vector<Property> Properties; ///< Empty for the default properties.
  std::string Entry; ///< The function to check; empty for a whole program.
  std::vector<std::string> PluginArgs; ///< Each is `name=value`.
  std::vector<std::string> Models;     ///< Each is `yes`, `no` or a file.
  std::optional<uint64_t> InputSize;   ///< In bytes.
  std::optional<bool> MallocMayFail;
  bool IsStrict = false; ///< A proof may not rest on stubs.
  bool AllowsAnyPrecondition = false;
  bool ChecksCallers =
      false; ///< The functions of Entry's unit are checked too.
  TRANSVER_FIELDS(Properties, Entry, PluginArgs, Models, InputSize,
                  MallocMayFail, IsStrict, AllowsAnyPrecondition, ChecksCallers)

  bool hasEntry() const { return !Entry.empty(); }
  bool checksDefaults() const { return Properties.empty(); }
  /// Returns the last value of a plugin option, or an empty string.
  llvm::StringRef pluginArg(llvm::StringRef Name) const;
  /// Replaces a plugin option. An empty \p Value removes it.
  void setPluginArg(llvm::StringRef Name, const std::string &Value);
};

/// How the verdict is sought.
struct Strategy {
  /// The words of `--engine` (portfolio/EngineSelection.h), and the command lines
  /// of custom engines.
  std::vector<std::string> Engines, EngineCommands;
  /// Candidates for a proof: `invariant`, `ranking-function` or `candidates`,
  /// each with its text or file.
  std::vector<std::pair<std::string, std::string>> Hints;
  bool CrossChecks = true;
  bool RequiresConfirmation = false; ///< A proof needs a second prover.
  WorkLimits Work;
  TRANSVER_FIELDS(Engines, EngineCommands, Hints, CrossChecks,
                  RequiresConfirmation, Work)

  bool namesEngines() const {
    return !Engines.empty() || !EngineCommands.empty();
  }
};

/// The requested reports. An empty path means none, and `-` standard output.
struct OutputRequest {
  std::string JSON, SARIF, JUnit, Test;
  std::vector<std::string> Witnesses;
  std::string Page; ///< If NeedsPages is set, empty means a default name.
  /// Results must have their HTML pages, and violations all their steps.
  bool NeedsPages = false, NeedsSteps = false;
  /// For a library, print a line for each function, and each warning in full.
  bool ListsFunctions = false, ListsWarnings = false;
  bool ListsLoops = false; ///< Print all loops, not just the suspicious ones.
  bool UsesCompetitionWords = false; ///< Print SV-COMP's `true` and `false`.
  /// The reports of another configuration say `unknown`. A proof does not replace them.
  bool HasOpenResult = false;
  TRANSVER_FIELDS(Test, NeedsPages, NeedsSteps)
};

/// The engine limits given on the command line.
struct RequestedLimits {
  /// The time limit (`--timelimit`) for all engines together.
  double Seconds = 0;
  /// The memory limit (`--memlimit`) of each engine, in bytes; 0 means the
  /// engine's default, which is no limit for most engines.
  uint64_t Memory = 0;
  WorkLimits Work;
  bool MallocMayFail = false;

  /// The limits of an engine that may run until \p Deadline.
  Limits until(Clock::time_point Deadline) const {
    return {Deadline, Memory, /*Stop=*/nullptr, /*Nice=*/0, Work};
  }
};

struct CheckRequest : Compilation, Specification, Strategy {
  std::optional<double> Seconds; ///< The time limit, which counts from Start.
  uint64_t Memory = 0;           ///< Bytes for each process; 0 means no limit.
  std::optional<unsigned> Jobs;
  std::vector<std::string> CorpusDirs;
  OutputRequest Output;

  // These concern only the user's own process, like the paths in Output.
  Clock::time_point Start = Clock::now();
  bool ChecksFunctions = false, IsStaged = false, UsesSlurm = false;
  bool RequiresCoverage = false, WritesBaseline = false;
  std::string ChangedSince, BaselineFile, WorkDir, WitnessToValidate;

  Compilation &source() { return *this; }
  const Compilation &source() const { return *this; }
  Specification &specification() { return *this; }
  const Specification &specification() const { return *this; }
  Strategy &strategy() { return *this; }
  const Strategy &strategy() const { return *this; }
  TRANSVER_FIELDS(source(), specification(), strategy(), Seconds, Memory, Jobs,
                  CorpusDirs, Output)

  /// The default time limits for a program or function, and for a library.
  static constexpr double ProgramSeconds = 60, LibrarySeconds = 300;
  RequestedLimits limits() const {
    return {Seconds.value_or(ProgramSeconds), Memory, Work,
            MallocMayFail.value_or(false)};
  }
  Clock::time_point deadline(double DefaultSeconds = ProgramSeconds) const {
    return Start + std::chrono::milliseconds(
                       int64_t(1000 * Seconds.value_or(DefaultSeconds)));
  }
  /// Returns Jobs, or else the number of cores.
  unsigned jobs() const;

  /// Returns the options' part of a cache key. It omits the resources and the
  /// outputs, and the contents of namedFiles().
  std::string key() const;
  /// Returns the existing paths that the specification or the hints name.
  std::vector<std::string> namedFiles() const;
};

/// For the commands that read the program more than once. Reports an error and returns
/// false if an input is a stream, which would be empty the second time.
bool checkNoStreams(const CheckRequest &Request);

} // namespace transver

#endif
