//===- Report.h - What was matched, woven and skipped -----------*- C++ -*-===//
//
// Each run can say, as JSON, for each automaton and each operation that it
// matched what became of it, and which claims hold: "an alarm is real" and
// "silence is a proof" (design D7). The schema is docs/report.schema.json.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_REPORT_H
#define TRANSVER_OUTPUT_REPORT_H

#include "llvm/ADT/StringRef.h"
#include "llvm/Support/JSON.h"
#include <string>
#include <vector>

namespace transver {

class ReportBuilder {
public:
  /// Where something stands.
  struct SourcePlace {
    std::string File;
    unsigned Line = 0, Column = 0;
  };
  struct Operation : SourcePlace {
    std::string Function; ///< in which it stands
    std::string Text;     ///< the operation as C text, shortened
    std::string Outcome;  ///< "woven", "holds" (proved by types and constants),
                          ///< "skipped"
    std::string Form;     ///< S, C, T or V for "woven"
    std::string
        Reason; ///< for "skipped", and for "woven" what weakens the claim
  };

  /// A loop or a function that an automaton has an instance at.
  struct Place : SourcePlace {
    std::string Function, Kind;      ///< "loop" or "function"
    std::vector<std::string> Shadow; ///< the variables that are copied
    bool Memory = false;    ///< memory behind pointers is compared, too
    std::string AlarmDoubt; ///< not empty: on what condition an alarm is real
    std::vector<std::string> Doubts; ///< why silence is no proof
    /// The only doubts are that memory may be bounded, that a log may be full.
    bool OnlyUnboundedMemory = false, OnlyLog = false;
  };

  /// Starts to keep the operations (else only the counts are kept).
  explicit ReportBuilder(bool KeepOperations) : Keep(KeepOperations) {}
  /// Doubt: why silence is no proof of the property; empty if it is one.
  /// IfEndless: only runs that go on for ever give cause for it.
  unsigned addAutomaton(llvm::StringRef Name, llvm::StringRef Property,
                        llvm::StringRef Doubt, unsigned States,
                        bool IfEndless = false);
  /// Engines that look for the same by themselves, with their options.
  void setNative(unsigned Automaton, std::vector<std::string> Native) {
    Automata[Automaton].Native = std::move(Native);
  }
  void add(unsigned Automaton, Operation O);
  /// One that the program's author wants to be left alone.
  void addIgnored(unsigned Automaton) { ++Automata[Automaton].Ignored; }
  /// The same for one that is woven, where operations are not kept.
  /// One of those that are woven only notes something.
  void addNote(unsigned Automaton) { ++Automata[Automaton].Notes; }
  /// What is woven at the end of the program judges, too.
  void addJudge(unsigned Automaton) { Automata[Automaton].HasJudge = true; }
  void countWoven(unsigned Automaton, bool IsWeakened) {
    ++Automata[Automaton].Woven;
    Automata[Automaton].Weakened += IsWeakened;
  }
  /// One more reason why silence is no proof; the first one is told.
  void addDoubt(unsigned Automaton, llvm::StringRef Why) {
    if (Automata[Automaton].Doubt.empty())
      Automata[Automaton].Doubt = Why.str();
  }
  /// On what condition a violation that is found is one.
  void addAlarmDoubt(unsigned Automaton, llvm::StringRef If) {
    Automata[Automaton].AlarmDoubt = If.str();
  }
  /// The same as addDoubt, of something that engines which look for the same by
  /// themselves do not see either.
  void addUnseen(unsigned Automaton, llvm::StringRef Why) {
    addDoubt(Automaton, Why);
    Automata[Automaton].IsUnseen = true;
  }
  /// What the program does depends on the folder that it is started in.
  void setNamesFiles() { NamesFiles = true; }
  /// A run may get to a bound of the world (support/Beyond.h).
  void setBeyond(llvm::StringRef What) { Beyond = What.str(); }
  /// What the unit was compiled for: the width of a pointer, and what is
  /// otherwise than on x86 (support/DataModel.h).
  void setDataModel(unsigned Bits, std::vector<std::string> Differences) {
    this->Bits = Bits;
    this->Differences = std::move(Differences);
  }
  /// A loop that is likely to go round so often (support/RoundCount.h).
  void addRounds(llvm::StringRef Function, unsigned Line, uint64_t Rounds,
                 uint64_t Altogether) {
    Loops.push_back({Function.str(), Line, Rounds, Altogether});
  }
  /// A loop that plainly ends (shadow/Ending.h).
  struct Ending {
    std::string File;
    unsigned Line;
    std::string Falls;
  };
  void addEnding(Ending Loop) { Endings.push_back(std::move(Loop)); }
  /// What is known at the heads of loops (support/Heads.h).
  void setHeads(llvm::json::Array All) { Heads = std::move(All); }
  void addPlace(unsigned Automaton, Place P);
  /// A GOAL; its number is that of the goals before it, and one.
  void addGoal(unsigned Automaton, Operation O);
  void setGhostState(unsigned Automaton) {
    Automata[Automaton].HasState = true;
  }
  bool keepsOperations() const { return Keep; }

  std::string json(llvm::StringRef Input, llvm::StringRef Output) const;

private:
  struct PerAutomaton {
    std::string Name, Property, Doubt, EndlessDoubt, AlarmDoubt;
    unsigned States = 1;
    bool HasState = false, IsUnseen = false;
    bool HasJudge = false;
    unsigned Woven = 0, Notes = 0, Ignored = 0, Holds = 0, Skipped = 0,
             Weakened = 0;
    std::vector<std::string> Native;
    std::vector<Operation> Operations;
    std::vector<Place> Places;
    std::vector<std::pair<unsigned, Operation>> Goals; ///< with their numbers
  };
  struct Rounds {
    std::string Function;
    unsigned Line;
    uint64_t Rounds, Altogether;
  };
  std::vector<Rounds> Loops;
  std::vector<Ending> Endings;
  llvm::json::Array Heads;
  unsigned GoalCount = 0, Bits = 0;
  bool NamesFiles = false;
  std::string Beyond;
  std::vector<std::string> Differences;
  bool Keep;
  std::vector<PerAutomaton> Automata;
};

} // namespace transver

#endif
