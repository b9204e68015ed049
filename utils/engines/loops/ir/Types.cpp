//===- Types.cpp - C types from debug information -------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/loops/ir/Types.h"
#include "llvm/BinaryFormat/Dwarf.h"

using namespace llvm;

namespace transver::loops {

static bool hasTag(CType T, unsigned Tag) { return T && T->getTag() == Tag; }

StringRef recordName(CType T) {
  StringRef Name;
  for (; isRecord(T);
       T = T == plain(T) ? nullptr : cast<DIDerivedType>(T)->getBaseType())
    if (!T->getName().empty())
      Name = T->getName();
  return Name;
}

StringRef recordName(const StructType &T) {
  return T.hasName() ? T.getName().split('.').second.split('.').first : "";
}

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

} // namespace transver::loops
