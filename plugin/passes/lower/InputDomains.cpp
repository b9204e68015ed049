//===- InputDomains.cpp - Finite domains for inputs -----------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Finds inputs for which a few values represent all others, so that testing can
// be exhaustive (equivalence partitioning).
//
// A *test* compares a value with a constant or uses it as a condition. The
// constants in the tests of a local variable split its type into intervals. One
// value represents an interval if the function has no other use of the variable,
// or if the statements after the input end the function before any such use:
//
//   int key = __VERIFIER_nondet_int();    // 0, 1, 2, 3, 4 and 5
//   if (key < 1 || key > 4)
//     return;
//   press(key);
//
// The call becomes `(__transver_domain = TABLE, CALL)`, where TABLE lists the
// number of values and then the values. runtime/explore/states.c reads it. The
// tables may be incomplete for a program that uses longjmp().
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Locals.h"
#include "passes/lower/Pass.h"
#include "support/Inputs.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include <optional>
#include <set>

using namespace clang;

namespace transver {
namespace {

/// Skips parentheses, loads, and the conversions that preserve every value.
const Expr *skipWidening(const Expr *E, const ASTContext &Context) {
  while (const auto *Cast = dyn_cast<CastExpr>(E = E->IgnoreParens())) {
    const QualType From = Cast->getSubExpr()->getType(), To = Cast->getType();
    if (Cast->getCastKind() != CK_LValueToRValue &&
        !(Cast->getCastKind() == CK_IntegralCast &&
          Context.getIntWidth(To) > Context.getIntWidth(From) &&
          (To->isSignedIntegerType() || From->isUnsignedIntegerType())))
      break;
    E = Cast->getSubExpr();
  }
  return E;
}

/// The condition `Operand Op Constant`.
struct ConstantTest {
  const Expr *Operand;
  BinaryOperatorKind Op = BO_NE;
  int64_t Constant = 0;

  /// Any \p Condition that is no comparison with a constant is its own operand.
  ConstantTest(const Expr *Condition, const ASTContext &Context)
      : Operand(skipWidening(Condition, Context)) {
    const auto *B = dyn_cast<BinaryOperator>(Operand);
    if (!B || !B->isComparisonOp())
      return;
    for (const bool IsLeft : {false, true})
      if (const auto Value = (IsLeft ? B->getLHS() : B->getRHS())
                                 ->getIntegerConstantExpr(Context);
          Value &&
          (Value->isSigned() ? Value->isSignedIntN(40) : Value->isIntN(40))) {
        Operand = skipWidening(IsLeft ? B->getRHS() : B->getLHS(), Context);
        Op = IsLeft ? BinaryOperator::reverseComparisonOp(B->getOpcode())
                    : B->getOpcode();
        Constant = Value->getExtValue();
        return;
      }
  }

  bool holds(int64_t Value) const {
    if (Value == Constant)
      return Op == BO_EQ || Op == BO_LE || Op == BO_GE;
    return Op == BO_NE || (Value < Constant ? Op == BO_LT || Op == BO_LE
                                            : Op == BO_GT || Op == BO_GE);
  }
};

/// Evaluates guards, given the value of one variable.
struct GuardEvaluator {
  const ASTContext &Context;
  const VarDecl *Variable;
  int64_t Value;

  /// Whether \p S has no local jump and leaves the variable unchanged.
  bool supports(const Stmt *S) const {
    return !writes(S, Variable) && !anyIn(S, [](const Stmt *Each) {
      return isa<GotoStmt, IndirectGotoStmt, BreakStmt, ContinueStmt, AsmStmt>(
          Each);
    });
  }

  /// Whether \p Condition certainly has the truth value \p Outcome.
  bool yields(const Expr *Condition, bool Outcome) const {
    const ConstantTest Test(Condition, Context);
    if (namedVariable(Test.Operand) == Variable)
      return Test.holds(Value) == Outcome;
    Condition = Condition->IgnoreParens();
    if (const auto *U = dyn_cast<UnaryOperator>(Condition))
      return U->getOpcode() == UO_LNot && yields(U->getSubExpr(), !Outcome);
    const auto *B = dyn_cast<BinaryOperator>(Condition);
    if (!B || !B->isLogicalOp())
      return false;
    const bool Left = yields(B->getLHS(), Outcome),
               Right = yields(B->getRHS(), Outcome);
    return (B->getOpcode() == BO_LAnd) == Outcome ? Left && Right
                                                  : Left || Right;
  }

