//===- Relevance.cpp - The statements that the checks depend on -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/slice/Relevance.h"
#include "analysis/effects/PointsTo.h"
#include "support/Compat.h"
#include "support/Formats.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include <optional>

using namespace clang;

namespace transver::slice {

/// Translates a program into implications between the facts of Relevance.
class RuleBuilder {
public:
  RuleBuilder(Program &P, const Options &Opts, Relevance &Result)
      : P(P), Opts(Opts), Result(Result), IsAbstract(P.IsAbstract) {}

  llvm::BitVector solve();

private:
  using Fact = Implications::Fact;
  using Facts = SmallVector<Fact, 4>;
  using R = Relevance;
  static constexpr Fact Never = Implications::Never,
                        Always = Implications::Always;

  Fact fact(const void *Subject, R::Aspect A) {
    Fact &Known = Result.Facts[{Subject, A}];
    return Known ? Known : Known = Rules.create();
  }
  Fact contentOf(const VarDecl *V);
  Facts targetsOf(const Expr *Pointer, Fact IfUnknown);
  Facts objectsOf(const Expr *LValue, Fact IfUnknown);
  void expose(Fact Content);

  void addFunction(const FunctionDecl &F);
  void addStep(const Stmt *S, Fact Reached);
  void addNested(const Stmt *S, Fact Reached);
  void addCondition(const Expr *E, Fact Decides, Fact Reached);
  /// \p Needed holds if the value or address of \p E is needed. \p Reached is
  /// implied if anything in \p E is kept.
  void addExpr(const Expr *E, Fact Needed, Fact Reached);
  void addCall(const CallExpr &Call, Fact Needed, Fact Reached);
  void addCallee(const void *Callee, const CallExpr &Call);
  void addExternalCall(const CallExpr &Call, Fact Kept);
  /// Returns a new fact that holds if the check \p Call is in the chosen group.
  Fact selectCheck(const CallExpr &Call);
  void addCheck(Fact Selected, Fact Kept);
  void addHalt(const Stmt *S);
  Fact addOperation(const Stmt *S, Fact Needed, Fact Reached);
  void addRead(Fact Kept, const Facts &Objects);
  void addLoad(Fact Needed, const Expr *LValue);
  void addWrite(Fact Kept, const Facts &Objects, bool IsLocal = false);
  void addUnknownEffect(Fact Kept);
  Implications::Kind branchCost() const {
    return IsGuard ? Implications::Plain : Implications::Counted;
  }

  Program &P;
  const Options &Opts;
  Relevance &Result;
  const bool IsAbstract;
  Implications Rules;
  std::optional<PointsTo> Pointers;
  llvm::DenseMap<PointsTo::Object, Fact> UnnamedObjects;
  /// All or some exposed memory is relevant. The former includes the state of
  /// the C library.
  const Fact AllMemory = Rules.create(), AnyMemory = Rules.create();
  /// An allocation is kept. Its address depends on what has been freed.
  const Fact AnyAllocation = Rules.create();
  /// For each check in source order, the fact that selects it.
  std::vector<Fact> Checks;

