//===- Invariants.h - What a verifier has proved of loops -------*- C++ -*-===//
//
// A condition takes runs away from the next verifier; an invariant takes none, and spares
// it the search for what holds in all of them. It is assumed where it was proved, at the
// head of its loop:
//
//     while (__VERIFIER_assume(x == y), more()) x++, y++;
//
// Nothing is checked here: a wrong invariant hides violations, as a wrong condition does.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_INVARIANTS_H
#define TRANSVER_REDUCE_INVARIANTS_H

#include "source/Edits.h"
#include "clang/AST/ASTContext.h"

namespace transver {

/// Makes the unit assume the invariants of the findings in File (Findings.h). One whose
/// line does not tell its loop from all others is left out. Returns false after an error,
/// which has been reported.
bool assumeInvariants(llvm::StringRef File, clang::ASTContext &Context,
                      const TokenBuffer &Tokens, EditSet &Edits,
                      std::vector<std::string> &Prologue);

} // namespace transver

#endif
