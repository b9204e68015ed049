//===- InputUsage.cpp - How a function uses its inputs --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/entry/InputUsage.h"
#include "analysis/effects/NewBlocks.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Reached.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/Attr.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {
namespace {

const Type *plain(QualType T) {
  return T.getCanonicalType().getUnqualifiedType().getTypePtr();
}

/// Finds the static variables that are used other than by reading them.
class ChangeFinder : public Visitor {
public:
  bool VisitImplicitCastExpr(ImplicitCastExpr *E) override {
    if (E->getCastKind() == CK_LValueToRValue)
      if (const auto *Name =
              dyn_cast<DeclRefExpr>(rootOf(E->getSubExpr()).Object))
        Reads.insert(Name);
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    // If this reference is only read, it is in Reads already, because the
    // enclosing lvalue-to-rvalue cast is visited first.
    if (const auto *V = dyn_cast<VarDecl>(E->getDecl());
        V && V->hasGlobalStorage() && !Reads.count(E))
      Changed.insert(V->getCanonicalDecl());
    return true;
  }
  bool VisitFunctionDecl(FunctionDecl *F) override {
    HasMain |= F->isMain();
    if (F->doesThisDeclarationHaveABody())
      findDangling(*F);
    return true;
  }
  bool VisitVarDecl(VarDecl *V) override {
    if (const auto *Alias = V->getAttr<AliasAttr>())
      Aliased.insert(Alias->getAliasee());
    return true;
  }
  /// Collects the globals that a function frees, but does not assign.
  void findDangling(const FunctionDecl &F) {
    llvm::SmallPtrSet<const VarDecl *, 2> Freed, Assigned;
    forEachIn(F.getBody(), [&](const Stmt *S) {
      if (targetOf(S))
        Assigned.insert(variableOf(targetOf(S)));
      if (const auto *Call = dyn_cast<CallExpr>(S);
          Call && Call->getDirectCallee() && Call->getNumArgs() &&
          externalOf(*Call->getDirectCallee()) == External::Frees)
        Freed.insert(variableOf(Call->getArg(0)->IgnoreParenCasts()));
    });
    for (const VarDecl *V : Freed)
      if (V && !Assigned.count(V))
        Dangling.insert(V->getCanonicalDecl());
  }
  llvm::DenseSet<const VarDecl *> Dangling;
  llvm::StringSet<> Aliased;
  llvm::DenseSet<const DeclRefExpr *> Reads;
  llvm::DenseSet<const VarDecl *> Changed;
  bool HasMain = false;
};

} // namespace

class InputUsage::Walker : public Visitor {
public:
  Walker(InputUsage &Found, const ASTContext &Context)
      : Found(Found), Context(Context) {}

