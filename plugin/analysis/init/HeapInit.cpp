//===- HeapInit.cpp - Sources of uninitialized memory ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/init/HeapInit.h"
#include "analysis/init/UntrackedLocals.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Reached.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "clang/AST/Attr.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {
namespace {

/// Returns true if a pointer of type \p T may point to memory that was
/// allocated for the caller.
bool mayPointToFresh(QualType T) {
  const QualType To = T->getPointeeType();
  return !To.isNull() && !To.isConstQualified() && !To->isFunctionType() &&
         (To->isVoidType() || !To->isIncompleteType());
}

/// Returns true if the library or external function \p F may return
/// uninitialized memory.
bool mayReturnUninitialized(const FunctionDecl &F) {
  if (!F.getIdentifier())
    return false;
  const StringRef Name = F.getName();
  if (has(F, Trait::ReturnsUninitialized))
    return true;
  if (isUserSpecified(Name) &&
      (has(Name, External::Allocates) || has(Name, External::Resizes) ||
       has(F, Trait::AllocatesAt1) || has(F, Trait::AllocatesAt2) ||
       has(F, Trait::AllocatesAt3) || has(F, Trait::AllocatesAt4)))
    return true;
  const FunctionDecl *Body = nullptr;
  if (F.hasBody(Body) ? !isGeneratedStub(*Body)
                      : F.getBuiltinID() || isNamed(Name))
    return false;
  return F.hasAttr<RestrictAttr>() || F.hasAttr<AllocSizeAttr>() ||
         mayPointToFresh(F.getReturnType()) ||
         llvm::any_of(F.parameters(), [](const ParmVarDecl *P) {
           const QualType To = P->getType()->getPointeeType();
           return !To.isNull() && !To.isConstQualified() && mayPointToFresh(To);
         });
}

/// Returns true if \p T has padding, or contains a union whose members differ
/// in size.
bool hasPadding(QualType T, const ASTContext &Context) {
  if (const QualType Element = Context.getBaseElementType(T);
      Element->isRealFloatingType())
    return llvm::APFloat::getSizeInBits(Context.getFloatTypeSemantics(
               Element)) < Context.getTypeSize(Element);
  const RecordDecl *Record = Context.getBaseElementType(T)->getAsRecordDecl();
  if (!Record || !(Record = Record->getDefinition()) ||
      !Context.getBaseElementType(T)->isConstantSizeType())
    return false;
  const uint64_t Whole = Context.getTypeSize(Context.getBaseElementType(T));
  uint64_t Bits = 0;
  for (const FieldDecl *Field : Record->fields()) {
    const uint64_t Own = Context.getTypeSize(Field->getType());
    if (Field->isBitField() || hasPadding(Field->getType(), Context) ||
        (Record->isUnion() && Own != Whole))
      return true;
    Bits += Own;
  }
  return Bits < Whole;
}

/// Finds structs with padding that may be read byte by byte. Assignments to
/// members do not initialize the padding.
class PaddingFinder : public UserCodeVisitor {
public:
  explicit PaddingFinder(const ASTContext &Context) : Context(Context) {}
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F || !F->getIdentifier() || hasOwnBody(*F))
      return true;
    for (unsigned I = 0; I < Call->getNumArgs(); ++I) {
      const Expr *Argument = Call->getArg(I);
      const QualType From = pointee(*Argument->IgnoreParenCasts());
      if (From.isNull())
        continue;
      if (I == 1 && has(*F, Trait::CopiesPrefix)) {
        // Padding copied to an object of another type may be read as data.
        const QualType To = pointee(*Call->getArg(0)->IgnoreParenCasts());
        if (To.isNull() || !Context.hasSameUnqualifiedType(From, To)) {
          ReadsBytes |= hasPadding(From, Context) || From->isVoidType();
          continue;
        }
      }
      const QualType Declared = pointee(*Argument);
      if (!Declared.isNull() && Declared.isConstQualified()) {
        // writev() finds its bytes through a struct.
        if (const RecordDecl *Record = Declared->getAsRecordDecl())
          for (const FieldDecl *Member : Record->fields())
            ReadsBytes |= Member->getType()->isVoidPointerType();
        // The bytes may continue after a member.
        if (const Expr *Object = addressedBy(*Argument->IgnoreParenCasts());
            Object && Declared->isVoidType() && selectionOf(Object).Field &&
            !Object->getType()->isArrayType())
          expose(selectionOf(Object).wholeType());
      }
      if (externalOf(*F) == External::Pure ||
          (!Declared.isNull() && Declared->isVoidType() &&
           Declared.isConstQualified() && !has(*F, Trait::CopiesPrefix) &&
           !has(*F, Trait::CallsBack)))
        ReadsBytes |= From->isVoidType() || hasPadding(From, Context);
      else
        Passed.insert(Argument->IgnoreParenCasts());
    }
    return true;
  }
  bool VisitCastExpr(CastExpr *E) override {
    const Expr *Sub = E->getSubExpr()->IgnoreParenCasts();
    if (const auto *Call = dyn_cast<CallExpr>(Sub);
        Call && Call->getDirectCallee()) {
      const FunctionDecl &F = *Call->getDirectCallee();
      if (externalOf(F) == External::Allocates ||
          externalOf(F) == External::Resizes || has(F, Trait::OnStack))
        return true;
      if (has(F, Trait::WritesBytes) && Call->getNumArgs())
        Sub = Call->getArg(0)->IgnoreParenCasts();
    }
    QualType From = pointee(*Sub), To = pointee(*E);
    while (!From.isNull() && !To.isNull() && From->isPointerType() &&
           To->isPointerType()) {
      From = From->getPointeeType();
      To = To->getPointeeType();
    }
    if (From.isNull() || To.isNull() || Passed.count(Sub) ||
        Context.hasSameUnqualifiedType(Context.getBaseElementType(From),
                                       Context.getBaseElementType(To)))
      return true;
    if (const Expr *Object = addressedBy(*Sub);
        Object && !To->isVoidType() && selectionOf(Object).Field)
      expose(selectionOf(Object).wholeType());
    if (!From->isVoidType())
      expose(To);
    const bool IsPadded = hasPadding(From, Context);
    if (IsPadded && Type.isNull())
      Type = From.getUnqualifiedType();
    ReadsBytes |= IsPadded && !To->isVoidType();
    if (IsPadded || From->isVoidType())
      Erased.insert((IsPadded ? From : To).getCanonicalType().getTypePtr());
    return true;
  }
  /// A pointer to a character member can step into the padding after it.
  bool VisitUnaryOperator(UnaryOperator *E) override {
    const auto *Member = dyn_cast<MemberExpr>(E->getSubExpr()->IgnoreParens());
    if (E->getOpcode() == UO_AddrOf && Member &&
        Member->getType()->isCharType() && !Passed.count(E))
      expose(selectionOf(Member).wholeType());
    return true;
  }
  bool VisitMemberExpr(MemberExpr *E) override {
    const auto *Field = dyn_cast<FieldDecl>(E->getMemberDecl());
    if (!Field || !Field->getParent()->isUnion())
      return true;
    // An initializer may have written any member.
    for (const FieldDecl *Each : Field->getParent()->fields())
      expose(Each->getType());
    for (const FieldDecl *Other : Field->getParent()->fields())
      if (Other != Field && Other->getType()->isPointerType() &&
          Field->getType()->isPointerType())
        expose(Other->getType()->getPointeeType());
    return true;
  }
  std::string found() const {
    return (ReadsBytes || Erased.size() > 1) && !Type.isNull()
               ? "the padding of '" + Type.getAsString() + "'"
               : "";
  }