  // The function and the step that are being translated.
  const FunctionDecl *Function = nullptr;
  bool IsGuard = false;
  ArrayRef<StatementGraph::Step> Steps;
  const StatementGraph::Step *Step = nullptr;
  Fact Precedes = Never;
  /// The steps that directly follow a call of the error function.
  llvm::DenseSet<const Stmt *> AfterError;
  /// If the graph lacks some jumps, a fact that keeps all control flow.
  Fact AllControl = Never;
};

void RuleBuilder::expose(Fact Content) {
  Rules.add(AllMemory, Content);
  Rules.add(Content, AnyMemory);
}

RuleBuilder::Fact RuleBuilder::contentOf(const VarDecl *V) {
  V = V->getCanonicalDecl();
  if (!Result.Facts.count({V, R::Value}) && P.isExposed(*V))
    expose(fact(V, R::Value));
  return fact(V, R::Value);
}

RuleBuilder::Facts RuleBuilder::targetsOf(const Expr *Pointer, Fact IfUnknown) {
  // Larger sets would make the number of rules quadratic.
  constexpr unsigned MaxTargets = 64;
  if (!Pointers || !Pointer)
    return {IfUnknown};
  Facts Targets;
  for (PointsTo::Object O : Pointers->targets(Pointer)) {
    if (O == PointsTo::Unknown || Targets.size() == MaxTargets)
      return {IfUnknown};
    const VarDecl *V = Pointers->variable(O);
    if (!V && !UnnamedObjects.count(O))
      expose(UnnamedObjects[O] = Rules.create());
    Targets.push_back(V ? contentOf(V) : UnnamedObjects[O]);
  }
  return Targets.empty() ? Facts{IfUnknown} : Targets;
}

RuleBuilder::Facts RuleBuilder::objectsOf(const Expr *LValue, Fact IfUnknown) {
  const LValueRoot At = rootOf(LValue);
  const VarDecl *V = namedVariable(At.Object);
  return V ? Facts{contentOf(V)} : targetsOf(At.Pointer, IfUnknown);
}

void RuleBuilder::addRead(Fact Kept, const Facts &Objects) {
  for (Fact Content : Objects)
    Rules.add(Kept, Content);
}

void RuleBuilder::addLoad(Fact Needed, const Expr *LValue) {
  if (!IsAbstract)
    return addRead(Needed, objectsOf(LValue, AllMemory));
  if (!P.isScalar(LValue))
    return;
  // A global brings in every function that writes it, and their callers.
  const VarDecl *V = namedVariable(LValue);
  Rules.add(Needed, contentOf(V),
            V->hasLocalStorage() ? Implications::Plain : Implications::Near);
}

void RuleBuilder::addWrite(Fact Kept, const Facts &Objects, bool IsLocal) {
  const Fact Any = Rules.create(), Matters = Rules.both(Any, Precedes);
  for (Fact Content : Objects)
    Rules.add(Content, Any);
  Rules.add(Matters, Kept);
  if (!IsLocal)
    Rules.add(Matters, fact(Function, R::Effects), Implications::Counted);
}

void RuleBuilder::addUnknownEffect(Fact Kept) {
  if (IsAbstract)
    return;
  addRead(Kept, {AllMemory});
  addWrite(Kept, {AnyMemory});
}

RuleBuilder::Fact RuleBuilder::addOperation(const Stmt *S, Fact Needed,
                                            Fact Reached) {
  const Fact Kept = fact(S, R::Kept);
  Rules.add(Needed, Kept);
  Rules.add(Kept, Reached);
  return Kept;
}

/// Returns true if \p Call of a guard has a condition of its own.
static bool isConditional(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F->hasBody(F))
    return !F->isNoReturn() && Call.getNumArgs();
  return anyIn(F->getBody(), [](const Stmt *S) {
    return isa<DeclRefExpr>(S) && namedVariable(cast<Expr>(S));
  });
}

RuleBuilder::Fact RuleBuilder::selectCheck(const CallExpr &Call) {
  // The condition of `assert(c)` is the first step, as in `if (!c) error()`.
  const Fact Selected = Rules.create();
  Rules.add(Checks.emplace_back(Rules.create()), Selected,
            isConditional(Call) ? Implications::Counted : Implications::Plain);
  return Selected;
}

void RuleBuilder::addCheck(Fact Selected, Fact Kept) {
  Rules.add(Selected, Precedes);
  Rules.add(Selected, fact(Function, R::HasCheck));
  addWrite(Kept, {Selected});
}

void RuleBuilder::addHalt(const Stmt *S) {
  const Fact Kept = fact(S, R::Kept);
  if (IsGuard)
    return Rules.add(fact(Function, R::Used), Kept);
  if (!IsAbstract && !AfterError.count(S))
    return addWrite(Kept, {Always});
  // Omitting a halt only adds executions. Keep those that restrict the slice's
  // variables or cost no further branch.
  Facts Reasons = {};
  const auto AddVariables = [&](const Stmt *In) {
    forEachIn(AfterError.count(S) ? nullptr : In, [&](const Stmt *Each) {
      if (const auto *Ref = dyn_cast<DeclRefExpr>(Each))
        if (const VarDecl *V = namedVariable(Ref))
          Reasons.push_back(contentOf(V));
    });
  };
  AddVariables(S);
  if (IsAbstract && isa<CallExpr>(S) && !Reasons.empty() &&
      isConditional(*cast<CallExpr>(S))) {
    // An assumption about other variables is like one more branch.
    const Fact Decides = Rules.create(), Needed = Rules.create();
    for (StatementGraph::Index I : Step->Controllers)
      Rules.add(fact(Steps[I].S, R::Kept), Decides, Implications::Counted);
    Rules.add(Decides, Needed, Implications::Near);
    Reasons.push_back(Needed);
    return addWrite(Kept, Reasons, /*IsLocal=*/true);
  }
  for (StatementGraph::Index I : Step->Controllers) {
    Reasons.push_back(fact(Steps[I].S, R::Kept));
    AddVariables(conditionOf(Steps[I].S));
  }
  addWrite(Kept, Reasons, /*IsLocal=*/true);
}

