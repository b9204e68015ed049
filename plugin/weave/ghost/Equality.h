//===- Equality.h - Whether a value and its copy differ ---------*- C++ -*-===//

#ifndef TRANSVER_WEAVE_GHOST_EQUALITY_H
#define TRANSVER_WEAVE_GHOST_EQUALITY_H

#include "weave/ghost/Saves.h"

namespace transver {

class Equality {
public:
  Equality(UnitWeave &Unit, const Saves &Kept)
      : Unit(Unit), Context(Unit.Context), Kept(Kept) {}

  /// A condition that holds if the lvalues A and B differ; nothing if it cannot be
  /// written.
  Code differs(const Code &A, const Code &B, clang::QualType T);

private:
  /// Adds to Body statements that return 1 if A and B differ. They stand in Depth loops,
  /// and raise Deepest to the number of counters that they need.
  bool compare(const Code &A, const Code &B, clang::QualType T, unsigned Depth,
               bool IsBitField, Codes &Body, unsigned &Deepest);
  Code sameFloat(clang::QualType T);
  Code member(const Code &Of, const clang::FieldDecl &F) const;

  UnitWeave &Unit;
  clang::ASTContext &Context;
  const Saves &Kept;
  llvm::DenseMap<const clang::Type *, Code> Comparers; ///< by type
};

} // namespace transver

#endif
