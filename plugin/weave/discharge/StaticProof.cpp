//===- StaticProof.cpp - Proving assertions statically --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/StaticProof.h"
#include "analysis/effects/PointerAlignment.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/MemoryFacts.h"
#include "product/ArrayMembers.h"
#include "support/Convert.h"
#include "support/Library.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/Basic/TargetInfo.h"
#include "llvm/ADT/StringSwitch.h"

using namespace clang;
using llvm::APInt;

namespace transver {
namespace {

constexpr unsigned Bits = Interval::IntervalBits;

/// The possible values of an expression. IsUnsigned means that a comparison
/// with it may be performed in an unsigned type.
struct Values {
  Interval Range;
  bool IsUnsigned = false;
};

Values truth(bool MayFail, bool MayHold) {
  return {{APInt(Bits, MayFail ? 0 : 1), APInt(Bits, MayHold ? 1 : 0)}};
}

/// Returns the range of all positive values.
Values positive() {
  return {{APInt(Bits, 1), APInt::getMaxValue(Bits - 1).zext(Bits)}, true};
}

Values number(uint64_t N) { return {{APInt(Bits, N), APInt(Bits, N)}}; }

/// Returns true if \p A and \p B, where null stands for a literal, do not
/// overlap.
bool areDistinct(const VarDecl *A, const VarDecl *B) {
  return A != B && llvm::none_of(std::array{A, B}, [](const VarDecl *V) {
           return V && (isAlias(*V) || hasSignificantAsmLabel(*V));
         });
}

/// Returns true if the lvalue \p E is part of a declared object or string
/// literal.
bool isInDeclaredObject(const Expr *E) {
  E = rootOf(E).Object;
  // A weak symbol may have a null address.
  const auto *Ref = dyn_cast<DeclRefExpr>(E);
  return isa<clang::StringLiteral>(E) || (Ref && !Ref->getDecl()->isWeak());
}

/// Returns true if the pointer \p E is syntactically non-null, like `&x`.
bool isNeverNull(const Expr *E) {
  for (;;) {
    E = E->IgnoreParens();
    const auto *Cast = dyn_cast<CastExpr>(E);
    if (!Cast)
      break;
    switch (Cast->getCastKind()) {
    case CK_ArrayToPointerDecay:
    case CK_FunctionToPointerDecay:
      return isInDeclaredObject(Cast->getSubExpr());
    case CK_BitCast:
    case CK_NoOp:
      E = Cast->getSubExpr();
      continue;
    default:
      return false;
    }
  }
  const auto *U = dyn_cast<UnaryOperator>(E);
  if (!U || U->getOpcode() != UO_AddrOf)
    return false;
  // For `&p->m`, the validity of `p` is checked at the `->`.
  const Expr *Object = U->getSubExpr()->IgnoreParens();
  return isa<MemberExpr>(Object) || isInDeclaredObject(Object);
}

/// Returns the object whose address \p E takes, by `&` or by array decay, or
/// null.
const Expr *objectAt(const Expr *E) {
  E = E->IgnoreParens();
  while (const auto *Cast = dyn_cast<CastExpr>(E)) {
    if (Cast->getCastKind() == CK_ArrayToPointerDecay)
      return Cast->getSubExpr()->IgnoreParens();
    if (Cast->getCastKind() != CK_BitCast && Cast->getCastKind() != CK_NoOp)
      return nullptr;
    E = Cast->getSubExpr()->IgnoreParens();
  }
  const auto *U = dyn_cast<UnaryOperator>(E);
  return U && U->getOpcode() == UO_AddrOf ? U->getSubExpr()->IgnoreParens()
                                          : nullptr;
}

/// Strips loads and value-preserving casts from the pointer \p E. Returns null
/// if it has any other cast.
const Expr *withoutCasts(const Expr *E) {
  E = E->IgnoreParens();
  while (const auto *Cast = dyn_cast<CastExpr>(E)) {
    const CastKind K = Cast->getCastKind();
    if (K != CK_LValueToRValue && K != CK_NoOp && K != CK_BitCast)
      return nullptr;
    E = Cast->getSubExpr()->IgnoreParens();
  }
  return E;
}

bool isKnownString(const Expr *E, const KnownValues &Known) {
  if (const auto *Text =
          dyn_cast<clang::StringLiteral>(E->IgnoreParenImpCasts()))
    return Text->getCharByteWidth() == 1;
  E = withoutCasts(E);
  return E && (Known.Strings.count(E) || Known.ModelStrings.count(E));
}

class Evaluator {
public:
  Evaluator(const Bindings &Bound, ASTContext &Context, bool ShiftIsValue,
            const KnownValues *Known)
      : Bound(Bound), Context(Context), ShiftIsValue(ShiftIsValue),
        Known(Known) {}

