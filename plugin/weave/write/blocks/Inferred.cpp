//===- Inferred.cpp - Assertions of inferred facts ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/StackUsage.h"
#include "support/Convert.h"
#include "weave/discharge/InferredFacts.h"
#include "weave/unit/Instance.h"
#include "weave/write/Firing.h"

using namespace clang;

namespace transver {

Code expandINFERRED(Firing &F, const CExpr &Call) {
  const Expr *E = F.bound(Call.Operands[1]->Number).E;
  const ValueFacts Facts = F.Unit.Inferred->about(E);
  if (Facts.empty())
    return "1";
  const Code Value = F.expression(*Call.Operands[1]);
  if (Facts.Range) {
    Conversion ToRange;
    ToRange.From = bare(E->getType(), F.Context);
    ToRange.Preserved = *Facts.Range;
    const Code Check = buildConversionCheck(ToRange, Value, {}, F.Context);
    return Check.empty() ? "1" : c::parens(Check);
  }
  Codes All = {"1"};
  if (const uint64_t Size = Facts.Capacity)
    All.push_back(
        c::quote("(((const volatile char *)$0)[$1], 1)", Value, Size - 1));
  if (Facts.IsString)
    All.push_back(c::quote("$0((const char *)$1) <= $2ULL",
                           lengthFunction(F.Unit, "strlen", "char"), Value,
                           INT64_MAX));
  return c::parens(c::quote("$0 ? $1 : $2", Value, c::list(All, " && "),
                            Facts.IsNonNull ? "0" : "1"));
}

Code expandIF_PROVED(Firing &F, const CExpr &Call) {
  const CExpr &Condition = *Call.Operands[1];
  return F.Unit.Inferred->proves(Condition, F.Alt->Bound)
             ? c::parens(F.expression(Condition))
             : "1";
}

Code expandINITIALIZED(Firing &F, const CExpr &Call) {
  return expandASSIGNED(F, Call);
}

// No analysis infers these, so there is nothing to refute.
Code expandOWNED(Firing &, const CExpr &) { return "1"; }
Code expandLEAK_FREE(Firing &, const CExpr &) { return "1"; }

Code expandRACE_FREE(Firing &F, const CExpr &Call) {
  if (F.Unit.Inferred->Racy->count(F.S.E->Op.Node))
    return "1";
  // Announce the access early, and see whether ThreadSanitizer reports it.
  F.Unit.Shared.line(c::statements(
      "extern void __tsan_read_range(void *, unsigned long), "
      "__tsan_write_range(void *, unsigned long); "
      "static __thread int __transver_raced; "
      "__attribute__((disable_sanitizer_instrumentation)) "
      "void __tsan_on_report(void *report) { __transver_raced = !!report; }"));
  return c::parens(
      c::quote("__transver_raced = 0, (($2) ? __tsan_write_range : "
               "__tsan_read_range)((void *)($0), $1), !__transver_raced",
               F.expression(*Call.Operands[1]), F.expression(*Call.Operands[2]),
               F.expression(*Call.Operands[3])));
}

Code expandFRAME_BOUND(Firing &F, const CExpr &) {
  return estimateFrame(F.Program.F, &F.Unit.Inferred->Known).Upper;
}

Code expandSTACK_BOUND(Firing &F, const CExpr &) {
  return *F.Unit.Inferred->StackBytes;
}

Code expandREACHABLE(Firing &F, const CExpr &) {
  return F.Unit.Inferred->isReachable(F.S) ? "1" : "0";
}

Code expandRANKING(Firing &F, const CExpr &Call) {
  const TerminationArgument Argument =
      F.Unit.Inferred->Loops.lookup(F.S.Inst ? F.S.Inst->P->Loop : nullptr);
  const VarDecl *V = Argument.Variable;
  if (!V || F.Context.getTypeSize(V->getType()) > 64)
    return c::parens(F.expression(*Call.Operands[1]));
  const Code Name = F.Program.nameOf(V);
  Code Rank = c::cast(
      "unsigned long long",
      V->getType()->isPointerType() ? c::cast(F.Unit.AddressType, Name) : Name);
  // Map signed values to unsigned ones in the same order, or to their magnitude.
  if (V->getType()->isSignedIntegerOrEnumerationType())
    Rank = Argument.Moves == Monotonicity::Shrinks
               ? c::quote("($0 < 0 ? -$1 : $1)", Name, Rank)
               : c::quote("($0 ^ 1ULL << 63)", Rank);
  if (Argument.Moves == Monotonicity::Up)
    Rank = c::quote("~$0", Rank);
  return F.pass(c::parens(Rank), F.Context.UnsignedLongLongTy);
}

} // namespace transver
