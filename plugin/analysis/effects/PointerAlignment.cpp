//===- PointerAlignment.cpp - Sources of misaligned pointers --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/PointerAlignment.h"
#include "output/ProgramFacts.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "clang/Basic/Builtins.h"

using namespace clang;

namespace transver {

uint64_t getPointeeAlignment(QualType Pointer, const ASTContext &Context) {
  const QualType T = Pointer->getPointeeType();
  return T.isNull() || Context.getBaseElementType(T)->isIncompleteType() ||
                 T->isFunctionType()
             ? 1
             : Context.getTypeAlignInChars(T).getQuantity();
}

namespace {

/// Returns true for the argument of `%ms`, whose result needs no alignment.
bool isAddressOfString(const Expr &E) {
  const QualType To = E.IgnoreParenCasts()->getType()->getPointeeType();
  return !To.isNull() && To->isPointerType() &&
         To->getPointeeType()->isCharType();
}

class MisalignmentFinder : public UserCodeVisitor {
public:
  explicit MisalignmentFinder(ASTContext &Context) : Context(Context) {}

  const Expr *result() const {
    const bool HoldsPointers = llvm::any_of(VoidTypes, [&](const Type *T) {
      return holdsPointer(QualType(T, 0), Context);
    });
    for (const Expr *E : FromVoid)
      if (alignmentOf(E) > VoidAlignment ||
          (HoldsPointers && VoidTypes.size() > 1))
        return E;
    if (UntypedWrite && HoldsPointers)
      return UntypedWrite;
    return Found;
  }

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    // The rules for the library apply only to direct calls.
    if (const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
        F && !hasOwnBody(*F) && !Callees.count(E) &&
        externalOf(*F) != External::Frees &&
        llvm::any_of(F->parameters(), [](const ParmVarDecl *P) {
          return P->getType()->isVoidPointerType();
        }))
      Found = E;
    return true;
  }

  bool VisitCallExpr(CallExpr *Call) override {
    Callees.insert(Call->getCallee()->IgnoreParenImpCasts());
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F || hasOwnBody(*F)) {
      // Without a prototype, arguments are not converted.
      if (!Call->getCallee()
               ->getType()
               ->getPointeeType()
               ->isFunctionProtoType() &&
          Call->getNumArgs())
        Found = Call;
      for (const Expr *Argument : Call->arguments())
        if (const RecordDecl *Union = Argument->getType()->getAsRecordDecl();
            Union && Union->hasAttr<TransparentUnionAttr>())
          Found = Call;
      return true;
    }
    const std::string Name = F->getNameAsString();
    if (F->getBuiltinID() == Builtin::BI__builtin_assume_aligned ||
        (compat::startsWith(Name, "__sync_") &&
         Call->getType()->isPointerType()) ||
        (has(*F, Trait::TakesScanfFormat) && !F->isVariadic()))
      Found = Call;
    const External Effect = externalOf(*F);
    const bool Copies = has(*F, Trait::CopiesPrefix);
    if (Call->getType()->isVoidPointerType() && !isAllocation(Call) &&
        !Statements.count(Call))
      VoidAlignment = 1;
    if (has(*F, Trait::CallsComparator) && Call->getNumArgs() > 2) {
      llvm::APSInt Size;
      VoidAlignment =
          compat::evaluateInt(*Call->getArg(2), Context, Size)
              ? llvm::MinAlign(VoidAlignment, Size.getLimitedValue())
              : 1;
      // Sorting in other units than elements exchanges pointers of different
      // types.
      if (const QualType Element = pointeeOf(Call->getArg(0));
          Call->getType()->isVoidType() && holdsPointer(Element, Context) &&
          Size.getLimitedValue() != Context.getTypeSize(Element) / 8)
        Found = Call;
      return true;
    }
    // A thread gets its argument unchanged. Any other callback may get any
    // address.
    const bool CallsBack = llvm::any_of(Call->arguments(), takesVoidPointer);
    if (CallsBack && !has(*F, Trait::StartsThreads))
      VoidAlignment = 1;
    const bool Clears =
        has(*F, Trait::WritesBytes) &&
        (Call->getNumArgs() < 3 || Call->getArg(1)->isNullPointerConstant(
                                       Context, Expr::NPC_NeverValueDependent));
    for (unsigned I = 0; I < Call->getNumArgs(); ++I) {
      const Expr *Argument = Call->getArg(I);
      // Bytes that come from elsewhere may be read as a pointer.
      const bool IsUntyped =
          I >= F->getNumParams()
              ? has(*F, Trait::Scans) && !isAddressOfString(*Argument)
              : Argument->getType()->isVoidPointerType() &&
                    !Argument->getType()->getPointeeType().isConstQualified() &&
                    !Clears &&
                    (Copies || Effect == External::Stateful ||
                     has(*F, Trait::WritesBytes));
      if (IsUntyped && I < F->getNumParams() &&
          (mayPassMember(*Call, *Argument) ||
           Argument->IgnoreParenCasts()->getType()->isIntegerType()))
        Found = Call;
      else if (IsUntyped && pointeeOf(Argument)->isVoidType())
        UntypedWrite = Call;
      else if (IsUntyped && holdsPointer(pointeeOf(Argument), Context) &&
               !(Copies && pointeeOf(Argument) == pointeeOf(Call->getArg(1))))
        Found = Call;
      if (!CallsBack && !has(*F, Trait::ExitsThread) &&
          (Effect != External::Resizes || Typed.count(Call)) &&
          (Effect != External::Stateful || has(*F, Trait::NoCapture)))
        Consumed.insert(Argument->IgnoreParens());
    }
    return true;
  }

