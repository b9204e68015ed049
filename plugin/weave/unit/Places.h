//===- Places.h - Source locations for reports ------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_WEAVE_UNIT_PLACES_H
#define TRANSVER_WEAVE_UNIT_PLACES_H

#include "output/Report.h"
#include "support/options/Options.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/Path.h"

namespace transver {

/// Sets the file, line and column of \p P to the presumed location of \p Loc.
/// Leaves \p P unchanged if that location is invalid.
template <typename Reported>
void setPlace(Reported &P, clang::SourceLocation Loc,
              const clang::SourceManager &SM) {
  clang::PresumedLoc Where = SM.getPresumedLoc(Loc);
  if (Where.isInvalid())
    return;
  P.File = Where.getFilename();
  P.Line = Where.getLine();
  P.Column = Where.getColumn();
}

/// Returns the file name of \p Place as debug information would spell it. Honoring
/// -ffile-prefix-map keeps instrumented object files reproducible.
inline std::string fileNameInObject(const clang::PresumedLoc &Place,
                                    const Options &Opts) {
  llvm::SmallString<256> Name(Place.getFilename());
  for (const auto &[From, To] : llvm::reverse(Opts.PrefixMap))
    if (llvm::sys::path::replace_path_prefix(Name, From, To))
      break;
  return std::string(Name);
}

} // namespace transver

#endif
