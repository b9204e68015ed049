//===- Steps.cpp - A violation step by step -------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/replay/Steps.h"
#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/StringExtras.h"
#include <array>

using namespace llvm;

namespace transver {
namespace {

json::Object placeOf(const SourceLine &Where) {
  return json::Object{{"file", utf8(Where.File)},
                      {"line", Where.Line},
                      {"function", utf8(Where.Function)}};
}

json::Object stepOf(const Counterexample::Event &E, StringRef Explanation) {
  json::Object Step;
  if (E.Where.Line)
    Step = placeOf(E.Where);
  if (E.K == Counterexample::Event::Kind::Input) {
    Step["kind"] = "input";
    Step["type"] = utf8(E.Type);
    Step["value"] = utf8(E.Value);
    return Step;
  }
  if (E.K == Counterexample::Event::Kind::Choice) {
    Step["kind"] = "saved";
    return Step;
  }
  Step["kind"] = "violation";
  Step["column"] = E.Column;
  Step["automaton"] = utf8(E.Automaton);
  Step["text"] = utf8(E.Operation);
  json::Array Notes;
  for (const auto &[Where, Text] : E.Notes) {
    json::Object Note = placeOf(Where);
    Note["text"] = utf8(Text);
    Notes.push_back(std::move(Note));
  }
  Step["notes"] = std::move(Notes);
  const json::Object Details = parseObject(Explanation);
  for (StringRef Key : {"values", "saved"})
    if (const json::Value *Value = Details.get(Key))
      Step[Key] = *Value;
  return Step;
}

std::vector<json::Object> stepsOfRun(const Counterexample &Alarm) {
  using Kind = Counterexample::Event::Kind;
  std::vector<json::Object> Result;
  const auto &Events = Alarm.Events;
  if (Events.empty())
    return Result;
  auto Lines = splitNonEmpty(Alarm.Trace, '\n');
  if (Lines.empty()) {
    for (const Counterexample::Event &E : Events)
      if (E.K != Kind::Choice || (E.Type == "_Bool" && E.Value != "0"))
        Result.push_back(stepOf(E, Alarm.Explanation));
    return Result;
  }
  // The input steps of the trace correspond one-to-one to the counterexample's
  // events, except for the last event, which is the violation. If the trace
  // omits steps, the inputs after the gap are matched by counting from the end.
  size_t After = 0, Input = 0;
  for (StringRef Line : Lines) {
    After += Line.contains("\"kind\":\"input\"");
    if (Line.contains("\"kind\":\"left-out\""))
      After = 0;
  }
  for (StringRef Line : Lines) {
    json::Object Step = parseObject(Line);
    if (Step.empty())
      continue;
    if (textOf(Step, "kind") == "left-out")
      Input = Events.size() - 1 - std::min(After, Events.size() - 1);
    if (textOf(Step, "kind") != "input") {
      Result.push_back(std::move(Step));
      continue;
    }
    if (Input + 1 >= Events.size())
      continue;
    const Counterexample::Event &E = Events[Input++];
    if (E.K == Kind::Choice)
      continue;
    json::Object Given = stepOf(E, "");
    // Merge the input with the preceding step for its __VERIFIER_nondet call,
    // which has the column.
    json::Object *Last = Result.empty() ? nullptr : &Result.back();
    if (Last && textOf(*Last, "kind") == "call" &&
        StringRef(textOf(*Last, "text")).contains("__VERIFIER_nondet_")) {
      for (StringRef Key : {"file", "line", "column", "function", "text"})
        if (const json::Value *Value = Last->get(Key))
          Given[Key] = *Value;
      *Last = std::move(Given);
    } else {
      Result.push_back(std::move(Given));
    }
  }
  Result.push_back(stepOf(Events.back(), Alarm.Explanation));
  return Result;
}

//===----------------------------------------------------------------------===//
// The text that is displayed for a step
//===----------------------------------------------------------------------===//

/// Removes the spaces around `->` and `.`.
std::string tidy(StringRef Text) {
  std::string Result;
  while (!Text.empty()) {
    StringRef Rest = Text;
    Rest.consume_front(" ");
    const StringRef Sign = Rest.take_front(Rest.substr(0, 2) == "->" ? 2 : 1);
    Rest = Rest.drop_front(Sign.size());
    Rest.consume_front(" ");
    if ((Sign == "->" || Sign == ".") && !Rest.empty() &&
        (isAlpha(Rest[0]) || Rest[0] == '_')) {
      Result += Sign;
      Text = Rest;
    } else {
      Result += Text[0];
      Text = Text.drop_front();
    }
  }
  return Result;
}

/// Returns the display text of a step: prefix, values and suffix.
std::array<std::string, 3> describeStep(const json::Object &Step) {
  std::string Values, First;
  for (const json::Object *V : objectsOf(Step, "values")) {
    const std::string Value = textOf(*V, "value");
    if (Values.empty())
      First = "  → " + Value;
    Values += (Values.empty() ? "" : ", ") + textOf(*V, "name") + " = " + Value;
  }
  const std::string Kind = textOf(Step, "kind"), Text = textOf(Step, "text");
  if (Kind == "input")
    return {"input ", textOf(Step, "type") + " " + textOf(Step, "value"), ""};
  if (Kind == "entry")
    return {textOf(Step, "function") + "(", Values, ")"};
  if (Kind == "exit")
    return {Text == "end" ? "return" : Text, First, ""};
  if (Kind == "assigned")
    return {"'" + Text + "' of the automaton is assigned", "", ""};
  if (Kind == "entered")
    return {"the automaton is in state '" + Text + "'", "", ""};
  if (Kind == "saved")
    return {"the state is saved here", "", ""};
  if (Kind == "left-out")
    return {"… " + itostr(integerOf(Step, "count")) + " steps omitted …", "",
            ""};
  if (Kind == "violation")
    return {Text.empty() ? "the property is violated" : Text, "", ""};
  if (Kind == "branch")
    return {Text, "", ""};
  StringRef Remaining = Text;
  if (Remaining.consume_front("declare ") && Remaining.trim().empty())
    Remaining = Text;
  return {Remaining.str(), Values.empty() ? "" : "  → " + Values, ""};
}

} // namespace

std::vector<json::Object> stepsOf(const Counterexample &Alarm) {
  std::vector<json::Object> Result;
  std::string Last;
  for (json::Object &Step : stepsOfRun(Alarm)) {
    const std::string Kind = textOf(Step, "kind");
    // Omit the assignment that follows the step in which the automaton saves
    // the program state, because it adds no information.
    const bool IsReported = Kind == "assigned" && Last == "saved";
    Last = Kind;
    if (IsReported)
      continue;
    if (json::Array *Values = Step.getArray("values"))
      for (json::Value &V : *Values)
        if (json::Object *O = V.getAsObject())
          (*O)["name"] = tidy(textOf(*O, "name"));
    Step["words"] = json::Array(describeStep(Step));
    Result.push_back(std::move(Step));
  }
  return Result;
}

} // namespace transver
