//===- UnitScan.cpp - Unit-wide facts about globals and functions ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/UnitScan.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/MemoryFacts.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {

bool isComplexPart(const UnaryOperator &E) {
  return E.getOpcode() == UO_Real || E.getOpcode() == UO_Imag;
}

/// Adds the symbol that D refers to through an alias or an asm label.
static void addAliasedSymbols(const Decl &D, llvm::StringSet<> &Aliased) {
  if (isAlias(D)) {
    Aliased.insert(definingSymbolOf(D));
    Aliased.insert(cast<NamedDecl>(D).getName());
  }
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
  return true;
}

/// Returns true if \p T is a function, or leads to one through pointers, elements and members.
static bool leadsToFunction(QualType T,
                            llvm::SmallPtrSetImpl<const Decl *> &Seen) {
  while (T->isPointerType() || T->isArrayType())
    T = QualType(T->getPointeeOrArrayElementType(), 0);
  const RecordDecl *Record = T->getAsRecordDecl();
  return T->isFunctionType() ||
         (Record && Seen.insert(Record).second &&
          llvm::any_of(Record->fields(), [&](const FieldDecl *Field) {
            return leadsToFunction(Field->getType(), Seen);
          }));
}

void UnitScan::passToLibrary(const Expr &Argument) {
  const Expr *Value = Argument.IgnoreParenCasts();
  const auto *Name = dyn_cast<DeclRefExpr>(Value);
  llvm::SmallPtrSet<const Decl *, 8> Seen;
  if (const auto *F = Name ? dyn_cast<FunctionDecl>(Name->getDecl()) : nullptr)
    LibraryCallbacks.insert(F->getCanonicalDecl());
  else if (!isa<IntegerLiteral>(Value))
    HasUnknownCallbacks |= leadsToFunction(Argument.getType(), Seen) ||
                           leadsToFunction(Value->getType(), Seen);
}

bool UnitScan::VisitCallExpr(CallExpr *E) {
  if (const Expr *Object = addressedBy(*E))
    write(namedVariable(Object));
  if (const FunctionDecl *F = E->getDirectCallee()) {
    if (!hasOwnBody(*F) && !isInModel())
      for (const Expr *Argument : E->arguments())
        passToLibrary(*Argument);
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
  if (const FunctionDecl *Cleanup = cleanupOf(*V))
    EscapedFunctions.insert(Cleanup->getCanonicalDecl());
  if (V->hasGlobalStorage() && V->isFileVarDecl() &&
      V->isThisDeclarationADefinition() != VarDecl::DeclarationOnly)
    Defined.push_back(V);
  return true;
}

bool UnitScan::VisitBinaryOperator(BinaryOperator *E) {
  if (E->isAssignmentOp())
    write(namedVariable(E->getLHS()));
  // A recursive call would change optarg, but not the caller's letter.
  if (E->getOpcode() == BO_Assign &&
      isCallOf(E->getRHS()->IgnoreParenImpCasts(), Trait::ParsesOption) &&
      Caller && !Graph.isRecursive(Graph.nodeOf(*Caller)))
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

/// Returns true if the function pointer \p E may not have the parameters of the function that it points to.
static bool mayHaveOtherType(const Expr &E) {
  const auto *Cast = dyn_cast<CastExpr>(&E);
  if (Cast && (Cast->getCastKind() == CK_BitCast ||
               Cast->getCastKind() == CK_IntegralToPointer))
    return !isa<IntegerLiteral>(E.IgnoreParenCasts());
  return isInUnion(&E) ||
         E.getType()->getPointeeType()->isFunctionNoProtoType();
}

bool UnitScan::VisitStmt(Stmt *S) {
  Addresses.visit(*S);
  // A converted function pointer may reach the library unnoticed.
  if (const auto *C = dyn_cast<CastExpr>(S);
      C && !isInModel() &&
      (C->getCastKind() == CK_BitCast ||
       C->getCastKind() == CK_PointerToIntegral))
    HasUnknownCallbacks |= C->getSubExpr()->getType()->isFunctionPointerType();
  // The call graph omits calls with the wrong number of arguments.
  if (const auto *E = dyn_cast<Expr>(S);
      E && E->getType()->isFunctionPointerType() &&
      !Named.count(E->IgnoreParenImpCasts()) && !isInModel())
    HasUnknownCallbacks |= mayHaveOtherType(*E);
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
    Getopt.Calls +=
        has(*F, Trait::ParsesOption) || has(*F, Trait::ReturnsNextOption);
    if (!Named.count(E))
      EscapedFunctions.insert(F->getCanonicalDecl());
    HasUnknownCallbacks |= !Named.count(E) && !hasOwnBody(*F) && !isInModel();
    const FunctionDecl *Body = nullptr;
    CallsOutside |= F->hasBody(Body)
                        ? isGeneratedStub(*Body)
                        : F->getIdentifier() && !F->getBuiltinID() &&
                              !isKnown(F->getName()) &&
                              !has(*F, Trait::Aborts) &&
                              !has(*F, Trait::HandlesSignals) &&
                              !has(*F, Trait::RegistersExitHandler) &&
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
  return Letter && !isa<ParmVarDecl>(Letter) && !Letter->getAnyInitializer() &&
                 !WrittenAgain.count(Letter)
             ? Last
             : nullptr;
}

bool UnitScan::isInModel() const {
  return Caller && isModelCode(*Caller->getDefinition());
}

void UnitScan::write(const VarDecl *V) {
  if (!Written.insert(V).second)
    WrittenAgain.insert(V);
  if (V && V->hasGlobalStorage())
    Writers[V].insert(Caller);
  if (!V || isInModel())
    return;
  Getopt.WritesOptarg |= isOptarg(*V);
  Getopt.WritesOptind |= isOptind(*V);
}

} // namespace transver
