//===- Kernel.h - Models of system calls ------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A system call makes a loop wait only if its result can still change. So a
// call is executed if its result is lasting (Descriptors.h), and is
// Event::Waits otherwise. A sleep has no effect, a clock is unknown, output
// succeeds, and regular files keep their contents.
//
// A frozen machine also executes the calls whose results could change, with
// those of this moment. It stops at a call that would block, sleep, take input
// from another process or send something to a peer.
//
// A 32-bit program only gets read(), write(), exit() and sigprocmask().
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_MACHINE_KERNEL_H
#define TRANSVER_HANGS_MACHINE_KERNEL_H

#include "hangs/machine/Machine.h"
#include <ctime>

namespace transver::hangs {

/// A system call that has brought the program nothing new.
struct IdleCall {
  enum Kind {
    Ready,   ///< Result has the events of the descriptor.
    Refused, ///< Result is 0 or a negated error number.
    TimedOut ///< A wait with a timeout of zero.
  } K;
  llvm::StringRef Name;
  std::optional<int> Descriptor;
  int Result = 0;
  /// For Ready: the program has asked to wait. For TimedOut: the call is not
  /// the loop's own, so the zero is probably computed.
  bool MeansToBlock = false;
  uint64_t ReturnAddress = 0; ///< The innermost one in instrumented code.
};

class Kernel {
public:
  explicit Kernel(Machine &M) : M(M) {}

  /// Executes the system call at the machine's program counter.
  Event call();
  /// Likewise for the x86-64 system call \p Number.
  Event emulate(long Number);
  /// Returns false if the output may fail, or the thread may read it back.
  bool noteOutput(int Descriptor);
  bool usesDescriptors() const { return UsesDescriptors; }

  /// If set, system calls have unknown results and no effect. That is unsound.
  bool IsIgnored = false;
  bool Interrupts = false; ///< If set, a signal may end a sleep.
  /// The loop passes select() what is left of an earlier timeout.
  bool ReusesTimeout = false;

  /// What has been emulated so far, on any path.
  struct {
    uint64_t BytesRead = 0, Outputs = 0;
    llvm::SmallDenseSet<int> Written;
    std::vector<IdleCall> Calls;
    bool WritesPipe = false, Sleeps = false, ReadsClock = false;
    uint64_t Timeout = 0;  ///< The address of that of select().
    bool Disrupts = false; ///< An ignored system call may affect the thread.
  } Seen;

private:
  Value argument(unsigned Index, uint16_t Size = 0) const;
  Event finish(Value Result);
  /// Writes known bytes, as the kernel does to a result. Null is skipped.
  bool store(Value To, const void *Bytes, size_t Size);
  /// Returns null if the descriptor is unknown.
  OpenFile *fileAt(Value Descriptor);
  bool mayUse(const OpenFile &F, bool IsLasting);
  const std::map<int, bool> &children();
  void note(IdleCall Call);
  Event refuse(llvm::StringRef Name, std::optional<Refusal> OpenFile::*Kind);

  const OpenFile *inputFile();
  Event readFile(bool HasOffset);
  Event seekFile();
  Event writeFile(long Number);
  Event receiveMessage(long Number);
  Event describeFile(Value To);
  Event describePath(Value Directory, Value Path, Value To, bool Follows);
  Event openFile();
  Event closeFile();
  Event controlFile();
  Event awaitChild();
  Event emulateFrozen(long Number);

  // These are in Waits.cpp.
  class Wait;
  Event readClock(long Number);
  Event sleep(Value Time, Value Rest);
  Event sleep(Value Rest);
  Event poll(long Number);
  Event select(long Number);
  Event awaitEpoll(long Number);
  Event controlEpoll();
  /// Returns the events of \p F, and clears \p IsLasting if they may change.
  uint32_t eventsOf(OpenFile &F, bool &IsLasting, unsigned Depth = 0);

  Machine &M;
  llvm::DenseSet<uint64_t> FilesWritten;              ///< Inodes.
  llvm::DenseMap<uint64_t, const OpenFile *> Readers; ///< By inode.
  llvm::DenseSet<const OpenFile *> Examined;
  std::optional<std::map<int, bool>> Children;
  std::map<clockid_t, timespec> FrozenTimes;
  bool UsesDescriptors = false;
};

} // namespace transver::hangs

#endif
