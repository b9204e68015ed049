//===- SimpleTermination.h - Loops that plainly end -------------*- C++ -*-===//
//
// Most loops end for a reason that one sees: in each round a variable steps on, in
// one direction, and each step fits into its type; or a number is divided until it is
// 0; or some of the input is taken, which has an end. No engine preconditions to look for an
// argument there, and no state of such a loop can recur.
//
// Loops within a loop, and what it calls, are judged by themselves.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_VALUE_SIMPLETERMINATION_H
#define TRANSVER_ANALYSIS_VALUE_SIMPLETERMINATION_H

#include "shared/Reported.h"
#include "support/Fits.h"
#include "clang/AST/ASTContext.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/MapVector.h"

namespace transver {

/// Why a loop ends.
struct TerminationArgument {
  std::string RankingFunction; ///< in each round, in words
  /// The variable that steps on, and how it relates to any earlier value, as C; none if
  /// the loop takes input.
  const clang::VarDecl *Variable = nullptr;
  std::string TransitionInvariant = {};
};

/// The loops of the unit that are known to end, if all within them do, in the order of
/// the text.
using TerminatingLoops =
    llvm::MapVector<const clang::Stmt *, TerminationArgument>;
TerminatingLoops findTerminatingLoops(clang::ASTContext &Unit,
                                      const KnownValues &Known);

/// What the analysis of values and Ending say of the user's loops (support/InvariantExport.h).
std::vector<reported::Loop>
exportLoopInvariants(const clang::ASTContext &Unit, const KnownValues &Known,
                     const TerminatingLoops &Terminating);

/// The local variable that the condition of Loop compares, and that each round moves on
/// by its name; null if there is none. Unless others write it, no state recurs before
/// it overflows.
const clang::VarDecl *counterOf(const clang::Stmt &Loop,
                                clang::ASTContext &Context);

/// Whether some of the input, or of the program's arguments, may be taken again; or
/// what is read need not end.
bool mayRereadInput(clang::ASTContext &Unit);

/// Those in Body of which each round but the last takes some of the input. Known: what
/// Body's variables can hold.
llvm::DenseSet<const clang::Stmt *> loopsTakingInput(const clang::Stmt &Body,
                                                     clang::ASTContext &Context,
                                                     const KnownValues &Known);

} // namespace transver

#endif
