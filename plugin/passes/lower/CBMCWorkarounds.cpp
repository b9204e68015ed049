//===- CBMCWorkarounds.cpp - Constructs that CBMC misinterprets -----------===//
// SPDX-License-Identifier: Apache-2.0
//
// A front end that silently misinterprets C produces wrong proofs. Compiler
// test suites revealed these cases in CBMC 6.6, which are rewritten:
//
//   int t[9] = {[0 ... 8] = 1};
//       Initializes only t[0]. Each element gets its own designator.
//   *p = (struct s){p->b, p->a};
//       Reads p->a after writing it. The literal goes through a temporary.
//   log("%d", c); f(a == b);
//       Omits the default argument promotions. They become explicit casts.
//   "\0002", "\u20ac", '\377a', 0.1L
//       Has other values. All but plain literals are respelled (Constants.cpp).
//   enum { A, B } e; e >= 0
//       Treats an unsigned enum as signed. A cast is added.
//   extern int a[]; ... int a[3];
//       Has no size before the definition. The size is added.
//   (int)x with a floating x that is out of range
//       Has one fixed result. The result becomes nondeterministic.
//   long double arithmetic; the bits of a NaN
//       Differ from the machine's. They become nondeterministic.
//   x / y with a subnormal x
//       Loses digits. Both operands are scaled first.
//   a - 1 < a
//       Is false, since offsets are unsigned. The difference is compared with 0.
//   (uintptr_t)(p + 8), where container_of has moved p before its object
//       Carries from the offset into the object's number. A temporary is used.
//   s.bits /= n
//       Computes in the wrong type. The assignment is spelled out.
//   _Generic, sizeof(a ? b : c), sizeof(va_list), _Alignof, __builtin_constant_p
//       Follow other typing rules. Clang's result is substituted.
//   p = calloc(n, 4); p[1] = -1; p[i] = 1;
//       Loses the second store. An infeasible store makes the zeros nonconstant.
//   __c11_atomic_load(p, order)
//       Is unknown. GCC's __atomic builtin is used instead.
//
// These cases cannot be rewritten:
//
//   (long long)v         converts the elements of a vector, not its bits
//   z == 0               distinguishes 0 and -0 in complex numbers
//   z / w, z * w         overflow where the compiler's runtime does not
//   again:; int x;       makes x a new object after `goto again`
//   pthread_cancel(t)    does not stop t
//   a recursive mutex    deadlocks when it is locked twice
//
// For them, a failing static assertion at the end of the output makes CBMC
// reject the program. The same holds for very long designator ranges, and for
// side effects in a parameter's array size, a range designator's value or the
// second argument of __builtin_expect.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/CBMCFeatures.h"
#include "passes/lower/Locals.h"
#include "passes/lower/Pass.h"
#include "support/Compat.h"
#include "support/Convert.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "clang/Basic/Builtins.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/SaveAndRestore.h"

using namespace clang;

namespace transver {
namespace {

/// The limit on the total number of elements expanded from range designators.
constexpr uint64_t MaxElements = 1 << 17;

class WorkaroundWriter : public Visitor {
public:
  explicit WorkaroundWriter(LoweredUnit &Unit)
      : Context(Unit.Context), Tokens(Unit.Tokens), Edits(Unit.Edits),
        Features(findCBMCFeatures(Context)) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    const llvm::SaveAndRestore<bool> Outer(IsInModel, isModelCode(*F));
    return Visitor::TraverseFunctionDecl(F);
  }

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    // CBMC substitutes an alias like a macro, from its declaration on.
    if (const auto *Alias = findAttribute<AliasAttr>(*E->getDecl()))
      if (Alias->getLocation().isValid() && E->getLocation().isValid() &&
          Context.getSourceManager().isBeforeInTranslationUnit(
              E->getLocation(), Alias->getLocation()))
        Refused = "an alias that is used before its declaration";
    // CBMC gives all enumerators the type that the largest needs.
    if (const auto *Enum = dyn_cast<EnumDecl>(E->getDecl()->getDeclContext());
        Enum &&
        std::max(Enum->getNumPositiveBits() + 1, Enum->getNumNegativeBits()) >
            Context.getIntWidth(Context.IntTy))
      castToOwnType(*E);
    return true;
  }

