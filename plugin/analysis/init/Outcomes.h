//===- Outcomes.h - What a result says of what was written ------*- C++ -*-===//
//
// `int parse(const char *text, struct date *to)` returns 0 before it has written
// anything, and 1 after it has written all. These are its outcomes: values of an
// expression, and the parts of variables (Leaves.h) that have been written where it
// has one of them.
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
  /// The values, of pointers 0 or 1 and more; both ends belong to them.
  int64_t Low = INT64_MIN, High = INT64_MAX;
  llvm::BitVector Written;
  /// The value is that of this parameter of the function, if it is not negative.
  int Parameter = -1;
};
using Outcomes = std::vector<Outcome>;

/// What is written on all ways on which E's value is other than 0 (or, without Truth,
/// is 0). None: no leaf; it may be returned for All if there is no such way.
llvm::BitVector writtenIf(const Outcomes &All, bool Truth, unsigned Leaves);

/// What of All remains possible for the value of `x Op Number`, which is 0 or 1.
Outcomes compared(const Outcomes &All, clang::BinaryOperatorKind Op,
                  int64_t Number);

/// The same values as an object of type T; all that it can have if they do not fit.
Outcomes converted(Outcomes All, clang::QualType T,
                   const clang::ASTContext &Context);

/// Whether the value of E is a constant, also a null pointer.
bool isConstant(const clang::Expr &E, const clang::ASTContext &Context,
                int64_t &Value);

} // namespace transver

#endif
