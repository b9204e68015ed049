//===- Explain.h - Run-time explanations of violations ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// With explain=yes, the instrumentation describes a violation before it calls
// reach_error(). It passes values and a message to the runtime
// (utils/runtime/replay/explain.h), which prints them:
//
//   (__transver_value_signed("a", (long long)(a)),
//    __transver_value_signed("b", (long long)(b)),
//    __transver_explain("foo.c", 12, 9, "no-overflow",
//                       "%1 + %2 does not fit int"), reach_error());
//
// The message comes from the assertion or from ERROR("..."). There, `$1`
// expands to the source of a capture, and `@x` to the location where the
// automaton's variable or set `x` was last changed. Without a message, the
// failing building block (FITS, DIFFERS) or the asserted condition is
// described.
//
// An explanation evaluates only values that the operation itself evaluates.
// Earlier events, such as assignments to automaton variables, state changes and
// saves, are reported to the runtime when they happen.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_EXPLAIN_H
#define TRANSVER_WEAVE_WRITE_EXPLAIN_H

#include "weave/write/Firing.h"

namespace transver {

/// Returns code that explains and reports a violation. The violation is the
/// failure of \p Assertion or, if \p Assertion is null, that the current
/// transition F.Alt leads to an error state.
Code emitExplainedViolation(Firing &F, const Action *Assertion);

/// Returns code that reports a violation with the message \p Phrase. \p Values
/// are the calls that supply its arguments `%1`, `%2`, ...
Code emitExplainedError(Firing &F, Codes Values, llvm::StringRef Phrase);

// Calls that record events in the runtime. All are empty without explain=yes.

/// Returns a call that tells the runtime that the automaton has `assigned` its
/// variable \p Name, `entered` its state \p Name, or `saved` the program state.
Code emitEvent(Firing &F, llvm::StringRef Event, llvm::StringRef Name = "");
/// Returns a call that tells the runtime about a new loop iteration. Returns
/// empty code unless the current transition F.Alt compares the program state
/// with its saved copy.
Code emitIterationEvent(Firing &F);
/// Returns a call that tells the runtime that \p Call, an operation on an
/// automaton's set of memory blocks, adds, removes or looks up a block.
Code emitBlockSetEvent(Firing &F, const CExpr &Call);

// Utilities for built-in functions of automata that emit their own trace calls.

/// Returns the argument list `"file", line, column` for \p Where.
Code placeArguments(clang::SourceLocation Where, const UnitWeave &Unit);
/// Returns a call that passes \p Value, labeled \p Name, to the runtime.
/// Returns empty code if values of type \p T cannot be printed.
Code emitValue(Firing &F, llvm::StringRef Name, const Code &Value,
               clang::QualType T);
/// Returns the source of \p E, truncated if it is long and parenthesized unless
/// it is a primary expression.
std::string sourceOf(const clang::Expr *E, const UnitWeave &Unit);

} // namespace transver

#endif
