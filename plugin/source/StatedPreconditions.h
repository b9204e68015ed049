//===- StatedPreconditions.h - Needs that a function's author states -*- C++ -*-===//
//
//   // transver: requires n > 0
//   // transver: requires n <= the number of elements at values
//   int average(const int *values, int n);
//
// A need is C, with the words in which `check` tells the needs that it finds. It stands
// before a declaration of its function or on its line, or in the file `.transver`
// (`requires=average requires n > 0`).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SOURCE_STATEDPRECONDITIONS_H
#define TRANSVER_SOURCE_STATEDPRECONDITIONS_H

#include "clang/AST/ASTContext.h"
#include <string>
#include <vector>

namespace transver {

struct StatedPrecondition {
  std::string Condition;
  std::string Function;          ///< empty in a comment
  clang::SourceLocation At = {}; ///< of the comment
};

/// C that can stand behind the unit: for each function f that has needs, a function
/// `__transver_needs_f` with the same parameters that asks for them (utils/models/contracts/preconditions.c).
/// A comment that belongs to no function is an error, which is reported.
std::string emitPreconditionFunctions(clang::ASTContext &Context,
                        llvm::ArrayRef<StatedPrecondition> Preconditions);

} // namespace transver

#endif
