//===- Machine.h - Emulating the examined thread ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Executes machine code on an abstract state (State.h), without any effect on
// the process. A step overapproximates the instruction: a result is unknown if
// an input is. Where no single successor exists, or the code is not understood,
// the machine stops with an event.
//
// Memory that something outside of the thread may change reads as unknown.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_MACHINE_MACHINE_H
#define TRANSVER_HANGS_MACHINE_MACHINE_H

#include "hangs/machine/Decoder.h"
#include "hangs/machine/Descriptors.h"
#include "hangs/machine/Memory.h"
#include <deque>
#include <optional>

namespace transver::hangs {

class Kernel;
class Library;

constexpr uint16_t ArgumentRegisters[] = {reg::DI, reg::SI, reg::DX,
                                          reg::CX, reg::R8, reg::R9};

enum class Event : uint8_t {
  None,
  Head, ///< The head has been reached.
  Left, ///< The loop has been left, or the first function has returned.
  // For the remaining events, the instruction has not been executed.
  UnknownBranch,
  UnknownStore, ///< Its address is unknown.
  UnknownTarget,
  Ends,      ///< The process exits or aborts.
  Waits,     ///< It depends on the outside.
  Undefined, ///< A sanitizer reports an error.
  Unsupported,
  OutOfBudget
};

/// Where the machine reports Event::Head.
struct Head {
  /// The address after a loop's counter, in the first frame; or the return
  /// address of a recursive call, whose callee has just been entered.
  uint64_t PC = 0;
  bool IsCall = false;
  uint32_t FirstLoop = 0, LastLoop = 0;      ///< See HangLoop.
  bool HasExit = false, IsRecursion = false; ///< Likewise.
};

/// What may change the memory of the process while the thread runs.
struct Interference {
  bool HasThreads = false, HasHandlers = false;
};

class Machine {
public:
  /// Starts in the state of the suspended thread.
  explicit Machine(Process &P);
  ~Machine();

  Process &P;
  Descriptors Files;
  Memory Mem;
  const uint16_t Word; ///< The size of a pointer.
  Head Target;
  Interference Others;
  int64_t Budget = 0;         ///< The instructions that remain.
  uint64_t KnownBranches = 0; ///< Counts those that have been executed.
  /// If set, the state is not that of one execution, and models may lose
  /// precision to make it converge.
  bool IsAbstract = false;
  /// If set, a store to an unknown address is dropped. That is unsound.
  bool DropsUnknownStores = false;
  bool TrustsElements = false; ///< See analysis/Explore.h. That is unsound too.
  /// The last comparison in the first frame that an unknown operand could not
  /// affect, because it has fewer bytes than the other one needs.
  struct {
    uint64_t Bound = 0;
    unsigned Bits = 0;
  } OutOfRange;

  /// If set, is called for each access of memory at a known address, except for
  /// those of push, pop, call and return.
  std::function<void(uint64_t Address, size_t Size, bool IsStore)> OnAccess;

  const State &state() const { return S; }
  State save();
  void restore(const State &Saved);
  Library &library() { return *Lib; }
  Kernel &kernel() { return *Os; }
  /// From now on, nothing outside of the thread changes: no clock, no
  /// descriptor and no shared memory. That is unsound. Saved states stay valid
  /// only if they have written no memory.
  void freeze();
  bool isFrozen() const { return Mem.isFrozen(); }

  /// Returns the instruction that step() executes.
  const Instruction &next() {
    return Next && Next->PC == S.PC ? *Next : fetch();
  }
  Event step();
  Event run();
  /// Returns whether the example values take the branch at next().
  bool takesBranch();
  /// Calls \p Function, whose return will be Event::Left.
  void enter(uint64_t Function, llvm::ArrayRef<Value> Arguments);
  /// Returns the result of a call, and leaves the state unchanged.
  std::optional<uint64_t> evaluate(uint64_t Function, uint64_t Argument);

  Value get(Slice From) const { return S.Registers.get(From, Word); }
  Value get(uint16_t Register) const { return get({Register, Word}); }
  Value operand(const Instruction &I, Slice From) const {
    return From.Size ? get(From) : Value{I.Immediate};
  }
  Value addressOf(const Instruction &I, bool MayWrite);
  /// Reads up to eight bytes. The result is unknown if they are not mapped.
  Value peek(uint64_t Address, uint16_t Size);
  bool poke(uint64_t Address, uint16_t Size, Value V);
  /// Returns nothing if a byte of the string is unknown.
  std::optional<std::string> readString(Value Address);

private:
  friend class Kernel;
  friend class Library;

  const Instruction &fetch();
  Event execute(const Instruction &I);
  Event executeNative(const Instruction &I);
  void executeWithUnknowns(const Instruction &I);
  void compareRanges(const Instruction &I, uint64_t A, uint64_t B,
                     uint64_t LabelsOfA, uint64_t LabelsOfB);
  Event executeTransfer(const Instruction &I);
  Event executeString(const Instruction &I);
  Event executeRare(const Instruction &I);
  Label labelOfSum(Value A, Value B);

  void set(Slice To, Value V);
  void set(uint16_t Register, Value V) { set({Register, Word}, V); }
  Event push(Value V);
  Event pop(Value &V);
  Event returnToCaller(uint64_t Popped = 0);
  Event loadOperand(const Instruction &I, Value Address);
  Event storeOperand(const Instruction &I, Value Address);
  bool isShared(const Instruction &I, uint64_t Address);
  bool read(uint64_t Address, size_t Size, uint8_t *Values, uint8_t *Labels);
  bool write(uint64_t Address, size_t Size, const uint8_t *Values,
             const uint8_t *Labels);
  /// These have the semantics of memmove() and memset().
  Event copy(Value To, Value From, Value Size);
  Event fill(Value To, Value Byte, Value Size);
  /// Returns true if a store is so large that its block is summarized instead.
  bool isTooLarge(Value To, Value Size) const {
    return IsAbstract && Size.Bits > 1 << 16 && Mem.pointeeOf(To.Bits);
  }
  /// Performs a store whose address or size is not known.
  Event storeSomewhere(Value Address);

  struct CachedPage {
    uint64_t Number = -1;
    Page *Contents = nullptr;
    PageKind Kind = PageKind::Unmapped;
    bool IsOwn = false;
  };
  CachedPage &cachedPage(uint64_t Number);

  State &S; ///< At a low address, for the stubs.
  const uint64_t AddressMask;
  Decoder Decode;
  std::deque<Instruction> Instructions;
  llvm::DenseMap<uint64_t, const Instruction *> InstructionAt;
  const Instruction *Next = nullptr;
  /// If this is the next instruction, the zero flag is known despite its label.
  uint64_t ZeroFlagKnownAt = 0;
  std::array<CachedPage, 128> Cache;
  llvm::DenseSet<uint64_t> Volatile; ///< The addresses that have been marked.
  std::unique_ptr<Kernel> Os;
  std::unique_ptr<Library> Lib;
};

} // namespace transver::hangs

#endif