private:
  /// Records that an object of type \p T may be read with another type.
  void expose(QualType T) {
    if (!hasPadding(T, Context))
      return;
    Type = T;
    ReadsBytes = true;
  }
  /// Returns the pointee or element type of \p E, or null if it has neither.
  QualType pointee(const Expr &E) const {
    const QualType T = E.getType();
    return T->isArrayType() ? Context.getBaseElementType(T)
                            : T->getPointeeType();
  }

  const ASTContext &Context;
  /// The pointer arguments of library calls that do not branch on or compare
  /// the bytes pointed to.
  llvm::DenseSet<const Expr *> Passed;
  /// The first struct type with padding whose address is cast to a pointer to
  /// void or to an integer type.
  QualType Type;
  /// The padded types that are converted to `void`, and all types that are
  /// converted from it.
  llvm::DenseSet<const clang::Type *> Erased;
  bool ReadsBytes = false;
};

class MemoryFinder : public UserCodeVisitor {
public:
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    if (F && Block.empty() && !hasOwnBody(*F) && mayReturnUninitialized(*F))
      Block = "the memory from '" + F->getNameAsString() + "'";
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    if (F && (hasOwnBody(*F) ||
              (F->getIdentifier() && (has(F->getName(), External::Frees) ||
                                      has(F->getName(), External::Resizes)))))
      return true;
    Reads |= llvm::any_of(Call->arguments(), [](const Expr *Argument) {
      return !Argument->getType()->isArithmeticType();
    });
    return true;
  }
  bool VisitImplicitCastExpr(ImplicitCastExpr *E) override {
    if (E->getCastKind() == CK_LValueToRValue)
      addRead(E->getSubExpr());
    return true;
  }
  bool VisitVarDecl(VarDecl *V) override {
    // In a loop, it would count as initialized by the previous iteration.
    forEachOutsideSizeof(
        V->hasLocalStorage() ? V->getInit() : nullptr, [&](const Stmt *S) {
          const auto *Load = dyn_cast<ImplicitCastExpr>(S);
          if (!Load || Load->getCastKind() != CK_LValueToRValue ||
              variableOf(Load->getSubExpr()) != V)
            return;
          Block = "'" + V->getNameAsString() + "' in its own initializer";
          Reads = true;
        });
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    if (isa<CompoundAssignOperator, UnaryOperator>(S) && targetOf(S))
      addRead(targetOf(S));
    Reads |= isa<AtomicExpr, AsmStmt>(S);
    if (isa<VAArgExpr>(S)) { // va_arg may read past the last argument.
      Block = "the argument read by 'va_arg'";
      Reads = true;
    }
    return true;
  }
  std::string found() const { return Reads ? Block : ""; }

