//===- Equality.h - Comparing a value with its shadow copy ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_GHOST_EQUALITY_H
#define TRANSVER_WEAVE_GHOST_EQUALITY_H

#include "weave/ghost/ShadowStorage.h"

namespace transver {

/// Generates exact comparisons and copies of scalars and aggregates, ignoring padding.
class Equality {
public:
  explicit Equality(UnitWeave &Unit) : Unit(Unit), Context(Unit.Context) {}

  /// Returns a condition that is true if the lvalues \p A and \p B of type \p T
  /// differ, or empty code if such values cannot be compared.
  Code differs(const Code &A, const Code &B, clang::QualType T);

  /// Returns the code that assigns \p From to \p To, also if \p T is an array whose elements can be assigned.
  Code copy(const Code &To, const Code &From, clang::QualType T);

private:
  /// Appends statements to \p Body that return 1 if \p A and \p B differ.
  /// Arrays are compared in generated loops: \p Depth is the number of such
  /// loops around the new statements, and \p Deepest is raised to the number of
  /// loop counters needed. Returns false for an unsupported type.
  bool compare(const Code &A, const Code &B, clang::QualType T, unsigned Depth,
               bool IsBitField, Codes &Body, unsigned &Deepest);
  Code sameFloat(clang::QualType T);
  Code member(const Code &Of, const clang::FieldDecl &F) const;

  UnitWeave &Unit;
  clang::ASTContext &Context;
  /// Comparison helpers, by type.
  llvm::DenseMap<const clang::Type *, Code> Comparers;
};

} // namespace transver

#endif
