//===- Lists.cpp - Traversals of lists and trees --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/analysis/Lists.h"

using namespace llvm;

namespace transver::loops {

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
/// order. In a ring, the removal of a node may remove the one at which the loop stops.
/// Sets \p Unlinks if it relies on Effects::onlyUnlinks().
Ref preservesOrder(Slice &S, Activation &A, const SliceVariable &Cursor,
                   const MapVector<Ref, Ref> &Links, bool IsRing,
                   bool &Unlinks) {
  const bool ReadsFirst = all_of(Links, [&](const auto &Link) {
    return S.originOf(Link.first).Birth <= S.Main->Begin;
  });
  std::vector<Ref> Conditions;
  for (const BasicBlock *B : A.G.Order)
    for (const Instruction &I : *B) {
      const auto Writes = [&](AliasClasses Effect::*Which) {
        return any_of(Links, [&](const auto &Link) {
          return S.mayWrite(A, I, *S.originOf(Link.first).Read, Which);
        });
      };
      const auto *Store = dyn_cast<StoreInst>(&I);
      if (!S.isInside(A, *B) || !Writes(&Effect::Classes) ||
          (Store && isa<ConstantPointerNull>(Store->getValueOperand())))
        continue;
      if (!IsRing && (S.Writes.onlyUnlinks(I) || !Writes(&Effect::Relinked))) {
        Unlinks = true;
        continue;
      }
      // The slice shows only the last iteration of an inner loop.
      const bool IsOnce =
          S.Main->L &&
          A.G.Loops.getLoopFor(B) == (&A == S.Main->In ? S.Main->L : nullptr);
      if (Activation *Callee = IsOnce && isa<CallBase>(I)
                                   ? S.inlineCall(A, cast<CallBase>(I))
                                   : nullptr) {
        if (isFalse(Conditions.emplace_back(
                preservesOrder(S, *Callee, Cursor, Links, IsRing, Unlinks))))
          return truth(false);
        continue;
      }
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
      const Ref MovesCursor =
          truth(Cursor.InMemory && Address == Cursor.InMemory->Address);
      Conditions.push_back(
          implies(S.reaches(A, *B),
                  any({all({truth(!IsRing), leadsDown(Link, Node)}), IsBehind,
                       all({MovesCursor, atMost(Link, Cursor.Head)})})));
    }
  return all(Conditions);
}

/// Recognizes a depth-first walk that follows child, sibling and parent links. Imagine the tree written
/// with brackets. A parent link leads to a closing bracket, and the others to an opening one.
/// All lead to the right, except for a child link that starts at a closing bracket.
class TreeWalk {
public:
  TreeWalk(Slice &S, const SliceVariable &Cursor,
           const MapVector<Ref, Ref> &Links)
      : S(S), Cursor(Cursor), Links(Links) {}

  /// Returns the condition that the iteration ends at a later opening bracket, or null.
  Ref advances() {
    std::set<unsigned> Members[Other + 1];
    for (const auto &[Link, Node] : Links) {
      const Cell &C = *S.originOf(Link).Read;
      Members[directionOf(Link)].insert(C.Where.Class);
      if (!C.Where.IsMember || !subtract(C.Address, Node)->isConstant() ||
          isWritten(C))
        return nullptr;
    }
    if (!Members[Other].empty() || Members[Down].empty() ||
        any_of(Members, [](const auto &Each) { return Each.size() > 1; }))
      return nullptr;
    return endsAtOpening(Cursor.Next);
  }

private:
  enum Direction { Down, Right, Up, Other };

  Direction directionOf(Ref Link) const {
    const std::string Text =
        StringRef(S.originOf(Link).Read->Name.Text).lower();
    const StringRef Name = StringRef(Text).substr(Text.find_last_of(">.") + 1);
    if (Name.contains('['))
      return Other;
    if (isBackLink(Text))
      return Name.contains("parent") || Name == "up" ? Up : Other;
    if (Name.contains("next") || Name == "sibling")
      return Right;
    return Name.contains("child") || Name == "first" ? Down : Other;
  }

  bool isWritten(const Cell &C) {
    Activation &A = *S.Main->In;
    return any_of(A.G.Order, [&](const BasicBlock *B) {
      return S.isInside(A, *B) && any_of(*B, [&](const Instruction &I) {
               return S.mayWrite(A, I, C, &Effect::Relinked);
             });
    });
  }

  /// Returns true if \p T is never left of the cursor, and at an opening bracket unless \p MayClose.
  bool isAhead(Ref T, bool MayClose) {
    if (T == Cursor.Head || !Assumed.insert({T, MayClose}).second)
      return true;
    if (T->Kind == Op::Choice)
      return isAhead((*T)[1], MayClose) && isAhead((*T)[2], MayClose);
    if (const Ref Node = Links.lookup(T))
      return (MayClose || directionOf(T) != Up) &&
             isAhead(Node, directionOf(T) != Down);
    const SliceVariable *Inner = S.originOf(T).Variable;
    return T == number(0) ||
           (Inner && Inner->Of != S.Main && !S.isInvariant(T, *S.Main) &&
            Inner->Entry && isAhead(Inner->Entry, MayClose) &&
            isAhead(Inner->Next, MayClose));
  }

  Ref endsAtOpening(Ref T) {
    if (T->Kind == Op::Choice && T->Size < 2000)
      return choice((*T)[0], endsAtOpening((*T)[1]), endsAtOpening((*T)[2]));
    Assumed.clear();
    return truth(Links.count(T) && isAhead(T, /*MayClose=*/false));
  }

  Slice &S;
  const SliceVariable &Cursor;
  const MapVector<Ref, Ref> &Links;
  std::set<std::pair<Ref, bool>>
      Assumed; ///< The induction hypotheses of isAhead().
};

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
    if (Members.size() > 1 && any_of(Names, [](StringRef Name) {
          return isBackLink(Name.trim('`'));
        })) {
      if (!(T.WalksTree = TreeWalk(S, V, Finder.Links).advances()))
        continue;
      T.Cursor = &V;
      T.Assumes = "the child, sibling and parent links " + join(Names, ", ") +
                  " form a tree";
      return T;
    }
    // In a ring, two steps at once may skip the node at which the loop stops.
    const bool TakesTwo = any_of(Finder.Links, [&](const auto &Link) {
      return Finder.Links.count(Link.second);
    });
    const bool SeeksNode =
        any_of(S.Comparisons, [&](const Slice::Comparison &C) {
          return !C.Left->isConstant() && !C.Right->isConstant() &&
                 (Finder.IsDerived.lookup(C.Left) ||
                  Finder.IsDerived.lookup(C.Right));
        });
    if (TakesTwo && SeeksNode)
      continue;
    const bool IsRing =
        SeeksNode && none_of(Finder.IsDerived, [&](const auto &Each) {
          return Each.second && is_contained(conjuncts(S.Main->Back),
                                             negate(isZero(Each.first)));
        });
    bool Unlinks = false;
    T.StaysAcyclic =
        preservesOrder(S, *S.Main->In, V, Finder.Links, IsRing, Unlinks);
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
    if (Unlinks)
      T.Assumes += " and any back links match them";
    return T;
  }
  return {};
}

} // namespace transver::loops
