//===- Fold.cpp - Heap abstraction ----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/abstraction/Fold.h"
#include "engines/shapes/abstraction/GarbageCollect.h"
#include "engines/shapes/abstraction/Summarize.h"
#include "engines/shapes/domain/Patterns.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver::shape {
namespace {

/// Marks the nodes \p Summarized and their subobjects as invalid. Called after
/// a summary (a Pattern) has taken their place.
void retire(State &S, llvm::ArrayRef<NodeId> Summarized) {
  std::vector<NodeId> All;
  for (NodeId N : Summarized)
    S.forEachPart(N, [&](NodeId Part) { All.push_back(Part); });
  for (NodeId N : All)
    S.edit(N) = Node();
}

/// Returns true if Cell points into Array or is an integer that may index it.
bool mayIndex(NodeId Array, const Node &Cell) {
  return Cell.K == Node::Cell &&
         (Cell.V.K == Value::Pointer
              ? Cell.V.To == Array
              : Cell.V.K == Value::Number && Cell.T->isIntegerType());
}

class Folder {
public:
  Folder(State &S, ShapeContext &Ctx, const llvm::BitVector *InUse)
      : S(S), Ctx(Ctx), InUse(InUse) {
    if (!InUse)
      return;
    for (const auto &[Slot, V] : S.top().Slots)
      if (Slot < InUse->size() && (*InUse)[Slot] && S[V.To].K == Node::Cell)
        CellsInUse.push_back(V.To);
  }

  /// Tries to fold each node into a list segment or an array segment. Returns
  /// true if the state changed.
  bool sweep() {
    const std::vector<NodeId> All = S.reachableNodes();
    std::optional<References> Now;
    bool HasChanged = false;
    for (NodeId N : llvm::reverse(All)) {
      const Node &Obj = S[N];
      lookForUnionLink(N);
      const bool IsLinked = Obj.K == Node::Struct && !Obj.Parent &&
                            Obj.Lifetime == Storage::Heap &&
                            !Ctx.Records.linksOf(Obj.T).Forward.empty();
      if (!IsLinked && Obj.K != Node::ListSegment && Obj.K != Node::Array)
        continue;
      if (!Now)
        Refs = &Now.emplace(S, Ctx, InUse != nullptr);
      if (IsLinked                     ? foldStruct(N)
          : Obj.K == Node::ListSegment ? concatenate(N)
                                       : foldElements(N)) {
        HasChanged = true;
        Now.reset();
      }
    }
    return HasChanged;
  }

  void mergeSegments(NodeId Array);

private:
  Value linkOf(NodeId Struct, unsigned Member) const {
    return S.resolved(
        S[Ctx.Records.linksOf(S[Struct].T).cellOf(S, Struct, Member)].V);
  }
  void lookForUnionLink(NodeId Struct);
  void lookForBackLink(NodeId Struct);
  bool foldStruct(NodeId Struct);
  bool concatenate(NodeId List);
  bool foldElements(NodeId Array);
  bool forgetDuplicates(NodeId Array);
  bool isIndexInUse(NodeId Array, const LinearExpr &Index) const;
  bool isTrackedIndex(NodeId Array, const LinearExpr &Border) const;

