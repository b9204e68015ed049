//===- Parts.h - Splitting expressions into statements ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Splits an expression such as `x = (t = f(), check(t), t + 1)` into *parts*:
//
//     before:  t = f();  check(t);
//     value:   x = t + 1
//
// The statements of `before` run in order, before `value` is evaluated. Parts
// are computed bottom-up. An operand that Clang evaluates before one with
// statements of its own is stored in a temporary, unless those statements
// cannot change it. Conditionally evaluated operands of `&&`, `||` and `?:`
// become `if` statements.
//
// If the profile excludes generated helper functions, their calls are inlined
// as statements too.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LOWER_PARTS_H
#define TRANSVER_PASSES_LOWER_PARTS_H

#include "passes/lower/Locals.h"
#include "passes/lower/Pass.h"
#include "llvm/ADT/DenseMap.h"

namespace transver {

/// An expression split into leading statements and a value.
struct Parts {
  Codes Before; ///< The statements to run first.
  Code Value;   ///< The remaining expression; may be empty.
};

/// Splits the full expressions of one function into leading statements and a
/// remaining value (see Parts).
class PartFinder {
public:
  PartFinder(LoweredUnit &Unit, const clang::FunctionDecl &F);

  /// Returns true if \p E must be split because it contains a construct that
  /// the target verifier does not support, such as a comma operator. \p E may
  /// be null.
  bool needsSplit(const clang::Expr *E);
  /// Splits \p E into leading statements and a value, and stores them in \p P.
  /// \p Used is false if the value of \p E is discarded. Returns false and sets
  /// Reason if splitting would change the program's behavior.
  bool split(const clang::Expr *E, Parts &P, bool Used);
  /// Splits \p E, whose value is discarded, into statements appended to \p
  /// Into.
  bool splitStatement(const clang::Expr *E, Codes &Into);

  /// Returns the declarations of the temporaries created since the last call.
  Codes takeDeclarations() { return std::exchange(Declarations, {}); }
  /// The reason why the last split failed.
  std::string Reason;

private:
  bool splitInOrder(llvm::ArrayRef<const clang::Expr *> InOrder, Codes &Before,
                    llvm::MutableArrayRef<Code> Values);
  bool splitBinary(const clang::BinaryOperator *B, Parts &P, bool Used);
  bool splitLogical(const clang::BinaryOperator *B, Parts &P);
  bool splitConditional(const clang::ConditionalOperator *C, Parts &P,
                        bool Used);
  bool splitList(const clang::InitListExpr *List, Parts &P);
  bool splitElvis(const clang::BinaryConditionalOperator *C, Parts &P);
  bool splitUnary(const clang::UnaryOperator *U, Parts &P);
  bool splitCall(const clang::CallExpr *Call, Parts &P, bool Used);
  bool splitMember(const clang::MemberExpr *M, Parts &P);

  /// Returns the callee of \p Call if it is a generated helper function that
  /// should and can be inlined, and null otherwise.
  const clang::FunctionDecl *helper(const clang::CallExpr *Call);
  void inlineCall(const clang::FunctionDecl &Helper,
                  const clang::CallExpr &Call, llvm::ArrayRef<Code> Arguments,
                  Parts &P, bool Used);
  bool canBeParameter(const clang::Expr *Argument,
                      const clang::ParmVarDecl &Parameter,
                      const llvm::StringSet<> &Names);

  bool isUnchangedBy(const clang::Expr *E,
                     llvm::ArrayRef<const clang::Expr *> Meanwhile);
  bool variable(clang::QualType Type, Code &Name);
  bool fail(const char *Message) {
    Reason = Message;
    return false;
  }
  Code text(const clang::Stmt *S) const {
    return Unit.Tokens.text(Unit.rangeOf(*S));
  }

  LoweredUnit &Unit;
  const clang::FunctionDecl &F;
  llvm::DenseMap<const clang::Expr *, bool> Contains;
  llvm::DenseMap<const clang::FunctionDecl *, bool> Inlinable;
  Locals Own;
  Codes Declarations;
};

} // namespace transver

#endif
