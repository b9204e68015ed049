//===- UncheckedCalls.cpp - Calls whose faults go unnoticed ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/UncheckedCalls.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/MemoryFacts.h"
#include "cfa/CFA.h"
#include "output/ProgramFacts.h"
#include "product/Access.h"
#include "support/Formats.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "weave/unit/OtherUnits.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

/// Adds to \p Callees the callee of each call that \p S executes as a statement
/// or casts to void. \p Values holds the statements that yield the value of a
/// statement expression.
static void collectDiscardedCalls(const Stmt *S,
                                  const llvm::DenseSet<const Stmt *> &Values,
                                  llvm::DenseSet<const Stmt *> &Callees) {
  const auto Discard = [&](const Stmt *Child) {
    if (const auto *E = dyn_cast_or_null<Expr>(Child); E && !Values.count(E))
      if (const auto *Call = dyn_cast<CallExpr>(E->IgnoreParenCasts()))
        Callees.insert(Call->getCallee()->IgnoreParenImpCasts());
  };
  if (const auto *If = dyn_cast<IfStmt>(S))
    Discard(If->getThen()), Discard(If->getElse());
  else if (const auto *For = dyn_cast<ForStmt>(S))
    Discard(For->getInit()), Discard(For->getInc()), Discard(For->getBody());
  else if (const auto *While = dyn_cast<WhileStmt>(S))
    Discard(While->getBody());
  else if (isa<CompoundStmt, SwitchCase>(S) ||
           (isa<CastExpr>(S) && cast<Expr>(S)->getType()->isVoidType()))
    llvm::for_each(S->children(), Discard);
}

UncheckedCalls::UncheckedCalls(ASTContext &Context, bool IsOpen)
    : Context(Context) {
  std::vector<Decl *> Reachable;
  if (IsOpen)
    llvm::copy_if(Context.getTranslationUnitDecl()->decls(),
                  std::back_inserter(Reachable), [&](const Decl *D) {
                    const auto *F = dyn_cast<FunctionDecl>(D);
                    return (!F || F->doesThisDeclarationHaveABody()) &&
                           (D->isReferenced() ||
                            !Context.getSourceManager().isInSystemHeader(
                                D->getLocation()));
                  });
  else
    Reachable = findReachableDecls(Context);
  for (const Decl *D : Reachable) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    const auto *V = dyn_cast<VarDecl>(D);
    const Stmt *Body = V                       ? V->getInit()
                       : F && !isModelCode(*F) ? F->getBody()
                                               : nullptr;
    if (!Body)
      continue;
    if (F)
      Functions.push_back(F);
    if (F && IsOpen && F->isExternallyVisible())
      ResultIsUsed.insert(F->getCanonicalDecl());
    llvm::DenseSet<const Stmt *> Values, Discarded, Callees;
    valuesOfStatementExpressions(Body, Values);
    forEachIn(Body, [&](const Stmt *S) {
      collectDiscardedCalls(S, Values, Discarded);
      if (const auto *Name = dyn_cast<DeclRefExpr>(S);
          Name && isa<FunctionDecl>(Name->getDecl())) {
        if (!Discarded.count(S))
          ResultIsUsed.insert(Name->getDecl()->getCanonicalDecl());
        if (!Callees.count(S))
          FunctionAddresses.push_back(Name);
      }
      const auto *Call = dyn_cast<CallExpr>(S);
      if (Call)
        Callees.insert(Call->getCallee()->IgnoreParenImpCasts());
      if (const FunctionDecl *Callee = Call ? Call->getDirectCallee() : nullptr;
          Callee && Callee->getIdentifier() && !hasOwnBody(*Callee) &&
          !(IsOpen && isDefinedInOtherUnit(*Callee)))
        LibraryCalls.push_back(Call);
    });
  }
}

constexpr char MismatchedFormat[] = "the arguments may not match the format";

