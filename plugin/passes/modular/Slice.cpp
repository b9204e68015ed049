//===- Slice.cpp - Dropping what no loop depends on -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/modular/Lowering.h"
#include "llvm/ADT/BitVector.h"

using namespace clang;

namespace transver::modular {
namespace {

constexpr size_t MaxCells = 20, MaxWrites = 24, MaxApartPairs = 64;

class Slicer {
public:
  Slicer(Function &F, const Aliasing &Known)
      : F(F), Code(F.Code), Known(Known), IsKept(Code.Nodes.size()),
        CanTrack(Code.Places.size(), true) {}

  Interface run() {
    chooseCells();
    for (Node &N : Code.Nodes)
      if (N.Is == Node::Clobber)
        resolveClobber(N);
    findModified();
    addWrites();
    seed();
    while (propagate())
      ;
    compact();
    addCells();
    return std::move(Face);
  }

private:
  /// Each cell costs a statement wherever memory is written, so only a few are tracked.
  void chooseCells() {
    for (unsigned I = 0; I < Code.Places.size(); ++I) {
      const Place &Each = Code.Places[I];
      if (Each.Is == Place::Variable)
        Variables[Each.Where.Root] = I;
      if (Each.Is == Place::Cell &&
          (Each.Accesses > 1 || !Each.Where.hasIndex()))
        Cells.push_back(I);
      CanTrack[I] = Each.Is != Place::Cell;
    }
    Code.keepWeightiest(Cells, MaxCells);
    for (const unsigned I : Cells)
      CanTrack[I] = true;
  }

  void resolveClobber(Node &N) const {
    const auto Add = [&](unsigned I) {
      const Location &Where = Code.Places[I].Where;
      Overlap Found = Known.redirects(N.Written, Where);
      if (Found == Overlap::No && !llvm::is_contained(N.Spared, I))
        Found = Known.overlap(N.Written, Where);
      if (Found != Overlap::No)
        N.Havocs.emplace_back(I, F.IsRecursive ? Overlap::Possible : Found);
    };
    llvm::for_each(Cells, Add);
    if (N.Written.isDirect() && Variables.count(N.Written.Root))
      Add(Variables.lookup(N.Written.Root));
  }

  SmallVector<unsigned> targetsOf(const Node &N) const {
    SmallVector<unsigned> Targets(llvm::make_first_range(N.Havocs));
    if (N.Is == Node::Assign)
      Targets.push_back(N.Index);
    if (N.Is != Node::Invoke)
      return Targets;
    const Call &Site = Code.Calls[N.Index];
    for (const Call::Cell &Each : Site.Cells)
      if (Each.Target)
        Targets.push_back(*Each.Target);
    if (Site.Result)
      Targets.push_back(*Site.Result);
    return Targets;
  }

  void findModified() {
    std::vector<unsigned> Open;
    for (Cycle &L : F.Loops)
      L.Modified.clear();
    for (const Node &N : Code.Nodes) {
      if (N.Is == Node::Head && !F.Loops[N.Index].IsIrregular)
        Open.push_back(N.Index);
      if (N.Is == Node::Tail)
        llvm::erase_if(Open, [&](unsigned Each) { return Each == N.Index; });
      for (const unsigned L : Open)
        F.Loops[L].Modified.set_union(targetsOf(N));
    }
  }

  /// Returns \p L as a caller sees it.
  Location visiblePart(Location L) const {
    if (!L.Root)
      return Location::anywhere(L.Extent);
    if (L.Steps.back().Index || L.IsVague) {
      L.Steps.back() = {};
      L.IsVague = true;
      L.Size = 0;
    }
    return Known.isVisible(L) ? L : Location();
  }

