//===- Sarif.cpp - Verdicts for code scanning and editors -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/Models.h"
#include "driver/program/SourceCache.h"
#include "driver/replay/Steps.h"
#include "driver/report/LoopReport.h"
#include "driver/report/Reports.h"
#include "driver/result/Finding.h"
#include "driver/support/Paths.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "shared/TextFile.h"
#include "transver/Config.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/xxhash.h"

using namespace llvm;

namespace transver {
namespace {

json::Object message(StringRef Text) {
  std::string Plain = json::fixUTF8(Text);
  // SARIF would interpret `[text](1)` as a link.
  for (size_t At = 0; (At = Plain.find("](", At)) != std::string::npos;)
    Plain.insert(At + 1, " ");
  return json::Object{{"text", std::move(Plain)}};
}

std::string encoded(StringRef Path) {
  std::string Result;
  for (unsigned char C : Path)
    if (isAlnum(C) || StringRef("/-._~").contains(C))
      Result += C;
    else
      Result += "%" + utohexstr(C, /*LowerCase=*/false, /*Width=*/2);
  return Result;
}

/// Builds SARIF locations. Files below the current directory get relative
/// paths, and columns count characters.
class Locator {
public:
  Locator() {
    (void)sys::fs::current_path(Dir);
    if (Dir.empty() || Dir.back() != '/')
      Dir += '/';
  }

  json::Object directories() const {
    return json::Object{
        {"SRCROOT", json::Object{{"uri", "file://" + encoded(Dir)}}}};
  }

  json::Object at(StringRef File, int64_t Line = 0, int64_t Column = 0) {
    const std::string Path = absolutePath(File, "");
    StringRef Rest = Path;
    json::Object Artifact;
    if (Rest.consume_front(Dir))
      Artifact = json::Object{{"uri", encoded(Rest)}, {"uriBaseId", "SRCROOT"}};
    else
      Artifact = json::Object{{"uri", "file://" + encoded(Path)}};
    json::Object Physical{{"artifactLocation", std::move(Artifact)}};
    if (Line > 0) {
      json::Object Region{{"startLine", Line}};
      if (Column > 0)
        Region["startColumn"] = characters(File, Line, Column);
      Physical["region"] = std::move(Region);
    }
    return json::Object{{"physicalLocation", std::move(Physical)}};
  }

private:
  /// Converts Clang's byte column to a character column.
  int64_t characters(StringRef File, int64_t Line, int64_t Column) {
    return Column - count_if(Files.line(File, Line).take_front(Column - 1),
                             [](char C) { return (C & 0xc0) == 0x80; });
  }

  SmallString<128> Dir;
  SourceCache Files;
};

/// The list of rules in a SARIF run, one for each property. A rule's
/// description is the leading comment of the property's automaton file.
class Rules {
public:
  explicit Rules(const CheckRequest &Request) : Request(Request) {}

  int64_t indexOf(const std::string &Name) {
    auto Known = find(Names, Name);
    if (Known != Names.end())
      return Known - Names.begin();
    Names.push_back(Name);
    json::Object Rule{{"id", json::fixUTF8(Name)}};
    const std::string About = about(Name);
    auto [Line, More] = StringRef(About).split('\n');
    if (!Line.empty()) {
      Rule["shortDescription"] = message(Line);
      Rule["fullDescription"] = message(Line);
      Rule["help"] = message(More.empty() ? Line : More.trim());
    }
    All.push_back(std::move(Rule));
    return Names.size() - 1;
  }
  json::Array take() { return std::move(All); }

private:
  std::string about(StringRef Name) const {
    for (const auto &[Value, IsAutomaton] : Request.Properties)
      if (IsAutomaton && sys::path::stem(Value) == Name)
        if (auto File = readTextFile(Value))
          return aboutProperty((*File)->getBuffer());
    auto Text = propertyText(Name);
    return Text ? aboutProperty(Text->getBuffer()) : "";
  }

