//===- Summarize.cpp - Computing the pattern of a node --------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/abstraction/Summarize.h"
#include "engines/shapes/domain/Patterns.h"
#include "engines/shapes/domain/SizeRelations.h"

namespace transver::shape {

/// Returns true if the scalar node \p N is part of an array element, or is a
/// member other than a link in a list or tree node.
static bool isElementData(const State &S, NodeId N, ShapeContext &Ctx) {
  for (NodeId Part = N; S[Part].Parent; Part = S[Part].Parent) {
    const Node &Whole = S[S[Part].Parent];
    if (Whole.K == Node::Array)
      return true;
    if (!Whole.Parent && Whole.Lifetime == Storage::Heap &&
        !Ctx.Records.linksOf(Whole.T).Forward.empty())
      return canonicalType(S[N].T->getPointeeType()) != Whole.T;
  }
  return false;
}

References::References(const State &S, ShapeContext &Ctx, bool KeepsViews)
    : S(S), Ctx(Ctx), KeepsViews(KeepsViews), Counts(S.end()) {
  const auto Note = [&](NodeId To, bool IsOfElement, bool IsInPattern) {
    for (; To; To = S[To].Parent) {
      ++Counts[To].Within;
      Counts[To].FromElements += IsOfElement;
      Counts[To].IsInPattern |= IsInPattern;
    }
  };
  const auto Look = [&](Value V, NodeId From) {
    V = S.resolved(std::move(V));
    if (V.K != Value::Pointer)
      return;
    Note(V.To, From && S[From].K == Node::Cell && isElementData(S, From, Ctx),
         false);
    Counts[V.To].AtFirst += V.N == AtFirst;
    Counts[V.To].AtLast += V.N == AtLast && S[V.To].K == Node::ListSegment;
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

/// Returns the pattern of Array. For a string that is never deallocated
/// (Storage::Immortal), it describes only the suffix that starts at From.
Pattern References::summarizeNumericArray(const Node &Array,
                                          const LinearExpr &From) const {
  const Polyhedron &Known = S.numbers();
  const Contents &Elements = Array.Elements;
  Pattern Like;
  Like.K = Pattern::NumericArray;
  Like.T = Array.T;
  Like.Values = Elements.Values;
  Like.Length = Known.bounds(Array.Length - From);
  Like.IsInitialized = Known.isAtMost(Array.Length, Elements.InitLength);
  if ((Like.IsString =
           Elements.IsString && (isPlainChar(Array.T) || !Array.Parent))) {
    Like.IsStringInitialized =
        Like.IsInitialized ||
        Known.isAtMost(Elements.FirstNul, Elements.InitLength);
    Like.FirstNul = Known.bounds(Elements.FirstNul);
    Like.KnownNul = Known.bounds(Elements.KnownNul - From);
  }
  if (Array.Lifetime == Storage::Immortal) {
    Like.Values = {};
    if (From != 0 || !Elements.Literal)
      Like.FirstNul = {0, Like.KnownNul.Hi};
  } else if (Like.Length.Lo < Like.Length.Hi &&
             !(Elements.IsString && Elements.FirstNul == Array.Length - 1)) {
    Like.Bound = Array.Length;
  }
  return Like;
}

/// The message for types that are mutually recursive, or recursive through an
/// array. Summarizing such types would need patterns of unbounded depth.
constexpr char Nested[] = "unsupported: structs that are mutually recursive or "
                          "linked through an array";

bool References::summarizePointer(const Value &V, Pattern &Like,
                                  std::vector<NodeId> &Owned) const {
  const Polyhedron &Known = S.numbers();
  const Node &To = S[V.To];
  const NodeId Root = S.rootOf(V.To);
  const Count &Refs = Counts[Root];
  const bool IsInString = To.Elements.IsString && Known.isAtMost(0, V.N) &&
                          Known.isAtMost(V.N, To.Elements.KnownNul);
  if (To.Lifetime == Storage::Immortal && IsInString) {
    // Do not summarize the string while a variable also points to it, because
    // the summary would lose the fact that the two pointers alias.
    if (!To.Elements.Literal && Refs.FromElements == 1 && Refs.Within > 1 &&
        KeepsViews)
      return false;
    Like.K = Pattern::String;
    Like.IsReadOnly = To.IsReadOnly;
    Like.Parts.push_back(summarizeNumericArray(To, V.N));
    return true;
  }
  if (To.K == Node::ListSegment) {
    if (Refs.Within != 1 || V.N != AtFirst || !S.resolved(To.V).isNull() ||
        !S.resolved(To.Back).isNull())
      return false;
    forEachPattern(To.Segments[0].Each, [&](const Pattern &Part) {
      if (Part.K == Pattern::ListSegment && Part.Parts[0].T == To.T)
        Ctx.giveUp(Nested);
    });
    Like.K = Pattern::ListSegment;
    Like.MayBeNull = !Known.isLess(0, To.Length);
    Like.Parts.push_back(To.Segments[0].Each);
    Owned.push_back(V.To);
    return true;
  }
  const bool IsBlock =
      S[Root].Lifetime == Storage::Heap || S[Root].Lifetime == Storage::Library;
  if (IsBlock && Refs.Within == 1) {
    // A linked struct must be folded into a list segment first.
    if (!V.isAt(Root) ||
        (To.K == Node::Struct && !Ctx.Records.linksOf(To.T).Forward.empty()))
      return false;
    std::optional<Pattern> Block = summarize(Root, false, Owned);
    if (!Block)
      return false;
    forEachPattern(*Block, [&](const Pattern &Part) {
      if (Part.K == Pattern::Struct && Part.T == To.T && &Part != &*Block)
        Ctx.giveUp(Nested);
    });
    Like.K = Pattern::Owns;
    Like.Lifetime = To.Lifetime;
    Like.Parts.push_back(std::move(*Block));
    Owned.push_back(Root);
    return true;
  }
  // Do not summarize yet if only one element points to the block. Once no
  // variable points to the block, that element can be summarized more precisely
  // as the block's only owner.
  if (To.K == Node::Untyped || !Known.isAtMost(0, V.N) ||
      !Known.isAtMost(V.N, Ctx.maxObjectSize()) ||
      (IsBlock && (Refs.FromElements == Refs.Within ||
                   (Refs.FromElements < 2 && !Refs.IsInPattern))))
    return false;
  Like.K = Pattern::Into;
  Like.To = V.To;
  Like.Values = Known.bounds(V.N);
  if (IsInString)
    Like.Bound = Known.isAtMost(V.N, To.Elements.FirstNul)
                     ? To.Elements.FirstNul
                     : To.Elements.KnownNul;
  else if (To.isArray() && Known.isLess(V.N, To.Length))
    Like.Bound = To.Length - 1;
  return true;
}

std::optional<Pattern> References::summarize(NodeId N, bool IsListNode,
                                             std::vector<NodeId> &Owned) const {
  const Node &Obj = S[N];
  Pattern Like;
  Like.T = Obj.T;
  switch (Obj.K) {
  case Node::NumericArray:
    return summarizeNumericArray(Obj, 0);
  case Node::Struct: {
    Like.K = Pattern::Struct;
    const RecordLinks::Links &Links = Ctx.Records.linksOf(Obj.T);
    for (unsigned I = 0; I < Obj.Members.size(); ++I) {
      std::optional<Pattern> Member = Pattern();
      Member->K = Pattern::Link;
      Member->T = S[Obj.Members[I]].T;
      if (!IsListNode ||
          (I != Links.Back && !llvm::is_contained(Links.Forward, I)))
        Member = summarize(Obj.Members[I], false, Owned);
      else if (Links.InUnion)
        // Writing the link has invalidated the other members of its union.
        if ((Member = blankPattern(Member->T, false, Ctx)))
          Member->Parts[*Links.InUnion].K = Pattern::Link;
      if (!Member)
        return std::nullopt;
      Like.Parts.push_back(std::move(*Member));
    }
    Like.SizeRelations = sizeRelationsOf(S, N, Like.Parts);
    return Like;
  }
  case Node::Array: {
    std::optional<Pattern> All;
    for (const ArraySegment &R : Obj.Segments) {
      std::optional<Pattern> Each =
          R.Single ? summarize(R.Single, false, Owned) : R.Each;
      if (!Each || !(All = All ? joinPatterns(*All, *Each, S.numbers()) : Each))
        return std::nullopt;
    }
    Like.K = Pattern::Array;
    Like.Parts.push_back(All ? *All : *blankPattern(Obj.T, false, Ctx));
    Like.Length = S.numbers().bounds(Obj.Length);
    if (Like.Length.Lo < Like.Length.Hi)
      Like.Bound = Obj.Length;
    return Like;
  }
  case Node::Cell:
    break;
  default:
    return std::nullopt;
  }
  const Value V = S.resolved(Obj.V);
  if (V.K == Value::Number && Obj.T->isIntegerType()) {
    Like.K = Pattern::Number;
    Like.Values = S.numbers().bounds(V.N);
  } else if (V.K == Value::Unknown && Obj.T->isIntegerType()) {
    Like.K = Pattern::Number;
    Like.Values = Ctx.rangeOf(Obj.T);
  } else if (V.K == Value::Function) {
    Like.K = Pattern::Function;
    Like.Functions.push_back(V.F);
  } else if (V.K != Value::Pointer || S[V.To].K == Node::Invalid) {
    Like.K = V.K == Value::Uninit ? Pattern::Uninit
             : V.isNull()         ? Pattern::Null
                                  : Pattern::Unknown;
  } else if (!summarizePointer(V, Like, Owned)) {
    return std::nullopt;
  }
  return Like;
}

} // namespace transver::shape
