//===- Triage.h - Confirming faults -----------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A candidate counts only if its reproducer fails in a fresh process, in the
// project's code. Doubts.cpp then decides between an error and a warning, and
// Causes.cpp merges duplicates.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_FUZZING_TRIAGE_H
#define TRANSVER_DRIVER_FUZZING_TRIAGE_H

#include "driver/execution/SanitizerLog.h"
#include "driver/fuzzing/Candidate.h"
#include "driver/fuzzing/FuzzBuild.h"
#include "driver/result/Baseline.h"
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

  /// The check of UndefinedBehaviorSanitizer that reports it, or empty.
  std::string Check = {};
  bool IsFirstOfCheck = true; ///< That check reports nothing else before.
  /// Where its reproducer fails, if it continues after each fault.
  std::vector<SourceLine> Companions = {};
  std::vector<SourceLine> SimilarPlaces = {}; ///< Of the faults merged into it.
  /// If not empty, the baseline or the commit that has it too.
  std::string AlsoIn = {};
  /// A function on its stacks has a changed line, at or before that of the frame.
  bool FollowsEdit = false;
  bool MayEnd = false; ///< It is a hang that is not proved to be infinite.

  /// Returns true for a hang or a recursion, which is stopped at an arbitrary line.
  bool isInterrupted() const {
    return Trigger.Kind == HangFault || Trigger.Kind == StackFault;
  }
  /// Returns false if the harness may have broken an unstated precondition.
  bool isCertain() const { return Trigger.Doubt.empty(); }
  bool isOld() const { return !AlsoIn.empty(); }
  bool isError() const { return isCertain() && !isOld(); }
};

/// What tells whether a fault is old. Either may be null.
struct OldFaults {
  const Baseline *Listed = nullptr;
  Change *Earlier = nullptr; ///< Its base commit runs the reproducer.
};

class Triage {
public:
  /// With \p ProvesHangs, the hang detector decides whether a timeout or a stack
  /// overflow is infinite. \p IsReview says that Old.Earlier is under review.
  Triage(const Library &L, FuzzBuild &Build, bool ProvesHangs, OldFaults Old,
         bool IsReview)
      : L(L), Graph(L.Interface), Build(Build), ProvesHangs(ProvesHangs),
        Listed(Old.Listed), Earlier(Old.Earlier), IsReview(IsReview) {}

  void enqueue(FaultCandidate Candidate);
  /// Runs the reproducer of the most promising candidate. Returns false if all
  /// their faults are known, with triggers that are at least as convincing.
  /// Unless \p IsFinal, it leaves most of the time to the fuzzers.
  bool examineNext(bool IsFinal);
  /// Returns a likely error for each code address of which no fault has been examined.
  std::vector<const FaultCandidate *> unexamined() const;

  /// Returns the bugs, the certain ones first, ordered by location.
  std::vector<LibraryBug>
  bugs(llvm::function_ref<bool(const LibraryBug &)> IsWanted) const;
  /// Passes the errors that are new to \p Report. They stay among bugs().
  void announce(llvm::function_ref<bool(const LibraryBug &)> IsWanted,
                llvm::function_ref<void(const LibraryBug &)> Report);
  /// Returns descriptions of the failures of the harness itself.
  const std::set<std::string> &problems() const { return Problems; }

private:
  std::optional<std::string> runReproducer(const FaultCandidate &Candidate,
                                           const FuzzBuild::Variant &Code);
  std::optional<std::vector<LibraryBug>>
  reproduce(const FaultCandidate &Candidate,
            const FuzzBuild::Variant &Code = {});
  std::optional<std::vector<LibraryBug>>
  readFaults(llvm::StringRef Log, const FaultCandidate &Candidate,
             bool IsOfBase);
  void readStacks(const SanitizerReport &Fault, LibraryBug &Bug) const;
  bool isRedundant(const FaultCandidate &Candidate) const;

  // Doubts.cpp.
  /// Returns false if \p Candidate is not even worth a warning.
  bool doubtCalls(FaultCandidate &Candidate) const;
  static void doubtReport(const SanitizerReport &Fault, bool IsTimeout,
                          LibraryBug &Bug);
  void doubtLocation(LibraryBug &Bug) const;
  /// Removes the harness's own mistakes from the faults of one reproducer.
  void judge(std::vector<LibraryBug> &Found);
  void compareWithOwnBuild(LibraryBug &Bug);
  bool compareWithBase(std::vector<LibraryBug> &Found);

  // Renumbering.cpp.
  /// Returns the faults of the base commit when the allocation of \p Candidate fails,
  /// whichever number it has there.
  std::vector<LibraryBug> failSameAllocation(FaultCandidate Candidate);

  // Causes.cpp.
  /// Orders the triggers of a fault by how convincing they are.
  static int rankOf(const FaultCandidate &C);
  /// Returns the most convincing of \p Faults for each cause: the certain ones first,
  /// ordered by location. A fault that is announced always stays.
  static std::vector<LibraryBug> groupByCause(std::vector<LibraryBug> Faults);

  struct Site {
    unsigned Failures = 0; ///< The reproducers that showed nothing.
    unsigned OldBugs = 0;  ///< Those that also failed on the base commit.
    int BestRank = -1;
  };
  const Library &L;
  const api::CallGraph Graph;
  FuzzBuild &Build;
  const bool ProvesHangs;
  const Baseline *const Listed;
  Change *const Earlier;
  const bool IsReview;
  const Clock::time_point Start = Clock::now();
  Clock::duration SpentOnMinorFaults = {};
  /// What the latest reproducer has printed before the report of a sanitizer.
  std::string LatestMessages;
  llvm::StringMap<Site> Sites;
  std::vector<FaultCandidate> Pending;
  std::vector<LibraryBug> Faults;
  std::set<std::string> Problems;
};

} // namespace transver

#endif
