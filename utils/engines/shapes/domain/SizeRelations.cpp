//===- SizeRelations.cpp - Members that hold the size of others -----------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/domain/SizeRelations.h"

using namespace clang;

namespace transver::shape {
namespace {

enum Extent { ArrayLength, InitializedLength, StringLength };

/// Calls \p Visit for each combination of an array or pointer member of the
/// struct type \p T, an integer member, and a kind of array length. The order
/// is that of Pattern::SizeRelations.
void forEachSizeRelation(
    const Type *T,
    llvm::function_ref<void(unsigned Array, unsigned Number, Extent)> Visit) {
  const RecordDecl *const Record = recordOf(T);
  if (!Record || Record->isUnion())
    return;
  for (const FieldDecl *Array : Record->fields()) {
    const QualType Own = Array->getType();
    if (!Own->isArrayType() &&
        !(Own->isPointerType() && canonicalType(Own->getPointeeType()) != T))
      continue;
    for (const FieldDecl *Number : Record->fields())
      if (Number->getType()->isIntegerType() &&
          !Number->getType()->isBooleanType() &&
          !isPlainChar(canonicalType(Number->getType())))
        for (const Extent Which :
             {ArrayLength, InitializedLength, StringLength})
          Visit(Array->getFieldIndex(), Number->getFieldIndex(), Which);
  }
}

/// Widens \p Off, the difference between an array length and an integer member,
/// so that only bounds near zero remain. Such bounds are likely to be intended
/// by the programmer: `length < capacity` is kept, but `length < capacity +
/// 1000` is not.
Interval rounded(Interval Off, Extent Which) {
  constexpr Int Near = 2;
  if (Off.isEmpty())
    return Interval::empty();
  return {Off.Lo < -Near ? -Infinite : std::min(Off.Lo, Near),
          Off.Hi > Near || Which == InitializedLength
              ? Infinite
              : std::max(Off.Hi, -Near)};
}

/// Returns the array that the struct member \p Member is, or the heap array
/// that it points to. Returns node 0 if the member is a null pointer, and
/// std::nullopt in all other cases.
std::optional<NodeId> arrayOf(const State &S, NodeId Member) {
  if (S[Member].isArray())
    return Member;
  const Value V = S.resolved(S[Member].V);
  if (V.isNull())
    return 0;
  const Node &To = S[V.To];
  return V.isAt(V.To) && To.isArray() && To.Lifetime == Storage::Heap
             ? std::optional(V.To)
             : std::nullopt;
}

std::optional<LinearExpr> extentOf(const Node &Array, Extent Which) {
  if (Which == StringLength)
    return Array.Elements.IsString ? std::optional(Array.Elements.FirstNul)
                                   : std::nullopt;
  if (Which == InitializedLength && Array.K == Node::Array)
    return std::nullopt;
  return Which == InitializedLength ? Array.Elements.InitLength : Array.Length;
}

/// Computes Pattern::SizeRelations for the struct pattern \p Record from the
/// intervals of its members alone.
std::vector<Interval> impliedSizeRelations(const Pattern &Record) {
  std::vector<Interval> SizeRelations;
  forEachSizeRelation(
      Record.T, [&](unsigned Array, unsigned Number, Extent Which) {
        const Pattern &Own = Record.Parts[Array], &Count = Record.Parts[Number];
        Interval Bounds;
        if (Own.K == Pattern::Null)
          Bounds = Which == StringLength ? Interval::empty() : Interval{0, 0};
        else if (Own.K == Pattern::NumericArray &&
                 (Which != StringLength || Own.IsString))
          Bounds = Which == StringLength                       ? Own.FirstNul
                   : Which == ArrayLength || Own.IsInitialized ? Own.Length
                                                               : Interval{0, 0};
        if (Count.K != Pattern::Number)
          Bounds = {};
        SizeRelations.push_back(Bounds.isEmpty() || Bounds == Interval()
                                    ? Bounds
                                    : rounded({Bounds.Lo - Count.Values.Hi,
                                               Bounds.Hi - Count.Values.Lo},
                                              Which));
      });
  return SizeRelations;
}

} // namespace

std::vector<Interval> sizeRelationsOf(const State &S, NodeId Struct,
                                      llvm::ArrayRef<Pattern> Parts) {
  std::vector<Interval> SizeRelations;
  const Node &Obj = S[Struct];
  forEachSizeRelation(Obj.T, [&](unsigned Array, unsigned Number,
                                 Extent Which) {
    const std::optional<NodeId> Of = arrayOf(S, Obj.Members[Array]);
    const Value &Count = S[Obj.Members[Number]].V;
    const std::optional<LinearExpr> Result =
        Of ? extentOf(S[*Of], Which) : std::nullopt;
    // If other pointers also point to the array, its contents may change while
    // the struct is summarized. Only the relation to the array's length stays
    // valid then.
    if (Result && Count.K == Value::Number &&
        (Which == ArrayLength || Parts[Array].K != Pattern::Into))
      SizeRelations.push_back(
          rounded(S.numbers().bounds(*Result - Count.N), Which));
    else
      SizeRelations.push_back(
          Of == 0u && Which == StringLength ? Interval::empty() : Interval());
  });
  return SizeRelations;
}

void assumeSizeRelations(Path &Exec, NodeId Struct,
                         llvm::ArrayRef<Interval> SizeRelations) {
  if (SizeRelations.empty())
    return;
  const Interval *Next = SizeRelations.begin();
  forEachSizeRelation(
      Exec.S[Struct].T, [&](unsigned Array, unsigned Number, Extent Which) {
        const Interval Off = *Next++;
        const std::optional<NodeId> Of =
            arrayOf(Exec.S, Exec.S[Struct].Members[Array]);
        const Value Count = Exec.S[Exec.S[Struct].Members[Number]].V;
        std::optional<LinearExpr> Result =
            Of ? extentOf(Exec.S[*Of], Which) : std::nullopt;
        if (!Result || Count.K != Value::Number || Off.isEmpty() ||
            Off == Interval())
          return;
        // The relation to the integer member shows that more elements are
        // initialized than the pattern of the array alone implies. Extend the
        // initialized prefix.
        if (Which == InitializedLength && *Of &&
            !Exec.numbers().isAtMost(Count.N + Off.Lo, *Result)) {
          Result = Exec.between(*Result, Exec.S[*Of].Length);
          Exec.S.edit(*Of).Elements.InitLength = *Result;
        }
        Exec.S.editNumbers().assume(*Result - Count.N, Off);
      });
}

bool joinSizeRelations(Pattern &Old, const Pattern &New) {
  if (Old.K != Pattern::Struct ||
      (Old.SizeRelations.empty() && New.SizeRelations.empty()))
    return false;
  if (Old.SizeRelations.empty())
    Old.SizeRelations = impliedSizeRelations(Old);
  const std::vector<Interval> Other =
      New.SizeRelations.empty() ? impliedSizeRelations(New) : New.SizeRelations;
  bool HasChanged = false;
  for (size_t I = 0; I < Other.size(); ++I) {
    HasChanged |= !Old.SizeRelations[I].contains(Other[I]);
    Old.SizeRelations[I] = Old.SizeRelations[I].join(Other[I]);
  }
  return HasChanged;
}

} // namespace transver::shape
