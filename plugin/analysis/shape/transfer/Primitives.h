//===- Primitives.h - Functions that are not written in C -------*- C++ -*-===//
//
// What the library does is said in C (utils/models/contracts), by a few functions that
// are known here: to allocate, to measure a text, to write some bytes, to be any number.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_TRANSFER_PRIMITIVES_H
#define TRANSVER_ANALYSIS_SHAPE_TRANSFER_PRIMITIVES_H

#include "analysis/shape/domain/Path.h"

namespace transver::shape {

/// Whether F is such a function; else its body says what it does.
bool isPrimitive(const clang::FunctionDecl &F);
/// The result of Call, a call of such an F.
Value callPrimitive(Path &On, const clang::FunctionDecl &F,
                    const clang::CallExpr &Call,
                    llvm::ArrayRef<Value> Arguments);

// A `va_list` has, where it has its first pointer, one into a record of the surplus
// arguments; which of them is next is said as if they were an array.

/// The cell of the `va_list` at List, or that List is a value of; 0 if the path is over.
NodeId cellOfList(Path &On, Value List);
/// `va_arg`
Value nextArgument(Path &On, Value List, const clang::Type *T);
/// How many characters `vprintf` makes of these, whose texts it reads; they are no part
/// of what To leads to.
Linear lengthOfPrinted(Path &On, const Value &To, Value Format, Value List);

} // namespace transver::shape

#endif
