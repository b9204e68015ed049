//===- Report.h - Builds the transformation report --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The weaver records here what it did with each matched operation, and any
// caveats. From these the builder derives the report's counts and its two
// claims: soundness, and absence of false alarms (shared/Reported.h).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_REPORT_H
#define TRANSVER_OUTPUT_REPORT_H

#include "shared/Reported.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

class ReportBuilder {
public:
  using Operation = reported::Operation;

  /// An automaton instance at a loop or function, with the reasons why it may
  /// miss violations or raise false alarms.
  struct Place : reported::Instance {
    /// The condition under which a reported violation is real, or empty if it
    /// always is.
    std::string AlarmCaveat;
    /// reasons why the instrumentation is unsound
    std::vector<std::string> Caveats;
    /// OnlyUnboundedMemory is true if a false alarm is possible only because
    /// memory is bounded. OnlyLog is true if a violation can be missed only
    /// because the log of memory writes overflows.
    bool OnlyUnboundedMemory = false, OnlyLog = false;
    /// False if the check was left out because it could never fail.
    bool IsChecked = true;
  };

  /// Lists individual operations if KeepOperations is set; otherwise only
  /// counts.
  explicit ReportBuilder(bool KeepOperations) : Keep(KeepOperations) {}
  /// Adds an automaton and returns its index. Caveat, if not empty, is why the
  /// automaton is unsound; IfEndless restricts it to non-terminating
  /// executions.
  unsigned addAutomaton(llvm::StringRef Name, llvm::StringRef Property,
                        llvm::StringRef Caveat, unsigned States,
                        bool IfEndless = false);
  /// Records the engines with a built-in check for the property, and their
  /// options.
  void setNative(unsigned Automaton, std::vector<std::string> Native) {
    Unit.Automata[Automaton].Native = std::move(Native);
  }
  void add(unsigned Automaton, Operation O);
  /// Returns true if code has been woven for the automaton.
  bool hasWoven(unsigned Automaton) const {
    return Unit.Automata[Automaton].Woven || Evidence[Automaton].ChecksAtExit;
  }
  /// Counts an operation that the user suppressed.
  void addIgnored(unsigned Automaton, unsigned Line) {
    ++Unit.Automata[Automaton].Ignored;
    Unit.Automata[Automaton].IgnoredLines.push_back(Line);
  }
  /// Counts a woven operation that only updates state and checks nothing.
  void addBookkeeping(unsigned Automaton) { ++Evidence[Automaton].Notes; }
  /// Records that the automaton has a check at program exit.
  void setChecksAtExit(unsigned Automaton) {
    Evidence[Automaton].ChecksAtExit = true;
  }
  /// Counts an instrumented operation. This is a cheaper alternative to add()
  /// for reports that do not list individual operations.
  void countWoven(unsigned Automaton, bool IsWeakened) {
    ++Unit.Automata[Automaton].Woven;
    Evidence[Automaton].Weakened += IsWeakened;
  }
  /// Adds a reason why the instrumentation is unsound. Only the first is
  /// reported.
  void addCaveat(unsigned Automaton, llvm::StringRef Reason) {
    if (Evidence[Automaton].Caveat.empty())
      Evidence[Automaton].Caveat = Reason.str();
  }
  /// Sets the condition under which a reported violation is real.
  void addAlarmCaveat(unsigned Automaton, llvm::StringRef If) {
    Evidence[Automaton].AlarmCaveat = If.str();
  }
  /// Like addCaveat(), for a caveat that also applies to engines' built-in
  /// checks.
  void addSharedCaveat(unsigned Automaton, llvm::StringRef Reason) {
    addCaveat(Automaton, Reason);
    Unit.Automata[Automaton].NativeChecksUnsound = true;
  }
  /// Like addSharedCaveat(), for a caveat that also applies to the engines that
  /// analyze the uninstrumented program.
  void addUniversalCaveat(unsigned Automaton, llvm::StringRef Reason) {
    addSharedCaveat(Automaton, Reason);
    Unit.Automata[Automaton].Unprovable = Reason.str();
  }
  /// Records that the program's behavior depends on its working directory.
  void setNamesFiles() { Unit.UsesFileSystem = true; }
  /// Records that a write may overwrite part of a pointer (product/Access.h).
  void setHalvesPointers() { Unit.SplitsPointers = true; }
  /// Records that an execution may reach a model limit (shared/ModelLimits.h).
  void setModelLimit(llvm::StringRef Description) {
    Unit.ModelLimit = Description.str();
  }
  /// Records the pointer width and the target's differences from x86
  /// (support/DataModel.h).
  void setDataModel(unsigned Bits, std::vector<std::string> Differences) {
    Unit.DataModel = {Bits, std::move(Differences)};
  }
  /// Records a loop's estimated trip count (support/TripCountEstimate.h).
  void addTripCount(llvm::StringRef Function, unsigned Line,
                    uint64_t Iterations, uint64_t Altogether) {
    Unit.TripCounts.push_back(
        {Function.str(), Line, int64_t(Iterations), int64_t(Altogether)});
  }
  /// A loop with a simple ranking function
  /// (analysis/value/SimpleTermination.h).
  struct Ending {
    std::string File;
    unsigned Line;
    std::string Falls;
  };
  void addTerminatingLoop(const Ending &Loop) {
    Unit.TerminatingLoops.push_back({Loop.Falls, Loop.File, Loop.Line});
  }
  /// Records the loop invariants (support/InvariantExport.h).
  void setLoopInvariants(std::vector<reported::Loop> All) {
    Unit.Loops = std::move(All);
  }
  void addPlace(unsigned Automaton, Place P);
  /// Adds a GOAL. Goals are numbered from 1 in the order of the calls.
  void addGoal(unsigned Automaton, Operation O);
  void setGhostState(unsigned Automaton) {
    Unit.Automata[Automaton].HasState = true;
  }
  bool keepsOperations() const { return Keep; }

  /// Determines for each automaton whether it is sound and free of false
  /// alarms, and returns the report as JSON.
  std::string json(llvm::StringRef Input, llvm::StringRef Output);

private:
  /// The facts that determine whether an automaton is sound and free of false
  /// alarms. They are not part of the report.
  struct ClaimEvidence {
    std::string Caveat, NonterminationCaveat, AlarmCaveat;
    bool ChecksAtExit = false;
    unsigned Notes = 0, Weakened = 0;
    /// The skipped operations whose caveats are in Places.
    unsigned UncheckedPlaces = 0;
    std::vector<Place> Places;

    reported::Claim alarm() const;
    reported::Claim soundness(bool HasSkipped) const;
  };

  reported::Report Unit;
  std::vector<ClaimEvidence> Evidence; ///< parallel to Unit.Automata
  unsigned GoalCount = 0;
  bool Keep;
};

} // namespace transver

#endif
