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
  while (!Text.empty()) {
    StringRef Row;
    std::tie(Row, Text) = Text.split('\n');
    if (const std::optional<LineMarker> Marker = parseLineMarker(Row)) {
      Line = Marker->Line;
      if (const std::string File = Marker->file(); !File.empty())
        Current =
            Marker->IsSystemHeader || File[0] == '<' ? nullptr : &Files[File];
      continue;
    }
    if (Current && !Row.trim().empty())
      Current->Lines[Line].push_back(Row.rtrim());
    ++Line;
  }
  return Files;
}

std::vector<WovenLine> wovenLines(const FileLines &Plain,
                                  const FileLines &Woven) {
  std::vector<WovenLine> Result;
  for (const auto &[Line, Rows] : Woven.Lines) {
    // The text of the line without instrumentation, with white space removed.
    std::string Before;
    auto Found = Plain.Lines.find(Line);
    if (Found != Plain.Lines.end())
      for (StringRef Row : Found->second)
        Before += withoutBlanks(Row);
    std::string All;
    for (StringRef Row : Rows)
      All += withoutBlanks(Row);
    if (All == Before)
      continue;
    WovenLine W{Line, {}, {}, {}};
    bool Stayed = Before.empty();
    for (StringRef Row : Rows) {
      if (!Stayed && withoutBlanks(Row) == Before)
        Stayed = true;
      else
        (Stayed ? W.After : W.Before).push_back(Row.trim().str());
    }
    // If the source line is a comment or blank, show the inserted code before
    // that line.
    if (Before.empty())
      std::swap(W.Before, W.After);
    if (!Stayed)
      std::swap(W.Before, W.Instead);
    Result.push_back(std::move(W));
  }
  return Result;
}

} // namespace transver
