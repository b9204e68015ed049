//===- Outcomes.h - Initialization that depends on a result -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Whether a call initializes a variable often depends on its result: `int
// parse(const char *s, struct date *out)` may return 0 without writing
// anything, and 1 after writing all of `*out`. An outcome pairs an interval of
// values of an expression with the leaves (Leaves.h) that are definitely
// initialized when the expression has such a value. An expression is described
// by a list of outcomes that covers all its values.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_INIT_OUTCOMES_H
#define TRANSVER_ANALYSIS_INIT_OUTCOMES_H

#include "clang/AST/ASTContext.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/BitVector.h"
#include <vector>

namespace transver {

struct Outcome {
  /// The closed interval of the expression's values in this outcome. For a
  /// pointer, 0 stands for null and any positive value for non-null.
  int64_t Low = INT64_MIN, High = INT64_MAX;
  llvm::BitVector Written;
  /// If not negative, the value equals the function's parameter with this
  /// index.
  int Parameter = -1;
};
using Outcomes = std::vector<Outcome>;

/// Returns the leaves that are initialized whenever the expression with the
/// outcomes \p All has the truth value \p Truth. If it cannot have that value,
/// returns all leaves. \p Leaves is the total number of leaves.
llvm::BitVector writtenIf(const Outcomes &All, bool Truth, unsigned Leaves);

/// Returns the outcomes of `x Op Number`, given the outcomes \p All of x.
Outcomes compared(const Outcomes &All, clang::BinaryOperatorKind Op,
                  int64_t Number);

/// Returns the outcomes after a conversion to \p T. An interval that does not
/// fit becomes unbounded.
Outcomes converted(Outcomes All, clang::QualType T,
                   const clang::ASTContext &Context);

/// Returns true and sets \p Value if \p E is an integer constant or a null
/// pointer constant.
bool isConstant(const clang::Expr &E, const clang::ASTContext &Context,
                int64_t &Value);

} // namespace transver

#endif
