//===- Report.h - What was matched, woven and skipped -----------*- C++ -*-===//
//
// The weave tells here what it does with each operation, and what it doubts. Of that
// follow the counts and the claims of the report (shared/Reported.h).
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

  /// A loop or a function that an automaton has an instance at; its claims follow from:
  struct Place : reported::Instance {
    std::string AlarmCaveat; ///< not empty: on what condition an alarm is real
    std::vector<std::string> Caveats; ///< why silence is no proof
    /// The only doubts are that memory may be bounded, that a log may be full.
    bool OnlyUnboundedMemory = false, OnlyLog = false;
  };

  /// Starts to keep the operations (else only the counts are kept).
  explicit ReportBuilder(bool KeepOperations) : Keep(KeepOperations) {}
  /// Doubt: why silence is no proof of the property; empty if it is one.
  /// IfEndless: only runs that go on for ever give cause for it.
  unsigned addAutomaton(llvm::StringRef Name, llvm::StringRef Property,
                        llvm::StringRef Caveat, unsigned States,
                        bool IfEndless = false);
  /// Engines that look for the same by themselves, with their options.
  void setNative(unsigned Automaton, std::vector<std::string> Native) {
    Unit.Automata[Automaton].Native = std::move(Native);
  }
  void add(unsigned Automaton, Operation O);
  /// One that the program's author wants to be left alone.
  void addIgnored(unsigned Automaton) { ++Unit.Automata[Automaton].Ignored; }
  /// One of those that are woven only notes something.
  void addBookkeeping(unsigned Automaton) { ++Evidence[Automaton].Notes; }
  /// What is woven at the end of the program judges, too.
  void setChecksAtExit(unsigned Automaton) { Evidence[Automaton].ChecksAtExit = true; }
  /// The same as add() for one that is woven, where operations are not kept.
  void countWoven(unsigned Automaton, bool IsWeakened) {
    ++Unit.Automata[Automaton].Woven;
    Evidence[Automaton].Weakened += IsWeakened;
  }
  /// One more reason why silence is no proof; the first one is told.
  void addCaveat(unsigned Automaton, llvm::StringRef Why) {
    if (Evidence[Automaton].Caveat.empty())
      Evidence[Automaton].Caveat = Why.str();
  }
  /// On what condition a violation that is found is one.
  void addAlarmCaveat(unsigned Automaton, llvm::StringRef If) {
    Evidence[Automaton].AlarmCaveat = If.str();
  }
  /// The same as addCaveat, of something that engines which look for the same by
  /// themselves do not see either.
  void addSharedCaveat(unsigned Automaton, llvm::StringRef Why) {
    addCaveat(Automaton, Why);
    Unit.Automata[Automaton].NativeChecksUnsound = true;
  }
  /// What the program does depends on the folder that it is started in.
  void setNamesFiles() { Unit.UsesFileSystem = true; }
  /// A write may end within a pointer (product/Access.h).
  void setHalvesPointers() { Unit.SplitsPointers = true; }
  /// A run may get to a bound of the world (shared/ModelLimits.h).
  void setModelLimit(llvm::StringRef What) { Unit.ModelLimit = What.str(); }
  /// What the unit was compiled for: the width of a pointer, and what is
  /// otherwise than on x86 (support/DataModel.h).
  void setDataModel(unsigned Bits, std::vector<std::string> Differences) {
    Unit.DataModel = {Bits, std::move(Differences)};
  }
  /// A loop that is likely to go round so often (support/TripCountEstimate.h).
  void addTripCount(llvm::StringRef Function, unsigned Line, uint64_t Rounds,
                 uint64_t Altogether) {
    Unit.TripCounts.push_back(
        {Function.str(), Line, int64_t(Rounds), int64_t(Altogether)});
  }
  /// A loop that plainly ends (analysis/value/SimpleTermination.h).
  struct Ending {
    std::string File;
    unsigned Line;
    std::string Falls;
  };
  void addTerminatingLoop(Ending Loop) {
    Unit.TerminatingLoops.push_back({Loop.Falls, Loop.File, Loop.Line});
  }
  /// What is known at the heads of loops (support/InvariantExport.h).
  void setLoopInvariants(std::vector<reported::Loop> All) {
    Unit.Loops = std::move(All);
  }
  void addPlace(unsigned Automaton, Place P);
  /// A GOAL; its number is that of the goals before it, and one.
  void addGoal(unsigned Automaton, Operation O);
  void setGhostState(unsigned Automaton) {
    Unit.Automata[Automaton].HasState = true;
  }
  bool keepsOperations() const { return Keep; }

  /// Draws the conclusions, and prints all of it.
  std::string json(llvm::StringRef Input, llvm::StringRef Output);

private:
  /// What the claims of an automaton rest on, and the report does not show.
  struct ClaimEvidence {
    std::string Caveat, NonterminationCaveat, AlarmCaveat;
    bool ChecksAtExit = false;
    unsigned Notes = 0, Weakened = 0;
    std::vector<Place> Places;

    reported::Claim alarm() const;
    reported::Claim silence(bool HasSkipped) const;
  };

  reported::Report Unit;
  std::vector<ClaimEvidence> Evidence; ///< each of Unit.Automata
  unsigned GoalCount = 0;
  bool Keep;
};

} // namespace transver

#endif
