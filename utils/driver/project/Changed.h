//===- Changed.h - What changed since a commit ------------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_PROJECT_CHANGED_H
#define TRANSVER_DRIVER_PROJECT_CHANGED_H

#include "driver/support/Arguments.h"
#include "driver/support/Process.h"
#include "llvm/ADT/STLExtras.h"
#include <map>
#include <string>
#include <vector>

namespace transver {

/// Lines from the first to the last.
struct Lines {
  unsigned First = 0, Last = 0;
  bool meets(const Lines &Other) const {
    return First <= Other.Last && Other.First <= Last;
  }
};

/// The lines of files, by their absolute paths, that are other ones than in a commit.
using Changes = std::map<std::string, std::vector<Lines>>;

/// Asks git in the folder of File; false after an error, which has been reported.
bool changedSince(llvm::StringRef Commit, llvm::StringRef File, Changes &Into);

struct CheckedFunction;

/// Leaves out of All what has not changed. What stands in no function is around all
/// of them.
void keepChanged(std::vector<CheckedFunction> &All, const Changes &Changed);

/// Leaves in All the functions that HaveChanged, and those that can come to one of
/// them in another unit. The latter are known by the names that stand in their text.
void keepWithCallers(
    std::vector<CheckedFunction> &All,
    llvm::function_ref<bool(const CheckedFunction &)> HaveChanged);

/// The texts of files, each read once.
class SourceLines {
public:
  /// Empty if there are none such.
  std::string of(const std::string &File, Lines Part);

private:
  std::map<std::string, std::vector<std::string>> Files;
};

/// Runs git in Folder; false if it fails. Said is what it prints.
bool runGit(llvm::StringRef Folder, const TemporaryFolder &Temporary,
            std::vector<std::string> Words, std::string &Output,
            llvm::ArrayRef<std::string> Environment = {});

/// The real path of a file; Path itself if there is none.
std::string realPath(llvm::StringRef Path);

} // namespace transver

#endif
