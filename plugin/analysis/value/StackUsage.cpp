//===- StackUsage.cpp - Bounds on the size of the stack -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/StackUsage.h"
#include "analysis/effects/CallGraph.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {
namespace {

class FrameEstimator {
public:
  FrameEstimator(const FunctionDecl &F, const KnownValues *Known)
      : Context(F.getASTContext()), Known(Known) {
    // The return address, the saved registers, and the area for register
    // arguments of a variadic function.
    Size.Lower = Context.getTypeSizeInChars(Context.VoidPtrTy).getQuantity();
    Size.Upper = F.isVariadic() ? 320 : 64;
    HasLoop = anyIn(F.getBody(), [](const Stmt *S) {
      return isa<WhileStmt, DoStmt, ForStmt, LabelStmt>(S);
    });
    for (const ParmVarDecl *P : F.parameters())
      add(sizeOf(P->getType()) + Slot, P->getLocation());
    forEachIn(F.getBody(), [&](const Stmt *S) { visit(*S); });
  }

  FrameSize Size;

private:
  static constexpr uint64_t Slot = 8, Unknown = uint64_t(1) << 48;

  uint64_t upperBound(const Expr *E) const {
    Interval Range;
    return E && intervalOf(E, Context, Range, Known) &&
                   Range.Low.isNonNegative()
               ? Range.High.getLimitedValue(Unknown)
               : Unknown;
  }

  uint64_t sizeOf(QualType T) const {
    if (const auto *Array = Context.getAsVariableArrayType(T))
      return std::min(
          Unknown, llvm::SaturatingMultiply(upperBound(Array->getSizeExpr()),
                                            sizeOf(Array->getElementType())));
    return T->isIncompleteType() ? 0
                                 : Context.getTypeSizeInChars(T).getQuantity();
  }

  void add(uint64_t Bytes, SourceLocation At) {
    if (Bytes >= Unknown)
      Size.Unbounded = At;
    else
      Size.Upper += llvm::alignTo(Bytes, Slot);
  }

  /// A loose bound on a dynamic size would raise alarms that no run confirms.
  void addDynamic(uint64_t Bytes, SourceLocation At) {
    add(Bytes > 1 << 20 ? Unknown : Bytes + 8 * Slot, At);
  }

  void declare(const VarDecl &V) {
    // A length of 0 is undefined behavior.
    if (const auto *Array = Context.getAsVariableArrayType(V.getType()))
      if (Interval Length;
          !intervalOf(Array->getSizeExpr(), Context, Length, Known) ||
          !Length.Low.isStrictlyPositive())
        Size.Unbounded = V.getLocation();
    if (V.getType()->isVariableArrayType())
      return addDynamic(sizeOf(V.getType()), V.getLocation());
    const uint64_t Bytes = sizeOf(V.getType()),
                   Alignment = Context.getDeclAlign(&V).getQuantity();
    Size.Lower += V.isUsed() ? Bytes : 0;
    add(Bytes + (Alignment > Slot ? 2 * Alignment : 0), V.getLocation());
  }

  void call(const CallExpr &Call) {
    add(Slot * Call.getNumArgs(), Call.getExprLoc());
    const FunctionDecl *F = Call.getDirectCallee();
    if (F && has(*F, Trait::OnStack) && Call.getNumArgs())
      addDynamic(HasLoop ? Unknown : upperBound(Call.getArg(0)),
                 Call.getExprLoc());
    else if (F &&
             (has(*F, Trait::SetsStackSize) || has(*F, Trait::RecursesOnInput)))
      Size.Unbounded = Call.getExprLoc();
  }

  void visit(const Stmt &S) {
    for (const VarDecl *V : variablesDeclaredBy(&S))
      if (V->hasLocalStorage())
        declare(*V);
    if (const auto *Call = dyn_cast<CallExpr>(&S))
      call(*Call);
    const auto *E = dyn_cast<Expr>(&S);
    if (!E || isa<InitListExpr, ImplicitValueInitExpr, ParenExpr>(E))
      return;
    // A struct may be copied to a temporary and again to the argument area.
    if (E->getType()->isRecordType() && !E->isLValue())
      add(2 * sizeOf(E->getType()), E->getExprLoc());
    else if (isa<CompoundLiteralExpr, CallExpr, BinaryOperator,
                 AbstractConditionalOperator, StmtExpr, AtomicExpr>(E))
      add(sizeOf(E->getType()), E->getExprLoc());
    else if (isa<VAArgExpr>(E))
      add(8 * Slot, E->getExprLoc());
  }

  const ASTContext &Context;
  const KnownValues *Known;
  bool HasLoop = false;
};

} // namespace

FrameSize estimateFrame(const FunctionDecl &F, const KnownValues *Known) {
  return isModelCode(F) ? FrameSize() : FrameEstimator(F, Known).Size;
}

std::optional<uint64_t> estimateStack(UnitCFAs &Unit,
                                      const KnownValues *Known) {
  const CallGraph &Graph = CallGraph::get(Unit);
  // A handler or callback may run on top of the deepest call of main.
  std::vector<CallGraph::Node> Roots = {Graph.externalNode()};
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (const FunctionDecl *F = Unit.Functions[I].Decl;
        F->isMain() || F->hasAttr<ConstructorAttr>() ||
        F->hasAttr<DestructorAttr>())
      Roots.push_back(I);
  const llvm::BitVector Reachable = Graph.reachableFrom(Roots);
  std::vector<CallGraph::Node> BottomUp;
  for (unsigned N : Reachable.set_bits())
    BottomUp.push_back(N);
  llvm::sort(BottomUp, [&](unsigned A, unsigned B) {
    return Graph.componentOf(A) < Graph.componentOf(B);
  });
  std::vector<uint64_t> Depth(Graph.numComponents());
  for (CallGraph::Node N : BottomUp) {
    const FrameSize Frame = Graph.isFunction(N)
                                ? estimateFrame(*Unit.Functions[N].Decl, Known)
                                : FrameSize();
    if (Frame.Unbounded.isValid() || (Frame.Upper && Graph.isRecursive(N)))
      return std::nullopt;
    uint64_t &Own = Depth[Graph.componentOf(N)];
    for (CallGraph::Node Callee : Graph.callees(N))
      Own = std::max(Own, Depth[Graph.componentOf(Callee)]);
    Own += Frame.Upper;
  }
  uint64_t Total = 0;
  for (CallGraph::Node Root : Roots)
    Total += Depth[Graph.componentOf(Root)];
  return Total;
}

} // namespace transver
