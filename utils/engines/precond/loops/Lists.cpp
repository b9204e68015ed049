//===- Lists.cpp - Traversals of lists and trees --------------------------===//

#include "engines/precond/loops/Lists.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver::precond {

namespace {

/// The assumed distance between nodes. Offsets within a node are far smaller.
constexpr Int NodeDistance = 1 << 14;

/// Follows the next value of a pointer back to its current value.
class LinkFinder {
public:
  LinkFinder(Slice &S, const SliceVariable &Cursor) : S(S), Cursor(Cursor) {}

  /// Returns true if \p T is derived from the cursor.
  bool follow(Ref T) {
    if (S.isInvariant(T, *S.Main))
      return false;
    const SliceVariable *V = S.originOf(T).Variable;
    if (V && V->Of == S.Main)
      return IsDerived[T] = V == &Cursor;
    if (const auto [At, IsNew] = IsDerived.try_emplace(T, false); !IsNew)
      return At->second;
    bool Result = false;
    if (V) {
      Result = V->Entry && follow(V->Entry);
      if ((IsDerived[T] = Result))
        follow(V->Next);
    } else if (const Cell *Read = S.originOf(T).Read; Read && Read->IsPointer) {
      for (const auto &[Node, Factor] : partsOf(Read->Address))
        if (Factor == 1 && follow(Node))
          Result = true, Links.insert({T, Node});
    } else if (T->Kind == Op::Choice) {
      Result = follow((*T)[1]);
      Result |= follow((*T)[2]);
    } else if (T->Kind == Op::Wrap) {
      Result = follow((*T)[0]);
    }
    // As in `p = &(*p)->next`, or in container_of().
    for (const auto &[Part, Factor] : T->Parts)
      if (follow(Part)) {
        Result = true;
        HasArithmetic |= T->Parts.size() > 1 || Factor != 1 ||
                         !Links.count(Part) ||
                         4 * magnitude(T->Constant) > NodeDistance;
      }
    return IsDerived[T] = Result;
  }

  MapVector<Ref, Ref> Links; ///< Each link's value, and the node that holds it.
  DenseMap<Ref, bool> IsDerived;
  bool HasArithmetic = false;

private:
  Slice &S;
  const SliceVariable &Cursor;
};

Ref leadsDown(Ref Link, Ref Node) {
  return any({isZero(Link), less(add(Link, NodeDistance), Node)});
}

/// Returns the condition that the iteration keeps the \p Links ahead of \p Cursor in
/// order.
Ref preservesOrder(Slice &S, const SliceVariable &Cursor,
                   const MapVector<Ref, Ref> &Links) {
  Activation &A = *S.Main->In;
  const bool ReadsFirst = all_of(Links, [&](const auto &Link) {
    return S.originOf(Link.first).Birth <= S.Main->Begin;
  });
  std::vector<Ref> Conditions;
  for (const BasicBlock *B : A.G.Order)
    for (const Instruction &I : *B) {
      if (!S.isInside(A, *B) || none_of(Links, [&](const auto &Link) {
            return S.mayWrite(A, I, *S.originOf(Link.first).Read);
          }))
        continue;
      const auto *Store = dyn_cast<StoreInst>(&I);
      if (Store && isa<ConstantPointerNull>(Store->getValueOperand()))
        continue;
      // The slice shows only the last iteration of an inner loop.
      const bool IsOnce = S.Main->L && A.G.Loops.getLoopFor(B) == S.Main->L;
      if (!Store || !IsOnce ||
          !Store->getValueOperand()->getType()->isPointerTy())
        return truth(false);
      const Ref Address = S.valueOf(A, *Store->getPointerOperand()),
                Node = add(Address, -constantOf(Address));
      const Ref Link = S.valueOf(A, *Store->getValueOperand());
      const Ref IsBehind =
          ReadsFirst ? any({isZero(Cursor.Next),
                            less(add(Cursor.Next, NodeDistance / 2), Node)})
                     : truth(false);
      Conditions.push_back(
          implies(S.reaches(A, *B), any({leadsDown(Link, Node), IsBehind})));
    }
  return all(Conditions);
}

} // namespace

Traversal findTraversal(Slice &S) {
  for (size_t I = 0; I < S.Main->Variables.size(); ++I) {
    const SliceVariable &V = *S.Main->Variables[I];
    LinkFinder Finder(S, V);
    if (!V.IsPointer || !Finder.follow(V.Next) || Finder.Links.empty() ||
        Finder.HasArithmetic)
      continue;
    Traversal T;
    if (V.InMemory && !S.isInvariant(V.InMemory->Address, *S.Main))
      T.IsAcyclic = leadsDown(V.Head, V.InMemory->Address);
    std::set<std::string> Names, Members;
    for (const auto &[Link, Node] : Finder.Links) {
      T.IsAcyclic =
          all({T.IsAcyclic, leadsDown(Link, Node),
               any({isZero(Node), less(number(NodeDistance), Node)})});
      const std::string &Name = S.originOf(Link).Read->Name.Text;
      if (Members.insert(Name.substr(Name.find_last_of(">.") + 1)).second)
        Names.insert("`" + Name + "`");
    }
    // Links in both directions always form cycles.
    const Regex Backward("prev|pred|parent|back|blink|owner|^up$",
                         Regex::IgnoreCase);
    if (Members.size() > 1 &&
        any_of(Members, [&](StringRef Name) { return Backward.match(Name); }))
      continue;
    // In a ring, two steps at once may skip the node at which the loop stops.
    const bool TakesTwo = any_of(Finder.Links, [&](const auto &Link) {
      return Finder.Links.count(Link.second);
    });
    if (TakesTwo && any_of(S.Comparisons, [&](const Slice::Comparison &C) {
          return !C.Left->isConstant() && !C.Right->isConstant() &&
                 (Finder.IsDerived.lookup(C.Left) ||
                  Finder.IsDerived.lookup(C.Right));
        }))
      continue;
    T.StaysAcyclic = preservesOrder(S, V, Finder.Links);
    S.complete();
    bool IsOrdered = false;
    for (Ref Pointer : S.OrderedPointers)
      visit(Pointer, [&](Ref Each) {
        IsOrdered |= Finder.IsDerived.lookup(Each) &&
                     (!S.originOf(Each).Read || Finder.Links.count(Each));
      });
    if (IsOrdered || isFalse(T.StaysAcyclic))
      continue;
    T.Cursor = &V;
    T.Assumes = "the links " + join(Names, ", ") + " are acyclic";
    return T;
  }
  return {};
}

} // namespace transver::precond
