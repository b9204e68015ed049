//===- Callees.h - Calls that do what their callee's text says --*- C++ -*-===//
//
// Mostly a call runs the body that is there. Not so where the linker knows the function by
// another name, the compiler takes it for the library's, or the library's body says less
// than the function needs.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_SHAPE_TRANSFER_CALLEES_H
#define TRANSVER_ANALYSIS_SHAPE_TRANSFER_CALLEES_H

#include "analysis/shape/domain/FunctionInfo.h"

namespace transver::shape {

/// Why Call, of F and in Caller, is not followed; empty if it is.
std::string whyNotFollowed(const clang::FunctionDecl &F,
                           const clang::CallExpr &Call, const Code &Caller);

} // namespace transver::shape

#endif
