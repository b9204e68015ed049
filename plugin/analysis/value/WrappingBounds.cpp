//===- WrappingBounds.cpp - Loop bounds that may have wrapped -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/WrappingBounds.h"
#include "analysis/value/SimpleTermination.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver {
namespace {

constexpr unsigned MinBits = 32;
/// The statements and nodes that a condition may guard, which keeps the cost linear.
constexpr size_t MaxGuarded = 16, MaxGuardedNodes = 1000;

/// What must hold for a loop to continue: E, or its negation.
struct Test {
  const Expr *E;
  bool IsNegated = false;

  const BinaryOperator *comparison() const {
    const auto *B = dyn_cast<BinaryOperator>(E);
    return B && B->isComparisonOp() ? B : nullptr;
  }
  BinaryOperatorKind opcode() const {
    const BinaryOperatorKind Own = comparison()->getOpcode();
    return IsNegated ? BinaryOperator::negateComparisonOp(Own) : Own;
  }
  /// Returns the side that must be the greater, or the other one.
  const Expr *side(bool Greater) const {
    return (opcode() == BO_LT || opcode() == BO_LE) == Greater
               ? comparison()->getRHS()
               : comparison()->getLHS();
  }
};

Test negationOf(const Expr *E) {
  const Expr *Negated = operandOf(E->IgnoreParens(), UO_LNot);
  return Negated ? Test{Negated->IgnoreParens()}
                 : Test{E->IgnoreParens(), /*IsNegated=*/true};
}

bool isSameExpression(const Expr &A, const Expr &B, const ASTContext &Context) {
  llvm::FoldingSetNodeID First, Second;
  A.Profile(First, Context, /*Canonical=*/true);
  B.Profile(Second, Context, /*Canonical=*/true);
  return First == Second;
}

bool isDecrement(const Expr &Step) {
  const auto *U = dyn_cast<UnaryOperator>(&Step);
  const auto *B = dyn_cast<BinaryOperator>(&Step);
  return (U && U->isDecrementOp()) || (B && B->getOpcode() == BO_SubAssign);
}

/// Returns true if the bytes of \p Object may be those of a signed number, through a union or a cast.
bool mayAliasSigned(const Expr &Object) {
  const Selection Part = selectionOf(&Object);
  if (Part.Field)
    return Part.Field->getParent()->isUnion() &&
           llvm::any_of(Part.Field->getParent()->fields(),
                        [](const FieldDecl *F) {
                          return F->getType()->isSignedIntegerType();
                        });
  const QualType To =
      Part.Pointer
          ? Part.Pointer->IgnoreParenCasts()->getType()->getPointeeType()
          : QualType();
  return !To.isNull() && To->isSignedIntegerType() && !To->isCharType();
}

/// Returns the tests that all hold if \p Whole does.
SmallVector<Test, 2> partsOf(const Test &Whole) {
  const auto *B = dyn_cast<BinaryOperator>(Whole.E);
  if (!B || B->getOpcode() != (Whole.IsNegated ? BO_LOr : BO_LAnd))
    return {Whole};
  SmallVector<Test, 2> Parts;
  for (const Expr *Each : {B->getLHS(), B->getRHS()})
    llvm::append_range(Parts,
                       partsOf(Whole.IsNegated ? negationOf(Each)
                                               : Test{Each->IgnoreParens()}));
  return Parts;
}

/// Returns true for a step such as `n /= 10`, of which any value needs few to reach 0.
bool shrinksQuickly(const Expr *Step, const ASTContext &Context) {
  const auto *B = dyn_cast_or_null<BinaryOperator>(Step);
  Expr::EvalResult By;
  if (!B || !B->getRHS()->EvaluateAsInt(By, Context))
    return false;
  return B->getOpcode() == BO_DivAssign
             ? By.Val.getInt() > 1
             : B->getOpcode() == BO_ShrAssign && By.Val.getInt() > 0 &&
                   B->getType()->isUnsignedIntegerType();
}

/// Returns true if \p Holds fails once its counter is 0, as `n`, `n != 0` and `n > 9` do.
bool failsAtZero(const Test &Holds, const ASTContext &Context) {
  const BinaryOperator *B = Holds.comparison();
  if (!B)
    return !Holds.IsNegated;
  Expr::EvalResult Bound;
  if (!Holds.side(/*Greater=*/false)->EvaluateAsInt(Bound, Context))
    return false;
  const BinaryOperatorKind Op = Holds.opcode();
  return Bound.Val.getInt() == 0
             ? Op == BO_NE || Op == BO_GT || Op == BO_LT
             : Bound.Val.getInt() > 0 && B->isRelationalOp();
}

/// Returns the statements of \p S if it is a block, and otherwise \p S.
SmallVector<const Stmt *, 8> statementsOf(const Stmt *S) {
  if (const auto *Block = dyn_cast<CompoundStmt>(S))
    return {Block->body_begin(), Block->body_end()};
  return {S};
}

bool leaves(const IfStmt &If) {
  return llvm::any_of(statementsOf(If.getThen()), [](const Stmt *Each) {
    return isa<BreakStmt, ReturnStmt, GotoStmt>(Each);
  });
}

/// Returns the conjuncts of the loop's condition, or else those that guard its exits.
SmallVector<Test, 4> testsOf(const Stmt &Loop) {
  SmallVector<Test, 4> Tests;
  for (const Expr *Each : conjunctsOf(controllingExpression(&Loop)))
    if (!isa<IntegerLiteral>(Each))
      Tests.push_back({Each});
  if (Tests.empty())
    for (const Stmt *S : statementsOf(loopBody(&Loop)))
      if (const auto *If = dyn_cast<IfStmt>(S); If && leaves(*If))
        Tests.push_back(negationOf(If->getCond()));
  return Tests;
}

/// Returns an update of the variable \p Counter that each iteration of \p Loop executes, or null.
const Expr *stepOf(const Expr *Counter, const Stmt &Loop) {
  Counter = Counter->IgnoreParenImpCasts();
  if (targetOf(Counter))
    return Counter;
  const VarDecl *V = namedVariable(Counter);
  SmallVector<const Stmt *, 8> Parts = statementsOf(loopBody(&Loop));
  if (const auto *For = dyn_cast<ForStmt>(&Loop))
    Parts.push_back(For->getInc());
  const Expr *Step = nullptr;
  for (const Stmt *Part : Parts)
    if (V && isa_and_nonnull<Expr>(Part))
      forEachIn(Part, [&](const Stmt *S) {
        if (targetOf(S) && namedVariable(targetOf(S)) == V)
          Step = cast<Expr>(S);
      });
  return Step;
}

/// Returns the variable, member or function whose value \p E is, or null. The unit
/// stands for all other memory.
const Decl *sourceOf(const Expr *E, const ASTContext &Context) {
  E = E->IgnoreParens();
  if (!isa<MemberExpr>(E) && selectionOf(E))
    return Context.getTranslationUnitDecl();
  if (const auto *Call = dyn_cast<CallExpr>(E))
    return Call->getDirectCallee() ? Call->getDirectCallee()->getDefinition()
                                   : nullptr;
  if (const auto *Member = dyn_cast<MemberExpr>(E))
    return Member->getMemberDecl();
  return namedVariable(E);
}

/// The expression `Minuend - Subtrahend - Constant`, of two variables.
struct Difference {
  explicit Difference(const Expr *E) {
    const BinaryOperator *B = nullptr;
    for (; (B = dyn_cast<BinaryOperator>(E->IgnoreParenImpCasts())) &&
           B->getOpcode() == BO_Sub;
         E = B->getLHS()) {
      const Expr *Right = B->getRHS()->IgnoreParenImpCasts();
      if (const auto *Number = dyn_cast<IntegerLiteral>(Right))
        Constant += Number->getValue().getLimitedValue(UINT32_MAX);
      else if (Subtrahend || !(Subtrahend = namedVariable(Right)))
        return;
    }
    Minuend = namedVariable(E->IgnoreParenImpCasts());
  }
  const VarDecl *Minuend =
      nullptr; ///< Null if the expression has another form.
  const VarDecl *Subtrahend = nullptr;
  uint64_t Constant = 0;
};

class BoundFinder {
public:
  BoundFinder(ArrayRef<const FunctionDecl *> Functions,
              const KnownValues *Known)
      : Context(Functions[0]->getASTContext()), Known(Known) {
    for (const FunctionDecl *F : Functions) {
      forEachIn(F->getBody(), [&](const Stmt *S) { addDefinitions(*S, *F); });
      addGotoLoops(*F);
    }
  }