  bool VisitDesignatedInitExpr(DesignatedInitExpr *E) override {
    // Clang keeps each initializer list in a syntactic and a semantic form,
    // which share their designators, so take care to expand each designator
    // only once.
    if (llvm::any_of(E->designators(), isRange) &&
        Seen.insert(E->getBeginLoc()).second && !expandRangeDesignator(*E))
      Refused = "a range designator";
    return true;
  }

  bool VisitBinaryOperator(BinaryOperator *B) override {
    if (B->isEqualityOp() && B->getLHS()->getType()->isAnyComplexType())
      Refused = "a comparison of complex numbers";
    if (B->getRHS()->getType()->isComplexType() && !IsInModel &&
        plainOpcode(*B) == BO_Div)
      Refused = "a division of complex numbers";
    if (B->getLHS()->getType()->isComplexType() &&
        B->getRHS()->getType()->isComplexType() && !IsInModel &&
        plainOpcode(*B) == BO_Mul)
      Refused = "a product of complex numbers";
    if (B->isRelationalOp() && Features.MovesBackward && !IsInModel &&
        B->getLHS()->getType()->isObjectPointerType() &&
        !B->isEvaluatable(Context))
      rewrite(*B, c::quote("((const char *)($0) - (const char *)($1) $2 0)",
                           tokensOf(*B->getLHS()), tokensOf(*B->getRHS()),
                           B->getOpcodeStr()));
    if (B->isAdditiveOp() || B->isMultiplicativeOp())
      approximateResult(*B);
    if (B->getOpcode() == BO_Assign && B->getType()->isRecordType() &&
        hasDependentLiteral(B->getRHS()) && !copyToTemporary(*B->getRHS()))
      Refused = "a struct compound literal";
    return true;
  }

