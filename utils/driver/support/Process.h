//===- Process.h - Running other programs -----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An engine may hang, crash, exhaust memory, or start other processes. Each
// therefore runs with resource limits in its own process group, and the whole
// group is killed when the engine ends for any reason.
//
// Several threads may run programs concurrently. Limits::Stop cancels the
// programs started with that flag; SIGINT, SIGTERM and SIGHUP cancel all.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_PROCESS_H
#define TRANSVER_DRIVER_SUPPORT_PROCESS_H

#include "shared/Serialize.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <atomic>
#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace transver {

using Clock = std::chrono::steady_clock;

/// Limits on the work of an engine. Unlike a time limit, they give the same
/// result on every machine.
struct WorkLimits {
  static constexpr unsigned Unlimited = ~0u;
  /// The maximum number of executions of the program.
  unsigned Runs = Unlimited;
  /// The maximum unwinding bound for a loop or a recursion.
  unsigned Unwind = Unlimited;
  /// The maximum number of times that a candidate proof is refined by
  /// counterexamples.
  unsigned Refinements = Unlimited;
  unsigned Seed = 1; ///< The fuzzers' random seed.
  TRANSVER_FIELDS(Runs, Unwind, Refinements, Seed)

  /// Returns true if no limit is set. Otherwise the result must be reproducible,
  /// and so must not depend on earlier runs.
  bool areAbsent() const {
    return Runs == Unlimited && Unwind == Unlimited && Refinements == Unlimited;
  }
};

/// The resource limits of a process.
struct Limits {
  Clock::time_point Deadline;
  uint64_t Memory = 0; ///< Bytes of address space; 0 means no limit.
  const std::atomic<bool> *Stop = nullptr; ///< Cancels the process when set.
  /// The amount by which the process's nice value is increased.
  int Nice = 0;
  WorkLimits Work = {};
  /// Lowers the priority of the process when set. Concurrent engines share it.
  std::atomic<bool> *Yield = nullptr;
  /// The time after which the process is unlikely to succeed, and also yields.
  Clock::time_point Overdue = Clock::time_point::max();

  /// On a signal, the process gets a moment to report what it knows.
  bool ForwardsInterrupt = false;
  /// Waiting for a turn (JobLimit) postpones Deadline, but not beyond this.
  Clock::time_point Latest = {};

  /// Makes the other engines yield, and returns limits that are exempt. (An
  /// unprivileged process cannot raise a priority.)
  Limits takePrecedence() const {
    if (Yield)
      *Yield = true;
    return {Deadline, Memory, Stop, /*Nice=*/0, Work};
  }
};

struct ProcessStatus {
  enum class How {
    Exited,   ///< Status is the exit status.
    Killed,   ///< Status is the signal number.
    TimedOut, ///< Killed at the deadline.
    Stopped,  ///< Canceled by Limits::Stop or by a signal to the driver.
    NotRun    ///< The process could not be started; see Reason.
  };
  How Termination = How::NotRun;
  int Status = 0;
  std::string Reason;
  bool exitedWith(int Wanted) const {
    return Termination == How::Exited && Status == Wanted;
  }
};

/// Runs \p Command, whose first element is a path, in \p Dir (the current
/// directory if empty). Standard input is empty, and all output goes to the
/// file \p Log. \p Environment holds additional `NAME=value` variables.
ProcessStatus runProcess(llvm::ArrayRef<std::string> Command,
                         llvm::StringRef Dir, llvm::StringRef Log,
                         Limits Within,
                         llvm::ArrayRef<std::string> Environment = {});

/// Returns a short phrase for messages that states how a process ended, such as
/// "exit status 1".
std::string describe(const ProcessStatus &E);

/// Returns the termination signal that the driver has received, or 0.
int stopSignal();

/// Enforces the user's time limit. While the object exists, runProcess() kills
/// every process shortly after \p End, whatever its own deadline is.
class TimeLimitScope {
public:
  /// The time after the limit in which a late alarm may still be replayed.
  static constexpr std::chrono::milliseconds Grace{300};

  explicit TimeLimitScope(Clock::time_point End);
  ~TimeLimitScope();

private:
  Clock::time_point Previous;
};

/// Returns for how many seconds a process may still run, considering \p Within,
/// the TimeLimitScope and signals. Returns 0 if none may start.
double secondsLeft(const Limits &Within = {Clock::time_point::max()});

/// Calls \p Body for each index below \p Count, in \p Jobs threads. Stops early
/// on a signal.
void inParallel(size_t Count, unsigned Jobs,
                llvm::function_ref<void(size_t)> Body);

/// A temporary directory, which the destructor removes with its contents.
class TemporaryDirectory {
public:
  TemporaryDirectory() = default;
  ~TemporaryDirectory();
  TemporaryDirectory(const TemporaryDirectory &) = delete;
  TemporaryDirectory &operator=(const TemporaryDirectory &) = delete;
  /// Creates the directory.
  std::error_code create();
  /// Like create(), but reports an error and returns false on failure.
  bool createOrReport();
  const std::string &path() const { return Path; }
  /// Returns the path of \p Name in the directory.
  std::string file(llvm::StringRef Name) const;

private:
  std::string Path;
};

/// Ensures cleanup on interruption. Termination signals are only recorded for
/// stopSignal(), so that destructors run. TMPDIR points to a directory that is
/// removed with this object, because killed processes leave their temporary
/// files behind. Must be constructed before any thread starts.
class CleanupScope {
public:
  CleanupScope();
  ~CleanupScope();

private:
  std::optional<std::string> PreviousDir; ///< The value of TMPDIR to restore.
  TemporaryDirectory Dir;
};

/// Returns true if a TemporaryDirectory has been without space. Any file in it may have been cut.
bool hasFilledDisk();

} // namespace transver

#endif