  bool VisitMemberExpr(MemberExpr *E) override {
    if (const auto *Member = dyn_cast<FieldDecl>(E->getMemberDecl())) {
      Found.Members.insert(Member->getCanonicalDecl());
      if (Member->getParent()->isUnion())
        for (const FieldDecl *Overlaid : Member->getParent()->fields())
          useNumbersOf(Overlaid->getType());
    }
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *V = dyn_cast<VarDecl>(E->getDecl());
    if (V && V->isExternallyVisible() && !V->getType().isConstant(Context) &&
        !(V->getType()->isPointerType() &&
          isStream(V->getType()->getPointeeType())) &&
        Context.getSourceManager().isInSystemHeader(
            V->getCanonicalDecl()->getLocation()) &&
        !isInLibraryModel(*E, Context))
      Found.LibraryVariable = V;
    return true;
  }
  bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
    Transient.insert(E->getBase());
    noteExtent(*E->getIdx(), 1);
    Expr::EvalResult Index;
    if (E->getIdx()->EvaluateAsInt(Index, Context) &&
        Index.Val.getInt().isSigned() && Index.Val.getInt().isNegative())
      noteBackwardIndex(E->getBase()->getType());
    const Expr *Base = E->getBase()->IgnoreParenImpCasts();
    if (const auto *Array =
            dyn_cast<ConstantArrayType>(Base->getType().getCanonicalType()))
      Found.Lengths.insert(Array->getSize().getLimitedValue());
    else
      count(E->getBase()->getType());
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->isEqualityOp() && E->getLHS()->getType()->isPointerType() &&
        !isNull(*E->getLHS()) && !isNull(*E->getRHS())) {
      Found.NoticesOverlap = Found.ComparesPointers = true;
      Found.ComparesAddress |=
          isOuterAddress(*E->getLHS()) != isOuterAddress(*E->getRHS());
    }
    if (E->isAssignmentOp())
      noteStore(*E->getLHS(),
                E->getOpcode() == BO_Assign && !movesWithinBlock(*E));
    if (E->isAdditiveOp() || E->getOpcode() == BO_AddAssign ||
        E->getOpcode() == BO_SubAssign) {
      count(E->getLHS()->getType());
      count(E->getRHS()->getType());
      if ((E->getOpcode() == BO_Sub || E->getOpcode() == BO_SubAssign) &&
          !E->getRHS()->getType()->isPointerType())
        noteBackwardIndex(E->getLHS()->getType());
    }
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    Found.NoticesOverlap |= isa<AtomicExpr>(S);
    if (const auto *E = dyn_cast<Expr>(S);
        E && !E->getType().isNull() && !isInLibraryModel(*E, Context)) {
      Found.UsesFloats |= E->getType()->isFloatingType();
      if (const Expr *Object = Transient.count(E) ? nullptr : addressedBy(*E))
        KeepsGlobalAddress |=
            variableOf(Object) && variableOf(Object)->hasGlobalStorage();
    }
    if (const auto *Literal = dyn_cast<CompoundLiteralExpr>(S))
      Found.HasMutableLiteral |=
          Literal->isFileScope() && !Literal->getType().isConstant(Context);
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->isIncrementDecrementOp()) {
      count(E->getType());
      noteStore(*E->getSubExpr(), /*Replaces=*/false);
    }
    return true;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (!F)
      Found.MayAllocate |= E->getType()->isPointerType();
    for (const Expr *Argument : E->arguments()) {
      noteExtent(*Argument, 0);
      noteArgument(*Argument, F);
    }
    if (F && has(*F, Trait::ReturnsErrnoAddress))
      Found.Errno = F;
    if (!F || F->hasBody())
      return true;
    const External Does = externalOf(*F);
    Found.MayAllocate |=
        Does == External::Allocates || Does == External::Resizes ||
        (Does != External::Frees && !has(*F, Trait::NoCapture) &&
         !has(*F, Trait::IsDeterministic) &&
         (!F->getBuiltinID() || E->getType()->isPointerType()));
    Found.MayFree |= Does == External::Frees || Does == External::Resizes;
    for (const Expr *Argument : E->arguments())
      if (Does == External::Frees)
        noteRelease(*Argument);
      else
        count(Argument->IgnoreParenImpCasts()->getType());
    return true;
  }
  bool VisitCastExpr(CastExpr *E) override {
    const QualType From = E->getSubExpr()->getType(), To = E->getType();
    // A conversion from or to `void *` lets the code read what a callback's context points to.
    if (E->getCastKind() == CK_BitCast &&
        To->isVoidPointerType() != From->isVoidPointerType() &&
        !ForLibrary.count(E) && !Blocks.holdsOne(E->getSubExpr()))
      ErasesType = true;
    Found.MayLendMemory |= ErasesType && PassesContext;
    if (From->isVoidPointerType() && To->isPointerType() &&
        !To->isVoidPointerType())
      if (const auto *Name =
              dyn_cast<DeclRefExpr>(E->getSubExpr()->IgnoreParenImpCasts()))
        if (const auto *P = dyn_cast<ParmVarDecl>(Name->getDecl())) {
          const QualType T = To->getPointeeType().getUnqualifiedType();
          const auto Known = Found.CastPointee.try_emplace(P, T).first;
          if (!Known->second.isNull() && plain(Known->second) != plain(T))
            Known->second = QualType();
        }
    if (From->isPointerType() && To->isPointerType() && !Released.count(E) &&
        E->getCastKind() != CK_NullToPointer &&
        plain(From->getPointeeType()) != plain(To->getPointeeType())) {
      count(From);
      useNumbersOf(From->getPointeeType());
      // Casting a `void *` to an object type does not imply an array.
      if (!From->isVoidPointerType())
        count(To);
    }
    return true;
  }

  /// The code has the address of a global other than to access an element.
  bool KeepsGlobalAddress = false;

  /// Returns true if the code frees a struct, but not what one of its members points to.
  bool freesLastPointer() const {
    return llvm::any_of(FreedRecords, [&](const RecordDecl *Record) {
      return llvm::any_of(Record->fields(), [&](const FieldDecl *Member) {
        return !Member->getType()->isFunctionPointerType() &&
               holdsPointer(Member->getType(), Context) &&
               !FreedMembers.count(Member);
      });
    });
  }

