//===- Reported.h - The report of a transformation --------------*- C++ -*-===//
//
// A transformation can say for each automaton and each operation that it matched what
// became of it, and which claims hold: "an alarm is real" and "silence is a proof". The
// plugin fills these structures (output/Report.h), the driver reads them, and between
// the two they are JSON. Their fields are in Reported.def.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_REPORTED_H
#define TRANSVER_SHARED_REPORTED_H

#include "llvm/Support/JSON.h"
#include <optional>
#include <string>
#include <vector>

namespace transver::reported {

/// Report::Version.
constexpr unsigned ThisVersion = 1;

/// Claim::If: on which condition a claim holds all the same.
constexpr char IfUnboundedMemory[] = "unbounded-memory",
               IfLogSuffices[] = "log-suffices", IfRunsEnd[] = "runs-end";

// clang-format off
#define OBJECT(NAME)                                                           \
  struct NAME;                                                                 \
  llvm::json::Value toJSON(const NAME &);                                      \
  bool fromJSON(const llvm::json::Value &, NAME &, llvm::json::Path);          \
  struct NAME {
#define ALWAYS(TYPE, FIELD, KEY) TYPE FIELD = {};
#define IF_ANY ALWAYS
#define END };
#include "shared/Reported.def"
// clang-format on

/// As JSON, with the keys in the order of the fields.
std::string print(const Report &R);
/// The same with sorted keys, as a report is that later stages have added to.
std::string printSorted(const Report &R);

/// Of JSON that has all which a report must have.
llvm::Expected<Report> parse(llvm::StringRef Text);

/// Gives R what only More has, and the automata of More behind its own.
void append(Report &R, Report More);

} // namespace transver::reported

#endif