  std::optional<Values> evaluate(const CExpr &E) {
    switch (E.K) {
    case CExpr::Kind::Number: {
      uint64_t Value;
      StringRef Digits = StringRef(E.Text).rtrim("uUlL");
      if (Digits.getAsInteger(0, Value))
        return std::nullopt;
      Values V = number(Value);
      V.IsUnsigned = StringRef(E.Text).contains_insensitive('u');
      // A constant such as 0xffffffff is unsigned even without a suffix, if its
      // highest bit is the sign bit of a type.
      if (!V.IsUnsigned && Digits[0] == '0' &&
          (Value >> (Context.getTargetInfo().getIntWidth() - 1) == 1 ||
           Value >> 31 == 1 || Value >> 63))
        return std::nullopt;
      return V;
    }
    case CExpr::Kind::Capture:
      return evaluateCapture(E.Number);
    case CExpr::Kind::Prefix: {
      if (E.Text != "!")
        return std::nullopt;
      std::optional<Values> V = evaluate(*E.Operands[0]);
      if (!V)
        return std::nullopt;
      return truth(!isZero(*V), mayBeZero(*V));
    }
    case CExpr::Kind::Binary:
      return evaluateBinary(E);
    case CExpr::Kind::Call:
      return evaluateBuildingBlock(E);
    case CExpr::Kind::Cast: {
      // Only casts to `unsigned long` and `unsigned long long` are supported,
      // which automata use for unsigned comparisons.
      std::optional<Values> V = evaluate(*E.Operands[0]);
      unsigned Width =
          llvm::StringSwitch<unsigned>(E.Text)
              .Case("unsigned long long", 64)
              .Case("unsigned long", Context.getTargetInfo().getLongWidth())
              .Default(0);
      if (!Width)
        return std::nullopt;
      Interval All = {APInt(Bits, 0), APInt::getMaxValue(Width).zext(Bits)};
      bool Keeps =
          V && V->Range.Low.sge(All.Low) && V->Range.High.sle(All.High);
      return Values{Keeps ? V->Range : All, true};
    }
    default:
      return std::nullopt;
    }
  }

  static bool mayBeZero(const Values &V) {
    return !V.Range.Low.isStrictlyPositive() && !V.Range.High.isNegative();
  }
  static bool isZero(const Values &V) {
    return V.Range.isPoint() && V.Range.Low.isZero();
  }

private:
  /// Returns true if \p E is a pointer that is known to be non-null.
  bool isKnownObject(const Expr *E) const {
    if (!Known || !E->getType()->isPointerType())
      return false;
    const Expr *Array = objectAt(E);
    E = Array && !withoutCasts(E) ? Array : withoutCasts(E);
    if (!E)
      return false;
    // The result of a library function that never returns null is valid, and so
    // is a pointer that is loaded through that result, as in
    // `(*__ctype_b_loc())[c]`.
    const auto *Through = dyn_cast<UnaryOperator>(E);
    const Expr *From = Through && Through->getOpcode() == UO_Deref
                           ? Through->getSubExpr()->IgnoreParenImpCasts()
                           : E;
    const auto *Call = dyn_cast<CallExpr>(From);
    if (Call && isCallOf(Call, Trait::ReturnsNonNull))
      return true;
    // Incrementing or decrementing a pointer keeps it non-null.
    if (const auto *U = dyn_cast<UnaryOperator>(E);
        U && U->isIncrementDecrementOp())
      E = U->getSubExpr()->IgnoreParens();
    const Interval *Value = Known->find(E);
    return Value && Value->Low.isStrictlyPositive();
  }
  std::optional<Values> evaluateCapture(unsigned N) {
    if (N == 0 || N >= Bound.size() || !Bound[N].E)
      return std::nullopt;
    const Expr *E = Bound[N].E;
    Values V;
    if (E->isNullPointerConstant(Context, Expr::NPC_NeverValueDependent) &&
        E->getType()->isPointerType())
      return Values{number(0).Range, true};
    if (isNeverNull(E) || isKnownObject(E))
      return positive();
    if (!intervalOf(E, Context, V.Range, Known))
      return std::nullopt;
    V.IsUnsigned = E->getType()->isUnsignedIntegerOrEnumerationType();
    return V;
  }