LocatedReason UncheckedCalls::findInvalidAccess() const {
  for (const CallExpr *Call : LibraryCalls) {
    const FunctionDecl &F = *Call->getDirectCallee();
    const auto IsNull = [&](const Expr *E) {
      return E->getType()->isPointerType() &&
             E->IgnoreParenCasts()->isNullPointerConstant(
                 Context, Expr::NPC_NeverValueDependent);
    };
    if (checkFormatArguments(*Call) == FormatMatch::InvalidPointer)
      return at(Call, MismatchedFormat);
    if (has(F, Trait::NeedsSentinel) &&
        llvm::none_of(Call->arguments(), IsNull))
      return at(Call, "the arguments may not end with a null pointer");
    if (externalOf(F) == External::Jumps && !has(F, Trait::ReturnsTwice))
      return at(
          Call,
          "whether the target of longjmp() is still active is not checked");
    if (hasUnknownMemoryEffects(F))
      return at(
          Call,
          "the accesses of a library function without a model are not checked");
  }
  const Expr *Data = nullptr;
  for (const FunctionDecl *F : Functions)
    forEachIn(F->getBody(), [&](const Stmt *S) {
      const auto *Cast = dyn_cast<CastExpr>(S);
      if (Cast && Cast->getType()->isFunctionPointerType())
        if (const QualType From = Cast->IgnoreParenCasts()->getType();
            From->isObjectPointerType() || From->isArrayType())
          Data = Cast;
    });
  return Data ? at(Data, "a pointer to data may be called")
              : findOverlappingCopy();
}

LocatedReason UncheckedCalls::findOverlappingCopy() const {
  // Two structs of one type overlap partly only if one is placed at a computed
  // offset.
  llvm::DenseSet<const Decl *> Placed;
  std::vector<const Expr *> Copies;
  for (const FunctionDecl *F : Functions)
    forEachIn(F->getBody(), [&](const Stmt *S) {
      if (const auto *Cast = dyn_cast<CastExpr>(S);
          Cast && Cast->getCastKind() == CK_BitCast &&
          Cast->getType()->isPointerType() &&
          !Cast->IgnoreParenCasts()->getType()->isVoidPointerType())
        Placed.insert(Cast->getType()->getPointeeType()->getAsRecordDecl());
      if (const auto *B = dyn_cast<BinaryOperator>(S);
          B && B->isAssignmentOp() && B->getType()->isRecordType() &&
          isIndirect(B->getLHS()) &&
          isIndirect(B->getRHS()->IgnoreParenImpCasts()))
        Copies.push_back(B);
    });
  for (const Expr *Copy : Copies)
    if (Placed.count(Copy->getType()->getAsRecordDecl()))
      return at(Copy, "the structs of this assignment may overlap");
  return "";
}

/// Returns true if \p E is a valid argument for \p P because it is null, a literal, a standard stream or the address of a variable.
static bool isEvidentPointer(const Expr *E, const ParmVarDecl &P,
                             ASTContext &Context) {
  const QualType To = P.getType()->getPointeeType();
  E = E->IgnoreParenCasts();
  if (const auto *Address = dyn_cast<UnaryOperator>(E);
      Address && Address->getOpcode() == UO_AddrOf)
    return variableOf(Address->getSubExpr()) && !To->isCharType();
  if (E->isNullPointerConstant(Context, Expr::NPC_NeverValueDependent))
    return (Context.getFILEType().isNull() ||
            !Context.hasSameUnqualifiedType(To, Context.getFILEType())) &&
           llvm::none_of(cast<FunctionDecl>(P.getDeclContext())
                             ->specific_attrs<NonNullAttr>(),
                         [&](const NonNullAttr *A) {
                           return A->isNonNull(P.getFunctionScopeIndex());
                         });
  const VarDecl *V = namedVariable(E);
  return isa<clang::StringLiteral>(E) ||
         (V &&
          llvm::is_contained(
              std::initializer_list<StringRef>{"stdin", "stdout", "stderr"},
              V->getName()));
}

LocatedReason UncheckedCalls::findIgnoredPointer() const {
  for (const CallExpr *Call : LibraryCalls) {
    const FunctionDecl *Model = Call->getDirectCallee()->getDefinition();
    if (!Model || !isModelCode(*Model) || isGeneratedStub(*Model) ||
        isContract(*Model) || has(*Model, Trait::Scans))
      continue;
    // A plain `void *` is an address for the kernel, or user data.
    for (const auto &[P, Argument] :
         llvm::zip(Model->parameters(), Call->arguments()))
      if (P->getType()->isObjectPointerType() &&
          !Context.hasSameUnqualifiedType(P->getType(), Context.VoidPtrTy) &&
          !P->isReferenced() && !isEvidentPointer(Argument, *P, Context))
        return at(Argument, "the model of '" + Model->getName() +
                                "' does not check this argument");
  }
  return "";
}

