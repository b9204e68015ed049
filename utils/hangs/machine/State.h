//===- State.h - Abstract states of a process -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A state gives each byte of the registers and of memory a value and a label.
// If the label is not Known, the state stands for all values of that byte, and
// the value is only an example. This is the domain of constant propagation,
// with one addition for buffers that grow: a word labeled Buffer is a non-null
// pointer into some *summarized* allocation, whose contents are all unknown. A
// store through it therefore changes nothing, provided that it is in bounds.
//
// A state holds only the pages that differ from the suspended process, and
// shares them with its copies. So comparing two states compares the whole
// process, in time proportional to what has been written.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_MACHINE_STATE_H
#define TRANSVER_HANGS_MACHINE_STATE_H

#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/SmallVector.h"
#include <array>
#include <cstring>
#include <memory>
#include <numeric>
#include <set>

namespace transver::hangs {

/// An instruction that moves or extends bytes does the same to these labels.
enum Label : uint8_t { Known = 0, Buffer = 0x80, Unknown = 0xff };

/// An integer of up to eight bytes.
struct Value {
  uint64_t Bits = 0;
  Label L = Known;
};

/// Bytes of the register file.
struct Slice {
  uint16_t Offset = 0, Size = 0;
  bool operator==(Slice Other) const {
    return Offset == Other.Offset && Size == Other.Size;
  }
};

/// The offsets in the register file.
namespace reg {
enum : uint16_t {
  AX = 0,
  CX = 8,
  DX = 16,
  BX = 24,
  SP = 32,
  BP = 40,
  SI = 48,
  DI = 56,
  R8 = 64,
  R9 = 72,
  R10 = 80,
  /// The values are the results of SETO and LAHF. The first label is that of
  /// the carry flag, and the second that of the others.
  Flags = 128,
  HeldMutex = 136,  ///< The mutex that the emulation has acquired, or 0.
  OpenedFile = 144, ///< The OpenFile that the emulation has opened, or 0.
  Positions = 152,  ///< For each file, the distance from its first position.
  Masks = 256,
  X87 = 320, ///< As FXSAVE writes it.
  Vectors = X87 + 512,
  /// A copy of the memory operand. It is not part of the state.
  Operand = Vectors + 32 * 64,
  End = Operand + 64
};
constexpr unsigned MaxFiles = (Masks - Positions) / 8;
} // namespace reg

constexpr Slice FlagsRegister = {reg::Flags, 2};

/// A write of 32 bits clears the rest of a general-purpose register.
inline Slice clearedBy(Slice Written) {
  return {uint16_t(Written.Offset + 4),
          uint16_t(Written.Size == 4 && Written.Offset < reg::Flags ? 4 : 0)};
}

/// Like memcpy(), but faster for the sizes of integers.
inline void copyBytes(void *To, const void *From, size_t Size) {
  switch (Size) {
  case 1:
    return void(memcpy(To, From, 1));
  case 2:
    return void(memcpy(To, From, 2));
  case 4:
    return void(memcpy(To, From, 4));
  case 8:
    return void(memcpy(To, From, 8));
  default:
    memcpy(To, From, Size);
  }
}

/// Returns the first eight of \p Size bytes, zero-extended.
inline uint64_t readInteger(const uint8_t *From, size_t Size) {
  const auto Read = [&](auto Result) -> uint64_t {
    memcpy(&Result, From, sizeof Result);
    return Result;
  };
  return Size >= 8   ? Read(uint64_t())
         : Size >= 4 ? Read(uint32_t())
         : Size >= 2 ? Read(uint16_t())
         : Size      ? *From
                     : 0;
}

constexpr uint64_t repeat(Label L) { return L * 0x0101010101010101u; }

template <size_t N> struct LabeledBytes {
  uint8_t Values[N] = {}, Labels[N] = {};

  /// The result is a Buffer only if it has the size \p WordSize.
  Value get(Slice S, unsigned WordSize) const {
    const uint64_t L = readInteger(Labels + S.Offset, S.Size);
    return {readInteger(Values + S.Offset, S.Size),
            !L                                           ? Known
            : L == repeat(Buffer) >> (64 - 8 * WordSize) ? Buffer
                                                         : Unknown};
  }
  void set(Slice S, Value V) {
    copyBytes(Values + S.Offset, &V.Bits, S.Size);
    label(S, V.L);
  }
  void label(Slice S, Label L) {
    if (const uint64_t All = repeat(L); S.Size <= 8)
      copyBytes(Labels + S.Offset, &All, S.Size);
    else
      memset(Labels + S.Offset, L, S.Size);
  }
  bool isKnown(Slice S) const {
    uint64_t Any = 0;
    for (int I = 0; I < S.Size; I += 8)
      Any |= readInteger(Labels + S.Offset + I, S.Size - I);
    return !Any;
  }
};

constexpr uint64_t PageSize = 1024;
using Page = LabeledBytes<PageSize>;
using RegisterFile = LabeledBytes<reg::End>;

/// An allocation whose bounds are known.
struct Block {
  uint64_t Begin, Size;
  /// The emulated allocator's blocks have the size 2^Class, and are numbered
  /// within their class. Class is 0 for the others.
  unsigned Class = 0, Index = 0;
  /// The allocation of the process that provides the initial contents.
  const Block *Origin = nullptr;

  bool contains(uint64_t Address) const { return Address - Begin < Size; }
};

/// A call that has been emulated and has not returned.
struct Frame {
  uint64_t ReturnAddress, SP;
  bool IsInstrumented = false;
};

struct State {
  alignas(64) RegisterFile Registers;
  uint64_t PC = 0;
  llvm::DenseMap<uint64_t, std::shared_ptr<Page>> Pages; ///< By page number.
  llvm::SmallVector<Frame, 8> Frames;
  llvm::SmallVector<const Block *, 4> Summarized;
  /// The emulated allocator: the number of blocks of each class that have been
  /// used, and the class and index of those that are free again.
  std::array<unsigned, 34> Used = {};
  std::set<std::pair<unsigned, unsigned>> Freed;

  uint64_t sp() const { return readInteger(Registers.Values + reg::SP, 8); }
  bool isAllocated(const Block &B) const {
    return !B.Class ||
           (B.Index < Used[B.Class] && !Freed.count({B.Class, B.Index}));
  }
  size_t countAllocated() const {
    return std::accumulate(Used.begin(), Used.end(), 0u) - Freed.size();
  }
  bool isSummarized(uint64_t Address) const {
    for (const Block *B : Summarized)
      if (B->contains(Address))
        return true;
    return false;
  }
  void summarize(const Block &B) {
    if (!isSummarized(B.Begin))
      Summarized.push_back(&B);
  }
};

} // namespace transver::hangs

#endif