private:
  std::string Block;
  bool Reads = false;
  void addRead(const Expr *LValue) {
    Reads |= !isa<DeclRefExpr>(stripMembers(LValue));
  }
};

/// Returns a description of uninitialized memory that \p Code may read, such as "the memory from
/// 'malloc'", or an empty string.
std::string findUninitializedMemory(const Decls &Code) {
  MemoryFinder Finder;
  for (const Decl *D : Code)
    Finder.TraverseDecl(const_cast<Decl *>(D));
  if (Code.empty() || !Finder.found().empty())
    return Finder.found();
  PaddingFinder Padding(Code.front()->getASTContext());
  for (const Decl *D : Code)
    if (!isa<VarDecl>(D) || !isModelCode(*cast<VarDecl>(D)))
      Padding.TraverseDecl(const_cast<Decl *>(D));
  return Padding.found();
}

} // namespace

std::string findUntrackedUninitRead(ASTContext &Context, bool IsOpen) {
  const FunctionDecl *Main = nullptr;
  // Whether the program has constructor or destructor functions.
  bool RunsOthers = false;
  for (const FunctionDecl *F : fileScopeDecls<FunctionDecl>(Context)) {
    RunsOthers |= F->hasAttr<ConstructorAttr>() || F->hasAttr<DestructorAttr>();
    if (F->isMain() && F->doesThisDeclarationHaveABody())
      Main = F;
  }
  Decls Code;
  if (Main && !RunsOthers && !IsOpen)
    Code = reachedFrom(*Main);
  else
    for (const Decl *D : Context.getTranslationUnitDecl()->decls())
      Code.insert(D);
  std::string Found;
  for (const Decl *D : Code)
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && Found.empty() && F->doesThisDeclarationHaveABody() &&
        !isModelCode(*F))
      Found = findUntrackedLocal(*F);
  if (Found.empty())
    Found = findUninitializedMemory(Code);
  return Found.empty() ? ""
                       : "whether " + Found + " is initialized is not checked";
}

} // namespace transver
