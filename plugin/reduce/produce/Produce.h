//===- Produce.h - Generating conditions from results -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Generates a condition automaton from the goals that a verifier has proved or
// a test suite has executed (Findings.h). A goal that is not done is *open*.
// The condition covers
//
//    * a branch that leads to a goal that is done and to no open one;
//    * every path from the first step after which no open goal is reachable
//      (Reachability.h).
//
// The verifier's results may depend on an unproved check. The transition for
// such a step has a nontrivial assumption, so nothing after it is covered. A
// path is also left uncovered while it can still reach such a step on the way
// to a goal.
//
// The results of a bounded verifier hold only up to a number of iterations
// (Bounds.h), so the condition counts them. For difference verification, the
// steps that differ from the earlier version count as unproved (Outline.h).
//
// Steps are identified by source location. A location that a covered step
// shares with an uncovered one is omitted, which soundly covers less.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_PRODUCE_PRODUCE_H
#define TRANSVER_REDUCE_PRODUCE_PRODUCE_H

#include "reduce/produce/Outline.h"
#include "shared/Findings.h"
#include "support/source/TokenBuffer.h"
#include "clang/AST/ASTContext.h"

namespace transver {

/// Returns the source of a condition automaton, in TransVer's format, that
/// accepts the paths which the results \p F have verified or executed. Warns,
/// with the reason, if an unsupported feature prevents it from accepting any
/// path.
/// If \p UsesIntervals, the interval analysis rules out further paths.
std::string produceCondition(const Findings &F, clang::ASTContext &Context,
                             const TokenBuffer &Tokens, bool UsesIntervals);

/// Returns the source of a condition automaton that accepts the executions
/// which the program shares with its earlier version \p Base. The automaton
/// does not depend on the property being checked.
std::string produceCondition(const Outline &Base, clang::ASTContext &Context,
                             const TokenBuffer &Tokens);

} // namespace transver

#endif
