//===- FuzzBuild.h - Building a project for fuzzing -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Each unit is compiled once, with sanitizers, coverage and loop counters, and is
// kept in the cache. Both the fuzzer and the reproducers link these objects. They
// are not optimized, because the optimizer deletes invalid reads, leaks and
// infinite loops, and takes several times as long.
//
// The fuzzer holds all programs and fuzz targets, with their clashing symbols
// renamed. A reproducer holds only one, unchanged.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_FUZZBUILD_H
#define TRANSVER_DRIVER_FUZZING_FUZZBUILD_H

#include "driver/fuzzing/Candidate.h"
#include "driver/fuzzing/CodeUnderTest.h"
#include "driver/project/Change.h"
#include "driver/replay/Replay.h"
#include "driver/support/CompileCache.h"

namespace transver {

class FuzzBuild {
public:
  /// The optional checks of the sanitizers, as results of libraryChecks().
  struct CheckSet {
    std::string Everywhere;
    /// Further checks for both versions of the files that Reviewed changes, except
    /// for the functions in Unchanged.
    std::string InChange;
    const Change *Reviewed = nullptr;
    std::set<std::string> Unchanged;
  };

  /// \p Automata are the plugin options for the properties to weave in. \p L
  /// and \p Dir must outlive this object. Compilers are ended at \p Deadline.
  FuzzBuild(Library &L, const TemporaryDirectory &Dir,
            std::vector<std::string> Automata, CheckSet Checks, unsigned Jobs,
            Clock::time_point Deadline);

  /// Builds fuzzer(). Removes from the harness the steps that do not compile or
  /// link, and from the library the flags that do not work.
  llvm::Error buildFuzzer();
  /// Describes the units and entry points that buildFuzzer() had to leave out.
  std::vector<std::string> Omissions;

  /// Returns true if \p File, as the debug information spells it, is the project's.
  bool hasSource(llvm::StringRef File) const;
  /// Returns a symbol in the units of \p Frames that two libraries define, or nothing.
  /// All libraries are linked together, so it may be bound to the wrong one.
  std::string findAmbiguousSymbol(llvm::ArrayRef<SourceLine> Frames) const;

  /// A version of the code that a reproducer runs. By default, the fuzzer's.
  struct Variant {
    Change *BaseOf = nullptr; ///< If set, the base commit of this change.
    /// If not empty, the units with this file get the project's own flags.
    std::string PlainFile;
  };
  /// Builds reproducer() for \p Candidate. With \p ReportsHangs, it aborts in an
  /// infinite loop or recursion.
  llvm::Error buildReproducer(const FaultCandidate &Candidate,
                              bool ReportsHangs, const Variant &Code);
  /// Runs \p Command in the sandbox, and returns what it printed. Thread-safe
  /// for different \p LogName. Only fuzzer() sees more than reproducer().
  std::pair<ProcessStatus, std::string>
  run(llvm::ArrayRef<std::string> Command,
      llvm::ArrayRef<std::string> Environment, const Limits &Within,
      llvm::StringRef LogName) const;

  Clock::time_point deadline() const { return Deadline; }
  std::string fuzzer() const { return Dir.file("fuzzer"); }
  std::string reproducer() const { return Dir.file("replay/reproducer"); }
  /// The sandbox may write to "corpus", "candidates" and "state".
  std::string writable(llvm::StringRef Name) const {
    return Dir.file("out/" + Name.str());
  }

private:
  enum class Caching { No, Yes };
  CompilerResult
  runCompiler(std::vector<std::string> Flags, const std::string &Output,
              Caching Cache,
              llvm::ArrayRef<std::string> PluginOptions = {}) const;
  bool isChanged(size_t Unit) const;
  std::string ignoreList() const { return Dir.file("unchanged.txt"); }
  std::error_code writeIgnoreList() const;
  CompilerResult compileUnit(const Compilation &Source, bool IsChanged,
                             const std::string &Output) const;
  /// Compiles a fuzz target that the build leaves out, and that therefore has the
  /// library's macros. If one of these hides a declaration that the target needs,
  /// undefines it in the unit's flags.
  CompilerResult compileUnbuiltTarget(size_t Unit);
  std::string objectOf(size_t Unit) const;
  /// Returns false if our flags break a unit of the library or of a program.
  bool compileUnits();
  void removeEntryPoint(std::string Name, const std::string &Reason);
  void addHelpers();
  void separateEntryPoints();
  llvm::Error compileHarness();
  CompilerResult linkFuzzer();
  void removeUnlinkableSteps(const llvm::StringSet<> &Undefined);
  llvm::Error errorOf(const CompilerResult &Result) const;
  std::vector<std::string> objectsOf(llvm::ArrayRef<size_t> Units,
                                     const Variant &Code) const;
  std::vector<std::string> instrumentationFlags() const;
  std::vector<std::string> linkFlags() const;

  Library &L;
  const TemporaryDirectory &Dir;
  const std::vector<std::string> Automata;
  const CheckSet Checks;
  const unsigned Jobs;
  const Clock::time_point Deadline;
  std::vector<CompilerResult> Compiled; ///< For each unit.
  bool HasUndefinedSymbols = false;
};

/// Returns the text of the first error in a compiler's \p Log.
inline std::string firstErrorIn(llvm::StringRef Log) {
  return Log.split("error: ").second.split('\n').first.str();
}

/// Returns the flags that extend the check of indices to a struct's last array.
std::vector<std::string> strictArrayFlags(const Library &L);

} // namespace transver

#endif
