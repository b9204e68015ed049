//===- PlainVariables.h - What changes only by its name ---------*- C++ -*-===//
//
// An analysis of values that knows nothing of memory is right about the numbers
// that no pointer reaches, and about nothing else: CPAchecker's keeps `a[1] == 0`
// behind `a[i] = 1`. Before its condition is believed it is told which these are.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_PRODUCE_PLAINVARIABLES_H
#define TRANSVER_REDUCE_PRODUCE_PLAINVARIABLES_H

#include "clang/AST/ASTContext.h"

namespace transver {

/// JSON: in "plain" the names that only such variables have; "unseenCalls" is
/// true if the library may call the program, or a pointer the library.
std::string listPlainVariables(clang::ASTContext &Context);

} // namespace transver

#endif