  std::optional<Values> evaluateBinary(const CExpr &E) {
    // Recognize `ROOM(p) > STRLEN(p)`, which says that more bytes are valid at
    // `p` than the length of the string there. It holds whenever `p` is known
    // to point to a null-terminated string.
    if (E.Text == ">" && E.Operands[0]->K == CExpr::Kind::Call &&
        E.Operands[0]->Operands.size() == 2) {
      const unsigned N = E.Operands[0]->Operands[1]->Number;
      if (isBlockOnCapture(*E.Operands[0], "ROOM", N) &&
          isBlockOnCapture(*E.Operands[1], "STRLEN", N) && isString(N) &&
          !boundingMemberOf(Bound[N].E, Context).Array)
        return truth(false, true);
    }
    std::optional<Values> L = evaluate(*E.Operands[0]);
    if (E.Text == "&&" || E.Text == "||") {
      std::optional<Values> R = evaluate(*E.Operands[1]);
      bool IsAnd = E.Text == "&&";
      auto MayFail = [](const std::optional<Values> &V) {
        return !V || mayBeZero(*V);
      };
      auto MayHold = [](const std::optional<Values> &V) {
        return !V || !isZero(*V);
      };
      return IsAnd ? truth(MayFail(L) || MayFail(R), MayHold(L) && MayHold(R))
                   : truth(MayFail(L) && MayFail(R), MayHold(L) || MayHold(R));
    }
    if (!L)
      return std::nullopt;
    std::optional<Values> R = evaluate(*E.Operands[1]);
    if (!R)
      return std::nullopt;
    const APInt &A = L->Range.Low, &B = L->Range.High;
    const APInt &C = R->Range.Low, &D = R->Range.High;
    if (E.Text == "*" || E.Text == "+") {
      // The type of the result is not known, but it is at least as wide as int.
      if (A.isNegative() || C.isNegative() || !B.isIntN(64) || !D.isIntN(64))
        return std::nullopt;
      const Interval Exact = E.Text == "*" ? interval::mul(L->Range, R->Range)
                                           : interval::add(L->Range, R->Range);
      if (!interval::leq(Exact, intervalOfType(Context.IntTy, Context)))
        return std::nullopt;
      return Values{Exact, true};
    }
    // A comparison with zero is unaffected by conversion to an unsigned type.
    if (E.Text == "!=" || E.Text == "==") {
      bool MayDiffer = !(L->Range.isPoint() && R->Range.isPoint() && A == C);
      bool MayEqual = !B.slt(C) && !D.slt(A);
      if ((L->IsUnsigned || R->IsUnsigned) &&
          (A.isNegative() || C.isNegative()) && !isZero(*L) && !isZero(*R))
        return std::nullopt;
      return E.Text == "!=" ? truth(MayEqual, MayDiffer)
                            : truth(MayDiffer, MayEqual);
    }
    if ((L->IsUnsigned || R->IsUnsigned) && (A.isNegative() || C.isNegative()))
      return std::nullopt;
    if (E.Text == "<")
      return truth(!B.slt(C), A.slt(D));
    if (E.Text == "<=")
      return truth(!B.sle(C), A.sle(D));
    if (E.Text == ">")
      return truth(!A.sgt(D), B.sgt(C));
    if (E.Text == ">=")
      return truth(!A.sge(D), B.sge(C));
    return std::nullopt;
  }

