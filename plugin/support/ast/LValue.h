//===- LValue.h - The decoder of lvalues ------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An lvalue is a root followed by selections. In `p->next->items[i].key`,
//
//     p->next   ->items   [i]   .key
//     Pointer   selections within the object that it points to
//
// C and its extensions have many spellings of a selection: `i[a]`, a lane of a
// vector, `__real__ z`, any of them inside _Generic. Only this file knows them.
// An analysis that needs the path applies selectionOf() repeatedly, and one
// that needs the object calls rootOf(). An unknown expression is a root with
// neither a variable nor a pointer.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_AST_LVALUE_H
#define TRANSVER_SUPPORT_AST_LVALUE_H

#include "clang/AST/Expr.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/SmallPtrSet.h"

namespace transver {

/// The last step of an lvalue. Exactly one of Whole and Pointer is set, unless
/// the expression is not a selection.
struct Selection {
  /// The enclosing object: `s` in `s.m`, and `a` in `a[i]` if it is an array or
  /// a vector. It may be an rvalue.
  const clang::Expr *Whole = nullptr;
  /// The dereferenced pointer: `p` in `*p`, `p->m` and `p[i]`.
  const clang::Expr *Pointer = nullptr;
  const clang::FieldDecl *Field = nullptr; ///< Set for `.` and `->`.
  const clang::Expr *Index = nullptr;      ///< Set for `[]`.

  explicit operator bool() const { return Whole || Pointer; }
  /// Returns the type of Whole, or of the target of Pointer.
  clang::QualType wholeType() const {
    assert(*this && "not a selection");
    return Whole ? Whole->getType() : Pointer->getType()->getPointeeType();
  }
};

Selection selectionOf(const clang::Expr *LValue);

/// What remains of an lvalue without the selections within one object.
struct LValueRoot {
  /// A name, a literal, a temporary or a dereference, without parentheses.
  const clang::Expr *Object;
  const clang::Expr *Pointer; ///< Set if Object dereferences this pointer.
};

LValueRoot rootOf(const clang::Expr *LValue);

/// Returns the variable that \p LValue is a part of, as the expression names
/// it, or null.
const clang::VarDecl *variableOf(const clang::Expr *LValue);

/// Returns \p LValue without its trailing `.m` selections and parentheses.
const clang::Expr *stripMembers(const clang::Expr *LValue);

/// Returns true if \p LValue has a dereference, or an index that may be out of
/// bounds.
bool isIndirect(const clang::Expr *LValue);

/// Returns the innermost access within \p LValue to a member of a union that
/// has a pointer in another member, or null.
const clang::MemberExpr *findOverlaidPointer(const clang::Expr *LValue);

/// Returns the array that decays to \p Pointer, without parentheses, or null.
const clang::Expr *getDecayedArray(const clang::Expr *Pointer);

/// Returns the lvalue whose address \p S yields by `&`, `__builtin_addressof`
/// or decay, or null.
const clang::Expr *addressedBy(const clang::Stmt &S);

/// The uses of a variable that count as taking its address.
enum class Exposure {
  /// Those that yield a pointer. An array that is subscripted at once does not.
  Pointers,
  /// All but loads and assignments. This adds the operands of assembly code, of
  /// va_arg and of unknown constructs.
  References
};

/// Collects the variables whose address, or that of a part, is taken. This
/// class is for clients that traverse the AST anyway; others use
/// addressesTakenIn() or UnitCFAs::isAddressTaken().
class AddressCollector {
public:
  /// Canonical declarations are added to \p Into, in source order.
  explicit AddressCollector(llvm::SetVector<const clang::VarDecl *> &Into,
                            Exposure Counted = Exposure::Pointers)
      : Into(Into), Counted(Counted) {}

  /// Must be called for every AST node, parents before their children.
  void visit(const clang::Stmt &S);

private:
  void add(const clang::Expr *LValue);

  llvm::SetVector<const clang::VarDecl *> &Into;
  const Exposure Counted;
  /// Array decays that are subscripted and have not been visited yet.
  llvm::SmallPtrSet<const clang::Stmt *, 8> Subscripted;
};

/// Adds the variables whose address is taken in \p S to \p Into.
void addressesTakenIn(const clang::Stmt *S,
                      llvm::SetVector<const clang::VarDecl *> &Into,
                      Exposure Counted = Exposure::Pointers);

} // namespace transver

#endif
