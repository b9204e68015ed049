//===- LoopModSet.cpp - The objects that a loop may modify ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/LoopModSet.h"
#include "product/TypePunning.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {
namespace {

/// The maximum number of scalar members of a struct that is havocked.
constexpr unsigned MaxMembers = 24;

bool countLeaves(QualType T, const ASTContext &Context, unsigned &Left) {
  if (T.isVolatileQualified() || T->isAtomicType())
    return false;
  T = Context.getCanonicalType(T);
  if (T->isScalarType() && !T->isAnyComplexType())
    return Left-- != 0;
  const auto *Record = T->getAs<RecordType>();
  if (!Record || Record->isUnionType() || !Record->getDecl()->getDefinition())
    return false;
  for (const FieldDecl *F : Record->getDecl()->getDefinition()->fields())
    if (!(F->isBitField() && !F->getDeclName()) &&
        (F->getType().isConstQualified() ||
         !countLeaves(F->getType(), Context, Left)))
      return false;
  return true;
}

bool writesArguments(External Effect) {
  return Effect == External::Fills || Effect == External::CopiesString ||
         Effect == External::Stateful;
}

} // namespace

bool canBeHavocked(QualType T, const ASTContext &Context) {
  unsigned Left = MaxMembers;
  return countLeaves(T, Context, Left);
}

bool Region::isLabel() const { return isa_and_nonnull<LabelStmt>(Head); }

bool Region::sees(const VarDecl *V) const {
  const NamedDecl *Here = Scope.lookup(V->getIdentifier());
  return Here && Here->getCanonicalDecl() == V->getCanonicalDecl();
}

const VarDecl *LoopModSet::pointerOfCell(const Expr *E) {
  const Selection Part = selectionOf(stripMembers(E));
  if (!Part.Pointer || Part.Index)
    return nullptr;
  const auto *Load = dyn_cast<ImplicitCastExpr>(Part.Pointer->IgnoreParens());
  if (!Load || Load->getCastKind() != CK_LValueToRValue)
    return nullptr;
  return declOf<VarDecl>(Load->getSubExpr()->IgnoreParens());
}

ProgramWrites::ProgramWrites(UnitCFAs &Unit)
    : Graph(CallGraph::get(Unit)), Summaries(Unit.Functions.size()),
      Calls(Unit.calls()), Reached(Graph.size()) {
  for (unsigned I = 0; I < Summaries.size(); ++I) {
    summarize(Unit.Functions[I].Decl->getBody(), Summaries[I]);
    Summaries[I].Callees = Graph.callees(I).vec();
    if (Unit.Functions[I].Decl->isMain())
      Reached = Graph.reachableFrom(I);
  }
}

void ProgramWrites::summarize(const Stmt *Code, Summary &Into) const {
  forEachOutsideSizeof(Code, [&](const Stmt *S) {
    if (const Expr *Target = targetOf(S))
      Into.Writes.push_back({Target, nullptr});
    if (const auto *D = dyn_cast<DeclStmt>(S))
      for (const Decl *Each : D->decls()) {
        if (const auto *V = dyn_cast<VarDecl>(Each);
            V && V->hasLocalStorage() && V->getInit())
          Into.Initialized.push_back(V);
        if (const FunctionDecl *Cleanup = cleanupOf(*Each))
          Into.Callees.push_back(Graph.nodeOf(*Cleanup));
      }
    if (const auto *Call = dyn_cast<CallExpr>(S)) {
      Into.Callees.push_back(Graph.nodeOf(*Call));
      const FunctionDecl *F = Call->getDirectCallee();
      if (F ? !F->hasBody() : !Calls.takenExternals().empty())
        Into.Writes.push_back({nullptr, Call});
    }
  });
}

ProgramWrites::Summary ProgramWrites::summaryOf(const Region &R) const {
  if (!R.Head || R.isLabel())
    return Summaries[R.Function];
  Summary Own;
  summarize(R.Head, Own);
  return Own;
}

llvm::BitVector ProgramWrites::calledBy(const Summary &Own) const {
  llvm::BitVector Called = Graph.reachableFrom(Own.Callees);
  Called.resize(Graph.numFunctions());
  return Called;
}

