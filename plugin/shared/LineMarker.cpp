//===- LineMarker.cpp - Line markers in preprocessed source ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/LineMarker.h"

using namespace llvm;

namespace transver {

std::optional<LineMarker> parseLineMarker(StringRef Line) {
  Line = Line.ltrim();
  if (!Line.consume_front("#"))
    return std::nullopt;
  Line = Line.ltrim();
  if (Line.consume_front("line"))
    Line = Line.ltrim();
  LineMarker Marker;
  if (Line.consumeInteger(10, Marker.Line))
    return std::nullopt;
  Line = Line.trim();
  if (Line.empty())
    return Marker;
  size_t End = 1;
  while (End < Line.size() && Line[End] != '"')
    End += Line[End] == '\\' ? 2 : 1;
  if (Line.front() != '"' || End >= Line.size())
    return std::nullopt;
  Marker.QuotedFile = Line.take_front(End + 1);
  const StringRef Flags = Line.drop_front(End + 1);
  Marker.EntersFile = Flags.contains('1');
  Marker.ReturnsToFile = Flags.contains('2');
  Marker.IsSystemHeader = Flags.contains('3');
  Marker.IsExternC = Flags.contains('4');
  return Marker;
}

std::string LineMarker::file() const {
  std::string Name;
  StringRef Rest = QuotedFile.substr(1, QuotedFile.size() - 2);
  while (!Rest.empty()) {
    const bool IsEscaped = Rest.consume_front("\\");
    // Compilers write non-ASCII bytes as octal escapes.
    const StringRef Octal = Rest.take_front(3).take_while(
        [](char C) { return C >= '0' && C <= '7'; });
    if (unsigned Byte; IsEscaped && !Octal.getAsInteger(8, Byte)) {
      Name += char(Byte);
      Rest = Rest.drop_front(Octal.size());
      continue;
    }
    const char C = Rest.front();
    Name += IsEscaped && C == 'n' ? '\n' : IsEscaped && C == 't' ? '\t' : C;
    Rest = Rest.drop_front();
  }
  return Name;
}

std::string LineMarker::str() const {
  return "# " + std::to_string(Line) + (QuotedFile.empty() ? "" : " ") +
         QuotedFile.str() + (EntersFile ? " 1" : "") +
         (ReturnsToFile ? " 2" : "") + (IsSystemHeader ? " 3" : "") +
         (IsExternC ? " 4" : "");
}

} // namespace transver