  /// Whether the supported statement \p S certainly returns or exits.
  bool leaves(const Stmt *S, bool EntersCalls = true) const {
    if (const auto *If = dyn_cast<IfStmt>(S))
      return yields(If->getCond(), true) && leaves(If->getThen(), EntersCalls);
    if (const auto *Block = dyn_cast<CompoundStmt>(S))
      return llvm::any_of(Block->body(), [&](const Stmt *Each) {
        return leaves(Each, EntersCalls);
      });
    const auto *Call = dyn_cast<CallExpr>(S);
    const FunctionDecl *F = Call ? Call->getDirectCallee() : nullptr;
    if (!F)
      return isa<ReturnStmt>(S);
    const bool GetsZero =
        Call->getNumArgs() == 1 && yields(Call->getArg(0), false);
    if (!F->isDefined(F))
      return !F->hasAttr<AsmLabelAttr>() &&
             (has(*F, Trait::RaisesAbort) || has(*F, Trait::Exits) ||
              (F->getName() == "__VERIFIER_assume" && GetsZero));
    if (!EntersCalls || !GetsZero || !F->getBody() || F->getNumParams() != 1)
      return false;
    const GuardEvaluator Callee{Context, F->getParamDecl(0), 0};
    return Callee.supports(F->getBody()) &&
           !containsNode<ReturnStmt>(F->getBody()) &&
           llvm::none_of(F->decls(), mayHideExpression) &&
           Locals(*F).AddressTaken.empty() &&
           Callee.leaves(F->getBody(), /*EntersCalls=*/false);
  }
};

/// Computes the domains of the inputs of one function.
class InputPartitioner : public Visitor {
public:
  InputPartitioner(const LoweredUnit &Unit, const FunctionDecl &F)
      : Unit(Unit) {
    TraverseStmt(F.getBody());
  }

  /// Returns the representative values of \p Input, or none if they are many.
  std::vector<int64_t> domainOf(const CallExpr &Input) const;

private:
  struct VariableUses {
    std::set<int64_t> Constants; ///< The constants of its tests.
    std::set<TokenIndex> Others; ///< The reads that are not tests.
    bool Escapes = false;
  };
  struct Store {
    const VarDecl *Variable = nullptr;
    const Stmt *Statement = nullptr;
    ArrayRef<Stmt *> Following;
  };

  bool VisitStmt(Stmt *S) override;
  bool VisitCompoundStmt(CompoundStmt *Block) override;
  bool VisitDeclRefExpr(DeclRefExpr *E) override;
  bool isOnlyTested(const Store &To, const VariableUses &Of,
                    int64_t Value) const;

