//===- ModelLimits.h - Where the world's bodies do not follow a run -*- C++ -*-===//
//
// A body of a library function that cannot say all that the function may do has a
// bound (BEYOND in utils/models/models.h): a run that goes further calls a function
// that nobody defines, and whose name says why. That is like a loop that is not
// unwound far enough: who cannot exclude the call has proved nothing.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_MODELLIMITS_H
#define TRANSVER_SHARED_MODELLIMITS_H

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringRef.h"
#include <algorithm>
#include <string>

namespace transver {

/// What the names of these functions begin with.
constexpr llvm::StringLiteral BeyondPrefix = "__world_beyond_";

/// The one that takes a pointer: all of the object that it leads into may be changed here.
/// Who knows objects does that instead.
constexpr llvm::StringLiteral BeyondOneObject =
    "__world_beyond_what_an_unknown_function_writes_around_its_argument";

/// What they end with if the bound is only for those who follow the body value by value.
/// Who knows nothing of what its memory holds has all runs in it.
constexpr llvm::StringLiteral UnwindingSuffix = "__unwinding";

inline bool isOfUnwinding(llvm::StringRef Name) {
  return Name.consume_back(UnwindingSuffix);
}

/// Why there is no proof, by the first of these names in Text; empty if it has none.
inline std::string whatIsBeyond(llvm::StringRef Text) {
  std::string What =
      Text.split(BeyondPrefix)
          .second
          .take_while([](char C) { return llvm::isAlnum(C) || C == '_'; })
          .split(UnwindingSuffix)
          .first.str();
  std::replace(What.begin(), What.end(), '_', ' ');
  return What.empty() ? "" : "the library's bodies do not follow " + What;
}

} // namespace transver

#endif