  bool VisitCastExpr(CastExpr *E) override {
    const Expr *From = E->getSubExpr();
    if ((E->getCastKind() != CK_BitCast &&
         E->getCastKind() != CK_IntegralToPointer) ||
        !E->getType()->isPointerType() ||
        From->IgnoreParenCasts()->isNullPointerConstant(
            Context, Expr::NPC_NeverValueDependent))
      return true;
    // A constant like SIG_IGN is not the address of a function of another type.
    if (E->getType()->isFunctionPointerType() &&
        From->getType()->isIntegerType() &&
        From->isIntegerConstantExpr(Context))
      return true;
    if (isAllocation(From)) {
      Typed.insert(From->IgnoreParens());
      if (alignmentOf(E) > HeapAlignment ||
          retypesContents(*cast<CallExpr>(From->IgnoreParens()),
                          elementType(E->getType())))
        Found = E;
    } else if (E->getType()->isVoidPointerType()) {
      if (!Consumed.count(E)) {
        VoidAlignment = std::min(VoidAlignment, alignmentOf(From));
        VoidTypes.insert(pointeeOf(From).getTypePtr());
      }
    } else if (From->getType()->isVoidPointerType()) {
      FromVoid.push_back(E);
      VoidTypes.insert(elementType(E->getType()).getTypePtr());
    } else if (alignmentOf(E) > alignmentOf(From) ||
               E->getType()->isFunctionPointerType() ||
               holdsPointer(E->getType()->getPointeeType(), Context) ||
               holdsPointer(pointeeOf(From), Context)) {
      Found = E;
    }
    return true;
  }

