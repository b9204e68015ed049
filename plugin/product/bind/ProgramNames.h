//===- ProgramNames.h - The names that a program defines --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Linking and reducing yield preprocessed text, which has no macros and may
// lack unused declarations. The definitions that automata may refer to are
// therefore copied from each original translation unit, as text that is
// independent of its AST.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_BIND_PROGRAMNAMES_H
#define TRANSVER_PRODUCT_BIND_PROGRAMNAMES_H

#include "clang/AST/ASTConsumer.h"
#include "clang/Lex/Preprocessor.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// The names of one or more translation units.
struct ProgramNames {
  /// The meaning of a macro, enumerator or typedef name.
  struct Definition {
    /// For a macro, what follows its name in `#define`. For an enumerator, its
    /// value. For a typedef, the canonical type, or empty if that has no name.
    std::string Text;
    unsigned NumParameters = 0; ///< For a macro, not counting `...`.
    bool IsAmbiguous = false;   ///< The name has different definitions.
    bool IsUsed = false;        ///< For a macro, the program expands it.
    bool IsFallback = false;    ///< Set by addFallbacks().
  };
  using Definitions = llvm::StringMap<Definition>;

  Definitions Macros, Enumerators, Typedefs;
  Definitions EnumTags; ///< The integer type of each enumeration.
  /// The variables of all scopes, and the enumerators inside functions.
  llvm::StringSet<> Variables;
  /// The declared functions, and whether each is referenced.
  llvm::StringMap<bool> Functions;
  bool HasUnits = false; ///< addUnit() has been called.

  /// Adds the names of a unit that has been parsed to its end.
  void addUnit(const clang::Preprocessor &PP, const clang::ASTContext &Context);

  /// Adds those names of \p Headers that have no meaning yet.
  void addFallbacks(const ProgramNames &Headers);

  /// Returns true if \p Name has any meaning.
  bool has(llvm::StringRef Name) const;
};

/// Returns a consumer that adds the unit that \p PP reads to \p Names.
std::unique_ptr<clang::ASTConsumer>
createNameCollector(const clang::Preprocessor &PP, ProgramNames &Names);

} // namespace transver

#endif
