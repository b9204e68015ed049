//===- CandidateViolations.h - Confirming candidate violations --*- C++ -*-===//

#ifndef TRANSVER_DRIVER_PROJECT_CANDIDATEVIOLATIONS_H
#define TRANSVER_DRIVER_PROJECT_CANDIDATEVIOLATIONS_H

#include "driver/project/Modular.h"
#include <map>
#include <mutex>

namespace transver {

/// Returns a regression test for the violation of \p A, to be stored at \p
/// Path.
std::string testOf(const FunctionAnswer &A, llvm::StringRef Path);

/// Compiles the examples of the `preconditions` engine with sanitizers and runs
/// them in the sandbox. Each unit is compiled once. Thread-safe.
class ExampleRunner {
public:
  /// The directory \p Dir must outlive this object. \p SaveDir is the cache
  /// directory, or empty.
  ExampleRunner(llvm::StringRef Dir, llvm::StringRef SaveDir)
      : Dir(Dir), SaveDir(SaveDir) {}
  /// Returns true if the example of \p Suspect triggers a sanitizer at the
  /// predicted locations. The result is cached under \p Key.
  bool confirms(const FunctionAnswer &A, const llvm::json::Object &Suspect,
                llvm::StringRef Key);

private:
  std::string objectOf(const ListedUnit &U);
  bool fails(const FunctionAnswer &A, const llvm::json::Object &Suspect,
             const std::string &Own);

  const std::string Dir, SaveDir;
  std::mutex Lock;
  std::map<const ListedUnit *, std::string> Objects;
};

} // namespace transver

#endif