  State &S;
  ShapeContext &Ctx;
  const llvm::BitVector *const InUse;
  llvm::SmallVector<NodeId, 8>
      CellsInUse; ///< The cells of the variables in InUse.
  const References *Refs = nullptr;
};

/// A pointer in a union often is not a link, so it counts as one only once it
/// connects three heap blocks of the same type.
void Folder::lookForUnionLink(NodeId Struct) {
  const clang::Type *const T = S[Struct].T;
  const auto IsBlock = [&](NodeId N) {
    return N && S[N].K == Node::Struct && S[N].T == T && !S[N].Parent &&
           S[N].Lifetime == Storage::Heap;
  };
  if (!IsBlock(Struct) || isUnion(S[Struct]) ||
      !Ctx.Records.linksOf(T).Forward.empty())
    return;
  for (unsigned I = 0; I < S[Struct].Members.size(); ++I) {
    const Node &Union = S[S[Struct].Members[I]];
    for (unsigned J = 0; isUnion(Union) && J < Union.Members.size(); ++J) {
      const auto Next = [&](NodeId N) -> NodeId {
        const Node &Cell = S[S[S[N].Members[I]].Members[J]];
        return Cell.K == Node::Cell && Cell.V.K == Value::Pointer ? Cell.V.To
                                                                  : 0;
      };
      if (IsBlock(Next(Struct)) && IsBlock(Next(Next(Struct)))) {
        Ctx.Records.recordUnionLink(T, I, J);
        Ctx.NeedsRestart = true;
        return;
      }
    }
  }
}

void Folder::lookForBackLink(NodeId Struct) {
  const clang::Type *const T = S[Struct].T;
  const RecordLinks::Links Links = Ctx.Records.linksOf(T);
  if (Links.Back)
    return;
  for (unsigned One : Links.Forward) {
    const Value Next = linkOf(Struct, One);
    if (Next.K != Value::Pointer || Next.To == Struct ||
        S[Next.To].K != Node::Struct || S[Next.To].T != T)
      continue;
    for (unsigned Other : Links.Forward)
      if (One != Other && linkOf(Next.To, Other).isAt(Struct) &&
          // In a cycle of two nodes every link looks like a back link, so
          // record only the first candidate.
          !Ctx.Records.linksOf(T).Back) {
        Ctx.Records.recordBackLink(T, One, Other);
        Ctx.NeedsRestart = true;
      }
  }
}

/// Folds a linked struct, with any complete subtrees below it, into a list
/// segment.
bool Folder::foldStruct(NodeId Struct) {
  lookForBackLink(Struct);
  const References::Count &Own = Refs->to(Struct);
  if (Ctx.isOver() || Own.Within != Own.AtFirst ||
      llvm::any_of(CellsInUse, [&](NodeId Cell) {
        return S.resolved(S[Cell].V).isAt(Struct);
      }))
    return false;
  const clang::Type *const T = S[Struct].T;
  const RecordLinks::Links &Links = Ctx.Records.linksOf(T);
  std::vector<NodeId> Summarized = {Struct};
  std::optional<Pattern> Each = Refs->summarize(Struct, true, Summarized);
  Node New;
  New.V = Value::null();
  New.Back = Links.Back ? linkOf(Struct, *Links.Back) : Value::null();
  New.Length = 1;
  // Set once a link is found that does not point to an absorbed subtree. Such a
  // link can serve as the outgoing link of the segment.
  bool HasFreeLink = false;
  for (unsigned Member : Links.Forward) {
    const Value Next = linkOf(Struct, Member);
    const Node &Below = S[Next.To];
    if (!Each || Next.K == Value::Uninit || New.Back.K == Value::Uninit)
      return false;
    if (Links.Forward.size() > 1 && Below.K == Node::ListSegment &&
        Below.T == T && Next.N == AtFirst && Refs->to(Next.To).Within == 1 &&
        S.resolved(Below.V).isNull() &&
        (!Links.Back || S.resolved(Below.Back).isAt(Struct))) {
      Each = joinPatterns(*Each, Below.Segments[0].Each, S.numbers());
      New.Length.add(Below.Length);
      Summarized.push_back(Next.To);
      continue;
    }
    HasFreeLink = true;
    if (!Next.isNull() && !std::exchange(New.V, Next).isNull())
      return false;
  }
  if (!Each)
    return false;
  // A back link to this struct will point to the last node of the segment that
  // absorbs it.
  const Value Last = Value::pointer(Struct, AtLast);
  const auto LinksBack = [&](Value &V) {
    if (S.resolved(V).isAt(Struct))
      V = Last;
  };
  retire(S, Summarized);
  if (Links.Back && HasFreeLink) {
    LinksBack(New.Back);
    for (NodeId N = 1; N < S.end(); ++N)
      if (S.has(N) && S[N].T == T && S[N].K == Node::ListSegment)
        LinksBack(S.edit(N).Back);
      else if (S.has(N) && S[N].T == T && S[N].K == Node::Struct)
        LinksBack(S.edit(S[N].Members[*Links.Back]).V);
  }
  New.K = Node::ListSegment;
  New.Lifetime = Storage::Heap;
  New.T = T;
  New.Segments.push_back({0, 0, std::move(*Each)});
  S.edit(Struct) = std::move(New);
  return true;
}

/// Concatenates a list segment with the one that follows it.
bool Folder::concatenate(NodeId List) {
  const Node &Obj = S[List];
  const Value Next = S.resolved(Obj.V);
  if (!Next.isAt(Next.To, AtFirst) || Next.To == List)
    return false;
  const Node Successor = S[Next.To];
  const bool LinksBack = Ctx.Records.linksOf(Obj.T).Back.has_value();
  if (Successor.K != Node::ListSegment || Successor.T != Obj.T ||
      Refs->to(Next.To).AtFirst != 1 || Refs->to(List).AtLast != LinksBack ||
      (LinksBack && !S.resolved(Successor.Back).isAt(List, AtLast)))
    return false;
  // If the last node has an invalid link instead of a null one, the program
  // must recognize the end of the list by that node's data. Keep the node
  // separate, so that its data is not lost.
  if (const Value End = S.resolved(Successor.V);
      Successor.Length == 1 &&
      (End.K == Value::Unknown || (End.K == Value::Number && !End.isNull())))
    return false;
  std::optional<Pattern> Both = joinPatterns(
      Obj.Segments[0].Each, Successor.Segments[0].Each, S.numbers());
  if (!Both)
    return false;
  // If the first node of a list holds a different kind of data than the
  // following nodes, it is probably a sentinel. Keep it separate.
  if (Obj.Length == 1 && !isSameKind(*Both, Successor.Segments[0].Each)) {
    bool IsFirst = true;
    for (NodeId N = 1; N < S.end(); ++N)
      IsFirst &= !S.has(N) || N == Next.To || S[N].K != Node::ListSegment ||
                 !S.resolved(S[N].V).isAt(List);
    if (IsFirst)
      return false;
  }
  Node &Whole = S.edit(List);
  Whole.Segments[0].Each = std::move(*Both);
  Whole.Length.add(Successor.Length);
  Whole.V = Successor.V;
  Node &Alias = S.edit(Next.To);
  Alias.K = Node::Forwarding;
  Alias.Segments.clear();
  Alias.V = Value::any();
  Alias.Back = Value::pointer(List, AtLast);
  return true;
}

/// Returns true if a function on the stack holds Index in a variable or uses it
/// as a literal subscript.
bool Folder::isIndexInUse(NodeId Array, const LinearExpr &Index) const {
  for (size_t I = 1; InUse && I < S.depth(); ++I) {
    const Frame &F = S.frame(I);
    if (!F.Func)
      continue;
    if (llvm::any_of(F.Func->Indices, [&](uint64_t N) { return Index == N; }))
      return true;
    for (const auto &[Slot, Variable] : F.Slots)
      if (const Node &Cell = S[Variable.To];
          F.Func->variableAt(Slot) && !F.Func->isFlag(Slot) &&
          mayIndex(Array, Cell) && S.numbers().isEqual(Cell.V.N, Index))
        return true;
  }
  return false;
}

/// Returns true if Array is an option table for getopt_long(). It is not
/// folded, because it matters which option takes an argument.
bool isOptionTable(const Node &Row) {
  constexpr Int MaxOptions = 32;
  const RecordDecl *const Each = Row.T->getAsRecordDecl();
  return Each && Each->getIdentifier() && Each->getName() == "option" &&
         Row.Length.isConstant() && Row.Length.Constant <= MaxOptions &&
         Each->getASTContext().getSourceManager().isInSystemHeader(
             Each->getLocation());
}

/// Replaces an individually represented element of \p Array with a summary (a
/// Pattern) if no pointer points to it. Repeats this for the other elements,
/// and returns true if the state changed.
bool Folder::foldElements(NodeId Array) {
  if (isOptionTable(S[Array]))
    return false;
  for (size_t I = 0; I < S[Array].Segments.size(); ++I) {
    const NodeId Single = S[Array].Segments[I].Single;
    if (!Single || Refs->to(Single).Within)
      continue;
    std::vector<NodeId> Summarized = {Single};
    std::optional<Pattern> Each = Refs->summarize(Single, false, Summarized);
    // Do not summarize an element whose index is in use if the summary would
    // lose the length of an array or string in that element.
    bool HasArrays = false;
    if (Each)
      forEachPattern(*Each, [&](const Pattern &Part) {
        HasArrays |= Part.K == Pattern::Array ||
                     (Part.K == Pattern::NumericArray &&
                      (Part.IsString || !Part.IsInitialized ||
                       Part.Length.Lo < Part.Length.Hi));
      });
    if (!Each || (HasArrays && isIndexInUse(Array, S[Array].beginOf(I))))
      continue;
    retire(S, Summarized);
    ArraySegment &R = S.edit(Array).Segments[I];
    R.Single = 0;
    R.Each = std::move(*Each);
    // Folding only removes references, so the reference counts remain upper
    // bounds for the next element.
    foldElements(Array);
    return true;
  }
  return forgetDuplicates(Array);
}

/// If several elements of \p Array point to the same heap block, replaces all
/// but the first pointer with unknown values. Such duplicates arise when a
/// program shifts elements down to close a gap, which leaves a stale copy of
/// the last element. Returns true if the state changed.
bool Folder::forgetDuplicates(NodeId Array) {
  llvm::SmallDenseSet<NodeId, 8> Seen;
  std::vector<NodeId> Duplicates;
  for (size_t I = 0; I < S[Array].Segments.size(); ++I) {
    const NodeId Single = S[Array].Segments[I].Single;
    if (!Single || Refs->to(Single).Within ||
        isIndexInUse(Array, S[Array].beginOf(I)))
      continue;
    S.forEachPart(Single, [&](NodeId Cell) {
      const Value V = S.resolved(S[Cell].V);
      const References::Count &To = Refs->to(V.To);
      if (S[Cell].K == Node::Cell && S[V.To].Lifetime == Storage::Heap &&
          To.Within == To.FromElements && !Seen.insert(V.To).second)
        Duplicates.push_back(Cell);
    });
  }
  for (NodeId Cell : Duplicates)
    S.edit(Cell).V = Value::any();
  return !Duplicates.empty();
}

/// Returns true if some variable or member holds the index \p Border or the
/// index before it. In that case the boundary between array segments at
/// \p Border is worth keeping.
bool Folder::isTrackedIndex(NodeId Array, const LinearExpr &Border) const {
  for (NodeId N = 1; N < S.end(); ++N)
    if (S.has(N) && mayIndex(Array, S[N]) &&
        S.numbers().isWithin(Border - S[N].V.N, {0, 1}))
      return true;
  return false;
}

/// Returns true if the pattern holds no usable data, as in the spare capacity
/// of an array.
bool isSpare(const Pattern &Of) {
  return Of.K == Pattern::Uninit ||
         (Of.K == Pattern::Unknown && Of.T->isPointerType()) ||
         (Of.K == Pattern::NumericArray && !Of.IsInitialized && !Of.IsString) ||
         (Of.K >= Pattern::Struct && Of.K != Pattern::NumericArray &&
          llvm::all_of(Of.Parts, isSpare));
}

void Folder::mergeSegments(NodeId Array) {
  enum MergeReason { Alike, Unmarked, TooMany };
  const auto JoinOne = [&](MergeReason Reason) {
    const std::vector<ArraySegment> &Segments = S[Array].Segments;
    // Count the runs of segments whose elements have the same structure. Arrays
    // with two runs, such as used elements followed by null pointers, are
    // common, and the runs are worth keeping apart.
    size_t Kinds = 0;
    const Pattern *Last = nullptr;
    for (const ArraySegment &R : Segments)
      if (!R.Single && !isSpare(R.Each))
        if (const Pattern *Before = std::exchange(Last, &R.Each);
            !Before || !isSameKind(*Before, R.Each))
          ++Kinds;
    constexpr size_t MaxSegments = 7;
    for (size_t I = 1; I < Segments.size(); ++I) {
      const ArraySegment &Left = Segments[I - 1], &Right = Segments[I];
      if (Left.Single || Right.Single)
        continue;
      const bool AreSpare = isSpare(Left.Each) && isSpare(Right.Each);
      if (Reason == Alike ? !AreSpare && !isSameKind(Left.Each, Right.Each)
          : Reason == Unmarked
              ? (Kinds <= 2 && !Left.Each.MayBeNull && !Right.Each.MayBeNull) ||
                    isSpare(Left.Each) || isSpare(Right.Each) ||
                    isTrackedIndex(Array, Left.End)
              : Segments.size() <= MaxSegments)
        continue;
      if (std::optional<Pattern> Both =
              joinPatterns(Left.Each, Right.Each, S.numbers())) {
        std::vector<ArraySegment> &Own = S.edit(Array).Segments;
        Own[I].Each = std::move(*Both);
        Own.erase(Own.begin() + I - 1);
        return true;
      }
    }
    return false;
  };
  while (JoinOne(Alike) || JoinOne(Unmarked) || JoinOne(TooMany))
    ;
}

} // namespace

