//===- Change.h - What a pull request or a commit changes -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A change is the difference between a base commit and either the work tree or
// git's index. A version that is not in the work tree becomes a snapshot: its
// sources are copied to a temporary directory, and everything else (generated
// headers, the build, submodules) is linked there.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROJECT_CHANGE_H
#define TRANSVER_DRIVER_PROJECT_CHANGE_H

#include "driver/support/Request.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"
#include <map>
#include <set>

namespace transver {

/// An inclusive range of lines.
struct Lines {
  unsigned First = 0, Last = 0;
  bool meets(const Lines &Other) const {
    return First <= Other.Last && Other.First <= Last;
  }
};

/// The contents of a patch. Paths are relative to the work tree.
struct Patch {
  /// The new lines of each file. A deletion counts for the two lines around it.
  std::map<std::string, std::vector<Lines>> Files;
  llvm::StringMap<std::string> OldNames; ///< Of renamed files.
  /// How much more often each line, without its blanks, is added than removed.
  llvm::StringMap<int> AddedLines;
  /// The same for each `NAME` and `NAME=VALUE` in the files that describe the build.
  std::map<std::string, int> AddedMacros;

  /// Returns \p Flags without the macros that the patch adds to the build, and with
  /// the old values of those that it changes.
  std::vector<std::string> oldFlags(llvm::ArrayRef<std::string> Flags) const;
};

/// Parses the output of `git diff --unified=0 --no-prefix`.
/// \p Statuses is the output of `git diff -z --name-status` for the same change.
Patch parseDiff(llvm::StringRef Diff, llvm::StringRef Statuses);

/// Applies \p Move to the file of \p Source and to the paths of its headers.
Compilation relocate(Compilation Source,
                     llvm::function_ref<std::string(llvm::StringRef)> Move);

class Change {
public:
  /// Compares the work tree that contains \p Dir with the merge base of
  /// \p Commit and HEAD. If \p Commit is empty, compares the index with HEAD.
  /// Returns false after reporting an error.
  bool read(llvm::StringRef Dir, llvm::StringRef Commit);

  /// Returns the hash of the commit \p Name in the repository that contains \p Dir, or
  /// an empty string.
  static std::string findCommit(llvm::StringRef Dir, const std::string &Name);

  /// Returns true if one of \p Files is changed or new.
  bool touches(llvm::ArrayRef<std::string> Files) const;
  /// Returns true if \p Source seems to have had other macros in the base commit.
  bool changesFlagsOf(const Compilation &Source) const {
    return Diff.oldFlags(Source.ClangFlags) != Source.ClangFlags;
  }
  /// Returns the changed lines of \p File, including those that use a changed macro.
  llvm::ArrayRef<Lines> linesOf(llvm::StringRef File) const;

  /// Returns how much more often the text \p Line is added than removed, in all files.
  int timesAdded(llvm::StringRef Line) const;
  /// Returns the names that the change compares with null less often than before.
  llvm::StringSet<> lostNullTests() const;
  /// Returns true if \p File is not a C source in git, such as a generator's input or
  /// output. Its old version is not compiled.
  bool isGenerated(llvm::StringRef File) const;

  /// Returns \p Source as it was in the base commit, or nothing if its file is new.
  /// Not thread-safe, since the first call makes the snapshot.
  std::optional<Compilation> inBase(const Compilation &Source);
  /// Replaces the paths of the new version in \p Text by those in \p Dir.
  std::string movePaths(llvm::StringRef Text, llvm::StringRef Dir) const;
  std::string baseDir() const { return Temporary.file("base"); }

  std::string Base;   ///< The name of the commit.
  std::string Root;   ///< The work tree.
  std::string NewDir; ///< Root, or a snapshot of the index if that differs.
  std::set<std::string> Sources; ///< Those in the index, relative to Root.
  std::map<std::string, std::vector<Lines>> Changed; ///< By canonical path.
  std::vector<std::string>
      Deleted; ///< C files, by the path that they would have.

private:
  bool git(std::vector<std::string> Arguments,
           llvm::ArrayRef<std::string> Environment = {});
  /// Runs git, and returns the source files among the paths that it prints.
  std::set<std::string>
  listSources(std::vector<std::string> Arguments,
              llvm::ArrayRef<std::string> Environment = {});
  bool makeSnapshot(const std::string &Dir,
                    llvm::ArrayRef<std::string> Environment);
  void addMacroUses();
  bool makeBase();
  void linkRest(const std::string &Snapshot, const std::string &Subdir) const;

  TemporaryDirectory Temporary;
  std::string Output; ///< Of the latest git command.
  std::string BaseCommit;
  Patch Diff;
  std::optional<bool> HasBase;
};

} // namespace transver

#endif