std::vector<ProgramWrites::Write>
ProgramWrites::writesDuring(const Region &R) const {
  Summary Own = summaryOf(R);
  const llvm::BitVector Called = calledBy(Own);
  for (unsigned I : Called.set_bits())
    llvm::append_range(Own.Writes, Summaries[I].Writes);
  return std::move(Own.Writes);
}

const CallExpr *LoopModSet::releaseIn(const Region &R) {
  for (const Write &W : Code.writesDuring(R)) {
    if (!W.Call)
      continue;
    const FunctionDecl *F = W.Call->getDirectCallee();
    if (!F || externalEffectOf(*F) == External::Frees ||
        externalEffectOf(*F) == External::Resizes)
      return W.Call;
  }
  return nullptr;
}

bool LoopModSet::preservesMemory() {
  const auto WritesOutside = [](const Write &W) {
    if (!W.Call)
      return false;
    const FunctionDecl *F = W.Call->getDirectCallee();
    if (!F || !F->getIdentifier())
      return true;
    const StringRef Name = F->getName();
    if (compat::startsWith(Name, "__transver_") ||
        compat::startsWith(Name, "__VERIFIER_") || Name == "reach_error")
      return false;
    const bool Writes =
        llvm::any_of(W.Call->arguments(), [](const Expr *Argument) {
          return Argument->getType()->isPointerType() &&
                 !Argument->getType()->getPointeeType().isConstQualified();
        });
    switch (externalEffectOf(*F)) {
    case External::Fills:
    case External::CopiesString:
      return Writes;
    case External::Stateful:
      // The callee may write through pointers that it kept from earlier calls.
      return Writes || !has(*F, Trait::NoCapture);
    default:
      return false;
    }
  };
  for (unsigned I = 0; I < Code.Summaries.size(); ++I)
    if (isReached(I) && llvm::any_of(Code.Summaries[I].Writes, WritesOutside))
      return false;
  const auto Writes = [&](const Write &W) {
    if (W.Call) {
      const FunctionDecl *F = W.Call->getDirectCallee();
      return F && F->getIdentifier() && F->getName() == AnyMemory;
    }
    const VarDecl *V = variableOf(W.LValue);
    return !V || isUntracked(V);
  };
  for (const Region &R : Regions)
    if (llvm::any_of(Code.writesDuring(R), Writes) ||
        (R.isRecursion() &&
         llvm::any_of(Unit.Functions[R.Function].Decl->parameters(),
                      [&](const VarDecl *P) { return isUntracked(P); })))
      return false;
  return !Unit.typePunning().areWritten();
}

static unsigned functionOf(const VarDecl *V, const UnitCFAs &Unit) {
  const auto *F =
      dyn_cast_or_null<FunctionDecl>(V->getParentFunctionOrMethod());
  const FunctionDecl *Definition = F ? F->getDefinition() : nullptr;
  return Definition ? Unit.indexOf(*Definition) : ~0u;
}

void LoopModSet::untrack(PointsTo::Object O) {
  if (Pointers.addReachable(O, Untracked))
    Settled = false;
}

void LoopModSet::untrackAll(const PointsTo::Objects &Set) {
  for (PointsTo::Object O : Set)
    untrack(O);
}

/// True if V is declared within R, so that each iteration has a new instance.
static bool isInside(const Region &R, const VarDecl *V) {
  if (!R.Head)
    return false;
  // A variable that is out of scope at the label is dead there. A variable that
  // is merely shadowed by another declaration is not.
  if (R.isLabel())
    return !R.Scope.count(V->getIdentifier());
  const auto Declares = [&](const Stmt *Code) {
    return anyIn(Code, [&](const Stmt *S) {
      const auto *D = dyn_cast<DeclStmt>(S);
      return D && llvm::is_contained(D->decls(), V);
    });
  };
  if (const auto *For = dyn_cast<ForStmt>(R.Head))
    return Declares(For->getBody());
  return Declares(R.Head);
}

