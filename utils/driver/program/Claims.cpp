//===- Claims.cpp - Guarantees of a transformation ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/program/Claims.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

/// Returns the automata called \p Name, or all if it is empty.
static auto automataCalled(const reported::Report &Report, StringRef Name) {
  return make_filter_range(Report.Automata,
                           [Name](const reported::Automaton &A) {
                             return Name.empty() || A.Name == Name;
                           });
}

static Claim claimOfAll(const reported::Report &Report, StringRef Of,
                        reported::Claim reported::BothClaims::*Which) {
  if (!Report.Version)
    return {"the report of the transformation cannot be read"};
  Claim Result;
  for (const reported::Automaton &A : automataCalled(Report, Of)) {
    const reported::Claim &C = A.Claims.*Which;
    if (C.Holds)
      continue;
    const std::string Reason =
        C.Reason.empty() ? "no reason is given" : C.Reason;
    const bool Unbounded = C.If == reported::IfUnboundedMemory,
               Log = C.If == reported::IfLogSuffices,
               Ends = Log || C.If == reported::IfRunsEnd;
    // Prefer the first reason that applies even if all executions terminate.
    if (Result.Refusal.empty()) {
      Result = {Reason, Unbounded, Log, Ends, C.Assumption};
    } else {
      if (Result.IfRunsEnd && !Ends)
        Result.Refusal = Reason;
      if (C.Assumption.empty())
        Result.Assumption.clear();
      Result.IfUnboundedMemory &= Unbounded;
      Result.IfLogSuffices &= Log;
      Result.IfRunsEnd &= Ends;
    }
  }
  return Result;
}

Claim alarmClaim(const reported::Report &Report, StringRef Of) {
  return claimOfAll(Report, Of, &reported::BothClaims::NoFalseAlarms);
}

Claim soundnessClaim(const reported::Report &Report, StringRef Of) {
  return claimOfAll(Report, Of, &reported::BothClaims::Sound);
}

bool hasNothingWoven(const reported::Report &Report, StringRef Name) {
  return Report.Version &&
         all_of(automataCalled(Report, Name), [](const reported::Automaton &A) {
           return !A.Skipped && (!A.Woven || A.IsHarmless);
         });
}

/// Returns true if the automata \p Name declare \p Declaration, and no value analysis has discharged a check.
static bool needsNoAnalysis(const reported::Report &Report, StringRef Name,
                            StringRef Declaration) {
  // An operation that holds has a reason only if the value analysis has shown that.
  return all_of(automataCalled(Report, Name),
                [&](const reported::Automaton &A) {
                  return is_contained(A.Native, Declaration) &&
                         is_contained(A.Native, "static own-code") &&
                         all_of(A.Operations, [](const reported::Operation &O) {
                           return O.Reason.empty();
                         });
                });
}

bool followsFromTypes(const reported::Report &Report, StringRef Name) {
  return hasNothingWoven(Report, Name) &&
         needsNoAnalysis(Report, Name, "static own-code");
}

bool holdsTrivially(const reported::Report &Report, StringRef Name) {
  // Unsupported code may falsify what the value analysis infers, but not what follows from types and constants.
  const auto IsUnaffected = [&](StringRef Declaration) {
    return needsNoAnalysis(Report, Name, Declaration);
  };
  const bool HasAssembly = Report.Program && Report.Program->HasAssembly;
  return hasNothingWoven(Report, Name) &&
         (Report.ModelLimit.empty() || IsUnaffected("static own-code")) &&
         (!HasAssembly || IsUnaffected("static c-only")) &&
         soundnessClaim(Report, Name).Refusal.empty();
}

std::vector<std::string> terminationNotes(const reported::Report &Report) {
  std::vector<std::string> Lines;
  for (const reported::TerminatingLoop &Loop : Report.TerminatingLoops)
    Lines.push_back(("terminates: " + Loop.RankingFunction +
                     " decreases in each iteration (" +
                     sys::path::filename(Loop.File) + ":" + Twine(Loop.Line) +
                     ")")
                        .str());
  return Lines;
}

std::vector<unsigned> ignoredLines(const reported::Report &Report) {
  std::vector<unsigned> Lines;
  for (const reported::Automaton &A : Report.Automata)
    append_range(Lines, A.IgnoredLines);
  return Lines;
}

reported::Report readReport(StringRef Path, std::string *Reason) {
  std::string Unheard, &Failure = Reason ? *Reason : Unheard;
  auto Buffer = MemoryBuffer::getFile(Path);
  if (!Buffer) {
    Failure = "the report cannot be read: " + Buffer.getError().message();
    return {};
  }
  Expected<reported::Report> Parsed = reported::parse((*Buffer)->getBuffer());
  if (Parsed)
    return std::move(*Parsed);
  Failure = "the report is malformed: " + toString(Parsed.takeError());
  return {};
}

bool readClaims(StringRef Path, Claim &Alarm, Claim &Soundness,
                std::string &Reason) {
  const reported::Report Report = readReport(Path, &Reason);
  Alarm = alarmClaim(Report);
  Soundness = soundnessClaim(Report);
  return Report.Version;
}

} // namespace transver
