//===- LoopReport.cpp - The results of loops ------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/report/LoopReport.h"
#include "driver/program/SourceCache.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include <set>

using namespace llvm;

namespace transver {

/// How many loops and steps fit a screen.
constexpr size_t MaxLoops = 10, MaxLoopsWithPath = 3, MaxSteps = 4;

/// Returns true if \p L is listed as a possible hang. A conditional loop is if input may break its condition.
static bool isSuspect(const LoopResult &L) {
  return L.Is == LoopResult::Unknown ||
         (L.Is == LoopResult::HoldsIf && L.Suspicion);
}

std::vector<ListedLoop> rankLoops(ArrayRef<TargetResult> All) {
  std::vector<ListedLoop> Loops;
  for (const TargetResult &F : All)
    if (F.Loops)
      for (const LoopResult &L : *F.Loops)
        Loops.push_back({&F, &L});
  const auto Order = [](const LoopResult &L) {
    return std::tuple(isSuspect(L) ? LoopResult::Unknown : L.Is,
                      -int(L.Suspicion), StringRef(L.Where.File), L.Where.Line,
                      L.Where.Column);
  };
  // Of the copies of a loop, the worst result stays.
  llvm::sort(Loops, [&](ListedLoop A, ListedLoop B) {
    return std::pair(A.Loop->Is, Order(*A.Loop)) <
           std::pair(B.Loop->Is, Order(*B.Loop));
  });
  std::set<std::tuple<std::string, unsigned, unsigned, bool>> Seen;
  erase_if(Loops, [&](ListedLoop Each) {
    const LoopNote &At = Each.Loop->Where;
    return !Seen.insert({realPath(At.File), At.Line, At.Column,
                         Each.Loop->IsRecursion})
                .second;
  });
  llvm::sort(Loops, [&](ListedLoop A, ListedLoop B) {
    return Order(*A.Loop) < Order(*B.Loop);
  });
  return Loops;
}

static std::string kindOf(const LoopResult &L) {
  return L.IsRecursion ? "recursion" : "loop";
}

static StringRef outcomeOf(const LoopResult &L) {
  return std::array{"violated", "unknown",   "intended",
                    "holds-if", "proved-if", "proved"}[L.Is];
}

std::string describeLoop(const LoopResult &L) {
  const std::string Subject = "this " + kindOf(L);
  if (L.Is == LoopResult::Intended)
    return Subject + " is not meant to end";
  if (!L.isRanked())
    return Subject + (L.Is == LoopResult::Violated ? " does" : " may") +
           " not end: " + L.Where.Text;
  return Subject + (isSuspect(L) ? " ends only" : " ends") +
         (L.Assumes.empty() ? "" : " if " + join(L.Assumes, ", and ")) +
         (!L.Ranking.empty()  ? "; ranking function: " + L.Ranking
          : L.Assumes.empty() ? " within three iterations"
                              : "") +
         std::array{"", "; not confirmed by CBMC", "; confirmed by CBMC",
                    "; proved with summaries"}[L.Second];
}

std::string countLoops(ArrayRef<ListedLoop> Loops) {
  std::map<LoopResult::Outcome, size_t> Count;
  size_t Recursions = 0, Confirmed = 0;
  for (const ListedLoop &Each : Loops) {
    ++Count[Each.Loop->Is];
    Confirmed += Each.Loop->Second == LoopResult::Confirmed;
    Recursions += Each.Loop->IsRecursion;
  }
  return countOf(Loops.size() - Recursions, "loop") +
         (Recursions ? " and " + countOf(Recursions, "recursion") : "") + ": " +
         utostr(Count[LoopResult::Proved]) + " proved, " +
         utostr(Count[LoopResult::ProvedIf]) + " proved with assumptions, " +
         (Count[LoopResult::HoldsIf]
              ? utostr(Count[LoopResult::HoldsIf]) + " conditional, "
              : "") +
         utostr(Count[LoopResult::Violated]) + " violated, " +
         utostr(Count[LoopResult::Unknown]) + " unknown" +
         (Count[LoopResult::Intended]
              ? ", " + utostr(Count[LoopResult::Intended]) + " intended"
              : "") +
         (Confirmed ? "; " + utostr(Confirmed) + " confirmed by CBMC" : "");
}

static void printDiagnostic(const LoopNote &At, StringRef Level,
                            const std::string &Text) {
  Remark Shown = remarkOf(At);
  Shown.File = relativeTo(realPath("."), At.File);
  const bool IsWarning = Level == "warning";
  outs() << styled(outs(), TextStyle::Bold, Shown.location())
         << styled(outs(), IsWarning ? TextStyle::Warning : TextStyle::Note,
                   Level + ":")
         << ' ' << Text << '\n';
  if (IsWarning)
    printSourceLine(outs(), SourceCache().line(At.File, At.Line).rtrim(),
                    At.Line, At.Column);
}

static void printPath(ArrayRef<LoopNote> Path, size_t Limit) {
  for (const LoopNote &Step : Path.take_front(Limit))
    printDiagnostic(
        Step, "note",
        Step.Text +
            (Limit < Path.size() && &Step == &Path[Limit - 1]
                 ? " (and " + countOf(Path.size() - Limit, "more step") + ")"
                 : ""));
}

std::vector<ListedLoop> mostSuspicious(ArrayRef<ListedLoop> Loops) {
  std::vector<ListedLoop> First;
  for (const ListedLoop &Each : Loops)
    if (isSuspect(*Each.Loop) && First.size() < MaxLoops)
      First.push_back(Each);
  return First;
}

void printLoops(ArrayRef<ListedLoop> Loops, bool IsComplete) {
  const OutputScope Printing;
  size_t Suspects = 0;
  for (const auto &[Function, L] : Loops) {
    for (const LoopNote &Each : L->Warnings)
      printDiagnostic(Each, "warning", Each.Text);
    if (!isSuspect(*L)) {
      if (IsComplete)
        printDiagnostic(L->Where, "remark", describeLoop(*L));
    } else if (IsComplete || ++Suspects <= MaxLoops) {
      printDiagnostic(L->Where, "warning", describeLoop(*L));
      printPath(L->Path, IsComplete                     ? SIZE_MAX
                         : Suspects <= MaxLoopsWithPath ? MaxSteps
                                                        : 0);
    }
  }
}

void printLostProof(const LoopResult &L, StringRef Base) {
  const OutputScope Printing;
  printDiagnostic(L.Where, "warning",
                  "this " + kindOf(L) + " was proved to end in " + Base.str() +
                      ", but now " + L.Where.Text);
  printPath(L.Path, MaxSteps);
}

static json::Object asJSON(const LoopNote &At, const std::string &Text) {
  return json::Object{{"file", utf8(At.File)},
                      {"line", At.Line},
                      {"column", At.Column},
                      {"text", utf8(Text)}};
}

json::Object asJSON(const LoopResult &L) {
  json::Object O = asJSON(L.Where, describeLoop(L));
  O["kind"] = kindOf(L);
  O["verdict"] = outcomeOf(L);
  O["lastLine"] = L.LastLine;
  if (L.isRanked()) {
    O["ranking"] = utf8(L.Ranking);
    O["confirmed"] = L.Second == LoopResult::Confirmed;
    O["assumptions"] = textArray(L.Assumes);
  }
  if (!L.isRanked() || isSuspect(L)) {
    O["suspicion"] = L.Suspicion;
    O["path"] = json::Array(map_range(L.Path, [](const LoopNote &Step) {
      return json::Value(asJSON(Step, Step.Text));
    }));
  }
  return O;
}

json::Object asRow(const ListedLoop &Listed) {
  const LoopResult &L = *Listed.Loop;
  const StringRef Verdict = L.Is == LoopResult::HoldsIf  ? "unknown"
                            : L.Is > LoopResult::Unknown ? "proved"
                                                         : outcomeOf(L);
  json::Object Site = asJSON(L.Where, describeLoop(L)), Row = Site;
  Site["status"] = Row["verdict"] = Verdict;
  if (L.Is == LoopResult::HoldsIf)
    Row["conditional"] = true;
  Row["function"] = utf8(Listed.Function->Name);
  Row["what"] = utf8(describeLoop(L));
  if (isSuspect(L)) {
    Row["obstacle"] = json::Object(Site);
    Row["details"] = json::Array(map_range(L.Path, [](const LoopNote &Step) {
      return utf8("line " + utostr(Step.Line) + ": " + Step.Text);
    }));
  }
  Row["checks"] = json::Object{{"total", 1},
                               {"proved", int(Verdict == "proved")},
                               {"sites", json::Array{std::move(Site)}}};
  return Row;
}

} // namespace transver
