//===- AggregateInit.cpp - Initialization of aggregates -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/init/AggregateInit.h"
#include "analysis/dataflow/Dataflow.h"
#include "analysis/init/AccessTable.h"
#include "analysis/init/ScalarInit.h"
#include "analysis/value/IntervalTransfer.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {

using ReadPlace = Leaves::Place;

namespace {

/// Returns true if \p Init leaves some bytes of a union uninitialized.
bool initializesUnionPartly(const Expr *Init) {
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
           return Each && initializesUnionPartly(Each);
         });
}

/// A dataflow analysis that computes which parts of variables ("leaves", see
/// Leaves.h) may be uninitialized at each location of a function. It also
/// computes the function's summary.
class AggregateInitAnalysis {
public:
  AggregateInitAnalysis(const FunctionDecl &F, InitSummaries &All,
                        InitSummary &Result)
      : F(F), Context(All.Context), Dump(All.Dump), Result(Result),
        Accesses(F, All, Result) {}
  void run();

  struct State {
    llvm::BitVector Unwritten;
    /// For each variable in Numbers, the call whose result the variable
    /// definitely holds, or null.
    std::vector<const Expr *> CallResults;
  };

  // The interface to the dataflow solver. transfer() also reports reads of
  // uninitialized leaves.
  bool transfer(const Edge &E, State &S) {
    apply(E, S);
    return true;
  }
  bool join(State &Into, const State &From) const;
  void print(raw_ostream &OS, const State &S) const;

private:
  Outcomes outcomesOf(const Expr *E, const State *S) const;
  void check(const void *Node, const State &S);
  void setCallResult(const VarDecl *V, const Expr *Value, State &S) const;
  void trackCallResult(const Edge &E);
  void uninitialize(const VarDecl &V, State &S) const;
  void apply(const Edge &E, State &S);

  const FunctionDecl &F;
  ASTContext &Context;
  raw_ostream *const Dump;
  InitSummary &Result;
  AccessTable Accesses;
  const VariableUses &Uses = Accesses.Uses;
  const Leaves &Parts = Accesses.Parts;
  std::unique_ptr<CFA> C;
  std::optional<ScalarInit> Cells; ///< Computed on first use.
  /// Numbers the variables that may hold the result of a call that initializes
  /// memory only for some results, like `ok` in `ok = parse(s, &out)`. The
  /// numbers index State::CallResults.
  llvm::DenseMap<const VarDecl *, unsigned> Numbers;
};

} // namespace

//===----------------------------------------------------------------------===//
// Outcomes of expressions
//===----------------------------------------------------------------------===//

/// Returns true if \p E is a call, possibly negated or compared with a
/// constant.
static bool isCallResult(const Expr *E, const ASTContext &Context) {
  E = E->IgnoreParenCasts();
  int64_t Value;
  if (const auto *B = dyn_cast<BinaryOperator>(E);
      B && B->getOpcode() == BO_Comma)
    return isCallResult(B->getRHS(), Context);
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return B->isComparisonOp() && ((isCallResult(B->getLHS(), Context) &&
                                    isConstant(*B->getRHS(), Context, Value)) ||
                                   (isCallResult(B->getRHS(), Context) &&
                                    isConstant(*B->getLHS(), Context, Value)));
  if (const auto *U = dyn_cast<UnaryOperator>(E))
    return U->getOpcode() == UO_LNot && isCallResult(U->getSubExpr(), Context);
  return isa<CallExpr>(E);
}

