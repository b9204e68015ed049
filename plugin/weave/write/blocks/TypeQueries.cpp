//===- TypeQueries.cpp - MAX, MIN, WIDTH, LENGTH and MEMBER ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/StaticProof.h"
#include "weave/write/Firing.h"

using namespace clang;

namespace transver {
namespace {

/// Translates \p Call, a built-in function such as MAX($1) or WIDTH($1), by
/// applying \p Of to the type of the captured operand, which must be an integer
/// type.
Code expandIntegerQuery(
    Firing &F, const CExpr &Call,
    llvm::function_ref<Code(QualType, const ASTContext &)> Of) {
  const CExpr &Argument = *Call.Operands[1];
  const QualType T =
      Argument.K == CExpr::Kind::Capture
          ? typeOfCapture(Argument.Number, F.Alt->Bound, F.Context)
          : QualType();
  if (T.isNull() || !T->isIntegralOrEnumerationType())
    return F.problem(Call.Operands[0]->Text + " needs an integer capture");
  return c::primary(Of(T, F.Context));
}

/// Returns the length of a variable-length array, or empty code if it cannot be
/// computed without side effects.
Code variableLength(Firing &F, const Expr *Array) {
  if (!F.Context.getAsVariableArrayType(Array->getType()))
    return {};
  // `sizeof` evaluates an operand that is a variable-length array. All rows of
  // a multidimensional array have the same length, so replace subscripts that
  // cannot be evaluated twice by 0.
  unsigned Rows = 0;
  for (; !F.Program.isRepeatable(Array); ++Rows) {
    const auto *Row = dyn_cast<ArraySubscriptExpr>(Array);
    if (!Row)
      return {};
    Array = Row->getBase()->IgnoreParenImpCasts();
  }
  Code Name = F.operand(Array);
  for (; Rows; --Rows)
    Name = c::quote("$0[0]", Name);
  return F.pass(c::quote("sizeof($0) / sizeof($0[0])", Name),
                F.Context.getSizeType());
}

/// Finds the integer member \p Name in \p T or a nested struct. Returns the
/// member and its offset in bits.
std::pair<const FieldDecl *, uint64_t> findMember(QualType T, StringRef Name,
                                                  const ASTContext &Context) {
  const RecordDecl *Record = T->getAsRecordDecl();
  if (!Record || !Record->getDefinition())
    return {};
  for (const FieldDecl *F : Record->getDefinition()->fields()) {
    const uint64_t At = Context.getFieldOffset(F);
    if (F->getName() == Name && F->getType()->isIntegerType() &&
        !F->isBitField())
      return {F, At};
    if (const auto [Inner, Further] = findMember(F->getType(), Name, Context);
        Inner)
      return {Inner, At + Further};
  }
  return {};
}

} // namespace

Code expandMAX(Firing &F, const CExpr &Call) {
  return expandIntegerQuery(F, Call, maxOf);
}
Code expandMIN(Firing &F, const CExpr &Call) {
  return expandIntegerQuery(F, Call, minOf);
}
Code expandWIDTH(Firing &F, const CExpr &Call) {
  return expandIntegerQuery(F, Call, [](QualType T, const ASTContext &Context) {
    return Code(Context.getIntWidth(T));
  });
}

Code expandLENGTH(Firing &F, const CExpr &Call) {
  const CExpr &Argument = *Call.Operands[1];
  Code Length;
  if (const Expr *Array = Argument.K == CExpr::Kind::Capture
                              ? F.bound(Argument.Number).E
                              : nullptr) {
    const std::optional<llvm::APInt> Fixed = lengthOf(Array, F.Context);
    Length = Fixed ? Code(Fixed->getZExtValue())
                   : variableLength(F, Array->IgnoreParenImpCasts());
  }
  return Length.empty() ? F.problem("LENGTH requires a captured array whose "
                                    "length is available here")
                        : c::primary(Length);
}

Code expandMEMBER(Firing &F, const CExpr &Call) {
  const QualType T =
      typeOfCapture(Call.Operands[1]->Number, F.Alt->Bound, F.Context);
  if (T.isNull() || !T->isPointerType())
    return "0";
  const auto [Field, Bits] =
      findMember(T->getPointeeType(),
                 StringRef(Call.Operands[2]->Text).trim('"'), F.Context);
  if (!Field)
    return "0";
  return c::parens(
      c::quote("*(const $0 *)(const void *)($1 + (const char *)($2))",
               typeName(bare(Field->getType(), F.Context), F.Context), Bits / 8,
               F.expression(*Call.Operands[1])));
}

} // namespace transver
