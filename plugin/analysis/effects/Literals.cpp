//===- Literals.cpp - Writes to string literals and constants -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/Literals.h"
#include "analysis/effects/PointsTo.h"
#include "support/Formats.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/DenseSet.h"

using namespace clang;

namespace transver {
namespace {

/// Collects the non-const pointers to read-only objects, and all indirect
/// writes.
class LiteralFinder : public Visitor {
public:
  explicit LiteralFinder(UnitCFAs &Unit)
      : Context(Unit.Context),
        TakesLibraryFunction(llvm::any_of(
            Unit.calls().takenFunctions(),
            [](const FunctionDecl *F) { return !hasOwnBody(*F); })) {}

  /// Literals converted to non-const pointers.
  std::vector<const Expr *> Literals;
  /// String literals converted to const pointers, and const globals.
  std::vector<const Expr *> Constant;
  std::vector<const Expr *> Opened; ///< Pointers whose `const` is cast away.
  /// Written holds the lvalues that are assigned through a pointer. WrittenAt
  /// holds the pointer arguments through which a library function writes.
  std::vector<const Expr *> Written, WrittenAt;

  /// Strings of the library, which must not be modified.
  std::vector<const Expr *> LibraryStrings;
  /// The arguments of library functions for pointers to non-const.
  std::vector<const Expr *> PassedAsMutable;
  /// A pointer to const may be read back from memory as a pointer to non-const.
  bool PunsConst = false;

  bool VisitMemberExpr(MemberExpr *E) override {
    if (const auto *Field = dyn_cast<FieldDecl>(E->getMemberDecl());
        Field && Field->getParent()->isUnion())
      Opened.push_back(E);
    else if (Field && Field->getParent()->getName() == "lconv")
      LibraryStrings.push_back(E);
    return true;
  }
  bool VisitCastExpr(CastExpr *C) override {
    const Expr *Sub = C->getSubExpr()->IgnoreParenImpCasts();
    const QualType To = C->getType(), From = C->getSubExpr()->getType();
    if (C->getCastKind() == CK_PointerToIntegral)
      Opened.push_back(C->getSubExpr());
    if (!To->isPointerType())
      return true;
    PunsConst |= C->getCastKind() == CK_BitCast && From->isPointerType() &&
                 (From->isFunctionPointerType() ||
                  (!To->isVoidPointerType() &&
                   holdsPointer(From->getPointeeType(), Context)) ||
                  pointsToConst(From->getPointeeType()));
    const bool IsOpen = !To->getPointeeType().isConstQualified();
    // `const char *p = "x"` has two conversions; the outer one is visited
    // first.
    if (isa<StringLiteral, PredefinedExpr>(Sub) && Seen.insert(Sub).second)
      (IsOpen ? Literals : Constant).push_back(Sub);
    else if (IsOpen && From->isPointerType() &&
             From->getPointeeType().isConstant(Context))
      Opened.push_back(C->getSubExpr());
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const VarDecl *V = namedVariable(E);
        V && V->hasGlobalStorage() && V->getType().isConstant(Context))
      Constant.push_back(E);
    return true;
  }
  bool VisitStmt(Stmt *S) override {
    if (const Expr *Target = targetOf(S); Target && !variableOf(Target))
      Written.push_back(Target);
    if (const auto *Atomic = dyn_cast<AtomicExpr>(S))
      WrittenAt.push_back(Atomic->getPtr());
    if (const auto *Literal = dyn_cast<CompoundLiteralExpr>(S);
        Literal && Literal->getType().isConstant(Context))
      Constant.push_back(Literal);
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    const bool IsLibrary = F && !hasOwnBody(*F);
    const unsigned Named = F ? F->getNumParams() : 0;
    if (IsLibrary &&
        (has(*F, Trait::ReturnsString) || has(*F, Trait::ReturnsLocaleString)))
      LibraryStrings.push_back(Call);
    if (IsLibrary && has(*F, Trait::CopiesPrefix) && Call->getNumArgs() > 1) {
      const auto TypeAt = [&](unsigned I) {
        return Call->getArg(I)
            ->IgnoreParenCasts()
            ->getType()
            ->getPointeeOrArrayElementType()
            ->getCanonicalTypeUnqualified();
      };
      PunsConst |=
          TypeAt(0) != TypeAt(1) && (holdsPointer(TypeAt(0), Context) ||
                                     holdsPointer(TypeAt(1), Context));
    }
    // strchr(), strtol() and others hand a const argument back without `const`.
    if (IsLibrary && Call->getType()->isPointerType())
      Opened.push_back(Call);
    for (unsigned I = 0; I < Call->getNumArgs(); ++I) {
      const Expr *Argument = Call->getArg(I);
      if (!Argument->getType()->isPointerType())
        continue;
      if (!IsLibrary ? I >= Named : I == 0 && has(*F, Trait::StoresEndPointer))
        Opened.push_back(Argument);
      if (IsLibrary && I < Named && !pointsToConst(Argument->getType()))
        PassedAsMutable.push_back(Argument);
      if (F ? IsLibrary && I < Named && isTypedOutput(*Argument)
            : TakesLibraryFunction && !pointsToConst(Argument->getType()))
        WrittenAt.push_back(Argument);
      if (!IsLibrary || !mayWriteThrough(*Call, *F, I))
        continue;
      Opened.push_back(Argument);
      WrittenAt.push_back(Argument);
    }
    return true;
  }

private:
  bool pointsToConst(QualType T) const {
    return T->isPointerType() && T->getPointeeType().isConstant(Context);
  }
  /// Returns true if \p Argument points to a mutable object that is not a
  /// buffer. A model may leave it alone, as that of a mutex does, although the
  /// real function writes it.
  bool isTypedOutput(const Expr &Argument) const {
    const QualType To = Argument.getType()->getPointeeType();
    const Expr *Object = addressedBy(*Argument.IgnoreParens());
    return !To.isConstant(Context) && !To->isFunctionType() &&
           !To->isVoidType() && !To->isCharType() &&
           !(Object && variableOf(Object)) &&
           !isa<IntegerLiteral>(Argument.IgnoreParenCasts()) &&
           (Context.getFILEType().isNull() ||
            !Context.hasSameType(To, Context.getFILEType()));
  }
  bool mayWriteThrough(const CallExpr &Call, const FunctionDecl &F,
                       unsigned I) const {
    if (I >= F.getNumParams())
      return has(F, Trait::Scans) || has(F, Trait::WritesLast) ||
             (externalOf(F) == External::Output && outputMayWrite(Call));
    // The writes of a model are in its body, unless a primitive performs them.
    const QualType To = Call.getArg(I)->getType()->getPointeeType();
    return !To.isConstant(Context) && !To->isFunctionType() &&
           !To->isRecordType() && externalOf(F) != External::Pure &&
           externalOf(F) != External::Frees &&
           (F.hasBody()
                ? !I && llvm::any_of(
                            std::initializer_list<Trait>{
                                Trait::WritesBytes, Trait::WritesString,
                                Trait::SplitsString, Trait::CopiesPrefix,
                                Trait::ReadsLine},
                            [&](Trait T) { return has(F, T); })
                : F.getBuiltinID() || has(F, Trait::WritesBytes) ||
                      has(F, Trait::SplitsString) || has(F, Trait::ReadsLine));
  }

