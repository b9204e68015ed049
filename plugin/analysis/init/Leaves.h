//===- Leaves.h - Numbering of the parts of variables -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Assigns consecutive numbers to the parts of variables, so that an analysis
// can keep one bit per part. A leaf is a part that is treated as a unit: a
// scalar, an array or a union. A struct consists of the leaves of its members,
// or is a single leaf if it has too many.
//
// The pointee of a parameter can be added like a variable. It has the leaves of
// its type, so facts about it carry over to the variable that a caller passes.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_INIT_LEAVES_H
#define TRANSVER_ANALYSIS_INIT_LEAVES_H

#include "clang/AST/Decl.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseMap.h"
#include <optional>

namespace transver {

class Leaves {
public:
  /// The part of the variable V that an access touches, given as the range
  /// [Begin, End) of leaf numbers.
  struct Place {
    const clang::VarDecl *V;
    unsigned Begin, End;
    clang::QualType T; ///< The type of the accessed object.
    bool IsWhole;      ///< The access covers these leaves completely.
    /// True if the access may reach memory outside V. This matters if V stands
    /// for a parameter's pointee, which may be part of a larger object.
    bool Escapes = false;
  };

  /// Numbers the leaves of \p V, or of its pointee if \p IsPointee is true.
  void add(const clang::VarDecl &V, bool IsPointee);
  unsigned size() const { return Count; }
  /// Returns the place that covers all of \p V, if it has been added.
  std::optional<Place> all(const clang::VarDecl *V) const;
  /// Returns one Place for each added variable, covering all of it, in the
  /// order in which the variables were added.
  std::vector<Place> variables() const;
  bool isPointee(const clang::VarDecl *V) const {
    const auto It = Layouts.find(V->getCanonicalDecl());
    return It != Layouts.end() && It->second.IsPointee;
  }

  /// placeOf() returns the part of a variable that the lvalue \p E denotes, and
  /// pointeeOf() the part that the pointer \p E points to. Both return
  /// std::nullopt unless the part is certainly in a variable passed to add().
  std::optional<Place> placeOf(const clang::Expr *E) const;
  std::optional<Place> pointeeOf(const clang::Expr *E) const;

private:
  struct Layout {
    unsigned Begin, End;
    clang::QualType T;
    bool IsPointee;
  };
  /// The leaf range of each added variable, keyed by canonical declaration.
  llvm::DenseMap<const clang::VarDecl *, Layout> Layouts;
  unsigned Count = 0;
};

} // namespace transver

#endif
