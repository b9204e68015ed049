//===- Fold.cpp - Heap abstraction ----------------------------------------===//

#include "analysis/shape/abstraction/Fold.h"
#include "analysis/shape/abstraction/Summarize.h"
#include "analysis/shape/domain/Patterns.h"
#include "analysis/shape/abstraction/GarbageCollect.h"
#include "clang/Basic/SourceManager.h"

using namespace clang;

namespace transver::shape {
namespace {

/// Invalidates nodes that a pattern has replaced.
void retire(State &S, llvm::ArrayRef<NodeId> Described) {
  std::vector<NodeId> All;
  for (NodeId N : Described)
    S.forEachPart(N, [&](NodeId Part) { All.push_back(Part); });
  for (NodeId N : All)
    S.edit(N) = Node();
}

/// Returns true if Cell points into Array or is an integer that may index it.
bool isPlaceIn(NodeId Row, const Node &Cell) {
  return Cell.K == Node::Cell &&
         (Cell.V.K == Value::Pointer
              ? Cell.V.To == Row
              : Cell.V.K == Value::Number && Cell.T->isIntegerType());
}

class Folder {
public:
  Folder(State &S, Program &P, const llvm::BitVector *For)
      : S(S), P(P), For(For) {
    if (!For)
      return;
    for (const auto &[Slot, V] : S.top().Slots)
      if (Slot < For->size() && (*For)[Slot] && S[V.To].K == Node::Cell)
        AtHand.push_back(V.To);
  }

  /// Tries a folding step on each node. Returns true if the state changed.
  bool sweep() {
    const std::vector<NodeId> All = S.inOrder();
    std::optional<References> Now;
    bool HasChanged = false;
    for (NodeId N : llvm::reverse(All)) {
      const Node &Own = S[N];
      const bool IsLinked = Own.K == Node::Record && !Own.Parent &&
                            Own.Lives == Storage::Heap &&
                            !P.Records.linksOf(Own.T).Forward.empty();
      if (!IsLinked && Own.K != Node::Chain && Own.K != Node::Row)
        continue;
      if (!Now)
        Refs = &Now.emplace(S, P, For != nullptr);
      if (IsLinked               ? toChain(N)
          : Own.K == Node::Chain ? takeNext(N)
                                 : toRuns(N)) {
        HasChanged = true;
        Now.reset();
      }
    }
    return HasChanged;
  }

  void joinRuns(NodeId Row);

private:
  Value linkOf(NodeId Record, unsigned Member) const {
    return S.resolved(S[S[Record].Members[Member]].V);
  }
  void lookForBackLink(NodeId Record);
  bool toChain(NodeId Record);
  bool takeNext(NodeId Chain);
  bool toRuns(NodeId Row);
  bool forgetTwin(NodeId Row);
  bool isAtHand(NodeId Row, const Linear &Index) const;
  bool isMarked(NodeId Row, const Linear &Border) const;

