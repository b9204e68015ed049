//===- AggregateInit.cpp - Is a variable written before it is read? -------===//

#include "analysis/init/AggregateInit.h"
#include "analysis/init/ReadNotes.h"
#include "analysis/init/ScalarInit.h"
#include "analysis/value/IntervalTransfer.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

using ReadPlace = Leaves::Place;

namespace {

/// Whether Init leaves some of a union without a value.
bool leavesOut(const Expr *Init) {
  const auto *List = dyn_cast<InitListExpr>(Init->IgnoreParenImpCasts());
  if (!List)
    return false;
  const FieldDecl *Member = List->getInitializedFieldInUnion();
  const bool IsPart =
      List->getType()->isUnionType() && List->getNumInits() &&
      (!Member || Member->isBitField() ||
       Member->getASTContext().getTypeSize(Member->getType()) !=
           Member->getASTContext().getTypeSize(List->getType()));
  return IsPart || llvm::any_of(List->inits(), [](const Expr *Each) {
           return Each && leavesOut(Each);
         });
}

/// Which parts of a function's variables are without a value, location by location.
class ReadFlow {
public:
  ReadFlow(const FunctionDecl &F, ReadSummaries &All, ReadSummary &Result)
      : F(F), Context(All.Context), Result(Result), Notes(F, All, Result) {}
  void run();

private:
  struct State {
    llvm::BitVector Unwritten;
    /// By number: what a variable was given last.
    std::vector<const Expr *> Held;
    bool IsReached = false;
  };

  Outcomes outcomesOf(const Expr *E, const State *S) const;
  void check(const void *Owner, const State &S);
  void hold(const VarDecl *V, const Expr *Value, State &S) const;
  void numberHolder(const Edge &E);
  void take(const VarDecl &V, State &S) const;
  void apply(const Edge &E, State &S);

  const FunctionDecl &F;
  ASTContext &Context;
  ReadSummary &Result;
  ReadNotes Notes;
  const VariableUses &Uses = Notes.Uses;
  const Leaves &Parts = Notes.Parts;
  std::unique_ptr<CFA> C;
  std::optional<Unassigned> Cells; ///< once they are asked for
  /// Of who can hold a result.
  llvm::DenseMap<const VarDecl *, unsigned> Numbers;
  std::vector<State> At; ///< by location
};

} // namespace

//===----------------------------------------------------------------------===//
// What a value says
//===----------------------------------------------------------------------===//

/// Whether E is computed from what calls return, and no variables.
static bool isOfCalls(const Expr *E, const ASTContext &Context) {
  E = E->IgnoreParenCasts();
  int64_t Value;
  if (const auto *B = dyn_cast<BinaryOperator>(E);
      B && B->getOpcode() == BO_Comma)
    return isOfCalls(B->getRHS(), Context);
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return B->isComparisonOp() && ((isOfCalls(B->getLHS(), Context) &&
                                    isConstant(*B->getRHS(), Context, Value)) ||
                                   (isOfCalls(B->getRHS(), Context) &&
                                    isConstant(*B->getLHS(), Context, Value)));
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return U->getOpcode() == UO_LNot && isOfCalls(U->getSubExpr(), Context);
  return isa<CallExpr>(E);
}

