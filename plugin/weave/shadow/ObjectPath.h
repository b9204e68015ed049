//===- ObjectPath.h - Names for the objects that a loop uses ----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An access path names an object by a variable and a sequence of dereferences,
// members and constant indices, such as `s->in->left`. Paths see through
// pointers that are never reassigned, so `r->at` in the callee of `skip(&lexer)`
// is `lexer.at`.
//
// Two equal paths denote the same object only while the pointers on the way keep
// their values; that is for the client to establish.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_SHADOW_OBJECTPATH_H
#define TRANSVER_WEAVE_SHADOW_OBJECTPATH_H

#include "analysis/effects/ModRef.h"

namespace transver {

struct ObjectPath {
  /// A member, an element or, if neither is set, a dereference.
  struct Selector {
    const clang::FieldDecl *Field = nullptr;
    std::optional<uint64_t> Index;
    clang::QualType Type; ///< The type of the selected object.

    bool isDereference() const { return !Field && !Index; }
    bool operator==(const Selector &Other) const {
      return Field == Other.Field && Index == Other.Index;
    }
  };

  /// A canonical declaration. If it is null, the path starts by dereferencing an
  /// unknown pointer.
  const clang::VarDecl *Root = nullptr;
  llvm::SmallVector<Selector, 3> Steps = {};
  /// False if the access concerns some unknown part of the object.
  bool IsExact = true;
  /// The object is a literal or a table of the library, and never changes.
  bool IsConstant = false;

  clang::QualType type() const {
    return Steps.empty() ? Root->getType() : Steps.back().Type;
  }
  /// Returns the number of steps up to and including the last dereference.
  size_t baseLength() const;
  /// True if the object is Root or a part of it.
  bool isInVariable() const { return !baseLength(); }
  bool isBitField() const {
    return !Steps.empty() && Steps.back().Field &&
           Steps.back().Field->isBitField();
  }
  ObjectPath prefix(size_t Length) const {
    return {Root, {Steps.begin(), Steps.begin() + Length}};
  }
  bool startsWith(const ObjectPath &Other) const;
  /// True if the paths alone show that \p Part lies within this object.
  bool contains(const ObjectPath &Part) const {
    return Part.startsWith(*this) && Part.baseLength() == baseLength();
  }
  bool operator==(const ObjectPath &Other) const {
    return Root == Other.Root && Steps == Other.Steps;
  }
  /// Returns the path as a C lvalue in which the root is spelled \p Variable.
  std::string spell(std::string Variable) const;
  /// Returns the last identifier of the path.
  std::string stem() const;
  std::string str() const { return spell(Root->getNameAsString()); }
};

/// Returns false only if the objects cannot overlap. This does not rely on
/// strict aliasing, only on two structs of one type not overlapping in part.
bool mayOverlap(const ObjectPath &A, const ObjectPath &B,
                const UnitEffects &Effects);

/// Translates expressions to paths.
class PathResolver {
public:
  explicit PathResolver(const UnitEffects &Effects)
      : Effects(Effects), Context(Effects.unit().Context) {}

  /// Returns the object that \p LValue denotes.
  ObjectPath locate(const clang::Expr *LValue) const;
  /// Returns the object that a library function accesses in \p Call.
  ObjectPath locate(const LibraryAccess &Access,
                    const clang::CallExpr &Call) const;

  /// Records that the local variable \p V is initialized with \p Value. This has
  /// no effect if the variable may be reassigned.
  void bind(const clang::VarDecl &V, const clang::Expr *Value);
  /// Binds the parameters of \p Callee to the arguments of \p Call.
  void bind(const clang::FunctionDecl &Callee, const clang::CallExpr &Call);

private:
  ObjectPath pointee(const clang::Expr *Pointer) const;
  ObjectPath dereference(const clang::Expr *Pointer) const;

  const UnitEffects &Effects;
  const clang::ASTContext &Context;
  llvm::DenseMap<const clang::VarDecl *, ObjectPath> Pointees;
};

} // namespace transver

#endif
