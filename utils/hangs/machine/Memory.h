//===- Memory.h - The memory that all states have in common -----*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Pages are read from the process on first use. New allocations come from an
// unused part of its address space. They always get the lowest free block of
// their size, so a cycle that frees what it allocates repeats its addresses,
// even under a sanitizer's allocator.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_MACHINE_MEMORY_H
#define TRANSVER_HANGS_MACHINE_MEMORY_H

#include "hangs/machine/Process.h"
#include "hangs/machine/State.h"

namespace transver::hangs {

enum class PageKind : uint8_t {
  Unmapped,
  ReadOnly,
  Writable,
  Signaled, ///< Writable, and a signal handler may write some of its bytes.
  External, ///< Another process or the kernel may write it. Reads are unknown.
  Shadow,   ///< A sanitizer's metadata. Reads are zero, which means valid.
};

struct AddressRange {
  uint64_t Begin = 0, End = 0;
  bool contains(uint64_t Address) const {
    return Begin <= Address && Address < End;
  }
};

class Memory {
public:
  explicit Memory(Process &P);

  struct InitialPage {
    PageKind Kind = PageKind::Unmapped;
    std::shared_ptr<Page> Contents;
  };
  /// The reference is valid until the next call.
  const InitialPage &initialPage(uint64_t Number);
  const Page &page(const State &S, uint64_t Number);
  /// Returns a page that \p S shares with no other state.
  Page &ownPage(State &S, uint64_t Number);

  /// Returns a block of more than \p Size bytes, or null if that is too large.
  const Block *allocate(State &S, uint64_t Size);
  /// Like allocate(), but the block is initially a copy of \p Origin as the
  /// process has it.
  const Block *allocateCopy(const Block &Origin, uint64_t Size);
  /// Returns the blocks that \p New has allocated and \p Old has not, by size.
  std::vector<const Block *> blocksSince(const State &New,
                                         const State &Old) const;
  void release(State &S, const Block &B);
  /// Records the bounds of an allocation of the process.
  const Block &addBlock(uint64_t Begin, uint64_t Size);
  /// Returns the block that contains \p Address or ends there, or null.
  const Block *blockAt(uint64_t Address) const;
  /// Like blockAt(), for a value that may also be an integer.
  const Block *pointeeOf(uint64_t Value) const {
    const Block *B = blockAt(Value);
    return B && (Value > UINT32_MAX || Value == B->Begin) ? B : nullptr;
  }
  /// Returns the number of calls of addBlock().
  unsigned countProcessBlocks() const { return ProcessBlocks; }
  bool isEmulated(uint64_t Address) const { return Heap.contains(Address); }

  /// Makes \p New an upper bound of itself and \p Old. Returns false if \p Old
  /// already is one, apart from the blocks that it has not allocated.
  bool join(State &New, const State &Old);
  /// Returns the addresses at which \p New differs from \p Old, in ascending
  /// order. Addresses below reg::End are offsets in the register file.
  std::vector<uint64_t> differences(const State &New, const State &Old);

  /// Records that a signal handler may write the byte at \p Address. Returns
  /// false if that is known. It takes effect when a state is next restored.
  bool addWriteOfHandler(uint64_t Address);
  bool isWrittenByHandler(uint64_t Address) const {
    return WrittenByHandlers.count(Address);
  }

  /// Treats shared memory, and what handlers write, like all other memory.
  void freeze();
  bool isFrozen() const { return IsFrozen; }

  /// These must be set before their pages are used. Stack is memory into which
  /// the stack may grow. Private is shared memory that does not change.
  AddressRange Shadow, Stack, Private;
  /// The inodes of the files that have been read, or are mapped as shared.
  llvm::DenseSet<uint64_t> FilesRead;

private:
  PageKind classify(const Mapping &M) const;
  const Block *addEmulatedBlock(Block B);
  std::vector<uint64_t> differingPages(const State &A, const State &B);
  template <size_t N>
  bool joinBytes(LabeledBytes<N> &Into, const LabeledBytes<N> &From,
                 uint64_t Address, size_t Size, State &New, const State &Old);

  Process &P;
  llvm::DenseMap<uint64_t, InitialPage> Initial;
  llvm::DenseSet<uint64_t> WrittenByHandlers;
  AddressRange Heap;
  uint64_t HeapTop;
  std::map<uint64_t, Block> Blocks;
  std::array<std::vector<const Block *>, 34> Classes;
  unsigned ProcessBlocks = 0;
  bool IsFrozen = false;
};

} // namespace transver::hangs

#endif
