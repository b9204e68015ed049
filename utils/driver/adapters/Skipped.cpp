//===- Skipped.cpp - Proofs that skip part of the program -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/adapters/Skipped.h"
#include "driver/support/StringUtils.h"
#include "shared/ModelLimits.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {
namespace {

struct Warning {
  const char *Pattern; ///< A regular expression for a line of output.
  const char *Description;
};

const Warning Warnings[] = {
    // CPAchecker: "Inline assembler ignored, analysis is probably unsound!"
    {"(inline )?assembl(er|y).*(ignor|skip|not supported|unsupported)|"
     "(ignor|skip|unsupported).*(inline )?(assembl(er|y)|asm)",
     "it skipped assembly code"},
    // A warning of CPAchecker.
    {"no possible target functions were found",
     "it skipped a call through a function pointer"},
    // A warning of ESBMC, 2LS and CBMC 5.
    {"no body for function '?(__VERIFIER_nondet_|nondet_)?([A-Za-z0-9_]+)",
     "it has no model of a function"},
    // A warning of KLEE.
    {"undefined reference to (function|variable)",
     "it has no model of a function"},
    // Any engine that admits to being unsound.
    {"(probably|potentially|may be|is|are) unsound|unsoundness",
     "it warns that its result may be unsound"},
};

} // namespace

bool mustFailAtBounds(const Engine &E, Task &T) {
  if (E.capabilities().covers(CoversModelLimits))
    return false;
  T.Prepared.FailsAtBounds = !T.Facts.ModelLimits.empty();
  if (T.Prepared.FailsAtBounds)
    T.Prepared.NoAlarm =
        "the execution may only have exceeded a limit of a library model";
  return T.Prepared.FailsAtBounds;
}

static std::string findSkippedCode(const Engine &E, const Task &T,
                                   StringRef Log) {
  const reported::ProgramFacts &Own =
      T.ProfileFacts ? *T.ProfileFacts : T.Facts;
  const auto HasImplicitCalls = [](const reported::ProgramFacts &Facts) {
    return Facts.HasConstructors || Facts.HasCleanups;
  };
  // No engine warns when it skips constructors, destructors or cleanup
  // functions, so consult the program facts instead of the log. CBMC's adapter
  // makes this check itself, and engines that compile the program execute these
  // functions.
  if (!E.capabilities().covers(CoversImplicitCalls) &&
      HasImplicitCalls(T.Facts) && HasImplicitCalls(Own))
    return "the engine ignores the program's constructor, destructor or "
           "cleanup functions";
  if (!E.capabilities().covers(CoversModelLimits) &&
      !T.Prepared.FailsAtBounds && !Own.ModelLimits.empty())
    return describeModelLimit(Own.ModelLimits.front());
  if (T.Facts.HasAssembly && !E.capabilities().covers(CoversAssembly))
    return "the engine ignores the program's inline assembly, renamed symbols "
           "or start-up hooks";
  auto Lines = splitNonEmpty(Log, '\n');
  for (const Warning &W : Warnings) {
    Regex Pattern(W.Pattern, Regex::IgnoreCase);
    for (StringRef Line : Lines) {
      SmallVector<StringRef, 4> Parts;
      // Ignore warnings about the __VERIFIER_nondet_*() functions, which never
      // have a body.
      if (Pattern.match(Line, &Parts) && (Parts.size() < 3 || Parts[1].empty()))
        return std::string(W.Description) + ": '" +
               Line.trim().substr(0, 200).str() + "'";
    }
  }
  return {};
}

Answer unlessSkipped(Answer A, const Engine &E, const Session &S) {
  if (!A.proof() || E.capabilities().isTester() ||
      E.capabilities().Input == InputKind::Source)
    return A;
  const std::string Skipped = findSkippedCode(E, S.T, S.log());
  return Skipped.empty()
             ? A
             : Answer::unknown("no violation found, but " + Skipped);
}

} // namespace transver
