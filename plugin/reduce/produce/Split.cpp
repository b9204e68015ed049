//===- Split.cpp - Splitting a program into parts -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/produce/Split.h"
#include "product/LoopOutcome.h"
#include "reduce/condition/Steps.h"
#include "reduce/produce/Reachability.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/options/Options.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {
namespace {

/// A heuristic, flow-insensitive taint analysis of the program's inputs.
class InputFlow {
public:
  explicit InputFlow(UnitCFAs &Unit) {
    for (const UnitCFAs::Function &F : Unit.Functions)
      if (F.Decl->isMain())
        Reached.insert(F.Decl->param_begin(), F.Decl->param_end());
    for (size_t Before = ~size_t(0); Before != Reached.size();) {
      Before = Reached.size();
      for (unsigned I = 0; I < Unit.Functions.size(); ++I)
        for (const Edge &E : Unit.get(I).Edges)
          pass(E.Op, *Unit.Functions[I].Decl);
    }
  }

  bool reaches(const Stmt *S) const {
    if (!S || isa<UnaryExprOrTypeTraitExpr>(S))
      return false;
    if (const auto *Call = dyn_cast<CallExpr>(S)) {
      const FunctionDecl *F = Call->getDirectCallee();
      return !F || !F->isDefined() || Reached.count(F->getDefinition());
    }
    if (const auto *E = dyn_cast<Expr>(S);
        E && E->isLValue() && Reached.count(holderOf(E)))
      return true;
    return llvm::any_of(S->children(),
                        [&](const Stmt *Child) { return reaches(Child); });
  }

private:
  /// Returns the variable that contains the lvalue \p E, or null if \p E is
  /// accessed through a pointer. The analysis treats all such memory as one
  /// object.
  static const Decl *holderOf(const Expr *E) {
    const auto *Name =
        dyn_cast<DeclRefExpr>(rootOf(E->IgnoreParenCasts()).Object);
    return Name ? Name->getDecl()->getCanonicalDecl() : nullptr;
  }

  void call(const CallExpr &Call) {
    const FunctionDecl *F = Call.getDirectCallee();
    F = F ? F->getDefinition() : nullptr;
    for (unsigned I = 0; I < Call.getNumArgs(); ++I) {
      const Expr *Given = Call.getArg(I)->IgnoreParenCasts();
      if (const Expr *Object = operandOf(Given, UO_AddrOf))
        Given = Object;
      if (F && I < F->getNumParams() && reaches(Given))
        Reached.insert(F->getParamDecl(I));
      if (!F && Call.getArg(I)->getType()->isPointerType() &&
          !isa<clang::StringLiteral, PredefinedExpr>(Given))
        Reached.insert(holderOf(Given));
    }
  }

  void pass(const Operation &Op, const FunctionDecl &In) {
    const auto *B = dyn_cast_or_null<BinaryOperator>(Op.Node);
    if (Op.K == Operation::Kind::Call)
      call(*cast<CallExpr>(Op.Node));
    else if (Op.K == Operation::Kind::FunctionReturn && reaches(Op.Node))
      Reached.insert(&In);
    else if (Op.Var && reaches(Op.Var->getInit()))
      Reached.insert(Op.Var);
    else if (B && B->isAssignmentOp() && reaches(B->getRHS()))
      Reached.insert(holderOf(B->getLHS()));
  }