  const Expr *find(const Stmt *S) {
    if (!S)
      return nullptr;
    const size_t Outer = Enclosing.size();
    const Expr *Found = nullptr;
    if (isa<WhileStmt, DoStmt, ForStmt>(S)) {
      Found = findIn(*S);
      if (!isa<DoStmt>(S))
        llvm::append_range(Enclosing, conjunctsOf(controllingExpression(S)));
    }
    if (const auto *If = dyn_cast<IfStmt>(S); If && InGotoLoop.count(If))
      Found = findOperand(*If->getCond());
    forEachChild(
        S, [&](const Stmt *Child) { return !Found && !(Found = find(Child)); });
    Enclosing.resize(Outer);
    return Found;
  }

private:
  /// Marks each `if` between a label and a jump back to it, since any may be the exit.
  void addGotoLoops(const FunctionDecl &F) {
    std::vector<const Stmt *> Tests;
    llvm::DenseMap<const LabelDecl *, size_t> Labels;
    size_t First = SIZE_MAX, End = 0;
    forEachIn(F.getBody(), [&](const Stmt *S) {
      if (const auto *Label = dyn_cast<LabelStmt>(S))
        Labels[Label->getDecl()] = Tests.size();
      if (const auto *If = dyn_cast<IfStmt>(S);
          If && (leaves(*If) || If->getElse() ||
                 containsNode<GotoStmt>(If->getThen())))
        Tests.push_back(S);
      const auto *Jump = dyn_cast<GotoStmt>(S);
      if (isa<IndirectGotoStmt>(S) ||
          (Jump && Labels.count(Jump->getLabel()))) {
        First = std::min(First, Jump ? Labels[Jump->getLabel()] : 0);
        End = Tests.size();
      }
    });
    for (size_t I = First; I < End; ++I)
      InGotoLoop.insert(Tests[I]);
  }