void fold(State &S, ShapeContext &Ctx, const llvm::BitVector *InUse) {
  if (Ctx.Unrolls)
    return;
  for (Folder Steps(S, Ctx, InUse);;) {
    for (NodeId N = 1; N < S.end(); ++N)
      if (S.has(N) && S[N].K == Node::Array)
        Steps.mergeSegments(N);
    const bool HasChanged = !Ctx.isOver() && Steps.sweep();
    collectGarbage(S, Ctx);
    if (!HasChanged)
      break;
  }
  simplify(S, Ctx);
}

bool foldSegments(State &S, ShapeContext &Ctx, NodeId Array, size_t Begin,
                  size_t End) {
  const References Refs(S, Ctx);
  std::vector<NodeId> Summarized;
  std::optional<Pattern> All;
  for (size_t I = Begin; I < End; ++I) {
    const ArraySegment &R = S[Array].Segments[I];
    if (R.Single)
      Summarized.push_back(R.Single);
    const std::optional<Pattern> Each =
        R.Single ? Refs.summarize(R.Single, false, Summarized) : R.Each;
    if (!Each || !(All = All ? joinPatterns(*All, *Each, S.numbers()) : Each))
      return false;
  }
  retire(S, Summarized);
  std::vector<ArraySegment> &Segments = S.edit(Array).Segments;
  Segments[End - 1].Single = 0;
  Segments[End - 1].Each = std::move(*All);
  Segments.erase(Segments.begin() + Begin, Segments.begin() + End - 1);
  return true;
}

} // namespace transver::shape
