//===- OriginalLines.h - Mapping lines to source locations ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Tools differ in how they print the paths from line markers: relative or
// absolute, with or without symbolic links. They are therefore given
// preprocessed source without markers, and this class maps the line numbers
// that they report back to the markers' locations.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_ORIGINALLINES_H
#define TRANSVER_DRIVER_SUPPORT_ORIGINALLINES_H

#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

class OriginalLines {
public:
  /// \p Name is the file name for the lines before the first marker.
  OriginalLines(llvm::StringRef Preprocessed, llvm::StringRef Name);

  /// Returns the source with each marker replaced by an empty line.
  const std::string &text() const { return Text; }

  struct Place {
    std::string File;
    unsigned Line = 0;
  };
  /// Returns the origin of the 1-based \p Line of text(). The result has line 0
  /// if \p Line is out of range.
  Place at(unsigned Line) const;

private:
  std::string Text;
  std::vector<std::string> Files;
  /// For each line of Text, the index in Files of the file that the line came
  /// from, and its line number in that file.
  std::vector<std::pair<unsigned, unsigned>> Lines;
};

} // namespace transver

#endif