  /// Returns an operand of a test in \p Condition that may have wrapped, or null.
  const Expr *findOperand(const Expr &Condition) {
    const Expr *E = Condition.IgnoreParens();
    if (const auto *Not = dyn_cast<UnaryOperator>(E);
        Not && Not->getOpcode() == UO_LNot)
      return findOperand(*Not->getSubExpr());
    const auto *B = dyn_cast<BinaryOperator>(E);
    if (B && B->getOpcode() == BO_And) // A test of flags.
      return nullptr;
    if (!B || !(B->isLogicalOp() || B->isComparisonOp()))
      return mayHaveWrapped(E) ? E : nullptr;
    const Expr *Left = findOperand(*B->getLHS());
    return Left ? Left : findOperand(*B->getRHS());
  }

  /// Marks the updates in \p Loop of what it tests. Its ranking function already fails
  /// if they wrap around.
  void addSteps(const Stmt &Loop) {
    llvm::SmallPtrSet<const Decl *, 4> Tested;
    for (const Test &Each : testsOf(Loop))
      forEachIn(Each.E, [&](const Stmt *S) {
        if (isa<Expr>(S))
          Tested.insert(sourceOf(cast<Expr>(S), Context));
      });
    // `while (n--)` ends by wrapping around.
    for (const Test &Each : testsOf(Loop))
      if (const auto *U = dyn_cast<UnaryOperator>(
              (Each.comparison() ? Each.side(/*Greater=*/true) : Each.E)
                  ->IgnoreParenImpCasts());
          U && U->getOpcode() == UO_PostDec && isWide(*U) &&
          namedVariable(U->getSubExpr()))
        WrappedAfter.try_emplace(namedVariable(U->getSubExpr()),
                                 Loop.getEndLoc());
    forEachIn(&Loop, [&](const Stmt *S) {
      if (targetOf(S) && Tested.count(sourceOf(targetOf(S), Context)))
        Steps.insert(S);
    });
  }

  /// Returns true if \p E names the counter of a finished `while (n--)` that has no new value yet.
  bool isAfterCountdown(const Expr &E) const {
    const auto Found = WrappedAfter.find(namedVariable(&E));
    return Found != WrappedAfter.end() &&
           Context.getSourceManager().isBeforeInTranslationUnit(Found->second,
                                                                E.getExprLoc());
  }

