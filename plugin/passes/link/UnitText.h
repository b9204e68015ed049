//===- UnitText.h - Relocatable source of a translation unit ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// This is the first step of linking; Link.h is the second. A UnitText is the
// source-level analogue of an object file. Its private names (static functions
// and variables, typedefs, tags and enumerators) can still be changed, and its
// declarations can still be dropped. Marks embedded in the source play the role
// of relocations:
//
//   NAME \1 n NUMBER _     NAME is Uses[NUMBER]
//   NAME \1 m NUMBER _     NAME is Members[NUMBER]
//   \1 b NUMBER (          begins Declarations[NUMBER]
//   \1 e NUMBER ;          ends it
//   \1 p NUMBER (          begins Parts[NUMBER]
//   \1 q NUMBER )          ends it
//
// The last character of a mark makes the printer emit the right spacing after
// it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_UNITTEXT_H
#define TRANSVER_PASSES_LINK_UNITTEXT_H

#include "support/source/Edits.h"
#include "support/source/TokenBuffer.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/StringSet.h"
#include <string>
#include <vector>

namespace transver {

constexpr char Mark = '\1';
constexpr unsigned NoDeclaration = ~0u;

/// Variables and the initializers to add to them.
using Initializers = std::vector<std::pair<const clang::VarDecl *, Code>>;

/// Redirected calls: the location of the callee's name, and the new name.
using CallRedirects =
    std::vector<std::pair<clang::SourceLocation, std::string>>;

/// Expressions, each with an identity function to wrap around it.
using PassedValues = std::vector<std::pair<const clang::Expr *, Code>>;

/// Token ranges and their replacements.
using Replacements = std::vector<std::pair<TokenRange, Code>>;

struct UnitText {
  /// A file-scope name that is private to the unit.
  struct Entity {
    bool IsTag = false;
    std::string Name;
    /// The index of the defining declaration. Not set for static functions and
    /// variables, or for incomplete tags.
    unsigned Declaration = NoDeclaration;
    bool IsStatic = false;
    bool IsType = false; ///< Whether it is a typedef.
    bool IsDefined = false;
    /// The name occurs in a place where it cannot be changed.
    bool IsFixed = false;
    /// True if the name refers to a declaration in an earlier unit, or is
    /// unused. The linker then does not rename it.
    bool IsForeign = false;
    std::string NewName; ///< A required new name, or empty.
  };
  /// A token whose spelling may change during linking: either a unit-private
  /// name, or `__func__` inside a function with such a name.
  struct Use {
    unsigned Entity;
    std::string Spelling;
    /// The token is `__func__`, so it is replaced by a string literal.
    bool IsQuoted = false;
  };
  /// A token that names a member of a struct in a system header. Depending on
  /// feature-test macros, the C library hides a member behind underscores, as
  /// in `__tm_zone`.
  struct Member {
    std::string Key; ///< Identifies the member in all units.
    std::string Spelling;
  };
  /// An external declaration (C11 6.9).
  struct Declaration {
    /// True if the declaration can be dropped when another unit has an
    /// equivalent one.
    bool IsMergeable = false;
    /// True for the prototype of an unreferenced function in a system header.
    bool IsUnusedPrototype = false;
    /// Size and alignment, which distinguish structs with the same spelling.
    std::string Layout;
    /// The canonical type, if it defines a function or a variable that may change.
    std::string Type;
    /// The types and enumerators that the declaration introduces at top level.
    std::vector<unsigned> Entities;
    /// The names with external linkage that the declaration declares, defines
    /// and mentions.
    std::vector<std::string> Declared, Defined, Named;
    /// The unit-private names (indices into Entities) that it mentions.
    std::vector<unsigned> Used;
    /// The unit-private names declared anywhere inside it.
    std::vector<unsigned> Introduced;
    /// True if the declaration is unreachable and is omitted.
    bool IsDropped = false;
    /// True if the declaration is kept even if nothing refers to it, like the
    /// definition of a variable or non-inline function.
    bool IsRoot = false;
    /// The presumed location, according to the line markers.
    std::string File;
    unsigned FirstLine = 0, LastLine = 0;
  };

  /// Source that must be removed if a model defines the function: the body of
  /// an inline definition (C11 6.7.4p7), an inline overload, or an assembler
  /// label.
  struct Part {
    std::string Function;
    const char *Replacement; ///< The text that replaces the removed source.
  };

  std::string File;
  std::string Text;
  /// Whether the unit is the whole program. If so, verifier builtins such as
  /// `__CPROVER_assume` are renamed and defined, because each engine would
  /// otherwise give its own builtins a different meaning.
  bool IsWhole = false;
  /// The program may change the floating-point rounding mode.
  bool ChangesRounding = false;
  /// The new name of main, or empty to keep it.
  std::string RenamedMain;
  /// If not null, only this function and the code reachable from it are kept.
  const clang::FunctionDecl *EntryFunction = nullptr;
  /// The edits to apply to the source. The caller must set these, and the four
  /// fields above, before calling buildUnitText().
  Initializers AddedInitializers;
  CallRedirects Redirects;
  PassedValues Passed;
  Replacements Rewritten;
  /// The verifier builtins that were renamed. The pointers are valid only while
  /// the unit's AST exists.
  std::vector<const clang::FunctionDecl *> VerifierBuiltins;
  std::vector<Entity> Entities;
  std::vector<Use> Uses;
  std::vector<Member> Members; ///< Empty if IsWhole is set.
  std::vector<Declaration> Declarations;
  std::vector<Part> Parts;
  /// The functions that a model defines. Their inline bodies and assembler
  /// labels (Parts) are removed.
  llvm::StringSet<> Overridden;
  /// If true, tokens outside any declaration are dropped.
  bool IsPartial = false;
  llvm::StringSet<> External;    ///< The names with external linkage.
  llvm::StringSet<> Identifiers; ///< All identifiers in the unit.
  /// The names of parameters. A typedef of the same name from another unit
  /// would change how `int f(name)` and `int f(int (name))` are parsed.
  llvm::StringSet<> Parameters;
  /// The `#undef` lines to print at the top of the output.
  std::vector<std::string> Undefinitions;
};

/// Returns the token ranges of the unit's external declarations (C11 6.9).
std::vector<TokenRange> externalDeclarations(const clang::ASTContext &Context,
                                             const TokenBuffer &Tokens);

/// Calls \p OnMark with the kind and number of each mark in \p Text, and \p
/// OnText with the source between the marks.
void scanMarks(llvm::StringRef Text,
               llvm::function_ref<void(llvm::StringRef)> OnText,
               llvm::function_ref<void(char, unsigned)> OnMark);

/// Fills \p Unit from an AST that has no errors. Reports a diagnostic and
/// returns false if the source cannot be represented.
bool buildUnitText(clang::ASTContext &Context, const TokenBuffer &Tokens,
                   UnitText &Unit);

} // namespace transver

#endif