  const LoweredUnit &Unit;
  // The traversal classifies each operand before it visits it.
  llvm::DenseMap<const Expr *, int64_t> Tested;
  llvm::DenseSet<const Expr *> Read, Overwritten;
  llvm::DenseSet<const Stmt *> BlocksWithValue;
  llvm::DenseMap<const VarDecl *, VariableUses> Uses;
  llvm::DenseMap<const Expr *, Store> Stores; ///< By the stored value.
};

bool InputPartitioner::VisitStmt(Stmt *S) {
  const auto AddTest = [&](const Expr *Condition) {
    const ConstantTest Test(Condition, Unit.Context);
    Tested[Test.Operand] = Test.Constant;
  };
  const auto *B = dyn_cast<BinaryOperator>(S);
  const auto *U = dyn_cast<UnaryOperator>(S);
  if (const Expr *Condition = controllingExpression(S)) {
    AddTest(Condition);
  } else if (B && B->isLogicalOp()) {
    AddTest(B->getLHS());
    AddTest(B->getRHS());
  } else if (B && B->isComparisonOp()) {
    AddTest(B);
  } else if (U && U->getOpcode() == UO_LNot) {
    AddTest(U->getSubExpr());
  } else if (const Expr *Target = targetOf(S)) {
    (B && B->getOpcode() == BO_Assign ? Overwritten : Read)
        .insert(Target->IgnoreParens());
  } else if (const Expr *Operand = operandOf(S, CK_LValueToRValue)) {
    Read.insert(Operand->IgnoreParens());
  } else if (const auto *E = dyn_cast<StmtExpr>(S)) {
    BlocksWithValue.insert(E->getSubStmt());
  }
  return true;
}

bool InputPartitioner::VisitCompoundStmt(CompoundStmt *Block) {
  ArrayRef<Stmt *> Rest(Block->body_begin(), Block->body_end());
  while (!Rest.empty() && !BlocksWithValue.count(Block)) {
    const Stmt *S = Rest.front();
    Rest = Rest.drop_front();
    const auto AddStore = [&](const VarDecl *V, const Expr *Value) {
      if (V && Value && V->hasLocalStorage() && !V->hasAttrs())
        Stores[skipWidening(Value, Unit.Context)] = {V, S, Rest};
    };
    if (const auto *B = dyn_cast<BinaryOperator>(S);
        B && B->getOpcode() == BO_Assign)
      AddStore(namedVariable(B->getLHS()), B->getRHS());
    else
      for (const VarDecl *V : variablesDeclaredBy(S))
        if (GuardEvaluator{Unit.Context, V, 0}.supports(S))
          AddStore(V, V->getInit());
  }
  return true;
}

bool InputPartitioner::VisitDeclRefExpr(DeclRefExpr *E) {
  const VarDecl *V = namedVariable(E);
  if (!V || Overwritten.count(E))
    return true;
  VariableUses &Of = Uses[V];
  Of.Escapes |= !Read.count(E) || Unit.rangeOf(*E).empty();
  if (Tested.count(E))
    Of.Constants.insert(Tested.lookup(E));
  else
    Of.Others.insert(Unit.rangeOf(*E).Begin);
  return true;
}

/// Whether only tests can read \p Value after it is stored.
bool InputPartitioner::isOnlyTested(const Store &To, const VariableUses &Of,
                                    int64_t Value) const {
  if (Of.Others.empty())
    return true;
  const auto NextUse = Of.Others.lower_bound(Unit.rangeOf(*To.Statement).Begin);
  const GuardEvaluator Guard{Unit.Context, To.Variable, Value};
  constexpr size_t MaxDistance = 32;
  for (const Stmt *S : To.Following.take_front(MaxDistance)) {
    const TokenRange Range = Unit.rangeOf(*S);
    if (Range.empty() || (NextUse != Of.Others.end() && *NextUse < Range.End) ||
        !Guard.supports(S))
      return false;
    if (Guard.leaves(S))
      return true;
  }
  return false;
}

std::vector<int64_t> InputPartitioner::domainOf(const CallExpr &Input) const {
  constexpr int64_t MaxValues = 255;
  const Store To = Stores.lookup(&Input);
  VariableUses Of = Uses.lookup(To.Variable);
  if (Tested.count(&Input))
    Of.Constants = {Tested.lookup(&Input)};
  else if (!To.Variable || Of.Escapes)
    return {};
  const int64_t Count = int64_t(1) << Unit.Context.getIntWidth(Input.getType());
  int64_t Begin = Input.getType()->isSignedIntegerType() ? -Count / 2 : 0;
  std::set<int64_t> Ends = {Begin + Count};
  for (const int64_t Constant : Of.Constants)
    for (const int64_t End : {Constant, Constant + 1})
      if (Begin < End && End < Begin + Count)
        Ends.insert(End);
  std::vector<int64_t> Values;
  for (const int64_t End : Ends) {
    if (isOnlyTested(To, Of, Begin))
      Values.push_back(std::clamp<int64_t>(0, Begin, End - 1));
    else if (End - Begin + int64_t(Values.size()) > MaxValues)
      return {};
    else
      while (Begin < End)
        Values.push_back(Begin++);
    Begin = End;
  }
  return Values;
}

/// Whether \p Call is an input of 2 to 32 bits with its conventional type.
bool isPartitionable(const CallExpr &Call, const ASTContext &Context) {
  const FunctionDecl *F = Call.getDirectCallee();
  StringRef Name = F ? F->getName() : "";
  const QualType T = Call.getType();
  return Name.consume_front("__VERIFIER_nondet_") && !F->isDefined() &&
         !F->hasAttr<AsmLabelAttr>() && !Call.getNumArgs() &&
         T->isIntegerType() && !T->isBooleanType() && Name == inputName(T) &&
         Context.getIntWidth(T) <= 32;
}

} // namespace

void annotateInputDomains(LoweredUnit &Unit) {
  for (const FunctionDecl *F : definedFunctions(Unit.Context)) {
    std::optional<InputPartitioner> Inputs;
    forEachIn(F->getBody(), [&](const Stmt *S) {
      const auto *Call = dyn_cast<CallExpr>(S);
      if (!Call || !isPartitionable(*Call, Unit.Context))
        return;
      if (!Inputs)
        Inputs.emplace(Unit, *F);
      const std::vector<int64_t> Values = Inputs->domainOf(*Call);
      const TokenRange Range = Unit.rangeOf(*Call);
      if (Values.empty() || Range.empty())
        return;
      if (Unit.Prologue.empty())
        Unit.Prologue.push_back(
            c::statements("const long long *$0;", InputDomain));
      const std::string Table = Unit.Fresh.fresh("values");
      Codes Items = {Values.size()};
      for (const int64_t Value : Values)
        Items.push_back(c::paste({Value, "LL"}));
      Unit.Prologue.push_back(c::statements(
          "static const long long $0[] = {$1};", Table, c::list(Items)));
      Unit.Edits.replace(Range, c::quote("($0 = $1, $2)", InputDomain, Table,
                                         c::tokens(Range)));
    });
  }
}

} // namespace transver
