//===- Triage.h - Confirming and deduplicating faults -----------*- C++ -*-===//
//
// A candidate counts only if its reproducer fails in a fresh process, in the
// library's code. Faults of one kind are one bug if they are in the same
// function, or follow the same free(), failed allocation, extreme argument or
// derived object.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_TRIAGE_H
#define TRANSVER_DRIVER_FUZZING_TRIAGE_H

#include "driver/fuzzing/Candidate.h"
#include "driver/fuzzing/FuzzBuild.h"
#include "driver/replay/Counterexample.h"
#include <set>

namespace transver {

/// A violation that a sequence of public calls causes.
struct LibraryBug {
  std::string Property, Message;
  /// The library's frames. The first stack is that of the fault and is not
  /// empty.
  std::vector<CallStack> Stacks;
  FaultCandidate Trigger;
  SourceLine Where = {}; ///< The frame at which it is reported.
  size_t Number = 0; ///< Counts the faults in the order of their confirmation.
  bool IsAnnounced = false; ///< See Triage::announce().

  /// Returns false if the harness may have broken an unstated precondition.
  bool isCertain() const { return Trigger.Doubt.empty(); }
};

class Triage {
public:
  /// With \p ProvesHangs, the hang detector decides whether a timeout or a stack
  /// overflow is infinite.
  Triage(const Library &L, FuzzBuild &Build, bool ProvesHangs)
      : L(L), Build(Build), ProvesHangs(ProvesHangs) {}

  void enqueue(FaultCandidate Candidate) {
    Pending.push_back(std::move(Candidate));
  }
  /// Runs the reproducer of the most promising candidate. Returns false if all
  /// their faults are known, with triggers that are at least as convincing.
  bool examineNext();
  /// Returns the number of code addresses of which no fault has been examined.
  size_t countPendingSites() const;

  /// Returns the bugs, the certain ones first, ordered by location.
  std::vector<LibraryBug>
  bugs(llvm::function_ref<bool(const LibraryBug &)> IsWanted) const;
  /// Passes the certain bugs that are new to \p Report. They stay among bugs(),
  /// unless a more convincing trigger is found.
  void announce(llvm::function_ref<bool(const LibraryBug &)> IsWanted,
                llvm::function_ref<void(const LibraryBug &)> Report);
  /// Returns descriptions of the failures of the harness itself.
  const std::set<std::string> &problems() const { return Problems; }

private:
  std::vector<LibraryBug> reproduce(const FaultCandidate &Candidate);
  bool isRedundant(const FaultCandidate &Candidate) const;
  bool classify(LibraryBug &Bug) const;

  struct Site {
    unsigned Failures = 0; ///< The reproducers that showed nothing.
    int BestRank = -1;
  };
  const Library &L;
  FuzzBuild &Build;
  const bool ProvesHangs;
  llvm::StringMap<Site> Sites;
  std::vector<FaultCandidate> Pending;
  std::vector<LibraryBug> Faults;
  std::set<std::string> Problems;
};

} // namespace transver

#endif
