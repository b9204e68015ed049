//===- AggregateInit.h - Initialization of aggregates -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// ScalarInit.h handles variables that are accessed only by name. This analysis
// proves that the other locals are written before they are read: arrays,
// unions, structs that are copied as a whole, and variables whose address is
// passed to a function:
//
//      char *end;
//      long n = strtol(text, &end, 10);
//      if (scanf("%d", &x) != 1) return 1;
//
// It is a forward dataflow analysis whose state over-approximates the set of
// uninitialized leaves (Leaves.h). A call may initialize leaves always, or only
// when it returns certain values (Outcomes.h), so a branch on its result can
// initialize leaves too. Callees are summarized by the same analysis, which
// treats the pointee of each parameter as a variable.
//
// Any other use of a variable or its address counts as a read of the whole
// variable, and so does passing it to a recursive call. Writes to single array
// elements do not initialize the array.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_INIT_AGGREGATEINIT_H
#define TRANSVER_ANALYSIS_INIT_AGGREGATEINIT_H

#include "support/Fits.h"
#include "support/Reached.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseSet.h"
#include <string>

namespace transver {

struct AggregateInitResult {
  /// The quoted name of a variable that may be read uninitialized where
  /// ScalarInit.h does not check it, such as "'buf'". Empty if there is none.
  std::string Variable;
  /// The callee expressions of the malloc-like calls whose object is always
  /// written before it is read.
  llvm::DenseSet<const clang::Expr *> Allocators;
};

/// Analyzes the functions in \p Code. \p Known, which may be null, provides
/// facts about strings.
AggregateInitResult analyzeAggregateInit(const Decls &Code,
                                         clang::ASTContext &Context,
                                         const KnownValues *Known);

/// Prints the states of the analysis for each function of the unit.
void dumpAggregateInit(llvm::raw_ostream &OS, clang::ASTContext &Context,
                       const KnownValues *Known);

} // namespace transver

#endif
