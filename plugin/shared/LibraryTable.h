//===- LibraryTable.h - Parser of automata/library.txt ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// automata/library.txt classifies external functions by name. Each entry is a
// line `CLASS: NAME...`, continued on indented lines. A class is either an
// effect, of which a function has one, or a trait, of which it has any number.
// The plugin and the driver both read the file through this table.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_LIBRARYTABLE_H
#define TRANSVER_SHARED_LIBRARYTABLE_H

#include "shared/Traits.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/ADT/StringSet.h"
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// The effects and traits of external functions. Names are matched exactly.
class LibraryTable {
public:
  /// A syntax error in a library file.
  struct Error {
    llvm::StringRef Token; ///< The offending part of the parsed file.
    std::string Message;
    bool IsUnknownClass = false;
  };

  /// Parses the built-in file, which must be valid and outlive the table. A
  /// class that Traits.def does not list defines a new trait for automata.
  explicit LibraryTable(llvm::StringRef Builtin);

  /// Adds the entries of a user's file, up to the first error. An effect
  /// replaces the function's earlier effect; traits accumulate.
  std::optional<Error> add(llvm::StringRef File) {
    return parse(File, /*IsBuiltin=*/false);
  }

  std::optional<External> getEffect(llvm::StringRef Name) const;
  llvm::ArrayRef<Trait> getTraits(llvm::StringRef Name) const;

  /// Returns the functions of a class in file order. add() invalidates the
  /// result.
  llvm::ArrayRef<std::string> getFunctions(External E) const {
    return ByEffect[unsigned(E)];
  }
  llvm::ArrayRef<std::string> getFunctions(Trait T) const {
    return ByTrait[unsigned(T)];
  }

  /// Returns the keyword of each trait, indexed by Trait. The traits that only
  /// automata use follow those of Traits.def.
  llvm::ArrayRef<llvm::StringRef> getTraitKeywords() const { return Keywords; }

  /// Returns true if a file passed to add() mentions \p Name.
  bool isUserSpecified(llvm::StringRef Name) const {
    return UserSpecified.count(Name);
  }

private:
  std::optional<Error> parse(llvm::StringRef File, bool IsBuiltin);
  void setEffect(llvm::StringRef Name, External E);
  void addTrait(llvm::StringRef Name, Trait T);

  std::vector<llvm::StringRef> Keywords;
  llvm::StringMap<External> Effects;
  llvm::StringMap<llvm::SmallVector<Trait, 4>> Traits;
  std::vector<std::vector<std::string>> ByEffect, ByTrait;
  llvm::StringSet<> UserSpecified;
};

} // namespace transver

#endif