  bool VisitCompoundAssignOperator(CompoundAssignOperator *B) override {
    const Expr *Left = B->getLHS();
    const QualType In = B->getComputationResultType();
    const BinaryOperatorKind Op = plainOpcode(*B);
    Conversion C;
    const bool Truncates =
        In->isRealFloatingType() && !IsInModel && getConversion(B, Context, C);
    const bool HasOtherSign =
        (Left->refersToBitField() || Left->getType()->isEnumeralType()) &&
        (Op == BO_Div || Op == BO_Rem || Op == BO_Shr);
    const bool Scales = mayDivideSubnormal(*B, In);
    if (!Truncates && !HasOtherSign && !Scales && !isInexact(In))
      return true;
    if (Left->HasSideEffects(Context)) {
      Refused = "a compound assignment to an operand with side effects";
      return true;
    }
    Code Value = approximated(
        Scales ? scaledQuotient(tokensOf(*Left), "__transver_by", In)
               : c::quote("($0)($1) $2 __transver_by", typeName(In, Context),
                          tokensOf(*Left), BinaryOperator::getOpcodeStr(Op)),
        In);
    if (Truncates)
      Value = convertOrHavoc(C, Value, anyValue(C.To), Context);
    rewrite(*B, c::quote("({ $0 __transver_by = ($1); $2 = $3; +($2); })",
                         typeName(In, Context), tokensOf(*B->getRHS()),
                         tokensOf(*Left), Value));
    return true;
  }

  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->isIncrementDecrementOp() && !IsInModel && isExtended(E->getType()))
      Refused = "an increment of a long double";
    // Clang does not promote this value like the bit-field.
    if (E->isPostfix() && E->getSubExpr()->refersToBitField())
      castToOwnType(*E);
    return true;
  }

  bool VisitGenericSelectionExpr(GenericSelectionExpr *E) override {
    rewrite(*E, c::parens(tokensOf(*E->getResultExpr())));
    return true;
  }

  bool VisitUnaryExprOrTypeTraitExpr(UnaryExprOrTypeTraitExpr *E) override {
    const Expr *Operand =
        E->isArgumentType() ? nullptr : E->getArgumentExpr()->IgnoreParens();
    if (Operand && Operand->getType()->isVariableArrayType() &&
        Operand->HasSideEffects(Context))
      Refused = "a side effect in the operand of sizeof";
    // CBMC infers the type of an allocation from a sizeof, so the plain ones
    // stay.
    if (E->getKind() != UETT_SizeOf ||
        (Operand && (!Operand->isLValue() ||
                     isa<StringLiteral, PredefinedExpr>(Operand))) ||
        containsVAList(E->getTypeOfArgument()))
      foldInteger(*E);
    return true;
  }

  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    if (F && F->getBuiltinID() == Builtin::BI__builtin_expect &&
        Call->getArg(1)->HasSideEffects(Context))
      Refused = "a side effect in the second argument of __builtin_expect";
    // If the size of an object is not constant, it depends on the optimizer.
    if (Call->isUnevaluatedBuiltinCall(Context) &&
        Call->getType()->isIntegerType())
      Call->isEvaluatable(Context) ? foldInteger(*Call)
                                   : rewrite(*Call, anyValue(Call->getType()));
    if (F && has(*F, Trait::Cancels))
      Refused = "thread cancellation";
    if (mayZeroVariableSize(*Call))
      hideZeros(*Call);
    // A function without a body never reads its variadic arguments, so they
    // need no explicit promotion.
    if (F && !F->hasBody())
      return true;
    const QualType Callee = Call->getCallee()->getType()->getPointeeType();
    const auto *Typed =
        Callee.isNull() ? nullptr : Callee->getAs<FunctionProtoType>();
    if (Callee.isNull() || (Typed && !Typed->isVariadic()))
      return true;
    for (const Expr *Argument : llvm::drop_begin(
             Call->arguments(),
             std::min(Typed ? Typed->getNumParams() : 0, Call->getNumArgs())))
      if (Argument->getType()->isArithmeticType() &&
          (Argument->IgnoreParenImpCasts()->getType() != Argument->getType() ||
           Argument->IgnoreParenImpCasts()->refersToBitField() ||
           mayBeBoolean(Argument)))
        replace(*Argument,
                c::quote("($0)($1)", typeName(Argument->getType(), Context),
                         tokensOf(*Argument)));
    return true;
  }

  bool VisitVarDecl(VarDecl *V) override {
    if (V->getInit() && V->getType()->getContainedAutoType())
      stateType(*V->getInit());
    const auto *Whole =
        Context.getAsConstantArrayType(V->getMostRecentDecl()->getType());
    if (const TokenIndex Name = Tokens.indexOf(V->getLocation());
        Whole && V->getType()->isIncompleteArrayType() &&
        Name + 2 < Tokens.size() && Tokens[Name + 2].is(tok::r_square))
      Edits.insertAfter(Name + 1, llvm::toString(Whole->getSize(), 10, false));
    return true;
  }

  bool VisitStmt(Stmt *S) override {
    if (isa<TypeTraitExpr>(S))
      foldInteger(*cast<Expr>(S));
    if (const auto *Atomic = dyn_cast<AtomicExpr>(S))
      spellAsGCC(*Atomic);
    if (const auto *List = dyn_cast<InitListExpr>(S)) {
      listCharacters(*List);
      if (isNonDefaultMutex(*List))
        Refused = "a mutex of a non-default kind";
    }
    const auto *E = dyn_cast<Expr>(S);
    if (!E || E->getType().isNull())
      return true;
    if (Features.ReadsLongDoubleBits && !IsInModel && isExtended(E->getType()))
      Refused = "the representation of a long double";
    if (const auto *P = dyn_cast<ParenExpr>(E))
      if (const TokenIndex Open = Tokens.indexOf(P->getLParen());
          Open && Open < Tokens.size() && Tokens[Open - 1].is(tok::kw_typeof))
        stateType(*P->getSubExpr());
    if (Code Value = respellLiteral(*E, Tokens, Context); !Value.empty())
      rewrite(*E, std::move(Value));
    return true;
  }

  bool VisitCastExpr(CastExpr *E) override {
    const QualType From = E->getSubExpr()->getType(), To = E->getType();
    if (E->getCastKind() == CK_BitCast &&
        (From->isVectorType() || To->isVectorType()))
      Refused = "a cast of a vector";
    if (isExtended(To) && !isExtended(From) && !IsInModel &&
        Context.getTypeSize(From) > 64)
      Refused = "a rounding conversion to long double";
    if (E->getCastKind() == CK_FloatingToIntegral)
      havocIfOutOfRange(*E);
    if (E->getCastKind() == CK_PointerToIntegral && Features.HasContainerOf)
      storeMemberAddress(*E->getSubExpr());
    if (From->isEnumeralType() && To->isRealType() && !To->isEnumeralType())
      castUnsignedEnum(*E->getSubExpr(), To);
    return true;
  }

  bool VisitFunctionDecl(FunctionDecl *F) override {
    if (!F->doesThisDeclarationHaveABody())
      return true;
    if (jumpsBackOverObject(*F->getBody()))
      Refused = "a jump back over the declaration of an addressed variable";
    for (const ParmVarDecl *P : F->parameters())
      if (const auto *Array =
              Context.getAsVariableArrayType(P->getOriginalType());
          Array && Array->getSizeExpr() &&
          Array->getSizeExpr()->HasSideEffects(Context))
        Refused = "a side effect in a parameter's array size";
    return true;
  }

  /// Applies the scheduled replacements, innermost first.
  void finish() {
    for (const auto &[Range, New] : llvm::reverse(Pending))
      Edits.replace(Range, New);
  }

  /// Describes a construct that could not be rewritten, or is null.
  const char *Refused = nullptr;

