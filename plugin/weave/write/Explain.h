//===- Explain.h - Why an operation fails -----------------------*- C++ -*-===//
//
// With explain=yes the woven code says why before it calls reach_error(). It
// calls functions of the run-time part (utils/runtime/explain.h), and these
// know how to print:
//
//   (__transver_value_signed("a", (long long)(a)),
//    __transver_value_signed("b", (long long)(b)),
//    __transver_explain("foo.c", 12, 9, "no-overflow",
//                       "%1 + %2 does not fit int"), reach_error());
//
// The phrase is that of the assertion or of ERROR("…"), where `$1` stands for
// the source of what was matched, and `@x` for the place where a variable or a
// set of the automaton got what it has; else that of the building block that
// fails (FITS, DIFFERS), or the assertion itself. Nothing is evaluated for it
// that the operation does not evaluate anyway, but variables that the program
// reads there. What has led there (where a variable of the automaton got its
// value, where a state was entered or saved) is told when it happens.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_WRITE_EXPLAIN_H
#define TRANSVER_WEAVE_WRITE_EXPLAIN_H

#include "weave/write/Firing.h"

namespace transver {

/// The violation of Assertion, or of the target of F.Alt, and before it what says why.
Code explainedViolation(Firing &F, const Action *Assertion);

/// The same with a phrase of the caller's; Values are the calls that tell its `%1`, `%2`.
Code explainedError(Firing &F, Codes Values, llvm::StringRef Phrase);

// The calls that remember what has happened; nothing without explain=yes.

/// The automaton's Variable was assigned; nothing if that is empty.
Code toldAssigned(Firing &F, llvm::StringRef Variable);
Code toldEntered(Firing &F, llvm::StringRef State);
/// A copy of the program's state was made.
Code toldSaved(Firing &F);
/// It is compared with that copy, if F.Alt does so.
Code toldRound(Firing &F);
/// Call changes a set of blocks, or asks about the block around an address.
Code toldOfSet(Firing &F, const CExpr &Call);

// For those who tell more.

/// `"file", line, column`
Code placeArguments(clang::SourceLocation Where,
                    const clang::ASTContext &Context);
/// The call that tells Value, of type T, by Name; nothing if it has no form in which it
/// can be shown.
Code toldValue(Firing &F, llvm::StringRef Name, const Code &Value,
               clang::QualType T);
/// E as the user wrote it, cut where it is long; in parentheses unless it is primary.
std::string sourceOf(const clang::Expr *E, const UnitWeave &Unit);

} // namespace transver

#endif
