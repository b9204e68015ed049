//===- Streams.cpp - Ruling out uses of closed streams --------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Using a closed stream is a use after free. Detecting it requires a check in
// every stdio model, which is expensive. Most programs keep each stream in one
// local variable that is dead after fclose(). A syntactic escape check and a
// search of the CFA recognize this pattern, so that the checks can be omitted.
//
//===----------------------------------------------------------------------===//

#include "cfa/CFA.h"
#include "passes/link/ModelMacros.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"

using namespace clang;

namespace transver {
namespace {

class StreamReader : public Visitor {
public:
  StreamReader(ASTContext &Context, QualType Stream)
      : Context(Context), Stream(Stream) {}

  bool TraverseFunctionDecl(FunctionDecl *F) override {
    Function = F;
    return Visitor::TraverseFunctionDecl(F);
  }
  /// Gives up if an expression of type `FILE *` occurs in a context that was
  /// not marked as safe when its parent was visited.
  bool VisitStmt(Stmt *S) override {
    if (const auto *Choice = dyn_cast<ConditionalOperator>(S))
      allow(Choice->getCond());
    // Other statements do not store the values of their operands.
    if (!isa<Expr, ReturnStmt, DeclStmt>(S))
      for (const Stmt *Child : S->children())
        if (const auto *E = dyn_cast_or_null<Expr>(Child))
          allow(E);
    if (const auto *E = dyn_cast<Expr>(S);
        E && isStream(E) && !isa<CastExpr, ParenExpr, CallExpr>(E) &&
        !Allowed.count(E))
      IsSafe = false;
    return IsSafe;
  }
  bool VisitCastExpr(CastExpr *E) override {
    // A stream that is cast to another type can no longer be tracked.
    IsSafe &= !isStream(E->getSubExpr()) || isStream(E) ||
              E->getCastKind() == CK_PointerToBoolean ||
              E->getCastKind() == CK_ToVoid;
    return IsSafe;
  }
  bool VisitVarDecl(VarDecl *V) override {
    if (isStream(V->getType()) && V->getInit())
      allowNew(V->getInit(), V);
    return true;
  }
  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->getOpcode() == UO_LNot)
      allow(E->getSubExpr());
    return true;
  }
  bool VisitBinaryOperator(BinaryOperator *E) override {
    if (E->isComparisonOp() || E->isLogicalOp()) {
      allow(E->getLHS());
      allow(E->getRHS());
    } else if (E->getOpcode() == BO_Assign && isStream(E)) {
      allow(E->getLHS());
      const VarDecl *V = variable(E->getLHS());
      // Reassigning a standard stream would create an alias.
      IsSafe &= !V || !isStandard(*V);
      allowNew(E->getRHS(), V);
    }
    return true;
  }
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F || !F->getIdentifier())
      return true;
    Callees.insert(Call->getCallee()->IgnoreParenImpCasts());
    for (unsigned I = 0; I < std::min(Call->getNumArgs(), F->getNumParams());
         ++I)
      allow(Call->getArg(I));
    if (has(*F, Trait::ClosesStream) && Call->getNumArgs() == 1)
      Closes.emplace_back(Function, Call);
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    IsSafe &= !F || !(has(*F, Trait::ClosesOtherStreams) ||
                      (has(*F, Trait::ClosesStream) && !Callees.count(E)));
    return IsSafe;
  }

  bool provesNoUseAfterClose() {
    return IsSafe && llvm::all_of(Closes, [&](const auto &Each) {
             return closesDeadVariable(*Each.first, *Each.second);
           });
  }

