//===- Memory.cpp - The memory that all states have in common -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/machine/Memory.h"

using namespace llvm;

namespace transver::hangs {

constexpr uint64_t MaxAllocation = uint64_t(1) << 32;

Memory::Memory(Process &P) : P(P) {
  // Use the middle of the largest gap, so that stray pointers still fault.
  const uint64_t Limit = uint64_t(1) << (P.Request.WordSize == 8 ? 47 : 32);
  uint64_t End = 0;
  for (const Mapping &M : P.mappings()) {
    const uint64_t Quarter = alignDown((M.Begin - End) / 4, 4096);
    if (M.Begin < Limit && 2 * Quarter > Heap.End - Heap.Begin)
      Heap = {End + Quarter, M.Begin - Quarter};
    End = M.End;
  }
  HeapTop = Heap.Begin;
}

PageKind Memory::classify(const Mapping &M) const {
  if (!M.IsReadable)
    return PageKind::Unmapped;
  if (hasPrefix(M.Path, "[vvar"))
    return PageKind::External;
  // A file that is mapped for reading is treated like one that is read.
  const bool IsDevice = isListed(M.Path, "/dev/* /sys/*") &&
                        !isListed(M.Path, "/dev/zero* /dev/shm/*");
  if (M.IsShared && !Private.contains(M.Begin) && (!IsFrozen || IsDevice) &&
      (M.IsWritable || !hasPrefix(M.Path, "/") ||
       isListed(M.Path, "/dev/* /sys/* /SYSV* /memfd*") ||
       StringRef(M.Path).contains("(deleted)") ||
       any_of(P.mappings(), [&](const Mapping &Alias) {
         return Alias.Inode == M.Inode && Alias.IsShared && Alias.IsWritable;
       })))
    return PageKind::External;
  return M.IsWritable ? PageKind::Writable : PageKind::ReadOnly;
}

const Memory::InitialPage &Memory::initialPage(uint64_t Number) {
  InitialPage &Result = Initial[Number];
  if (Result.Contents)
    return Result;
  Result.Contents = std::make_shared<Page>();
  uint8_t *Values = Result.Contents->Values;
  const uint64_t Address = Number * PageSize;
  const Mapping *M = P.mappingAt(Address);
  if (Shadow.contains(Address)) {
    Result.Kind = PageKind::Shadow;
  } else if (Heap.contains(Address)) {
    Result.Kind = PageKind::Writable;
    if (const Block *B = blockAt(Address);
        B && B->Origin && Address - B->Begin < B->Origin->Size)
      P.read(B->Origin->Begin + Address - B->Begin, Values,
             std::min(PageSize, B->Origin->Size - (Address - B->Begin)));
  } else if (M && M->IsReadable) {
    Result.Kind = classify(*M);
    if (Result.Kind == PageKind::External)
      Result.Contents->label({0, PageSize}, Unknown);
    else if (!P.read(Address, Values, PageSize))
      Result.Kind = PageKind::Unmapped;
    else if (M->IsShared && !Private.contains(Address) &&
             !StringRef(M->Path).contains("gconv"))
      FilesRead.insert(M->Inode);
  } else if (Stack.contains(Address)) {
    Result.Kind = PageKind::Writable;
  }
  return Result;
}

void Memory::freeze() {
  IsFrozen = true;
  Initial.clear();
  WrittenByHandlers.clear();
}

bool Memory::addWriteOfHandler(uint64_t Address) {
  if (initialPage(Address / PageSize).Kind == PageKind::Writable)
    Initial[Address / PageSize].Kind = PageKind::Signaled;
  return WrittenByHandlers.insert(Address & INT64_MAX).second;
}

const Page &Memory::page(const State &S, uint64_t Number) {
  const auto Found = S.Pages.find(Number);
  return Found != S.Pages.end() ? *Found->second
                                : *initialPage(Number).Contents;
}

Page &Memory::ownPage(State &S, uint64_t Number) {
  std::shared_ptr<Page> &Own = S.Pages[Number];
  if (Own.use_count() != 1)
    Own = std::make_shared<Page>(Own ? *Own : *initialPage(Number).Contents);
  return *Own;
}

const Block *Memory::addEmulatedBlock(Block B) {
  B.Begin = alignTo(HeapTop, std::min<uint64_t>(B.Size, 4096));
  if (B.Begin + B.Size >= Heap.End)
    return nullptr;
  HeapTop = B.Begin + B.Size;
  return &Blocks.emplace(B.Begin, B).first->second;
}

const Block *Memory::allocate(State &S, uint64_t Size) {
  if (Size >= MaxAllocation)
    return nullptr;
  const unsigned Class = Log2_64(Size | 8) + 1;
  std::vector<const Block *> &All = Classes[Class];
  if (const auto Free = S.Freed.lower_bound({Class, 0});
      Free != S.Freed.end() && Free->first == Class) {
    const Block *Reused = All[Free->second];
    S.Freed.erase(Free);
    return Reused;
  }
  if (S.Used[Class] == All.size())
    All.push_back(
        addEmulatedBlock({0, uint64_t(1) << Class, Class, S.Used[Class]}));
  return All[S.Used[Class]++];
}

const Block *Memory::allocateCopy(const Block &Origin, uint64_t Size) {
  if (Size >= MaxAllocation)
    return nullptr;
  // The first page must not have been used yet.
  HeapTop += 2 * PageSize;
  return addEmulatedBlock({0, alignTo(2 * Size, 4096), 0, 0, &Origin});
}

std::vector<const Block *> Memory::blocksSince(const State &New,
                                               const State &Old) const {
  std::vector<const Block *> Found;
  for (const std::vector<const Block *> &All : Classes)
    copy_if(All, std::back_inserter(Found), [&](const Block *B) {
      return B && New.isAllocated(*B) && !Old.isAllocated(*B);
    });
  return Found;
}

void Memory::release(State &S, const Block &B) {
  if (B.Class && !S.isSummarized(B.Begin))
    S.Freed.insert({B.Class, B.Index});
}

const Block &Memory::addBlock(uint64_t Begin, uint64_t Size) {
  ++ProcessBlocks;
  return Blocks.emplace(Begin, Block{Begin, Size}).first->second;
}

const Block *Memory::blockAt(uint64_t Address) const {
  auto Found = Blocks.upper_bound(Address);
  if (Found == Blocks.begin())
    return nullptr;
  const Block &B = (--Found)->second;
  return Address - B.Begin <= B.Size ? &B : nullptr;
}

std::vector<uint64_t> Memory::differingPages(const State &A, const State &B) {
  std::vector<uint64_t> Numbers;
  for (const State *S : {&A, &B})
    for (const auto &Entry : S->Pages)
      if (const Page &X = page(A, Entry.first), &Y = page(B, Entry.first);
          (S == &A || !A.Pages.count(Entry.first)) && &X != &Y &&
          memcmp(&X, &Y, sizeof X) != 0)
        Numbers.push_back(Entry.first);
  llvm::sort(Numbers);
  return Numbers;
}

template <size_t N>
bool Memory::joinBytes(LabeledBytes<N> &Into, const LabeledBytes<N> &From,
                       uint64_t Address, size_t Size, State &New,
                       const State &Old) {
  const uint16_t Word = P.Request.WordSize;
  bool Grows = false;
  for (uint16_t At = 0; At < uint16_t(Size); At += Word) {
    if (readInteger(Into.Values + At, Word) ==
            readInteger(From.Values + At, Word) &&
        readInteger(Into.Labels + At, Word) ==
            readInteger(From.Labels + At, Word))
      continue;
    if (const Block *Around = blockAt(Address + At);
        Around && Around->contains(Address + At) &&
        (!Old.isAllocated(*Around) || New.isSummarized(Around->Begin)))
      continue;
    const Value A = Into.get({At, Word}, Word), B = From.get({At, Word}, Word);
    const auto IsPointer = [&](Value V) {
      return V.L == Buffer || (V.L == Known && pointeeOf(V.Bits));
    };
    if (IsPointer(A) && IsPointer(B)) {
      for (const Value V : {A, B})
        if (V.L == Known && (New.isAllocated(*blockAt(V.Bits)) ||
                             Old.isAllocated(*blockAt(V.Bits))))
          New.summarize(*blockAt(V.Bits));
      Into.label({At, Word}, Buffer);
      Grows |= B.L != Buffer;
      continue;
    }
    for (unsigned I = At; I < At + Word; ++I)
      if (Into.Values[I] != From.Values[I] || Into.Labels[I] ||
          From.Labels[I]) {
        Into.Labels[I] = Unknown;
        Grows |= From.Labels[I] != Unknown;
      }
  }
  return Grows;
}

bool Memory::join(State &New, const State &Old) {
  for (const Block *B : Old.Summarized)
    New.summarize(*B);
  // The labels of the flags do not correspond to the bytes of their value.
  if (New.Registers.get(FlagsRegister, 8).Bits !=
      Old.Registers.get(FlagsRegister, 8).Bits)
    New.Registers.label(FlagsRegister, Unknown);
  bool Grows =
      joinBytes(New.Registers, Old.Registers, 0, reg::Operand, New, Old);
  for (const uint64_t Number : differingPages(New, Old))
    Grows |= joinBytes(ownPage(New, Number), page(Old, Number),
                       Number * PageSize, PageSize, New, Old);
  for (const Block *B : New.Summarized)
    Grows |= Old.isAllocated(*B) && !Old.isSummarized(B->Begin);

  for (auto It = New.Freed.begin(); It != New.Freed.end();)
    It = Old.isAllocated(*Classes[It->first][It->second]) ? New.Freed.erase(It)
                                                          : std::next(It);
  for (size_t Class = 0; Class < New.Used.size(); ++Class)
    New.Used[Class] = std::max(New.Used[Class], Old.Used[Class]);
  return Grows;
}

std::vector<uint64_t> Memory::differences(const State &New, const State &Old) {
  std::vector<uint64_t> Addresses;
  const auto Compare = [&](const auto &A, const auto &B, uint64_t Address,
                           size_t Size) {
    for (size_t I = 0; I < Size; ++I)
      if (A.Labels[I] != B.Labels[I] ||
          (!A.Labels[I] && A.Values[I] != B.Values[I]))
        Addresses.push_back(Address + I);
  };
  Compare(New.Registers, Old.Registers, 0, reg::Operand);
  for (const uint64_t Number : differingPages(New, Old))
    Compare(page(New, Number), page(Old, Number), Number * PageSize, PageSize);
  return Addresses;
}

} // namespace transver::hangs
