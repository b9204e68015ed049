//===- Origins.cpp - From generated code back to the automaton ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/Origins.h"
#include "output/Input.h"
#include "weave/unit/SiteText.h"
#include "weave/write/Firing.h"

using namespace clang;

namespace transver {

static constexpr StringRef MarkPrefix = "/*transver-origin:";

void Origin::report(DiagnosticsEngine &Diags, DiagnosticsEngine::Level Level,
                    StringRef Message) const {
  diagnose(Diags, Level, locate(*Text, Range, Diags.getSourceManager()),
           "automaton '%0': %1")
      << Automaton << Message;
  if (Site.isValid())
    diagnose(Diags, DiagnosticsEngine::Note, Site,
             "the transition matches this operation");
}

std::string OriginMarks::begin(Origin From) {
  Origins.push_back(std::move(From));
  return (MarkPrefix + Twine(Origins.size() - 1) + "*/").str();
}

const Origin *OriginMarks::originAfter(StringRef Before) const {
  size_t Index;
  return Before.rsplit(MarkPrefix).second.consumeInteger(10, Index) ||
                 Index >= Origins.size()
             ? nullptr
             : &Origins[Index];
}

std::optional<Origin> originOf(const Firing &F, TextRange Range) {
  const SourceText *Text = F.Unit.TextOf.lookup(&F.A);
  if (!Text)
    return {};
  return Origin{Text, Range, F.A.Name, locationOf(F.S, F.Program.F)};
}

static std::string beginMark(const Firing &F, TextRange Range) {
  const std::optional<Origin> From =
      F.Unit.Marks ? originOf(F, Range) : std::nullopt;
  return From ? F.Unit.Marks->begin(*From) : "";
}

Code markCondition(const Firing &F, TextRange Range, const Code &Text) {
  const std::string Begin = beginMark(F, Range);
  return Begin.empty()
             ? Text
             : c::quote("($0 ($1) ? 1 : 0 $2)", Begin, Text, OriginMarks::End);
}

Code markEffect(const Firing &F, TextRange Range, const Code &Text) {
  const std::string Begin = beginMark(F, Range);
  return Begin.empty()
             ? Text
             : c::sequence({c::quote("(void)0 $0", Begin), Text,
                            c::quote("(void)0 $0", OriginMarks::End)});
}

} // namespace transver
