//===- ArraySegments.cpp - Operations on array segments -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/transfer/MemoryAccess.h"

namespace transver::shape {

/// Returns the number of the segment that contains Index, or the number of
/// segments if Index is past the end.
static size_t findSegment(Path &Exec, NodeId Array, const LinearExpr &Index) {
  size_t At = 0;
  while (At < Exec.S[Array].Segments.size() &&
         !Exec.decideAtMost(Index + 1, Exec.S[Array].Segments[At].End))
    ++At;
  return At;
}

NodeId focusElement(Path &Exec, NodeId Array, const LinearExpr &Index) {
  const size_t At = findSegment(Exec, Array, Index);
  if (!Exec.require(At < Exec.S[Array].Segments.size(),
                    "an array index may be out of bounds"))
    return 0;
  const ArraySegment Old = Exec.S[Array].Segments[At];
  if (Old.Single) {
    Exec.assumeAtMost(Old.End, Index + 1);
    return Old.Single;
  }
  const NodeId Obj = materialize(Exec, Old.Each, Array);
  std::vector<ArraySegment> Parts;
  if (!Exec.numbers().isAtMost(Index, Exec.S[Array].beginOf(At)))
    Parts.push_back({Index, 0, Old.Each});
  const bool IsLast = Exec.numbers().isAtMost(Old.End, Index + 1);
  Parts.push_back({IsLast ? Old.End : Index + 1, Obj, {}});
  if (!IsLast)
    Parts.push_back(Old);
  std::vector<ArraySegment> &Segments = Exec.S.edit(Array).Segments;
  Segments.insert(Segments.erase(Segments.begin() + At), Parts.begin(),
                  Parts.end());
  return Obj;
}

size_t splitAt(Path &Exec, NodeId Array, const LinearExpr &Index) {
  for (size_t At = 0; At <= Exec.S[Array].Segments.size(); ++At)
    if (Exec.numbers().isEqual(Index, Exec.S[Array].beginOf(At)))
      return At;
  const size_t At = findSegment(Exec, Array, Index);
  if (At == Exec.S[Array].Segments.size() || Exec.S[Array].Segments[At].Single)
    return At;
  std::vector<ArraySegment> &Segments = Exec.S.edit(Array).Segments;
  Segments.insert(Segments.begin() + At, {Index, 0, Segments[At].Each});
  return At + 1;
}

void disown(Pattern &P) {
  forEachPattern(P, [](Pattern &Each) {
    if (Each.K == Pattern::Owns || Each.K == Pattern::ListSegment)
      Each.forget();
  });
}

std::vector<ArraySegment> copySegments(Path &Exec, NodeId Array,
                                       const LinearExpr &From,
                                       const LinearExpr &To) {
  const size_t Begin = splitAt(Exec, Array, From),
               End = splitAt(Exec, Array, To);
  std::vector<ArraySegment> Copies;
  for (size_t I = Begin; I < End; ++I) {
    ArraySegment Copy = Exec.S[Array].Segments[I];
    Copy.End.add(From, -1);
    if (Copy.Single)
      Copy.Single = clone(Exec, Copy.Single);
    else
      disown(Exec.S.edit(Array).Segments[I].Each);
    Copies.push_back(std::move(Copy));
  }
  return Copies;
}

void killSegments(Path &Exec, NodeId Array, size_t Begin, size_t End) {
  for (size_t I = Begin; I < End; ++I) {
    const Node &Obj = Exec.S[Array];
    if (const NodeId Single = Obj.Segments[I].Single)
      kill(Exec, Single);
    else if (Obj.Segments[I].Each.owns() && !Exec.isOver() &&
             !Exec.numbers().isAtMost(Obj.Segments[I].End, Obj.beginOf(I)))
      Exec.Ctx.reportLeak();
  }
}

void replaceSegments(Path &Exec, NodeId Array, const LinearExpr &From,
                     const LinearExpr &To, std::vector<ArraySegment> New) {
  prepareWrite(Exec, Array);
  const size_t Begin = splitAt(Exec, Array, From),
               End = splitAt(Exec, Array, To);
  if (!Exec.require(Begin < End && !New.empty(),
                    "unsupported: write to this range of array elements"))
    return;
  killSegments(Exec, Array, Begin, End);
  for (ArraySegment &R : New) {
    R.End.add(From);
    if (R.Single)
      Exec.S.edit(R.Single).Parent = Array;
  }
  std::vector<ArraySegment> &Segments = Exec.S.edit(Array).Segments;
  New.back().End = Segments[End - 1].End;
  Segments.insert(
      Segments.erase(Segments.begin() + Begin, Segments.begin() + End),
      New.begin(), New.end());
}

} // namespace transver::shape