  const CheckRequest &Request;
  std::vector<std::string> Names;
  json::Array All;
};

json::Object stepLocation(const json::Object &Step, Locator &P) {
  json::Object Location;
  if (int64_t Line = numberOf(Step, "line"))
    Location = P.at(textOf(Step, "file"), Line, numberOf(Step, "column"));
  Location["message"] = message(join(textsOf(Step, "words"), ""));
  return Location;
}

json::Array asCodeFlows(json::Array Locations) {
  return json::Array{json::Object{
      {"threadFlows",
       json::Array{json::Object{{"locations", std::move(Locations)}}}}}};
}

/// Returns the steps of the counterexample in \p V as a SARIF `codeFlows`
/// array.
json::Array codeFlows(const PropertyResult &V, Locator &P) {
  json::Array Locations;
  int64_t Depth = 0;
  for (const json::Object &Step : stepsOf(V.Alarm)) {
    const std::string Kind = textOf(Step, "kind");
    if (isModelCode(textOf(Step, "file")))
      continue;
    json::Object State;
    for (const json::Object *Value : objectsOf(Step, "values"))
      State[textOf(*Value, "name")] = message(textOf(*Value, "value"));
    Depth = Kind == "left-out" ? 0 : Depth;
    json::Object Location{
        {"location", stepLocation(Step, P)},
        {"nestingLevel", Depth},
        {"importance", Kind == "input" || Kind == "saved" || Kind == "violation"
                           ? "essential"
                           : "important"}};
    if (!State.empty())
      Location["state"] = std::move(State);
    Locations.push_back(std::move(Location));
    Depth = std::max<int64_t>(0, Depth + (Kind == "entry") - (Kind == "exit"));
  }
  return asCodeFlows(std::move(Locations));
}

json::Array logicalLocations(const SourceLine &Where) {
  return json::Array{json::Object{{"name", json::fixUTF8(Where.Function)},
                                  {"kind", "function"}}};
}

/// Adds the stacks and the public calls of a library's bug to the result \p To.
void addStacks(const PropertyResult &V, Locator &P, json::Object &To) {
  json::Array Stacks;
  for (const CallStack &Stack : V.Alarm.Stacks) {
    json::Array Frames;
    for (const SourceLine &Frame : Stack.Frames) {
      json::Object Location = P.at(Frame.File, Frame.Line);
      Location["logicalLocations"] = logicalLocations(Frame);
      Frames.push_back(json::Object{{"location", std::move(Location)}});
    }
    Stacks.push_back(json::Object{
        {"message", message(Stack.Title.empty() ? "violation" : Stack.Title)},
        {"frames", std::move(Frames)}});
  }
  To["stacks"] = std::move(Stacks);
  json::Object &Bag = *To.getObject("properties");
  Bag["calls"] = textArray(V.Alarm.Calls);
  Bag["reproducer"] = utf8(V.Reproducer);
}

json::Object propertyBag(const PropertyResult &R) {
  json::Object Bag;
  for (const ResultDetail &D : R.details())
    Bag[D.Key] = utf8(D.Text);
  Bag["assumptions"] = R.S == IsTrue ? textArray(R.Assumes) : json::Array();
  return Bag;
}

/// Returns the location of the call in \p Function that leads to the violation \p V.
std::optional<json::Object> failingCall(StringRef Function,
                                        const PropertyResult &V, Locator &P) {
  const std::vector<json::Object> Steps = stepsOf(V.Alarm);
  for (const json::Object &Step : reverse(Steps))
    if (textOf(Step, "function") == Function) {
      if (textOf(Step, "kind") != "call")
        break;
      return P.at(textOf(Step, "file"), numberOf(Step, "line"),
                  numberOf(Step, "column"));
    }
  return std::nullopt;
}

/// Adds what lets a consumer follow the result \p To from run to run.
void addIdentity(const FindingName &F, bool IsOld, json::Object &To) {
  To["partialFingerprints"] =
      json::Object{{"transver/v1", utohexstr(xxHash64(F.key()))}};
  To["baselineState"] = IsOld ? "unchanged" : "new";
}

json::Object violation(const TargetResult &Target, const PropertyResult &V,
                       Rules &Known, Locator &P) {
  json::Object Found{{"level", V.Confirmed && !V.IsOld ? "error" : "warning"},
                     {"properties", propertyBag(V)}};
  std::string Rule = V.Property, Text;
  json::Object Where = P.at(Target.File);
  json::Array Related;
  if (!V.Alarm.Events.empty()) {
    const Counterexample::Event &E = V.Alarm.Events.back();
    Text = E.Operation;
    // If the violated automaton is a property in its own right, report the
    // violation under that more specific name.
    if (propertyText(E.Automaton))
      Rule = E.Automaton;
    if (E.Where.Line) {
      Where = P.at(E.Where.File, E.Where.Line, E.Column);
      if (!E.Where.Function.empty())
        Where["logicalLocations"] = logicalLocations(E.Where);
    }
    // A review shows only the results on changed lines, and the callee may be right.
    if (auto Call = Target.Name.empty() || Target.Name == "main"
                        ? std::nullopt
                        : failingCall(Target.Name, V, P)) {
      Where["message"] = message(Text);
      Related.push_back(std::exchange(Where, std::move(*Call)));
    }
    for (const auto &[Place, Note] : E.Notes) {
      json::Object Location = P.at(Place.File, Place.Line);
      Location["message"] = message(Note);
      Related.push_back(std::move(Location));
    }
    if (V.Alarm.Stacks.empty())
      Found["codeFlows"] = codeFlows(V, P);
    else
      addStacks(V, P, Found);
  }
  Found["message"] =
      message(Text.empty() ? "the property " + Rule + " is violated" : Text);
  Found["ruleId"] = json::fixUTF8(Rule);
  Found["ruleIndex"] = Known.indexOf(Rule);
  Found["locations"] = json::Array{std::move(Where)};
  if (!Related.empty())
    Found["relatedLocations"] = std::move(Related);
  return Found;
}

json::Object loopResult(const ListedLoop &Listed, Rules &Known, Locator &P) {
  const LoopResult &L = *Listed.Loop;
  const std::string &Rule = Listed.Function->worst().Property;
  json::Object Where = P.at(L.Where.File, L.Where.Line, L.Where.Column);
  Where["logicalLocations"] = logicalLocations({"", Listed.Function->Name, 0});
  json::Object Found{{"ruleId", Rule},
                     {"ruleIndex", Known.indexOf(Rule)},
                     {"kind", L.Is == LoopResult::Unknown ? "open" : "review"},
                     {"level", "none"},
                     {"message", message(describeLoop(L))},
                     {"locations", json::Array{std::move(Where)}},
                     {"properties", json::Object{{"suspicion", L.Suspicion}}}};
  json::Array Steps;
  for (const LoopNote &Step : L.Path) {
    json::Object Location = P.at(Step.File, Step.Line, Step.Column);
    Location["message"] = message(Step.Text);
    Steps.push_back(json::Object{{"location", std::move(Location)}});
  }
  if (!Steps.empty())
    Found["codeFlows"] = asCodeFlows(std::move(Steps));
  return Found;
}

} // namespace

std::string asSARIF(const CheckRequest &Request, ArrayRef<TargetResult> All,
                    bool HasFailed) {
  Locator P;
  Rules Known(Request);
  const std::string Root = rootOfFindings(".");
  json::Array Violations, Errors;
  for (const auto &[Target, R] : distinctFindings(All)) {
    json::Object Found = violation(*Target, *R, Known, P);
    addIdentity(findingsOf(*Target, *R, Root)[0], R->IsOld, Found);
    Violations.push_back(std::move(Found));
  }
  for (const TargetResult &Target : All)
    for (const PropertyResult &R : Target.Properties)
      if (const int64_t Rule = Known.indexOf(R.Property); R.S == IsError)
        Errors.push_back(
            json::Object{{"level", "error"},
                         {"message", message(join(R.noteTexts(), "; "))},
                         {"properties", propertyBag(R)},
                         {"associatedRule", json::Object{{"index", Rule}}}});
  // A change is not to blame for the loops that were unknown before it.
  if (Request.ChangedSince.empty())
    for (const ListedLoop &Each : mostSuspicious(rankLoops(All))) {
      const LoopNote &Where = Each.Loop->Where;
      json::Object Found = loopResult(Each, Known, P);
      addIdentity(FindingName::at({Where.File, Each.Function->Name, Where.Line},
                                  Each.Function->worst().Property, Root),
                  /*IsOld=*/false, Found);
      Violations.push_back(std::move(Found));
    }
  json::Object Driver{{"name", "TransVer"},
                      {"version", TRANSVER_VERSION},
                      {"semanticVersion", TRANSVER_VERSION},
                      {"rules", Known.take()}};
  json::Object Run{
      {"tool", json::Object{{"driver", std::move(Driver)}}},
      {"columnKind", "unicodeCodePoints"},
      {"originalUriBaseIds", P.directories()},
      {"invocations", json::Array{json::Object{
                          {"executionSuccessful", !HasFailed},
                          {"toolExecutionNotifications", std::move(Errors)}}}},
      {"results", std::move(Violations)}};
  json::Value File =
      json::Object{{"$schema", "https://json.schemastore.org/sarif-2.1.0.json"},
                   {"version", "2.1.0"},
                   {"runs", json::Array{std::move(Run)}}};
  return formatv("{0:2}\n", File).str();
}

} // namespace transver