/// If \p E has arithmetic type and the form `p[i]` or `p[i][j]` for a pointer
/// variable p, returns p. Otherwise returns null.
static const VarDecl *pointerOfElement(const Expr *E) {
  if (!E->getType()->isArithmeticType())
    return nullptr;
  while (const auto *S = dyn_cast<ArraySubscriptExpr>(E->IgnoreParens())) {
    E = S->getBase()->IgnoreParenImpCasts();
    if (E->getType()->isPointerType())
      return isa<DeclRefExpr>(E) ? variableOf(E) : nullptr;
  }
  return nullptr;
}

/// True if E is within a union. Havocking one member does not havoc the others.
static bool liesInUnion(const Expr *E) {
  const auto *M = dyn_cast<MemberExpr>(E->IgnoreParens());
  return M &&
         (cast<RecordDecl>(M->getMemberDecl()->getDeclContext())->isUnion() ||
          liesInUnion(M->getBase()));
}

/// Records that the loop or recursive function \p R writes the object \p O,
/// which no variable names at the head of \p R. If possible, the object is
/// havocked through the pointer that the write \p W uses; otherwise it becomes
/// untracked.
void LoopModSet::changeByPointer(Region &R, PointsTo::Object O, bool IsOwn,
                                 const Write &W) {
  if (!IsOwn || !W.LValue || R.isRecursion() || liesInUnion(W.LValue))
    return untrack(O);
  const VarDecl *Cell = pointerOfCell(W.LValue),
                *P = Cell || !TracksArrays ? Cell : pointerOfElement(W.LValue);
  const auto IsChanged = [&](const VarDecl *V) {
    return V->getCanonicalDecl() == P->getCanonicalDecl();
  };
  if (!P || !R.sees(P) || isUntracked(P) ||
      llvm::any_of(R.Variables, IsChanged) ||
      !canBeHavocked(W.LValue->getType(), Unit.Context))
    return untrack(O);
  if (!Cell)
    R.Arrays.insert(P);
  else if (!llvm::is_contained(R.Cells, W.LValue))
    R.Cells.push_back(W.LValue);
  untrackAll(Pointers.held(O));
}

/// Returns true if \p Member belongs to \p T or to a struct within it.
static bool hasMember(QualType T, const FieldDecl *Member) {
  const RecordDecl *Record = T->getBaseElementTypeUnsafe()->getAsRecordDecl();
  return Member && Record &&
         llvm::any_of(Record->fields(), [&](const FieldDecl *F) {
           return F == Member || hasMember(F->getType(), Member);
         });
}

void LoopModSet::change(Region &R, PointsTo::Object O, bool IsOwn,
                        const Write &W, bool IsDirect) {
  if (Untracked.test(O))
    return;
  const VarDecl *V = Pointers.variable(O);
  if (!V) // O is an allocation or a literal.
    return changeByPointer(R, O, IsOwn, W);
  if (V->hasLocalStorage()) {
    unsigned Of = functionOf(V, Unit);
    if (IsDirect) {
      // A local that is created anew in each call or iteration need not be
      // havocked.
      if (!IsOwn || Of != R.Function || isInside(R, V) ||
          (R.isRecursion() && !isa<ParmVarDecl>(V)))
        return;
    } else {
      if (Of == ~0u)
        return untrack(O);
      // A local of another function matters only if that function may be on the
      // call stack while the region runs.
      if (Of != R.Function) {
        if (!RegionCallers.test(Of))
          return;
        return IsOwn ? Unnamed.push_back({O, W}) : untrack(O);
      }
      if (Code.Graph.isRecursive(Of))
        return untrack(O);
      if (isInside(R, V))
        return;
    }
  }
  const QualType Element = Unit.Context.getBaseElementType(V->getType());
  const bool IsArray = TracksArrays && V->getType()->isArrayType() &&
                       Element->isArithmeticType();
  // Havocking the members of a struct would miss its padding.
  const bool MayWritePadding =
      !IsDirect && W.LValue && !W.LValue->getType()->isPointerType() &&
      !Unit.Context.hasSameUnqualifiedType(W.LValue->getType(), Element) &&
      !hasMember(Element, selectionOf(W.LValue).Field) &&
      Element->isRecordType() && !Element->isIncompleteType() &&
      !Unit.Context.hasUniqueObjectRepresentations(Element);
  if (!R.sees(V) || MayWritePadding ||
      !canBeHavocked(IsArray ? Element : V->getType(), Unit.Context))
    return untrack(O);
  (IsArray ? R.Arrays : R.Variables).insert(V);
  untrackAll(Pointers.held(O));
}

