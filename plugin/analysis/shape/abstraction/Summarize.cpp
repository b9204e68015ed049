//===- Summarize.cpp - Computing the pattern of a node --------------------===//

#include "analysis/shape/abstraction/Summarize.h"
#include "analysis/shape/domain/Patterns.h"
#include "analysis/shape/domain/SizeRelations.h"

namespace transver::shape {

/// Returns true if the cell N is data in an array element or in a list or tree
/// node.
static bool isOfElement(const State &S, NodeId N, Program &P) {
  for (NodeId Part = N; S[Part].Parent; Part = S[Part].Parent) {
    const Node &Whole = S[S[Part].Parent];
    if (Whole.K == Node::Row)
      return true;
    if (!Whole.Parent && Whole.Lives == Storage::Heap &&
        !P.Records.linksOf(Whole.T).Forward.empty())
      return plain(S[N].T->getPointeeType()) != Whole.T;
  }
  return false;
}

References::References(const State &S, Program &P, bool KeepsViews)
    : S(S), P(P), KeepsViews(KeepsViews), Counts(S.end()) {
  const auto Note = [&](NodeId To, bool IsOfElement, bool IsInPattern) {
    for (; To; To = S[To].Parent) {
      ++Counts[To].Within;
      Counts[To].OfElements += IsOfElement;
      Counts[To].IsInPattern |= IsInPattern;
    }
  };
  const auto Look = [&](Value V, NodeId From) {
    V = S.resolved(std::move(V));
    if (V.K != Value::Pointer)
      return;
    Note(V.To, From && S[From].K == Node::Cell && isOfElement(S, From, P),
         false);
    Counts[V.To].AtFirst += V.N == AtFirst;
    Counts[V.To].AtLast += V.N == AtLast && S[V.To].K == Node::Chain;
  };
  for (size_t I = 0; I < S.depth(); ++I)
    for (const auto &Slot : S.frame(I).Slots)
      Look(Slot.second, 0);
  for (NodeId N = 1; N < S.end(); ++N)
    if (S.has(N)) {
      forEachValue(S[N], [&](const Value &V) { Look(V, N); });
      forEachInto(S[N],
                  [&](const Pattern &Into) { Note(Into.To, true, true); });
    }
}

/// For an immortal string, summarizes only the suffix that starts at From.
Pattern References::describeFlat(const Node &Flat, const Linear &From) const {
  const Polyhedron &Known = S.known();
  const Contents &Has = Flat.Has;
  Pattern Like;
  Like.K = Pattern::Flat;
  Like.T = Flat.T;
  Like.Values = Has.Values;
  Like.Length = Known.range(Flat.Length - From);
  Like.IsSet = Known.isAtMost(Flat.Length, Has.Set);
  if ((Like.IsText = Has.IsText && (isPlainChar(Flat.T) || !Flat.Parent))) {
    Like.IsTextSet = Like.IsSet || Known.isAtMost(Has.First, Has.Set);
    Like.First = Known.range(Has.First);
    Like.Far = Known.range(Has.Far - From);
  }
  if (Flat.Lives == Storage::Forever) {
    Like.Values = {};
    if (From != 0 || !Has.Literal)
      Like.First = {0, Like.Far.Hi};
  } else if (Like.Length.Lo < Like.Length.Hi &&
             !(Has.IsText && Has.First == Flat.Length - 1)) {
    Like.Bound = Flat.Length;
  }
  return Like;
}

/// Types that are mutually recursive, or recursive through an array, would need
/// patterns of unbounded depth.
constexpr char Nested[] =
    "records that link to each other in this way are not followed";

bool References::describePointer(const Value &V, Pattern &Like,
                                 std::vector<NodeId> &Owned) const {
  const Polyhedron &Known = S.known();
  const Node &To = S[V.To];
  const NodeId Root = S.rootOf(V.To);
  const Count &Refs = Counts[Root];
  const bool IsAtText = To.Has.IsText && Known.isAtMost(0, V.N) &&
                        Known.isAtMost(V.N, To.Has.Far);
  if (To.Lives == Storage::Forever && IsAtText) {
    // Preserve the aliasing while a variable also points to the string.
    if (!To.Has.Literal && Refs.OfElements == 1 && Refs.Within > 1 &&
        KeepsViews)
      return false;
    Like.K = Pattern::Text;
    Like.IsReadOnly = To.IsReadOnly;
    Like.Parts.push_back(describeFlat(To, V.N));
    return true;
  }
  if (To.K == Node::Chain) {
    if (Refs.Within != 1 || V.N != AtFirst || !S.resolved(To.V).isNull() ||
        !S.resolved(To.Back).isNull())
      return false;
    forEachPattern(To.Runs[0].Each, [&](const Pattern &Part) {
      if (Part.K == Pattern::Chain && Part.Parts[0].T == To.T)
        P.giveUp(Nested);
    });
    Like.K = Pattern::Chain;
    Like.MayBeNull = !Known.isLess(0, To.Length);
    Like.Parts.push_back(To.Runs[0].Each);
    Owned.push_back(V.To);
    return true;
  }
  const bool IsBlock =
      S[Root].Lives == Storage::Heap || S[Root].Lives == Storage::Library;
  if (IsBlock && Refs.Within == 1) {
    // A linked struct must be folded into a list segment first.
    if (!V.isAt(Root) ||
        (To.K == Node::Record && !P.Records.linksOf(To.T).Forward.empty()))
      return false;
    std::optional<Pattern> Block = describe(Root, false, Owned);
    if (!Block)
      return false;
    forEachPattern(*Block, [&](const Pattern &Part) {
      if (Part.K == Pattern::Record && Part.T == To.T && &Part != &*Block)
        P.giveUp(Nested);
    });
    Like.K = Pattern::Owns;
    Like.Lives = To.Lives;
    Like.Parts.push_back(std::move(*Block));
    Owned.push_back(Root);
    return true;
  }
  // Wait if only one element points to the block: the element will own it once
  // the variables point elsewhere.
  if (To.K == Node::Blob || !Known.isAtMost(0, V.N) ||
      !Known.isAtMost(V.N, P.largestSize()) ||
      (IsBlock && (Refs.OfElements == Refs.Within ||
                   (Refs.OfElements < 2 && !Refs.IsInPattern))))
    return false;
  Like.K = Pattern::Into;
  Like.To = V.To;
  Like.Values = Known.range(V.N);
  if (IsAtText)
    Like.Bound = Known.isAtMost(V.N, To.Has.First) ? To.Has.First : To.Has.Far;
  else if (To.isArray() && Known.isLess(V.N, To.Length))
    Like.Bound = To.Length - 1;
  return true;
}

std::optional<Pattern> References::describe(NodeId N, bool IsOfChain,
                                            std::vector<NodeId> &Owned) const {
  const Node &Own = S[N];
  Pattern Like;
  Like.T = Own.T;
  switch (Own.K) {
  case Node::Flat:
    return describeFlat(Own, 0);
  case Node::Record: {
    Like.K = Pattern::Record;
    const RecordLinks::Links &Links = P.Records.linksOf(Own.T);
    for (unsigned I = 0; I < Own.Members.size(); ++I) {
      std::optional<Pattern> Member = Pattern();
      Member->K = Pattern::Link;
      Member->T = S[Own.Members[I]].T;
      if (!IsOfChain ||
          (I != Links.Back && !llvm::is_contained(Links.Forward, I)))
        Member = describe(Own.Members[I], false, Owned);
      if (!Member)
        return std::nullopt;
      Like.Parts.push_back(std::move(*Member));
    }
    Like.Ties = tiesOf(S, N, Like.Parts);
    return Like;
  }
  case Node::Row: {
    std::optional<Pattern> All;
    for (const Run &R : Own.Runs) {
      std::optional<Pattern> Each =
          R.Single ? describe(R.Single, false, Owned) : R.Each;
      if (!Each || !(All = All ? either(*All, *Each, S.known()) : Each))
        return std::nullopt;
    }
    Like.K = Pattern::Row;
    Like.Parts.push_back(All ? *All : *blank(Own.T, false, P));
    Like.Length = S.known().range(Own.Length);
    if (Like.Length.Lo < Like.Length.Hi)
      Like.Bound = Own.Length;
    return Like;
  }
  case Node::Cell:
    break;
  default:
    return std::nullopt;
  }
  const Value V = S.resolved(Own.V);
  if (V.K == Value::Number && Own.T->isIntegerType()) {
    Like.K = Pattern::Number;
    Like.Values = S.known().range(V.N);
  } else if (V.K == Value::Any && Own.T->isIntegerType()) {
    Like.K = Pattern::Number;
    Like.Values = P.rangeOf(Own.T);
  } else if (V.K == Value::Function) {
    Like.K = Pattern::Function;
    Like.Functions.push_back(V.F);
  } else if (V.K != Value::Pointer || S[V.To].K == Node::Gone) {
    Like.K = V.K == Value::Unset ? Pattern::Unset
             : V.isNull()        ? Pattern::Null
                                 : Pattern::Any;
  } else if (!describePointer(V, Like, Owned)) {
    return std::nullopt;
  }
  return Like;
}

} // namespace transver::shape
