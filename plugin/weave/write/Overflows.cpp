//===- Overflows.cpp - Named tests for overflow ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/write/Overflows.h"
#include "shared/code/Complement.h"

using namespace clang;

namespace transver {

std::string operationName(StringRef Prefix, const Arith &A, StringRef Suffix,
                          const ASTContext &Context) {
  return (Prefix + mnemonicOf(A.Kind) + Suffix).str() +
         (A.Type == Context.IntTy ? "" : "_" + typeSuffix(A.Type, Context));
}

/// Returns the condition that \p A overflows, in terms of `a`, `b`, `min` and `max`.
static std::string overflowCondition(const Arith &A,
                                     const ASTContext &Context) {
  const bool IsSigned = A.Type->isSignedIntegerType();
  // These are the tests of CERT's rule INT32-C, which readers know.
  if (IsSigned && A.Kind == ArithKind::Add)
    return "b > 0 ? a > max - b : a < min - b";
  if (IsSigned && A.Kind == ArithKind::Sub)
    return "b < 0 ? a > max + b : a < min + b";
  if (IsSigned && A.Kind == ArithKind::Mul && Context.getLangOpts().C99 &&
      Context.getIntWidth(A.Type) <= 32)
    return "(long long)a * b > max || (long long)a * b < min";
  if (IsSigned && A.Kind == ArithKind::Mul)
    return "a > 0 ? (b > 0 ? a > max / b : b < min / a) : (b > 0 ? a < min / b "
           ": a != 0 && b < max / a)";
  return c::complement(fitsExpression(A, {"a", "b", true, true, "min", "max"},
                                      Context, nullptr, nullptr),
                       /*IsOrdered=*/true)
      .str();
}

static Code defineOverflows(UnitWeave &Unit, const Arith &A, QualType Second) {
  const ASTContext &Context = Unit.Context;
  const std::string Condition = overflowCondition(A, Context);
  const Code Type = typeName(A.Type, Context);
  const bool HasMin = StringRef(Condition).contains("min");
  const Code Limits =
      HasMin || StringRef(Condition).contains("max")
          ? c::statements("const $0 max = $1$2;", Type, maxOf(A.Type, Context),
                          HasMin ? ", min = -max - 1" : "")
          : Code();
  // Verifiers find division hard, so decide the common case without it.
  const Code SmallFactors =
      HasMin && StringRef(Condition).contains('/')
          ? c::statements("const $0 small = max >> $1; if (-small <= a && a <= "
                          "small && -small <= b && b <= small) return 0;",
                          Type, Context.getIntWidth(A.Type) / 2)
          : Code();
  return Unit.Shared.function(
      operationName("", A, "_overflows", Context), "int",
      c::quote(A.Kind == ArithKind::Neg ? "$0 a" : "$0 a, $1 b", Type,
               typeName(Second, Context)),
      c::braces(c::sequence(
          {Limits, SmallFactors, c::quote("return $0", Condition)})));
}

Code callOverflows(UnitWeave &Unit, const Arith &A, const Code &Left,
                   const Code &Right) {
  const QualType Second = A.Kind == ArithKind::Shl ? A.AmountType : A.Type;
  Code &Name =
      Unit.OverflowTests[{A.Kind, A.Type.getTypePtr(), Second.getTypePtr()}];
  if (Name.empty())
    Name = defineOverflows(Unit, A, Second);
  return c::call(Name, {Left, A.Kind == ArithKind::Neg ? Code() : Right});
}

} // namespace transver
