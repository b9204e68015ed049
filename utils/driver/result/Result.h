//===- Result.h - The outcome of a check ------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A target is a program or a function. Each target and property has one
// PropertyResult, whichever engine produced it. It holds a proof, violations, or
// a reason for "unknown". Child processes, work units and caches exchange these
// records, and every report is rendered from them (report/Reports.h).
//
// To add a field, declare it, and list it in TRANSVER_FIELDS and in details() of
// Result.cpp. All reports then show it; an overview shows the value of its worst
// property. Results are made in portfolio/Verdict.cpp (programs),
// functions/Loops.cpp (loops) and fuzzing/BugReports.cpp (fuzzed libraries).
// setUnknown() resets all fields.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_RESULT_RESULT_H
#define TRANSVER_DRIVER_RESULT_RESULT_H

#include "driver/program/CheckSites.h"
#include "driver/replay/Counterexample.h"
#include "driver/result/LoopProtocol.h"
#include "driver/support/Status.h"

namespace transver {

/// One line for the user. Its parts stay separate until it is printed.
struct Remark {
  Remark() = default;
  Remark(const char *Text) : Text(Text) {}
  Remark(std::string Text) : Text(std::move(Text)) {}
  Remark(const SourceLine &Where, unsigned Column, std::string Text)
      : Text(std::move(Text)), File(Where.File), Line(Where.Line),
        Column(Column) {}

  std::string Text, Engine, File;
  unsigned Line = 0, Column = 0; ///< They count from 1, and are 0 if unknown.
  TRANSVER_FIELDS(Text, Engine, File, Line, Column)

  /// Returns a copy that is attributed to the engine \p Name.
  Remark by(llvm::StringRef Name) const;
  /// Returns `FILE:LINE:COLUMN: `, as far as it is known.
  std::string location() const;
  /// Returns `ENGINE: FILE:LINE:COLUMN: TEXT`, likewise.
  std::string str() const;
  bool operator==(const Remark &Other) const {
    return fields() == Other.fields();
  }
};

/// A condition that callers of the checked function must satisfy.
struct Precondition {
  std::string Condition;
  Remark Else;           ///< The violation that the condition prevents.
  std::string Automaton; ///< The automaton that reports that violation.
  /// It is more than a proof may assume of callers that nobody checks.
  bool IsUnchecked = false;
  TRANSVER_FIELDS(Condition, Else, Automaton, IsUnchecked)
};

/// Why a result is unknown. A later reason deserves more attention.
enum class UnknownReason {
  Unsupported,    ///< No selected engine checks this property of such a target.
  OtherViolation, ///< Checking stopped at another property, or in a callee.
  OldViolation, ///< It is violated, but also in the baseline or the base commit.
  Unconfirmed,  ///< One prover has a proof, but two are required.
  Conditional,  ///< It holds if something is true of the program.
  Undecided,    ///< The engines gave up, or ran out of time.
  CandidateBug, ///< A public function needs an inadmissible precondition.
  NotChecked,   ///< No engine had its turn.
};

/// The note that goes with UnknownReason::NotChecked at a deadline.
constexpr char NotCheckedInTime[] = "not checked: the time limit was reached";

/// The next step that goes with UnknownReason::Conditional.
constexpr char CheckTheCondition[] =
    "check the condition, and accept it with 'assume CONDITION' in .transver, "
    "or all with --preconditions any";

/// The name of the plugin's analyses as a prover.
constexpr char StaticAnalysis[] = "static analysis";

/// A field of a result, as all reports show it.
struct ResultDetail {
  llvm::StringRef Key;   ///< Its name in JSON and SARIF.
  llvm::StringRef Label; ///< What precedes it in text and HTML.
  std::string Text;
};

struct PropertyResult {
  std::string Property;
  Status S = IsUnknown;
  /// Which engine decided, or why none did. The main obstacle comes first.
  std::vector<Remark> Notes;
  std::string Engine;                 ///< The deciding engine, or empty.
  double Seconds = 0;                 ///< The time that it took.
  std::vector<CheckSite> Sites;       ///< As the static analyses left them.
  std::vector<unsigned> IgnoredLines; ///< Those with suppressed checks.
  FuzzingProgress Tested;
  std::string Page, PagePath; ///< The HTML report, if one is requested.

  // A proof.
  std::vector<std::string> Assumes; ///< Such as `for inputs of up to 1 GiB`.
  /// What Assumes says about the program, as clauses that can follow `holds if`.
  std::vector<std::string> Conditions;
  std::vector<Precondition> Preconditions;
  /// An independent prover that agrees, or empty. Unset with
  /// `--cross-check=no`.
  std::optional<std::string> SecondProver;

