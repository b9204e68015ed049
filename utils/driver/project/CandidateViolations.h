//===- CandidateViolations.h - Confirming candidate violations --*- C++ -*-===//

#ifndef TRANSVER_DRIVER_PROJECT_CANDIDATEVIOLATIONS_H
#define TRANSVER_DRIVER_PROJECT_CANDIDATEVIOLATIONS_H

#include "driver/project/Modular.h"
#include <map>
#include <mutex>

namespace transver {

/// Returns the C source of a regression test that triggers the violation in \p
/// A. \p Path is where the test will be stored.
std::string testOf(const FunctionAnswer &A, llvm::StringRef Path);

/// Confirms the candidate violations that the `preconditions` engine reports.
/// Each comes with a main function that should trigger it, which this class
/// compiles with sanitizers and runs in the sandbox. Each translation unit is
/// compiled once. Thread-safe.
class ExampleRunner {
public:
  /// The directory \p Dir must outlive this object. \p SaveDir is the cache
  /// directory, or empty. No test is started after \p Deadline.
  ExampleRunner(llvm::StringRef Dir, llvm::StringRef SaveDir,
                Clock::time_point Deadline)
      : Dir(Dir), SaveDir(SaveDir), Deadline(Deadline) {}
  /// Runs the test program that the engine generated for the candidate
  /// violation \p Suspect of the function \p A. Returns true if a sanitizer
  /// reports a fault at the predicted locations. The result is cached under \p
  /// Key.
  bool confirms(const FunctionAnswer &A, const llvm::json::Object &Suspect,
                llvm::StringRef Key);

private:
  std::string objectOf(const ListedUnit &U);
  bool fails(const FunctionAnswer &A, const llvm::json::Object &Suspect,
             const std::string &Own);

  const std::string Dir, SaveDir;
  const Clock::time_point Deadline;
  std::mutex Lock;
  std::map<const ListedUnit *, std::string> Objects;
};

} // namespace transver

#endif
