//===- UnitScan.cpp - Unit-wide facts about globals and functions ---------===//

#include "analysis/value/UnitScan.h"
#include "Compat.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/Memory.h"
#include "support/Children.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

bool isComplexPart(const UnaryOperator &E) {
  return E.getOpcode() == UO_Real || E.getOpcode() == UO_Imag;
}
bool isBuiltinAddressOf(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  return F && F->getIdentifier() && F->getName() == "__builtin_addressof";
}

/// Adds the symbol that D refers to through an alias or an asm label.
static void addAliasedSymbols(const Decl &D, llvm::StringSet<> &Aliased) {
  if (const auto *A = D.getAttr<AliasAttr>())
    Aliased.insert(A->getAliasee());
  if (const auto *A = D.getAttr<AsmLabelAttr>())
    Aliased.insert(A->getLabel());
}

UnitScan::UnitScan(UnitCFAs &Unit) : Graph(CallGraph::get(Unit)) {
  TraverseDecl(Unit.Context.getTranslationUnitDecl());
  for (unsigned I = 0; I < Graph.numFunctions(); ++I)
    for (CallGraph::Node From : Graph.callers(I))
      if (Graph.isFunction(From))
        DirectCallers[Unit.Functions[I].Decl->getCanonicalDecl()].push_back(
            Unit.Functions[From].Decl->getCanonicalDecl());
}

bool UnitScan::TraverseFunctionDecl(FunctionDecl *F) {
  if (!F->doesThisDeclarationHaveABody())
    return Visitor::TraverseFunctionDecl(F);
  Caller = F->getCanonicalDecl();
  Definitions.push_back(F);
  Visitor::TraverseFunctionDecl(F);
  Caller = nullptr;
  return true;
}

bool UnitScan::VisitFunctionDecl(FunctionDecl *F) {
  addAliasedSymbols(*F, Aliased);
  if (const auto *A = F->getAttr<IFuncAttr>())
    Aliased.insert(A->getResolver());
  return true;
}

bool UnitScan::VisitCallExpr(CallExpr *E) {
  if (isBuiltinAddressOf(*E) && E->getNumArgs())
    write(namedVariable(E->getArg(0)->IgnoreParenImpCasts()));
  if (const FunctionDecl *F = E->getDirectCallee()) {
    Getopt.Calls +=
        isCallOf(E, Trait::ParsesOption) ||
        (F->getIdentifier() && compat::startsWith(F->getName(), "getopt_long"));
    Named.insert(E->getCallee()->IgnoreParenImpCasts());
    if (has(*F, Trait::CallsComparator) && E->getNumArgs() && !hasOwnBody(*F))
      if (const auto *By = dyn_cast<DeclRefExpr>(
              E->getArg(E->getNumArgs() - 1)->IgnoreParenCasts()))
        if (const auto *Order = dyn_cast<FunctionDecl>(By->getDecl())) {
          Named.insert(By);
          Comparators.insert(Order->getCanonicalDecl());
        }
  }
  return true;
}

bool UnitScan::VisitVarDecl(VarDecl *V) {
  addAliasedSymbols(*V, Aliased);
  if (const auto *A = V->getAttr<CleanupAttr>())
    EscapedFunctions.insert(A->getFunctionDecl()->getCanonicalDecl());
  if (V->hasGlobalStorage() && V->isFileVarDecl() &&
      V->isThisDeclarationADefinition() != VarDecl::DeclarationOnly)
    Defined.push_back(V);
  return true;
}

bool UnitScan::VisitBinaryOperator(BinaryOperator *E) {
  if (E->isAssignmentOp())
    write(namedVariable(E->getLHS()));
  if (E->getOpcode() == BO_Assign &&
      isCallOf(E->getRHS()->IgnoreParenImpCasts(), Trait::ParsesOption))
    Getopt.Last = E;
  return true;
}

bool UnitScan::VisitUnaryOperator(UnaryOperator *E) {
  if (E->isIncrementDecrementOp() || E->getOpcode() == UO_AddrOf ||
      isComplexPart(*E))
    write(namedVariable(E->getSubExpr()));
  if (isComplexPart(*E))
    Addressed.insert(namedVariable(E->getSubExpr()));
  return true;
}

bool UnitScan::VisitStmt(Stmt *S) {
  Addresses.visit(*S);
  return true;
}

bool UnitScan::VisitAsmStmt(AsmStmt *) { return HasAssembly = true; }

bool UnitScan::VisitImplicitCastExpr(ImplicitCastExpr *E) {
  if (E->getCastKind() == CK_LValueToRValue)
    --Uses[elementOf(E->getSubExpr())];
  return true;
}

bool UnitScan::VisitUnaryExprOrTypeTraitExpr(UnaryExprOrTypeTraitExpr *E) {
  if (!E->isArgumentType()) {
    const Expr *Operand = E->getArgumentExpr();
    const VarDecl *V = elementOf(Operand);
    --Uses[V ? V : namedVariable(Operand)];
  }
  return true;
}

bool UnitScan::VisitDeclRefExpr(DeclRefExpr *E) {
  ++Uses[namedVariable(E)];
  if (const auto *F = dyn_cast<FunctionDecl>(E->getDecl())) {
    if (!Named.count(E))
      EscapedFunctions.insert(F->getCanonicalDecl());
    const FunctionDecl *Body = nullptr;
    CallsOutside |= F->hasBody(Body)
                        ? isGeneratedStub(*Body)
                        : F->getIdentifier() && !F->getBuiltinID() &&
                              !isKnown(F->getName()) &&
                              !has(*F, Trait::Aborts) &&
                              !compat::startsWith(F->getName(), "__");
  }
  return true;
}

llvm::DenseSet<const FunctionDecl *>
UnitScan::mayWrite(const VarDecl *V) const {
  std::vector<CallGraph::Node> Nodes;
  for (const FunctionDecl *F : Writers.lookup(V))
    if (F) // F is null for `&V` in a file-scope initializer.
      Nodes.push_back(Graph.nodeOf(*F));
  return Graph.declarationsIn(Graph.reaching(Nodes));
}

const BinaryOperator *
GetoptUses::only(const llvm::DenseSet<const VarDecl *> &WrittenAgain) const {
  if (!Last || Calls != 1 || WritesOptarg ||
      cast<CallExpr>(Last->getRHS()->IgnoreParenImpCasts())->getNumArgs() != 3)
    return nullptr;
  const VarDecl *Letter = namedVariable(Last->getLHS());
  return Letter && !Letter->getInit() && !WrittenAgain.count(Letter) ? Last
                                                                     : nullptr;
}

void UnitScan::write(const VarDecl *V) {
  if (!Written.insert(V).second)
    WrittenAgain.insert(V);
  if (V && V->hasGlobalStorage())
    Writers[V].insert(Caller);
  if (!V || (Caller && isModelCode(*Caller->getDefinition())))
    return;
  Getopt.WritesOptarg |= isOptarg(*V);
  Getopt.WritesOptind |= isOptind(*V);
}

} // namespace transver