  // A violation.
  Counterexample Alarm;
  bool Confirmed = false; ///< An execution has shown it.
  /// A shell command or the path of a test, which shows it without TransVer.
  std::string Reproducer;
  std::string Test; ///< The C source of a failing test, or empty.
  std::vector<PropertyResult> MoreViolations; ///< Those at other locations.
  bool IsOld = false; ///< The baseline or the base commit has it too.

  // Neither.
  UnknownReason Reason = UnknownReason::Undecided;
  std::string NextStep; ///< What is most likely to decide the property.

  TRANSVER_FIELDS(Property, S, Notes, Engine, Seconds, Sites, IgnoredLines,
                  Tested, Page, Assumes, Conditions, Preconditions,
                  SecondProver, Alarm, Confirmed, Reproducer, Test,
                  MoreViolations, IsOld, Reason, NextStep)

  /// Returns the nonempty fields that need no layout of their own.
  std::vector<ResultDetail> details() const;
  /// Returns the violation or the main obstacle; nothing for a proof.
  Remark summary() const;
  /// Returns `by X, confirmed by Y` or `by X only`; just `by X` if SecondProver
  /// is unset.
  std::string provers() const;
  /// Returns the one of Notes that says who found the proof.
  std::string proofNote() const;
  /// Sets SecondProver, and updates that note. If \p IsRequired and \p Name is
  /// empty, the result becomes unknown.
  void setSecondProver(const std::string &Name, bool IsRequired);
  std::vector<std::string> noteTexts() const;
  Status statusOf(const CheckSite &Site) const;
  size_t countUnprovedChecks() const;
  /// Returns the name of the automaton that Alarm violates, if it is known.
  llvm::StringRef violatedAutomaton() const {
    return Alarm.Events.empty() ? llvm::StringRef()
                                : Alarm.Events.back().Automaton;
  }
  bool isConditional() const {
    return S == IsUnknown && Reason == UnknownReason::Conditional;
  }
  /// Adds \p Clause to Conditions and to Assumes, or removes it from both.
  void addCondition(llvm::StringRef Clause);
  void removeCondition(llvm::StringRef Clause);
  /// Turns a proof about \p Function into `holds if`, if it has Conditions or
  /// unchecked Preconditions beyond \p Accepted.
  void rejectConditions(llvm::ArrayRef<StatedCondition> Accepted,
                        llvm::StringRef Function);
  /// Discards everything but the property's name.
  void setUnknown(UnknownReason Why, const Remark &Note);
};

/// The results for a program or for one function.
struct TargetResult {
  std::string Name; ///< The function's name; empty for a program.
  std::string File;
  unsigned Line = 0;
  std::vector<PropertyResult> Properties; ///< Empty before any engine has run.
  /// Faults that are old, or that the generated harness may have caused. They decide nothing.
  std::vector<PropertyResult> Warnings;

  // The rest is known only for the functions of a library or project.
  std::vector<CheckSite> Sites;  ///< Its own checks, without those of callees.
  std::vector<unsigned> Ignored; ///< The lines of suppressed operations.
  std::optional<unsigned> CoveredPercent; ///< Of its lines, by the fuzzer.
  std::string NotCalled; ///< Why the fuzzer does not call it, or empty.

  /// Its own loops and recursion. Set if termination is the only property.
  std::optional<std::vector<LoopResult>> Loops;

  TRANSVER_FIELDS(Name, File, Line, Properties, Warnings, Sites, Ignored,
                  CoveredPercent, NotCalled, Loops)

  /// Returns the result that deserves the most attention.
  const PropertyResult &worst() const;
  /// Returns the status of worst(). An error counts as unknown.
  Status status() const { return worst().S == IsError ? IsUnknown : worst().S; }
  bool isUnknownFor(UnknownReason Why) const {
    return status() == IsUnknown && worst().Reason == Why;
  }
  /// Returns the violation or the main obstacle; nothing for a proof.
  Remark summary() const;
  std::vector<const PropertyResult *> violations() const;
  /// These two combine all properties, without repetitions.
  std::vector<std::string> preconditions() const;
  std::vector<std::string> assumptions() const;

  /// Records \p Whole, a result for the properties \p Names together.
  void addJoint(const PropertyResult &Whole, llvm::ArrayRef<std::string> Names);
  /// Records a violation. It replaces any other verdict on its property.
  void addViolation(PropertyResult Violation);
  /// Makes the violations warnings, because they are also in \p Earlier.
  void excuseViolations(llvm::StringRef Earlier);
  /// Makes all properties unknown that are not violated.
  void setUnknown(UnknownReason Why, const Remark &Note,
                  const std::string &NextStep = "");
};

/// Returns "proved", "violated", "unknown" or "error".
llvm::StringRef nameOf(Status S);

} // namespace transver

#endif
