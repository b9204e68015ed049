//===- Companion.h - The C library, for CBMC alone --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// CBMC lacks most of the C library, and a function without a body causes false
// alarms and hides violations. Linking the models into the program (Models.h)
// would cost its readable form. So the program is woven as if for the real
// library, and ends by including a *companion*, which only CBMC reads: the models
// of the functions that this unit calls, and an entry point if it needs one.
//
// Each unit of a program has its own companion. All definitions in it that have
// state or linkage are weak and have the same name in every unit. The units thus
// share one library. Among C files, CBMC prefers a strong definition to a weak one
// only if their types differ. So a model gets a type that no C function has, and
// CBMC's linker adapts the calls (Precedence.h).
//
// Models are not instrumented. An automaton sees their calls, and the callbacks
// that they make. Exceeding a limit of a model (shared/ModelLimits.h) fails an
// unwinding assertion.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_COMPANION_H
#define TRANSVER_PASSES_LINK_COMPANION_H

#include "passes/link/Models.h"
#include "passes/link/Precedence.h"
#include "clang/Lex/Preprocessor.h"
#include "llvm/ADT/SetVector.h"

namespace transver {

/// What the program's own code needs from its environment.
struct LibraryUse {
  explicit LibraryUse(const clang::ASTContext &Context);

  /// The functions and variables of the system that CBMC does not implement.
  llvm::SetVector<const clang::ValueDecl *> Symbols;
  llvm::DenseMap<const clang::ValueDecl *, const clang::DeclRefExpr *> FirstUse;
  /// The functions that it names other than to call them.
  llvm::DenseSet<const clang::ValueDecl *> AddressTaken;
  /// True if it converts an integer to a pointer, as for memory-mapped I/O.
  bool HasFixedAddresses = false;
};

/// Returns the models that \p Use and the generated code \p EntryPoint need,
/// followed by that code, for the end of the unit \p Context. Appends to \p Unmodeled
/// a use of each symbol that has no model. Gives \p Order the functions that it defines.
std::string writeCompanion(const clang::ASTContext &Context,
                           const LibraryUse &Use, ModelLibrary &Models,
                           llvm::StringRef EntryPoint,
                           std::vector<const clang::DeclRefExpr *> &Unmodeled,
                           Precedence &Order);

/// Returns true if \p Models has a function with the name and type of \p F.
bool hasModel(const clang::FunctionDecl &F, ModelLibrary &Models);

/// Returns an `#undef` for each macro of \p PP that would replace a word of \p Text.
std::string undefineMacrosIn(llvm::StringRef Text,
                             const clang::Preprocessor &PP);

} // namespace transver

#endif
