//===- LineMarkers.cpp - Removing redundant line markers ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/source/LineMarkers.h"
#include "shared/LineMarker.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/Twine.h"
#include <vector>

using namespace llvm;

namespace transver {

/// Returns a line with \p Marker that neither enters nor leaves a file.
static std::string plainMarker(LineMarker Marker) {
  Marker.EntersFile = Marker.ReturnsToFile = false;
  return Marker.str() + "\n";
}

std::string tidyLineMarkers(StringRef Text) {
  /// Gaps of up to this many lines are printed as newlines, not as a marker.
  constexpr unsigned Near = 8;
  std::string Out;
  /// The entered files from which no line has been printed yet: the marker that
  /// enters each, and the position of its #include.
  std::vector<std::pair<LineMarker, LineMarker>> Entered;
  LineMarker Here, Written;
  SmallVector<StringRef, 0> Lines;
  Text.split(Lines, '\n');
  for (StringRef Line : Lines) {
    if (const std::optional<LineMarker> Marker = parseLineMarker(Line)) {
      const LineMarker &To = *Marker;
      if (To.EntersFile) {
        Entered.emplace_back(To, Here);
      } else if (To.ReturnsToFile) {
        if (!Entered.empty()) {
          Entered.pop_back();
        } else {
          Out += (Line + Twine("\n")).str();
          Written = To;
        }
      }
      Here = To;
      continue;
    }
    if (Line.trim().empty()) {
      ++Here.Line;
      continue;
    }
    for (const auto &[Marker, From] : Entered) {
      if (!From.QuotedFile.empty() && From.QuotedFile != Written.QuotedFile)
        Out += plainMarker(From);
      Out += Marker.str() + "\n";
      Written = Marker;
    }
    Entered.clear();
    if (Here.QuotedFile.empty()) {
      // Copy the lines before the first marker.
      Out += (Line + Twine("\n")).str();
      continue;
    }
    if (Here.QuotedFile == Written.QuotedFile &&
        Here.IsSystemHeader == Written.IsSystemHeader &&
        Here.IsExternC == Written.IsExternC && Here.Line >= Written.Line &&
        Here.Line - Written.Line <= Near)
      Out.append(Here.Line - Written.Line, '\n');
    else
      Out += plainMarker(Here);
    Out += (Line + Twine("\n")).str();
    ++Here.Line;
    Written = Here;
  }
  return Out;
}

} // namespace transver
