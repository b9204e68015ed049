//===- SizeRelations.cpp - Members that hold the size of others -----------===//

#include "analysis/shape/domain/SizeRelations.h"

using namespace clang;

namespace transver::shape {
namespace {

enum Extent { OfLength, OfSet, OfText };

/// Enumerates the size relations of the struct type T in the order in which
/// patterns store them.
void forEachTie(
    const Type *T,
    llvm::function_ref<void(unsigned Array, unsigned Number, Extent)> Visit) {
  const RecordDecl *const Record = recordOf(T);
  if (!Record || Record->isUnion())
    return;
  for (const FieldDecl *Array : Record->fields()) {
    const QualType Own = Array->getType();
    if (!Own->isArrayType() &&
        !(Own->isPointerType() && plain(Own->getPointeeType()) != T))
      continue;
    for (const FieldDecl *Number : Record->fields())
      if (Number->getType()->isIntegerType() &&
          !Number->getType()->isBooleanType() &&
          !isPlainChar(plain(Number->getType())))
        for (const Extent What : {OfLength, OfSet, OfText})
          Visit(Array->getFieldIndex(), Number->getFieldIndex(), What);
  }
}

/// Keeps only small offsets, which are likely to be intended: `length <
/// capacity`, but not `length < capacity + 1000`.
Range rounded(Range Off, Extent What) {
  constexpr Int Near = 2;
  if (Off.isEmpty())
    return Range::none();
  return {Off.Lo < -Near ? -Infinite : std::min(Off.Lo, Near),
          Off.Hi > Near || What == OfSet ? Infinite : std::max(Off.Hi, -Near)};
}

/// Returns the array that Member is or points to, node 0 for a null pointer,
/// and otherwise nothing.
std::optional<NodeId> arrayOf(const State &S, NodeId Member) {
  if (S[Member].isArray())
    return Member;
  const Value V = S.resolved(S[Member].V);
  if (V.isNull())
    return 0;
  const Node &To = S[V.To];
  return V.isAt(V.To) && To.isArray() && To.Lives == Storage::Heap
             ? std::optional(V.To)
             : std::nullopt;
}

std::optional<Linear> extentOf(const Node &Array, Extent What) {
  if (What == OfText)
    return Array.Has.IsText ? std::optional(Array.Has.First) : std::nullopt;
  if (What == OfSet && Array.K == Node::Row)
    return std::nullopt;
  return What == OfSet ? Array.Has.Set : Array.Length;
}

/// Returns the size relations implied by the intervals of the struct's members.
std::vector<Range> plainTies(const Pattern &Record) {
  std::vector<Range> Ties;
  forEachTie(Record.T, [&](unsigned Array, unsigned Number, Extent What) {
    const Pattern &Own = Record.Parts[Array], &Count = Record.Parts[Number];
    Range Is;
    if (Own.K == Pattern::Null)
      Is = What == OfText ? Range::none() : Range{0, 0};
    else if (Own.K == Pattern::Flat && (What != OfText || Own.IsText))
      Is = What == OfText                  ? Own.First
           : What == OfLength || Own.IsSet ? Own.Length
                                           : Range{0, 0};
    if (Count.K != Pattern::Number)
      Is = {};
    Ties.push_back(
        Is.isEmpty() || Is == Range()
            ? Is
            : rounded({Is.Lo - Count.Values.Hi, Is.Hi - Count.Values.Lo},
                      What));
  });
  return Ties;
}

} // namespace

std::vector<Range> tiesOf(const State &S, NodeId Record,
                          llvm::ArrayRef<Pattern> Parts) {
  std::vector<Range> Ties;
  const Node &Own = S[Record];
  forEachTie(Own.T, [&](unsigned Array, unsigned Number, Extent What) {
    const std::optional<NodeId> Of = arrayOf(S, Own.Members[Array]);
    const Value &Count = S[Own.Members[Number]].V;
    const std::optional<Linear> Is = Of ? extentOf(S[*Of], What) : std::nullopt;
    // The contents of a shared array may change while the struct is folded.
    if (Is && Count.K == Value::Number &&
        (What == OfLength || Parts[Array].K != Pattern::Into))
      Ties.push_back(rounded(S.known().range(*Is - Count.N), What));
    else
      Ties.push_back(Of == 0u && What == OfText ? Range::none() : Range());
  });
  return Ties;
}

void assumeTies(Path &On, NodeId Record, llvm::ArrayRef<Range> Ties) {
  if (Ties.empty())
    return;
  const Range *Next = Ties.begin();
  forEachTie(On.S[Record].T, [&](unsigned Array, unsigned Number, Extent What) {
    const Range Off = *Next++;
    const std::optional<NodeId> Of = arrayOf(On.S, On.S[Record].Members[Array]);
    const Value Count = On.S[On.S[Record].Members[Number]].V;
    std::optional<Linear> Is = Of ? extentOf(On.S[*Of], What) : std::nullopt;
    if (!Is || Count.K != Value::Number || Off.isEmpty() || Off == Range())
      return;
    // The initialized prefix is longer than the array's own pattern shows.
    if (What == OfSet && *Of && !On.known().isAtMost(Count.N + Off.Lo, *Is)) {
      Is = On.between(*Is, On.S[*Of].Length);
      On.S.edit(*Of).Has.Set = *Is;
    }
    On.S.learn().assume(*Is - Count.N, Off);
  });
}

bool loosenTies(Pattern &Old, const Pattern &New) {
  if (Old.K != Pattern::Record || (Old.Ties.empty() && New.Ties.empty()))
    return false;
  if (Old.Ties.empty())
    Old.Ties = plainTies(Old);
  const std::vector<Range> Other = New.Ties.empty() ? plainTies(New) : New.Ties;
  bool HasChanged = false;
  for (size_t I = 0; I < Other.size(); ++I) {
    HasChanged |= !Old.Ties[I].has(Other[I]);
    Old.Ties[I] = Old.Ties[I].hull(Other[I]);
  }
  return HasChanged;
}

} // namespace transver::shape