/// S: null if no variable of E matters.
Outcomes ReadFlow::outcomesOf(const Expr *E, const State *S) const {
  E = E->IgnoreParens();
  const llvm::BitVector None(Parts.size());
  const Outcomes Any = {{INT64_MIN, INT64_MAX, None}};
  int64_t Value;
  if (isConstant(*E, Context, Value))
    return {{Value, Value, None}};
  if (E->getType()->isPointerType())
    if (const std::optional<ReadPlace> There = Parts.behind(E)) {
      if (!Parts.isPointee(There->V))
        return {{1, INT64_MAX, None}};
      // A call without it asks nothing of what is behind.
      return {{1, INT64_MAX, None},
              {0, 0, bitsOf(*Parts.all(There->V), Parts.size())}};
    }
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    if (Cast->getCastKind() == CK_LValueToRValue) {
      const VarDecl *V = namedVariable(Cast->getSubExpr());
      if (!V || !S)
        return Any;
      const auto Number = Numbers.find(V);
      if (Number != Numbers.end() && S->Held[Number->second])
        return converted(outcomesOf(S->Held[Number->second], nullptr),
                         V->getType(), Context);
      const auto *P = dyn_cast<ParmVarDecl>(V);
      if (P && Uses.OnlyRead.count(P))
        return {{INT64_MIN, INT64_MAX, None, int(P->getFunctionScopeIndex())}};
      return Any;
    }
    const Expr *Inner = Cast->getSubExpr();
    if (!Inner->getType()->isScalarType() || !E->getType()->isScalarType() ||
        Inner->getType()->isPointerType() != E->getType()->isPointerType())
      return Any;
    return converted(outcomesOf(Inner, S), E->getType(), Context);
  }
  if (const auto *Call = dyn_cast<CallExpr>(E)) {
    const auto Known = Notes.Results.find(Call);
    return Known == Notes.Results.end() ? Any : Known->second;
  }
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return U->getOpcode() == UO_LNot
               ? compared(outcomesOf(U->getSubExpr(), S), BO_EQ, 0)
               : Any;
  if (const auto *Choice = dyn_cast<ConditionalOperator>(E)) {
    Outcomes Both = outcomesOf(Choice->getTrueExpr(), S);
    for (Outcome &O : outcomesOf(Choice->getFalseExpr(), S))
      Both.push_back(std::move(O));
    return Both;
  }
  const auto *B = dyn_cast<BinaryOperator>(E);
  if (!B)
    return Any;
  if (B->getOpcode() == BO_Comma || B->getOpcode() == BO_Assign)
    return outcomesOf(B->getRHS(), S);
  if (B->getOpcode() == BO_LAnd) {
    llvm::BitVector Both =
        writtenIf(outcomesOf(B->getLHS(), S), true, Parts.size());
    Both |= writtenIf(outcomesOf(B->getRHS(), S), true, Parts.size());
    return {{1, 1, Both}, {0, 0, None}};
  }
  if (!B->isComparisonOp())
    return Any;
  if (isConstant(*B->getRHS(), Context, Value))
    return compared(outcomesOf(B->getLHS(), S), B->getOpcode(), Value);
  if (isConstant(*B->getLHS(), Context, Value))
    return compared(outcomesOf(B->getRHS(), S),
                    BinaryOperator::reverseComparisonOp(B->getOpcode()), Value);
  return Any;
}

//===----------------------------------------------------------------------===//
// The way through the function
//===----------------------------------------------------------------------===//

void ReadFlow::check(const void *Owner, const State &S) {
  const auto Its = Notes.Needs.find(Owner);
  if (Its == Notes.Needs.end())
    return;
  const auto IsSkipped = [&](const VarDecl *V) {
    return llvm::any_of(Uses.Skipped, [&](const auto &Switch) {
      return llvm::any_of(Switch.second, [&](const VarDecl *Each) {
        return Each->getCanonicalDecl() == V;
      });
    });
  };
  for (const ReadNotes::Need &Each : Its->second) {
    const ReadPlace &What = Each.What;
    if (S.Unwritten.find_first_in(What.Begin, What.End) < 0)
      continue;
    if (Parts.isPointee(What.V)) {
      Notes.reportBehind(*What.V);
      continue;
    }
    if (!Result.Problem.empty())
      continue;
    // Unassigned.h follows it.
    if (Each.Read && !Notes.Shown.count(What.V) && !IsSkipped(What.V)) {
      if (!Cells)
        Cells.emplace(*C, Context);
      if (Cells->cellOf(Each.Read) != Unassigned::None)
        continue;
    }
    Notes.report(*What.V);
  }
}

void ReadFlow::hold(const VarDecl *V, const Expr *Value, State &S) const {
  const auto Number = V ? Numbers.find(V->getCanonicalDecl()) : Numbers.end();
  if (Number != Numbers.end())
    S.Held[Number->second] =
        Value && isOfCalls(Value, Context) ? Value : nullptr;
}

