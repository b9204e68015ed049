//===- MergeReports.cpp - Merging per-function reports --------------------===//

#include "driver/report/MergeReports.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/raw_ostream.h"
#include <set>

using namespace llvm;

namespace transver {
namespace {

json::Array *arrayIn(json::Object *O, StringRef Key) {
  return O ? O->getArray(Key) : nullptr;
}

/// Returns the only run of a SARIF log, or null.
json::Object *runOf(json::Value &Log) {
  json::Array *Runs = arrayIn(Log.getAsObject(), "runs");
  return Runs && !Runs->empty() ? Runs->front().getAsObject() : nullptr;
}

json::Object *driverOf(json::Object &Run) {
  json::Object *Tool = Run.getObject("tool");
  return Tool ? Tool->getObject("driver") : nullptr;
}

json::Array *notificationsOf(json::Object &Run) {
  json::Array *Invocations = Run.getArray("invocations");
  return Invocations && !Invocations->empty()
             ? arrayIn(Invocations->front().getAsObject(),
                       "toolExecutionNotifications")
             : nullptr;
}

std::string printed(const json::Value &V) { return formatv("{0}", V).str(); }

} // namespace

std::string joinSARIF(ArrayRef<Written> All) {
  json::Value Whole = nullptr;
  json::Object *Into = nullptr;
  StringMap<int64_t> RuleOf; ///< Rule indices by name.
  std::set<std::string> Reported;
  for (const Written &Each : All) {
    Expected<json::Value> Log = json::parse(Each.second);
    if (!Log) {
      consumeError(Log.takeError());
      continue;
    }
    json::Object *Run = runOf(*Log);
    json::Array *Rules = Run ? arrayIn(driverOf(*Run), "rules") : nullptr;
    json::Array *Results = arrayIn(Run, "results");
    json::Array *Notes = Run ? notificationsOf(*Run) : nullptr;
    if (!Rules || !Results || !Notes)
      continue;
    json::Array OwnRules = std::move(*Rules), Own = std::move(*Results),
                OwnNotes = std::move(*Notes);
    if (!Into) {
      *Rules = json::Array();
      *Results = json::Array();
      *Notes = json::Array();
      Whole = std::move(*Log);
      Into = runOf(Whole);
    }
    std::vector<int64_t> Now; ///< Maps this log's rule indices to merged ones.
    for (json::Value &Rule : OwnRules) {
      auto Name = Rule.getAsObject()->getString("id");
      auto [Known, IsNew] = RuleOf.try_emplace(Name ? *Name : StringRef(),
                                               int64_t(RuleOf.size()));
      if (IsNew)
        driverOf(*Into)->getArray("rules")->push_back(std::move(Rule));
      Now.push_back(Known->second);
    }
    const auto Renumber = [&](json::Object &O, StringRef Key) {
      auto Index = O.getInteger(Key);
      if (Index && *Index >= 0 && *Index < int64_t(Now.size()))
        O[Key] = Now[*Index];
    };
    for (json::Value &Result : Own) {
      json::Object &O = *Result.getAsObject();
      Renumber(O, "ruleIndex");
      // List a violation only once. The comparison ignores code flows, because
      // the same violation may be reached from different checked functions.
      const json::Value *Message = O.get("message"),
                        *Where = O.get("locations");
      if (Reported
              .insert(printed(*O.get("ruleId")) + printed(*Message) +
                      printed(*Where))
              .second)
        Into->getArray("results")->push_back(std::move(Result));
    }
    for (json::Value &Note : OwnNotes) {
      json::Object &O = *Note.getAsObject();
      if (json::Object *Rule = O.getObject("associatedRule"))
        Renumber(*Rule, "index");
      if (json::Object *Message = O.getObject("message"))
        if (auto Text = Message->getString("text"))
          (*Message)["text"] = Each.first + ": " + Text->str();
      notificationsOf(*Into)->push_back(std::move(Note));
    }
  }
  return formatv("{0:2}\n", Whole).str();
}

std::string joinJUnit(ArrayRef<Written> All) {
  constexpr StringRef Begin = "<testsuites>\n", End = "</testsuites>\n";
  std::string Text;
  raw_string_ostream OS(Text);
  OS << "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n" << Begin;
  for (const Written &Each : All)
    OS << StringRef(Each.second).split(Begin).second.rsplit(End).first;
  OS << End;
  return OS.str();
}

} // namespace transver
