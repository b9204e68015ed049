//===- Claims.h - Guarantees of a transformation ----------------*- C++ -*-===//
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

/// Whether a guarantee holds, and under which conditions.
struct Claim {
  std::string Refusal; ///< Empty if the claim holds.
  /// Conditions under which the claim would hold despite Refusal.
  bool IfUnboundedMemory = false, IfLogSuffices = false, IfRunsEnd = false;
  /// An assumption about the environment under which the claim holds, or empty.
  std::string Assumption = {};
};

/// Return the claims "no false alarms" and "sound", respectively, for the
/// automata called \p Of, or for all if it is empty.
Claim alarmClaim(const reported::Report &Report, llvm::StringRef Of = "");
Claim soundnessClaim(const reported::Report &Report, llvm::StringRef Of = "");

/// Returns true if no operation in the instrumented program can violate the
/// automaton \p Name, or any automaton if \p Name is empty.
bool hasNothingWoven(const reported::Report &Report, llvm::StringRef Name = "");

/// Returns true if hasNothingWoven() alone proves the property, without an
/// engine.
bool holdsTrivially(const reported::Report &Report, llvm::StringRef Name = "");

/// Reads a report. On error, sets \p Reason and returns a report with Version 0.
reported::Report readReport(llvm::StringRef Path,
                            std::string *Reason = nullptr);

/// Reads both claims from a report file. On error, sets \p Reason and returns
/// false.
bool readClaims(llvm::StringRef Path, Claim &Alarm, Claim &Soundness,
                std::string &Reason);

/// Returns a note with the ranking function of each loop that the plugin has
/// proved to terminate.
std::vector<std::string> terminationNotes(const reported::Report &Report);

/// Returns the number of operations whose checks the program suppresses.
unsigned countIgnored(const reported::Report &Report);

} // namespace transver

#endif