private:
  bool isNull(const Expr &E) const {
    return E.IgnoreParenCasts()->isNullPointerConstant(
        const_cast<ASTContext &>(Context), Expr::NPC_NeverValueDependent);
  }
  /// Returns true if \p E is the address of something that is not local.
  static bool isOuterAddress(const Expr &E) {
    const Expr *Plain = E.IgnoreParenCasts();
    const Expr *Object =
        Plain->getType()->isArrayType() ? Plain : addressedBy(*Plain);
    const VarDecl *V = Object ? variableOf(Object) : nullptr;
    return V ? V->hasGlobalStorage() : Object && rootOf(Object).Pointer;
  }
  /// Notes that the numbers in a \p T may be read without naming their members.
  void useNumbersOf(QualType T) {
    const RecordDecl *Record = Context.getBaseElementType(T)->getAsRecordDecl();
    if (!Record || !Punned.insert(Record).second)
      return;
    for (const FieldDecl *Member : Record->fields())
      if (const QualType Part = Context.getBaseElementType(Member->getType());
          !Part->isPointerType() && !Member->getType()->isIncompleteType()) {
        Found.Members.insert(Member->getCanonicalDecl());
        useNumbersOf(Part);
      }
  }
  void noteRelease(const Expr &Argument) {
    Released.insert(&Argument);
    Found.NoticesOverlap = true;
    const Expr *Plain = Argument.IgnoreParenCasts();
    if (const auto *Member = dyn_cast<MemberExpr>(Plain))
      FreedMembers.insert(Member->getMemberDecl());
    const QualType To = Plain->getType()->getPointeeType();
    if (!To.isNull() && To->getAsRecordDecl() && !Blocks.holdsOne(Plain))
      FreedRecords.insert(To->getAsRecordDecl());
  }
  /// Returns true for `p = p + n`.
  static bool movesWithinBlock(const BinaryOperator &Assignment) {
    const auto *Sum =
        dyn_cast<BinaryOperator>(Assignment.getRHS()->IgnoreParenImpCasts());
    return Sum && Sum->isAdditiveOp() &&
           Expr::isSameComparisonOperand(Sum->getLHS(), Assignment.getLHS());
  }
  void noteStore(const Expr &Target, bool Replaces) {
    const VarDecl *V = variableOf(&Target);
    const Expr *Pointer = rootOf(&Target).Pointer;
    if (V ? V->hasLocalStorage() : !Pointer || Blocks.holdsOne(Pointer))
      return;
    Found.NoticesOverlap = true;
    Found.MayDropPointer |= Replaces &&
                            !Target.getType()->isFunctionPointerType() &&
                            holdsPointer(Target.getType(), Context);
  }
  /// \p Callee is null for a call through a pointer.
  void noteArgument(const Expr &Argument, const FunctionDecl *Callee) {
    const QualType To = Argument.getType()->getPointeeType();
    if (Callee && !hasOwnBody(*Callee))
      ForLibrary.insert(&Argument);
    if (Callee && !hasOwnBody(*Callee) &&
        externalOf(*Callee) == External::Output)
      for (const auto *Cast = dyn_cast<CastExpr>(&Argument); Cast;
           Cast = dyn_cast<CastExpr>(Cast->getSubExpr()))
        Transient.insert(Cast);
    // As memcmp() does.
    if (const QualType Bytes =
            Argument.IgnoreParenCasts()->getType()->getPointeeType();
        Callee && !hasOwnBody(*Callee) &&
        externalOf(*Callee) == External::Pure && !Bytes.isNull() &&
        !Bytes->isIncompleteType() && holdsPointer(Bytes, Context))
      Found.NoticesOverlap = Found.ComparesPointers = true;
    if (To.isNull() || To.isConstQualified() || To->isFunctionType() ||
        (Callee && hasOwnBody(*Callee)) || isNull(Argument))
      return;
    const Expr *Plain = Argument.IgnoreParenCasts();
    if (!Callee) {
      // Only the callback's owner can read behind a `void *` that the code has not made.
      PassesContext = true;
      Found.MayLendMemory |=
          ErasesType || !Plain->getType()->isVoidPointerType();
    } else if (externalOf(*Callee) == External::Fills ||
               externalOf(*Callee) == External::CopiesString ||
               externalOf(*Callee) == External::Stateful) {
      const Expr *Object = addressedBy(*Argument.IgnoreParenNoopCasts(Context));
      if (const auto *Cast = dyn_cast<CastExpr>(&Argument); !Object && Cast)
        Object = addressedBy(*Cast->getSubExpr()->IgnoreParens());
      if (Object) {
        noteStore(*Object, /*Replaces=*/true);
      } else if (!Blocks.holdsOne(Plain) && !isStream(To)) {
        const QualType Whole = Plain->getType()->getPointeeType();
        Found.NoticesOverlap = true;
        Found.MayDropPointer |= !Whole.isNull() && !Whole->isIncompleteType() &&
                                holdsPointer(Whole, Context);
      }
    }
  }
  bool isStream(QualType T) const {
    return !Context.getFILEType().isNull() &&
           Context.hasSameUnqualifiedType(T, Context.getFILEType());
  }
  void noteExtent(const Expr &E, unsigned More) {
    constexpr unsigned MaxExtent = 64, MaxCount = 8;
    if (const auto *N = dyn_cast<IntegerLiteral>(E.IgnoreParenImpCasts());
        N && N->getValue().ult(MaxExtent) && N->getValue().ugt(1 - More) &&
        Found.Extents.size() < MaxCount)
      Found.Extents.insert(N->getValue().getZExtValue() + More);
  }
  void noteBackwardIndex(QualType Pointer) {
    if (const auto *P = Pointer->getAs<PointerType>())
      Found.IndexedBackward.insert(plain(P->getPointeeType()));
  }
  void count(QualType Pointer) {
    if (const auto *P = Pointer->getAs<PointerType>())
      Found.Indexed.insert(plain(P->getPointeeType()));
  }

  InputUsage &Found;
  const ASTContext &Context;
  llvm::DenseSet<const Expr *> Released, ForLibrary, Transient;
  llvm::DenseSet<const RecordDecl *> FreedRecords, Punned;
  llvm::DenseSet<const Decl *> FreedMembers;
  NewBlocks Blocks;
  bool ErasesType = false, PassesContext = false;
};