  /// Returns a lower bound on the number of valid bytes that start at element
  /// \p Index of an array with element type \p T. \p Capacity is the number of
  /// valid bytes at the start of the array.
  uint64_t capacityFrom(uint64_t Capacity, const Expr *Index,
                        QualType T) const {
    Interval By;
    const uint64_t Size = sizeInBytes(T, Context);
    if (!Size || !intervalOf(Index, Context, By, Known) ||
        By.Low.isNegative() || By.High.uge(Capacity / Size))
      return 0;
    return Capacity - Size * By.High.getLimitedValue();
  }
  /// Returns a lower bound on the number of valid bytes that start at the
  /// address of the lvalue \p E. The result is 0 unless \p E is known to lie in
  /// a live object and all its indices are in bounds.
  uint64_t capacityAt(const Expr *E) const {
    E = E->IgnoreParens();
    if (const auto *Member = dyn_cast<MemberExpr>(E)) {
      const auto *F = dyn_cast<FieldDecl>(Member->getMemberDecl());
      const uint64_t Capacity = Member->isArrow()
                                    ? capacityOf(Member->getBase())
                                    : capacityAt(Member->getBase());
      const uint64_t Offset =
          F ? Context.getFieldOffset(F) / Context.getCharWidth() : Capacity;
      return Capacity > Offset ? Capacity - Offset : 0;
    }
    if (const auto *Element = dyn_cast<ArraySubscriptExpr>(E)) {
      uint64_t Capacity = capacityOf(Element->getBase());
      if (const Expr *Array = getDecayedArray(Element->getBase()))
        Capacity = std::min(Capacity, sizeInBytes(Array->getType(), Context));
      return capacityFrom(Capacity, Element->getIdx(), Element->getType());
    }
    if (const auto *U = dyn_cast<UnaryOperator>(E))
      return U->getOpcode() == UO_Deref ? capacityOf(U->getSubExpr()) : 0;
    const auto *Name = dyn_cast<DeclRefExpr>(E);
    return isa<clang::StringLiteral>(E) ||
                   (Name && isa<VarDecl>(Name->getDecl()) &&
                    !Name->getDecl()->isWeak())
               ? sizeInBytes(E->getType(), Context)
               : 0;
  }
  /// Returns a lower bound on the number of valid bytes that start at the
  /// address in the pointer \p E, or 0 if nothing is known.
  uint64_t capacityOf(const Expr *E) const {
    E = E->IgnoreParens();
    if (const Expr *Object = objectAt(E))
      return capacityAt(Object);
    E = withoutCasts(E);
    if (!E)
      return 0;
    if (const auto *B = dyn_cast<BinaryOperator>(E);
        B && B->getOpcode() == BO_Add && E->getType()->isPointerType()) {
      const bool IsLeft = B->getLHS()->getType()->isPointerType();
      return capacityFrom(capacityOf(IsLeft ? B->getLHS() : B->getRHS()),
                          IsLeft ? B->getRHS() : B->getLHS(),
                          E->getType()->getPointeeType());
    }
    if (const auto *Call = dyn_cast<CallExpr>(E)) {
      // A result that points into an argument may be freed.
      return isCallOf(Call, Trait::ReturnsNonNull) &&
                     llvm::none_of(Call->arguments(),
                                   [](const Expr *A) {
                                     return A->getType()->isPointerType();
                                   })
                 ? sizeInBytes(E->getType()->getPointeeType(), Context)
                 : 0;
    }
    const Interval *Value = Known->find(E);
    return Value && Value->Low.isStrictlyPositive() ? Known->Capacity.lookup(E)
                                                    : 0;
  }
  /// Returns true if the lvalue \p E is a string character read by a library
  /// model.
  bool isModelStringRead(const Expr *E) const {
    E = E->IgnoreParens();
    if (!E->getType()->isCharType())
      return false;
    if (const auto *Element = dyn_cast<ArraySubscriptExpr>(E))
      E = Element->getBase();
    else if (const auto *U = dyn_cast<UnaryOperator>(E);
             U && U->getOpcode() == UO_Deref)
      E = U->getSubExpr();
    else
      return false;
    for (;;) { // Find the underlying pointer variable.
      E = E->IgnoreParenCasts();
      if (const auto *U = dyn_cast<UnaryOperator>(E);
          U && U->isIncrementDecrementOp())
        E = U->getSubExpr();
      else if (const auto *B = dyn_cast<BinaryOperator>(E);
               B && B->isAdditiveOp() && B->getType()->isPointerType())
        E = B->getLHS()->getType()->isPointerType() ? B->getLHS() : B->getRHS();
      else
        return Known->ModelStrings.count(E);
    }
  }
  /// Returns true if the operand that the pattern captured as `$N` is known to
  /// point to a null-terminated string.
  bool isString(unsigned N) const {
    const Expr *E = N && N < Bound.size() ? Bound[N].E : nullptr;
    return E && Known && isKnownString(E, *Known);
  }
  static bool isBlockOnCapture(const CExpr &E, StringRef Block, unsigned N) {
    return E.K == CExpr::Kind::Call && E.Operands.size() == 2 &&
           E.Operands[0]->Text == Block &&
           E.Operands[1]->K == CExpr::Kind::Capture &&
           E.Operands[1]->Number == N;
  }

