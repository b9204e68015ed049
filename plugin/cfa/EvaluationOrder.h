//===- EvaluationOrder.h - Evaluation order of operands ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// C leaves the order of most evaluations unspecified. The CFA, the weaver and
// the lowering passes all follow Clang's code generator (for x86-64 and other
// Itanium targets):
//
//   a + b, a[b], a, b     left, then right
//   a = b                 b, then the lvalue a, then the store; for a
//                         struct, the lvalue comes first
//   a += b                b, then the lvalue a, the read, the operation
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_CFA_EVALUATIONORDER_H
#define TRANSVER_CFA_EVALUATIONORDER_H

#include "clang/AST/Expr.h"

namespace transver {

/// Whether the right operand of B is evaluated before the left one.
inline bool takesRightFirst(const clang::BinaryOperator &B) {
  if (B.getOpcode() != clang::BO_Assign)
    return B.isAssignmentOp();
  // Clang has one code generator for scalars, one for complex numbers and one
  // for aggregates; in C, only structures and unions can be assigned as
  // aggregates.
  clang::QualType T = B.getType();
  if (const auto *Atomic = T->getAs<clang::AtomicType>())
    T = Atomic->getValueType();
  return !T->isRecordType();
}

/// Strips truth-preserving casts from E if their operand is a logical or
/// conditional operator, which can be lowered to branches. Otherwise strips
/// only parentheses and similar wrappers.
const clang::Expr *stripConditionCasts(const clang::Expr *E);

} // namespace transver

#endif
