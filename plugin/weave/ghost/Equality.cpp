//===- Equality.cpp - Comparing a value with its shadow copy --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Equality.h"

using namespace clang;

namespace transver {

Code Equality::sameFloat(QualType T) {
  // Compare the bits without padding, so that a NaN equals itself and 0.0
  // differs from -0.0.
  T = Context.getCanonicalType(T).getUnqualifiedType();
  // Read the bits through a union of a floating-point number and an integer,
  // which verifiers handle better than byte accesses.
  auto Unsigned = [&](unsigned Width) {
    return typeName(Context.getIntTypeForBitwidth(Width, 0), Context);
  };
  unsigned Width =
      llvm::APFloat::getSizeInBits(Context.getFloatTypeSemantics(T));
  const Code Name = typeName(T, Context);
  const Code Body =
      Width > 64
          ? c::statements(
                "{ union { $0 value; struct { $1 low; $2 high; } bits; } x, y; "
                "x.value = a; y.value = b; return x.bits.low == y.bits.low && "
                "x.bits.high == y.bits.high; }",
                Name, Unsigned(64), Unsigned(Width - 64))
          : c::statements("{ union { $0 value; $1 bits; } x, y; x.value = a; "
                          "y.value = b; return x.bits == y.bits; }",
                          Name, Unsigned(Width));
  return Unit.Shared.function("same_" + typeSuffix(T, Context), "int",
                              c::quote("$0 a, $0 b", Name), Body);
}

Code Equality::member(const Code &Of, const FieldDecl &F) const {
  return c::list({Of, Unit.Fresh.renamed(F.getName().str())}, ".");
}

Code Equality::differs(const Code &A, const Code &B, QualType T) {
  T = T.getUnqualifiedType();
  if (T->isRealFloatingType())
    return c::quote("!$0($1, $2)", sameFloat(T), A, B);
  if (T->isScalarType() && !T->isAnyComplexType())
    return c::quote("$0 != $1", A, B);
  if (!isKnown(T)) {
    // A file-scope function cannot name a local struct type, so compare its
    // members inline.
    const RecordDecl *R = T->getAsRecordDecl();
    const RecordDecl *D = R ? R->getDefinition() : nullptr;
    if (!D || D->isUnion())
      return {};
    Codes Any;
    for (const FieldDecl *F : D->fields()) {
      if (F->isBitField() && !F->getIdentifier())
        continue;
      if (!F->getIdentifier() || F->getType()->isArrayType())
        return {};
      Any.push_back(differs(member(A, *F), member(B, *F), F->getType()));
      if (Any.back().empty())
        return {};
    }
    return Any.empty() ? "0" : c::list(Any, " || ");
  }
  Code &Comparer = Comparers[Context.getCanonicalType(T).getTypePtr()];
  if (Comparer.empty()) {
    Codes Steps, Counters;
    unsigned Deepest = 0;
    if (!compare("(*__transver_x)", "(*__transver_y)", T, 0, false, Steps,
                 Deepest))
      return {};
    for (unsigned I = 0; I < Deepest; ++I)
      Counters.push_back(c::quote("unsigned long i$0", I));
    const QualType Pointer = Context.getPointerType(T);
    Comparer = Unit.Shared.function(
        "differs", "int",
        c::list({declareValue(Pointer, "__transver_x", Unit),
                 declareValue(Pointer, "__transver_y", Unit)}),
        c::braces(c::sequence(
            {c::sequence(Counters), c::sequence(Steps), "return 0"})));
  }
  return c::quote("$0(&$1, &$2)", Comparer, A, B);
}

Code Equality::copy(const Code &To, const Code &From, QualType T) {
  const auto *Array = Context.getAsConstantArrayType(T);
  if (!Array)
    return c::assign(To, From);
  const QualType Element = Context.getBaseElementType(T).getUnqualifiedType();
  const auto Pointer = [&](StringRef Name) {
    return declareValue(Context.getPointerType(Element), Name, Unit);
  };
  const uint64_t Count = Context.getConstantArrayElementCount(Array);
  const Code Copier = Unit.Shared.function(
      "copy", "void",
      c::list({Pointer("__transver_to"), Pointer("__transver_from"),
               "unsigned long n"}),
      Unit.unroll("{ unsigned long i; for (i = 0; i < n; i++) __transver_to[i] "
                  "= __transver_from[i]; }",
                  Count));
  return c::call(Copier,
                 {c::cast(Pointer(""), To), c::cast(Pointer(""), From), Count});
}

bool Equality::compare(const Code &A, const Code &B, QualType T, unsigned Depth,
                       bool IsBitField, Codes &Body, unsigned &Deepest) {
  T = T.getUnqualifiedType();
  const auto Elements = [&](uint64_t Count, QualType Element,
                            bool HasNoAddress) {
    Deepest = std::max(Deepest, Depth + 1);
    Codes Inner;
    if (!compare(c::quote("$0[i$1]", A, Depth), c::quote("$0[i$1]", B, Depth),
                 Element, Depth + 1, HasNoAddress, Inner, Deepest))
      return false;
    const Code Loop = c::statements("for (i$0 = 0; i$0 < $1; i$0++) $2", Depth,
                                    Count, c::braces(c::sequence(Inner)));
    Body.push_back(Unit.unroll(Loop, Count));
    return true;
  };
  if (const auto *Array = Context.getAsConstantArrayType(T))
    return Elements(Array->getSize().getZExtValue(), Array->getElementType(),
                    false);
  if (const auto *Vector = T->getAs<clang::VectorType>())
    return Elements(Vector->getNumElements(), Vector->getElementType(), true);
  if (T->isIncompleteArrayType())
    return true; // A flexible array member is not saved, so it is not compared.
  if (const RecordDecl *R = T->getAsRecordDecl()) {
    const RecordDecl *D = R->getDefinition();
    return D && llvm::all_of(D->fields(), [&](const FieldDecl *F) {
             return (F->isBitField() && !F->getIdentifier()) ||
                    compare(member(A, *F), member(B, *F), F->getType(), Depth,
                            F->isBitField(), Body, Deepest);
           });
  }
  if (const auto *Complex = T->getAs<ComplexType>()) {
    const QualType Part = Complex->getElementType();
    const auto Of = [&](const Code &Whole, int Index) {
      return c::quote("(($0 *)&$1)[$2]", typeName(Part, Context), Whole, Index);
    };
    return compare(Of(A, 0), Of(B, 0), Part, Depth, false, Body, Deepest) &&
           compare(Of(A, 1), Of(B, 1), Part, Depth, false, Body, Deepest);
  }
  if (!T->isScalarType())
    return false;
  // Compare a _Bool as a byte, since it may be uninitialized or belong to
  // another union member.
  Body.push_back(c::when(
      !IsBitField && T->isBooleanType()
          ? c::quote("*(unsigned char *)&$0 != *(unsigned char *)&$1", A, B)
          : differs(A, B, T),
      "return 1"));
  return true;
}

} // namespace transver