  /// Returns true if the lvalue that the pattern captured as `$N` is known to
  /// lie entirely in valid memory.
  bool isInside(unsigned N) const {
    const Expr *E = N < Bound.size() ? Bound[N].E : nullptr;
    if (!E || !E->isLValue())
      return false;
    if (isModelStringRead(E))
      return true;
    if (isa<CompoundLiteralExpr>(stripMembers(E)))
      return true;
    const uint64_t Size = sizeInBytes(E->getType(), Context);
    return Size && capacityAt(E) >= Size;
  }
  uint64_t capacityOfCapture(unsigned N) const {
    const Expr *E = N && N < Bound.size() ? Bound[N].E : nullptr;
    return E && E->getType()->isPointerType() ? capacityOf(E) : 0;
  }

  /// Returns true if \p Call copies at most one element of an array variable to another element, or to itself.
  bool copiesBetweenElements(const CallExpr &Call) const {
    const auto ArrayOf = [&](unsigned I) -> const VarDecl * {
      const Expr *Object = objectAt(Call.getArg(I));
      const auto *Element =
          Object ? dyn_cast<ArraySubscriptExpr>(Object->IgnoreParens())
                 : nullptr;
      Interval Size;
      return Element && intervalOf(Call.getArg(2), Context, Size, Known) &&
                     Size.High.ule(sizeInBytes(Element->getType(), Context))
                 ? namedVariable(Element->getBase()->IgnoreParenImpCasts())
                 : nullptr;
    };
    const VarDecl *Array = Call.getNumArgs() > 2 ? ArrayOf(0) : nullptr;
    return Array && Array->getType()->isArrayType() && Array == ArrayOf(1);
  }
  /// Returns true if \p A and \p B capture pointers into different objects.
  bool areDisjoint(const CExpr &A, const CExpr &B) const {
    if (A.K != CExpr::Kind::Capture || B.K != CExpr::Kind::Capture ||
        !Bound[A.Number].E || !Bound[B.Number].E)
      return false;
    const Expr *First = Bound[A.Number].E, *Second = Bound[B.Number].E;
    if (isa<clang::StringLiteral>(Second->IgnoreParenCasts()))
      return true;
    if (const Expr *X = objectAt(First), *Y = objectAt(Second);
        X && Y && isInDeclaredObject(X) && isInDeclaredObject(Y) &&
        areDistinct(variableOf(X), variableOf(Y)))
      return true;
    const auto *Call = dyn_cast_or_null<CallExpr>(Bound[0].E);
    return Call && Call->getNumArgs() > 1 && Known &&
           copiesBetweenElements(*Call) &&
           Call->getArg(0)->IgnoreParenCasts() == First->IgnoreParenCasts() &&
           Call->getArg(1)->IgnoreParenCasts() == Second->IgnoreParenCasts();
  }

