//===- Locations.h - Source locations in messages ---------------*- C++ -*-===//
//
// The reason why there is no proof names the construct that prevents it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_LOCATIONS_H
#define TRANSVER_SUPPORT_LOCATIONS_H

#include "clang/AST/ASTContext.h"
#include "clang/Basic/SourceManager.h"

namespace transver {

/// Returns `Reason (FILE:LINE)`.
inline std::string appendLocation(const llvm::Twine &Reason,
                                  clang::SourceLocation Loc,
                                  const clang::ASTContext &Context) {
  const clang::SourceManager &SM = Context.getSourceManager();
  const clang::PresumedLoc At = SM.getPresumedLoc(SM.getExpansionLoc(Loc));
  return At.isValid() ? (Reason + " (" + At.getFilename() + ":" +
                         llvm::Twine(At.getLine()) + ")")
                            .str()
                      : Reason.str();
}

} // namespace transver

#endif
