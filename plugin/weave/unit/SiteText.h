//===- SiteText.h - Describing sites to the user ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Computes the source location and the source excerpt that diagnostics, reports
// and run-time messages show for a site.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_SITETEXT_H
#define TRANSVER_WEAVE_UNIT_SITETEXT_H

#include "weave/unit/UnitWeave.h"
#include "llvm/Support/Path.h"

namespace transver {

/// Returns the source of \p Node, which ends with ` ...` if it is truncated.
std::string excerptOf(const clang::Stmt *Node, const UnitWeave &Unit);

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

/// Returns a source excerpt for \p Op. A branch is shown as `[x]` or `[!(x)]`.
std::string describeOperation(const Operation &Op, const TokenBuffer &Tokens,
                              Ranges &RangeOf);

/// Returns the source location of site \p S of function \p F.
clang::SourceLocation locationOf(const Site &S, const clang::FunctionDecl &F);

/// Returns `file:line:column: automaton: operation`, the message that the
/// instrumented program prints for a violation at \p S.
std::string describeSite(const Site &S, const clang::FunctionDecl &F,
                         const UnitWeave &Unit);

/// Returns the expression that the pattern of \p Alt matched, or null.
inline const clang::Expr *matchedExpr(const Alternative &Alt) {
  return Alt.Bound.empty() ? nullptr : Alt.Bound[0].E;
}

/// Returns the message that a monitor prints if \p Assertion of the transition
/// \p T fails or, if that is null, if \p T leads to an error. The runtime
/// library expands its placeholders.
std::string monitorMessage(const Automaton &A, const Transition &T,
                           const Action *Assertion);

/// Returns the distinct messages with which the transitions of \p S can fail.
llvm::SmallVector<std::string, 1> messagesOf(const Site &S,
                                             const UnitWeave &Unit);

/// Returns the literal `"file:line: automaton: message"` for a verifier's report.
/// An empty \p Message stands for that of \p S.
Code nameViolation(const Site &S, const clang::FunctionDecl &F,
                   const UnitWeave &Unit, std::string Message = "");

} // namespace transver

#endif