  State &S;
  Program &P;
  const llvm::BitVector *const For;
  llvm::SmallVector<NodeId, 8> AtHand; ///< The cells of the variables in InUse.
  const References *Refs = nullptr;
};

void Folder::lookForBackLink(NodeId Record) {
  const clang::Type *const T = S[Record].T;
  const RecordLinks::Links Links = P.Records.linksOf(T);
  if (Links.Back)
    return;
  for (unsigned One : Links.Forward) {
    const Value Next = linkOf(Record, One);
    if (Next.K != Value::Pointer || Next.To == Record ||
        S[Next.To].K != Node::Record || S[Next.To].T != T)
      continue;
    for (unsigned Other : Links.Forward)
      if (One != Other && linkOf(Next.To, Other).isAt(Record) &&
          // In a cycle of two nodes every link looks like a back link. Take
          // only the first.
          !P.Records.linksOf(T).Back) {
        P.Records.learnBackLink(T, One, Other);
        P.IsOutdated = true;
      }
  }
}

/// Folds a linked struct, with any complete subtrees below it, into a list
/// segment.
bool Folder::toChain(NodeId Record) {
  lookForBackLink(Record);
  const References::Count &Own = Refs->to(Record);
  if (P.isOver() || Own.Within != Own.AtFirst ||
      llvm::any_of(AtHand, [&](NodeId Cell) {
        return S.resolved(S[Cell].V).isAt(Record);
      }))
    return false;
  const clang::Type *const T = S[Record].T;
  const RecordLinks::Links &Links = P.Records.linksOf(T);
  std::vector<NodeId> Described = {Record};
  std::optional<Pattern> Each = Refs->describe(Record, true, Described);
  Node New;
  New.V = Value::null();
  New.Back = Links.Back ? linkOf(Record, *Links.Back) : Value::null();
  New.Length = 1;
  bool HasRoom = false; // Is a link left to be the outgoing one?
  for (unsigned Member : Links.Forward) {
    const Value Next = linkOf(Record, Member);
    const Node &Below = S[Next.To];
    if (!Each || Next.K == Value::Unset || New.Back.K == Value::Unset)
      return false;
    if (Links.Forward.size() > 1 && Below.K == Node::Chain && Below.T == T &&
        Next.N == AtFirst && Refs->to(Next.To).Within == 1 &&
        S.resolved(Below.V).isNull() &&
        (!Links.Back || S.resolved(Below.Back).isAt(Record))) {
      Each = either(*Each, Below.Runs[0].Each, S.known());
      New.Length.add(Below.Length);
      Described.push_back(Next.To);
      continue;
    }
    HasRoom = true;
    if (!Next.isNull() && !std::exchange(New.V, Next).isNull())
      return false;
  }
  if (!Each)
    return false;
  // A back link to this struct will point to the last node of the segment that
  // absorbs it.
  const Value Last = Value::pointer(Record, AtLast);
  const auto LinksBack = [&](Value &V) {
    if (S.resolved(V).isAt(Record))
      V = Last;
  };
  retire(S, Described);
  if (Links.Back && HasRoom) {
    LinksBack(New.Back);
    for (NodeId N = 1; N < S.end(); ++N)
      if (S.has(N) && S[N].T == T && S[N].K == Node::Chain)
        LinksBack(S.edit(N).Back);
      else if (S.has(N) && S[N].T == T && S[N].K == Node::Record)
        LinksBack(S.edit(S[N].Members[*Links.Back]).V);
  }
  New.K = Node::Chain;
  New.Lives = Storage::Heap;
  New.T = T;
  New.Runs.push_back({0, 0, std::move(*Each)});
  S.edit(Record) = std::move(New);
  return true;
}

/// Concatenates a list segment with the one that follows it.
bool Folder::takeNext(NodeId Chain) {
  const Node &Own = S[Chain];
  const Value Next = S.resolved(Own.V);
  if (!Next.isAt(Next.To, AtFirst) || Next.To == Chain)
    return false;
  const Node Behind = S[Next.To];
  const bool LinksBack = P.Records.linksOf(Own.T).Back.has_value();
  if (Behind.K != Node::Chain || Behind.T != Own.T ||
      Refs->to(Next.To).AtFirst != 1 || Refs->to(Chain).AtLast != LinksBack ||
      (LinksBack && !S.resolved(Behind.Back).isAt(Chain, AtLast)))
    return false;
  // If the link of the last node is invalid, the program must recognize that
  // node by its data. Keep it separate.
  if (const Value End = S.resolved(Behind.V);
      Behind.Length == 1 &&
      (End.K == Value::Any || (End.K == Value::Number && !End.isNull())))
    return false;
  std::optional<Pattern> Both =
      either(Own.Runs[0].Each, Behind.Runs[0].Each, S.known());
  if (!Both)
    return false;
  // Keep a first node without data separate: it is a sentinel.
  if (Own.Length == 1 && !isSameKind(*Both, Behind.Runs[0].Each)) {
    bool IsFirst = true;
    for (NodeId N = 1; N < S.end(); ++N)
      IsFirst &= !S.has(N) || N == Next.To || S[N].K != Node::Chain ||
                 !S.resolved(S[N].V).isAt(Chain);
    if (IsFirst)
      return false;
  }
  Node &Whole = S.edit(Chain);
  Whole.Runs[0].Each = std::move(*Both);
  Whole.Length.add(Behind.Length);
  Whole.V = Behind.V;
  Node &Alias = S.edit(Next.To);
  Alias.K = Node::Alias;
  Alias.Runs.clear();
  Alias.V = Value::any();
  Alias.Back = Value::pointer(Chain, AtLast);
  return true;
}

/// Returns true if a function on the stack holds Index in a variable or uses it
/// as a literal subscript.
bool Folder::isAtHand(NodeId Row, const Linear &Index) const {
  for (size_t I = 1; For && I < S.depth(); ++I) {
    const Frame &F = S.frame(I);
    if (!F.Of)
      continue;
    if (llvm::any_of(F.Of->Indices, [&](uint64_t N) { return Index == N; }))
      return true;
    for (const auto &[Slot, Variable] : F.Slots)
      if (const Node &Cell = S[Variable.To];
          F.Of->variableAt(Slot) && !F.Of->isFlag(Slot) &&
          isPlaceIn(Row, Cell) && S.known().isEqual(Cell.V.N, Index))
        return true;
  }
  return false;
}

/// Returns true if Array is an option table for getopt_long(). It is not
/// folded, because it matters which option takes an argument.
bool isOfOptions(const Node &Row) {
  constexpr Int MaxOptions = 32;
  const RecordDecl *const Each = Row.T->getAsRecordDecl();
  return Each && Each->getIdentifier() && Each->getName() == "option" &&
         Row.Length.isConstant() && Row.Length.Constant <= MaxOptions &&
         Each->getASTContext().getSourceManager().isInSystemHeader(
             Each->getLocation());
}

/// Folds the materialized elements of an array that are not pointed to.
bool Folder::toRuns(NodeId Row) {
  if (isOfOptions(S[Row]))
    return false;
  for (size_t I = 0; I < S[Row].Runs.size(); ++I) {
    const NodeId Single = S[Row].Runs[I].Single;
    if (!Single || Refs->to(Single).Within)
      continue;
    std::vector<NodeId> Described = {Single};
    std::optional<Pattern> Each = Refs->describe(Single, false, Described);
    // Keep an element in use materialized if its pattern would lose the length
    // of an array or string.
    bool HasArrays = false;
    if (Each)
      forEachPattern(*Each, [&](const Pattern &Part) {
        HasArrays |=
            Part.K == Pattern::Row ||
            (Part.K == Pattern::Flat &&
             (Part.IsText || !Part.IsSet || Part.Length.Lo < Part.Length.Hi));
      });
    if (!Each || (HasArrays && isAtHand(Row, S[Row].beginOf(I))))
      continue;
    retire(S, Described);
    Run &R = S.edit(Row).Runs[I];
    R.Single = 0;
    R.Each = std::move(*Each);
    // Folding only removes references, so the counts remain safe for the next
    // element.
    toRuns(Row);
    return true;
  }
  return forgetTwin(Row);
}

/// Forgets duplicate pointers to a heap block among the elements. Shifting
/// elements down to close a gap leaves a stale copy of the last one.
bool Folder::forgetTwin(NodeId Row) {
  llvm::SmallDenseSet<NodeId, 8> Seen;
  std::vector<NodeId> Twins;
  for (size_t I = 0; I < S[Row].Runs.size(); ++I) {
    const NodeId Single = S[Row].Runs[I].Single;
    if (!Single || Refs->to(Single).Within || isAtHand(Row, S[Row].beginOf(I)))
      continue;
    S.forEachPart(Single, [&](NodeId Cell) {
      const Value V = S.resolved(S[Cell].V);
      const References::Count &To = Refs->to(V.To);
      if (S[Cell].K == Node::Cell && S[V.To].Lives == Storage::Heap &&
          To.Within == To.OfElements && !Seen.insert(V.To).second)
        Twins.push_back(Cell);
    });
  }
  for (NodeId Cell : Twins)
    S.edit(Cell).V = Value::any();
  return !Twins.empty();
}

/// Returns true if the program keeps track of Border: a cell holds that index
/// or the one before it.
bool Folder::isMarked(NodeId Row, const Linear &Border) const {
  for (NodeId N = 1; N < S.end(); ++N)
    if (S.has(N) && isPlaceIn(Row, S[N]) &&
        S.known().isWithin(Border - S[N].V.N, {0, 1}))
      return true;
  return false;
}

/// Returns true if the pattern holds no usable data, as in the spare capacity
/// of an array.
bool isSpare(const Pattern &Of) {
  return Of.K == Pattern::Unset ||
         (Of.K == Pattern::Any && Of.T->isPointerType()) ||
         (Of.K == Pattern::Flat && !Of.IsSet && !Of.IsText) ||
         (Of.K >= Pattern::Record && Of.K != Pattern::Flat &&
          llvm::all_of(Of.Parts, isSpare));
}

void Folder::joinRuns(NodeId Row) {
  enum Need { Alike, Unmarked, TooMany };
  const auto JoinOne = [&](Need Why) {
    const std::vector<Run> &Runs = S[Row].Runs;
    // Two kinds of segments are common and worth keeping, such as used elements
    // followed by null ones.
    size_t InUse = 0;
    const Pattern *Last = nullptr;
    for (const Run &R : Runs)
      if (!R.Single && !isSpare(R.Each))
        if (const Pattern *Before = std::exchange(Last, &R.Each);
            !Before || !isSameKind(*Before, R.Each))
          ++InUse;
    constexpr size_t MaxRuns = 7;
    for (size_t I = 1; I < Runs.size(); ++I) {
      const Run &Left = Runs[I - 1], &Right = Runs[I];
      if (Left.Single || Right.Single)
        continue;
      const bool AreSpare = isSpare(Left.Each) && isSpare(Right.Each);
      if (Why == Alike ? !AreSpare && !isSameKind(Left.Each, Right.Each)
          : Why == Unmarked
              ? (InUse <= 2 && !Left.Each.MayBeNull && !Right.Each.MayBeNull) ||
                    isSpare(Left.Each) || isSpare(Right.Each) ||
                    isMarked(Row, Left.End)
              : Runs.size() <= MaxRuns)
        continue;
      if (std::optional<Pattern> Both =
              either(Left.Each, Right.Each, S.known())) {
        std::vector<Run> &Own = S.edit(Row).Runs;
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

void fold(State &S, Program &P, const llvm::BitVector *For) {
  if (P.Unrolls)
    return;
  for (Folder Steps(S, P, For);;) {
    for (NodeId N = 1; N < S.end(); ++N)
      if (S.has(N) && S[N].K == Node::Row)
        Steps.joinRuns(N);
    const bool HasChanged = !P.isOver() && Steps.sweep();
    collect(S, P);
    if (!HasChanged)
      break;
  }
  simplify(S, P);
}

bool foldRuns(State &S, Program &P, NodeId Row, size_t Begin, size_t End) {
  const References Refs(S, P);
  std::vector<NodeId> Described;
  std::optional<Pattern> All;
  for (size_t I = Begin; I < End; ++I) {
    const Run &R = S[Row].Runs[I];
    if (R.Single)
      Described.push_back(R.Single);
    const std::optional<Pattern> Each =
        R.Single ? Refs.describe(R.Single, false, Described) : R.Each;
    if (!Each || !(All = All ? either(*All, *Each, S.known()) : Each))
      return false;
  }
  retire(S, Described);
  std::vector<Run> &Runs = S.edit(Row).Runs;
  Runs[End - 1].Single = 0;
  Runs[End - 1].Each = std::move(*All);
  Runs.erase(Runs.begin() + Begin, Runs.begin() + End - 1);
  return true;
}

} // namespace transver::shape
