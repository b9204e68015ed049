//===- Changed.h - What changed since a commit ------------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_CHECK_CHANGED_H
#define TRANSVER_DRIVER_CHECK_CHANGED_H

#include "driver/support/Paths.h"
#include "driver/support/Process.h"
#include "driver/support/Request.h"
#include "llvm/ADT/STLExtras.h"
#include <map>
#include <string>
#include <vector>

namespace transver {

/// An inclusive range of lines.
struct Lines {
  unsigned First = 0, Last = 0;
  bool meets(const Lines &Other) const {
    return First <= Other.Last && Other.First <= Last;
  }
};

/// The lines that differ from a commit, by absolute path.
using Changes = std::map<std::string, std::vector<Lines>>;

/// Stores in \p Into the lines that differ from \p Commit, by running `git
/// diff` in the repository that contains \p File. Returns false after reporting
/// an error.
bool changedSince(llvm::StringRef Commit, llvm::StringRef File, Changes &Into);

struct CheckedFunction;

/// Removes the functions that \p Changed does not affect. A change outside any
/// function affects the whole unit, or all units if it is in a header.
void keepChanged(std::vector<CheckedFunction> &All, const Changes &Changed);

/// Removes from \p All every function except those that satisfy \p HaveChanged
/// and their transitive callers in other translation units. A function counts
/// as a caller if its source text mentions the callee's name.
void keepWithCallers(
    std::vector<CheckedFunction> &All,
    llvm::function_ref<bool(const CheckedFunction &)> HaveChanged);

/// Runs git in \p Dir and captures its output. Returns false if it fails.
bool runGit(llvm::StringRef Dir, const TemporaryDirectory &Temporary,
            std::vector<std::string> PluginArgs, std::string &Output,
            llvm::ArrayRef<std::string> Environment = {});

} // namespace transver

#endif
