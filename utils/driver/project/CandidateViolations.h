//===- CandidateViolations.h - Runs that confirm what the engine `preconditions` suspects -*- C++ -*-===//

#ifndef TRANSVER_DRIVER_PROJECT_CANDIDATEVIOLATIONS_H
#define TRANSVER_DRIVER_PROJECT_CANDIDATEVIOLATIONS_H

#include "driver/project/Modular.h"
#include <map>
#include <mutex>

namespace transver {

/// The test for the violation of A, as it has to be in the file Path.
std::string testOf(const FunctionAnswer &A, llvm::StringRef Path);

/// Compiles examples with the units that they come to, each of these once, and runs them in
/// the sandbox. Several threads may ask.
class ExampleRunner {
public:
  /// Folder is there as long as this; Kept may be empty.
  ExampleRunner(llvm::StringRef Folder, llvm::StringRef Kept)
      : Folder(Folder), Kept(Kept) {}
  /// Whether a sanitizer finds fault with the example of Suspect at its places. The answer is
  /// kept for Key.
  bool confirms(const FunctionAnswer &A, const llvm::json::Object &Suspect,
                llvm::StringRef Key);

private:
  std::string objectOf(const ListedUnit &U);
  bool fails(const FunctionAnswer &A, const llvm::json::Object &Suspect,
             const std::string &Own);

  const std::string Folder, Kept;
  std::mutex Lock;
  std::map<const ListedUnit *, std::string> Objects;
};

} // namespace transver

#endif