/// V begins anew.
void ReadFlow::take(const VarDecl &V, State &S) const {
  hold(&V, nullptr, S);
  const std::optional<ReadPlace> Whole = Parts.all(&V);
  if (!Whole)
    return;
  S.Unwritten.set(Whole->Begin, Whole->End);
  // What a call wrote is gone.
  const llvm::BitVector Gone = bitsOf(*Whole, Parts.size());
  for (const Expr *&Value : S.Held)
    if (Value &&
        llvm::any_of(outcomesOf(Value, nullptr), [&](const Outcome &O) {
          return O.Written.anyCommon(Gone);
        }))
      Value = nullptr;
}

void ReadFlow::apply(const Edge &E, State &S) {
  const Operation &Op = E.Op;
  switch (Op.K) {
  case Operation::Kind::Declare: {
    check(Op.Var, S);
    const Expr *Init = Op.Var->getInit();
    if (!Init || leavesOut(Init))
      return take(*Op.Var, S);
    hold(Op.Var, Init, S);
    if (Notes.Blocks.count(Op.Var->getCanonicalDecl()))
      return take(*Op.Var, S);
    if (const std::optional<ReadPlace> Whole = Parts.all(Op.Var))
      S.Unwritten.reset(Whole->Begin, Whole->End);
    return;
  }
  case Operation::Kind::Return: {
    const auto *Call = cast<CallExpr>(Op.Node);
    const FunctionDecl *Callee = Call->getDirectCallee();
    if (Callee && has(*Callee, Trait::ReturnsAnywhere))
      std::fill(S.Held.begin(), S.Held.end(), nullptr);
    const auto Known = Notes.Results.find(Call);
    if (Known == Notes.Results.end())
      return;
    llvm::BitVector Always(Parts.size(), true);
    for (const Outcome &O : Known->second)
      Always &= O.Written;
    S.Unwritten.reset(Always);
    return;
  }
  case Operation::Kind::Assume:
    check(Op.Node, S);
    if (const auto Its = Uses.Skipped.find(Op.Node); Its != Uses.Skipped.end())
      for (const VarDecl *V : Its->second)
        take(*V, S);
    if (const auto *Condition = dyn_cast_or_null<Expr>(Op.Node))
      S.Unwritten.reset(
          writtenIf(outcomesOf(Condition, &S), Op.Truth, Parts.size()));
    return;
  case Operation::Kind::Evaluate: {
    check(Op.Node, S);
    const auto Its = Notes.Gives.find(Op.Node);
    if (Its != Notes.Gives.end())
      for (const ReadPlace &What : Its->second)
        if (What.IsWhole)
          S.Unwritten.reset(What.Begin, What.End);
    if (const auto *B = dyn_cast<BinaryOperator>(Op.Node);
        B && B->isAssignmentOp()) {
      const VarDecl *V = namedVariable(B->getLHS());
      if (V && Notes.Blocks.count(V))
        return take(*V, S);
      hold(V, B->getOpcode() == BO_Assign ? B->getRHS() : nullptr, S);
    }
    if (const auto *U = dyn_cast<UnaryOperator>(Op.Node);
        U && U->isIncrementDecrementOp())
      hold(namedVariable(U->getSubExpr()), nullptr, S);
    return;
  }
  default:
    if (Op.Node)
      check(Op.Node, S);
  }
}

/// Gives a number to who is given a result by E that says something.
void ReadFlow::numberHolder(const Edge &E) {
  const Expr *Value = nullptr;
  const VarDecl *V = nullptr;
  if (E.Op.K == Operation::Kind::Declare) {
    V = E.Op.Var;
    Value = V->getInit();
  } else if (const auto *B = dyn_cast_or_null<BinaryOperator>(E.Op.Node);
             B && B->getOpcode() == BO_Assign) {
    V = namedVariable(B->getLHS());
    Value = B->getRHS();
  }
  if (V && Value && Uses.Plain.count(V) && isOfCalls(Value, Context) &&
      llvm::any_of(outcomesOf(Value, nullptr),
                   [](const Outcome &O) { return O.Written.any(); }))
    Numbers.try_emplace(V->getCanonicalDecl(), Numbers.size());
}

