//===- Library.h - Effects and traits of external functions -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Classifies functions that have no definition in the translation unit by their
// names. The effect of a function describes how a call changes the state that
// the program can observe. Its traits are further facts, such as that it ends
// the program or starts a thread. automata/library.txt holds the table and
// defines each class; the option `library=FILE` extends it.
//
// Queries accept the variants of a name that headers and the compiler use, such
// as `__builtin_memcpy`, `__memcpy_chk` and `__isoc99_scanf`.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_LIBRARY_H
#define TRANSVER_SUPPORT_LIBRARY_H

#include "shared/LibraryTable.h"
#include "clang/AST/Decl.h"
#include "llvm/ADT/ArrayRef.h"
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// A syntax error in a library file.
struct LibraryError {
  unsigned Begin = 0, End = 0; ///< Byte offsets in the file.
  std::string Message;         ///< Empty if there is no error.
};

/// Adds the entries of a library file to the process-wide table.
LibraryError addLibrary(llvm::StringRef Text);

/// Returns the effect of the external function \p F. An unlisted function is
/// External::Stateful, or External::NoReturn if it is declared noreturn.
External externalOf(const clang::FunctionDecl &F);

/// Returns true if the table lists an effect for \p Name.
bool isKnown(llvm::StringRef Name);
/// Returns true if the table lists an effect or a trait of Traits.def for \p
/// Name. The traits from Trait::Stateless on do not count.
bool isNamed(llvm::StringRef Name);
/// Returns true if a file passed to addLibrary() mentions \p Name.
bool isUserSpecified(llvm::StringRef Name);

/// Returns the trait that an automaton pattern names: SIZED_BY_1 stands for
/// `sized-by-1`. Single-word traits have no pattern name, because it could
/// collide with a function of the program.
std::optional<Trait> traitNamed(llvm::StringRef Spelled);
/// Returns the zero-based index of the argument that \p F frees, or -1.
int freedArgument(const clang::FunctionDecl &F);

bool has(const clang::FunctionDecl &F, Trait T);

/// Returns true if \p Name reads input according to a scanf() format.
bool scansInput(llvm::StringRef Name);

/// Returns true if code outside the library models refers to an external
/// function with trait \p T.
bool namesAny(clang::ASTContext &Unit, Trait T);

/// Returns true if \p F is an undefined assume or assert function of a
/// verifier, such as `__CPROVER_assume`.
bool isVerifierIntrinsic(const clang::FunctionDecl &F);

/// Whether \p D has an assembler label that verifiers would have to understand.
/// The labels with which glibc selects a variant of a function, such as
/// `__isoc99_scanf` or `open64`, do not count. They are also recognized by name
/// because preprocessed input may lack the line markers of system headers.
bool hasSignificantAsmLabel(const clang::Decl &D);

/// Returns true if \p F is a system function without a model that may access or
/// allocate memory through an argument in a way that the table does not
/// describe.
bool hasUnknownMemoryEffects(const clang::FunctionDecl &F);

/// Returns the functions that end the program, normally or abnormally.
llvm::ArrayRef<std::string> programEnds();
inline bool isProgramEnd(llvm::StringRef Name) {
  return has(Name, Trait::Exits) || has(Name, Trait::Aborts);
}

} // namespace transver

#endif
