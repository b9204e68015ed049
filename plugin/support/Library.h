//===- Library.h - What functions outside the unit do -----------*- C++ -*-===//
//
// All that is known of functions without a body, by their names: what a call of
// one does to the state that a program can see, and which end the program, allocate,
// or make the order of calls unknown. The table is a text file, automata/library.txt,
// which says what each word means; a user's file adds to it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_LIBRARY_H
#define TRANSVER_SUPPORT_LIBRARY_H

#include "shared/Traits.h"
#include "clang/AST/Decl.h"
#include "llvm/ADT/ArrayRef.h"
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// A mistake in a file of the library: where, and what.
struct LibraryError {
  unsigned Begin = 0, End = 0; ///< offsets in the text
  std::string Message;         ///< empty: none
};

/// Adds the functions of Text to what is known, for the rest of the process.
LibraryError addLibrary(llvm::StringRef Text);

/// What F, which has no body in the unit, does.
External externalOf(const clang::FunctionDecl &F);

/// The functions of that effect, in the order of the table. (Names stay where
/// they are once all libraries have been added.)
llvm::ArrayRef<std::string> functionsOf(External E);
bool has(llvm::StringRef Name, External E);
/// Whether the table tells the effect of a function of that name.
bool isKnown(llvm::StringRef Name);
/// Whether the table says anything of a function of that name.
bool isNamed(llvm::StringRef Name);
/// Whether the user says something of it, by addLibrary().
bool isToldByUser(llvm::StringRef Name);

/// The trait that a pattern calls so: `sized-by-1` is SIZED_BY_1. (Those of one word have no
/// such name: a program's function may.)
std::optional<Trait> traitNamed(llvm::StringRef Word);
/// The argument that F frees, from 0; -1: none.
int freedArgument(const clang::FunctionDecl &F);

llvm::ArrayRef<std::string> functionsOf(Trait T);
bool has(const clang::FunctionDecl &F, Trait T);
bool has(llvm::StringRef Name, Trait T);

/// Whether the program itself names a function that has T.
bool namesAny(clang::ASTContext &Unit, Trait T);

/// Whether F, which has no body in the unit, is an assumption or an assertion as
/// verifiers' test programs say it.
bool isVerifiersWord(const clang::FunctionDecl &F);

/// The functions whose call is an end of the program.
llvm::ArrayRef<std::string> programEnds();
inline bool isProgramEnd(llvm::StringRef Name) {
  return has(Name, Trait::EndsProgram) || has(Name, Trait::Aborts);
}

} // namespace transver

#endif
