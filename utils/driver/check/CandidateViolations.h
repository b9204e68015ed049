//===- CandidateViolations.h - Confirming candidate violations --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_CHECK_CANDIDATEVIOLATIONS_H
#define TRANSVER_DRIVER_CHECK_CANDIDATEVIOLATIONS_H

#include "driver/check/Modular.h"
#include <map>
#include <mutex>

namespace transver {

/// Returns the C source of a regression test that triggers the violation in \p
/// A. \p Path is where the test will be stored.
std::string testOf(const CheckedFunction &A, llvm::StringRef Path);

/// Confirms the candidate violations that the `preconditions` engine reports.
/// Each comes with a main function that should trigger it, which this class
/// compiles with sanitizers and runs in the sandbox. Each translation unit is
/// compiled once. Thread-safe.
class ExampleRunner {
public:
  /// The directory \p Dir and \p Options must outlive this object.
  ExampleRunner(llvm::StringRef Dir, const ProverOptions &Options)
      : Dir(Dir), Options(Options) {}
  /// Runs the test program that the engine generated for the candidate
  /// violation \p Suspect of the function \p A. Returns true if a sanitizer
  /// reports a fault at the predicted locations. The result is cached under \p
  /// Key.
  bool confirms(const CheckedFunction &A, const llvm::json::Object &Suspect,
                llvm::StringRef Key);

private:
  std::string objectOf(const ListedUnit &U);
  /// Returns nothing if the test could not be built or did not finish.
  std::optional<bool> fails(const CheckedFunction &A,
                            const llvm::json::Object &Suspect,
                            const std::string &Own);

  const std::string Dir;
  const ProverOptions &Options;
  std::mutex Lock;
  std::map<const ListedUnit *, std::string> Objects;
};

} // namespace transver

#endif
