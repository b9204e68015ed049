//===- PointerAlignment.cpp - Sources of misaligned pointers --------------===//

#include "analysis/effects/PointerAlignment.h"
#include "output/ProgramFacts.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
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

class MisalignmentFinder : public Visitor {
public:
  explicit MisalignmentFinder(ASTContext &Context) : Context(Context) {}

  const Expr *result() const {
    for (const Expr *E : FromVoid) {
      const QualType To = E->getType()->getPointeeType().getCanonicalType();
      const bool MayBePunned =
          VoidTypes.size() > VoidTypes.count(To.getTypePtr());
      if (alignmentOf(E) > VoidAlignment ||
          (MayBePunned && holdsPointer(To, Context)))
        return E;
    }
    if (UntypedWrite && llvm::any_of(VoidTypes, [&](const Type *T) {
          return holdsPointer(QualType(T, 0), Context);
        }))
      return UntypedWrite;
    return Found;
  }

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    return isModelCode(*F) || Visitor::TraverseFunctionDecl(F);
  }

  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F || hasOwnBody(*F)) {
      // Without a prototype, arguments are not converted.
      if (!Call->getCallee()
               ->getType()
               ->getPointeeType()
               ->isFunctionProtoType() &&
          Call->getNumArgs())
        Found = Call;
      return true;
    }
    if (F->getBuiltinID() == Builtin::BI__builtin_assume_aligned)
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
      return true;
    }
    for (unsigned I = 0; I < Call->getNumArgs(); ++I) {
      const Expr *Argument = Call->getArg(I);
      // Bytes that come from elsewhere may be read as a pointer.
      const bool IsUntyped =
          I >= F->getNumParams()
              ? has(*F, Trait::Scans)
              : Argument->getType()->isVoidPointerType() &&
                    !Argument->getType()->getPointeeType().isConstQualified() &&
                    (Copies || (Effect == External::Stateful &&
                                !has(*F, Trait::WritesBytes)));
      if (IsUntyped && pointeeOf(Argument)->isVoidType())
        UntypedWrite = Call;
      else if (IsUntyped && holdsPointer(pointeeOf(Argument), Context) &&
               !(Copies && pointeeOf(Argument) == pointeeOf(Call->getArg(1))))
        Found = Call;
      if (Effect != External::Stateful || has(*F, Trait::NoCapture))
        Consumed.insert(Argument->IgnoreParens());
    }
    return true;
  }

  bool VisitCastExpr(CastExpr *E) override {
    const Expr *From = E->getSubExpr();
    if (E->getCastKind() == CK_ArrayToPointerDecay)
      takeAddress(E, From);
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
      Found = alignmentOf(E) > HeapAlignment ? E : Found;
    } else if (E->getType()->isVoidPointerType()) {
      if (!Consumed.count(E)) {
        VoidAlignment = std::min(VoidAlignment, alignmentOf(From));
        VoidTypes.insert(pointeeOf(From).getTypePtr());
      }
    } else if (From->getType()->isVoidPointerType()) {
      FromVoid.push_back(E);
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
    if (U && U->getOpcode() == UO_AddrOf)
      takeAddress(E, U->getSubExpr());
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
        !(E->getType()->isPointerType() &&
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
    const QualType T = E->IgnoreParenCasts()->getType();
    return Context
        .getBaseElementType(T->isArrayType()     ? T
                            : T->isPointerType() ? T->getPointeeType()
                                                 : Context.CharTy)
        .getCanonicalType()
        .getUnqualifiedType();
  }

  static bool isAllocation(const Expr *E) {
    const auto *Call = dyn_cast<CallExpr>(E->IgnoreParens());
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    return F && !hasOwnBody(*F) &&
           (has(*F, Trait::SizedBy1) || has(*F, Trait::SizedBy2) ||
            has(*F, Trait::SizedByBoth));
  }

  /// Checks \p Pointer, the address of \p Object, which may be packed.
  void takeAddress(const Expr *Pointer, const Expr *Object) {
    const uint64_t Required =
        getPointeeAlignment(Pointer->getType().getCanonicalType(), Context);
    for (const MemberExpr *M;
         (M = dyn_cast<MemberExpr>(Object->IgnoreParens()));
         Object = M->getBase())
      if (uint64_t(Context.getDeclAlign(&fieldOf(*M)).getQuantity()) < Required)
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
  llvm::DenseSet<const Stmt *> HandlerStores;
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
