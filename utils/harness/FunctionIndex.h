//===- FunctionIndex.h - Function index for per-function checking -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_HARNESS_FUNCTIONINDEX_H
#define TRANSVER_HARNESS_FUNCTIONINDEX_H

#include "passes/entry/Requirements.h"
#include "support/source/Ignored.h"
#include "support/source/TokenBuffer.h"
#include "clang/AST/ASTContext.h"
#include <string>

namespace transver {

/// Returns a JSON object on one line. Its array `functions` has each function
/// defined outside system headers:
///
///   name, file, line   its name and location
///   key                a hash of its reachable code and of all declarations
///   code               a hash of its reachable code and of the declarations it uses
///   ignores            its suppressions
///   conventions        only if it is public: see ParameterConventions.h
///   reaches            itself and the reachable functions, as indices of `bodies`
///   imports            the names that this code needs from other units
///   leavesPointer      see HandOver.h; true if it holds of any of this code
///   returnsPointer     likewise, of the function itself
///
/// The array `bodies` has the `file`, and the `first` and `last` line, of each.
/// The array `exports` has the `name`, `imports` and `leavesPointer` of each definition
/// with external linkage. `key` is a hash of the whole unit, `stated` is \p Requirements,
/// and `mistakes` is mistakesIn() applied to \p Suppressions. If the unit has an operator
/// as in BitFields.h, `disputed` has the `file` and `line` of the first, and a `text`.
std::string listFunctions(clang::ASTContext &Context, const TokenBuffer &Tokens,
                          llvm::ArrayRef<Ignored> Suppressions,
                          const std::vector<Requirement> &Requirements);

} // namespace transver

#endif
