//===- Models.h - Selection of library models -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A library model is a C function that describes the possible behavior of a
// function of the C library or the operating system (utils/models). Like a
// linker that searches an archive, this class selects the models of the
// functions that the program uses but does not define, and transitively the
// functions, variables and types that those models use.
//
// The program takes precedence. Its definitions replace models, and its types
// replace the models' types of the same name even if they differ, since
// preprocessed input may come from another version of the library.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_MODELS_H
#define TRANSVER_PASSES_LINK_MODELS_H

#include "passes/link/UnitText.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringMap.h"
#include <memory>
#include <string>
#include <vector>

namespace transver {

class ModelLibrary {
public:
  /// Parses a model file. Returns null if it does not compile with the
  /// program's flags.
  using Reader = std::function<std::unique_ptr<UnitText>(llvm::StringRef Path)>;

  /// Uses the models in the directory \p Directory, except for those of the names
  /// in \p Excluded. If \p OnlyHelpers is true, the program will be linked with the
  /// real library, and only the `__model_` helpers are taken from the models.
  ModelLibrary(std::string Directory, llvm::ArrayRef<llvm::StringRef> Excluded,
               bool OnlyHelpers, Reader Read);

  /// Reads the index of the directory. Returns false and sets \p Error on
  /// failure.
  bool open(std::string &Error);
  /// Adds a file of user-provided models, which override the built-in ones.
  /// Returns false if it does not compile.
  bool addModels(llvm::StringRef Path);

  /// Whether there may be a model of the function or variable \p Name.
  bool mayHave(llvm::StringRef Name) const {
    return FileOf.count(Name) && !Disabled.count(Name);
  }

  /// Returns the declaration that defines the model of \p Name, or null.
  const UnitText::Declaration *find(llvm::StringRef Name);

  /// Returns the input for mergeUnits(): \p Program, followed by the models
  /// that it or the names in \p AlsoNeeded require.
  std::vector<UnitText> join(const UnitText &Program,
                             llvm::ArrayRef<llvm::StringRef> AlsoNeeded = {});

  /// Disables the model defined at \p File and \p Line, because it conflicts
  /// with the program's declarations. Returns false if there is none.
  bool disableModelAt(llvm::StringRef File, unsigned Line);

  /// The sorted names for which the last join() selected a model.
  const std::vector<std::string> &joined() const { return Joined; }
  /// The sorted names that the last join() found no definition for.
  const std::vector<std::string> &missing() const { return Missing; }

private:
  struct File {
    std::string Path;
    std::unique_ptr<UnitText> Unit; ///< Null if the file does not compile.
    llvm::StringMap<std::vector<unsigned>> Defining, Declaring;
    /// For each unit-private name (UnitText::Entity), the indices of the
    /// declarations that declare it.
    std::vector<std::vector<unsigned>> Introducing;
    /// Whether each declaration is selected.
    std::vector<bool> Kept;
  };
  File *load(llvm::StringRef Path);
  File *loadModelOf(llvm::StringRef Name);
  static void index(File &F);
  void require(llvm::StringRef Name, File *From);
  void keep(File &F, unsigned Declaration);
  static void dropUnselected(const File &F, UnitText &Unit);
  UnitText select(const File &F, const UnitText &Program) const;

  std::string Directory;
  bool OnlyHelpers;
  Reader Read;
  /// Maps a name to the file of its model.
  llvm::StringMap<std::string> FileOf;
  std::vector<std::unique_ptr<File>> Files;
  llvm::StringSet<> Disabled;
  // The state of the current join().
  /// The declarations of the user's program, without its source text.
  File Whole;
  /// Whether unreachable parts of the program are dropped.
  bool IsPruned = false;
  std::vector<std::pair<File *, unsigned>> Work;
  std::vector<std::string> Joined, Missing;
};

} // namespace transver

#endif