private:
  static bool isRange(const DesignatedInitExpr::Designator &D) {
    return D.isArrayRangeDesignator();
  }
  /// Returns true if \p Call may be one of calloc() with a variable size.
  bool mayZeroVariableSize(const CallExpr &Call) const {
    const FunctionDecl *F = Call.getDirectCallee();
    return (!F || (!hasOwnBody(*F) && has(*F, Trait::SizedByBoth))) &&
           Call.getNumArgs() == 2 && Call.getType()->isPointerType() &&
           isNameable(Call.getType()) &&
           llvm::all_of(
               Call.arguments(),
               [](const Expr *E) { return E->getType()->isIntegerType(); }) &&
           !llvm::all_of(Call.arguments(), [&](const Expr *E) {
             return E->isEvaluatable(Context);
           });
  }
  /// CBMC folds the condition, and so still propagates the zeros, whenever it
  /// knows the size.
  void hideZeros(const CallExpr &Call) {
    rewrite(Call,
            c::quote("({ $0 $1; $2 $3; char *$4 = (char *)$5($1 = ($6), $3 = "
                     "($7)); if ((unsigned long)($1 | $3) < (unsigned long)($1 "
                     "| $3) >> 1) *$4 = 1; ($8)$4; })",
                     typeOf(*Call.getArg(0)), "__transver_count",
                     typeOf(*Call.getArg(1)), "__transver_size",
                     "__transver_zeros", tokensOf(*Call.getCallee()),
                     tokensOf(*Call.getArg(0)), tokensOf(*Call.getArg(1)),
                     typeName(Call.getType(), Context)));
  }
  bool containsVAList(QualType T) const {
    const RecordDecl *Record = T->getBaseElementTypeUnsafe()->getAsRecordDecl();
    return Record && (Record == Context.getBuiltinVaListType()
                                    ->getBaseElementTypeUnsafe()
                                    ->getAsRecordDecl() ||
                      llvm::any_of(Record->fields(), [&](const FieldDecl *F) {
                        return containsVAList(F->getType());
                      }));
  }
  uint64_t numberOf(const Expr &E) const {
    return E.EvaluateKnownConstInt(Context).getZExtValue();
  }

  Code typeOf(const Expr &E) const {
    return typeName(bare(E.getType(), Context), Context);
  }
  Code tokensOf(const Expr &E) const {
    return c::tokens(Tokens.rangeOf(E.getSourceRange()));
  }
  /// Schedules the replacement of \p E by \p New, inside any replacement of the
  /// same tokens for a node around \p E.
  void replace(const Expr &E, Code New) {
    replace(Tokens.rangeOf(E.getSourceRange()), std::move(New));
  }
  void replace(TokenRange Range, Code New) {
    if (!Range.empty())
      Pending.emplace_back(Range, std::move(New));
  }
  /// Like replace(), but at most once. Initializers are traversed twice.
  void rewrite(const Expr &E, Code New) {
    if (Rewritten.insert(&E).second)
      replace(E, std::move(New));
  }
  void castToOwnType(const Expr &E) {
    rewrite(E, c::quote("(($0)$1)", typeOf(E), tokensOf(E)));
  }
  void foldInteger(const Expr &E) {
    if (Expr::EvalResult Value; E.EvaluateAsInt(Value, Context))
      rewrite(E, c::quote("(($0)$1)", typeOf(E),
                          Value.Val.getInt().getZExtValue()));
  }
  /// Casts \p E, from which a type is inferred, to the type that it has in
  /// Clang.
  void stateType(const Expr &E) {
    if (E.getType()->isIntegerType() && !E.IgnoreParenImpCasts()->isLValue())
      replace(E, c::quote("($0)($1)", typeOf(E), tokensOf(E)));
  }
  Code anyValue(QualType T) const {
    return c::quote("({ $0 __transver_any; __transver_any; })",
                    typeName(T, Context));
  }

  bool isExtended(QualType T) const {
    return T->isRealFloatingType() && &Context.getFloatTypeSemantics(T) ==
                                          &llvm::APFloat::x87DoubleExtended();
  }
  /// Returns true if CBMC's arithmetic in the type \p T may visibly differ from
  /// the machine's.
  bool isInexact(QualType T) const {
    return !IsInModel && T->isRealFloatingType() &&
           (Features.ReadsFloatBits || isExtended(T));
  }
  /// Extends \p Value, which CBMC computes in the type \p T, to everything that
  /// the machine may compute.
  Code approximated(const Code &Value, QualType T) const {
    if (!isInexact(T))
      return Value;
    if (isExtended(T))
      return c::quote("((void)($0), $1)", Value, anyValue(T));
    return c::quote("({ $0 $1 = ($2), $3; $1 != $1 && $3 != $3 ? $3 : $1; })",
                    typeName(T, Context), "__transver_float", Value,
                    "__transver_nan");
  }
  /// Returns true if the division \p E in the type \p T may have a subnormal
  /// dividend.
  bool mayDivideSubnormal(const BinaryOperator &E, QualType T) const {
    llvm::APFloat Value(0.0);
    return plainOpcode(E) == BO_Div && !IsInModel && T->isRealFloatingType() &&
           Context.getTypeSize(T) <= 64 &&
           E.getLHS()->IgnoreParenCasts()->getType()->isFloatingType() &&
           !E.isEvaluatable(Context, Expr::SE_AllowUndefinedBehavior) &&
           (!E.getLHS()->EvaluateAsFloat(Value, Context) || Value.isDenormal());
  }
  /// Scaling is exact, unless the divisor overflows; the quotient is then 0
  /// anyway.
  Code scaledQuotient(const Code &Left, const Code &Right, QualType T) const {
    return c::quote("({ $0 $1 = ($3), $2 = ($4); if (-$5 < $1 && $1 < $5) $1 "
                    "*= 0x1p64f, $2 *= 0x1p64f; $1 / $2; })",
                    typeName(T.getUnqualifiedType(), Context),
                    "__transver_dividend", "__transver_divisor", Left, Right,
                    Context.getTypeSize(T) == 32 ? "0x1p-126f" : "0x1p-1022");
  }
  void approximateResult(const BinaryOperator &E) {
    if (mayDivideSubnormal(E, E.getType()))
      return rewrite(
          E, approximated(scaledQuotient(tokensOf(*E.getLHS()),
                                         tokensOf(*E.getRHS()), E.getType()),
                          E.getType()));
    if (!isInexact(E.getType()))
      return;
    // A constant may stand where no statement expression is allowed.
    llvm::APFloat Value(0.0);
    if (!E.EvaluateAsFloat(Value, Context, Expr::SE_AllowUndefinedBehavior))
      return rewrite(E, approximated(tokensOf(E), E.getType()));
    if (isExtended(E.getType()) && Value.isFinite())
      rewrite(E, spellLongDouble(Value));
  }

  /// Passes \p Address through a temporary if it adds a small constant to a
  /// pointer. A large one could wrap around into the object.
  void storeMemberAddress(const Expr &Address) {
    constexpr unsigned MaxOffset = 1 << 16;
    const auto *Sum = dyn_cast<BinaryOperator>(Address.IgnoreParens());
    if (!Sum || Sum->getOpcode() != BO_Add || Sum->isEvaluatable(Context) ||
        !Sum->getType()->getPointeeType()->isCharType())
      return;
    if (const auto *Offset = dyn_cast<IntegerLiteral>(Sum->getRHS());
        Offset && Offset->getValue().ult(MaxOffset))
      rewrite(*Sum,
              c::quote("({ const void *__transver_at = $0; __transver_at; })",
                       tokensOf(*Sum)));
  }

  void havocIfOutOfRange(const CastExpr &E) {
    const Expr *Value = E.getSubExpr();
    // A constant may stand where no statement expression is allowed.
    if (Conversion C; !Value->isEvaluatable(Context) &&
                      getConversion(&E, Context, C) &&
                      Converted.insert(Value).second)
      replace(*Value,
              convertOrHavoc(C, tokensOf(*Value), anyValue(C.To), Context));
  }

  void spellAsGCC(const AtomicExpr &E) {
    const TokenIndex At = Tokens.indexOf(E.getBuiltinLoc());
    const std::string Name = At < Tokens.size() ? Tokens.spelling(At) : "";
    StringRef Description = Name;
    // Skip operations on atomic pointers: unlike the C11 builtins, GCC's
    // builtins do not multiply the added value by the size of the pointee.
    if (!Description.consume_front("__c11_atomic_") ||
        !E.getValueType()->isIntegerType() ||
        !Seen.insert(E.getBuiltinLoc()).second)
      return;
    const bool IsWeak = Description.consume_back("_weak"),
               IsFirst = Description == "init";
    if (IsWeak || Description.consume_back("_strong"))
      Edits.insertAfter(Tokens.indexOf(E.getOrder()->getBeginLoc()) - 1,
                        IsWeak ? "1," : "0,");
    if (const TokenIndex End = Tokens.indexOf(E.getRParenLoc()); IsFirst)
      replace({End, End + 1}, ", 5)");
    replace({At, At + 1},
            c::quote(Description.contains("fetch") ? "__atomic_$0"
                                                   : "__atomic_$0_n",
                     IsFirst ? "store" : Description));
  }

  /// Converts the enum value \p E to \p To explicitly, if its type is unsigned.
  void castUnsignedEnum(const Expr &E, QualType To) {
    const QualType Number = bare(E.getType(), Context);
    if (Number.isNull() || !Number->isUnsignedIntegerType())
      return;
    Code Value = c::quote("($0)($1)", typeName(Number, Context), tokensOf(E));
    if (Number != bare(To, Context))
      Value = c::quote("($0)$1", typeName(bare(To, Context), Context), Value);
    if (Signed.insert(&E).second)
      replace(E, c::parens(Value));
  }

  /// Expands a string literal that initializes a flexible array member, as in
  /// `{'c', "ab"}`, to a list of characters.
  void listCharacters(const InitListExpr &E) {
    const RecordDecl *Record = E.getType()->getAsRecordDecl();
    const auto *Text =
        Record && Record->hasFlexibleArrayMember() && E.getNumInits()
            ? dyn_cast_or_null<StringLiteral>(E.getInit(E.getNumInits() - 1))
            : nullptr;
    if (!Text || !Seen.insert(Text->getBeginLoc()).second)
      return;
    Codes Each;
    for (unsigned I = 0; I < Text->getLength(); ++I)
      Each.push_back(Text->getCodeUnit(I));
    Each.push_back(0);
    replace(*Text, c::quote("{$0}", c::list(Each)));
  }

  /// Returns true if \p E initializes a mutex of a non-default kind, such as a
  /// recursive one.
  bool isNonDefaultMutex(const InitListExpr &E) const {
    const RecordDecl *Record = E.getType()->getAsRecordDecl();
    const TypedefNameDecl *Name =
        Record ? Record->getTypedefNameForAnonDecl() : nullptr;
    // Skip a program whose threads were sequentialized (translated to
    // sequential code), because it contains its own mutex implementation.
    return Name && Name->getName() == "pthread_mutex_t" && !isZero(E) &&
           !functionNamed("__transver_pthread_mutex_lock", Context);
  }
  bool isZero(const Expr &E) const {
    if (const auto *List = dyn_cast<InitListExpr>(&E))
      return llvm::all_of(List->inits(), [this](const Expr *Part) {
        return !Part || isZero(*Part);
      });
    Expr::EvalResult Value;
    return isa<ImplicitValueInitExpr>(E) ||
           (E.IgnoreParenCasts()->EvaluateAsInt(Value, Context) &&
            Value.Val.getInt() == 0);
  }

  /// Returns true if CBMC may give \p E a Boolean type instead of int.
  static bool mayBeBoolean(const Expr *E) {
    E = E->IgnoreParenImpCasts();
    if (const auto *Choice = dyn_cast<AbstractConditionalOperator>(E))
      return mayBeBoolean(Choice->getTrueExpr());
    const auto *B = dyn_cast<BinaryOperator>(E);
    const auto *U = dyn_cast<UnaryOperator>(E);
    return (U && U->getOpcode() == UO_LNot) ||
           (B && (B->isComparisonOp() || B->isLogicalOp() ||
                  (B->getOpcode() == BO_Comma && mayBeBoolean(B->getRHS()))));
  }

  /// Expands `[0 ... 1].x = 1` to `[0].x = 1, [1].x = 1`. Returns false on
  /// failure.
  bool expandRangeDesignator(const DesignatedInitExpr &E) {
    const TokenRange All = Tokens.rangeOf(E.getSourceRange()),
                     Value = Tokens.rangeOf(E.getInit()->getSourceRange());
    if (All.empty() || Value.empty() || E.getInit()->HasSideEffects(Context))
      return false;
    Codes Each(1);
    for (const DesignatedInitExpr::Designator &D : E.designators()) {
      if (!isRange(D)) {
        for (Code &One : Each)
          One = c::paste({One, c::tokens(Tokens.rangeOf(D.getSourceRange()))});
        continue;
      }
      const uint64_t First = numberOf(*E.getArrayRangeStart(D)),
                     Last = numberOf(*E.getArrayRangeEnd(D));
      if (Last - First >= MaxElements ||
          Each.size() * (Last - First + 1) > MaxElements - Written)
        return false;
      Codes Next;
      for (const Code &Before : Each)
        for (uint64_t At = First; At <= Last; ++At)
          Next.push_back(c::quote("$0[$1]", Before, At));
      Each = std::move(Next);
    }
    Written += Each.size();
    for (Code &One : Each)
      One = c::assign(One, c::tokens(Value));
    replace(All, c::list(Each));
    return true;
  }

  /// Returns true if \p S loads anything other than a scalar variable.
  static bool loadsObject(const Stmt *S) {
    const auto *Cast = dyn_cast<ImplicitCastExpr>(S);
    return Cast && Cast->getCastKind() == CK_LValueToRValue &&
           !(isa<DeclRefExpr>(Cast->getSubExpr()->IgnoreParens()) &&
             Cast->getType()->isScalarType());
  }

  static bool hasDependentLiteral(const Stmt *S) {
    if (!S || isa<CallExpr>(S))
      return false;
    return isa<CompoundLiteralExpr>(S)
               ? anyIn(S, loadsObject)
               : llvm::any_of(S->children(), hasDependentLiteral);
  }

  bool copyToTemporary(const Expr &E) {
    const TokenRange Range = Tokens.rangeOf(E.getSourceRange());
    const QualType T = E.getType().getUnqualifiedType();
    if (Range.empty() || !isNameable(T))
      return false;
    constexpr const char *Name = "__transver_whole";
    replace(Range, c::quote("({ $0 = $1; $2; })", declare(T, Name, Context),
                            c::tokens(Range), Name));
    return true;
  }

  ASTContext &Context;
  const TokenBuffer &Tokens;
  EditSet &Edits;
  llvm::DenseSet<SourceLocation> Seen;
  llvm::DenseSet<const Expr *> Signed, Converted, Rewritten;
  std::vector<std::pair<TokenRange, Code>> Pending;
  const CBMCFeatures Features;
  bool IsInModel = false;
  uint64_t Written = 0;
};

} // namespace

const char *applyCBMCWorkarounds(LoweredUnit &Unit) {
  WorkaroundWriter S(Unit);
  S.TraverseDecl(Unit.Context.getTranslationUnitDecl());
  S.finish();
  return S.Refused;
}

std::string refusalOf(StringRef Construct) {
  return c::statements("_Static_assert(0, \"$0 would be misinterpreted by this "
                       "verifier\");",
                       Construct)
      .str();
}

} // namespace transver
