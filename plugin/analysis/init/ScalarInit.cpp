//===- ScalarInit.cpp - Initialization of scalar variables ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/init/ScalarInit.h"
#include "support/Library.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "clang/AST/ASTContext.h"
#include "clang/AST/ExprCXX.h"

using namespace clang;

namespace transver {
namespace {

/// A struct with more scalar members than this is not tracked.
constexpr unsigned MaxCells = 32;

/// If \p LValue has the form `v.a.b`, returns the variable and appends the
/// members to \p Path. Otherwise returns null.
const VarDecl *pathOf(const Expr *LValue,
                      llvm::SmallVectorImpl<const FieldDecl *> &Path) {
  LValue = LValue->IgnoreParens();
  if (const Selection Part = selectionOf(LValue); Part.Whole && Part.Field) {
    const VarDecl *V = pathOf(Part.Whole, Path);
    Path.push_back(Part.Field);
    return V;
  }
  const auto *Ref = dyn_cast<DeclRefExpr>(LValue);
  if (!Ref || Ref->refersToEnclosingVariableOrCapture())
    return nullptr;
  return dyn_cast<VarDecl>(Ref->getDecl());
}

/// Finds the variables that are used other than by a read, a write or `&`.
class ScalarUses {
public:
  llvm::DenseSet<const VarDecl *> Untrackable;
  bool MayReturnTwice = false; ///< A call may return twice, like setjmp().
  llvm::SetVector<const VarDecl *> AddressTaken;
  AddressCollector Addresses{AddressTaken};
  bool Jumps = false; ///< The function contains a goto.