  std::optional<Values> evaluateBuildingBlock(const CExpr &E) {
    StringRef Block = E.Operands[0]->Text;
    // The automaton's built-in function WITHIN detects accesses outside a live
    // heap block. It never fails for an access to a variable, because a
    // variable cannot overlap a heap block.
    if (Known && Block == "WITHIN" && E.Operands.size() == 5) {
      const CExpr &By = *E.Operands[2];
      bool Holds = false;
      if (By.K == CExpr::Kind::Capture) {
        const uint64_t Capacity = capacityOfCapture(By.Number);
        // An access to a variable satisfies WITHIN whatever its size. A
        // separate assertion, which uses ROOM, checks the bounds of the
        // variable.
        Holds = Capacity && objectAt(Bound[By.Number].E);
        const CExpr &Size = *E.Operands[4];
        const bool IsAll =
            Size.K == CExpr::Kind::Binary && Size.Text == "+" &&
            isBlockOnCapture(*Size.Operands[0], "STRLEN", By.Number) &&
            Size.Operands[1]->Text == "1";
        if (!Holds && (IsAll || Size.Text == "1"))
          Holds = isString(By.Number);
        if (Capacity && !Holds)
          if (const std::optional<Values> Size = evaluate(*E.Operands[4]))
            Holds = Size->Range.High.ule(Capacity);
      } else if (By.K == CExpr::Kind::Call && By.Operands.size() == 2) {
        Holds = isInside(By.Operands[1]->Number);
      }
      return Holds ? std::optional<Values>(truth(false, true)) : std::nullopt;
    }
    if (Block == "DISJOINT")
      return truth(!areDisjoint(*E.Operands[1], *E.Operands[2]), true);
    if (E.Operands.size() != 2 || E.Operands[1]->K != CExpr::Kind::Capture)
      return std::nullopt;
    unsigned N = E.Operands[1]->Number;
    if (N >= Bound.size())
      return std::nullopt;
    if (Known && (Block == "BASE" || Block == "INBOUNDS"))
      return isInside(N) ? std::optional<Values>(positive()) : std::nullopt;
    if (Known && Block == "STRLEN") {
      const Expr *Object =
          capacityOfCapture(N) ? objectAt(Bound[N].E) : nullptr;
      const auto *Text = dyn_cast_or_null<clang::StringLiteral>(Object);
      if (Text && Text->getCharByteWidth() == 1)
        return number(Text->getString().split('\0').first.size());
      return std::nullopt;
    }
    if (Known && Block == "ROOM") {
      Values Capacity = positive(); // Only the lower bound is known.
      uint64_t Bytes = capacityOfCapture(N);
      if (const auto [Array, IsAtStart] = boundingMemberOf(Bound[N].E, Context);
          Array)
        Bytes = IsAtStart
                    ? std::min(Bytes, sizeInBytes(Array->getType(), Context))
                    : 0;
      Capacity.Range.Low = APInt(Bits, Bytes);
      return Capacity.Range.Low.isZero() ? std::nullopt
                                         : std::optional<Values>(Capacity);
    }
    if (Block == "FITS" && Bound[0].E) {
      Conversion C;
      Arith A;
      A.ShiftIsValue = ShiftIsValue;
      if (Bound[0].IsConversion
              ? getConversion(Bound[0].E, Context, C) &&
                    isValuePreserving(C, Context)
              : getArith(Bound[0].E->IgnoreParenImpCasts(), Context, A) &&
                    alwaysFits(A, Context, Known))
        return truth(false, true);
    }
    if (Block == "ALIGNED" && Bound[N].E)
      return truth(getPointeeAlignment(Bound[N].E->getType(), Context) > 1,
                   true);
    if (Block == "LENGTH" && Bound[N].E)
      if (const std::optional<APInt> Length = lengthOf(Bound[N].E, Context))
        return Values{{Length->zext(Bits), Length->zext(Bits)}};
    if (Block == "WIDTH") {
      QualType Type = typeOfCapture(N, Bound, Context);
      if (Type.isNull() || !Type->isIntegralOrEnumerationType())
        return std::nullopt;
      return number(Context.getIntWidth(Type));
    }
    return std::nullopt;
  }

  const Bindings &Bound;
  ASTContext &Context;
  const bool ShiftIsValue;
  const KnownValues *Known;
};

} // namespace

bool printsValidStrings(const CallExpr &Call, const KnownValues *Known) {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!Known || !F || !F->isVariadic() || !F->getNumParams())
    return false;
  const unsigned Format = F->getNumParams() - 1;
  const auto Variadic = llvm::drop_begin(Call.arguments(), Format + 1);
  return isa<clang::StringLiteral>(
             Call.getArg(Format)->IgnoreParenImpCasts()) &&
         llvm::all_of(Variadic, [&](const Expr *E) {
           return !E->getType()->isPointerType() || isKnownString(E, *Known);
         });
}

std::optional<APInt> lengthOf(const Expr *E, const ASTContext &Context) {
  const clang::ArrayType *Array =
      Context.getAsArrayType(completedTypeOf(E->IgnoreParenImpCasts()));
  if (!Array || isa<VariableArrayType>(Array))
    return std::nullopt;
  const auto *Constant = dyn_cast<ConstantArrayType>(Array);
  // Length 0 marks a flexible member, or an array that is defined elsewhere.
  const VarDecl *V = namedVariable(E->IgnoreParenImpCasts());
  if (Constant && (!Constant->getSize().isZero() || (V && V->hasDefinition())))
    return Constant->getSize();
  return APInt::getSignedMaxValue(
      Context.getTypeSize(Context.getPointerDiffType()));
}

bool holdsForAll(const CExpr &E, const Bindings &Bound, ASTContext &Context,
                 bool ShiftIsValue, const KnownValues *Known) {
  // Try the right operand of `&&` first, because an attempt to prove it usually
  // fails sooner.
  if (E.K == CExpr::Kind::Binary && E.Text == "&&")
    return holdsForAll(*E.Operands[1], Bound, Context, ShiftIsValue, Known) &&
           holdsForAll(*E.Operands[0], Bound, Context, ShiftIsValue, Known);
  std::optional<Values> V =
      Evaluator(Bound, Context, ShiftIsValue, Known).evaluate(E);
  return V && !Evaluator::mayBeZero(*V);
}

} // namespace transver
