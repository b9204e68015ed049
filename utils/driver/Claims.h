//===- Claims.h - What a transformation claims ------------------*- C++ -*-===//
//
// The report of a transformation says for each automaton whether a violation
// that is found is one, and whether a program without one has none (design D7).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CLAIMS_H
#define TRANSVER_DRIVER_CLAIMS_H

#include "llvm/Support/JSON.h"
#include <string>

namespace transver {

/// What a report says of a claim.
struct Claim {
  std::string WhyNot; ///< empty: it holds
  /// It would hold then.
  bool IfUnboundedMemory = false, IfLogSuffices = false, IfRunsEnd = false;
};

/// Whether a claim (`alarmIsReal`, `silenceIsProof`) holds of all automata of a
/// report; of those called Of, if that is not empty.
Claim readClaim(const llvm::json::Value &Report, llvm::StringRef Name,
                llvm::StringRef Of = "");

/// Whether no operation is left in the transformed program that could violate the
/// automaton Name; empty: any of them.
bool hasNothingWoven(const llvm::json::Value &Report,
                     llvm::StringRef Name = "");

/// Whether that proves it: no engine is needed to know that it holds.
bool isInviolable(const llvm::json::Value &Report, llvm::StringRef Name = "");

/// Both claims of the report in the file Path; false, and Why, if it cannot be
/// read.
bool readClaims(llvm::StringRef Path, Claim &Alarm, Claim &Silence,
                std::string &Why);

/// A line for each loop that plainly ends, with what falls in it.
std::vector<std::string> whyLoopsEnd(const llvm::json::Value &Report);

/// How many operations the program's author wants to be left alone.
unsigned countIgnored(const llvm::json::Value &Report);

} // namespace transver

#endif
