//===- Patterns.cpp - Construction and join of patterns -------------------===//

#include "analysis/shape/domain/Patterns.h"
#include "analysis/numeric/Hull.h"
#include "analysis/shape/domain/SizeRelations.h"

using namespace clang;

namespace transver::shape {

std::optional<Pattern> blankArray(const Type *Element, bool IsZero,
                                  const Program &P) {
  std::optional<Pattern> Each = blank(Element, IsZero, P);
  const RecordDecl *Record = recordOf(Element);
  if (!Each || !P.sizeOf(Element) ||
      (Record && Record->hasFlexibleArrayMember()))
    return std::nullopt;
  Pattern Array;
  Array.T = Element;
  Array.K = isNumeric(Element) ? Pattern::Flat : Pattern::Row;
  if (Array.K == Pattern::Row)
    Array.Parts.push_back(std::move(*Each));
  else if ((Array.IsSet = IsZero))
    Array.Values = {0, 0};
  return Array;
}

std::optional<Pattern> blank(const Type *T, bool IsZero, const Program &P) {
  if (const auto *Array = dyn_cast<ArrayType>(T)) {
    const Type *Element = plain(Array->getElementType());
    std::optional<Pattern> All = blankArray(Element, IsZero, P);
    if (!All || isa<VariableArrayType>(Array))
      return std::nullopt;
    const Int Length = P.sizeOf(T) / P.sizeOf(Element);
    All->Length = {Length, Length};
    if (IsZero && isPlainChar(Element) && Length) {
      All->IsText = All->IsTextSet = true;
      All->First = {0, 0};
      All->Far = {Length - 1, Length - 1};
    }
    return All;
  }
  Pattern One;
  One.T = T;
  if (const RecordDecl *Record = recordOf(T)) {
    One.K = Pattern::Record;
    // A union has a node for each member. A write to one invalidates the
    // others.
    for (const FieldDecl *Field : Record->fields()) {
      std::optional<Pattern> Member = blank(plain(Field->getType()), IsZero, P);
      if (!Member)
        return std::nullopt;
      One.Parts.push_back(std::move(*Member));
    }
    return One;
  }
  if (!(isNumeric(T) || T->isPointerType()) ||
      (T->isIntegerType() && P.sizeOf(T) > 8))
    return std::nullopt;
  if (IsZero)
    One.K = T->isPointerType()   ? Pattern::Null
            : T->isIntegerType() ? Pattern::Number
                                 : Pattern::Any;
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
    const bool HasValues = P.T && isPlainChar(P.T) ? P.IsTextSet : P.IsSet;
    Append(P.K);
    Append(static_cast<char>(P.MayBeNull | P.IsText << 1 | HasValues << 2 |
                             static_cast<int>(P.Lives) << 3));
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

bool weaken(Range &Old, Range New, llvm::ArrayRef<Int> Stops) {
  if (Old.has(New))
    return false;
  Old = Stops.empty() ? Old.hull(New) : widen(Old, New, Stops);
  return true;
}

/// Like weaken(), but ignores the pattern's parts and its bound.
static bool weakenOwn(Pattern &Old, const Pattern &New,
                      llvm::ArrayRef<Int> Stops) {
  bool HasChanged = loosenTies(Old, New);
  for (bool Pattern::*May : {&Pattern::MayBeNull, &Pattern::IsReadOnly})
    HasChanged |= New.*May && !std::exchange(Old.*May, true);
  for (bool Pattern::*Is :
       {&Pattern::IsSet, &Pattern::IsText, &Pattern::IsTextSet})
    HasChanged |= !(New.*Is) && std::exchange(Old.*Is, false);
  for (Range Pattern::*R :
       {&Pattern::Values, &Pattern::Length, &Pattern::First, &Pattern::Far})
    HasChanged |= weaken(Old.*R, New.*R, Stops);
  for (const FunctionDecl *F : New.Functions)
    if (!llvm::is_contained(Old.Functions, F)) {
      Old.Functions.push_back(F);
      HasChanged = true;
    }
  return HasChanged;
}

/// Returns the symbolic bound of P, or else a constant one if its intervals
/// imply one.
static std::optional<Linear> boundOf(const Pattern &P) {
  if (!P.Bound && P.K == Pattern::Into)
    return P.Values.Hi;
  if (!P.Bound && P.Length.Lo == P.Length.Hi)
    return P.Length.Lo;
  return P.Bound;
}

bool weaken(Pattern &Old, Pattern &New, llvm::ArrayRef<Int> Stops) {
  bool HasChanged = false;
  if (Old.Bound || New.Bound) {
    const bool HadOne = Old.Bound.has_value();
    Old.Bound = boundOf(Old);
    New.Bound = boundOf(New);
    if (!Old.Bound || !New.Bound)
      Old.Bound = New.Bound = std::nullopt;
    HasChanged = HadOne && !Old.Bound;
  }
  HasChanged |= weakenOwn(Old, New, Stops);
  for (size_t I = 0; I < Old.Parts.size(); ++I)
    HasChanged |= weaken(Old.Parts[I], New.Parts[I], Stops);
  return HasChanged;
}

std::optional<Pattern> either(const Pattern &A, const Pattern &B,
                              const Polyhedron &Known) {
  if (A.T != B.T)
    return std::nullopt;
  if (A.K > B.K)
    return either(B, A, Known);
  if (A.K == Pattern::Unset || A.K == Pattern::Any)
    return B.owns() || B.K >= Pattern::Link ? std::nullopt : std::optional(A);
  Pattern Both = B;
  if (A.K == Pattern::Null && B.K <= Pattern::Function) {
    Both.MayBeNull = B.K != Pattern::Null;
    return Both;
  }
  if (A.K != B.K || A.To != B.To || A.Lives != B.Lives)
    return std::nullopt;
  const std::optional<Linear> One = boundOf(A), Other = boundOf(B);
  weakenOwn(Both, A, {});
  Both.Bound.reset();
  if ((A.Bound || B.Bound) && One && Other) {
    const bool Rises = Known.isAtMost(*One, *Other),
               Falls = Known.isAtMost(*Other, *One);
    if (A.K == Pattern::Into ? Rises || Falls : Rises && Falls)
      Both.Bound = Rises ? Other : One;
  }
  for (size_t I = 0; I < A.Parts.size(); ++I) {
    std::optional<Pattern> Part = either(A.Parts[I], B.Parts[I], Known);
    if (!Part)
      return std::nullopt;
    Both.Parts[I] = std::move(*Part);
  }
  return Both;
}

} // namespace transver::shape
