//===- CheckedFunction.cpp - The result for one function ------------------===//

#include "driver/project/Functions.h"
#include "driver/support/StringUtils.h"
#include "llvm/Support/FileSystem.h"
#include <set>

using namespace llvm;

namespace transver {

std::vector<CheckedFunction> functionsOf(const std::deque<ListedUnit> &Units) {
  std::vector<CheckedFunction> All;
  std::set<std::tuple<std::string, unsigned, std::string>> Seen;
  for (const ListedUnit &U : Units)
    for (const json::Object *O : objectsOf(U.List, "functions")) {
      CheckedFunction F;
      F.Name = textOf(*O, "name");
      F.File = textOf(*O, "file");
      F.Key = textOf(*O, "key");
      F.Line = numberOf(*O, "line");
      F.Unit = &U;
      F.Listed = O;
      for (const json::Object *At : objectsOf(*O, "reaches"))
        F.Reaches.push_back({textOf(*At, "file"),
                             {numberOf(*At, "first"), numberOf(*At, "last")}});
      if (Seen.insert({F.File, F.Line, F.Name}).second)
        All.push_back(std::move(F));
    }
  return All;
}

std::string describeFunction(const CheckedFunction &F, StringRef Verdict) {
  std::string Open = F.Description.empty() ? "open" : "open: ";
  if (F.CoveredPercent)
    Open = (*F.CoveredPercent
                ? "tested, " + utostr(*F.CoveredPercent) + " % of lines"
                : "never reached") +
           (F.Description.empty() ? "" : ": ");
  if (Verdict.empty())
    Verdict = F.S == IsTrue    ? "proved"
              : F.S == IsFalse ? "FOUND: "
                               : Open.c_str();
  std::string Line = lineWithPlace(
      F.File, F.Line, F.Name + ": " + Verdict.str(), F.Description);
  if (!F.Preconditions.empty() && F.S == IsTrue)
    Line += "; it needs " + F.Preconditions;
  if (!F.Assumes.empty() && F.S == IsTrue)
    Line += "; " + join(F.Assumes, "; ");
  return Line + "\n";
}

json::Object checksOf(const CheckedFunction &F) {
  std::map<std::tuple<std::string, unsigned, unsigned>, StringRef> Statuses;
  const auto Mark = [&](const json::Array &Places, StringRef Status) {
    for (const json::Value &Each : Places)
      if (const json::Object *At = Each.getAsObject()) {
        const std::string File = textOf(*At, "file");
        Statuses[{File == F.File || sys::fs::equivalent(File, F.File) ? F.File
                                                                      : File,
                  numberOf(*At, "line"), numberOf(*At, "column")}] = Status;
      }
  };
  Mark(F.Sites, F.S == IsTrue ? "proved" : "open");
  Mark(F.Violations, "violated");
  // A function that was not analyzed must not look as if nothing were left.
  if (Statuses.empty() && F.S != IsTrue)
    Statuses[{F.File, F.Line, 0}] = F.S == IsFalse ? "violated" : "open";
  json::Array Sites;
  for (const auto &[At, Status] : Statuses)
    Sites.push_back(json::Object{{"file", utf8(std::get<0>(At))},
                                 {"line", std::get<1>(At)},
                                 {"column", std::get<2>(At)},
                                 {"status", Status}});
  const int64_t Total = Sites.size();
  return json::Object{{"total", Total},
                      {"proved", F.S == IsTrue ? Total : 0},
                      {"sites", std::move(Sites)}};
}

std::string nextStepFor(const CheckedFunction &F) {
  if (!F.NextStep.empty())
    return F.NextStep;
  if (StringRef(F.Description).contains(NotCheckedInTime))
    return "run the command again to continue, or with a larger --budget";
  if (F.IsCandidateBug)
    return "fix " + F.Name +
           "(), or state its precondition with '// transver: requires "
           "CONDITION'";
  return "check " + F.Name + "() alone and for longer, with --entry " + F.Name +
         " --timelimit 5m";
}

/// The names of the verdicts in JSON output, indexed by Status.
static const StringRef VerdictNames[] = {"true", "false", "unknown"};

json::Object asJSON(const CheckedFunction &F) {
  json::Object O{{"function", F.Name},
                 {"file", utf8(F.File)},
                 {"line", int64_t(F.Line)},
                 {"verdict", VerdictNames[F.S]}};
  if (!F.Description.empty())
    O["what"] = utf8(F.Description);
  if (!F.Preconditions.empty())
    O["preconditions"] = utf8(F.Preconditions);
  if (!F.Assumes.empty())
    O["assumes"] = utf8(join(F.Assumes, "; "));
  if (!F.Ignored.empty())
    O["ignored"] = json::Array(F.Ignored);
  if (F.CoveredPercent)
    O["coveredPercent"] = *F.CoveredPercent;
  if (F.IsCandidateBug)
    O["candidateBug"] = true;
  if (F.Seconds > 0)
    O["seconds"] = F.Seconds;
  O["checks"] = checksOf(F);
  if (F.S == IsUnknown)
    O["next_step"] = utf8(nextStepFor(F));
  return O;
}

json::Object asRecord(const CheckedFunction &F) {
  json::Object O = asJSON(F);
  O["reports"] = asObject(F.Reports);
  O["violations"] = json::Array(F.Violations);
  return O;
}

bool readRecord(const json::Object &O, CheckedFunction &F) {
  const StringRef *Word = find(VerdictNames, textOf(O, "verdict"));
  if (Word == std::end(VerdictNames) || textOf(O, "function") != F.Name)
    return false;
  F.S = Status(Word - VerdictNames);
  F.Line = numberOf(O, "line");
  F.Description = textOf(O, "what");
  F.Preconditions = textOf(O, "preconditions");
  F.IsCandidateBug = O.get("candidateBug");
  if (O.get("assumes"))
    F.Assumes = {textOf(O, "assumes")};
  if (const json::Array *Lines = O.getArray("ignored"))
    for (const json::Value &Line : *Lines)
      if (const auto Number = Line.getAsInteger())
        F.Ignored.push_back(*Number);
  if (const auto Seconds = O.getNumber("seconds"))
    F.Seconds = *Seconds;
  if (O.get("coveredPercent"))
    F.CoveredPercent = numberOf(O, "coveredPercent");
  if (const json::Object *Checks = O.getObject("checks"))
    for (const json::Object *Site : objectsOf(*Checks, "sites"))
      F.Sites.push_back(json::Object(*Site));
  if (const json::Array *Violations = O.getArray("violations"))
    F.Violations = *Violations;
  F.Reports = textsByName(O, "reports");
  return true;
}

} // namespace transver
