//===- Models.h - What a program needs of the world -------------*- C++ -*-===//
//
// The C library and the system are C, too: files whose functions
// say what the real ones may do. Of these a program gets what it reaches, as
// further units: a function that it calls and nobody defines, what that one
// calls, and the types that they name.
//
// The program comes first in everything: what it defines is left out here, and
// a type that it has is that type, even if it looks otherwise (a preprocessed
// input may come from another version of the library).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LINK_MODELS_H
#define TRANSVER_LINK_MODELS_H

#include "link/UnitText.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringMap.h"
#include <memory>
#include <string>
#include <vector>

namespace transver {

class World {
public:
  /// Makes the unit of a file; null if it does not compile with the program's
  /// flags.
  using Reader = std::function<std::unique_ptr<UnitText>(llvm::StringRef Path)>;

  /// Without: names whose bodies there are not used.
  /// OnlyOwn: the library is there, and has bodies for all but the world's helpers.
  World(std::string Folder, llvm::ArrayRef<llvm::StringRef> Without,
        bool OnlyOwn, Reader Read);

  /// False, and why, if the folder is no world.
  bool open(std::string &Error);
  /// Adds a file of the user's own models, which come before all others; false
  /// if it does not compile.
  bool addModels(llvm::StringRef Path);

  /// Whether the world may have a body for a function or variable.
  bool mayHave(llvm::StringRef Name) const {
    return FileOf.count(Name) && !LeftOut.count(Name);
  }

  /// Program and behind it what it needs, and what AlsoNeeded names, as units for
  /// mergeUnits().
  std::vector<UnitText> join(const UnitText &Program,
                             llvm::ArrayRef<llvm::StringRef> AlsoNeeded = {});

  /// Leaves out the definition that stands there, which does not fit to the
  /// program's declarations; false if there is none.
  bool leaveOut(llvm::StringRef File, unsigned Line);

  /// The names with a body in what was joined last.
  const std::vector<std::string> &joined() const { return Joined; }
  /// The names that were needed then, and have a body nowhere.
  const std::vector<std::string> &missing() const { return Missing; }

private:
  struct File {
    std::string Path;
    std::unique_ptr<UnitText> Unit; ///< null: it cannot be used
    llvm::StringMap<std::vector<unsigned>> Defining, Declaring;
    std::vector<std::vector<unsigned>> Introducing; ///< by entity
    std::vector<bool> Kept;                         ///< declarations
  };
  File *load(llvm::StringRef Path);
  static void index(File &F);
  void need(llvm::StringRef Name, File *From);
  void keep(File &F, unsigned Declaration);
  static void leaveUnreached(const File &F, UnitText &Unit);
  UnitText select(const File &F, const UnitText &Program) const;

  std::string Folder;
  bool OnlyOwn;
  Reader Read;
  llvm::StringMap<std::string> FileOf; ///< by name
  std::vector<std::unique_ptr<File>> Files;
  llvm::StringSet<> LeftOut;
  // While something is joined:
  File Whole;           ///< the program, without its text
  bool IsPruned = false; ///< of the program, too, only what is reached stays
  std::vector<std::pair<File *, unsigned>> Work;
  std::vector<std::string> Joined, Missing;
};

} // namespace transver

#endif
