//===- Temporaries.h - Variables of our own in a block of the program -*- C++ -*-===//
//
// A temporary is declared right before the statement that needs it. The difficulty is its
// type: there it may have no name, or one that something else hides, or the statement itself
// may define it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_PLACE_TEMPORARIES_H
#define TRANSVER_WEAVE_PLACE_TEMPORARIES_H

#include "weave/place/Frame.h"
#include "weave/unit/LocalNames.h"

namespace transver {

/// A temporary for a value.
struct KeptValue {
  Code Value;             ///< what it holds, as a primary expression
  Code Store;             ///< a template: the assignment of its hole
  bool IsPointer = false; ///< what is stored points to the value
  Code store(const Code &E) const { return c::fill(Store, E); }
};

class BlockTemporaries {
public:
  explicit BlockTemporaries(const Operands &Program)
      : Program(Program), Unit(Program.Unit), Context(Unit.Context) {}

  /// Declares a temporary in the block of U's statement and returns its name.
  Code temporary(clang::QualType Type, Use U);
  /// The same for the value of E, whose type is Type.
  KeptValue keep(const clang::Expr *E, clang::QualType Type, Use U);
  /// True if that is possible: the type can be written there.
  bool canDeclare(clang::QualType Type, Use U) const;

  /// True if the lvalue E can be held: by its pointers and indices, or by its address.
  bool canHold(const clang::Expr *E, Use U) const;
  bool canHoldParts(const clang::Expr *E, Use U) const;
  bool hasHoldableAddress(const clang::Expr *E, Use U) const;

private:
  /// A typedef of Type that stands where all that Type names is in sight.
  Code typedefOf(clang::QualType Type);
  /// Whether before Statement Named cannot be named: it is declared in it, or
  /// something else has its name.
  bool isOutOfSight(const clang::TypeDecl &Named, TokenRange Statement) const;

  const Operands &Program;
  UnitWeave &Unit;
  clang::ASTContext &Context;
  unsigned Count = 0;
  mutable std::optional<LocalNames> Locals; ///< once they are asked for
  llvm::StringMap<Code> Typedefs;           ///< of types of this function
};

/// Whether the value of E is written in the program: it needs no temporary.
bool isWrittenConstant(const clang::Expr *E);

/// Type as that of a value: arrays and functions are pointers.
inline clang::QualType decayed(clang::QualType Type,
                               const clang::ASTContext &Context) {
  return Type->isArrayType() || Type->isFunctionType()
             ? Context.getDecayedType(Type)
             : Type;
}

} // namespace transver

#endif