  bool VisitStmt(Stmt *S) override {
    const auto *E = dyn_cast<Expr>(S);
    if (isa<CompoundStmt, IfStmt, ForStmt, WhileStmt>(S))
      Statements.insert(S->child_begin(), S->child_end());
    if (!E)
      return true;
    // A typedef can change the alignment, and is added or dropped without a cast.
    if (E->getType()->isPointerType() &&
        alignmentOf(E) !=
            getPointeeAlignment(E->getType().getCanonicalType(), Context))
      Found = E;
    const auto *U = dyn_cast<UnaryOperator>(E);
    const auto *B = dyn_cast<BinaryOperator>(E);
    const auto *Member = dyn_cast<MemberExpr>(E);
    if (const Expr *Object = addressedBy(*E))
      takeAddress(E, Object);
    if (E->getType()->isVoidPointerType() &&
        (isa<StmtExpr>(E) || (U && U->getOpcode() != UO_Deref) ||
         (B && (B->isAdditiveOp() || B->isCompoundAssignmentOp()))))
      VoidAlignment = 1;
    // This handler has no pointer parameters that another type could misalign.
    if (B && B->getOpcode() == BO_Assign && isSignalHandler(B->getLHS()))
      HandlerStores.insert(B->getLHS());
    const bool IsUntyped = isa<VAArgExpr, AtomicExpr>(E) ||
                           (Member && fieldOf(*Member).getParent()->isUnion() &&
                            !HandlerStores.count(E));
    if (IsUntyped && holdsPointer(E->getType(), Context) &&
        !(isa<VAArgExpr>(E) && E->getType()->isPointerType() &&
          E->getType()->getPointeeType()->isCharType()))
      Found = E;
    return true;
  }

private:
  static const FieldDecl &fieldOf(const MemberExpr &E) {
    return *cast<FieldDecl>(E.getMemberDecl());
  }
  bool isSignalHandler(const Expr *E) const {
    const auto *Member = dyn_cast<MemberExpr>(E);
    return Member && fieldOf(*Member).getName() == "sa_handler" &&
           Context.getSourceManager().isInSystemHeader(
               fieldOf(*Member).getLocation());
  }
  uint64_t alignmentOf(const Expr *Pointer) const {
    return getPointeeAlignment(Pointer->getType(), Context);
  }

  /// Returns the pointee type of \p E before its casts, or char for an integer.
  QualType pointeeOf(const Expr *E) const {
    return elementType(E->IgnoreParenCasts()->getType());
  }
  QualType elementType(QualType T) const {
    return Context
        .getBaseElementType(T->isArrayType()     ? T
                            : T->isPointerType() ? T->getPointeeType()
                                                 : Context.CharTy)
        .getCanonicalType()
        .getUnqualifiedType();
  }

  /// Returns true if \p Call may write from the member at \p To into a later
  /// pointer of the same struct.
  bool mayPassMember(const CallExpr &Call, const Expr &To) const {
    const Expr *Member = addressedBy(*To.IgnoreParenCasts());
    if (!Member || !selectionOf(Member).Field ||
        Member->getType()->isArrayType() ||
        !holdsPointer(selectionOf(Member).wholeType(), Context))
      return false;
    return llvm::any_of(llvm::drop_begin(Call.arguments()), [&](const Expr *E) {
      llvm::APSInt Size;
      return E->getType()->isUnsignedIntegerType() &&
             (!compat::evaluateInt(*E, Context, Size) ||
              Size.ugt(
                  Context.getTypeSizeInChars(Member->getType()).getQuantity()));
    });
  }

  static bool takesVoidPointer(const Expr *Callback) {
    const auto *Signature =
        Callback->getType()->isFunctionPointerType()
            ? Callback->getType()->getPointeeType()->getAs<FunctionProtoType>()
            : nullptr;
    return Signature && llvm::any_of(Signature->param_types(), [](QualType T) {
             return T->isVoidPointerType();
           });
  }

