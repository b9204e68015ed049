//===- CheckedFunction.cpp - The result for one function ------------------===//

#include "driver/project/Functions.h"
#include "driver/support/StringUtils.h"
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

void printFunction(const CheckedFunction &F, StringRef Verdict) {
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
  outs() << lineWithPlace(F.File, F.Line, F.Name + ": " + Verdict.str(),
                          F.Description);
  if (!F.Preconditions.empty() && F.S == IsTrue)
    outs() << "; it needs " << F.Preconditions;
  if (!F.Assumes.empty() && F.S == IsTrue)
    outs() << "; " << join(F.Assumes, "; ");
  outs() << '\n';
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
  return O;
}

bool readJSON(const json::Object &O, CheckedFunction &F) {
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
  return true;
}

} // namespace transver
