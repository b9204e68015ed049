//===- ArraySegments.cpp - Operations on array segments -------------------===//

#include "analysis/shape/transfer/Memory.h"

namespace transver::shape {

/// Returns the number of the segment that contains Index, or the number of
/// segments if Index is past the end.
static size_t runOf(Path &On, NodeId Row, const Linear &Index) {
  size_t At = 0;
  while (At < On.S[Row].Runs.size() &&
         !On.decideAtMost(Index + 1, On.S[Row].Runs[At].End))
    ++At;
  return At;
}

NodeId element(Path &On, NodeId Row, const Linear &Index) {
  const size_t At = runOf(On, Row, Index);
  if (!On.require(At < On.S[Row].Runs.size(), "an index may be too large"))
    return 0;
  const Run Old = On.S[Row].Runs[At];
  if (Old.Single) {
    On.assumeAtMost(Old.End, Index + 1);
    return Old.Single;
  }
  const NodeId Own = make(On, Old.Each, Row);
  std::vector<Run> Parts;
  if (!On.known().isAtMost(Index, On.S[Row].beginOf(At)))
    Parts.push_back({Index, 0, Old.Each});
  const bool IsLast = On.known().isAtMost(Old.End, Index + 1);
  Parts.push_back({IsLast ? Old.End : Index + 1, Own, {}});
  if (!IsLast)
    Parts.push_back(Old);
  std::vector<Run> &Runs = On.S.edit(Row).Runs;
  Runs.insert(Runs.erase(Runs.begin() + At), Parts.begin(), Parts.end());
  return Own;
}

size_t cut(Path &On, NodeId Row, const Linear &Index) {
  for (size_t At = 0; At <= On.S[Row].Runs.size(); ++At)
    if (On.known().isEqual(Index, On.S[Row].beginOf(At)))
      return At;
  const size_t At = runOf(On, Row, Index);
  if (At == On.S[Row].Runs.size() || On.S[Row].Runs[At].Single)
    return At;
  std::vector<Run> &Runs = On.S.edit(Row).Runs;
  Runs.insert(Runs.begin() + At, {Index, 0, Runs[At].Each});
  return At + 1;
}

void disown(Pattern &P) {
  forEachPattern(P, [](Pattern &Each) {
    if (Each.K != Pattern::Owns && Each.K != Pattern::Chain)
      return;
    const clang::Type *const T = Each.T;
    Each = Pattern();
    Each.K = Pattern::Any;
    Each.T = T;
  });
}

std::vector<Run> copyRuns(Path &On, NodeId Row, const Linear &From,
                          const Linear &To) {
  const size_t Begin = cut(On, Row, From), End = cut(On, Row, To);
  std::vector<Run> Copies;
  for (size_t I = Begin; I < End; ++I) {
    Run Copy = On.S[Row].Runs[I];
    Copy.End.add(From, -1);
    if (Copy.Single)
      Copy.Single = clone(On, Copy.Single);
    else
      disown(On.S.edit(Row).Runs[I].Each);
    Copies.push_back(std::move(Copy));
  }
  return Copies;
}

void killRuns(Path &On, NodeId Row, size_t Begin, size_t End) {
  for (size_t I = Begin; I < End; ++I) {
    const Node &Own = On.S[Row];
    if (const NodeId Single = Own.Runs[I].Single)
      kill(On, Single);
    else if (Own.Runs[I].Each.owns() && !On.isOver() &&
             !On.known().isAtMost(Own.Runs[I].End, Own.beginOf(I)))
      On.P.doubtBlock();
  }
}

void replaceRuns(Path &On, NodeId Row, const Linear &From, const Linear &To,
                 std::vector<Run> New) {
  change(On, Row);
  const size_t Begin = cut(On, Row, From), End = cut(On, Row, To);
  if (!On.require(Begin < End && !New.empty(), "an array is not followed"))
    return;
  killRuns(On, Row, Begin, End);
  for (Run &R : New) {
    R.End.add(From);
    if (R.Single)
      On.S.edit(R.Single).Parent = Row;
  }
  std::vector<Run> &Runs = On.S.edit(Row).Runs;
  New.back().End = Runs[End - 1].End;
  Runs.insert(Runs.erase(Runs.begin() + Begin, Runs.begin() + End), New.begin(),
              New.end());
}

} // namespace transver::shape