void RuleBuilder::addCondition(const Expr *E, Fact Decides, Fact Reached) {
  const Fact Needed = Rules.create();
  Rules.add(Decides, Reached);
  Rules.add(Decides, Needed,
            IsGuard ? Implications::Plain : Implications::Limited);
  if (E)
    addExpr(E, Needed, Reached);
}

void RuleBuilder::addExpr(const Expr *E, Fact Needed, Fact Reached) {
  E = E->IgnoreParens();
  if (IsAbstract && Needed != Never && !P.isScalar(E))
    Needed = Never;
  const auto Operands = operandsOf(E, P.Context);
  const auto *B = dyn_cast<BinaryOperator>(E);

  if (const auto *Call = dyn_cast<CallExpr>(E); Call && !Operands.empty())
    return addCall(*Call, Needed, Reached);
  if (B && B->isCommaOp()) {
    addExpr(B->getLHS(), Never, Reached);
    return addExpr(B->getRHS(), Needed, Reached);
  }
  if (isShortCircuit(E)) {
    const Fact InArm = Rules.create(), Decides = Rules.create(),
               Condition = Rules.create();
    Rules.add(InArm, Reached);
    Rules.add(InArm, Decides, branchCost());
    Rules.add(Decides, Condition,
              IsGuard ? Implications::Plain : Implications::Limited);
    Rules.add(Needed, Condition);
    addExpr(Operands[0], Condition, Reached);
    for (const Expr *Arm : llvm::drop_begin(Operands))
      addExpr(Arm, Needed, InArm);
    return;
  }
  if (const auto *Block = dyn_cast<StmtExpr>(E)) {
    const Fact Inside = addOperation(E, Needed, Reached);
    for (const Stmt *Child : Block->getSubStmt()->body())
      if (Child == resultOf(*Block))
        addExpr(cast<Expr>(Child), Needed, Inside);
      else
        addNested(Child, Inside);
    return;
  }

  if (const Expr *Target = targetOf(E)) {
    const VarDecl *V = variableOf(Target);
    Needed = addOperation(E, Needed, Reached);
    addWrite(Needed, objectsOf(Target, AnyMemory), V && V->hasLocalStorage());
    if (!B || B->isCompoundAssignmentOp())
      addRead(Needed, objectsOf(Target, AllMemory));
  } else if (isa<VAArgExpr, AtomicExpr>(E)) {
    Needed = addOperation(E, Needed, Reached);
    addUnknownEffect(Needed);
  } else if (const auto *Cast = dyn_cast<CastExpr>(E)) {
    if (Needed != Never && Cast->getCastKind() == CK_LValueToRValue)
      addLoad(Needed, Operands[0]->IgnoreParens());
  } else if (const VarDecl *V = namedVariable(E);
             V && V->getType()->isVariablyModifiedType()) {
    Rules.add(Needed, fact(V, R::Used));
  }
  for (const Expr *Operand : Operands)
    addExpr(Operand, Needed, Reached);
}

/// \p Callee is a definition, or null for all callbacks.
void RuleBuilder::addCallee(const void *Callee, const CallExpr &Call) {
  const Fact Kept = fact(&Call, R::Kept);
  Rules.add(Kept, fact(Callee, R::Used));
  addWrite(Kept, {fact(Callee, R::Effects)});
  Rules.add(fact(Callee, R::HasCheck), Precedes);
  Rules.add(fact(Callee, R::HasCheck), fact(Function, R::HasCheck));
  Fact After = Precedes;
  if (Callee && Step->S == &Call && AllControl == Never)
    if (const Stmt *Next = Steps[Step->Next[0]].S)
      After = fact(Next, R::PrecedesCheck);
  Rules.add(After, fact(Callee, R::PrecedesCheck));
}