  /// Records the definition by \p Call, if it copies the bytes of one number to another.
  void addCopy(const CallExpr &Call) {
    if (!Call.getDirectCallee() || Call.getNumArgs() < 2 ||
        !has(*Call.getDirectCallee(), Trait::WritesBytes))
      return;
    const Expr *To = addressedBy(*Call.getArg(0)->IgnoreParenCasts()),
               *From = addressedBy(*Call.getArg(1)->IgnoreParenCasts());
    const Decl *Target = To && From ? sourceOf(To, Context) : nullptr;
    if (Target && From->getType()->isSignedIntegerType() &&
        !From->getType()->isCharType())
      Wrapped[Target] = true;
    else if (Target)
      Definitions[Target].push_back(From);
  }

  /// Parents must be visited before their children.
  void addDefinitions(const Stmt &S, const FunctionDecl &In) {
    if (isa<WhileStmt, DoStmt, ForStmt>(S))
      addSteps(S);
    addGuards(S);
    if (const Expr *Object = addressedBy(S); Object && namedVariable(Object))
      Addressed.insert(namedVariable(Object));
    if (const Expr *Target = targetOf(&S);
        Target && sourceOf(Target, Context)) {
      if (const auto *B = dyn_cast<BinaryOperator>(&S);
          B && B->getOpcode() == BO_Assign) {
        Definitions[sourceOf(Target, Context)].push_back(B->getRHS());
        if (isAfterCountdown(*Target))
          WrappedAfter.erase(sourceOf(Target, Context));
      } else if (!Steps.count(&S)) {
        Definitions[sourceOf(Target, Context)].push_back(cast<Expr>(&S));
      }
    }
    if (const auto *Load = dyn_cast<CastExpr>(&S);
        Load && isAfterCountdown(*Load->getSubExpr()))
      ReadsWrapped.insert(Load->getSubExpr()->IgnoreParens());
    for (const VarDecl *V : variablesDeclaredBy(&S))
      if (V->hasInit())
        Definitions[V].push_back(V->getInit());
    if (const auto *List = dyn_cast<InitListExpr>(&S);
        List && List->getType()->isStructureType()) {
      unsigned Next = 0;
      for (const FieldDecl *Member :
           List->getType()->getAsRecordDecl()->fields())
        if ((Member->getIdentifier() || !Member->isBitField()) &&
            Next < List->getNumInits())
          Definitions[Member].push_back(List->getInit(Next++));
    }
    if (const auto *Return = dyn_cast<ReturnStmt>(&S);
        Return && Return->getRetValue())
      Definitions[&In].push_back(Return->getRetValue());
    const auto *Call = dyn_cast<CallExpr>(&S);
    if (Call)
      addCopy(*Call);
    if (const auto *F = cast_or_null<FunctionDecl>(
            Call ? sourceOf(Call, Context) : nullptr))
      for (const auto [Parameter, Argument] :
           llvm::zip(F->parameters(), Call->arguments()))
        Definitions[Parameter].push_back(Argument);
  }

  /// Marks the differences in \p Region that cannot be negative if \p Holds does.
  void guard(const Test &Holds, const Stmt *Region, bool &IsValid) {
    const BinaryOperator *Compared = Holds.comparison();
    const bool IsPositive =
        failsAtZero(Holds, Context) ||
        (Compared && (Holds.opcode() == BO_LT || Holds.opcode() == BO_GT));
    if (!IsPositive && !(Compared && Compared->isRelationalOp()))
      return;
    const Expr *Greater = (Compared ? Holds.side(true) : Holds.E)
                              ->IgnoreParenImpCasts(),
               *Lesser = Compared && Compared->isRelationalOp()
                             ? Holds.side(false)->IgnoreParenImpCasts()
                             : nullptr;
    const auto Changes = [&](const Stmt *S) {
      const Expr *Target = assignedOrAddressedBy(S);
      const Decl *Changed = Target ? sourceOf(Target, Context) : nullptr;
      return Changed && (Changed == sourceOf(Greater, Context) ||
                         (Lesser && Changed == sourceOf(Lesser, Context)));
    };
    // An assignment takes effect after its own operands.
    unsigned Count = 0;
    bool IsPlain = isa_and_nonnull<Expr, DeclStmt, ReturnStmt>(Region);
    forEachIn(Region, [&](const Stmt *S) { Count += Changes(S); });
    IsValid &= sourceOf(Greater, Context) && Count <= unsigned(IsPlain);
    const auto IsSame = [&](const Expr *A, const Expr *B) {
      return B && isSameExpression(*A->IgnoreParenImpCasts(), *B, Context);
    };
    if (IsValid)
      forEachIn(Region, [&](const Stmt *S) {
        if (const auto *U = dyn_cast<UnaryOperator>(S);
            U && IsPositive && IsSame(U->getSubExpr(), Greater))
          Guarded.insert(U);
        const auto *B = dyn_cast<BinaryOperator>(S);
        if (!B || plainOpcode(*B) != BO_Sub || !IsSame(B->getLHS(), Greater))
          return;
        const auto *Number =
            dyn_cast<IntegerLiteral>(B->getRHS()->IgnoreParenImpCasts());
        if (IsSame(B->getRHS(), Lesser) ||
            (IsPositive && Number && Number->getValue() == 1))
          Guarded.insert(B);
      });
    IsValid &= !Count;
  }

