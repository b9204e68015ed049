//===- LibraryTable.h - The description of the C library --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// automata/library.txt classifies external functions by name. Each entry is a
// line `CLASS: NAME...`, continued on indented lines. A class is either an
// effect, of which a function has one, or a trait, of which it has any number.
// Every part of TransVer asks this table what a library function does, and
// assumes any effect where it has no answer.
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
  /// Returns the traits that list \p Name itself, not a pattern that matches it.
  llvm::ArrayRef<Trait> getTraits(llvm::StringRef Name) const;
  bool has(llvm::StringRef Name, Trait T) const;

  /// Returns the functions and patterns of a class in file order. add()
  /// invalidates the result.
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
  /// The entries of each trait that contain `*`, separated by spaces.
  std::vector<std::string> Patterns;
  llvm::StringSet<> UserSpecified;
};

/// The contents of automata/library.txt.
extern const char EmbeddedLibrary[];

/// Returns the table of this process, which starts as the built-in file.
LibraryTable &libraryTable();

/// The prefix of scanf functions specialized to one format
/// (passes/link/ScanfCalls.h). The original name and a number follow it.
constexpr char ByFormat[] = "__model_by_format_";

/// Returns the name under which the table lists \p Name. Removes the
/// decorations that headers and the compiler add (`__builtin___memcpy_chk`,
/// `__isoc99_scanf`) and those of the library models (`__model_real_strtod`).
llvm::StringRef withoutBuiltin(llvm::StringRef Name);

/// These accept a decorated name.
bool has(llvm::StringRef Name, External E);
bool has(llvm::StringRef Name, Trait T);
/// Like has(), but a decorated variant, whose arguments may differ, does not count.
inline bool hasExactly(llvm::StringRef Name, Trait T) {
  return libraryTable().has(Name, T);
}

inline bool isInTable(llvm::StringRef Name) {
  Name = withoutBuiltin(Name);
  return libraryTable().getEffect(Name) ||
         !libraryTable().getTraits(Name).empty();
}

template <typename Class> llvm::ArrayRef<std::string> functionsOf(Class C) {
  return libraryTable().getFunctions(C);
}

} // namespace transver

#endif