/// Returns the possible values of \p E in the state \p S, each with the parts
/// of variables that are initialized if \p E has that value. If \p S is null,
/// variables have unknown values.
Outcomes AggregateInitAnalysis::outcomesOf(const Expr *E,
                                           const State *S) const {
  E = E->IgnoreParens();
  const llvm::BitVector None(Parts.size());
  const Outcomes Any = {{INT64_MIN, INT64_MAX, None}};
  int64_t Value;
  if (isConstant(*E, Context, Value))
    return {{Value, Value, None}};
  if (E->getType()->isPointerType())
    if (const std::optional<ReadPlace> Target = Parts.pointeeOf(E)) {
      if (!Parts.isPointee(Target->V))
        return {{1, INT64_MAX, None}};
      // If the pointer is null, there is no pointee to initialize.
      return {{1, INT64_MAX, None},
              {0, 0, bitsOf(*Parts.all(Target->V), Parts.size())}};
    }
  if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    if (Cast->getCastKind() == CK_LValueToRValue) {
      const VarDecl *V = namedVariable(Cast->getSubExpr());
      if (!V || !S)
        return Any;
      const auto Number = Numbers.find(V);
      if (Number != Numbers.end() && S->CallResults[Number->second])
        return converted(outcomesOf(S->CallResults[Number->second], nullptr),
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
    const auto Known = Accesses.Results.find(Call);
    return Known == Accesses.Results.end() ? Any : Known->second;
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
  if (B->getOpcode() == BO_Comma ||
      (B->getOpcode() == BO_Assign && !B->getLHS()->refersToBitField()))
    return outcomesOf(B->getRHS(), S);
  if (B->getOpcode() == BO_LAnd) {
    // The right operand may have overwritten a variable that the left one read.
    bool Assigns = false;
    forEachIn(B->getRHS(),
              [&](const Stmt *Part) { Assigns |= targetOf(Part) != nullptr; });
    llvm::BitVector Both = writtenIf(
        outcomesOf(B->getLHS(), Assigns ? nullptr : S), true, Parts.size());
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
// Dataflow
//===----------------------------------------------------------------------===//

void AggregateInitAnalysis::check(const void *Node, const State &S) {
  const auto It = Accesses.Reads.find(Node);
  if (It == Accesses.Reads.end())
    return;
  const auto IsSkipped = [&](const VarDecl *V) {
    return llvm::any_of(Uses.Skipped, [&](const auto &Switch) {
      return llvm::any_of(Switch.second, [&](const VarDecl *Each) {
        return Each->getCanonicalDecl() == V;
      });
    });
  };
  for (const AccessTable::RequiredPlace &Each : It->second) {
    const ReadPlace &Access = Each.Access;
    if (S.Unwritten.find_first_in(Access.Begin, Access.End) < 0)
      continue;
    if (Parts.isPointee(Access.V)) {
      Accesses.reportPointee(*Access.V);
      continue;
    }
    if (!Result.Uninitialized.empty())
      continue;
    // Do not report a read that ScalarInit tracks, because the instrumentation
    // checks such reads during execution.
    if (Each.Read && !Accesses.AddressTaken.count(Access.V) &&
        !IsSkipped(Access.V)) {
      if (!Cells)
        Cells.emplace(*C, Context);
      if (Cells->cellOf(Each.Read) != ScalarInit::None)
        continue;
    }
    Accesses.report(*Access.V);
  }
}

void AggregateInitAnalysis::setCallResult(const VarDecl *V, const Expr *Value,
                                          State &S) const {
  const auto Number = V ? Numbers.find(V->getCanonicalDecl()) : Numbers.end();
  if (Number != Numbers.end())
    S.CallResults[Number->second] =
        Value && isCallResult(Value, Context) ? Value : nullptr;
}

/// Starts a new lifetime of \p V, in which it is uninitialized.
void AggregateInitAnalysis::uninitialize(const VarDecl &V, State &S) const {
  setCallResult(&V, nullptr, S);
  const std::optional<ReadPlace> Whole = Parts.all(&V);
  if (!Whole)
    return;
  S.Unwritten.set(Whole->Begin, Whole->End);
  // Earlier call results no longer imply that V is initialized.
  const llvm::BitVector Gone = bitsOf(*Whole, Parts.size());
  for (const Expr *&Value : S.CallResults)
    if (Value &&
        llvm::any_of(outcomesOf(Value, nullptr), [&](const Outcome &O) {
          return O.Written.anyCommon(Gone);
        }))
      Value = nullptr;
}

void AggregateInitAnalysis::apply(const Edge &E, State &S) {
  const Operation &Op = E.Op;
  switch (Op.K) {
  case Operation::Kind::Declare: {
    check(Op.Var, S);
    const Expr *Init = Op.Var->getInit();
    if (!Init || initializesUnionPartly(Init))
      return uninitialize(*Op.Var, S);
    setCallResult(Op.Var, Init, S);
    if (Accesses.Blocks.count(Op.Var->getCanonicalDecl()))
      return uninitialize(*Op.Var, S);
    if (const std::optional<ReadPlace> Whole = Parts.all(Op.Var))
      S.Unwritten.reset(Whole->Begin, Whole->End);
    return;
  }
  case Operation::Kind::Return: {
    const auto *Call = cast<CallExpr>(Op.Node);
    const FunctionDecl *Callee = Call->getDirectCallee();
    if (Callee && has(*Callee, Trait::ReturnsTwice))
      std::fill(S.CallResults.begin(), S.CallResults.end(), nullptr);
    const auto Known = Accesses.Results.find(Call);
    if (Known == Accesses.Results.end())
      return;
    llvm::BitVector Always(Parts.size(), true);
    for (const Outcome &O : Known->second)
      Always &= O.Written;
    S.Unwritten.reset(Always);
    return;
  }
  case Operation::Kind::Assume:
    check(Op.Node, S);
    if (const auto It = Uses.Skipped.find(Op.Node); It != Uses.Skipped.end())
      for (const VarDecl *V : It->second)
        uninitialize(*V, S);
    if (const auto *Condition = dyn_cast_or_null<Expr>(Op.Node))
      S.Unwritten.reset(
          writtenIf(outcomesOf(Condition, &S), Op.Truth, Parts.size()));
    return;
  case Operation::Kind::Evaluate: {
    check(Op.Node, S);
    const auto It = Accesses.Writes.find(Op.Node);
    if (It != Accesses.Writes.end())
      for (const ReadPlace &Access : It->second)
        if (Access.IsWhole)
          S.Unwritten.reset(Access.Begin, Access.End);
    if (const auto *B = dyn_cast<BinaryOperator>(Op.Node);
        B && B->isAssignmentOp()) {
      const VarDecl *V = namedVariable(B->getLHS());
      if (V && Accesses.Blocks.count(V))
        return uninitialize(*V, S);
      setCallResult(V, B->getOpcode() == BO_Assign ? B->getRHS() : nullptr, S);
    }
    if (const auto *U = dyn_cast<UnaryOperator>(Op.Node);
        U && U->isIncrementDecrementOp())
      setCallResult(namedVariable(U->getSubExpr()), nullptr, S);
    return;
  }
  default:
    if (Op.Node)
      check(Op.Node, S);
  }
}

/// Adds a variable to Numbers if \p E assigns it the result of a call whose
/// initializing effect depends on that result, as in `ok = parse(s, &out)`.
void AggregateInitAnalysis::trackCallResult(const Edge &E) {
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
  if (V && Value && Uses.Plain.count(V) && isCallResult(Value, Context) &&
      llvm::any_of(outcomesOf(Value, nullptr),
                   [](const Outcome &O) { return O.Written.any(); }))
    Numbers.try_emplace(V->getCanonicalDecl(), Numbers.size());
}

bool AggregateInitAnalysis::join(State &Into, const State &From) const {
  bool Changed = From.Unwritten.test(Into.Unwritten);
  Into.Unwritten |= From.Unwritten;
  for (unsigned I = 0; I < Into.CallResults.size(); ++I)
    if (Into.CallResults[I] && Into.CallResults[I] != From.CallResults[I]) {
      Into.CallResults[I] = nullptr;
      Changed = true;
    }
  return Changed;
}

/// Prints the leaves that may be uninitialized: `s` for all leaves of a
/// variable, `s#1` for one of them, `*p` for a pointee.
void AggregateInitAnalysis::print(raw_ostream &OS, const State &S) const {
  llvm::ListSeparator Separator;
  for (const ReadPlace &Variable : Parts.variables()) {
    const std::string Name = (Parts.isPointee(Variable.V) ? "*" : "") +
                             Variable.V->getNameAsString();
    if (S.Unwritten.find_first_unset_in(Variable.Begin, Variable.End) < 0)
      OS << Separator << Name;
    else
      for (unsigned Leaf = Variable.Begin; Leaf < Variable.End; ++Leaf)
        if (S.Unwritten[Leaf])
          OS << Separator << Name << '#' << Leaf - Variable.Begin;
  }
}

void AggregateInitAnalysis::run() {
  CFADetail Wanted;
  Wanted.Loads = true;
  Wanted.Loops = false;
  C = CFA::build(F, Context, Wanted);
  constexpr size_t Limit = size_t(1) << 27;
  if (C->Locations.size() * Parts.size() > Limit) {
    for (InitSummary::Parameter &P : Result.Parameters)
      P.IsTracked = false;
    Result.Exits = {{INT64_MIN, INT64_MAX, llvm::BitVector(Parts.size())}};
    for (const VarDecl *V : Uses.Others)
      Accesses.report(*V);
    return;
  }
  for (const VarDecl *V : Uses.JumpedInto)
    Accesses.report(*V);
  for (const VarDecl *V : Uses.Others)
    if (cleanupOf(*V) && !V->getInit())
      Accesses.report(*V);

  Accesses.collect(*C);
  for (const Edge &E : C->Edges)
    trackCallResult(E);

  const dataflow::Solution<State> At =
      dataflow::solve(*C, *this,
                      {llvm::BitVector(Parts.size(), true),
                       std::vector<const Expr *>(Numbers.size())},
                      dataflow::IterationOrder::RoundRobin);
  if (Dump && dataflow::shouldPrint(F))
    dataflow::print(*Dump, *C, *this, At);

  for (const auto &[V, Call] : Accesses.Blocks)
    if (!Accesses.Unproved.count(V))
      Result.Allocators.push_back(Call->getCallee()->IgnoreParenImpCasts());

  for (const Edge &E : C->Edges) {
    if (E.Op.K != Operation::Kind::FunctionReturn || !At[E.From])
      continue;
    const auto *Return = dyn_cast_or_null<ReturnStmt>(E.Op.Node);
    const Expr *Value = Return ? Return->getRetValue() : nullptr;
    Outcomes Returned = {{INT64_MIN, INT64_MAX, llvm::BitVector(Parts.size())}};
    if (Value && Value->getType()->isScalarType())
      Returned = outcomesOf(Value, &*At[E.From]);
    llvm::BitVector Written = At[E.From]->Unwritten;
    Written.flip();
    for (Outcome &O : Returned) {
      O.Written |= Written;
      Result.Exits.push_back(std::move(O));
    }
  }
}

const InitSummary *InitSummaries::get(const FunctionDecl &Body) {
  constexpr unsigned MaxDepth = 100;
  std::unique_ptr<InitSummary> &Known = All[&Body];
  if (Known)
    return Known->IsDone ? Known.get() : nullptr;
  if (Depth > MaxDepth)
    return nullptr;
  InitSummary *New = (Known = std::make_unique<InitSummary>()).get();
  ++Depth;
  AggregateInitAnalysis(Body, *this, *New).run();
  --Depth;
  New->IsDone = true;
  return New;
}

AggregateInitResult analyzeAggregateInit(const Decls &Code, ASTContext &Context,
                                         const KnownValues *Known) {
  AggregateInitResult Found;
  InitSummaries All(Context, Known);
  for (const Decl *D : Code) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    if (!F || !F->doesThisDeclarationHaveABody() || isModelCode(*F))
      continue;
    forEachIn(F->getBody(), [&](const Stmt *S) {
      if (const auto *Literal = dyn_cast<CompoundLiteralExpr>(S);
          Literal && initializesUnionPartly(Literal->getInitializer()))
        Found.Variable = "the rest of a union in a compound literal";
    });
    if (!Found.Variable.empty())
      break;
    const VariableUses Uses = usesIn(*F);
    if (Uses.Others.empty() && Uses.Skipped.empty() &&
        Uses.JumpedInto.empty() && Uses.Once.empty())
      continue;
    const InitSummary *Summary = All.get(*F);
    Found.Variable = Summary->Uninitialized;
    if (!Found.Variable.empty())
      break;
    Found.Allocators.insert(Summary->Allocators.begin(),
                            Summary->Allocators.end());
  }
  return Found;
}

void dumpAggregateInit(raw_ostream &OS, ASTContext &Context,
                       const KnownValues *Known) {
  InitSummaries All(Context, Known);
  All.Dump = &OS;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && F->doesThisDeclarationHaveABody() && dataflow::shouldPrint(*F))
      All.get(*F);
}

} // namespace transver
