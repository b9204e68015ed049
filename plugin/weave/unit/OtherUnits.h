//===- OtherUnits.h - Whether a unit is the whole program -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A compiler does not know which files are linked later, so this is inferred
// from declarations. A unit that is not the whole program is called open.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_OTHERUNITS_H
#define TRANSVER_WEAVE_UNIT_OTHERUNITS_H

#include "support/options/Options.h"
#include "clang/AST/ASTContext.h"

namespace transver {

/// Returns the declarations of functions and variables with linkage, including
/// those at block scope. \p Context owns the result.
llvm::ArrayRef<const clang::ValueDecl *>
getLinkedDecls(const clang::ASTContext &Context);

/// Returns true if neither this unit, nor the system, nor the verifier defines \p D.
bool isDefinedInOtherUnit(const clang::ValueDecl &D);

/// Returns true if \p D is weak, or is an external name in a header of the project.
bool isSharedDeclaration(const clang::ValueDecl &D);

/// Returns true if the unit has no `main`, uses a definition of another unit,
/// or includes a header of the project that declares an external name.
bool hasOtherUnits(const clang::ASTContext &Context);

/// Returns true if the output must work together with that of other units.
inline bool isOpenUnit(const clang::ASTContext &Context, const Options &Opts) {
  return Opts.Others == OtherUnits::Linked && hasOtherUnits(Context);
}

} // namespace transver

#endif
