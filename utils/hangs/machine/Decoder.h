//===- Decoder.h - Decoding x86 instructions --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The analyzer has no semantics of its own for arithmetic. LLVM's tables say
// which registers an instruction reads and writes, and the processor computes
// the values: the instruction is re-encoded into a stub that operates on the
// register file, including a copy of its memory operand. Only control flow and
// implicit memory accesses are interpreted. An instruction with any other
// effect is unsupported.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_MACHINE_DECODER_H
#define TRANSVER_HANGS_MACHINE_DECODER_H

#include "hangs/machine/State.h"
#include "llvm/ADT/ArrayRef.h"

namespace transver::hangs {

struct Instruction {
  enum Kind : uint8_t {
    Unsupported,
    Native, ///< Executed by its stub.
    Move,   ///< Of an integer. This is only faster than a stub.
    LoadAddress,
    Nop,
    Push,
    Pop,
    Leave,
    Call,
    Return,
    Jump,
    Branch,
    CopyString,
    FillString,
    ClearUpperVectors,
    RestoreVectors,
    ReadFloatModes,
    WriteFloatModes,
    SystemCall,
    ReadsClock, ///< Or a random number.
    // See pass/Markers.h.
    LoopHead,
    LoopExit,
    FunctionEntry,
    VolatileLoad,
    PollingLoad,
  } K = Unsupported;

  /// How the labels of a native instruction's results follow from its inputs.
  enum Transfer : uint8_t {
    Any,     ///< All results depend on all inputs.
    Shuffle, ///< It only rearranges bytes.
    Add,
    Subtract,
    And,
    Or,
    Compare,
    Test,
    Divide, ///< It may trap.
  } Rule = Any;

  /// If not 0, the operands consist of lanes of this size, and a byte of the
  /// result depends only on the same and the lower bytes of its lane.
  uint8_t Lane = 0;

  uint8_t Length = 0;
  int8_t Condition = -1; ///< The x86 condition code, if it has one.
  uint8_t MemorySize = 0;
  bool Loads = false, Stores = false, IsRepeated = false;
  bool IsSystem = false; ///< See Mapping::IsSystem.
  uint8_t Model = 0;     ///< The library model that starts here, if any.

  /// The memory operand. A relative one has been made absolute.
  Slice Base, Index;
  uint8_t Scale = 1;
  bool IsThreadLocal = false;
  int64_t Displacement = 0;

  /// The first and last explicit operands. An empty slice denotes Immediate.
  Slice First, Last;
  uint64_t Immediate = 0; ///< Or the target of a direct jump.

  /// Both may include reg::Operand, but not the flags.
  llvm::SmallVector<Slice, 4> Inputs, Outputs;
  Slice Cleared; ///< The part of a vector register that becomes zero.
  /// The labels of the flags that it reads, overwrites, and may overwrite.
  Slice FlagsRead, FlagsWritten, FlagsChanged;
  const void *Stub = nullptr;

  uint64_t PC = 0;
  /// Caches the following instruction and the most recent jump target.
  mutable const Instruction *Successors[2] = {};

  uint64_t end() const { return PC + Length; }
};

class Decoder {
public:
  /// Stubs operate on \p Registers, whose address must be below 2^31.
  Decoder(unsigned WordSize, uint8_t *Registers);
  ~Decoder();

  static constexpr size_t MaxLength = 16;
  /// Decodes the instruction at \p PC from its first MaxLength \p Bytes.
  Instruction decode(llvm::ArrayRef<uint8_t> Bytes, uint64_t PC);

private:
  class Implementation;
  std::unique_ptr<Implementation> Impl;
};

/// Executes the stub of a native instruction.
inline void runStub(const Instruction &I) {
  reinterpret_cast<void (*)()>(const_cast<void *>(I.Stub))();
}

/// Like runStub(), but returns false if the instruction raises SIGFPE.
bool runTrappingStub(const Instruction &I);

/// Returns whether the x86 condition code holds for the value of reg::Flags.
inline bool holds(unsigned Condition, unsigned Flags) {
  const bool O = Flags & 1, C = Flags & 0x100, P = Flags & 0x400,
             Z = Flags & 0x4000, S = Flags & 0x8000;
  const bool Results[] = {O, C, Z, C || Z, S, P, S != O, Z || S != O};
  return Results[Condition / 2] != bool(Condition % 2);
}

} // namespace transver::hangs

#endif
