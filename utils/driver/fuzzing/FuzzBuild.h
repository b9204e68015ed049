//===- FuzzBuild.h - Building a library for fuzzing -------------*- C++ -*-===//
//
// The library is compiled once, with sanitizers, coverage and loop counters. Both the fuzzer
// and the reproducers link these objects. They are not optimized, because the
// optimizer deletes invalid reads, leaks and infinite loops.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_FUZZBUILD_H
#define TRANSVER_DRIVER_FUZZING_FUZZBUILD_H

#include "driver/fuzzing/Library.h"
#include "driver/support/Process.h"

namespace transver {

class FuzzBuild {
public:
  /// \p Automata are the plugin options for the properties to weave in. \p L
  /// and \p Dir must outlive this object. Compilers are ended at \p Deadline.
  FuzzBuild(Library &L, const TemporaryDirectory &Dir,
            std::vector<std::string> Automata, std::string Checks,
            unsigned Jobs, Clock::time_point Deadline);

  /// Builds fuzzer(). Removes from the harness the steps that do not compile or
  /// link.
  llvm::Error buildFuzzer();
  /// Builds reproducer() from \p Source. With \p ReportsHangs, it aborts
  /// in an infinite loop or recursion.
  llvm::Error buildReproducer(llvm::StringRef Source, bool ReportsHangs);
  /// Runs \p Command in the sandbox, and returns what it printed. Thread-safe
  /// for different \p LogName.
  std::pair<ProcessStatus, std::string>
  run(llvm::ArrayRef<std::string> Command,
      llvm::ArrayRef<std::string> Environment, const Limits &Within,
      llvm::StringRef LogName) const;

  Clock::time_point deadline() const { return Deadline; }
  std::string fuzzer() const { return Dir.file("fuzzer"); }
  std::string reproducer() const { return Dir.file("reproducer"); }
  std::string harnessSource() const { return Dir.file("harness.c"); }
  /// The sandbox may write to "corpus", "candidates" and "state".
  std::string writable(llvm::StringRef Name) const {
    return Dir.file("out/" + Name.str());
  }

private:
  /// Runs Clang to produce \p Output. Returns its diagnostics as an error.
  llvm::Error runCompiler(std::vector<std::string> Flags,
                          const std::string &Output,
                          llvm::ArrayRef<std::string> PluginOptions = {}) const;
  llvm::Error compileUnits();
  llvm::Error compileHarness();
  llvm::Error linkFuzzer() const;
  std::vector<std::string> instrumentationFlags() const;
  std::vector<std::string> linkFlags() const;

  Library &L;
  const TemporaryDirectory &Dir;
  const std::vector<std::string> Automata;
  const std::string Checks; ///< A result of undefinedChecks().
  const unsigned Jobs;
  const Clock::time_point Deadline;
  std::vector<std::string> Objects;
  bool HasUndefinedSymbols = false;
};

} // namespace transver

#endif
