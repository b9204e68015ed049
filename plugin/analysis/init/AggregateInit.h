//===- AggregateInit.h - Is a variable written before it is read? -*- C++ -*-===//
//
// Unassigned.h follows variables that are used by their names alone. This one is for
// the others: arrays, unions, what is copied as a whole, and variables whose address
// is given to somebody,
//
//     char *end;
//     long n = strtol(text, &end, 10);
//     if (scanf("%d", &x) != 1) return 1;
//
// It goes over the function with the set of parts (Leaves.h) that may have no value
// yet. A call gives some of them one, on all its ways or only on those with certain
// results: that is read in the body of the callee, by the same analysis, where the
// parameter stands for the variable. So a condition on the result gives values, too.
//
// Whatever else somebody does with a variable counts as a read of all of it: who has
// its address may read it at any time from then on.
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
  /// One that may be read before it has a value, where the flags of Unassigned.h do not
  /// tell: "'buf'". Empty if there is none.
  std::string Variable;
  /// The names of functions like malloc() where they are called for an object that is
  /// written before it is read.
  llvm::DenseSet<const clang::Expr *> Allocators;
};

/// Looks at the functions in Code. Known, which may be null, knows texts.
AggregateInitResult analyzeAggregateInit(const Decls &Code,
                                         clang::ASTContext &Context,
                                         const KnownValues *Known);

/// Prints the states of the analysis for each function of the unit.
void dumpAggregateInit(llvm::raw_ostream &OS, clang::ASTContext &Context,
                       const KnownValues *Known);

} // namespace transver

#endif
