//===- MemberPointers.cpp - Library calls that may leave a member ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/discharge/MemberPointers.h"
#include "analysis/effects/PointsTo.h"
#include "output/ProgramFacts.h"
#include "product/Access.h"
#include "product/ArrayMembers.h"
#include "product/CallTargets.h"
#include "product/Nodes.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"

using namespace clang;

namespace transver {
namespace {

/// Sorts the pointers into members by their use.
class MemberUses {
public:
  MemberUses(UnitCFAs &Unit, const MeasuredMembers &Measured)
      : Context(Unit.Context), Measured(Measured),
        TakesLibraryFunction(llvm::any_of(
            Unit.calls().takenFunctions(),
            [](const FunctionDecl *F) { return !hasOwnBody(*F); })) {}

  void visitAll(const Stmt *Body) {
    llvm::DenseSet<const Stmt *> Values;
    if (Body)
      valuesOfStatementExpressions(Body, Values);
    forEachOutsideSizeof(Body, [&](const Stmt *S) {
      if (const auto *E = dyn_cast<Expr>(S))
        visit(E);
      else if (!isa<ReturnStmt, DeclStmt, AsmStmt>(S))
        forAllChildren(S, [&](const Stmt *Child) {
          if (!Values.count(Child))
            Discarded.insert(Child);
        });
    });
  }

  /// Returns false if \p Argument is the address of a variable, or points to the whole
  /// struct of an escaped member.
  bool mayBeEscaped(const Expr *Argument) const {
    const Expr *Object = addressedBy(*Argument->IgnoreParenCasts());
    const QualType To = pointeeOf(Argument);
    return !(Object && variableOf(Object)) &&
           (!To->isRecordType() ||
            llvm::none_of(Escaped, [&](const auto &Each) {
              return Context.hasSameUnqualifiedType(
                  To, selectionOf(Each.second).wholeType());
            }));
  }
  /// Returns true if the library may follow the pointers at \p Argument, as in an iovec.
  bool mayHoldPointers(const Expr *Argument) const {
    const QualType To = Argument->getType()->getPointeeType();
    return !To->isIncompleteType() && !To->isFunctionType() &&
           holdsPointer(To, Context) &&
           (Context.getFILEType().isNull() ||
            !Context.hasSameUnqualifiedType(To, Context.getFILEType()));
  }

  const Expr *Unmeasured = nullptr;
  /// The pointers that are stored, passed to the program or returned, with their members.
  std::vector<std::pair<const Expr *, const Expr *>> Escaped;
  /// The library's pointer arguments that name no member.
  std::vector<const Expr *> Arguments;
  /// The other pointers that the program itself indexes or advances.
  std::vector<const Expr *> Moved;

private:
  static QualType pointeeOf(const Expr *Pointer) {
    const QualType Written = Pointer->IgnoreParenCasts()->getType();
    return Written->isPointerType() || Written->isArrayType()
               ? QualType(Written->getPointeeOrArrayElementType(), 0)
               : Pointer->getType()->getPointeeType();
  }

  /// Returns the member of \p Pointer, unless an enclosing expression has used it.
  const Expr *consume(const Expr *Pointer) {
    const Expr *Array = boundingMemberOf(Pointer, Context).Array;
    return Array && Used.insert(Array).second ? Array : nullptr;
  }

  void addMoved(const Expr *Pointer) {
    if (Pointer->getType()->isPointerType() && !getDecayedArray(Pointer) &&
        !boundingMemberOf(Pointer, Context).Array)
      Moved.push_back(Pointer);
  }

  /// Parents must be visited before their children.
  void visit(const Expr *E) {
    if (const Expr *Array = consume(E))
      Escaped.emplace_back(E, Array);
    if (const auto *Call = dyn_cast<CallExpr>(E); Call && callsLibrary(*Call)) {
      visitLibraryCall(*Call);
    } else if (Call && !Call->getDirectCallee() && TakesLibraryFunction) {
      for (const Expr *Argument : Call->arguments())
        if (boundingMemberOf(Argument, Context).Array)
          Unmeasured = Argument;
        else if (Argument->getType()->isPointerType())
          Arguments.push_back(Argument);
    } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(E)) {
      if (!consume(Element->getBase()))
        addMoved(Element->getBase());
    } else if (const auto *B = dyn_cast<BinaryOperator>(E);
               B && (B->isComparisonOp() || B->isAdditiveOp())) {
      if (!consume(B->getLHS()) && B->isAdditiveOp() &&
          B->getType()->isPointerType())
        addMoved(B->getLHS());
      consume(B->getRHS());
      if (B->isComparisonOp())
        Discarded.insert(B->getLHS()->IgnoreParenCasts());
    } else if (const auto *U = dyn_cast<UnaryOperator>(E);
               U && U->getOpcode() == UO_LNot) {
      Discarded.insert(U->getSubExpr()->IgnoreParenCasts());
    } else if (isa<UnaryOperator, CompoundAssignOperator>(E) && targetOf(E)) {
      addMoved(targetOf(E));
    } else if (const Expr *Pointer = selectionOf(E).Pointer;
               consume(Pointer) &&
               isa<BinaryOperator>(Pointer->IgnoreParenCasts()) &&
               !Unmeasured) {
      Unmeasured = Pointer; // As in `*(p->name + i)`.
    }
  }