void RuleBuilder::addCall(const CallExpr &Call, Fact Needed, Fact Reached) {
  const Fact Kept = addOperation(&Call, Needed, Reached);
  const Program::Callees To = P.calleesOf(Call);
  const Role Meaning = P.roleOf(Call);
  const bool IsDispatch =
      IsAbstract && (!Call.getDirectCallee() ||
                     (To.MayCallBack && Meaning == Role::Ordinary));
  if (Meaning == Role::Check && !IsGuard)
    addCheck(selectCheck(Call), Kept);
  else if (Meaning != Role::Ordinary)
    addHalt(&Call);
  else if (To.MayBeExternal && !IsAbstract)
    addExternalCall(Call, Kept);
  if (To.MayCallBack && Meaning == Role::Ordinary)
    addCallee(nullptr, Call);

  const CallGraph &Graph = CallGraph::get(P.Unit);
  for (const FunctionDecl *F : To.Defined) {
    addCallee(F, Call);
    Rules.add(Needed, fact(F, R::Value));
    if (Opts.SliceKeepsLoops && Graph.componentOf(Graph.nodeOf(*F)) ==
                                    Graph.componentOf(Graph.nodeOf(*Function)))
      addCheck(Always, Kept);
  }
  addExpr(Call.getCallee(), Kept, Reached);
  for (unsigned I = 0; I < Call.getNumArgs(); ++I) {
    const Fact Read = Rules.create(), Passed = fact(Call.getArg(I), R::Value);
    if (To.MayBeExternal || To.Defined.empty())
      Rules.add(Kept, Read);
    for (const FunctionDecl *F : To.Defined)
      Rules.add(I < F->getNumParams() ? contentOf(F->getParamDecl(I))
                                      : fact(F, R::VarArgs),
                Read);
    if (!IsDispatch)
      Rules.add(Rules.both(Kept, Read), Passed);
    addExpr(Call.getArg(I), Passed, Reached);
  }
}

void RuleBuilder::addExternalCall(const CallExpr &Call, Fact Kept) {
  const FunctionDecl *F = Call.getDirectCallee();
  const StringRef Name = F ? F->getName() : "";
  External Effect = F ? externalEffectOf(*F) : External::Stateful;
  if (compat::startsWith(Name, "__VERIFIER_nondet_")) {
    for (const Expr *Argument : Call.arguments())
      if (Argument->getType()->isPointerType())
        addWrite(Kept, targetsOf(Argument, AnyMemory));
    return;
  }
  if (Name.contains("_va_")) {
    Rules.add(Kept, fact(Function, R::VarArgs));
    return addUnknownEffect(Kept);
  }
  if (compat::startsWith(Name, "__transver_") && Effect != External::Pure)
    Effect = External::Stateful;

  // Any function may set errno, which is read through such a pointer.
  if (Call.getNumArgs() == 0 && Call.getType()->isPointerType())
    addRead(Kept, {AllMemory});
  addWrite(Kept, {AllMemory});
  switch (Call.getNumArgs() || Effect == External::Pure ? Effect
                                                        : External::Stateful) {
  case External::Frees:
    return addWrite(Kept, {AnyAllocation});
  case External::Resizes:
    addWrite(Kept, {AnyAllocation});
    [[fallthrough]];
  case External::Allocates:
    Rules.add(Kept, AnyAllocation);
    break;
  case External::Fills:
  case External::CopiesString:
    addWrite(Kept, targetsOf(Call.getArg(0), AnyMemory));
    break;
  case External::Pure:
    // A pure function may depend on the locale.
    if (!compat::startsWith(Name, "__builtin_"))
      Rules.add(Kept, AnyMemory);
    break;
  case External::Output:
    return outputMayWrite(Call) ? addUnknownEffect(Kept)
                                : addRead(Kept, {AllMemory});
  default:
    if (Opts.SliceKeepsLoops)
      addCheck(Always, Kept);
    else if (F && F->isNoReturn())
      addHalt(&Call);
    return addUnknownEffect(Kept);
  }
  for (const Expr *Argument : Call.arguments())
    if (Argument->getType()->isPointerType())
      addRead(Kept, targetsOf(Argument, AllMemory));
}

void RuleBuilder::addStep(const Stmt *S, Fact Reached) {
  if (const auto *E = dyn_cast<Expr>(S))
    return addExpr(E, Never, Reached);
  if (isBranch(S) || isJump(S)) {
    Rules.add(AllControl, fact(S, R::Kept));
    addCondition(conditionOf(S), fact(S, R::Kept), Reached);
  }
  if (const auto *Return = dyn_cast<ReturnStmt>(S)) {
    Rules.add(Reached, fact(S, R::Kept));
    Rules.add(fact(Function, R::Value), Reached);
    if (Return->getRetValue())
      addExpr(Return->getRetValue(), fact(Function, R::Value), Reached);
  } else if (isa<AsmStmt>(S)) {
    const Fact Kept = addOperation(S, Never, Reached);
    addUnknownEffect(Kept);
    for (const Stmt *Operand : S->children())
      addExpr(cast<Expr>(Operand), Kept, Reached);
  } else if (isa<DeclStmt>(S)) {
    for (const VarDecl *V : variablesDeclaredBy(S)) {
      if (!V->hasLocalStorage())
        continue;
      for (const Expr *Size : arraySizesOf(*V)) {
        Rules.add(fact(V, R::Used), Reached);
        addExpr(Size, fact(V, R::Used), Reached);
      }
      if (!V->hasInit())
        continue;
      const Fact Kept = fact(V, R::Kept);
      Rules.add(Kept, Reached);
      addWrite(Kept, {contentOf(V)}, /*IsLocal=*/true);
      addExpr(V->getInit(), Kept, Reached);
    }
  }
}