LocatedReason UncheckedCalls::findKeptLibraryString(
    llvm::function_ref<bool()> MayWrite) const {
  llvm::DenseSet<const Expr *> OnlyPrinted;
  llvm::DenseMap<const Decl *, unsigned> NumCalls;
  for (const CallExpr *Call : LibraryCalls) {
    const FunctionDecl &F = *Call->getDirectCallee();
    ++NumCalls[F.getCanonicalDecl()];
    if (!Call->getType()->isPointerType() || has(F, Trait::DuplicatesString) ||
        has(F, Trait::WritesString))
      for (unsigned I = 0; I < Call->getNumArgs(); ++I)
        if (const QualType To = Call->getArg(I)->getType()->getPointeeType();
            I >= F.getNumParams() || (!To.isNull() && To.isConstQualified()))
          OnlyPrinted.insert(Call->getArg(I)->IgnoreParenImpCasts());
  }
  for (const CallExpr *Call : LibraryCalls)
    if (const FunctionDecl &F = *Call->getDirectCallee();
        (has(F, Trait::ReturnsString) || has(F, Trait::ReturnsLocaleString)) &&
        ResultIsUsed.count(F.getCanonicalDecl()) && !OnlyPrinted.count(Call) &&
        (NumCalls[F.getCanonicalDecl()] > 1 || MayWrite()))
      return at(Call, "the result of '" + F.getName() +
                          "' may be modified, or used after the next call");
  return "";
}

static bool mayReturnWithoutValue(const FunctionDecl &F) {
  if (F.getReturnType()->isVoidType() || F.isMain() ||
      F.getName() == RenamedMain)
    return false;
  const std::unique_ptr<CFA> C = CFA::build(F, F.getASTContext());
  return llvm::any_of(C->Edges, [](const Edge &E) {
    const auto *Return = dyn_cast_or_null<ReturnStmt>(E.Op.Node);
    return E.Op.K == Operation::Kind::FunctionReturn &&
           !(Return && Return->getRetValue());
  });
}

LocatedReason UncheckedCalls::findMissingValue() const {
  for (const CallExpr *Call : LibraryCalls)
    if (checkFormatArguments(*Call) != FormatMatch::Matches)
      return at(Call, MismatchedFormat);
  for (const FunctionDecl *F : Functions)
    if (ResultIsUsed.count(F->getCanonicalDecl()) && mayReturnWithoutValue(*F))
      return LocatedReason("'" + F->getName() + "' may return without a value",
                           F->getEndLoc(), Context);
  return "";
}

LocatedReason UncheckedCalls::findUncheckedAttribute() const {
  const auto Returns = [](const Edge &E) {
    return E.Op.K == Operation::Kind::FunctionReturn;
  };
  for (const FunctionDecl *F : Functions) {
    if (F->getBuiltinID() &&
        !Context.getSourceManager().isInSystemHeader(F->getLocation()) &&
        (has(F->getName(), External::Fills) ||
         has(*F, Trait::ReturnsAbsoluteValue)))
      return LocatedReason("the compiler may use its own '" + F->getName() +
                               "' instead of this definition",
                           F->getLocation(), Context);
    if (F->isNoReturn() &&
        llvm::any_of(CFA::build(*F, Context)->Edges, Returns))
      return LocatedReason("'" + F->getName() +
                               "' is declared noreturn, but may return",
                           F->getEndLoc(), Context);
    if (!Context.getSourceManager().isInSystemHeader(F->getLocation()) &&
        (F->hasAttr<NonNullAttr>() || F->hasAttr<ReturnsNonNullAttr>() ||
         llvm::any_of(F->parameters(),
                      [](const Decl *P) { return P->hasAttr<NonNullAttr>(); })))
      return LocatedReason("the nonnull attribute of '" + F->getName() +
                               "' is not checked",
                           F->getLocation(), Context);
  }
  return "";
}