  void visit(const Stmt *S) {
    if (!S || isa<UnaryExprOrTypeTraitExpr>(S))
      return;
    if (const auto *Block = dyn_cast<BlockExpr>(S)) {
      for (const BlockDecl::Capture &C : Block->getBlockDecl()->captures())
        Untrackable.insert(C.getVariable()->getCanonicalDecl());
      return;
    }
    if (const auto *Ref = dyn_cast<DeclRefExpr>(S)) {
      if (const auto *V = dyn_cast<VarDecl>(Ref->getDecl()))
        Untrackable.insert(V->getCanonicalDecl());
      const auto *F = dyn_cast<FunctionDecl>(Ref->getDecl());
      MayReturnTwice |= F && F->getIdentifier() && has(*F, Trait::ReturnsTwice);
      return;
    }
    Addresses.visit(*S);
    Jumps |= isa<GotoStmt, IndirectGotoStmt>(S);
    const auto *Cast = dyn_cast<ImplicitCastExpr>(S);
    const Expr *Place = Cast && Cast->getCastKind() == CK_LValueToRValue
                            ? Cast->getSubExpr()
                            : assignedOrAddressedBy(S);
    llvm::SmallVector<const FieldDecl *, 2> Path;
    if (!Place || !pathOf(Place, Path))
      forAllChildren(S, [this](const Stmt *Child) { visit(Child); });
    else if (const auto *Assignment = dyn_cast<BinaryOperator>(S))
      visit(Assignment->getRHS());
  }
};

bool isScalar(QualType T) {
  T = T.getCanonicalType();
  return T->isIntegralOrEnumerationType() || T->isRealFloatingType() ||
         T->isPointerType();
}

/// Appends to \p Into the access path, such as `.a.b`, of each scalar member of
/// \p T, prefixed with \p Path. Members of unions are excluded.
void addPaths(QualType T, llvm::SmallVector<const FieldDecl *, 2> Path,
              std::vector<llvm::SmallVector<const FieldDecl *, 2>> &Into) {
  if (Into.size() > MaxCells)
    return;
  if (isScalar(T)) {
    Into.push_back(std::move(Path));
    return;
  }
  const RecordDecl *Record = T->getAsRecordDecl();
  if (!Record || !T->isStructureType() || !Record->isCompleteDefinition())
    return;
  for (const FieldDecl *Field : Record->fields()) {
    Path.push_back(Field);
    addPaths(Field->getType(), Path, Into);
    Path.pop_back();
  }
}

} // namespace

void ScalarInit::addCells(const VarDecl *V) {
  std::vector<llvm::SmallVector<const FieldDecl *, 2>> Paths;
  addPaths(V->getType(), {}, Paths);
  if (Paths.empty() || Paths.size() > MaxCells)
    return;
  unsigned Begin = Cells.size();
  for (auto &Path : Paths)
    Cells.push_back({V, std::move(Path)});
  CellsOf[V] = {Begin, Cells.size()};
}

ScalarInit::ScalarInit(const CFA &C, ASTContext &) {
  ScalarUses Used;
  Used.visit(C.Function->getBody());
  // Track nothing in a function that calls setjmp(): the generated
  // initialization flags are locals, which are indeterminate after a longjmp().
  if (!Used.MayReturnTwice)
    for (const Edge &E : C.Edges) {
      const VarDecl *V =
          E.Op.K == Operation::Kind::Declare ? E.Op.Var : nullptr;
      if (V && V->hasLocalStorage() && V->getIdentifier() &&
          !Used.Untrackable.count(V->getCanonicalDecl()) && !CellsOf.count(V))
        addCells(V);
    }
  // A backward jump within a block executes a declaration again, but existing
  // pointers to the variable stay valid.
  if (Used.Jumps)
    KeepsValue = std::move(Used.AddressTaken);
  if (!Cells.empty())
    propagate(C);
}

void ScalarInit::propagate(const CFA &C) {
  Words = (Cells.size() + Bits - 1) / Bits;
  Sets.assign(2 * Words * C.Locations.size(), 0);
  // Compute the effect of each edge once. Most edges have no effect, and share
  // the empty entry Effects[0].
  std::vector<Effect> Effects(1);
  std::vector<unsigned> EffectOf(C.Edges.size(), 0);
  for (EdgeId Id = 0; Id < C.Edges.size(); ++Id) {
    Effect Result = effectOf(C.Edges[Id]);
    if (Result.Initializes.empty() && Result.Clears.empty())
      continue;
    EffectOf[Id] = Effects.size();
    Effects.push_back(std::move(Result));
  }
  for (unsigned Cell = 0; Cell < Cells.size(); ++Cell)
    uninitializedAt(C.Entry)[Cell / Bits] |= uint64_t(1) << (Cell % Bits);
  // Locations are numbered in source order, so round-robin iteration converges
  // quickly. This loop works on one flat array instead of using
  // dataflow::solve(), which would allocate a state per edge.
  llvm::BitVector Changed(C.Locations.size());
  Changed.set(C.Entry);
  llvm::SmallVector<uint64_t, 8> After(2 * Words);
  for (int L = C.Entry; L >= 0; L = Changed.find_first()) {
    for (; L >= 0; L = Changed.find_next(L)) {
      Changed.reset(L);
      for (EdgeId Id : C.Locations[L].Out) {
        LocationId To = C.Edges[Id].To;
        std::copy_n(uninitializedAt(L), 2 * Words, After.begin());
        auto Move = [&](unsigned Cell, size_t From, size_t Into) {
          uint64_t Bit = uint64_t(1) << (Cell % Bits);
          After[From + Cell / Bits] &= ~Bit;
          After[Into + Cell / Bits] |= Bit;
        };
        for (unsigned Cell : Effects[EffectOf[Id]].Initializes)
          Move(Cell, 0, Words);
        for (unsigned Cell : Effects[EffectOf[Id]].Clears)
          Move(Cell, Words, 0);
        // At a reached location each cell is in at least one of the two sets,
        // so the first visit of a location is always detected as a change.
        bool Changes = false;
        uint64_t *Target = uninitializedAt(To);
        for (size_t I = 0; I < 2 * Words; ++I) {
          Changes |= (After[I] & ~Target[I]) != 0;
          Target[I] |= After[I];
        }
        if (Changes)
          Changed.set(To);
      }
    }
  }
}

unsigned ScalarInit::cellOf(const Expr *LValue) const {
  llvm::SmallVector<const FieldDecl *, 2> Path;
  auto Found = CellsOf.find(pathOf(LValue, Path));
  if (Found == CellsOf.end())
    return None;
  for (unsigned I = Found->second.first; I < Found->second.second; ++I)
    if (Cells[I].Path == Path)
      return I;
  return None;
}

void ScalarInit::addInitialized(const Expr *LValue, Effect &Into) const {
  llvm::SmallVector<const FieldDecl *, 2> Path;
  auto Found = CellsOf.find(pathOf(LValue, Path));
  if (Found == CellsOf.end())
    return;
  llvm::ArrayRef<const FieldDecl *> Assigned = Path;
  for (unsigned I = Found->second.first; I < Found->second.second; ++I) {
    llvm::ArrayRef<const FieldDecl *> Own = Cells[I].Path;
    if (Assigned.size() <= Own.size() &&
        Own.take_front(Assigned.size()) == Assigned)
      Into.Initializes.push_back(I);
  }
}

ScalarInit::Effect ScalarInit::effectOf(const Edge &E) const {
  Effect Result;
  if (E.Op.K == Operation::Kind::Declare) {
    auto Found = CellsOf.find(E.Op.Var);
    if (Found == CellsOf.end())
      return Result;
    bool Initializes = E.Op.Var->getInit();
    if (!Initializes && KeepsValue.count(E.Op.Var->getCanonicalDecl()))
      return Result;
    for (unsigned I = Found->second.first; I < Found->second.second; ++I)
      (Initializes ? Result.Initializes : Result.Clears).push_back(I);
    return Result;
  }
  if (E.Op.K == Operation::Kind::Evaluate)
    if (const Expr *Place = assignedOrAddressedBy(E.Op.Node))
      addInitialized(Place, Result);
  return Result;
}

} // namespace transver