  void addWrites() {
    const auto Insert = [&](const Location &L) {
      if (!llvm::is_contained(Face.Writes, L))
        Face.Writes.push_back(L);
    };
    // Each assignment is followed by a clobber.
    for (const Node &N : Code.Nodes)
      if (N.Is == Node::Clobber &&
          !(N.Written.isDirect() && N.Written.Root->hasLocalStorage()))
        Insert(visiblePart(N.Written));
    if (Face.Writes.size() > MaxWrites)
      for (const Location &L : std::exchange(Face.Writes, {}))
        Insert(L.Steps.size() == 2 && isa<ParmVarDecl>(L.Root) ? L.whole()
               : !L.Root || L.Root == Known.Input || L.Root == Known.Errno ? L
               : L.isDirect() ? Location::anywhere(Location::Reach::Shared)
                              : Location());
  }

  bool track(unsigned I) {
    return CanTrack[I] && !std::exchange(Code.Places[I].IsTracked, true);
  }
  void trackAllIn(StringRef Text) {
    forEachAtom(Text, [&](Atom A) { track(A.Place); });
  }

  void seed() {
    for (const unsigned I : Cells)
      if (Code.Places[I].IsAssigned && Known.isVisible(Code.Places[I].Where))
        track(I);
    for (const Cycle &L : F.Loops)
      for (const Clause &Each :
           llvm::concat<const Clause>(L.Invariants, L.Measures))
        trackAllIn(Each.Code);
    for (const Clause &Each :
         llvm::concat<const Clause>(F.Requires, F.Recursion.Measures))
      trackAllIn(Each.Code);
    // The calls within a recursion are sliced before their callees are.
    for (const std::optional<unsigned> &Parameter : Code.Parameters)
      if (Parameter && F.IsRecursive)
        track(*Parameter);
    if (Code.Result)
      track(*Code.Result);
    std::vector<size_t> Open;
    for (size_t I = 0; I < Code.Nodes.size(); ++I) {
      const Node::Kind Is = Code.Nodes[I].Is;
      Parent.push_back(Open.empty() ? I : Open.back());
      if (Is == Node::If || Is == Node::Switch)
        Open.push_back(I);
      if (Is == Node::End)
        Open.pop_back();
      StringRef Text = Code.Nodes[I].Text;
      if (Is == Node::Jump && Text.consume_front("goto "))
        UsedLabels.insert(Text.drop_back());
    }
  }

  bool isUseful(const Assumption &A) const {
    for (const unsigned L : A.Loops)
      if (!A.Unless.empty() && llvm::all_of(A.Unless, [&](unsigned I) {
            return !CanTrack[I] || F.Loops[L].Modified.count(I);
          }))
        return false;
    return llvm::any_of(A.About.Factors, [&](const auto &Each) {
      const Place &Own = Code.Places[Each.first.Place];
      if (Own.IsStepped && !A.Loops.empty() && Own.Is == Place::Variable)
        return true;
      return Own.IsTracked &&
             (Own.IsStepped || !Own.Type.Stride || Own.Is == Place::Temporary);
    });
  }

  bool isNeeded(const Node &N) const {
    switch (N.Is) {
    case Node::If:
    case Node::Switch:
    case Node::Else:
    case Node::End:
      return false;
    case Node::Label:
      return UsedLabels.count(N.Text) || N.Text == "default" ||
             StringRef(N.Text).contains(' ');
    case Node::Assume:
      return isUseful(Code.Assumptions[N.Index]);
    case Node::Invoke:
      if (const Function &Callee = *Code.Calls[N.Index].Callee;
          Callee.Face.MayStop || !Callee.Requires.empty() ||
          llvm::is_contained(F.Component, &Callee) ||
          (Callee.Face.HasCycles && !Callee.IsOpen))
        return true;
      [[fallthrough]];
    case Node::Assign:
    case Node::Clobber:
      return llvm::any_of(targetsOf(N),
                          [&](unsigned I) { return Code.Places[I].IsTracked; });
    default:
      return true;
    }
  }