private:
  bool isStream(QualType T) const {
    return Context.hasSameUnqualifiedType(T, Stream);
  }
  bool isStream(const Expr *E) const { return isStream(E->getType()); }
  void allow(const Expr *E) {
    E = E->IgnoreParenImpCasts();
    // Struct members and array elements may have aliases, so they are not
    // allowed.
    const auto *B = dyn_cast<BinaryOperator>(E);
    if (isa<DeclRefExpr, ConditionalOperator>(E) ||
        (B && B->getOpcode() == BO_Assign))
      Allowed.insert(E);
    if (const auto *Choice = dyn_cast<ConditionalOperator>(E)) {
      allow(Choice->getTrueExpr());
      allow(Choice->getFalseExpr());
    }
  }
  /// Requires the value \p E that is assigned to \p V to be null, the result of
  /// a call, or a standard stream.
  void allowNew(const Expr *E, const VarDecl *V) {
    E = E->IgnoreParenCasts();
    if (const auto *Choice = dyn_cast<ConditionalOperator>(E)) {
      Allowed.insert(E);
      allowNew(Choice->getTrueExpr(), V);
      allowNew(Choice->getFalseExpr(), V);
    } else if (const VarDecl *Standard = variable(E);
               Standard && V && isStandard(*Standard)) {
      Allowed.insert(E);
      Standards.emplace_back(V, Standard);
    } else {
      IsSafe &= isa<CallExpr>(E) || E->isNullPointerConstant(
                                        Context, Expr::NPC_NeverValueDependent);
    }
  }
  static bool isStandard(const VarDecl &V) {
    return V.hasExternalFormalLinkage() && V.getIdentifier() &&
           llvm::StringSwitch<bool>(V.getName())
               .Cases("stdin", "stdout", "stderr", true)
               .Default(false);
  }

  static const VarDecl *variable(const Expr *E) {
    return declOf<VarDecl>(E->IgnoreParenImpCasts());
  }
  static bool mentions(const Stmt *S, const VarDecl *V, const Stmt *Without) {
    if (!S || S == Without)
      return false;
    if (const auto *Name = dyn_cast<DeclRefExpr>(S))
      return Name->getDecl() == V;
    return llvm::any_of(S->children(), [&](const Stmt *Child) {
      return mentions(Child, V, Without);
    });
  }
  /// Returns the value that \p E assigns to \p V, or null.
  static const Expr *getAssignedValue(const Edge &E, const VarDecl *V) {
    if (E.Op.K == Operation::Kind::Declare)
      return E.Op.Var == V ? V->getInit() : nullptr;
    const auto *B = dyn_cast_or_null<BinaryOperator>(E.Op.Node);
    return B && E.Op.K == Operation::Kind::Evaluate &&
                   B->getOpcode() == BO_Assign && variable(B->getLHS()) == V
               ? B->getRHS()
               : nullptr;
  }
  /// Whether \p E is a branch on which \p V differs from \p Standard, as in `if
  /// (in != stdin)`.
  static bool excludes(const Edge &E, const VarDecl *V,
                       const VarDecl *Standard) {
    const auto *Condition = dyn_cast_or_null<Expr>(E.Op.Node);
    const auto *B = E.Op.K == Operation::Kind::Assume && Condition
                        ? dyn_cast<BinaryOperator>(Condition->IgnoreParens())
                        : nullptr;
    if (!B || !B->isEqualityOp() || E.Op.Truth != (B->getOpcode() == BO_NE))
      return false;
    const VarDecl *L = variable(B->getLHS()), *R = variable(B->getRHS());
    return (L == V && R == Standard) || (L == Standard && R == V);
  }
  using EdgeTest = llvm::function_ref<bool(const Edge &)>;
  /// Whether a path leads from an edge that \p Starts it to one that \p IsGoal,
  /// without an edge that \p Ends it.
  static bool hasPath(const CFA &C, EdgeTest Starts, EdgeTest Ends,
                      EdgeTest IsGoal) {
    llvm::SetVector<LocationId> Reached;
    for (const Edge &E : C.Edges)
      if (Starts(E))
        Reached.insert(E.To);
    for (size_t I = 0; I < Reached.size(); ++I)
      for (EdgeId Id : C.Locations[Reached[I]].Out)
        if (const Edge &E = C.Edges[Id]; !Ends(E)) {
          if (IsGoal(E))
            return true;
          Reached.insert(E.To);
        }
    return false;
  }

  /// Whether \p Close closes a local variable that is dead afterwards.
  bool closesDeadVariable(const FunctionDecl &F, const CallExpr &Close) const {
    const VarDecl *V = variable(Close.getArg(0));
    if (!V || !V->hasLocalStorage() || isa<ParmVarDecl>(V) ||
        !isStream(V->getType()))
      return false;
    const std::unique_ptr<CFA> C = CFA::build(F, Context);
    const auto IsClose = [&](const Edge &E) {
      return E.Op.K == Operation::Kind::Call && E.Op.Node == &Close;
    };
    // V must not hold a standard stream when it is closed.
    for (const auto &Pair : Standards) {
      const auto Assigns = [&](const Edge &E) {
        return mentions(getAssignedValue(E, V), Pair.second, nullptr);
      };
      const auto Excludes = [&](const Edge &E) {
        return getAssignedValue(E, V) || excludes(E, V, Pair.second);
      };
      if (Pair.first == V && hasPath(*C, Assigns, Excludes, IsClose))
        return false;
    }
    const auto Overwrites = [&](const Edge &E) {
      const auto *B = dyn_cast_or_null<BinaryOperator>(E.Op.Node);
      return (E.Op.K == Operation::Kind::Declare && E.Op.Var == V) ||
             (B && B->getOpcode() == BO_Assign && variable(B->getLHS()) == V &&
              !mentions(B->getRHS(), V, &Close));
    };
    return !hasPath(*C, IsClose, Overwrites, [&](const Edge &E) {
      return IsClose(E) ||
             (E.Op.K != Operation::Kind::Declare &&
              !(E.Op.K == Operation::Kind::Assume && !isa<Expr>(E.Op.Node)) &&
              mentions(E.Op.Node, V, &Close));
    });
  }

  ASTContext &Context;
  const QualType Stream;
  const FunctionDecl *Function = nullptr;
  bool IsSafe = true;
  llvm::DenseSet<const Expr *> Allowed, Callees;
  /// Pairs of a variable and a standard stream that may be assigned to it.
  std::vector<std::pair<const VarDecl *, const VarDecl *>> Standards;
  std::vector<std::pair<const FunctionDecl *, const CallExpr *>> Closes;
};

} // namespace

bool provesNoUseAfterClose(ASTContext &Context) {
  // Take the stream type from the declarations of fclose and pclose, which must
  // agree.
  QualType Stream;
  bool IsOne = true;
  forEachVisited(Context.getTranslationUnitDecl(), [&](const Stmt *S) {
    const auto *F = declOf<FunctionDecl>(S);
    if (!F || !has(*F, Trait::ClosesStream))
      return;
    const QualType T =
        F->getNumParams() == 1 ? F->getParamDecl(0)->getType() : QualType();
    IsOne &= !T.isNull() && T->isPointerType() &&
             T->getPointeeType()->isRecordType() &&
             (Stream.isNull() || Context.hasSameUnqualifiedType(T, Stream));
    Stream = T;
  });
  if (!IsOne || Stream.isNull())
    return IsOne;
  StreamReader Reader(Context, Stream);
  Reader.TraverseDecl(Context.getTranslationUnitDecl());
  return Reader.provesNoUseAfterClose();
}

} // namespace transver
