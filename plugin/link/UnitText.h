//===- UnitText.h - A unit whose names are open -----------------*- C++ -*-===//
//
// The first half of merging: one unit as text in which each name that only this
// unit knows (a static function or variable, a typedef, a tag, an enumerator)
// can still get another spelling, and each declaration that another unit may
// have as well can still be left out. Both are marks in the text:
//
//   NAME \1 n NUMBER _     the word NAME stands for Uses[NUMBER]
//   \1 b NUMBER (          here begins Declarations[NUMBER]
//   \1 e NUMBER ;          here it ends
//   \1 p NUMBER (          here begins Parts[NUMBER]
//   \1 q NUMBER )          here it ends
//
// (The last character makes the printer leave the right space behind it.)
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LINK_UNITTEXT_H
#define TRANSVER_LINK_UNITTEXT_H

#include "source/Edits.h"
#include "source/TokenBuffer.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include "llvm/ADT/StringSet.h"
#include <string>
#include <vector>

namespace transver {

constexpr char Mark = '\1';
constexpr unsigned NoDeclaration = ~0u;

/// Variables, and the initialisers that they get.
using Initialisers = std::vector<std::pair<const clang::VarDecl *, Code>>;

/// Calls, by where the name of the function stands, and what they call instead.
using OtherCallees = std::vector<std::pair<clang::SourceLocation, std::string>>;

/// Expressions, and the functions that their values go through.
using PassedValues = std::vector<std::pair<const clang::Expr *, Code>>;

/// Tokens, and what stands in their place.
using Replacements = std::vector<std::pair<TokenRange, Code>>;

struct UnitText {
  /// What has a name at file scope that no other unit can mean.
  struct Entity {
    bool IsTag = false;
    std::string Name;
    /// Where it is defined; none for statics, and for tags that are not.
    unsigned Declaration = NoDeclaration;
    bool IsStatic = false;
    bool IsType = false; ///< a typedef
    bool IsDefined = false;
    /// It stands somewhere where it cannot be given another name.
    bool IsFixed = false;
    /// It means what an earlier unit calls so.
    bool IsOthers = false;
    std::string Called; ///< what it shall be called; empty: as it can be
  };
  /// A word of the text that is the name of an entity; or `__func__`, in a
  /// function that is one.
  struct Use {
    unsigned Entity;
    std::string Spelling;
    bool IsQuoted = false; ///< what replaces it is the name as a string
  };
  /// Types, prototypes and the like.
  struct Declaration {
    bool MayBeLeftOut = false; ///< if another unit says the same
    std::string Layout;        ///< sizes: the same text may mean another type
    std::vector<unsigned> Entities; ///< that are declared here
    /// Names with external linkage that are declared, defined, and anywhere
    /// within.
    std::vector<std::string> Declared, Defined, Named;
    std::vector<unsigned> Used;       ///< entities that are named within
    std::vector<unsigned> Introduced; ///< and those that are declared within
    bool IsGone = false;              ///< nobody needs it
    /// It is there whether or not something names it: a function that is not
    /// inline, a variable.
    bool IsRoot = false;
    /// Where it stands, as the line markers say.
    std::string File;
    unsigned FirstLine = 0, LastLine = 0;
  };

  /// What says of a function where its code is: the body of one that is only
  /// an alternative to the definition elsewhere (C11 6.7.4p7), the name that it
  /// has for the linker.
  struct Part {
    std::string Function;
    const char *Otherwise; ///< what stands there if the code is elsewhere
  };

  std::string File;
  std::string Text;
  /// Whether the unit is the program that an engine is to see as a whole.
  /// Verifiers' words (isVerifiersWord) get names of the world's then, and bodies:
  /// an engine knows its own, and takes them in its own way.
  bool IsWhole = false;
  /// It may change how floating-point numbers are rounded.
  bool RoundsOtherwise = false;
  /// What its main is called instead; empty: main.
  std::string RenamedMain;
  /// The function that is looked at alone: what it does not reach is left out. None:
  /// the unit is there as a whole.
  const clang::FunctionDecl *Alone = nullptr;
  /// Set before the unit is made, too.
  Initialisers Initialised;
  OtherCallees Recalled;
  PassedValues Passed;
  Replacements Rewritten;
  /// These functions, once each; they live as long as the unit's AST.
  std::vector<const clang::FunctionDecl *> Words;
  std::vector<Entity> Entities;
  std::vector<Use> Uses;
  std::vector<Declaration> Declarations;
  std::vector<Part> Parts;
  llvm::StringSet<> CodeElsewhere; ///< functions whose parts are replaced
  bool IsPartial = false;        ///< what is in no declaration is left out, too
  llvm::StringSet<> External;    ///< names that mean the same in all units
  llvm::StringSet<> Identifiers; ///< all there are
  /// Names of parameters: where a type of that name is known, the parser reads
  /// `int f(name)` and `int f(int (name))` otherwise.
  llvm::StringSet<> Parameters;
  std::vector<std::string> Undefinitions; ///< lines for the top of the output
};

/// Calls OnMark(kind, number) for each mark in Text and OnText for what is
/// between them.
void scanMarks(llvm::StringRef Text,
               llvm::function_ref<void(llvm::StringRef)> OnText,
               llvm::function_ref<void(char, unsigned)> OnMark);

/// Makes Unit of a unit without errors. Returns false after an error, which has
/// been reported.
bool openNames(clang::ASTContext &Context, const TokenBuffer &Tokens,
               UnitText &Unit);

} // namespace transver

#endif
