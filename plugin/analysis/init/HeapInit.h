//===- HeapInit.h - Blocks that begin without values ------------*- C++ -*-===//
//
// What malloc() and alloca() return has no values yet, and nobody follows which of
// its bytes get one. That matters only where memory is read otherwise than by the
// name of a variable. Who hands out such memory stands in automata/library.txt
// (`gives-unset`); a function of which nothing is known may do so, too. Nor has
// padding a value, or what stands behind the last argument of a call.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_INIT_HEAPINIT_H
#define TRANSVER_ANALYSIS_INIT_HEAPINIT_H

#include "support/Reached.h"
#include "clang/AST/Expr.h"
#include "llvm/ADT/DenseSet.h"
#include <string>

namespace transver {

/// Some memory without values that Code, functions and variables, may read: "the
/// memory from 'malloc'". Empty if there is none.
/// Without: names of functions that need not be looked at, where they are called.
std::string
findUninitializedMemory(const Decls &Code,
                        const llvm::DenseSet<const clang::Expr *> &Ignored);

} // namespace transver

#endif