  /// Finds the differences that \p S guards, as in `a > b ? a - b : 0` or after `if (b > a) return;`.
  void addGuards(const Stmt &S) {
    const auto Guard = [&](const Test &Holds, ArrayRef<const Stmt *> Sequence) {
      size_t Nodes = 0;
      Sequence = Sequence.take_while([&](const Stmt *Each) {
        return !anyIn(Each,
                      [&](const Stmt *) { return ++Nodes > MaxGuardedNodes; });
      });
      for (const Test &Part : partsOf(Holds)) {
        bool IsValid = true;
        for (const Stmt *Each : Sequence)
          if (IsValid)
            guard(Part, Each, IsValid);
      }
    };
    if (const auto *Choice = dyn_cast<ConditionalOperator>(&S)) {
      Guard({Choice->getCond()->IgnoreParens()}, Choice->getTrueExpr());
      Guard(negationOf(Choice->getCond()), Choice->getFalseExpr());
    } else if (const auto *If = dyn_cast<IfStmt>(&S)) {
      Guard({If->getCond()->IgnoreParens()}, statementsOf(If->getThen()));
      if (If->getElse())
        Guard(negationOf(If->getCond()), statementsOf(If->getElse()));
    } else if (isa<WhileStmt, ForStmt>(S) && controllingExpression(&S)) {
      Guard({controllingExpression(&S)->IgnoreParens()},
            statementsOf(loopBody(&S)));
    } else if (isa<CompoundStmt>(S)) {
      const SmallVector<const Stmt *, 8> All = statementsOf(&S);
      for (size_t I = 0; I < All.size(); ++I)
        if (const auto *Exit = dyn_cast<IfStmt>(All[I]); Exit && leaves(*Exit))
          Guard(negationOf(Exit->getCond()),
                ArrayRef<const Stmt *>(All).drop_front(I + 1).take_front(
                    MaxGuarded));
    }
  }

  /// Returns a bound of \p Loop that may have wrapped, unless another one limits a counter.
  const Expr *findIn(const Stmt &Loop) {
    const Expr *Found = nullptr;
    for (const Test &Each : testsOf(Loop)) {
      const BinaryOperator *B = Each.comparison();
      if (failsAtZero(Each, Context) &&
          shrinksQuickly(stepOf(B ? Each.side(/*Greater=*/true) : Each.E, Loop),
                         Context))
        return nullptr;
      // As in `do n--; while (n);`, whose first step is not tested.
      if (const Expr *Step =
              isa<DoStmt>(Loop) && failsAtZero(Each, Context)
                  ? stepOf(B ? Each.side(/*Greater=*/true) : Each.E, Loop)
                  : nullptr;
          Step && isWide(*Step) && isDecrement(*Step) &&
          mayStartAtZero(*targetOf(Step)) && mayBeZero(targetOf(Step)) &&
          !anyIn(Each.E, [&](const Stmt *S) { return S == Step; }))
        return Step;
      if (B && B->isRelationalOp()) {
        if (mayHaveWrapped(Each.side(/*Greater=*/true)))
          Found = Each.side(/*Greater=*/true);
        else if (stepOf(B->getLHS(), Loop) || stepOf(B->getRHS(), Loop))
          return nullptr;
      } else if (B && Each.opcode() == BO_NE &&
                 (mayHaveWrapped(B->getLHS()) || mayHaveWrapped(B->getRHS()) ||
                  mayStartBeyond(*B->getLHS(), *B->getRHS(), Loop))) {
        Found = B;
      } else if (!B && stepOf(Each.E, Loop) && mayHaveWrapped(Each.E)) {
        Found = Each.E;
      }
    }
    return Found;
  }

