//===- WovenSource.cpp - Finding the instrumented lines -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/report/WovenSource.h"
#include "driver/support/StringUtils.h"
#include "shared/LineMarker.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

std::map<std::string, FileLines> readMarkedLines(StringRef Text) {
  std::map<std::string, FileLines> Files;
  FileLines *Current = nullptr;
  unsigned Line = 0;
  for (const StringRef Row : split(Text, '\n')) {
    if (const std::optional<LineMarker> Marker = parseLineMarker(Row)) {
      Line = Marker->Line;
      if (const std::string File = Marker->file(); !File.empty())
        Current =
            Marker->IsSystemHeader || File[0] == '<' ? nullptr : &Files[File];
      continue;
    }
    if (Current && !Row.trim().empty())
      (*Current)[Line].push_back(Row.rtrim());
    ++Line;
  }
  return Files;
}

json::Array wovenLines(const FileLines &Plain, const FileLines &Woven) {
  json::Array Result;
  for (const auto &[Line, Rows] : Woven) {
    const std::string Source =
        Plain.count(Line) ? withoutBlanks(join(Plain.at(Line), "")) : "";
    if (withoutBlanks(join(Rows, "")) == Source)
      continue;
    // If the source line is a comment or blank, all inserted code is before it.
    std::vector<std::string> Before, After;
    bool Stays = false;
    for (StringRef Row : Rows)
      if (!Stays && withoutBlanks(Row) == Source)
        Stays = true;
      else
        (Stays ? After : Before).push_back(Row.trim().str());
    json::Object Change{{"line", Line}};
    if (!Before.empty())
      Change[Stays || Source.empty() ? "before" : "instead"] =
          textArray(Before);
    if (!After.empty())
      Change["after"] = textArray(After);
    Result.push_back(std::move(Change));
  }
  return Result;
}

} // namespace transver
