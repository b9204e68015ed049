//===- Claims.h - What a transformation claims ------------------*- C++ -*-===//
//
// The report of a transformation says for each automaton whether a violation
// that is found is one, and whether a program without one has none.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PROGRAM_CLAIMS_H
#define TRANSVER_DRIVER_PROGRAM_CLAIMS_H

#include "shared/Reported.h"
#include <string>

namespace transver {

/// What a report says of a claim.
struct Claim {
  std::string WhyNot; ///< empty: it holds
  /// It would hold then.
  bool IfUnboundedMemory = false, IfLogSuffices = false, IfRunsEnd = false;
  /// An assumption about the environment under which the claim holds, or empty.
  std::string Assumption = {};
};

/// Whether an alarm is real, and whether silence is a proof, for all automata of a
/// report; for those called Of, if that is not empty.
Claim alarmClaim(const reported::Report &Report, llvm::StringRef Of = "");
Claim silenceClaim(const reported::Report &Report, llvm::StringRef Of = "");

/// Whether no operation is left in the transformed program that could violate the
/// automaton Name; empty: any of them.
bool hasNothingWoven(const reported::Report &Report, llvm::StringRef Name = "");

/// Whether that proves it: no engine is needed to know that it holds.
bool isInviolable(const reported::Report &Report, llvm::StringRef Name = "");

/// The report in the file Path; if it cannot be read, one of Version 0, and Why.
reported::Report readReport(llvm::StringRef Path, std::string *Why = nullptr);

/// Both claims of the report in the file Path; false, and Why, if it cannot be
/// read.
bool readClaims(llvm::StringRef Path, Claim &Alarm, Claim &Silence,
                std::string &Why);

/// A line for each loop that plainly ends, with what falls in it.
std::vector<std::string> whyLoopsEnd(const reported::Report &Report);

/// How many operations the program's author wants to be left alone.
unsigned countIgnored(const reported::Report &Report);

} // namespace transver

#endif
