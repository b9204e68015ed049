//===- Descriptors.h - The open files of the examined process ---*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The examined thread asks the kernel what a descriptor is and whether it is
// ready. From that follows what a call would return. It never reads from a pipe,
// socket or device, and never waits on an epoll instance, since that would take
// something away from the program.
//
// A result is *lasting* if no other process or peer can change it: a pipe
// gets no new writer, and a socket no data after its end. A FIFO with a name, or
// the master of a terminal, can be opened again.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_MACHINE_DESCRIPTORS_H
#define TRANSVER_HANGS_MACHINE_DESCRIPTORS_H

#include "hangs/machine/Process.h"
#include <map>
#include <optional>
#include <string>

namespace transver::hangs {

/// The result of a call that returns at once and transfers nothing.
struct Refusal {
  int Result; ///< 0, or a negated error number.
  bool IsLasting;
};

/// A descriptor on which an epoll instance waits.
struct Interest {
  uint32_t Events = 0;
  uint64_t Data = 0, Inode = 0;
  /// Whether an edge-triggered or one-shot event may be reported.
  bool IsArmed = false;
};

struct OpenFile {
  enum Kind {
    Other, ///< Its behavior cannot be predicted.
    Closed,
    Regular,
    Null,   ///< /dev/null
    Device, ///< A terminal, or any other one.
    Pipe,
    Socket,
    Epoll,
    Counter, ///< An eventfd, a timerfd, or the like.
  } K = Other;
  int Number = -1;
  bool IsOwn = false; ///< The analyzer has opened it.
  unsigned Index = 0; ///< Counts the regular files in the order of first use.
  uint64_t Position = 0, Size = 0, Inode = 0;
  int Flags = 0; ///< As F_GETFL returns them.
  bool IsReadable = false, IsWritable = false;
  /// What is written goes to a file, a terminal, a pipe or a log, and does not
  /// come back.
  bool TakesOutput = false;
  uint32_t Events = 0;    ///< What poll() reports.
  bool IsSettled = false; ///< These events are lasting.
  /// These are empty if the call would block or transfer something.
  std::optional<Refusal> Read, Write, Accept;
  std::map<int, Interest> Interests;
  /// An event may be due for which Interests has no descriptor.
  bool HasHiddenInterest = false;
};

class Descriptors {
public:
  explicit Descriptors(Process &P) : P(P) {}

  OpenFile &operator[](int Descriptor);
  /// Makes a system call, with the number of x86-64, whose first argument is \p F.
  int64_t call(const OpenFile &F, long Number,
               std::initializer_list<Argument> Others);
  /// Returns a descriptor that is not open, or -EMFILE.
  int findFree();
  /// Returns the descriptor that the file of an interest has now, or -1. A file
  /// stays registered under its old number while a duplicate is open.
  int resolve(int Descriptor, const Interest &I);
  /// Opens a regular file or /dev/null for reading. Returns null for all else.
  OpenFile *open(const std::string &Path);
  /// Returns a noun phrase, such as "a pipe without a writer".
  std::string describe(int Descriptor);

private:
  uint32_t classify(OpenFile &F);
  void examine(OpenFile &F);
  void examineSocket(OpenFile &F);
  void readInterests(OpenFile &F);

  std::string nameOf(const OpenFile &F);
  int socketOption(const OpenFile &F, int Name);
  bool hasNoData(const OpenFile &F);
  std::string describeSocket(const OpenFile &F);

  Process &P;
  std::optional<int> Free;
  unsigned RegularFiles = 0;
  std::map<int, OpenFile> Files;
  std::map<std::string, OpenFile> Opened;
};

} // namespace transver::hangs

#endif
