//===- FunctionInfo.cpp - Static facts about one function -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/domain/FunctionInfo.h"
#include "support/ModelCode.h"
#include "support/ast/Children.h"
#include <numeric>

using namespace clang;

namespace transver::shape {

static std::unique_ptr<CFA> automatonOf(const FunctionDecl &F,
                                        ASTContext &Context) {
  CFADetail Wanted;
  Wanted.Loads = true;
  // Keep blank edges, since a jump may be the only edge at which a scope ends.
  Wanted.Joins = false;
  return CFA::build(F, Context, Wanted);
}

static bool isLiteral(const Expr *E) {
  E = E->IgnoreParenCasts();
  if (const Expr *Operand = operandOf(E, UO_Minus))
    E = Operand;
  const auto *Name = dyn_cast<DeclRefExpr>(E);
  return isa<IntegerLiteral>(E) ||
         (Name && isa<EnumConstantDecl>(Name->getDecl()));
}

/// Returns the declaration that E names, or null if E is not a name.
static const Decl *named(const Expr *E) {
  const auto *Name = dyn_cast<DeclRefExpr>(stripParens(E));
  return Name ? Name->getDecl() : nullptr;
}

ValueUses::ValueUses(const CFA &C) : Parents(C.Function->getBody()) {
  for (const Edge &E : C.Edges)
    if (E.Op.K == Operation::Kind::Evaluate ||
        E.Op.K == Operation::Kind::Load || E.Op.K == Operation::Kind::Call)
      Computed.insert(E.Op.Node);
}

bool ValueUses::isUsed(const Expr *E) const {
  const Stmt *Parent = Parents.getParent(E);
  if (const auto *Block = dyn_cast_or_null<CompoundStmt>(Parent)) {
    const auto *Whole = dyn_cast_or_null<StmtExpr>(Parents.getParent(Block));
    return Whole && Block->body_back() == E && isUsed(Whole);
  }
  const auto *Around = dyn_cast_or_null<Expr>(Parent);
  if (!Around)
    return Parents.isConsumedExpr(E);
  const auto *Cast = dyn_cast<CastExpr>(Around);
  const auto *B = dyn_cast<BinaryOperator>(Around);
  if ((Cast && Cast->getCastKind() == CK_ToVoid) ||
      (B && B->isCommaOp() && B->getLHS() == E))
    return false;
  if (const auto *Choice = dyn_cast<ConditionalOperator>(Around))
    return !Choice->getType()->isVoidType() || Choice->getCond() == E;
  return hasEdge(Around) || isUsed(Around);
}

bool ValueUses::decidesValue(const Expr *E) const {
  const Stmt *Parent = Parents.getParent(E);
  for (; Parent && isa<Expr>(Parent); Parent = Parents.getParent(Parent))
    if (Computed.count(Parent))
      return true;
  return false;
}

/// Returns the worklist priority of each location of \p C, as described at
/// FunctionInfo::Order.
static std::vector<unsigned>
orderOf(const CFA &C, const std::map<LocationId, FunctionInfo::Loop> &Loops) {
  const size_t Count = C.Locations.size();
  std::vector<unsigned> Finished(Count, 0);
  std::vector<bool> IsSeen(Count);
  unsigned Next = Count;
  std::vector<std::pair<LocationId, unsigned>> Stack = {{C.Entry, 0}};
  while (!Stack.empty()) {
    const auto [L, Done] = Stack.back();
    IsSeen[L] = true;
    ++Stack.back().second;
    const auto &Out = C.Locations[L].Out;
    if (Done == Out.size()) {
      Finished[L] = --Next;
      Stack.pop_back();
    } else if (const LocationId To = C.Edges[Out[Done]].To; !IsSeen[To]) {
      Stack.emplace_back(To, 0);
    }
  }
  // Sort the locations by the reverse postorder numbers of their enclosing loop
  // heads, and then by their own numbers.
  std::vector<llvm::SmallVector<unsigned, 4>> Keys(Count);
  for (const auto &[Head, Each] : Loops)
    for (unsigned L : Each.Region.set_bits())
      Keys[L].push_back(Finished[Head]);
  for (LocationId L = 0; L < Count; ++L) {
    llvm::sort(Keys[L]);
    Keys[L].push_back(Loops.count(L) ? Count : Finished[L]);
  }
  std::vector<LocationId> Sorted(Count);
  std::iota(Sorted.begin(), Sorted.end(), 0);
  llvm::sort(Sorted, [&](LocationId A, LocationId B) {
    return std::tie(Keys[A], A) < std::tie(Keys[B], B);
  });
  std::vector<unsigned> Order(Count);
  for (unsigned I = 0; I < Count; ++I)
    Order[Sorted[I]] = I;
  return Order;
}

FunctionInfo::FunctionInfo(const FunctionDecl &F, ASTContext &Context)
    : Function(F), IsLibrary(isModelCode(F)),
      Automaton(automatonOf(F, Context)), Uses(*Automaton) {
  for (const ParmVarDecl *P : F.parameters()) {
    Slots[P] = Variables.size();
    Variables.push_back({P, nullptr, false});
  }
  walk(F.getBody(), F.getBody());
  std::vector<llvm::BitVector> Used;
  computeLiveness(Used);
  for (LocationId L = 0; L < Automaton->Locations.size(); ++L) {
    if (!Automaton->Locations[L].IsLoopHead)
      continue;
    Loop &New = Loops[L];
    New.Region = loopRegion(*Automaton, L, Context);
    New.Mentioned.resize(Variables.size());
    for (EdgeId I = 0; I < Used.size(); ++I)
      if (New.Region[Automaton->Edges[I].From])
        New.Mentioned |= Used[I];
  }
  Order = orderOf(*Automaton, Loops);
}

void FunctionInfo::walk(const Stmt *S, const Stmt *Scope) {
  if (!S || !Extents.try_emplace(S, Extents.size(), 0).second)
    return;
  if (isa<CompoundStmt, ForStmt, WhileStmt, DoStmt, IfStmt, SwitchStmt>(S))
    Scope = S;
  const auto Add = [&](const void *Declared, const VarDecl *V, bool IsFlag) {
    Slots[Declared] = Variables.size();
    Variables.push_back({V, Scope, IsFlag});
    HasVLAs |= V && V->getType()->isVariableArrayType();
  };
  const auto Varies = [&](const Expr *Target) {
    if (const std::optional<unsigned> Slot = variable(named(Target)))
      Variables[*Slot].IsFlag = false;
  };
  HasLabels |= isa<LabelStmt>(S);
  if (const auto *Declaration = dyn_cast<DeclStmt>(S)) {
    for (const Decl *D : Declaration->decls())
      if (const auto *V = dyn_cast<VarDecl>(D); V && V->hasLocalStorage())
        Add(V, V,
            V->getType()->isIntegerType() &&
                (!V->getInit() || isLiteral(V->getInit())));
  } else if (const auto *Element = dyn_cast<ArraySubscriptExpr>(S)) {
    if (const auto *Index = dyn_cast<IntegerLiteral>(Element->getIdx());
        Index && !Element->getType()->isCharType())
      Indices.push_back(Index->getValue().getLimitedValue());
  } else if (isa<CompoundLiteralExpr>(S)) {
    Add(S, nullptr, false);
  } else if (const auto *B = dyn_cast<BinaryOperator>(S)) {
    if (B->isCompoundAssignmentOp() ||
        (B->isAssignmentOp() && !isLiteral(B->getRHS())))
      Varies(B->getLHS());
  } else if (const auto *U = dyn_cast<UnaryOperator>(S)) {
    if (U->isIncrementDecrementOp() || U->getOpcode() == UO_AddrOf)
      Varies(U->getSubExpr());
  }
  for (const Stmt *Child : S->children()) {
    // A substatement is a scope even without braces.
    const auto *For = dyn_cast<ForStmt>(S);
    const auto *E = dyn_cast_or_null<Expr>(Child);
    const bool IsGoverned = Scope == S && !isa<CompoundStmt>(S) &&
                            !(For && Child == For->getInit()) &&
                            !(E && Uses.Parents.isConsumedExpr(E));
    walk(Child, IsGoverned ? Child : Scope);
  }
  Extents[S].second = Extents.size() - 1;
}

std::optional<unsigned> FunctionInfo::variable(const void *Declared) const {
  const auto Found = Slots.find(Declared);
  return Found == Slots.end() ? std::nullopt
                              : std::optional<unsigned>(Found->second);
}

bool FunctionInfo::isInScope(unsigned Slot, const Stmt *S,
                             bool IsBefore) const {
  if (Slot >= Variables.size() || !Variables[Slot].Scope)
    return true;
  const auto Here = Extents.find(S);
  if (Here == Extents.end())
    return true;
  const auto [Begin, End] = Extents.lookup(Variables[Slot].Scope);
  // A variable declared in the loop header lives across iterations; a compound
  // literal in the condition does not.
  if (IsBefore && Here->second.first == Begin)
    return Variables[Slot].Decl;
  return Begin <= Here->second.first && Here->second.first <= End;
}

/// Adds to \p Used the variables that \p S mentions. Skips subexpressions that
/// are evaluated by a separate CFA edge.
void FunctionInfo::collectUses(const Stmt *S, bool IsOperation,
                               llvm::BitVector &Used) const {
  if (!S || (!IsOperation && Uses.hasEdge(S)))
    return;
  const auto *Name = dyn_cast<DeclRefExpr>(S);
  if (const std::optional<unsigned> Slot =
          Name ? variable(Name->getDecl()) : variable(S))
    Used.set(*Slot);
  for (const Stmt *Child : S->children())
    collectUses(Child, false, Used);
}

void FunctionInfo::computeLiveness(std::vector<llvm::BitVector> &Used) {
  const std::vector<Edge> &Edges = Automaton->Edges;
  Used.assign(Edges.size(), llvm::BitVector(Variables.size()));
  std::vector<std::optional<unsigned>> Given(Edges.size());
  for (EdgeId I = 0; I < Edges.size(); ++I) {
    const Operation &Op = Edges[I].Op;
    const auto *B = dyn_cast_or_null<BinaryOperator>(Op.Node);
    if (Op.K == Operation::Kind::Declare) {
      Given[I] = variable(Op.Var);
      collectUses(Op.Var->getInit(), false, Used[I]);
    } else if (const auto *Switch = dyn_cast_or_null<SwitchStmt>(Op.Node)) {
      collectUses(Switch->getCond(), false, Used[I]);
    } else if (Op.K == Operation::Kind::Evaluate && B &&
               B->getOpcode() == BO_Assign &&
               (Given[I] = variable(named(B->getLHS())))) {
      collectUses(B->getRHS(), false, Used[I]);
    } else if (Op.K != Operation::Kind::Return) {
      collectUses(Op.Node, Op.K != Operation::Kind::Assume, Used[I]);
    }
  }
  Live.assign(Automaton->Locations.size(), llvm::BitVector(Variables.size()));
  for (bool HasChanged = true; std::exchange(HasChanged, false);)
    for (EdgeId I = Edges.size(); I-- > 0;) {
      llvm::BitVector Before = Live[Edges[I].To];
      if (const std::optional<unsigned> Slot = Given[I])
        Before.reset(*Slot);
      Before |= Used[I];
      HasChanged |= Before.test(Live[Edges[I].From]);
      Live[Edges[I].From] |= Before;
    }
}

} // namespace transver::shape