static void forEachArraySize(QualType T, const ASTContext &Context,
                             llvm::function_ref<void(const Expr *)> Visit) {
  while (!T.isNull() && T->isVariablyModifiedType()) {
    const ArrayType *Array = Context.getAsArrayType(T);
    if (const auto *Varying = dyn_cast_or_null<VariableArrayType>(Array);
        Varying && Varying->getSizeExpr())
      Visit(Varying->getSizeExpr());
    T = Array ? Array->getElementType() : T->getPointeeType();
  }
}

LocatedReason UncheckedCalls::findCallInParameter() const {
  const Stmt *Found = nullptr;
  for (const FunctionDecl *F : Functions)
    for (const ParmVarDecl *P : F->parameters())
      forEachArraySize(P->getOriginalType(), Context, [&](const Expr *Size) {
        forEachIn(Size,
                  [&](const Stmt *S) { Found = isa<CallExpr>(S) ? S : Found; });
      });
  return Found ? LocatedReason(
                     "a call in the type of a parameter is not analyzed",
                     Found->getBeginLoc(), Context)
               : "";
}

LocatedReason UncheckedCalls::findEmptyArray(const KnownValues *Known,
                                             bool InTypes) const {
  const Expr *Found = nullptr;
  const auto Check = [&](const Expr *Size) {
    if (Interval Range; !intervalOf(Size, Context, Range, Known) ||
                        !Range.Low.isStrictlyPositive())
      Found = Size;
  };
  for (const FunctionDecl *F : Functions) {
    for (const Decl *D : F->decls()) {
      const auto *V = dyn_cast<VarDecl>(D);
      const auto *P = dyn_cast<ParmVarDecl>(D);
      if (V && V->getType()->isArrayType() != InTypes)
        forEachArraySize(P ? P->getOriginalType() : V->getType(), Context,
                         Check);
      if (const auto *Alias = dyn_cast<TypedefNameDecl>(D); Alias && InTypes)
        forEachArraySize(Alias->getUnderlyingType(), Context, Check);
    }
    forEachIn(InTypes ? F->getBody() : nullptr, [&](const Stmt *S) {
      if (const auto *Size = dyn_cast<UnaryExprOrTypeTraitExpr>(S);
          Size && Size->isArgumentType())
        forEachArraySize(Size->getArgumentType(), Context, Check);
      if (const auto *Cast = dyn_cast<ExplicitCastExpr>(S))
        forEachArraySize(Cast->getType(), Context, Check);
    });
  }
  return at(Found, "the length of an array may not be positive");
}

LocatedReason UncheckedCalls::findUncheckedExtent() const {
  for (const CallExpr *Call : LibraryCalls)
    for (const Expr *Argument : Call->arguments()) {
      const auto *Member = dyn_cast<MemberExpr>(Argument->IgnoreParenCasts());
      if (!Member || !Member->getType()->isArrayType() || isTrailing(Member) ||
          !Argument->getType()->isPointerType() ||
          Argument->getType()->getPointeeType().isConstQualified() ||
          externalOf(*Call->getDirectCallee()) == External::Output)
        continue;
      Expr::EvalResult Size;
      const bool Overruns =
          has(*Call->getDirectCallee(), Trait::WritesBytes) &&
          Call->getArg(Call->getNumArgs() - 1)->EvaluateAsInt(Size, Context) &&
          Size.Val.getInt().ugt(sizeInBytes(Member->getType(), Context));
      if (Overruns ||
          llvm::any_of(
              cast<RecordDecl>(Member->getMemberDecl()->getDeclContext())
                  ->fields(),
              [](const FieldDecl *F) { return F->getType()->isBooleanType(); }))
        return at(
            Member,
            "a write past this member may leave an invalid value in the next");
    }
  // With larger elements, even a 32-bit offset can exceed the address space.
  constexpr uint64_t MaxElementSize = 1 << 14;
  const Expr *Found = nullptr;
  for (const FunctionDecl *F : Functions)
    forEachIn(F->getBody(), [&](const Stmt *S) {
      const auto *B = dyn_cast<BinaryOperator>(S);
      if (B && (B->isAdditiveOp() || B->isCompoundAssignmentOp()) &&
          B->getType()->isPointerType() &&
          sizeInBytes(B->getType()->getPointeeType(), Context) > MaxElementSize)
        Found = B;
    });
  return at(Found, "the offset of a very large element is not checked");
}