  static bool isAllocator(const FunctionDecl &F) {
    return !hasOwnBody(F) &&
           (has(F, Trait::SizedBy1) || has(F, Trait::SizedBy2) ||
            has(F, Trait::SizedByBoth));
  }
  /// Returns true if \p F, like xmalloc(), can return only a new allocation,
  /// and keeps no copy of it.
  static bool wrapsAllocator(const FunctionDecl &F) {
    bool Wraps = hasOwnBody(F) && F.getReturnType()->isVoidPointerType();
    llvm::DenseSet<const Stmt *> Resized;
    forEachIn(Wraps ? F.getBody() : nullptr, [&](const Stmt *S) {
      const auto IsUntyped = [](const Stmt *Each) {
        return isa_and_nonnull<Expr>(Each) &&
               cast<Expr>(Each)->getType()->isVoidPointerType();
      };
      if (!isa<Expr>(S) ||
          (!IsUntyped(S) && llvm::none_of(S->children(), IsUntyped)))
        return;
      if (const auto *Call = dyn_cast<CallExpr>(S)) {
        Wraps &=
            Call->getDirectCallee() && isAllocator(*Call->getDirectCallee());
        for (const Expr *Argument : Call->arguments())
          Resized.insert(Argument->IgnoreImpCasts());
      } else if (const VarDecl *V = namedVariable(cast<Expr>(S))) {
        Wraps &=
            V->hasLocalStorage() && (!isa<ParmVarDecl>(V) || Resized.count(S));
      } else if (const auto *Cast = dyn_cast<CastExpr>(S)) {
        Wraps &= Cast->getCastKind() == CK_LValueToRValue ||
                 Cast->getCastKind() == CK_NullToPointer;
      } else if (const auto *B = dyn_cast<BinaryOperator>(S)) {
        Wraps &= B->isEqualityOp() || B->isLogicalOp() ||
                 B->getOpcode() == BO_Assign;
      } else {
        const auto *U = dyn_cast<UnaryOperator>(S);
        Wraps &= isa<ParenExpr>(S) || (U && U->getOpcode() == UO_LNot);
      }
    });
    return Wraps;
  }
  static bool isAllocation(const Expr *E) {
    const FunctionDecl *F = directCalleeOf(E->IgnoreParens());
    return F && (isAllocator(*F) || wrapsAllocator(*F));
  }
  /// Returns true if \p Call resizes memory of another type, which is then read
  /// as the pointers in \p To.
  bool retypesContents(const CallExpr &Call, QualType To) const {
    return holdsPointer(To, Context) &&
           llvm::any_of(Call.arguments(), [&](const Expr *Old) {
             return Old->getType()->isVoidPointerType() &&
                    !isa<IntegerLiteral>(Old->IgnoreParenCasts()) &&
                    pointeeOf(Old) != To;
           });
  }

  /// Checks \p Pointer, the address of \p Object, which may be packed.
  void takeAddress(const Expr *Pointer, const Expr *Object) {
    const uint64_t Required =
        getPointeeAlignment(Pointer->getType().getCanonicalType(), Context);
    for (Selection Part; Object && (Part = selectionOf(Object));
         Object = Part.Whole)
      if (Part.Field &&
          uint64_t(Context.getDeclAlign(Part.Field).getQuantity()) < Required)
        Found = Pointer;
  }

  ASTContext &Context;
  const uint64_t HeapAlignment =
      2 * Context.getTypeSizeInChars(Context.VoidPtrTy).getQuantity();
  uint64_t VoidAlignment = HeapAlignment;
  /// The pointee types of the pointers that are converted to `void *`.
  llvm::DenseSet<const Type *> VoidTypes;
  std::vector<const Expr *> FromVoid;
  /// Arguments that a library function does not hand back, and expressions whose
  /// value is at most tested.
  llvm::DenseSet<const Stmt *> Consumed, Statements;
  llvm::DenseSet<const Stmt *> HandlerStores, Callees;
  llvm::DenseSet<const Stmt *> Typed; ///< Allocations that are cast at once.
  /// A library call that writes arbitrary bytes through a `void *`.
  const Expr *UntypedWrite = nullptr;
  const Expr *Found = nullptr;
};

} // namespace

const Expr *findMisalignedPointer(ASTContext &Unit) {
  MisalignmentFinder Finder(Unit);
  for (Decl *D : findReachableDecls(Unit))
    if (!isa<VarDecl>(D) || !isModelCode(*cast<VarDecl>(D)))
      Finder.TraverseDecl(D);
  return Finder.result();
}

} // namespace transver