  void visitLibraryCall(const CallExpr &Call) {
    const External Effect = externalOf(*Call.getDirectCallee());
    if (Effect == External::Frees || Effect == External::Resizes)
      return;
    for (const Expr *Argument : Call.arguments()) {
      const Expr *Array = consume(Argument);
      if (!Array && Argument->getType()->isPointerType() &&
          !isa<clang::StringLiteral>(Argument->IgnoreParenCasts()))
        Arguments.push_back(Argument);
      if (Array && !Measured.count(Array) && !Unmeasured)
        Unmeasured = Argument;
      // The result of strchr(), or the end that strtol() stores, points into it too.
      if (Array &&
          (has(*Call.getDirectCallee(), Trait::StoresEndPointer) ||
           (Call.getType()->isPointerType() && !Discarded.count(&Call))))
        Escaped.emplace_back(Argument, Array);
    }
  }

  ASTContext &Context;
  const MeasuredMembers &Measured;
  const bool TakesLibraryFunction;
  MeasuredMembers Used;
  llvm::DenseSet<const Stmt *> Discarded; ///< Their values are at most tested.
};

bool mayPointInto(PointsTo &Pointers, const Expr &Pointer,
                  const PointsTo::Objects &Owners) {
  if (!Pointer.isLValue())
    return Pointers.targets(&Pointer).intersects(Owners);
  PointsTo::Objects Reached;
  for (const PointsTo::Object Place : Pointers.places(&Pointer))
    Reached |= Pointers.held(Place);
  return Reached.intersects(Owners);
}

} // namespace

void addMeasuredMembers(const Site &S, ASTContext &Context,
                        MeasuredMembers &Measured) {
  const auto *Call = dyn_cast_or_null<CallExpr>(S.E->Op.Node);
  if (!Call || !passesMember(*Call, Context))
    return;
  for (const Reaction &R : S.Reactions)
    for (const Alternative &Alt : R.Alternatives)
      for (const Action &Act : Alt.T->Actions)
        for (const CExpr *Root : expressionsOf(Act))
          forEachNode(*Root, [&](const CExpr &E) {
            if (calleeName(&E) != "ROOM")
              return;
            const auto [Array, IsAtStart] =
                boundingMemberOf(Alt.Bound[E.Operands[1]->Number].E, Context);
            if (Array && (IsAtStart || !Array->HasSideEffects(Context)))
              Measured.insert(Array);
          });
}

const Expr *findUnboundedArgument(UnitCFAs &Unit,
                                  const MeasuredMembers &Measured) {
  MemberUses Uses(Unit, Measured);
  const auto Visit = [&](const Decl *D) {
    const auto *V = dyn_cast<VarDecl>(D);
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (V || (F && F->doesThisDeclarationHaveABody() && !isModelCode(*F)))
      Uses.visitAll(V ? V->getInit() : F->getBody());
  };
  if (Unit.isWholeProgram())
    llvm::for_each(findReachableDecls(Unit.Context), Visit);
  else
    llvm::for_each(Unit.Context.getTranslationUnitDecl()->decls(), Visit);
  if (Uses.Unmeasured || Uses.Escaped.empty())
    return Uses.Unmeasured;
  std::optional<PointsTo> Pointers;
  PointsTo::Objects Owners;
  if (Unit.isWholeProgram() && Pointers.emplace(Unit).Problem.empty())
    for (const auto &Each : Uses.Escaped)
      Owners |= Pointers->targets(Each.first);
  else
    Pointers.reset();
  for (const Expr *Argument : Uses.Arguments) {
    const bool IsFollowed = Uses.mayHoldPointers(Argument);
    if (!IsFollowed && !Uses.mayBeEscaped(Argument))
      continue;
    if (!Pointers)
      return Argument;
    PointsTo::Objects Reached;
    for (const PointsTo::Object Target : Pointers->targets(Argument))
      if (IsFollowed)
        Pointers->addReachable(Target, Reached);
      else
        Reached.set(Target);
    if (Reached.intersects(Owners))
      return Argument;
  }
  for (const Expr *Pointer : Uses.Moved) {
    const QualType To = Pointer->getType()->getPointeeType();
    const auto HasSuchElements = [&](const auto &Each) {
      return To->isCharType() ||
             Unit.Context.hasSameUnqualifiedType(
                 To, Each.first->getType()->getPointeeType());
    };
    if (llvm::any_of(Uses.Escaped, HasSuchElements) &&
        (!Pointers || mayPointInto(*Pointers, *Pointer, Owners)))
      return Pointer;
  }
  return nullptr;
}

} // namespace transver