  const ASTContext &Context;
  const bool TakesLibraryFunction;
  llvm::DenseSet<const Expr *> Seen;
};

} // namespace

const Expr *findWrittenLiteral(UnitCFAs &Unit) {
  LiteralFinder Own(Unit), FromModel(Unit);
  for (const UnitCFAs::Function &F : Unit.Functions)
    (isModelCode(*F.Decl) ? FromModel : Own)
        .TraverseDecl(const_cast<FunctionDecl *>(F.Decl));
  for (Decl *D : Unit.Context.getTranslationUnitDecl()->decls())
    if (const auto *V = dyn_cast<VarDecl>(D); V && !isModelCode(*V))
      Own.TraverseDecl(D);
  if (Own.Literals.empty() && Own.LibraryStrings.empty() &&
      ((Own.Opened.empty() && !Own.PunsConst) || Own.Constant.empty()))
    return nullptr;
  PointsTo Pointers(Unit);
  if (!Pointers.Problem.empty())
    return !Own.Written.empty()     ? Own.Written[0]
           : !Own.WrittenAt.empty() ? Own.WrittenAt[0]
                                    : nullptr;
  PointsTo::Objects Constant, Literals;
  for (const Expr *E : Own.Constant)
    Constant |= Pointers.places(E);
  for (const Expr *E : Own.Opened)
    Literals |= Pointers.targets(E);
  Literals = Own.PunsConst ? Constant : Literals & Constant;
  for (const Expr *E : Own.Literals)
    Literals |= Pointers.places(E);
  PointsTo::Objects OfLibrary;
  for (const Expr *E : Own.LibraryStrings)
    OfLibrary |= Pointers.targets(E);
  for (const Expr *E : Own.PassedAsMutable)
    if (Pointers.targets(E).intersects(OfLibrary))
      return E;
  for (const auto *Each : {&FromModel, &Own}) {
    // Only the library may write its own strings.
    if (Each == &Own)
      Literals |= OfLibrary;
    for (const Expr *E : Each->Written)
      if (Pointers.places(E).intersects(Literals))
        return E;
    for (const Expr *E : Each->WrittenAt)
      if (Pointers.targets(E).intersects(Literals))
        return E;
  }
  return nullptr;
}

} // namespace transver
