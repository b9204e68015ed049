//===- Claims.h - Guarantees of a transformation ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// For each automaton, the plugin's report states whether the instrumented
// program is free of false alarms, and whether it is sound, that is, preserves
// every violation.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROGRAM_CLAIMS_H
#define TRANSVER_DRIVER_PROGRAM_CLAIMS_H

#include "shared/Reported.h"
#include <string>

namespace transver {

/// Whether one guarantee of the transformation (soundness, or absence of false
/// alarms) holds, and under which conditions.
struct Claim {
  std::string Refusal; ///< Why the guarantee does not hold; empty if it holds.
  /// Conditions under which the guarantee holds despite Refusal: if memory is
  /// unbounded, if the instrumentation's log of memory writes does not
  /// overflow, or if all executions terminate.
  bool IfUnboundedMemory = false, IfLogSuffices = false, IfRunsEnd = false;
  /// An assumption about the environment under which the claim holds, or empty.
  std::string Assumption = {};
};

/// alarmClaim() returns whether the instrumentation has no false alarms, and
/// soundnessClaim() whether it preserves every violation. Both consider the
/// automata named \p Of, or all automata if \p Of is empty.
Claim alarmClaim(const reported::Report &Report, llvm::StringRef Of = "");
Claim soundnessClaim(const reported::Report &Report, llvm::StringRef Of = "");

/// Returns true if no operation in the instrumented program can violate the
/// automaton \p Name, or any automaton if \p Name is empty.
bool hasNothingWoven(const reported::Report &Report, llvm::StringRef Name = "");

/// Returns true if the property \p Name (or every property, if \p Name is
/// empty) is proved without an engine: no operation can violate it, the
/// instrumentation is sound, and neither a model limit nor assembly can affect it.
bool holdsTrivially(const reported::Report &Report, llvm::StringRef Name = "");

/// Returns true if types and constants exclude a violation, whatever other code does.
bool followsFromTypes(const reported::Report &Report,
                      llvm::StringRef Name = "");

/// Reads a report. On error, sets \p Reason and returns a report with Version 0.
reported::Report readReport(llvm::StringRef Path,
                            std::string *Reason = nullptr);

/// Reads from the plugin's report in the file \p Path whether the
/// instrumentation has no false alarms (\p Alarm) and whether it is sound (\p
/// Soundness). On error, sets \p Reason and returns false.
bool readClaims(llvm::StringRef Path, Claim &Alarm, Claim &Soundness,
                std::string &Reason);

/// Returns a note with the ranking function of each loop that the plugin has
/// proved to terminate.
std::vector<std::string> terminationNotes(const reported::Report &Report);

/// Returns the line of each operation whose checks the program suppresses.
std::vector<unsigned> ignoredLines(const reported::Report &Report);

} // namespace transver

#endif
