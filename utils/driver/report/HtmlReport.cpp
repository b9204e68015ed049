//===- HtmlReport.cpp - The HTML report -----------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/report/HtmlReport.h"
#include "automaton/Keywords.h"
#include "automaton/Parser.h"
#include "automaton/print/PrintParts.h"
#include "driver/replay/Steps.h"
#include "driver/report/Text.h"
#include "driver/report/WovenSource.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "transver/Config.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace llvm;

namespace transver {

extern const char report_frame_html[], report_common_js[], report_page_html[],
    report_page_css[], report_page_js[], report_index_html[], report_index_js[];

namespace {

struct ReportedProgram {
  const Compilation &Source;
  ArrayRef<std::string> PluginArgs;
  const Task &T;
  const reported::Report &Report;
  /// If not empty, the one of several woven properties that the page shows.
  StringRef Only;
};

/// Runs the plugin with the options \p PluginArgs, and returns its output.
std::string runPlugin(const ReportedProgram &P,
                      std::vector<std::string> PluginArgs,
                      const std::string &Output) {
  PluginArgs.push_back("output=" + Output);
  // Without a report, the transformation has already run out of time once.
  if (!P.Report.Version ||
      runOnInput(P.Source, PluginArgs, {"-fsyntax-only", "-w"}) != 0)
    return {};
  return readTrustedFile(Output);
}

/// Like runPlugin(), for the input files of \p P and only the \p Option.
std::string runPluginOnInputs(const ReportedProgram &P,
                              const std::string &Option,
                              const std::string &Output) {
  std::vector<std::string> PluginArgs;
  copy_if(P.PluginArgs, std::back_inserter(PluginArgs),
          [](StringRef Arg) { return Arg.consume_front("with="); });
  PluginArgs.push_back(Option);
  return runPlugin(P, PluginArgs, Output);
}

//===----------------------------------------------------------------------===//
// Source files shown in the report
//===----------------------------------------------------------------------===//

/// Returns the text of the source files as JSON, each with the code that the
/// instrumentation added. A file without instrumentation is included only if it
/// is in \p Mentioned.
json::Array sources(const ReportedProgram &P, const TemporaryDirectory &Dir,
                    const std::set<std::string> &Mentioned) {
  // Transform the program with an empty automaton. Comparing that output with
  // the instrumented program reveals the instrumentation.
  std::string Nothing = Dir.file("nothing.ia");
  std::string Plain;
  if (!writeWholeFile(Nothing, "INSTRUMENTATION AUTOMATON Nothing\n"
                               "INITIAL STATE Run;\nSTATE Run :\n"
                               "END AUTOMATON\n"))
    Plain = runPluginOnInputs(P, "automaton=" + Nothing, Dir.file("plain.c"));
  std::string Woven = P.Only.empty()
                          ? readTrustedFile(P.T.Program)
                          : runPlugin(P, P.PluginArgs, Dir.file("shown.c"));
  auto PlainFiles = readMarkedLines(Plain), WovenFiles = readMarkedLines(Woven);
  json::Array Result;
  auto Add = [&](const std::string &File) {
    std::string Text = readTrustedFile(File);
    const FileLines &Lines = PlainFiles[File];
    if (Text.empty()) {
      // If the file cannot be read, as with standard input or a name from
      // `#line`, reconstruct its text from the preprocessed output.
      unsigned At = 1;
      for (const auto &[Line, Rows] : Lines) {
        for (; At < Line; ++At)
          Text += '\n';
        for (StringRef Row : Rows)
          Text += (Text.empty() || Text.back() == '\n' ? "" : " ") + Row.str();
      }
    }
    json::Array Changes =
        Plain.empty() ? json::Array() : wovenLines(Lines, WovenFiles[File]);
    if (Text.empty() || (Changes.empty() && !Mentioned.count(File)))
      return;
    Result.push_back(json::Object{{"file", utf8(File)},
                                  {"text", utf8(Text)},
                                  {"woven", std::move(Changes)}});
  };
  std::set<std::string> Done;
  for (const std::string &File : P.Source.Files)
    if (Done.insert(File).second)
      Add(File);
  for (const auto &Entry : WovenFiles)
    if (Done.insert(Entry.first).second)
      Add(Entry.first);
  return Result;
}

//===----------------------------------------------------------------------===//
// Automata shown in the report
//===----------------------------------------------------------------------===//

json::Object automatonJSON(const Automaton &A) {
  json::Array States, Transitions;
  for (const State &S : A.States) {
    json::Object State{{"name", utf8(S.Name)}};
    if (S.Where != At::True)
      State["at"] = AtWords[unsigned(S.Where)];
    if (S.IsTarget || S.IsAccepting)
      State["target"] = true;
    States.push_back(std::move(State));
  }
  // Targets such as ERROR and STOP, which are not states.
  StringMap<size_t> Ends;
  const auto TargetOf = [&](const Transition &T) -> int64_t {
    if (T.To == Transition::Target::State && T.ToState < A.States.size())
      return T.ToState;
    const StringRef Name = T.To == Transition::Target::State
                               ? "residual"
                               : TargetWords[unsigned(T.To)];
    if (Ends.try_emplace(Name, States.size()).second)
      States.push_back(json::Object{
          {"name", Name}, {"end", true}, {"target", Name == "ERROR"}});
    return Ends[Name];
  };
  for (size_t I = 0; I < A.States.size(); ++I)
    for (const Transition &T : A.States[I].Transitions)
      Transitions.push_back(json::Object{{"from", static_cast<int64_t>(I)},
                                         {"to", TargetOf(T)},
                                         {"text", utf8(transitionLabel(T))}});
  return json::Object{{"name", utf8(A.Name)},
                      {"initial", static_cast<int64_t>(A.Initial)},
                      {"states", std::move(States)},
                      {"transitions", std::move(Transitions)}};
}

json::Array automata(ArrayRef<std::string> PluginArgs) {
  json::Array Result;
  for (StringRef Arg : PluginArgs)
    if (const bool IsFile = Arg.consume_front("automaton=");
        IsFile || Arg.consume_front("property="))
      for (const Automaton &A : parseProperty(Arg, IsFile).Automata)
        Result.push_back(automatonJSON(A));
  return Result;
}

/// Returns, as JSON, whether the instrumentation of each automaton is sound and
/// free of false alarms, and which operations could not be instrumented.
json::Array claims(const ReportedProgram &P) {
  json::Array Result;
  for (const reported::Automaton &A : P.Report.Automata) {
    if (!P.Only.empty() && A.Name != P.Only)
      continue;
    json::Array Skipped;
    for (const reported::Operation &O : A.Operations)
      if (O.Outcome == "skipped")
        Skipped.push_back(O);
    json::Object Shown{{"name", A.Name},     {"woven", A.Woven},
                       {"holds", A.Holds},   {"skipped", A.Skipped},
                       {"claims", A.Claims}, {"notWoven", std::move(Skipped)}};
    if (!A.Property.empty())
      Shown["property"] = A.Property;
    Result.push_back(std::move(Shown));
  }
  return Result;
}

/// Returns the distinct values of \p Key in \p Steps.
std::set<std::string> mentioned(const json::Array &Steps, StringRef Key) {
  std::set<std::string> Names;
  for (const json::Value &Step : Steps)
    if (auto Name = Step.getAsObject()->getString(Key))
      Names.insert(Name->str());
  return Names;
}

/// Returns the control-flow automata in the format of `dump-cfa=json`. If the
/// program is too large, functions on the counterexample have priority, and the
/// others report only their number of locations.
json::Array controlFlow(const ReportedProgram &P, const json::Array &Steps,
                        const TemporaryDirectory &Dir) {
  constexpr size_t MaxLocations = 800, MaxInAll = 50000;
  auto Parsed = expectedToOptional(
      json::parse(runPluginOnInputs(P, "dump-cfa=json", Dir.file("cfa.json"))));
  json::Array *All = Parsed ? Parsed->getAsArray() : nullptr;
  if (!All)
    return json::Array();
  std::set<std::string> Entered = mentioned(Steps, "function");
  size_t Sum = 0;
  for (bool WasEntered : {true, false})
    for (json::Value &Each : *All) {
      json::Object *C = Each.getAsObject();
      const json::Array *Locations = C ? C->getArray("locations") : nullptr;
      if (!Locations || Entered.count(textOf(*C, "function")) != WasEntered)
        continue;
      size_t Count = Locations->size();
      if (Count > MaxLocations || Sum + Count > MaxInAll) {
        (*C)["tooMany"] = static_cast<int64_t>(Count);
        (*C)["locations"] = json::Array();
        (*C)["edges"] = json::Array();
      } else {
        Sum += Count;
      }
    }
  return std::move(*All);
}

/// Adds the files in which \p Result has a location to \p Files.
void addFilesOf(const json::Object &Result, std::set<std::string> &Files) {
  std::vector<const json::Object *> Places = objectsOf(Result, "violations");
  if (const json::Object *Checks = Result.getObject("checks"))
    append_range(Places, objectsOf(*Checks, "sites"));
  Places.push_back(&Result);
  for (const json::Object *At : Places)
    if (At->get("file"))
      Files.insert(textOf(*At, "file"));
}

/// Replaces the first occurrence of \p Placeholder in \p Page by \p Value.
void fill(std::string &Page, StringRef Placeholder, StringRef Value) {
  size_t At = Page.find(Placeholder.str());
  if (At != std::string::npos)
    Page.replace(At, Placeholder.size(), Value.str());
}

/// Assembles a page from its body, script and data.
std::string pageOf(StringRef Body, StringRef Script, const json::Value &Data) {
  // Inside a script element, `<` could start an end tag or a comment.
  std::string Text, Safe;
  raw_string_ostream(Text) << Data;
  for (char C : Text)
    Safe += C == '<' ? "\\u003c" : C == '>' ? "\\u003e" : std::string(1, C);
  std::string Page = report_frame_html;
  fill(Page, "{{style}}", report_page_css);
  fill(Page, "{{body}}", Body);
  fill(Page, "{{common}}", report_common_js);
  fill(Page, "{{script}}", Script);
  // Insert the data last, because it may contain text that looks like a
  // placeholder.
  fill(Page, "{{data}}", Safe);
  return Page;
}

} // namespace

std::string renderPage(const Compilation &Source,
                       const InstrumentedProgram &Program,
                       const TemporaryDirectory &Dir, const PropertyResult &R) {
  // The fuzzer looks for all default properties in one program.
  std::vector<std::string> Shown = Program.PluginArgs;
  if (is_contained(Shown, "property=" + R.Property))
    erase_if(Shown, [&](StringRef Arg) {
      return Arg.consume_front("property=") && Arg != R.Property;
    });
  const ReportedProgram P = {Source, Shown, Program.T, Program.Report,
                             Shown == Program.PluginArgs ? StringRef()
                                                         : R.Property};
  json::Object Result = asJSON(R, /*IsForPage=*/true);
  json::Array Steps;
  for (json::Object &Step : stepsOf(R.Alarm)) {
    const std::string Automaton = textOf(Step, "automaton");
    if (textOf(Step, "kind") == "violation" ||
        (!isModelCode(textOf(Step, "file")) &&
         (P.Only.empty() || Automaton.empty() || Automaton == P.Only)))
      Steps.push_back(std::move(Step));
  }
  std::set<std::string> Mentioned = mentioned(Steps, "file");
  Mentioned.insert(P.Source.Files.begin(), P.Source.Files.end());
  addFilesOf(Result, Mentioned);
  json::Array CFAs = controlFlow(P, Steps, Dir);

  json::Object Data{
      {"version", TRANSVER_VERSION},
      {"verdict", utf8(headline(R))},
      {"violation", R.S == IsFalse},
      {"confirmed", R.Confirmed},
      {"property", utf8(R.Property)},
      {"engine", utf8(R.Engine)},
      {"seconds", R.Engine.empty() ? "" : seconds(R.Seconds)},
      {"files", textArray(P.Source.Files)},
      {"notes", textArray(R.noteTexts())},
      {"claims", claims(P)},
      {"traced", !R.Alarm.Trace.empty()},
      {"steps", std::move(Steps)},
      {"sources", sources(P, Dir, Mentioned)},
      {"automata", automata(P.PluginArgs)},
      {"cfas", std::move(CFAs)},
      {"results", json::Array{std::move(Result)}},
  };
  return pageOf(report_page_html, report_page_js, std::move(Data));
}

std::string renderOverview(json::Array Results, ArrayRef<std::string> Files,
                           StringRef Root, StringRef Assumptions) {
  std::set<std::string> Names;
  for (const std::string &File : Files)
    if (sys::path::extension(File) == ".c")
      Names.insert(File);
  for (const json::Value &Result : Results)
    addFilesOf(*Result.getAsObject(), Names);
  // The engines spell the name of a file in different ways.
  const std::string Base = realPath(Root.empty() ? "." : Root);
  std::map<std::string, std::vector<std::string>> Spellings;
  for (const std::string &Name : Names)
    Spellings[realPath(sys::path::is_absolute(Name) ? Name : Base + "/" + Name)]
        .push_back(Name);
  json::Array Sources;
  for (const auto &[Path, Each] : Spellings)
    if (const std::string Text = readRegularFile(Path); !Text.empty())
      Sources.push_back(json::Object{{"file", utf8(relativeTo(Base, Path))},
                                     {"names", textArray(Each)},
                                     {"text", utf8(Text)}});
  return pageOf(report_index_html, report_index_js,
                json::Object{{"results", std::move(Results)},
                             {"sources", std::move(Sources)},
                             {"assumptions", utf8(Assumptions)},
                             {"files", textArray(Files)}});
}

} // namespace transver
