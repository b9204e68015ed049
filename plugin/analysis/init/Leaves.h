//===- Leaves.h - The parts of variables, numbered --------------*- C++ -*-===//
//
// Who asks which parts of a variable have something (a value, say) wants a bit for
// each. A *leaf* is a part that is looked at as a whole: a number, a pointer, an
// array, a union. A structure is its members' leaves, or one if there are many. What
// a parameter points to is a variable here, too, and has the leaves of its type; so
// what is known of them in a function can be told of the variable that a caller
// passes.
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
  /// Some leaves of a variable.
  struct Place {
    const clang::VarDecl *V;
    unsigned Begin, End;
    clang::QualType T; ///< of the object there
    bool IsWhole;      ///< the object is all that these leaves are
    /// Something beside the variable may be meant, if this is a part of another one.
    bool Escapes = false;
  };

  /// Gives leaves to V, or to what V, a pointer, leads to.
  void add(const clang::VarDecl &V, bool IsPointee);
  unsigned size() const { return Count; }
  /// All of V.
  std::optional<Place> all(const clang::VarDecl *V) const;
  /// Returns all variables, in the order of their leaves.
  std::vector<Place> variables() const;
  bool isPointee(const clang::VarDecl *V) const {
    const auto Its = Of.find(V->getCanonicalDecl());
    return Its != Of.end() && Its->second.IsPointee;
  }

  /// What the lvalue E is, what the pointer E leads to; none if that is no variable
  /// here, or not known.
  std::optional<Place> placeOf(const clang::Expr *E) const;
  std::optional<Place> pointeeOf(const clang::Expr *E) const;

private:
  struct Own {
    unsigned Begin, End;
    clang::QualType T;
    bool IsPointee;
  };
  llvm::DenseMap<const clang::VarDecl *, Own> Of; ///< canonical
  unsigned Count = 0;
};

} // namespace transver

#endif
