//===- Unseen.h - What a function's compiled code does not show -*- C++ -*-===//
//
// The engine for single functions reads the code that Clang generates, with
// the sanitizers' tests in it. Some faults leave no trace there: the compiler
// has computed an overflow itself, or has no test for it, or gives an object a
// longer life than C does. They are looked for in the syntax tree, and no run
// through such a function is proved.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_UNSEEN_H
#define TRANSVER_HARNESS_UNSEEN_H

#include "clang/AST/ASTContext.h"
#include "llvm/Support/JSON.h"

namespace transver {

/// For each such thing in F, once: the `check` that would miss it, and `why`.
llvm::json::Array unseenIn(const clang::FunctionDecl &F);

} // namespace transver

#endif