  void keep(size_t I) {
    if (IsKept[I])
      return;
    IsKept.set(I);
    const Node &N = Code.Nodes[I];
    trackAllIn(N.Text);
    keep(Parent[I]);
    if (N.Is != Node::Invoke)
      return;
    const Call &Site = Code.Calls[N.Index];
    const Function::Body &Theirs = Site.Callee->Code;
    for (unsigned A = 0; A < Site.Arguments.size(); ++A)
      if (Site.Callee->IsRecursive ||
          (Theirs.Parameters[A] &&
           Theirs.Places[*Theirs.Parameters[A]].IsTracked))
        trackAllIn(Site.Arguments[A]);
    for (const Call::Cell &Each : Site.Cells)
      trackAllIn(Each.Value);
    trackAllIn(Site.Apart);
  }

  bool propagate() {
    const size_t Before = IsKept.count();
    for (size_t I = Code.Nodes.size(); I--;)
      if (!IsKept[I] && isNeeded(Code.Nodes[I]))
        keep(I);
    return IsKept.count() > Before;
  }

  void addApart(const Location &A, const Location &B) {
    std::pair Pair(visiblePart(A), visiblePart(B));
    if (!llvm::is_contained(Face.Apart, Pair))
      Face.Apart.push_back(std::move(Pair));
    track(*Code.Apart);
  }

  void compact() {
    for (const auto &[A, B] : Code.Apartness)
      addApart(A, B);
    std::vector<Node> Kept;
    for (size_t I = 0; I < Code.Nodes.size(); ++I) {
      Node &N = Code.Nodes[I];
      if (N.Is == Node::Invoke) {
        const Function &Callee = *Code.Calls[N.Index].Callee;
        Face.MayStop |= Callee.Face.MayStop;
        Face.HasCycles |= Callee.Face.HasCycles;
        Code.Size += IsKept[I] && Callee.IsInlined ? Callee.Code.Size : 0;
      }
      Face.MayStop |= N.Is == Node::Stop;
      if (!IsKept[N.Is == Node::Else || N.Is == Node::End ? Parent[I] : I])
        continue;
      llvm::erase_if(N.Havocs, [&](const auto &Each) {
        return !Code.Places[Each.first].IsTracked;
      });
      for (auto &[Index, How] : N.Havocs)
        if (How == Overlap::UnlessApart && Face.Apart.size() < MaxApartPairs)
          addApart(N.Written, Code.Places[Index].Where);
        else
          How = Overlap::Possible;
      if (N.Is == Node::End && Kept.back().Is == Node::Else)
        Kept.pop_back();
      Kept.push_back(std::move(N));
    }
    Code.Nodes = std::move(Kept);
    Code.Size += Code.Nodes.size();
    Face.HasCycles |= !F.Loops.empty() || F.IsRecursive;
    for (Cycle &L : F.Loops)
      L.Modified.remove_if(
          [&](unsigned I) { return !Code.Places[I].IsTracked; });
  }

  void addCells() {
    const std::set<unsigned> Erratic = Code.findErratic(Code.Nodes);
    for (const unsigned I : Cells)
      if (const Place &Each = Code.Places[I];
          Each.IsTracked && Known.isVisible(Each.Where)) {
        Code.Cells.push_back(I);
        Face.Cells.push_back(
            {Each.Where, Each.Type, Each.IsAssigned, Erratic.count(I) > 0});
      }
  }

  Function &F;
  Function::Body &Code;
  const Aliasing &Known;
  Interface Face;
  llvm::BitVector IsKept, CanTrack;
  std::vector<unsigned> Cells;
  llvm::DenseMap<const VarDecl *, unsigned> Variables;
  /// For each node, the `if` or `switch` that it belongs to, or else itself.
  std::vector<size_t> Parent;
  llvm::StringSet<> UsedLabels;
};

} // namespace

Interface slice(Function &F, const Aliasing &Known) {
  return Slicer(F, Known).run();
}

} // namespace transver::modular