InputUsage::InputUsage(ArrayRef<const FunctionDecl *> Functions) {
  const FunctionDecl &F = *Functions.front();
  Walker Walk(*this, F.getASTContext());
  const Decls Reached = reachedFrom(Functions);
  for (const Decl *D : Reached)
    Walk.TraverseDecl(const_cast<Decl *>(D));
  MayDropPointer |= Walk.freesLastPointer();
  ComparesAddress |= ComparesPointers && Walk.KeepsGlobalAddress;
  ChangeFinder Changes;
  Changes.TraverseDecl(F.getASTContext().getTranslationUnitDecl());
  const SourceManager &SM = F.getASTContext().getSourceManager();
  for (const Decl *D : Reached) {
    const auto *V = dyn_cast<VarDecl>(D);
    if (!V ||
        V->getASTContext()
            .getBaseElementType(V->getType())
            .isConstQualified() ||
        SM.isInSystemHeader(V->getLocation()))
      continue;
    // A unit without main is linked with others, which may write the variable.
    const bool IsExported = V->isExternallyVisible() && !Changes.HasMain;
    if (!IsExported && !Changes.Changed.count(V->getCanonicalDecl()) &&
        !Changes.Aliased.count(V->getName()))
      continue;
    UsesFreedGlobal |= Changes.Dangling.count(V->getCanonicalDecl());
    if (V->isStaticLocal())
      MutableStaticLocal = V;
    else
      MutableGlobals.insert(V);
  }
}

bool InputUsage::canView(QualType View, QualType Whole,
                         const ASTContext &Context) const {
  Whole = Context.getBaseElementType(Whole);
  if (View->isVoidType() || View->isCharType() || plain(View) == plain(Whole) ||
      (View->isIntegerType() && Whole->isIntegerType() &&
       Context.getTypeSize(View) == Context.getTypeSize(Whole)))
    return true;
  const RecordDecl *Record = Whole->getAsRecordDecl();
  return Record && llvm::any_of(Record->fields(), [&](const FieldDecl *Member) {
           return (usesMember(Member) || !Member->getIdentifier()) &&
                  canView(View, Member->getType(), Context);
         });
}

bool InputUsage::isIndexed(QualType T) const {
  return Indexed.count(plain(T)) ||
         (IndexesNumbers && (T->isArithmeticType() || T->isVoidType()));
}
bool InputUsage::isIndexedBackward(QualType T) const {
  return IndexedBackward.count(plain(T));
}

} // namespace transver
