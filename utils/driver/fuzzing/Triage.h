//===- Triage.h - Confirming and deduplicating faults -----------*- C++ -*-===//
//
// A candidate counts only if its reproducer fails in a fresh process, in the
// library's code. Faults with the same property at the same line are one bug.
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
  /// The library's frames. The first stack is that of the fault and is not empty.
  std::vector<CallStack> Stacks;
  FaultCandidate Trigger;

  const SourceLine &location() const { return Stacks[0].Frames[0]; }
  /// Returns false if the harness may have broken an unstated precondition.
  bool isCertain() const { return Trigger.Doubt.empty(); }
};

class Triage {
public:
  /// With \p ProvesHangs, the termination automaton decides whether a timeout is
  /// an infinite loop.
  Triage(const Library &L, FuzzBuild &Build, bool ProvesHangs)
      : L(L), Build(Build), ProvesHangs(ProvesHangs) {}

  /// Runs the reproducer of \p Candidate, unless its fault is already known with
  /// at least as convincing a trigger.
  void examine(const FaultCandidate &Candidate);

  /// Returns the bugs, the certain ones first, ordered by location.
  std::vector<LibraryBug> bugs() const;
  /// Returns descriptions of the failures of the harness itself.
  const std::set<std::string> &problems() const { return Problems; }

private:
  std::vector<LibraryBug> reproduce(const FaultCandidate &Candidate);
  bool classify(LibraryBug &Bug) const;

  struct Site {
    unsigned Failures = 0; ///< The reproducers that showed nothing.
    int BestRank = -1;
  };
  const Library &L;
  FuzzBuild &Build;
  const bool ProvesHangs;
  llvm::StringMap<Site> Sites;
  std::map<std::tuple<std::string, unsigned, std::string>, LibraryBug> Bugs;
  std::set<std::string> Problems;
};

} // namespace transver

#endif
