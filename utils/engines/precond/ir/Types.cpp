//===- Types.cpp - C types from debug information -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/precond/ir/Types.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/BinaryFormat/Dwarf.h"

using namespace llvm;

namespace transver::precond {
namespace {

bool hasTag(CType T, unsigned Tag) { return T && T->getTag() == Tag; }

/// Returns the index of the array element of \p Size bytes that contains the
/// byte \p Offset, and replaces \p Offset with the offset within that element.
Ref takeIndex(Ref &Offset, Int Size) {
  Ref Index = number(floorOf(constantOf(Offset), Size));
  for (const auto &[Part, Factor] : partsOf(Offset))
    if (const Ref Own = times(Part, Factor); divisorOf(Own) % Size == 0)
      Index = add(Index, dividedBy(Own, Size));
  Offset = subtract(Offset, times(Index, Size));
  return Index;
}

/// The recursive part of memberAt(). \p Begin is the offset of \p T in the
/// whole object.
bool findMember(CType T, Ref Offset, Int Begin, Int Size, bool IsPointer,
                ArrayRef<CType> Likely, Member &Found) {
  const CType Own = plain(T);
  if (!Own)
    return false;
  const Member Before = Found;
  if (hasTag(Own, dwarf::DW_TAG_array_type)) {
    const auto *Array = cast<DICompositeType>(Own);
    std::vector<Int> Sizes = {sizeOf(Array->getBaseType())};
    for (size_t I = Array->getElements().size(); I-- > 1;) {
      const auto *Length =
          cast<DISubrange>(Array->getElements()[I])->getRawCountNode();
      const auto *Count = mdconst::dyn_extract_or_null<ConstantInt>(Length);
      Sizes.push_back(Count ? Sizes.back() * Count->getSExtValue() : 0);
    }
    if (Sizes.back() <= 0)
      return false;
    if (!Offset->isConstant() && !Found.ArrayBegin && !Found.ArrayEnd) {
      Found.ArrayBegin = Begin;
      Found.ArrayEnd = sizeOf(Own) > Sizes.back() ? Begin + sizeOf(Own) : 0;
    }
    for (Int Each : reverse(Sizes)) {
      Found.Way.push_back({"", takeIndex(Offset, Each)});
      Begin += constantOf(Found.Way.back().second) * Each;
    }
    if (findMember(Array->getBaseType(), Offset, Begin, Size, IsPointer, Likely,
                   Found))
      return true;
  } else if (isRecord(Own)) {
    bool IsLikely = false, IsAmbiguous = false;
    // If no member contains the constant part of the offset, also try the
    // members that start after it. For example, the constant part of the offset
    // of `a[i - 1]` lies before the member `a`.
    for (const bool MayBeBefore : {false, true}) {
      for (const DIDerivedType *M : membersOf(Own)) {
        const Int At = M->getOffsetInBits() / 8,
                  Within = constantOf(Offset) - At,
                  Length = sizeOf(M->getBaseType());
        const bool IsLast = At + Length + 8 > sizeOf(Own) &&
                            (!isStructure(Own) || M == membersOf(Own).back());
        if (M->isBitField() || (Within >= Length && !IsLast) ||
            (Within < 0 && (!MayBeBefore || Offset->isConstant())))
          continue;
        Member One = Before;
        One.IsInUnion |= !isStructure(Own);
        if (!M->getName().empty())
          One.Way.push_back({M->getName(), nullptr});
        if (!findMember(M->getBaseType(), add(Offset, -At), Begin + At, Size,
                        IsPointer, Likely, One))
          continue;
        IsAmbiguous |= Found.IsFound && IsPointer &&
                       !isSame(pointeeOf(One.Type), pointeeOf(Found.Type));
        const bool IsUsed = any_of(
            Likely, [&](CType Each) { return isSame(Each, M->getBaseType()); });
        if (!Found.IsFound || (IsUsed && !IsLikely))
          Found = std::move(One);
        IsLikely |= IsUsed;
        if (isStructure(Own))
          break;
      }
      if (IsAmbiguous)
        Found.Type = nullptr;
      if (Found.IsFound)
        return true;
    }
  } else if (Offset == number(0) && sizeOf(Own) == Size &&
             hasTag(Own, dwarf::DW_TAG_pointer_type) == IsPointer) {
    Found.Type = T;
    return Found.IsFound = true;
  }
  Found = Before;
  return false;
}

bool contains(CType Whole, CType Part, bool Far, DenseSet<CType> &Seen) {
  Whole = plain(elementOf(Whole));
  // An incomplete type may contain anything.
  if (Far && isRecord(Whole) && !sizeOf(Whole))
    return true;
  if (!Whole || !Seen.insert(Whole).second)
    return false;
  return isSame(Whole, Part) ||
         (Far && contains(pointeeOf(Whole), Part, Far, Seen)) ||
         any_of(membersOf(Whole), [&](const DIDerivedType *M) {
           return contains(M->getBaseType(), Part, Far, Seen);
         });
}

} // namespace

std::vector<const DIDerivedType *> membersOf(CType T) {
  std::vector<const DIDerivedType *> All;
  if (isRecord(T))
    for (const DINode *Each : cast<DICompositeType>(plain(T))->getElements())
      if (const auto *M = dyn_cast<DIDerivedType>(Each))
        All.push_back(M);
  return All;
}

CType plain(CType T) {
  while (isa_and_nonnull<DIDerivedType>(T) &&
         !hasTag(T, dwarf::DW_TAG_pointer_type))
    T = cast<DIDerivedType>(T)->getBaseType();
  return T;
}

Int sizeOf(CType T) { return plain(T) ? plain(T)->getSizeInBits() / 8 : 0; }

CType pointeeOf(CType T) {
  return isPointer(T) ? cast<DIDerivedType>(plain(T))->getBaseType() : nullptr;
}

bool isConst(CType T) {
  for (; T != plain(T); T = cast<DIDerivedType>(T)->getBaseType())
    if (hasTag(T, dwarf::DW_TAG_const_type))
      return true;
  return false;
}

bool isPointer(CType T) { return hasTag(plain(T), dwarf::DW_TAG_pointer_type); }

bool isStructure(CType T) {
  return hasTag(plain(T), dwarf::DW_TAG_structure_type);
}

bool isRecord(CType T) {
  return isStructure(T) || hasTag(plain(T), dwarf::DW_TAG_union_type);
}

CType elementOf(CType T) {
  while (hasTag(plain(T), dwarf::DW_TAG_array_type))
    T = cast<DICompositeType>(plain(T))->getBaseType();
  return T;
}

static unsigned encodingOf(CType T) {
  if (hasTag(plain(T), dwarf::DW_TAG_enumeration_type))
    T = cast<DICompositeType>(plain(T))->getBaseType();
  const auto *Basic = dyn_cast_or_null<DIBasicType>(plain(T));
  return Basic ? Basic->getEncoding() : 0;
}

IntType rangeOf(CType T, unsigned Bits) {
  const unsigned Encoding = encodingOf(T);
  return {Bits, Encoding ? Encoding == dwarf::DW_ATE_signed ||
                               Encoding == dwarf::DW_ATE_signed_char
                         : Bits == 32};
}

bool isFloating(CType T) {
  return encodingOf(T) == dwarf::DW_ATE_float ||
         encodingOf(T) == dwarf::DW_ATE_complex_float;
}
bool isBool(CType T) { return encodingOf(T) == dwarf::DW_ATE_boolean; }

std::string nameOf(CType T) {
  if (!T)
    return "void";
  if (hasTag(T, dwarf::DW_TAG_pointer_type))
    return nameOf(pointeeOf(T)) + " *";
  if (isa<DIDerivedType>(T) && !hasTag(T, dwarf::DW_TAG_typedef))
    return nameOf(cast<DIDerivedType>(T)->getBaseType());
  return (hasTag(T, dwarf::DW_TAG_structure_type) ? "struct "
          : hasTag(T, dwarf::DW_TAG_union_type)   ? "union "
                                                  : "") +
         T->getName().str();
}

bool isSame(CType A, CType B) {
  A = plain(A);
  B = plain(B);
  if (A == B || !A || !B)
    return A == B;
  if (!isRecord(A) || !isRecord(B))
    return !isRecord(A) && !isRecord(B) && sizeOf(A) == sizeOf(B);
  if (!A->getName().empty() || !B->getName().empty())
    return A->getName() == B->getName();
  return A->getLine() == B->getLine() && sizeOf(A) == sizeOf(B);
}

bool contains(CType Whole, CType Part, bool Far) {
  DenseSet<CType> Seen;
  return contains(Whole, Part, Far, Seen);
}

bool mayHoldPointer(CType T) {
  T = plain(elementOf(T));
  if (isPointer(T))
    return !isa_and_nonnull<DISubroutineType>(plain(pointeeOf(T)));
  return !T || (isRecord(T) && !sizeOf(T)) ||
         any_of(membersOf(T), [](const DIDerivedType *M) {
           return mayHoldPointer(M->getBaseType());
         });
}

bool isFlexible(CType T) {
  if (!isStructure(T) || membersOf(T).empty())
    return false;
  const CType Last = membersOf(T).back()->getBaseType();
  return elementOf(Last) == Last ? isFlexible(Last)
                                 : sizeOf(Last) <= sizeOf(elementOf(Last));
}

static void addLeaves(const Leaf &Whole, std::vector<Leaf> &All) {
  const Int Size = sizeOf(Whole.Type);
  const auto AnyElement = [&](Int Each) {
    return add(
        Whole.Offset,
        times(symbol(0, Size > Each ? Size / Each - 1 : powerOfTwo(40)), Each));
  };
  if (const CType Element = elementOf(Whole.Type); Element != Whole.Type) {
    if (sizeOf(Element))
      addLeaves(
          {Whole.Name, Element,
           Size == sizeOf(Element) ? Whole.Offset : AnyElement(sizeOf(Element)),
           true},
          All);
  } else if (isStructure(Whole.Type)) {
    for (const DIDerivedType *M : membersOf(Whole.Type)) {
      const Ref At = add(Whole.Offset, M->getOffsetInBits() / 8);
      if (!M->isBitField())
        addLeaves({M->getName(), M->getBaseType(), At, Whole.IsOptional}, All);
      else if (!M->getName().empty())
        All.push_back({M->getName(), nullptr, At, Whole.IsOptional});
    }
  } else if (isRecord(Whole.Type) && Size > 1) {
    All.push_back({Whole.Name, nullptr, AnyElement(1), true});
  } else if (Size) {
    All.push_back(Whole);
  }
}

std::vector<Leaf> leavesOf(CType T, Ref Offset) {
  std::vector<Leaf> All;
  addLeaves({"", T, Offset}, All);
  return All;
}

Member memberAt(CType T, bool IsArray, Ref Offset, Int Size, bool IsPointer,
                ArrayRef<CType> Likely) {
  Member Found;
  const Int Each = sizeOf(T);
  // An offset past a struct with a trailing array refers to that array, not to
  // the next struct.
  if (IsArray)
    Found.Way = {{"", number(0)}};
  if (findMember(T, Offset, 0, Size, IsPointer, Likely, Found) || !IsArray ||
      !Each)
    return Found;
  Found.Way = {{"", takeIndex(Offset, Each)}};
  findMember(T, Offset, 0, Size, IsPointer, Likely, Found);
  Found.ArrayBegin = Found.ArrayEnd = 0;
  return Found;
}

} // namespace transver::precond