void LoopModSet::plan(Region &R) {
  R.Variables.clear();
  R.Cells.clear();
  R.Arrays.clear();
  RegionCallers = Code.Graph.reaching(R.Function);
  Summary Own;
  if (R.isLabel()) {
    Own = Code.Summaries[R.Function];
    // A backward goto may execute declarations again, so their initializers
    // count as writes.
    for (const VarDecl *V : Own.Initialized)
      change(R, Pointers.objectOf(V), true, {}, true);
  } else if (const auto *For = dyn_cast_or_null<ForStmt>(R.Head)) {
    Code.summarize(For->getCond(), Own);
    Code.summarize(For->getInc(), Own);
    Code.summarize(For->getBody(), Own);
  } else if (R.Head) {
    Code.summarize(R.Head, Own);
  } else {
    Own = Code.Summaries[R.Function];
    for (const ParmVarDecl *P : Unit.Functions[R.Function].Decl->parameters()) {
      PointsTo::Object O = Pointers.objectOf(P);
      if (Untracked.test(O))
        continue;
      if (!P->getIdentifier() || !canBeHavocked(P->getType(), Unit.Context)) {
        untrack(O);
        continue;
      }
      R.Variables.insert(P);
      untrackAll(Pointers.held(O));
    }
    untrackAll(Pointers.returned(Unit.Functions[R.Function].Decl));
  }
  const llvm::BitVector Called = Code.calledBy(Own);
  auto Apply = [&](const Write &W, bool IsOwn, bool Cells) {
    if (W.Call) {
      // The writes of an external function are tracked only for variables.
      const FunctionDecl *F = W.Call->getDirectCallee();
      if (Cells ||
          !writesArguments(F ? externalEffectOf(*F) : External::Stateful))
        return;
      const bool Remembers = !F || !has(*F, Trait::NoCapture);
      for (const Expr *Argument : W.Call->arguments())
        for (PointsTo::Object O : Pointers.targets(Argument))
          change(R, O, IsOwn, W, false);
      if (Remembers && (!F || externalEffectOf(*F) == External::Stateful))
        for (PointsTo::Object O : Pointers.held(PointsTo::Unknown))
          change(R, O, IsOwn, W, false);
      return;
    }
    const VarDecl *V = variableOf(W.LValue);
    if (V) {
      if (!Cells)
        change(R, Pointers.objectOf(V), IsOwn, W, true);
      return;
    }
    for (PointsTo::Object O : Pointers.places(W.LValue))
      if (Cells == !Pointers.variable(O))
        change(R, O, IsOwn, W, false);
  };
  // Handle variables first: `*p` can be havocked only if the region is known
  // not to modify p.
  for (bool Cells : {false, true}) {
    for (const Write &W : Own.Writes)
      Apply(W, true, Cells);
    for (unsigned I : Called.set_bits())
      for (const Write &W : Code.Summaries[I].Writes)
        Apply(W, false, Cells);
  }
  for (const auto &[O, W] : std::exchange(Unnamed, {}))
    if (!Untracked.test(O))
      changeByPointer(R, O, /*IsOwn=*/true, W);
}

const Expr *LoopModSet::variablePassedByAddress(const Expr *Argument) {
  const Expr *Object = operandOf(Argument->IgnoreParenCasts(), UO_AddrOf);
  return Object && namedVariable(Object) ? Object->IgnoreParens() : nullptr;
}

