//===- Locations.h - Source locations in messages ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The reason why there is no proof names the construct that prevents it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_LOCATIONS_H
#define TRANSVER_SUPPORT_LOCATIONS_H

#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"

namespace transver {

/// A reason for which a violation may be missed, and the code that causes it.
struct LocatedReason {
  /// An empty \p Reason means that there is none.
  LocatedReason(const char *Reason = "") : Reason(Reason) {}
  LocatedReason(std::string Reason) : Reason(std::move(Reason)) {}
  LocatedReason(const llvm::Twine &Reason, clang::SourceLocation At,
                const clang::ASTContext &Context)
      : Reason(Reason.str()),
        Loc(Context.getSourceManager().getExpansionLoc(At)),
        Place(Context.getSourceManager().getPresumedLoc(Loc)) {}

  bool empty() const { return Reason.empty(); }
  /// Returns `REASON (FILE:LINE)`.
  std::string str() const {
    return Place.isValid() ? Reason + " (" + Place.getFilename() + ":" +
                                 std::to_string(Place.getLine()) + ")"
                           : Reason;
  }

  std::string Reason;
  clang::SourceLocation Loc;
  clang::PresumedLoc Place;
};

} // namespace transver

#endif