void ReadFlow::run() {
  CFADetail Wanted;
  Wanted.Loads = true;
  Wanted.Loops = false;
  C = CFA::build(F, Context, Wanted);
  constexpr size_t Most = size_t(1) << 27;
  if (C->Locations.size() * Parts.size() > Most) {
    for (ReadSummary::Parameter &P : Result.Parameters)
      P.IsFollowed = false;
    Result.Exits = {{INT64_MIN, INT64_MAX, llvm::BitVector(Parts.size())}};
    for (const VarDecl *V : Uses.Others)
      Notes.report(*V);
    return;
  }
  for (const VarDecl *V : Uses.JumpedInto)
    Notes.report(*V);
  for (const VarDecl *V : Uses.Others)
    if (V->hasAttr<CleanupAttr>() && !V->getInit())
      Notes.report(*V);

  Notes.walk(*C);
  for (const Edge &E : C->Edges)
    numberHolder(E);

  At.resize(C->Locations.size());
  At[C->Entry] = {llvm::BitVector(Parts.size(), true),
                  std::vector<const Expr *>(Numbers.size()), true};
  llvm::BitVector Waits(C->Locations.size());
  Waits.set(C->Entry);
  for (int L = C->Entry; L >= 0; L = Waits.find_first())
    for (; L >= 0; L = Waits.find_next(L)) {
      Waits.reset(L);
      for (EdgeId Id : C->Locations[L].Out) {
        State S = At[L];
        apply(C->Edges[Id], S);
        State &Old = At[C->Edges[Id].To];
        bool IsNew = !Old.IsReached;
        if (IsNew) {
          Old = std::move(S);
        } else {
          IsNew = S.Unwritten.test(Old.Unwritten);
          Old.Unwritten |= S.Unwritten;
          for (unsigned I = 0; I < S.Held.size(); ++I)
            if (Old.Held[I] && Old.Held[I] != S.Held[I])
              Old.Held[I] = nullptr, IsNew = true;
        }
        if (IsNew)
          Waits.set(C->Edges[Id].To);
      }
    }

  for (const auto &[V, Call] : Notes.Blocks)
    if (!Notes.Unproved.count(V))
      Result.Allocators.push_back(Call->getCallee()->IgnoreParenImpCasts());

  for (const Edge &E : C->Edges) {
    if (E.Op.K != Operation::Kind::FunctionReturn || !At[E.From].IsReached)
      continue;
    const auto *Return = dyn_cast_or_null<ReturnStmt>(E.Op.Node);
    const Expr *Value = Return ? Return->getRetValue() : nullptr;
    Outcomes Its = {{INT64_MIN, INT64_MAX, llvm::BitVector(Parts.size())}};
    if (Value && Value->getType()->isScalarType())
      Its = outcomesOf(Value, &At[E.From]);
    llvm::BitVector Written = At[E.From].Unwritten;
    Written.flip();
    for (Outcome &O : Its) {
      O.Written |= Written;
      Result.Exits.push_back(std::move(O));
    }
  }
}

const ReadSummary *ReadSummaries::of(const FunctionDecl &Body) {
  constexpr unsigned Deepest = 100;
  std::unique_ptr<ReadSummary> &Known = All[&Body];
  if (Known)
    return Known->IsDone ? Known.get() : nullptr;
  if (Depth > Deepest)
    return nullptr;
  ReadSummary *New = (Known = std::make_unique<ReadSummary>()).get();
  ++Depth;
  ReadFlow(Body, *this, *New).run();
  --Depth;
  New->IsDone = true;
  return New;
}

FirstReads firstReadsIn(const Decls &Code, ASTContext &Context,
                        const KnownValues *Known) {
  FirstReads Found;
  ReadSummaries All(Context, Known);
  for (const Decl *D : Code) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!F || !F->doesThisDeclarationHaveABody() || isModelCode(*F))
      continue;
    const VariableUses Uses = usesIn(*F);
    if (Uses.Others.empty() && Uses.Skipped.empty() &&
        Uses.JumpedInto.empty() && Uses.Once.empty())
      continue;
    const ReadSummary *Its = All.of(*F);
    Found.Variable = Its->Problem;
    if (!Found.Variable.empty())
      break;
    Found.Allocators.insert(Its->Allocators.begin(), Its->Allocators.end());
  }
  return Found;
}

} // namespace transver
