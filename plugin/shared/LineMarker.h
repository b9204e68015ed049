//===- LineMarker.h - Line markers in preprocessed source -------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Parses the directives that map lines of preprocessed source to their origin:
//
//   # 12 "file.h" 1 3      a GNU line marker, with optional flags
//   #line 12 "file.h"      the standard form
//
// See "Preprocessor Output" in the GNU CPP manual.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_LINEMARKER_H
#define TRANSVER_SHARED_LINEMARKER_H

#include "llvm/ADT/StringRef.h"
#include <optional>
#include <string>

namespace transver {

/// A parsed line marker. It refers to the string that it was parsed from.
struct LineMarker {
  unsigned Line = 0; ///< The number of the line after the marker.
  /// The file name as written, with quotes; empty if the file does not change.
  llvm::StringRef QuotedFile;
  bool EntersFile = false;     ///< Flag 1: a new file starts.
  bool ReturnsToFile = false;  ///< Flag 2: an include ends.
  bool IsSystemHeader = false; ///< Flag 3: a system header follows.
  bool IsExternC = false;      ///< Flag 4: implicit `extern "C"`.

  /// Returns the file name without quotes and with escape sequences decoded.
  std::string file() const;

  /// Returns the marker in the GNU form, without a newline.
  std::string str() const;
};

/// Parses one line of source. Returns std::nullopt if it is not a line marker.
std::optional<LineMarker> parseLineMarker(llvm::StringRef Line);

} // namespace transver

#endif
