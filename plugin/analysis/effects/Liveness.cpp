//===- Liveness.cpp - The variables that determine how a loop continues ---===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/Liveness.h"
#include "support/ast/Children.h"

using namespace clang;

namespace transver {
namespace {

class Solver {
public:
  Solver(const UnitEffects &Effects, unsigned I, const CFA &C,
         const llvm::BitVector &Region)
      : Effects(Effects), I(I), C(C), Region(Region) {
    for (EdgeId E = 0; E < C.Edges.size(); ++E)
      if (isInside(C.Edges[E]))
        number(E);
    At.resize(C.Locations.size());
    for (LocationId L : Region.set_bits())
      At[L].resize(Entities.size());
  }

  /// Iterates to the least fixpoint. Locations are roughly in source order, so
  /// they are visited in reverse.
  void solve() {
    llvm::BitVector Queued = Region;
    Queued.resize(C.Locations.size());
    llvm::BitVector Before(Entities.size());
    while (Queued.any())
      for (int L = Queued.find_last(); L >= 0; L = Queued.find_prev(L)) {
        Queued.reset(L);
        bool Grows = false;
        for (EdgeId E : C.Locations[L].Out) {
          if (!isInside(C.Edges[E]))
            continue;
          Before = At[C.Edges[E].To];
          transfer(E, Before);
          if (!Before.test(At[L]))
            continue;
          At[L] |= Before;
          Grows = true;
        }
        if (!Grows)
          continue;
        for (EdgeId E : C.Locations[L].In)
          if (Region.test(C.Edges[E].From))
            Queued.set(C.Edges[E].From);
      }
  }

  void collect(LocationId L, llvm::SetVector<const VarDecl *> &Into) const {
    for (unsigned T : At[L].set_bits())
      if (IsVariable.test(T))
        Into.insert(static_cast<const VarDecl *>(Entities[T]));
  }

private:
  bool isInside(const Edge &E) const {
    return Region.test(E.From) && Region.test(E.To);
  }

  unsigned indexOf(const void *Entity, bool Variable) {
    auto [Found, New] =
        Index.try_emplace({Entity, unsigned(Variable)}, Entities.size());
    if (New) {
      Entities.push_back(Entity);
      IsVariable.push_back(Variable);
    }
    return Found->second;
  }
  unsigned indexOf(const VarDecl *V) {
    return indexOf(V->getCanonicalDecl(), true);
  }

  /// Assigns a bit to each variable and assignment that edge E mentions.
  void number(EdgeId E) {
    EdgeFacts F = Effects.facts(I).edge(E);
    bool Memory = false;
    for (const ReadFact &R : F.Reads) {
      if (R.Var)
        indexOf(R.Var);
      Memory |= !R.Var;
      if (R.To.K == Sink::Kind::IfLive)
        indexOf(R.To.By, false);
    }
    if (F.Write && F.Write->Var)
      indexOf(F.Write->Var);
    if (F.Assignment)
      indexOf(F.Assignment, false);
    if (F.Call) {
      CallReads &Reads = Calls[E];
      const Effect Callees = Effects.ofEdge(I, E);
      Reads.Memory = Callees.ReadsMemory;
      for (unsigned V : Callees.Refs.set_bits())
        Reads.Variables.push_back(indexOf(Effects.variables()[V]));
      Memory |= Reads.Memory;
    }
    if (Memory && !HasEscaped) {
      HasEscaped = true;
      for (const VarDecl *V : Effects.addressTakenGlobals())
        Escaped.push_back(indexOf(V));
      for (const VarDecl *V : Effects.facts(I).AddressTaken)
        Escaped.push_back(indexOf(V));
    }
  }

  bool holds(const Sink &S, const llvm::BitVector &Live) const {
    if (S.K != Sink::Kind::IfLive)
      return S.K == Sink::Kind::Always;
    auto Found = Index.find({S.By, 0u});
    return Found == Index.end() || Live.test(Found->second);
  }

  void transfer(EdgeId E, llvm::BitVector &Live) {
    EdgeFacts F = Effects.facts(I).edge(E);
    if (F.Assignment) {
      bool Needed = holds(F.OwnValue, Live) ||
                    (F.Write->Var && Live.test(indexOf(F.Write->Var)));
      Live[indexOf(F.Assignment, false)] = Needed;
    }
    if (F.Write && F.Write->Var && F.Write->Whole)
      Live.reset(indexOf(F.Write->Var));
    bool Memory = false;
    for (const ReadFact &R : F.Reads) {
      if (!holds(R.To, Live))
        continue;
      if (R.Var)
        Live.set(indexOf(R.Var));
      Memory |= !R.Var;
    }
    if (F.Call) {
      const CallReads &Reads = Calls.find(E)->second;
      for (unsigned V : Reads.Variables)
        Live.set(V);
      Memory |= Reads.Memory;
    }
    if (F.IsAsm)
      Live |= IsVariable;
    if (Memory)
      for (unsigned T : Escaped)
        Live.set(T);
  }

  struct CallReads {
    std::vector<unsigned> Variables;
    bool Memory = false;
  };
  const UnitEffects &Effects;
  unsigned I;
  const CFA &C;
  const llvm::BitVector &Region;
  std::vector<const void *> Entities;
  llvm::BitVector IsVariable;
  llvm::DenseMap<std::pair<const void *, unsigned>, unsigned> Index;
  std::vector<unsigned> Escaped;
  llvm::DenseMap<EdgeId, CallReads> Calls;
  bool HasEscaped = false;
  std::vector<llvm::BitVector> At;
};

} // namespace

llvm::SetVector<const VarDecl *> liveIn(const UnitEffects &Effects, unsigned I,
                                        const CFA &C,
                                        const llvm::BitVector &Region,
                                        llvm::ArrayRef<LocationId> At) {
  Solver S(Effects, I, C, Region);
  S.solve();
  llvm::SetVector<const VarDecl *> Live;
  for (LocationId L : At)
    if (Region.test(L))
      S.collect(L, Live);
  return Live;
}

bool mayBeUnassigned(const CFA &C, const VarDecl *V, ArrayRef<LocationId> At) {
  llvm::BitVector Seen(C.Locations.size());
  for (SmallVector<LocationId, 16> Work(At.begin(), At.end()); !Work.empty();)
    for (EdgeId Id : C.Locations[Work.pop_back_val()].In) {
      const Edge &E = C.Edges[Id];
      if (E.Op.K == Operation::Kind::Declare && E.Op.Var == V)
        return true;
      const Expr *Target =
          E.Op.K == Operation::Kind::Evaluate ? targetOf(E.Op.Node) : nullptr;
      if (Seen.test(E.From) || (Target && baseVariable(Target) == V))
        continue;
      Seen.set(E.From);
      Work.push_back(E.From);
    }
  return false;
}

} // namespace transver
