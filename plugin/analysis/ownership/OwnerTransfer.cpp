//===- OwnerTransfer.cpp - Transfer functions for ownership ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/dataflow/Dataflow.h"
#include "analysis/ownership/OwnerAnalysis.h"
#include "analysis/ownership/OwnerUses.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/Memory.h"
#include "cfa/CFA.h"
#include "support/Compat.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "llvm/ADT/StringExtras.h"
#include <optional>

using namespace clang;

namespace transver::owners {

void OwnerAnalysis::run(raw_ostream *Dump) {
  const CFA &C = *Current.C;
  if (All.AddressTakenFunctions.count(
          Current.F)) // An indirect caller may drop the result.
    Found.FlowsInto[nullptr].insert(Current.F->getCanonicalDecl());
  for (const ParmVarDecl *P : Current.F->parameters())
    if (const VarDecl *V = P->getCanonicalDecl(); slotOf(V) < 0)
      // An allocation passed to an untracked parameter counts as leaked.
      Found.FlowsInto[nullptr].insert(V);
  State First;
  for (const VarDecl *V : Owners)
    First.push_back(V->hasGlobalStorage() || isa<ParmVarDecl>(V)
                        ? OwnerValue::block(setOf(V))
                        : OwnerValue::other());
  const dataflow::Solution<State> States = dataflow::solve(
      C, *this, std::move(First), dataflow::IterationOrder::DepthFirst);
  if (Dump && dataflow::shouldPrint(*Current.F))
    dataflow::print(*Dump, C, *this, States);
}

bool OwnerAnalysis::join(State &Into, const State &From) const {
  bool Changed = false;
  for (size_t I = 0; I < Into.size(); ++I) {
    const OwnerValue Before = Into[I];
    Into[I].join(From[I]);
    Changed |= !(Into[I] == Before);
  }
  return Changed;
}

/// Prints the abstract value of each variable in \p S, omitting the variables
/// about which nothing is known.
void OwnerAnalysis::print(raw_ostream &OS, const State &S) const {
  llvm::ListSeparator Separator;
  for (size_t I = 0; I < S.size(); ++I) {
    const OwnerValue &Value = S[I];
    if (Value == OwnerValue::other())
      continue;
    OS << Separator << Owners[I]->getName() << ": ";
    llvm::ListSeparator Or("|");
    if (Value.IsNull)
      OS << Or << "null";
    if (Value.IsBlock)
      OS << Or << "owned";
    if (Value.IsOther)
      OS << Or << "other";
    if (Value.ValidIfNull >= 0)
      OS << " if " << Owners[Value.ValidIfNull]->getName() << " is null";
  }
}

bool OwnerAnalysis::transfer(const Edge &E, State &S) {
  // Skip unreachable edges, except in library models: the value analysis also
  // marks a model as unreachable if all calls of it are proved safe.
  if (E.Op.Node && Known.Unreachable.count(E.Op.Node) &&
      !isModelCode(*Current.F))
    return false;
  switch (E.Op.K) {
  case Operation::Kind::Declare:
    if (E.Op.Var->hasLocalStorage())
      assign(E.Op.Var->getCanonicalDecl(), E.Op.Var->getInit(), S);
    return true;
  case Operation::Kind::Evaluate: {
    const Expr *LValue = targetOf(E.Op.Node);
    const auto *B = dyn_cast<BinaryOperator>(E.Op.Node);
    const Expr *Value =
        B && B->getOpcode() == BO_Assign ? B->getRHS() : nullptr;
    if (LValue && LValue->getType()->isPointerType())
      if (const VarDecl *To = namedVariable(LValue))
        assign(To, Value, S);
    return true;
  }
  case Operation::Kind::Call:
    call(*cast<CallExpr>(E.Op.Node), S);
    return true;
  case Operation::Kind::Assume: {
    const auto *Condition = dyn_cast<Expr>(E.Op.Node);
    return !Condition || assume(Condition, E.Op.Truth, S);
  }
  case Operation::Kind::FunctionReturn:
    leave(dyn_cast_or_null<ReturnStmt>(E.Op.Node), S);
    return true;
  default:
    return true;
  }
}

bool OwnerAnalysis::assume(const Expr *Condition, bool Truth, State &S) {
  Condition = Condition->IgnoreParenImpCasts();
  if (const auto *U = dyn_cast<UnaryOperator>(Condition);
      U && U->getOpcode() == UO_LNot)
    return assume(U->getSubExpr(), !Truth, S);
  if (const auto *B = dyn_cast<BinaryOperator>(Condition)) {
    // The condition is an assignment, as in `if ((p = malloc(1)))`.
    if (B->getOpcode() == BO_Assign) {
      Condition = B->getLHS();
    } else {
      const bool IsLeft = isNull(B->getRHS());
      if (!B->isEqualityOp() || (!IsLeft && !isNull(B->getLHS())) ||
          !B->getLHS()->getType()->isPointerType())
        return true;
      return assume(IsLeft ? B->getLHS() : B->getRHS(),
                    Truth == (B->getOpcode() == BO_NE), S);
    }
  }
  const int V = ownerIn(Condition);
  if (V < 0 || S[V].ValidIfNull >= 0)
    return true;
  if (Truth ? !S[V].IsBlock && !S[V].IsOther : !S[V].IsNull && !S[V].IsOther)
    return false;
  for (OwnerValue &H : S)
    if (H.ValidIfNull == V) {
      H.ValidIfNull = -1;
      if (Truth) // realloc() succeeded and freed the old allocation.
        H = OwnerValue::other();
    }
  if (Truth)
    S[V].IsNull = false;
  else
    S[V] = OwnerValue::null();
  return true;
}

/// Prepares for other functions to run: checks the assumption that each global
/// pointer is null or owns its allocation, and resets the global to that
/// abstract value. If \p IsAll is false, only callbacks from the library can
/// run, so only the globals that callbacks use are handled.
void OwnerAnalysis::publish(State &S, bool IsAll) {
  for (size_t I = 0; I < S.size(); ++I) {
    const VarDecl *V = Owners[I];
    if (V->hasLocalStorage() || (!IsAll && !All.CallbackVariables.count(V)))
      continue;
    for (OwnerValue &H : S)
      if (H.ValidIfNull == int(I)) {
        H.ValidIfNull = -1;
        H.IsOther = true;
      }
    if (!S[I].isFreeable())
      Found.refute(V);
    flow(S[I].From, V);
    S[I] = OwnerValue::block(setOf(V));
  }
}

/// Gives up ownership of the allocation that \p Pointer points to. If \p To is
/// null, the allocation is freed. Otherwise it is passed to the parameter \p
/// To, whose function frees it.
void OwnerAnalysis::release(const Expr *Pointer, Source To, State &S) {
  if (isNull(Pointer))
    return;
  const int V = ownerIn(Pointer);
  if (V < 0 || !S[V].isFreeable()) {
    Found.MayFreeInvalid = true;
    return;
  }
  if (To)
    flow(S[V].From, To);
  if (S[V].IsBlock)
    S[V] = OwnerValue::other();
}

/// Returns the calls of getline() whose nonzero result for the size is still in
/// the size variable of \p Call, another call of getline().
SourceSet OwnerAnalysis::sourcesWithSameSize(const CallExpr &Call) const {
  const VarDecl *Buffer = addressedVariable(Call.getArg(0)),
                *Size = addressedVariable(Call.getArg(1));
  const auto &Scopes = Current.Uses.ScopeOf;
  if (!Scopes.count(Size) || Scopes.lookup(Size) != Scopes.lookup(Buffer))
    return 0;
  SourceSet Calls = 0;
  int OtherUses = Buffer->getInit() && !isNull(Buffer->getInit());
  const SourceManager &SM = Size->getASTContext().getSourceManager();
  forEachIn(Current.F->getBody(), [&](const Stmt *S) {
    // A jump to an earlier label would initialize the size again.
    OtherUses +=
        isa<LabelStmt>(S) &&
        SM.isBeforeInTranslationUnit(S->getBeginLoc(), Size->getLocation());
    OtherUses += isa<DeclRefExpr>(S) && namedVariable(cast<Expr>(S)) == Size;
    if (const auto *B = dyn_cast<BinaryOperator>(S); B && B->isAssignmentOp())
      OtherUses += namedVariable(B->getLHS()) == Buffer && !isNull(B->getRHS());
    if (const auto *Load = dyn_cast<ImplicitCastExpr>(S))
      OtherUses -= namedVariable(Load->getSubExpr()) == Size;
    if (const auto *Other = dyn_cast<CallExpr>(S);
        Other && isGetlineCall(Other) &&
        addressedVariable(Other->getArg(0)) == Buffer &&
        addressedVariable(Other->getArg(1)) == Size) {
      --OtherUses;
      Calls |= setOf(Other);
    }
  });
  return OtherUses ? 0 : Calls;
}

void OwnerAnalysis::call(const CallExpr &Call, State &S) {
  // The program may exit during the call. An allocation whose owner is out of
  // scope is then leaked.
  for (size_t I = 0; I < S.size(); ++I)
    if (S[I].From && !Current.Uses.isInScope(Owners[I], &Call))
      leak(S[I]);
  const bool IsConsumed = Current.Uses.Consumed.count(&Call);
  const HeapEffect Effect = heapEffectOf(Call);
  if (Effect != HeapEffect::None && Effect != HeapEffect::Frees &&
      !IsConsumed && Effect != HeapEffect::ResizesAt1)
    leak(setOf(&Call));
  switch (Effect) {
  case HeapEffect::Allocates:
    return;
  case HeapEffect::Frees:
    return release(Call.getArg(0), nullptr, S);
  case HeapEffect::Resizes: {
    const int V = ownerIn(Call.getArg(0));
    Found.MayFreeInvalid |=
        !isNull(Call.getArg(0)) && (V < 0 || !S[V].isFreeable());
    if (V >= 0 && !IsConsumed) {
      leak(S[V]);
      S[V] = OwnerValue::other();
    }
    return;
  }
  case HeapEffect::ResizesAt1: {
    const int V = slotOf(addressedVariable(Call.getArg(0)));
    if (V < 0 || !S[V].isFreeable()) {
      Found.MayFreeInvalid = true;
      return leak(setOf(&Call));
    }
    // getline() drops the old buffer if it is told that its size is 0.
    leak(S[V].From & ~sourcesWithSameSize(Call));
    S[V].IsBlock = true;
    S[V].From |= setOf(&Call);
    return;
  }
  case HeapEffect::None:
    break;
  }
  const FunctionDecl *F = Call.getDirectCallee();
  const StringRef Name = F && F->getIdentifier() ? F->getName() : "";
  // Give up if the program defines its own function under an allocator's name:
  // properties match such calls by name, whatever the body does.
  Found.IsUnknown |= F && (freedArgument(*F) >= 0 ||
                           (isUserSpecified(Name) && hasOwnBody(*F)));
  if (const FunctionDecl *Body = enteredBody(Call))
    return enter(Call, *Body, S);
  Found.IsUnknown |= F && !isOpaque(*F) && !F->getBuiltinID() &&
                     !isNamed(Name) &&
                     !compat::startsWith(Name, "__VERIFIER_nondet");
  Found.IsUnknown |= F && hasUnknownMemoryEffects(*F);
  publish(S, !F);
  // The callee may free its arguments.
  if (!F || (!isProgramEnd(Name) && mayRelease(*F)))
    for (const Expr *Argument : Call.arguments())
      if (const int V = ownerIn(Argument); V >= 0 && S[V].IsBlock) {
        Found.MayFreeInvalid = true;
        leak(S[V]);
      }
}

void OwnerAnalysis::enter(const CallExpr &Call, const FunctionDecl &Body,
                          State &S) {
  for (unsigned I = 0; I < std::min(Call.getNumArgs(), Body.getNumParams());
       ++I)
    if (const VarDecl *P = Body.getParamDecl(I)->getCanonicalDecl();
        All.ConsumingParams.count(P))
      release(Call.getArg(I), P, S);
  if (Found.isFresh(Body)) {
    Found.FlowsInto[&Call].insert(Body.getCanonicalDecl());
    if (!Current.Uses.Consumed.count(&Call))
      leak(setOf(&Call));
  }
  publish(S, !isModelCode(Body));
}

void OwnerAnalysis::assign(const VarDecl *To, const Expr *Value, State &S) {
  const int Number = slotOf(To);
  if (Number < 0) {
    if (Value) {
      OwnerValue Assigned = valueOf(Value, To, S);
      leak(Assigned);
    }
    return;
  }
  for (OwnerValue &H : S)
    if (H.ValidIfNull == Number) {
      H.ValidIfNull = -1;
      H.IsOther = true;
    }
  const OwnerValue Assigned =
      Value ? valueOf(Value, To, S) : OwnerValue::other();
  leak(S[Number]);
  S[Number] = Assigned;
}

OwnerValue OwnerAnalysis::valueOf(const Expr *Value, const VarDecl *To,
                                  State &S) {
  Value = stripPointerCasts(Value);
  if (isNull(Value))
    return OwnerValue::null();
  if (const auto *Call = dyn_cast<CallExpr>(Value))
    return resultOf(*Call, slotOf(To), S);
  if (const auto *Choice = dyn_cast<ConditionalOperator>(Value)) {
    OwnerValue Either = valueOf(Choice->getTrueExpr(), nullptr, S);
    Either.join(valueOf(Choice->getFalseExpr(), nullptr, S));
    return Either;
  }
  // Ownership moves only to a variable that is freed or returned; any other one
  // just borrows the pointer.
  const int From = ownerIn(Value);
  if (From < 0 || !To || !All.Released.count(To) ||
      (!To->hasLocalStorage() && slotOf(To) < 0))
    return OwnerValue::other();
  const OwnerValue Moved = S[From];
  if (S[From].IsBlock || S[From].IsOther)
    S[From] = OwnerValue::other();
  return Moved;
}

/// Returns the abstract value of the result of \p Call. \p To is the index in
/// \p S of the variable that receives the result, or -1.
OwnerValue OwnerAnalysis::resultOf(const CallExpr &Call, int To, State &S) {
  switch (heapEffectOf(Call)) {
  case HeapEffect::Allocates:
    return OwnerValue::block(setOf(&Call));
  case HeapEffect::Resizes: {
    const int V = ownerIn(Call.getArg(0));
    Interval Size;
    const bool IsNonZero = Call.getNumArgs() == 2 &&
                           intervalOf(Call.getArg(1), Context, Size, &Known) &&
                           // realloc(p, 0) may free p and return null.
                           Size.Low.isStrictlyPositive();
    if (V >= 0 && V == To && !MayFail)
      S[V].From = 0;
    if (V >= 0 && V != To && S[V].IsBlock) {
      if (To >= 0 && IsNonZero && S[V].isFreeable()) {
        S[V].ValidIfNull = To;
      } else {
        leak(S[V]);
        S[V] = OwnerValue::other();
      }
    }
    return OwnerValue::block(setOf(&Call));
  }
  case HeapEffect::Frees:
  case HeapEffect::ResizesAt1:
    return OwnerValue::other();
  case HeapEffect::None:
    break;
  }
  if (const FunctionDecl *Body = enteredBody(Call))
    return Found.isFresh(*Body) ? OwnerValue::block(setOf(&Call))
                                : OwnerValue::other();
  // The program need not free memory that the environment model allocates.
  const FunctionDecl *F = Call.getDirectCallee();
  return F && F->getIdentifier() && F->getName() == "__model_block"
             ? OwnerValue::block(0)
             : OwnerValue::other();
}

void OwnerAnalysis::leave(const ReturnStmt *Return, State &S) {
  const FunctionDecl *Name = Current.F->getCanonicalDecl();
  const Expr *Value = Return ? Return->getRetValue() : nullptr;
  if (Value && Value->getType()->isPointerType()) {
    OwnerValue Assigned = OwnerValue::other();
    if (const int V = ownerIn(Value); V < 0)
      Assigned = valueOf(Value, nullptr, S);
    else if (Owners[V]->hasLocalStorage())
      std::swap(Assigned, S[V]);
    if (!Assigned.isFreeable())
      Found.refute(Name);
    flow(Assigned.From, Found.isFresh(*Current.F) ? Source(Name) : nullptr);
  } else if (Current.F->getReturnType()->isPointerType()) {
    Found.refute(Name);
  }
  for (size_t I = 0; I < S.size(); ++I)
    if (Owners[I]->hasLocalStorage())
      leak(S[I]);
  publish(S, All.IsMainCalled ||
                 (!Current.F->isMain() && Current.F->getName() != RenamedMain));
}

} // namespace transver::owners