  /// Returns true if \p Loop may step \p Counter away from \p Bound.
  bool mayStartBeyond(const Expr &Counter, const Expr &Bound,
                      const Stmt &Loop) {
    const auto *Step = dyn_cast_or_null<UnaryOperator>(stepOf(&Counter, Loop));
    Interval Limit;
    if (!Step || !isWide(*Step) || !intervalOf(&Bound, Context, Limit, Known) ||
        (Step->isDecrementOp() && Limit.High.isZero()))
      return false;
    const Decl *V = sourceOf(Step->getSubExpr(), Context);
    SmallVector<const Expr *, 2> Starts = Definitions.lookup(V);
    if (const auto *For = dyn_cast<ForStmt>(&Loop))
      if (const auto *Init = dyn_cast_or_null<BinaryOperator>(For->getInit());
          Init && Init->getOpcode() == BO_Assign &&
          sourceOf(Init->getLHS(), Context) == V)
        Starts = {Init->getRHS()};
    return Starts.empty() || llvm::any_of(Starts, [&](const Expr *Start) {
             Interval First;
             return !intervalOf(Start, Context, First, Known) ||
                    (Step->isIncrementOp() ? First.High.sgt(Limit.Low)
                                           : First.Low.slt(Limit.High));
           });
  }

  bool mayBeZero(const Expr *E) const {
    Interval Values;
    return !intervalOf(E, Context, Values, Known) || Values.Low.isNonPositive();
  }
  bool mayStartAtZero(const Expr &Counter) const {
    const SmallVector<const Expr *, 2> Starts =
        Definitions.lookup(sourceOf(&Counter, Context));
    return Starts.empty() || llvm::any_of(Starts, [&](const Expr *Start) {
             return mayBeZero(Start);
           });
  }

  bool isWide(const Expr &E) const {
    return E.getType()->isUnsignedIntegerType() &&
           Context.getIntWidth(E.getType()) >= MinBits;
  }

  bool followsFromEnclosing(const Difference &D) const {
    return D.Minuend && D.Subtrahend &&
           llvm::any_of(Enclosing, [&](const Expr *Outer) {
             const auto *B = dyn_cast<BinaryOperator>(Outer);
             if (!B || B->getOpcode() != BO_LT)
               return false;
             const Difference Bound(B->getRHS());
             return Bound.Minuend == D.Minuend && !Bound.Subtrahend &&
                    D.Constant <= Bound.Constant + 1 &&
                    namedVariable(B->getLHS()->IgnoreParenImpCasts()) ==
                        D.Subtrahend;
           });
  }

  bool mayHaveWrapped(const Expr *E) {
    E = E->IgnoreParens();
    if (ReadsWrapped.count(E->IgnoreParenImpCasts()) ||
        (targetOf(E) && isAfterCountdown(*targetOf(E))))
      return true;
    if (const auto *U = dyn_cast<UnaryOperator>(E);
        U && U->getOpcode() != UO_Deref) {
      if (!isWide(*U))
        return false;
      if (U->getOpcode() == UO_Minus || U->getOpcode() == UO_Not)
        return !U->isEvaluatable(Context);
      return mayHaveWrapped(U->getSubExpr()) ||
             (U->isDecrementOp() && !Guarded.count(U) &&
              mayBeZero(U->getSubExpr()) &&
              (!Steps.count(U) ||
               (U->isPrefix() && mayStartAtZero(*U->getSubExpr()))));
    }
    Interval Own, Left, Right;
    if (!isWide(*E) || E->isEvaluatable(Context) ||
        !intervalOf(E, Context, Own, Known) ||
        Own.High.getActiveBits() < MinBits)
      return false;
    if (const auto *Cast = dyn_cast<CastExpr>(E)) {
      const Expr *From = Cast->getSubExpr();
      return From->getType()->isSignedIntegerType()
                 ? !isDistance(*From) &&
                       intervalOf(From, Context, Left, Known) &&
                       Left.Low.isNegative()
                 : mayHaveWrapped(From);
    }
    if (const auto *B = dyn_cast<BinaryOperator>(E)) {
      if (plainOpcode(*B) == BO_Sub && !Guarded.count(B) &&
          !followsFromEnclosing(Difference(B)) &&
          intervalOf(B->getLHS(), Context, Left, Known) &&
          intervalOf(B->getRHS(), Context, Right, Known) &&
          Left.Low.slt(Right.High))
        return true;
      const BinaryOperatorKind Op = plainOpcode(*B);
      const bool UsesLeft = Op != BO_Assign && Op != BO_Comma,
                 UsesRight = Op != BO_Div && Op != BO_Shr && Op != BO_Sub;
      return (UsesLeft && mayHaveWrapped(B->getLHS())) ||
             (UsesRight && mayHaveWrapped(B->getRHS()));
    }
    if (const auto *Choice = dyn_cast<ConditionalOperator>(E))
      return mayHaveWrapped(Choice->getTrueExpr()) ||
             mayHaveWrapped(Choice->getFalseExpr());
    if (mayAliasSigned(*E))
      return true;
    const Decl *V = sourceOf(E, Context);
    if (const auto [Old, IsNew] = Wrapped.try_emplace(V, false); !V || !IsNew)
      return Old->second;
    SmallVector<const Expr *, 2> Values = Definitions.lookup(V);
    if (Addressed.count(V))
      llvm::append_range(Values,
                         Definitions.lookup(Context.getTranslationUnitDecl()));
    const bool Has = llvm::any_of(
        Values, [&](const Expr *Value) { return mayHaveWrapped(Value); });
    return Wrapped[V] = Has;
  }