  llvm::DenseSet<const Decl *> Reached;
};

/// A branch at which the program can be split, represented by the automaton
/// triggers for those of its outcomes that lead to further branches.
using Choice = std::vector<std::string>;

bool isLoopCondition(const Edge &E) {
  return E.Statement && isa<WhileStmt, DoStmt, ForStmt>(E.Statement) &&
         loopOutcome(E) != LoopOutcome::Undecided;
}

std::vector<Choice> choicesOf(UnitCFAs &Unit, ProgramSteps &Steps) {
  const auto IsBranch = [&](unsigned I, EdgeId Id) {
    const EdgeSteps &In = Steps.getSteps(Unit.get(I))[Id];
    return !In.Steps.empty() && In.Steps.front().IsBranch;
  };
  const auto Never = [](unsigned, EdgeId) { return false; };
  const OpenEdgeReachability Branches(Unit, IsBranch, Never);
  const InputFlow Input(Unit);
  std::vector<Choice> Choices, OfLoops;
  for (unsigned I = 0; I < Unit.Functions.size(); ++I) {
    const CFA &C = Unit.get(I);
    for (const Location &L : C.Locations) {
      if (L.Out.empty() || !IsBranch(I, L.Out[0]))
        continue;
      const Edge &First = C.Edges[L.Out[0]];
      const auto *Switch = dyn_cast<SwitchStmt>(First.Op.Node);
      if (!Input.reaches(Switch ? Switch->getCond() : First.Op.Node))
        continue;
      Choice Outcomes;
      for (EdgeId Id : L.Out)
        if (std::string Name = triggerOf(Steps.getSteps(C)[Id]);
            !Name.empty() && Branches.reachesFrom(I, C.Edges[Id].To))
          Outcomes.push_back(std::move(Name));
      // Loop conditions split the executions unevenly, since few executions
      // leave a loop immediately. Use loop conditions only if no other branch
      // is suitable.
      if (Outcomes.size() > 1)
        (llvm::any_of(L.Out,
                      [&](EdgeId Id) { return isLoopCondition(C.Edges[Id]); })
             ? OfLoops
             : Choices)
            .push_back(std::move(Outcomes));
    }
  }
  return Choices.empty() ? OfLoops : Choices;
}

/// A half-open range of indices of the subprograms to be generated.
using Share = std::pair<unsigned, unsigned>;

/// Divides the range of subprograms \p All among the \p Count outcomes of a
/// branch, and returns the subrange for outcome \p I. The subrange is never
/// empty.
Share shareOf(Share All, uint64_t I, uint64_t Count) {
  const uint64_t Size = All.second - All.first;
  const unsigned First = All.first + I * Size / Count;
  return {First,
          std::max<unsigned>(All.first + (I + 1) * Size / Count, First + 1)};
}

std::string stateOf(Share S) {
  return "Parts" + std::to_string(S.first) + "To" +
         std::to_string(S.second - 1);
}

} // namespace

std::string conditionOfPart(unsigned Part, unsigned Parts, ASTContext &Context,
                            const TokenBuffer &Tokens) {
  UnitCFAs Unit(Context);
  Ranges RangeOf(Tokens);
  ProgramSteps Steps(Unit, Tokens, RangeOf, /*For=*/nullptr);
  std::string Reason = explainUnknownOrder(Unit);
  const std::vector<Choice> Choices =
      Reason.empty() ? choicesOf(Unit, Steps) : std::vector<Choice>();
  if (Choices.empty() && Parts > 1)
    diagnose(Context.getDiagnostics(), DiagnosticsEngine::Warning, {},
             "cannot split the program, so each part is the whole program: %0")
        << (Reason.empty()
                ? "no branch depends on the input and has two outcomes "
                  "that lead to further branches"
                : Reason);
  std::string Text;
  llvm::raw_string_ostream OS(Text);
  llvm::SetVector<Share> States;
  States.insert({1, Parts + 1});
  OS << "CONDITION AUTOMATON OtherParts\nINITIAL STATE " << stateOf(States[0])
     << ";\n";
  bool Cuts = false;
  for (size_t S = 0; S < States.size(); ++S) {
    const Share Left = States[S];
    OS << "STATE USEFIRST " << stateOf(Left) << " :\n";
    if (Left.second - Left.first == 1)
      continue;
    for (const Choice &Outcomes : Choices)
      for (size_t I = 0; I < Outcomes.size(); ++I) {
        const Share Kept = shareOf(Left, I, Outcomes.size());
        const bool IsOurs = Kept.first <= Part && Part < Kept.second;
        if (IsOurs)
          States.insert(Kept);
        Cuts |= !IsOurs;
        OS << "  " << Outcomes[I] << " -> GOTO "
           << (IsOurs ? stateOf(Kept) : "Others") << ";\n";
      }
    OS << "  TRUE -> GOTO " << stateOf(Left) << ";\n";
  }
  OS << (Cuts ? "ACCEPTING STATE Others :\n" : "") << "END AUTOMATON\n";
  return OS.str();
}

} // namespace transver