/// Adds a statement inside a statement expression, whose control flow is kept
/// or removed as a whole.
void RuleBuilder::addNested(const Stmt *S, Fact Reached) {
  addStep(S, Reached);
  if (isBranch(S) || isJump(S))
    Rules.add(Reached, fact(S, R::Kept), branchCost());
  if (Opts.SliceKeepsLoops && (isLoop(S) || isa<GotoStmt>(S)))
    addCheck(Always, fact(S, R::Kept));
  if (isa<LabelStmt, SwitchCase>(S))
    addNested(labeledStmt(S), Reached);
  else if (isBranch(S) || isa<CompoundStmt>(S))
    for (const Stmt *Child : S->children())
      if (Child && Child != conditionOf(S))
        addNested(Child, Reached);
}

void RuleBuilder::addFunction(const FunctionDecl &F) {
  Function = &F;
  IsGuard = P.roleOf(F) != Role::Ordinary;
  Steps = P.graphOf(F).steps();
  AllControl = P.graphOf(F).IsComplete ? Never : Rules.create();
  const Fact Returns = fact(&F, R::PrecedesCheck);
  const auto PrecedesOf = [&](const Stmt *S) {
    return S && AllControl == Never ? fact(S, R::PrecedesCheck) : Returns;
  };
  // Such a function must still halt after its last check.
  if (IsGuard || F.isNoReturn())
    Rules.add(fact(&F, R::Used), Returns);

  for (const StatementGraph::Step &Each : llvm::reverse(Steps.drop_front())) {
    Step = &Each;
    Precedes = PrecedesOf(Each.S);
    for (StatementGraph::Index I : Each.Next)
      Rules.add(PrecedesOf(Steps[I].S), Precedes);
    const Fact Reached = Rules.create();
    for (StatementGraph::Index I : Each.Controllers)
      Rules.add(Reached, fact(Steps[I].S, R::Kept),
                Steps[I].IsTrivial ? Implications::Plain : branchCost());
    if (AllControl != Never)
      Rules.add(Reached, AllControl, branchCost());
    addStep(Each.S, Reached);

    if (Each.Repeats && Opts.SliceKeepsLoops)
      addCheck(Always, fact(Each.S, R::Kept));
    else if (Each.Spins)
      addHalt(Each.S);
    if (const auto *Call = dyn_cast<CallExpr>(Each.S);
        Call && Opts.SliceParts > 1 && !Call->getNumArgs() &&
        P.roleOf(*Call) == Role::Check)
      AfterError.insert(Steps[Each.Next[0]].S);
  }
}

llvm::BitVector RuleBuilder::solve() {
  if (!IsAbstract && !P.ForgesPointers)
    if (!Pointers.emplace(P.Unit).Problem.empty())
      Pointers.reset();
  Rules.add(AllMemory, AnyMemory);
  for (const FunctionDecl *F : P.Callbacks) {
    for (R::Aspect Upward : {R::Effects, R::HasCheck})
      Rules.add(fact(F, Upward), fact(nullptr, Upward));
    for (R::Aspect Downward : {R::Used, R::PrecedesCheck})
      Rules.add(fact(nullptr, Downward), fact(F, Downward));
    if (!IsAbstract)
      Rules.add(fact(nullptr, R::Used), fact(F, R::Value));
  }
  for (const FunctionDecl *F : P.Definitions)
    addFunction(*F);
  // Neighboring checks tend to have the same dependences.
  for (uint64_t I = 0; I < Checks.size(); ++I)
    if (I * Opts.SliceParts / Checks.size() + 1 == Opts.SlicePart)
      Rules.add(Always, Checks[I]);
  const unsigned Depth = IsAbstract ? Opts.SliceDepth : UINT_MAX;
  return Rules.solve(Depth,
                     /*MaxNear=*/std::max(std::min(Depth, 2u), Depth / 4));
}

Relevance::Relevance(Program &P, const Options &Opts) {
  Solution = RuleBuilder(P, Opts, *this).solve();
}

} // namespace transver::slice
