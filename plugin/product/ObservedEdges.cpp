//===- ObservedEdges.cpp - The program as CPAchecker's automata see it ----===//
// SPDX-License-Identifier: Apache-2.0

#include "product/ObservedEdges.h"
#include "automaton/CParser.h"
#include "product/Access.h"
#include "product/Nodes.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "support/options/Options.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/StringMap.h"

using namespace clang;

namespace transver {
namespace {

/// If \p Op has the form `x = f()`, which is a single edge in CPAchecker,
/// returns the call. Otherwise returns null.
const CallExpr *assignedCall(const Operation &Op) {
  if (Op.K == Operation::Kind::Declare)
    return Op.Var->getInit()
               ? dyn_cast<CallExpr>(Op.Var->getInit()->IgnoreParenImpCasts())
               : nullptr;
  const auto *B = Op.K == Operation::Kind::Evaluate
                      ? dyn_cast<BinaryOperator>(Op.Node)
                      : nullptr;
  if (!B || B->getOpcode() != BO_Assign)
    return nullptr;
  // CPAchecker drops the cast in `p = (int *)malloc(n)`, but not in a
  // declaration.
  const auto *Cast = dyn_cast<CStyleCastExpr>(B->getRHS()->IgnoreImpCasts());
  if (Cast && Cast->getType()->isPointerType() &&
      Cast->getSubExpr()->getType()->isVoidPointerType())
    return dyn_cast<CallExpr>(Cast->getSubExpr());
  return dyn_cast<CallExpr>(B->getRHS()->IgnoreParenImpCasts());
}

bool isCall(const Operation &Op) {
  return Op.K == Operation::Kind::Call || Op.K == Operation::Kind::Return;
}

bool isDefined(const CallExpr *Call) {
  return Call && Call->getDirectCallee() && Call->getDirectCallee()->hasBody();
}

bool isOpenOperand(const CExpr &P) {
  return P.K == CExpr::Kind::Any || P.K == CExpr::Kind::Capture;
}

/// True if P is a call pattern, as opposed to READ(...), CAST(...) and the
/// like.
bool isCallPattern(const CExpr &P) {
  return P.K == CExpr::Kind::Call && !isAccessPattern(P) &&
         conversionPattern(P) == ConversionPattern::None;
}

/// Returns false if \p P is a call pattern whose number of arguments differs
/// from that of \p Call. Only the pattern `f($?)` matches any number.
bool hasArityOf(const CExpr &P, const CallExpr &Call) {
  return P.K != CExpr::Kind::Call ||
         P.Operands.size() == Call.getNumArgs() + 1 ||
         (P.Operands.size() == 2 && P.Operands[1]->K == CExpr::Kind::Any);
}

/// Strips implicit arithmetic conversions from the captures.
void unconvert(Bindings &Bound, const ASTContext &Context) {
  for (Binding &B : Bound)
    while (const auto *Cast = dyn_cast_or_null<ImplicitCastExpr>(B.E)) {
      const Expr *From = Cast->getSubExpr();
      // Keep the promotion of bit-fields and enumerations, whose own type may
      // have no name.
      const bool IsPromoted =
          (From->getSourceBitField() || From->getType()->isEnumeralType()) &&
          Context.getTypeSize(Cast->getType()) >=
              Context.getTypeSize(From->getType());
      if (B.IsConversion || IsPromoted || !From->isPRValue() ||
          !Cast->getType()->isArithmeticType())
        break;
      B.E = From;
    }
}

llvm::StringMap<CallPatterns> callPatternsOf(const Automaton &A) {
  llvm::StringMap<CallPatterns> All;
  const auto Add = [&](const Trigger &T) {
    const CExpr *E = T.Pattern.Expr.get();
    if (!E || T.Pattern.K != CPattern::Kind::Expression)
      return;
    const bool IsAssigned = isAssignmentPattern(*E);
    if (const StringRef Name =
            calleeName(IsAssigned ? E->Operands[1].get() : E);
        !Name.empty())
      (IsAssigned ? All[Name].Assigned : All[Name].Alone) = true;
  };
  for (const State &S : A.States)
    for (const Transition &T : S.Transitions)
      forEachNode(*T.When, Add);
  return All;
}

} // namespace

ObservedEdges::ObservedEdges(const Automaton &A, const FunctionDecl &F,
                             ASTContext &Context)
    : Parents(F.getBody()), Context(Context), Patterns(callPatternsOf(A)) {}

bool ObservedEdges::isCallOf(const CExpr &P, const Operation &Op) const {
  const auto &Call = *cast<CallExpr>(Op.Node);
  return isBeforeCall(Op) == (Op.K == Operation::Kind::Call) &&
         hasArityOf(P, Call) &&
         (isDropped(Call) || !Patterns.lookup(P.Operands[0]->Text).Assigned);
}

bool isAssignmentPattern(const CExpr &P) {
  return P.K == CExpr::Kind::Binary && isAssignmentOperator(P.Text);
}

bool callsDefined(const Operation &Op) {
  return isCall(Op) && isDefined(cast<CallExpr>(Op.Node));
}

bool ObservedEdges::isDropped(const Expr &E) const {
  for (const Stmt *S = &E;;) {
    if (const auto *Value = dyn_cast<Expr>(S);
        Value && Value->getType()->isVoidType())
      return true;
    const Stmt *Parent = Parents.getParent(S);
    if (!Parent)
      // A node without a parent is the function body, or an array bound of a
      // parameter, whose value is used.
      return !isa<Expr>(S);
    if (const auto *B = dyn_cast<BinaryOperator>(Parent)) {
      if (!B->isCommaOp() || S == B->getLHS())
        return B->isCommaOp();
    } else if (const auto *C = dyn_cast<ConditionalOperator>(Parent)) {
      if (S == C->getCond())
        return false;
    } else if (const auto *Block = dyn_cast<CompoundStmt>(Parent)) {
      if (S != Block->body_back())
        return true;
    } else if (const auto *Cast = dyn_cast<CStyleCastExpr>(Parent)) {
      return Cast->getType()->isVoidType();
    } else if (const auto *U = dyn_cast<UnaryOperator>(Parent)) {
      if (U->getOpcode() != UO_Extension)
        return false;
    } else if (isa<IfStmt, WhileStmt, DoStmt, ForStmt, SwitchStmt>(Parent)) {
      return !isa<Expr>(S) || !Parents.isConsumedExpr(cast<Expr>(S));
    } else if (!isa<ParenExpr, ImplicitCastExpr, FullExpr, StmtExpr, LabelStmt,
                    SwitchCase, AttributedStmt>(Parent)) {
      return isa<CapturedStmt>(Parent);
    }
    S = Parent;
  }
}

std::optional<Operation>
ObservedEdges::assignmentOf(const CallExpr &Call) const {
  Operation Op;
  Op.Node = Parents.getParent(&Call);
  while (Op.Node && isa<ParenExpr, CastExpr, FullExpr>(Op.Node))
    Op.Node = Parents.getParent(Op.Node);
  if (const auto *Declaration = dyn_cast_or_null<DeclStmt>(Op.Node)) {
    Op.K = Operation::Kind::Declare;
    for (const Decl *D : Declaration->decls())
      if (Op.Var = dyn_cast<VarDecl>(D); Op.Var && assignedCall(Op) == &Call)
        return Op;
    return std::nullopt;
  }
  Op.K = Operation::Kind::Evaluate;
  if (Op.Node && assignedCall(Op) == &Call)
    return Op;
  return std::nullopt;
}

bool ObservedEdges::isBeforeCall(const Operation &Op) const {
  const auto *Call = cast<CallExpr>(Op.Node);
  return Call->getDirectCallee() && !isDefined(Call) && isDropped(*Call);
}

bool ObservedEdges::has(const Operation &Op) const {
  switch (Op.K) {
  case Operation::Kind::Assume:
  case Operation::Kind::Declare:
  case Operation::Kind::FunctionEntry:
  case Operation::Kind::FunctionReturn:
    return true;
  case Operation::Kind::Evaluate:
    return !isa<Expr>(Op.Node) || targetOf(Op.Node) ||
           isDropped(*cast<Expr>(Op.Node));
  case Operation::Kind::Call:
    return isBeforeCall(Op);
  case Operation::Kind::Return:
    return !isBeforeCall(Op) && !assignmentOf(*cast<CallExpr>(Op.Node));
  default:
    return false;
  }
}

std::optional<Edge> ObservedEdges::writtenAt(const Edge &E) const {
  if (!callsDefined(E.Op))
    return isDefined(assignedCall(E.Op)) ? std::optional<Edge>() : E;
  if (E.Op.K == Operation::Kind::Return)
    return std::nullopt;
  Edge Whole = E;
  Whole.Op = assignmentOf(*cast<CallExpr>(E.Op.Node)).value_or(E.Op);
  return Whole;
}

/// Matches `x += 2` against `x = x + 2`; either form may be the pattern.
bool ObservedEdges::matchUpdate(const CExpr &P, const Expr &E,
                                Bindings &Bound) const {
  auto Matches = [&](const CExpr &Part, const Expr *Operand) {
    return matchBound(Part, Operand, Context, Bound);
  };
  Bound = {Binding{&E}};
  const Expr *Written = nullptr, *Left = nullptr, *Right = nullptr;
  StringRef Operator;
  if (const auto *U = dyn_cast<UnaryOperator>(&E);
      U && U->isIncrementDecrementOp()) {
    Written = Left = U->getSubExpr();
    Operator = U->isIncrementOp() ? "+" : "-";
    Right = IntegerLiteral::Create(
        Context, llvm::APInt(Context.getIntWidth(Context.IntTy), 1),
        Context.IntTy, SourceLocation());
  } else if (const auto *C = dyn_cast<CompoundAssignOperator>(&E)) {
    Written = Left = C->getLHS();
    Operator = C->getOpcodeStr().drop_back();
    Right = C->getRHS();
  } else if (const auto *B = dyn_cast<BinaryOperator>(&E);
             B && B->getOpcode() == BO_Assign && P.Text != "=") {
    const auto *Sum =
        dyn_cast<BinaryOperator>(B->getRHS()->IgnoreParenImpCasts());
    if (!Sum || Sum->isAssignmentOp())
      return false;
    Written = B->getLHS();
    Left = Sum->getLHS();
    Operator = Sum->getOpcodeStr();
    Right = Sum->getRHS();
  }
  if (!Written || !Matches(*P.Operands[0], Written))
    return false;
  const CExpr &Value = *P.Operands[1];
  if (P.Text != "=")
    return StringRef(P.Text).drop_back() == Operator &&
           Matches(*P.Operands[0], Left) && Matches(Value, Right);
  // The right-hand side `x + 2` has no AST node, so match it against x, which
  // holds that value after the assignment.
  if (isOpenOperand(Value))
    return Matches(Value, Written);
  return Value.K == CExpr::Kind::Binary && Value.Text == Operator &&
         Matches(*Value.Operands[0], Left) &&
         Matches(*Value.Operands[1], Right);
}

bool ObservedEdges::matchAssignment(const CExpr &P, const Operation &Op,
                                    Bindings &Bound, CallGuard *Guard) const {
  const CExpr &Left = *P.Operands[0], &Right = *P.Operands[1];
  const bool IsPlain = P.Text == "=";
  if (Op.K == Operation::Kind::Return) {
    const auto *Call = cast<CallExpr>(Op.Node);
    return IsPlain && isOpenOperand(Left) && hasArityOf(Right, *Call) &&
           matchExpr(Right, Call, Context, Bound, Guard) && !isDropped(*Call) &&
           !assignmentOf(*Call) && matchBound(Left, Call, Context, Bound);
  }
  const CallExpr *Call = assignedCall(Op);
  if (Call && !(IsPlain && hasArityOf(Right, *Call)))
    return false;
  if (Op.K == Operation::Kind::Declare)
    return Call && matchExpr(Right, Call, Context, Bound, Guard) &&
           bindVariable(Left, Op.Var, Bound);
  const auto *E =
      Op.K == Operation::Kind::Evaluate ? dyn_cast<Expr>(Op.Node) : nullptr;
  if (!E)
    return false;
  if (Call && Right.K == CExpr::Kind::Call) {
    if (!matchExpr(Right, Call, Context, Bound, Guard))
      return false;
    Bound[0].E = E;
    return matchBound(Left, cast<BinaryOperator>(E)->getLHS(), Context, Bound);
  }
  return matchExpr(P, E, Context, Bound, nullptr) || matchUpdate(P, *E, Bound);
}

bool ObservedEdges::match(const CPattern &P, const Operation &Op,
                          Bindings &Bound, CallGuard *Guard) const {
  const CExpr *X = P.K == CPattern::Kind::Expression ? P.Expr.get() : nullptr;
  bool Matches;
  if (X && isAssignmentPattern(*X))
    Matches = matchAssignment(*X, Op, Bound, Guard);
  else
    Matches = matchPattern(P, Op, Context, Bound, Guard) &&
              (!X || !isCallPattern(*X) || isCallOf(*X, Op));
  if (Matches)
    unconvert(Bound, Context);
  return Matches;
}

void warnOfUnseenCalls(const Automaton &A, ASTContext &Context) {
  llvm::StringMap<CallPatterns> Seen = callPatternsOf(A);
  for (const FunctionDecl *Caller : definedFunctions(Context)) {
    if (isModelCode(*Caller) ||
        Context.getSourceManager().isInSystemHeader(Caller->getLocation()))
      continue;
    std::optional<ObservedEdges> Edges; // Built on demand.
    forEachVisited(Caller->getBody(), [&](const Stmt *S) {
      const FunctionDecl *F = directCalleeOf(S);
      auto Found =
          F && F->getIdentifier() ? Seen.find(F->getName()) : Seen.end();
      if (Found == Seen.end() || Found->second.Alone)
        return;
      if (!Edges)
        Edges.emplace(A, *Caller, Context);
      const auto &Call = *cast<CallExpr>(S);
      if (!Edges->isDropped(Call))
        return;
      diagnose(Context.getDiagnostics(), DiagnosticsEngine::Warning,
               Call.getExprLoc(),
               "automaton '%0' does not match calls of '%1' whose result is "
               "unused; match them with {%1($?)}")
          << A.Name << F->getName();
      Seen.erase(Found); // Warn once per function.
    });
  }
}

} // namespace transver
