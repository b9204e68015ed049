//===- List.h - The functions of a unit, for who checks each ----*- C++ -*-===//

#ifndef TRANSVER_HARNESS_LIST_H
#define TRANSVER_HARNESS_LIST_H

#include "source/Ignored.h"
#include "source/TokenBuffer.h"
#include "clang/AST/ASTContext.h"
#include <string>

namespace transver {

/// JSON. `functions` has an object for each function that the unit defines and that is
/// the user's: `name`, `file`, `line`, what it `ignores`, what is `unseen` (Unseen.h), and `key`, which changes if, and only if,
/// something changes that the function can come to, or what is declared around it. `stated` is
/// what emitPreconditionFunctions() makes of Needs.
std::string listFunctions(clang::ASTContext &Context, const TokenBuffer &Tokens,
                          llvm::ArrayRef<Ignored> NotHere,
                          llvm::ArrayRef<StatedPrecondition> Needs);

} // namespace transver

#endif
