//===- Requirements.h - Stated preconditions in a task ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The harness assumes what the user has stated of the entry function
// (StatedPreconditions.h), and each direct call checks what is stated of its callee.
//
// A condition in C becomes an assertion. C cannot ask for the size of an object, so
// a condition on memory becomes an access to that memory. The checks are on a branch
// of their own, so the call is also examined if a condition is false.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_ENTRY_REQUIREMENTS_H
#define TRANSVER_PASSES_ENTRY_REQUIREMENTS_H

#include "passes/entry/Conditions.h"
#include "passes/entry/InputUsage.h"
#include "passes/link/UnitText.h"
#include "shared/Serialize.h"
#include "support/ModelSource.h"

namespace transver {

/// One stated condition. Its expressions have no macros, and `$0` stands for the first
/// parameter.
struct Requirement {
  enum Form {
    Holds,    ///< Value is true.
    Elements, ///< Pointer has at least Value elements,
    Bytes,    ///< or bytes.
    String,   ///< Pointer points to a string,
    Block,    ///< or to a block of malloc().
    Other     ///< It is neither assumed nor checked, so callers have no proof.
  } Kind = Other;
  std::string Function, Text;
  std::string Guard; ///< It applies only if this is true.
  std::string Value, Pointer;
  bool IsBefore = false; ///< The elements or bytes precede Pointer.
  TRANSVER_FIELDS(Kind, Function, Text, Guard, Value, Pointer, IsBefore)
};

/// Returns \p R as a condition on the harness's variables. Returns nothing unless it is about the
/// entry function \p F, and the harness chooses the sizes that it mentions.
Code conditionOnInputs(const Requirement &R, const clang::FunctionDecl &F,
                       const Arguments &Inputs);

/// Returns how \p F uses its inputs, together with the conditions \p Stated.
InputUsage usageWithConditions(const clang::FunctionDecl &F,
                               llvm::ArrayRef<Requirement> Stated);

/// Appends to \p Edits the checks of \p All at the calls that \p Entry can reach, and to \p
/// Before what they use. Returns a requirement of such a call that has no check, or null.
const Requirement *checkRequirements(const clang::FunctionDecl &Entry,
                                     const TokenBuffer &Tokens,
                                     llvm::ArrayRef<Requirement> All,
                                     ModelDeclarations &Before,
                                     Replacements &Edits);

} // namespace transver

#endif