/// Returns true if \p Call may stop the process or wait for a file lock. The
/// numbers are Linux's.
static bool maySuspend(const CallExpr &Call, const ASTContext &Context) {
  const auto MayBe = [&](unsigned I, std::initializer_list<int64_t> Values) {
    Expr::EvalResult Value;
    return I < Call.getNumArgs() &&
           (!Call.getArg(I)->EvaluateAsInt(Value, Context) ||
            llvm::is_contained(Values, Value.Val.getInt().getExtValue()));
  };
  const FunctionDecl &F = *Call.getDirectCallee();
  if (has(F, Trait::LocksByCommand))
    return MayBe(1, {/*F_SETLKW*/ 7, /*F_SETLKW64*/ 14, /*F_OFD_SETLKW*/ 38});
  return has(F, Trait::SendsSignal) &&
         MayBe(Call.getNumArgs() - 1,
               {/*SIGSTOP*/ 19, /*SIGTSTP*/ 20, /*SIGTTIN*/ 21,
                /*SIGTTOU*/ 22});
}

/// Returns true if \p Argument may hand the function \p F to the callee.
static bool mayPassFunction(const Expr &Argument, const ValueDecl *F) {
  const Expr *Value = Argument.IgnoreParenCasts();
  if (const auto *Name = dyn_cast<DeclRefExpr>(Value);
      Name && isa<FunctionDecl>(Name->getDecl()))
    return Name->getDecl()->getCanonicalDecl() == F->getCanonicalDecl();
  const RecordDecl *Record =
      Argument.getType()->getPointeeOrArrayElementType()->getAsRecordDecl();
  return Argument.getType()->isFunctionPointerType() ||
         (Record && llvm::is_contained(
                        ArrayRef<StringRef>({"sigaction", "sigevent", "aiocb"}),
                        Record->getName()));
}

LocatedReason UncheckedCalls::findCallback(
    llvm::function_ref<bool(StringRef)> IsObserved) const {
  const auto Describe = [&](StringRef Name, const Expr *At) {
    return at(At,
              "'" + Name +
                  "' may be called through the library, which is not checked");
  };
  for (const DeclRefExpr *Name : FunctionAddresses) {
    const auto *F = cast<FunctionDecl>(Name->getDecl());
    // The models check the library functions that serve as callbacks.
    if (!IsObserved(F->getName()) ||
        (!hasOwnBody(*F) && isKnown(F->getName()) && !has(*F, Trait::Aborts)))
      continue;
    for (const CallExpr *Call : LibraryCalls)
      for (const Expr *Argument : Call->arguments())
        if (mayPassFunction(*Argument, F))
          return Describe(F->getName(), Call);
  }
  for (const CallExpr *Call : LibraryCalls)
    if (has(*Call->getDirectCallee(), Trait::LooksUpSymbol) &&
        Call->getNumArgs() >= 2)
      if (const auto *Name =
              dyn_cast<StringLiteral>(Call->getArg(1)->IgnoreParenCasts());
          Name && IsObserved(Name->getBytes()))
        return Describe(Name->getBytes(), Call);
  return "";
}

bool UncheckedCalls::isHiddenExit(const FunctionDecl &F) {
  const StringRef Name = F.getName();
  const bool MayExit =
      F.isNoReturn() || (F.isVariadic() && has(F, Trait::MayExit));
  return MayExit && !F.hasBody() && !F.getBuiltinID() && !isProgramEnd(Name) &&
         externalOf(F) != External::Jumps && !has(F, Trait::ExitsThread);
}

LocatedReason UncheckedCalls::findHiddenExit() const {
  for (const CallExpr *Call : LibraryCalls)
    if (const FunctionDecl &F = *Call->getDirectCallee(); isHiddenExit(F))
      return at(Call,
                "'" + F.getName() + "' has no model, and may end the program");
  return "";
}

LocatedReason UncheckedCalls::findBlockingCall() const {
  for (const CallExpr *Call : LibraryCalls)
    if (const FunctionDecl &F = *Call->getDirectCallee();
        has(F, Trait::EnablesSelfDeadlock) || maySuspend(*Call, Context))
      return at(Call, "the program calls '" + F.getName() +
                          "', and may then block forever");
  return "";
}

} // namespace transver
