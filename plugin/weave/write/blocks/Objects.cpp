//===- Objects.cpp - The building blocks for objects and strings ----------===//
// SPDX-License-Identifier: Apache-2.0
//
// These building blocks describe the memory of an lvalue: its address and size,
// its base pointer, and the remaining capacity of the variable or array member
// that contains it. Each helper returns empty code if a subexpression cannot be evaluated
// again.
//
//===----------------------------------------------------------------------===//

#include "analysis/value/IntervalTransfer.h"
#include "product/ArrayMembers.h"
#include "support/ast/LValue.h"
#include "weave/ghost/AssignedFlags.h"
#include "weave/write/Templates.h"

using namespace clang;

namespace transver {
namespace {

Code partOf(Firing &F, const Expr *Part) {
  return F.Shape ? F.Shape->value(Part) : F.Program.partText(Part, F.Text);
}

Code asNumber(const Firing &F, const Code &E) {
  return c::cast(F.Unit.AddressType, E);
}

Code addressAsNumber(Firing &F, const Expr *Object) {
  return asNumber(F, c::quote("&$0", partOf(F, Object)));
}

/// Returns the address of the lvalue \p Path as the sum of its base address,
/// indices and member offsets. The sum uses integer arithmetic, because pointer
/// arithmetic on a null or invalid pointer is undefined. Verifiers that track
/// the object of each pointer get `char *` arithmetic instead, which preserves
/// the object.
Code addressAsSum(Firing &F, const LValuePath &Path) {
  if (!F.Program.isValueAvailable(Path.From))
    return {};
  const bool IsPointer = F.Unit.hasValidityTest();
  Codes Sum = {c::quote(Path.IsPointer ? "($0)$1" : "($0)&$1",
                        IsPointer ? "char *" : F.Unit.AddressType,
                        partOf(F, Path.From))};
  for (const LValuePath::Index &I : llvm::reverse(Path.Indices)) {
    if (!I.Stride || !F.Program.isValueAvailable(I.S->getIdx()))
      return {};
    Sum.push_back(
        c::quote("$0 * $1", asNumber(F, partOf(F, I.S->getIdx())), *I.Stride));
  }
  if (Path.Offset)
    Sum.push_back(F.Shape ? F.Shape->offset(Path.Offset) : Path.Offset);
  const Code All = c::list(Sum, " + ");
  return IsPointer         ? asNumber(F, c::parens(All))
         : Sum.size() == 1 ? All
                           : c::parens(All);
}

Code addressOf(Firing &F, const Expr *E, const LValuePath &Path) {
  if (!E->isLValue() || isa<ExtVectorElementExpr>(E->IgnoreParens()) ||
      E->refersToMatrixElement() || (!Path.IsBitField && E->refersToBitField()))
    return {};
  const Code Sum = addressAsSum(F, Path);
  return !Sum.empty() || Path.IsBitField || E->refersToVectorElement()
             ? Sum
             : addressAsNumber(F, E);
}

Code sizeOf(Firing &F, const Expr *, const LValuePath &Path) {
  return !Path.Size ? Code() : F.Shape ? F.Shape->size(*Path.Size) : *Path.Size;
}

/// Returns, as an integer, the pointer through which the lvalue \p E is
/// accessed, without pointer arithmetic. If \p E is not accessed through a
/// pointer, returns the address of \p E.
Code baseOf(Firing &F, const Expr *E, const LValuePath &Path) {
  const Expr *Pointer = Path.base();
  if (!Pointer)
    return addressOf(F, E, Path);
  if (F.Program.isValueAvailable(Pointer))
    return asNumber(F, partOf(F, Pointer));
  Code Address = addressOf(F, E, Path);
  if (!Path.isDirect() || Address.empty())
    return Address; // The base pointer cannot be recovered.
  return c::parens(c::quote("$0 - $1", Address, Path.Offset));
}

/// Returns the condition that all indices in \p E are within their arrays.
Code isInBounds(Firing &F, const Expr *E, const LValuePath &Path) {
  Codes All;
  for (const LValuePath::Index &I : llvm::reverse(Path.Indices)) {
    if (!I.Length || isConstantInBounds(I, F.Context))
      continue;
    const Expr *Array = getDecayedArray(I.S->getBase()), *Index = I.S->getIdx();
    if (F.Program.isValueAvailable(Index))
      All.push_back(
          c::quote("$0 < $1", asNumber(F, partOf(F, Index)), *I.Length));
    else if (I.S == E->IgnoreParens() && !Array->HasSideEffects(F.Context))
      All.push_back(c::quote("$0 - $1 < sizeof $2", addressAsNumber(F, E),
                             addressAsNumber(F, Array), partOf(F, Array)));
    else
      return {};
  }
  // Handle `*(a + i)` for an array `a`.
  if (const Expr *Array = Path.IsPointer ? Path.variable() : nullptr;
      Array && !Array->getType()->isIncompleteType()) {
    const Code Address = addressOf(F, E, Path), Size = sizeOf(F, E, Path);
    if (Address.empty() || Size.empty())
      return {};
    All.push_back(c::quote("$0 - $1 <= sizeof $2 - $3", Address,
                           addressAsNumber(F, Array), partOf(F, Array), Size));
  }
  return All.empty() ? "1" : c::parens(c::list(All, " && "));
}

/// Returns the number of bytes from the pointer \p E to the end of the variable
/// it is derived from, or \p Otherwise if there is no such variable.
Code capacityInVariable(Firing &F, const Expr *E, const Code &Otherwise) {
  const Expr *Pointer = stripPointerArithmetic(E),
             *Object = getDecayedArray(Pointer);
  const auto *Of = dyn_cast<UnaryOperator>(Pointer);
  if (!Object && Of && Of->getOpcode() == UO_AddrOf)
    Object = Of->getSubExpr()->IgnoreParens();
  const Expr *From = E->IgnoreParens();
  while (From != Pointer && isa<CastExpr>(From))
    From = cast<CastExpr>(From)->getSubExpr()->IgnoreParens();
  const bool IsBeginning =
      Object && isa<DeclRefExpr>(Object) && From == Pointer;
  while (Object && !isa<DeclRefExpr>(Object)) {
    const LValuePath Path(Object, F.Context);
    if (Path.IsPointer || !Path.variable()) {
      Pointer = Path.base();
      break;
    }
    Object = Path.variable();
  }
  const auto *Ref = dyn_cast_or_null<DeclRefExpr>(Object);
  if (!Ref || !isa<VarDecl>(Ref->getDecl()) ||
      Ref->getType()->isIncompleteType()) {
    // No bytes are valid at a pointer derived from null, whatever its offset.
    return Pointer && Pointer != From && Pointer->getType()->isPointerType() &&
                   F.Program.isValueAvailable(Pointer)
               ? c::parens(
                     c::quote("$0 ? $1 : 0", partOf(F, Pointer), Otherwise))
               : Otherwise;
  }
  // Refer to the variable by its name, even if its value was saved in a
  // temporary, because the temporary has a different address.
  Code Variable = F.Program.nameOf(cast<VarDecl>(Ref->getDecl())),
       Size = c::quote("sizeof $0", Variable);
  if (IsBeginning)
    return Size;
  const Code Capacity = c::quote("($0)&$1 + $2 - ($0)$3", F.Unit.AddressType,
                                 Variable, Size, partOf(F, E));
  return c::parens(c::quote("$0 <= $1 ? $0 : 0", Capacity, Size));
}

/// Returns the number of bytes from the pointer \p E to the end of its array member or
/// variable, or the maximum value if it is derived from neither.
Code capacityAt(Firing &F, const Expr *E, const LValuePath &) {
  const auto [Array, IsAtStart] = boundingMemberOf(E, F.Context);
  if (!Array || (!IsAtStart && Array->HasSideEffects(F.Context)))
    return capacityInVariable(F, E, asNumber(F, "-1"));
  Code InMember = asNumber(F, sizeInBytes(Array->getType(), F.Context));
  if (!IsAtStart)
    InMember = c::parens(c::quote("$0 <= $1 ? $1 - ($0) : 0",
                                  c::quote("$0 - $1", asNumber(F, partOf(F, E)),
                                           addressAsNumber(F, Array)),
                                  InMember));
  if (!isIndirect(Array))
    return InMember;
  // The struct itself may lie outside its variable.
  const Code InVariable = capacityInVariable(F, E, InMember);
  const LValuePath Path(Array, F.Context);
  return Path.IsPointer && !Path.variable() &&
                 isa<DeclRefExpr>(Path.base()->IgnoreParenImpCasts())
             ? InVariable
             : c::parens(c::quote("$0 < $1 ? $0 : $1", InVariable, InMember));
}

Code isAssigned(Firing &F, const Expr *E, const LValuePath &) {
  return F.Unit.Flags ? F.Unit.Flags->textOf(E) : "1";
}

/// Translates \p Call, a built-in function such as ADDRESS($1) or SIZE($1), by
/// applying \p Compute to the captured operand. \p IsTruth is true if the
/// result is a condition rather than an address or size.
Code expandObjectQuery(Firing &F, const CExpr &Call,
                       Code (*Compute)(Firing &, const Expr *,
                                       const LValuePath &),
                       bool IsTruth = false) {
  const Expr *E = F.bound(Call.Operands[1]->Number).E;
  const Code Value = E ? Compute(F, E, LValuePath(E, F.Context)) : Code();
  if (Value.empty())
    return F.problem(Call.Operands[0]->Text +
                     " needs an addressable object whose address can be "
                     "computed without side effects");
  const bool IsConstant =
      Value.is(c::Kind::Text) && llvm::isDigit(Value.text().front());
  return IsConstant ? Value
                    : F.pass(Value, IsTruth ? QualType(F.Context.IntTy)
                                            : F.Context.getUIntPtrType());
}

} // namespace

Code expandADDRESS(Firing &F, const CExpr &Call) {
  return expandObjectQuery(F, Call, addressOf);
}
Code expandSIZE(Firing &F, const CExpr &Call) {
  return expandObjectQuery(F, Call, sizeOf);
}
Code expandBASE(Firing &F, const CExpr &Call) {
  return expandObjectQuery(F, Call, baseOf);
}
Code expandROOM(Firing &F, const CExpr &Call) {
  return expandObjectQuery(F, Call, capacityAt);
}
Code expandDISJOINT(Firing &F, const CExpr &Call) {
  const auto Number = [&](unsigned I) {
    return asNumber(F, c::parens(F.expression(*Call.Operands[I])));
  };
  // Equal pointers are allowed, because compilers copy structs with memcpy().
  return c::parens(c::quote("!($0 - $1) || ($0 - $1 >= $2 && $1 - $0 >= $2)",
                            Number(1), Number(2), Number(3)));
}
Code expandINBOUNDS(Firing &F, const CExpr &Call) {
  return expandObjectQuery(F, Call, isInBounds, /*IsTruth=*/true);
}
Code expandASSIGNED(Firing &F, const CExpr &Call) {
  return expandObjectQuery(F, Call, isAssigned, /*IsTruth=*/true);
}

Code expandSTRLEN(Firing &F, const CExpr &Call) {
  const Code Function = lengthFunction(F.Unit, "strlen", "char");
  return c::call(Function, F.expression(*Call.Operands[1]));
}

Code expandWCSLEN(Firing &F, const CExpr &Call) {
  const Code Function = lengthFunction(
      F.Unit, "wcslen", typeName(F.Context.getWideCharType(), F.Context));
  return c::call(Function, F.expression(*Call.Operands[1]));
}

} // namespace transver