  /// Returns true if \p E is the difference of a pointer and one that is not after it.
  bool isDistance(const Expr &E) const {
    const auto *B = dyn_cast<BinaryOperator>(E.IgnoreParens());
    if (!B || B->getOpcode() != BO_Sub ||
        !B->getRHS()->getType()->isPointerType())
      return false;
    const Decl *From = sourceOf(B->getRHS()->IgnoreParenImpCasts(), Context),
               *To = sourceOf(B->getLHS()->IgnoreParenImpCasts(), Context);
    // As in `end = strchr(start, ',')` and `end++`.
    const auto Advances = [&](const Expr *Value) {
      const auto Subtracts = [](const Stmt *S) {
        const auto *U = dyn_cast<UnaryOperator>(S);
        const auto *Each = dyn_cast<BinaryOperator>(S);
        return (U && U->isDecrementOp()) ||
               (Each && plainOpcode(*Each) == BO_Sub);
      };
      return !anyIn(Value, Subtracts) && anyIn(Value, [&](const Stmt *S) {
        const Decl *Source =
            isa<Expr>(S) ? sourceOf(cast<Expr>(S), Context) : nullptr;
        return Source && (Source == From || Source == To);
      });
    };
    const SmallVector<const Expr *, 2> Ends = Definitions.lookup(To),
                                       Starts = Definitions.lookup(From);
    // As for the parameters of `f(text, text + n)`.
    const auto IsRange = [&](const auto &Pair) {
      const auto *Sum =
          dyn_cast<BinaryOperator>(std::get<1>(Pair)->IgnoreParenImpCasts());
      return Sum && Sum->getOpcode() == BO_Add &&
             isSameExpression(*Sum->getLHS()->IgnoreParenImpCasts(),
                              *std::get<0>(Pair)->IgnoreParenImpCasts(),
                              Context);
    };
    // As in `end = start; start++`.
    const bool Overtakes =
        llvm::any_of(Starts, [](const Expr *Value) { return targetOf(Value); });
    return Guarded.count(B) ||
           (!Ends.empty() && !Overtakes &&
            (llvm::all_of(Ends, Advances) ||
             (Ends.size() == Starts.size() &&
              llvm::all_of(llvm::zip(Starts, Ends), IsRange))));
  }

  const ASTContext &Context;
  const KnownValues *Known;
  llvm::DenseMap<const Decl *, SmallVector<const Expr *, 2>> Definitions;
  llvm::DenseMap<const Decl *, bool> Wrapped;
  llvm::DenseSet<const Stmt *> Steps, InGotoLoop, Guarded, ReadsWrapped;
  /// The counters of `while (n--)`, with the end of that loop.
  llvm::DenseMap<const Decl *, SourceLocation> WrappedAfter;
  llvm::DenseSet<const Decl *> Addressed;
  SmallVector<const Expr *, 8> Enclosing; ///< The tests of the enclosing loops.
};

} // namespace

const Expr *findWrappingBound(ArrayRef<const FunctionDecl *> Functions,
                              const KnownValues *Known) {
  if (Functions.empty())
    return nullptr;
  BoundFinder Finder(Functions, Known);
  for (const FunctionDecl *F : Functions)
    if (const Expr *Found = Finder.find(F->getBody()))
      return Found;
  return nullptr;
}

} // namespace transver
