//===- OwnerSteps.cpp - What each operation does to owners ----------------===//

#include "Compat.h"
#include "cfa/CFA.h"
#include "analysis/value/Memory.h"
#include "analysis/ownership/OwnerAnalysis.h"
#include "analysis/ownership/OwnerUses.h"
#include "analysis/value/IntervalTransfer.h"
#include "support/Children.h"
#include "support/ModelCode.h"
#include "clang/AST/Attr.h"
#include <optional>

using namespace clang;

namespace transver::owners {

void OwnerAnalysis::follow() {
  const CFA &C = *Now.C;
  if (All.Shown.count(Now.F)) // nobody knows who gets what it returns
    Found.WentInto[nullptr].insert(Now.F->getCanonicalDecl());
  for (const ParmVarDecl *P : Now.F->parameters())
    if (const VarDecl *V = P->getCanonicalDecl(); numberOf(V) < 0)
      Found.WentInto[nullptr].insert(V); // nobody follows what it gets
  State First;
  for (const VarDecl *V : Owners)
    First.push_back(V->hasGlobalStorage() || isa<ParmVarDecl>(V)
                        ? Held::block(setOf(V))
                        : Held::other());
  std::vector<std::optional<State>> At(C.Locations.size());
  std::vector<LocationId> Work;
  const auto Reach = [&](LocationId L, State S) {
    if (!At[L]) {
      At[L] = std::move(S);
    } else {
      State Joined = *At[L];
      for (size_t I = 0; I < S.size(); ++I)
        Joined[I].join(S[I]);
      if (Joined == *At[L])
        return;
      At[L] = std::move(Joined);
    }
    Work.push_back(L);
  };
  Reach(C.Entry, First);
  while (!Work.empty()) {
    const LocationId L = Work.back();
    Work.pop_back();
    for (EdgeId Id : C.Locations[L].Out) {
      State S = *At[L];
      if (apply(C.Edges[Id], S))
        Reach(C.Edges[Id].To, std::move(S));
    }
  }
}

/// What E makes of S; false if control does not go there.
bool OwnerAnalysis::apply(const Edge &E, State &S) {
  // (In the library that means: nothing goes wrong there.)
  if (E.Op.Node && Known.Dead.count(E.Op.Node) && !isModelCode(*Now.F))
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
    if (B->getOpcode() == BO_Assign) { // if ((p = malloc(1)))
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
  if (V < 0 || S[V].Until >= 0)
    return true;
  if (Truth ? !S[V].IsBlock && !S[V].IsOther : !S[V].IsNull && !S[V].IsOther)
    return false;
  for (Held &H : S)
    if (H.Until == V) {
      H.Until = -1;
      if (Truth) // it was resized
        H = Held::other();
    }
  if (Truth)
    S[V].IsNull = false;
  else
    S[V] = Held::null();
  return true;
}

/// Others may run: what they find in variables of file scope can be freed. Unless IsAll
/// they are only those that the library may call.
void OwnerAnalysis::publish(State &S, bool IsAll) {
  for (size_t I = 0; I < S.size(); ++I) {
    const VarDecl *V = Owners[I];
    if (V->hasLocalStorage() || (!IsAll && !All.Seen.count(V)))
      continue;
    for (Held &H : S)
      if (H.Until == int(I)) {
        H.Until = -1;
        H.IsOther = true;
      }
    if (!S[I].isRight())
      Found.drop(V);
    flow(S[I].From, V);
    S[I] = Held::block(setOf(V));
  }
}

/// Pointer is freed, or, unless To is null, passed to a parameter whose block is.
void OwnerAnalysis::take(const Expr *Pointer, Source To, State &S) {
  if (isNull(Pointer))
    return;
  const int V = ownerIn(Pointer);
  if (V < 0 || !S[V].isRight()) {
    Found.IsWrong = true;
    return;
  }
  if (To)
    flow(S[V].From, To);
  if (S[V].IsBlock)
    S[V] = Held::other();
}

void OwnerAnalysis::call(const CallExpr &Call, State &S) {
  // The program may end there, and then only what has a name leads anywhere.
  for (size_t I = 0; I < S.size(); ++I)
    if (S[I].From && !Now.Uses.isInScope(Owners[I], &Call))
      lose(S[I]);
  const bool IsConsumed = Now.Uses.Consumed.count(&Call);
  const BlockWord Word = blockWordOf(Call);
  if (Word != BlockWord::None && Word != BlockWord::Frees && !IsConsumed &&
      Word != BlockWord::ResizesAt1)
    lose(setOf(&Call));
  switch (Word) {
  case BlockWord::Allocates:
    return;
  case BlockWord::Frees:
    return take(Call.getArg(0), nullptr, S);
  case BlockWord::Resizes: {
    const int V = ownerIn(Call.getArg(0));
    Found.IsWrong |= !isNull(Call.getArg(0)) && (V < 0 || !S[V].isRight());
    if (V >= 0 && !IsConsumed) {
      lose(S[V]);
      S[V] = Held::other();
    }
    return;
  }
  case BlockWord::ResizesAt1: {
    const int V = numberOf(lentVariable(Call.getArg(0)));
    if (V < 0 || !S[V].isRight()) {
      Found.IsWrong = true;
      return lose(setOf(&Call));
    }
    S[V].IsBlock = true;
    S[V].From |= setOf(&Call);
    return;
  }
  case BlockWord::None:
    break;
  }
  const FunctionDecl *F = Call.getDirectCallee();
  const StringRef Name = F && F->getIdentifier() ? F->getName() : "";
  // Automata go by the word, whatever the body of a pool does.
  Found.IsUnknown |=
      F && (freedArgument(*F) >= 0 || (isToldByUser(Name) && hasOwnBody(*F)));
  if (const FunctionDecl *Body = enteredBody(Call))
    return enter(Call, *Body, S);
  Found.IsUnknown |= F && !isOpaque(*F) && !F->getBuiltinID() &&
                     !isNamed(Name) &&
                     !compat::startsWith(Name, "__VERIFIER_nondet");
  publish(S, !F);
  // Somebody may free what he is given.
  if (!F || (!isProgramEnd(Name) && mayRelease(*F)))
    for (const Expr *Argument : Call.arguments())
      if (const int V = ownerIn(Argument); V >= 0 && S[V].IsBlock) {
        Found.IsWrong = true;
        lose(S[V]);
      }
}

void OwnerAnalysis::enter(const CallExpr &Call, const FunctionDecl &Body,
                          State &S) {
  for (unsigned I = 0; I < std::min(Call.getNumArgs(), Body.getNumParams());
       ++I)
    if (const VarDecl *P = Body.getParamDecl(I)->getCanonicalDecl();
        All.Takes.count(P))
      take(Call.getArg(I), P, S);
  if (Found.isFresh(Body)) {
    Found.WentInto[&Call].insert(Body.getCanonicalDecl());
    if (!Now.Uses.Consumed.count(&Call))
      lose(setOf(&Call));
  }
  publish(S, !isModelCode(Body));
}

void OwnerAnalysis::assign(const VarDecl *To, const Expr *Value, State &S) {
  const int Number = numberOf(To);
  if (Number < 0) {
    if (Value) {
      Held Given = valueOf(Value, To, S);
      lose(Given);
    }
    return;
  }
  for (Held &H : S)
    if (H.Until == Number) {
      H.Until = -1;
      H.IsOther = true;
    }
  const Held Given = Value ? valueOf(Value, To, S) : Held::other();
  lose(S[Number]);
  S[Number] = Given;
}

Held OwnerAnalysis::valueOf(const Expr *Value, const VarDecl *To, State &S) {
  Value = samePointer(Value);
  if (isNull(Value))
    return Held::null();
  if (const auto *Call = dyn_cast<CallExpr>(Value))
    return resultOf(*Call, numberOf(To), S);
  if (const auto *Choice = dyn_cast<ConditionalOperator>(Value)) {
    Held Either = valueOf(Choice->getTrueExpr(), nullptr, S);
    Either.join(valueOf(Choice->getFalseExpr(), nullptr, S));
    return Either;
  }
  // Who never frees it only looks at it.
  const int From = ownerIn(Value);
  if (From < 0 || !To || !All.Released.count(To) ||
      (!To->hasLocalStorage() && numberOf(To) < 0))
    return Held::other();
  const Held Moved = S[From];
  if (S[From].IsBlock || S[From].IsOther)
    S[From] = Held::other();
  return Moved;
}

/// What Call returned, for variable To, or, if that is -1, for nobody.
Held OwnerAnalysis::resultOf(const CallExpr &Call, int To, State &S) {
  switch (blockWordOf(Call)) {
  case BlockWord::Allocates:
    return Held::block(setOf(&Call));
  case BlockWord::Resizes: {
    const int V = ownerIn(Call.getArg(0));
    Interval Size;
    const bool IsSome =
        Call.getNumArgs() == 2 &&
        intervalOf(Call.getArg(1), Context, Size, &Known) &&
        Size.Low.isStrictlyPositive(); // else it may have been freed
    if (V >= 0 && V == To && !MayFail)
      S[V].From = 0;
    if (V >= 0 && V != To && S[V].IsBlock) {
      if (To >= 0 && IsSome && S[V].isRight()) {
        S[V].Until = To;
      } else {
        lose(S[V]);
        S[V] = Held::other();
      }
    }
    return Held::block(setOf(&Call));
  }
  case BlockWord::Frees:
  case BlockWord::ResizesAt1:
    return Held::other();
  case BlockWord::None:
    break;
  }
  if (const FunctionDecl *Body = enteredBody(Call))
    return Found.isFresh(*Body) ? Held::block(setOf(&Call)) : Held::other();
  // What the world hands out so, nobody has to free.
  const FunctionDecl *F = Call.getDirectCallee();
  return F && F->getIdentifier() && F->getName() == "__world_block"
             ? Held::block(0)
             : Held::other();
}

void OwnerAnalysis::leave(const ReturnStmt *Return, State &S) {
  const FunctionDecl *Name = Now.F->getCanonicalDecl();
  const Expr *Value = Return ? Return->getRetValue() : nullptr;
  if (Value && Value->getType()->isPointerType()) {
    Held Given = Held::other();
    if (const int V = ownerIn(Value); V < 0)
      Given = valueOf(Value, nullptr, S);
    else if (Owners[V]->hasLocalStorage())
      std::swap(Given, S[V]);
    if (!Given.isRight())
      Found.drop(Name);
    flow(Given.From, Found.isFresh(*Now.F) ? Source(Name) : nullptr);
  } else if (Now.F->getReturnType()->isPointerType()) {
    Found.drop(Name);
  }
  for (size_t I = 0; I < S.size(); ++I)
    if (Owners[I]->hasLocalStorage())
      lose(S[I]);
  publish(S, All.IsMainCalled ||
                 (!Now.F->isMain() && Now.F->getName() != OwnMain));
}

} // namespace transver::owners
