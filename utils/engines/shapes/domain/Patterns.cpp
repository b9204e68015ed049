//===- Patterns.cpp - Construction and join of patterns -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/domain/Patterns.h"
#include "engines/shapes/domain/SizeRelations.h"
#include "engines/shapes/numeric/Hull.h"

using namespace clang;

namespace transver::shape {

std::optional<Pattern> blankArrayPattern(const Type *Element, bool IsZero,
                                         const ShapeContext &Ctx) {
  std::optional<Pattern> Each = blankPattern(Element, IsZero, Ctx);
  const RecordDecl *Record = recordOf(Element);
  if (!Each || !Ctx.sizeOf(Element) ||
      (Record && Record->hasFlexibleArrayMember()))
    return std::nullopt;
  Pattern Array;
  Array.T = Element;
  Array.K = isNumeric(Element) ? Pattern::NumericArray : Pattern::Array;
  if (Array.K == Pattern::Array)
    Array.Parts.push_back(std::move(*Each));
  else if ((Array.IsInitialized = IsZero))
    Array.Values = {0, 0};
  return Array;
}

std::optional<Pattern> blankPattern(const Type *T, bool IsZero,
                                    const ShapeContext &Ctx) {
  if (const auto *Array = dyn_cast<ArrayType>(T)) {
    const Type *Element = canonicalType(Array->getElementType());
    std::optional<Pattern> All = blankArrayPattern(Element, IsZero, Ctx);
    if (!All || isa<VariableArrayType>(Array))
      return std::nullopt;
    const Int Length = Ctx.sizeOf(T) / Ctx.sizeOf(Element);
    All->Length = {Length, Length};
    if (IsZero && isPlainChar(Element) && Length) {
      All->IsString = All->IsStringInitialized = true;
      All->FirstNul = {0, 0};
      All->KnownNul = {Length - 1, Length - 1};
    }
    return All;
  }
  Pattern One;
  One.T = T;
  if (const RecordDecl *Record = recordOf(T)) {
    One.K = Pattern::Struct;
    // A union has a node for each member. A write to one invalidates the
    // others.
    for (const FieldDecl *Field : Record->fields()) {
      std::optional<Pattern> Member =
          blankPattern(canonicalType(Field->getType()), IsZero, Ctx);
      if (!Member)
        return std::nullopt;
      One.Parts.push_back(std::move(*Member));
    }
    return One;
  }
  if (!(isNumeric(T) || T->isPointerType()) ||
      (T->isIntegerType() && Ctx.sizeOf(T) > 8))
    return std::nullopt;
  if (IsZero)
    One.K = T->isPointerType()   ? Pattern::Null
            : T->isIntegerType() ? Pattern::Number
                                 : Pattern::Unknown;
  if (One.K == Pattern::Number)
    One.Values = {0, 0};
  return One;
}

void appendKind(const Pattern &Of,
                llvm::function_ref<unsigned(NodeId)> NumberOf,
                std::string &Key) {
  const auto Append = [&](auto Plain) {
    Key.append(reinterpret_cast<const char *>(&Plain), sizeof Plain);
  };
  forEachPattern(Of, [&](const Pattern &P) {
    const bool HasValues =
        P.T && isPlainChar(P.T) ? P.IsStringInitialized : P.IsInitialized;
    Append(P.K);
    Append(static_cast<char>(P.MayBeNull | P.IsString << 1 | HasValues << 2 |
                             static_cast<int>(P.Lifetime) << 3));
    Append(reinterpret_cast<uintptr_t>(P.T));
    if (P.K == Pattern::Into)
      Append(NumberOf(P.To));
  });
}

bool isSameKind(const Pattern &A, const Pattern &B) {
  std::string One, Other;
  const auto Itself = [](NodeId N) { return N; };
  appendKind(A, Itself, One);
  appendKind(B, Itself, Other);
  return One == Other;
}

bool weaken(Interval &Old, Interval New, llvm::ArrayRef<Int> Thresholds) {
  if (Old.contains(New))
    return false;
  Old = Thresholds.empty() ? Old.join(New) : widen(Old, New, Thresholds);
  return true;
}

/// Weakens \p Old so that it also covers \p New, like weaken(), but leaves the
/// nested patterns (Parts) and the symbolic bound (Bound) unchanged. Returns
/// true if \p Old changed.
static bool weakenShallow(Pattern &Old, const Pattern &New,
                          llvm::ArrayRef<Int> Thresholds) {
  bool HasChanged = joinSizeRelations(Old, New);
  for (bool Pattern::*May : {&Pattern::MayBeNull, &Pattern::IsReadOnly})
    HasChanged |= New.*May && !std::exchange(Old.*May, true);
  for (bool Pattern::*Is : {&Pattern::IsInitialized, &Pattern::IsString,
                            &Pattern::IsStringInitialized})
    HasChanged |= !(New.*Is) && std::exchange(Old.*Is, false);
  for (Interval Pattern::*R : {&Pattern::Values, &Pattern::Length,
                               &Pattern::FirstNul, &Pattern::KnownNul})
    HasChanged |= weaken(Old.*R, New.*R, Thresholds);
  for (const FunctionDecl *F : New.Functions)
    if (!llvm::is_contained(Old.Functions, F)) {
      Old.Functions.push_back(F);
      HasChanged = true;
    }
  return HasChanged;
}

/// Returns the array length or maximum pointer offset that \p P specifies (see
/// Pattern::Bound). If \p P has no symbolic bound, returns the constant that
/// its intervals imply, if any.
static std::optional<LinearExpr> boundOf(const Pattern &P) {
  if (!P.Bound && P.K == Pattern::Into)
    return P.Values.Hi;
  if (!P.Bound && P.Length.Lo == P.Length.Hi)
    return P.Length.Lo;
  return P.Bound;
}

bool weaken(Pattern &Old, Pattern &New, llvm::ArrayRef<Int> Thresholds) {
  bool HasChanged = false;
  if (Old.Bound || New.Bound) {
    const bool HadOne = Old.Bound.has_value();
    Old.Bound = boundOf(Old);
    New.Bound = boundOf(New);
    if (!Old.Bound || !New.Bound)
      Old.Bound = New.Bound = std::nullopt;
    HasChanged = HadOne && !Old.Bound;
  }
  HasChanged |= weakenShallow(Old, New, Thresholds);
  for (size_t I = 0; I < Old.Parts.size(); ++I)
    HasChanged |= weaken(Old.Parts[I], New.Parts[I], Thresholds);
  return HasChanged;
}

std::optional<Pattern> joinPatterns(const Pattern &A, const Pattern &B,
                                    const Polyhedron &Known) {
  if (A.T != B.T)
    return std::nullopt;
  if (A.K > B.K)
    return joinPatterns(B, A, Known);
  if (A.K == Pattern::Uninit || A.K == Pattern::Unknown)
    return B.owns() || B.K >= Pattern::Link ? std::nullopt : std::optional(A);
  Pattern Both = B;
  if (A.K == Pattern::Null && B.K <= Pattern::Function) {
    Both.MayBeNull = B.K != Pattern::Null;
    return Both;
  }
  if (A.K != B.K || A.To != B.To || A.Lifetime != B.Lifetime)
    return std::nullopt;
  const std::optional<LinearExpr> One = boundOf(A), Other = boundOf(B);
  weakenShallow(Both, A, {});
  Both.Bound.reset();
  if ((A.Bound || B.Bound) && One && Other) {
    const bool Increases = Known.isAtMost(*One, *Other),
               Decreases = Known.isAtMost(*Other, *One);
    if (A.K == Pattern::Into ? Increases || Decreases : Increases && Decreases)
      Both.Bound = Increases ? Other : One;
  }
  for (size_t I = 0; I < A.Parts.size(); ++I) {
    std::optional<Pattern> Part = joinPatterns(A.Parts[I], B.Parts[I], Known);
    if (!Part)
      return std::nullopt;
    Both.Parts[I] = std::move(*Part);
  }
  return Both;
}

} // namespace transver::shape
