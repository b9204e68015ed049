//===- Reported.h - The report of a transformation --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The report lists, for each automaton, what was done with each operation that
// it matched, and whether the instrumentation is sound and free of false
// alarms. The plugin fills these structs (output/Report.h) and passes them to
// the driver as JSON. Their fields are defined in Reported.def.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_REPORTED_H
#define TRANSVER_SHARED_REPORTED_H

#include "llvm/Support/JSON.h"
#include <optional>
#include <string>
#include <vector>

namespace transver::reported {

/// The current value of Report::Version.
constexpr unsigned ThisVersion = 1;

/// Values of Claim::If: the condition under which the instrumentation is sound,
/// or free of false alarms, if it is not so in general.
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

/// Prints R as JSON, with keys in the order of the fields.
std::string print(const Report &R);
/// Prints R as JSON with sorted keys, the form of reports that a later stage
/// has extended.
std::string printSorted(const Report &R);

/// Parses a report. Fails if a required key is missing.
llvm::Expected<Report> parse(llvm::StringRef Text);

/// Appends the automata of More to R, and copies the fields that only More has.
void append(Report &R, Report More);

} // namespace transver::reported

#endif
