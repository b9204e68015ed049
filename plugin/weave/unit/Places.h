//===- Places.h - Source locations in the report ----------------*- C++ -*-===//

#ifndef TRANSVER_WEAVE_UNIT_PLACES_H
#define TRANSVER_WEAVE_UNIT_PLACES_H

#include "output/Report.h"
#include "clang/Basic/LangOptions.h"
#include "clang/Basic/SourceManager.h"
#include "llvm/ADT/SmallString.h"

namespace transver {

/// Where Loc is for the user; as it was if Loc has no such place.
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

/// The file of Place for a text in the object, named as __FILE__ would name it:
/// with -ffile-prefix-map the object is the same wherever it is built.
inline std::string fileNameInObject(const clang::PresumedLoc &Place,
                                    const clang::LangOptions &Options) {
  llvm::SmallString<256> Name(Place.getFilename());
  Options.remapPathPrefix(Name);
  return std::string(Name);
}

} // namespace transver

#endif