/// Handles a call of an external function. A variable that is passed as `&v` is
/// havocked at the call; other objects that it may write become untracked.
void LoopModSet::untrackExternalWrites(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  const External Effect = F ? externalEffectOf(*F) : External::Stateful;
  // The call's result is havocked, so the objects that it may point to cannot
  // be tracked.
  if (Effect != External::Allocates || !keepsCall(*F))
    untrackAll(Pointers.targets(&Call));
  if (!writesArguments(Effect))
    return;
  for (const Expr *Argument : Call.arguments()) {
    const Expr *LValue = variablePassedByAddress(Argument);
    if (!LValue || !canBeHavocked(LValue->getType(), Unit.Context))
      untrackAll(Pointers.targets(Argument));
    else
      for (PointsTo::Object O : Pointers.targets(Argument))
        untrackAll(Pointers.held(O));
  }
}

bool LoopModSet::keepsCall(const FunctionDecl &F) {
  return (has(F, Trait::SizedBy1) || has(F, Trait::SizedByBoth)) &&
         has(F, Trait::IsBuiltIntoCBMC);
}

bool LoopModSet::isUntracked(const Expr *E) {
  if (E->getType().isVolatileQualified())
    return true;
  if (const VarDecl *V = variableOf(E))
    return isUntracked(V);
  const PointsTo::Objects &Where = Pointers.places(E);
  return Where.empty() || Where.intersects(Untracked);
}

bool LoopModSet::reachesUntracked(const VarDecl *V) {
  PointsTo::Objects Reached;
  for (PointsTo::Object O : Pointers.held(Pointers.objectOf(V)))
    Pointers.addReachable(O, Reached);
  return Reached.intersects(Untracked);
}

LoopModSet::LoopModSet(UnitCFAs &Unit, PointsTo &Pointers, bool TracksArrays,
                       ArrayRef<SourceLocation> Unwound)
    : Unit(Unit), Pointers(Pointers), Code(Unit), TracksArrays(TracksArrays) {
  Regions = regionsOf(Unit, Code, Unwound, UnabstractedLoops);

  // The lvalues that are accessed through pointers.
  std::vector<const Expr *> Accesses;
  const auto FindAccess = [&](const Stmt *S) {
    if (const auto *E = dyn_cast<Expr>(S);
        E && E->isLValue() &&
        isa<UnaryOperator, MemberExpr, ArraySubscriptExpr>(E) && !variableOf(E))
      Accesses.push_back(E);
    // A volatile read yields an arbitrary pointer.
    if (const auto *Load = dyn_cast<ImplicitCastExpr>(S);
        Load && Load->getCastKind() == CK_LValueToRValue &&
        Load->getSubExpr()->getType().isVolatileQualified())
      untrackAll(Pointers.targets(Load));
  };
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (isReached(I))
      forEachOutsideSizeof(Unit.Functions[I].Decl->getBody(), FindAccess);

  untrack(PointsTo::Unknown);
  for (const VarDecl *V : Pointers.variables())
    if (V && ((!TracksArrays && V->getType()->isVariablyModifiedType() &&
               V->getType()->isArrayType()) ||
              // V is defined in another unit, which may write it.
              (V->hasExternalStorage() && !V->getDefinition())))
      untrack(Pointers.objectOf(V));
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (isReached(I))
      for (const Write &W : Code.Summaries[I].Writes) {
        if (W.Call)
          untrackExternalWrites(*W.Call);
        else if (W.LValue->getType().isVolatileQualified() ||
                 (W.LValue->getType()->isArithmeticType() &&
                  Unit.typePunning().mayOverlapPointer(W.LValue)))
          // The target of a volatile write becomes untracked, even if it is
          // read through a non-volatile lvalue elsewhere. So does a pointer
          // whose bytes are written, which a verifier represents differently.
          variableOf(W.LValue)
              ? untrack(Pointers.objectOf(variableOf(W.LValue)))
              : untrackAll(Pointers.places(W.LValue));
      }
  do {
    Settled = true;
    for (Region &R : Regions)
      plan(R);
    for (const Expr *E : Accesses)
      if (Pointers.places(E).intersects(Untracked))
        untrackAll(Pointers.places(E));
  } while (!Settled);
}

} // namespace transver
