//===- OriginalLines.cpp - Mapping lines to source locations --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/OriginalLines.h"
#include "shared/LineMarker.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {

OriginalLines::OriginalLines(StringRef Preprocessed, StringRef Name) {
  Files.push_back(Name.str());
  unsigned File = 0, Next = 1;
  while (!Preprocessed.empty()) {
    auto [Line, Rest] = Preprocessed.split('\n');
    Preprocessed = Rest;
    Lines.push_back({File, Next});
    if (const std::optional<LineMarker> Marker = parseLineMarker(Line)) {
      Next = Marker->Line;
      if (!Marker->QuotedFile.empty()) {
        const std::string Named = Marker->file();
        auto Known = llvm::find(Files, Named);
        File = Known - Files.begin();
        if (Known == Files.end())
          Files.push_back(Named);
      }
    } else {
      Text += Line;
      ++Next;
    }
    Text += '\n';
  }
}

OriginalLines::Place OriginalLines::at(unsigned Line) const {
  if (Line == 0 || Line > Lines.size())
    return {};
  auto [File, Number] = Lines[Line - 1];
  return {Files[File], Number};
}

} // namespace transver
