//===- Temporaries.h - Temporaries in the program's blocks ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A temporary is declared just before the statement that needs it. The
// difficulty is spelling its type there: the type may be unnamed, its name may
// be shadowed, or the statement itself may define it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_PLACE_TEMPORARIES_H
#define TRANSVER_WEAVE_PLACE_TEMPORARIES_H

#include "weave/place/Frame.h"
#include "weave/unit/LocalNames.h"
#include <optional>

namespace transver {

/// A temporary that holds a value.
struct HeldValue {
  Code Value; ///< A primary expression for the stored value.
  /// The assignment to the temporary, with a placeholder for the value to
  /// store.
  Code Store;
  bool IsPointer = false; ///< True if the temporary is a pointer to the value.
  Code store(const Code &E) const { return c::fill(Store, E); }
};

/// Declares the temporaries of one function.
class BlockTemporaries {
public:
  explicit BlockTemporaries(const Operands &Program)
      : Program(Program), Unit(Program.Unit), Context(Unit.Context) {}

  /// Declares a temporary of type \p Type before the statement that contains
  /// the expression context \p U, and returns the temporary's name.
  /// In the readable form, it is named after \p Purpose.
  Code temporary(clang::QualType Type, Use U, llvm::StringRef Purpose);
  /// Declares a temporary for the value of \p E, which has type \p Type.
  HeldValue keep(const clang::Expr *E, clang::QualType Type, Use U);
  /// Returns true if a temporary of type \p Type can be declared for an
  /// expression that is evaluated in the context \p U.
  bool canDeclare(clang::QualType Type, Use U) const;

  /// Returns true if the lvalue \p E can be evaluated once and used repeatedly,
  /// either by saving its pointers and indices or by saving its address.
  bool canHold(const clang::Expr *E, Use U) const;
  bool canHoldParts(const clang::Expr *E, Use U) const;
  bool hasHoldableAddress(const clang::Expr *E, Use U) const;

private:
  /// Returns a typedef name for \p Type, declared where the type can be
  /// spelled.
  Code typedefOf(clang::QualType Type);
  /// Returns true if \p Named cannot be referred to just before \p Statement,
  /// because the statement declares it or its name is shadowed.
  bool isUnnameableBefore(const clang::TypeDecl &Named,
                          TokenRange Statement) const;

  const Operands &Program;
  UnitWeave &Unit;
  clang::ASTContext &Context;
  unsigned Count = 0;
  mutable std::optional<LocalNames> Locals; ///< Computed on first use.
  /// Typedefs for function-local types.
  llvm::StringMap<Code> Typedefs;
};

/// Returns true if \p E is a literal, an enumerator or a function name,
/// possibly with a sign. It then needs no temporary.
bool isLiteralConstant(const clang::Expr *E);

/// Applies array-to-pointer and function-to-pointer decay to \p Type.
inline clang::QualType decayed(clang::QualType Type,
                               const clang::ASTContext &Context) {
  return Type->isArrayType() || Type->isFunctionType()
             ? Context.getDecayedType(Type)
             : Type;
}

} // namespace transver

#endif
