//===- ProgramFacts.h - Features that a program uses ------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Whether an engine's answer is a proof depends on features of the program:
// verifiers skip inline assembly, a program that reads the clock behaves
// differently in each execution, and a library model may be valid only under an
// assumption. This file computes these facts from the AST for the report, so
// that the driver never has to search source text.
//
// Only reachable code counts, whether or not it is in a system header.
// Reachability is over-approximated syntactically: a function or variable is
// reachable if reachable code refers to it. The roots are main, and the
// definitions that can be entered without such a reference: constructors,
// destructors, targets of aliases, replacements of library functions, and, in a
// translation unit without main, all external definitions. Assumptions of
// library models and assembler directives count even in unreachable code.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_PROGRAMFACTS_H
#define TRANSVER_OUTPUT_PROGRAMFACTS_H

#include "shared/Reported.h"
#include "clang/AST/DeclBase.h"

namespace clang {
class ASTContext;
} // namespace clang

namespace transver {

/// Returns the features that the reachable code of \p Context uses.
reported::ProgramFacts collectProgramFacts(clang::ASTContext &Context);

/// Returns the facts of the \p Output program, corrected by those that only its
/// \p Input can tell.
reported::ProgramFacts combineFacts(const reported::ProgramFacts &Input,
                                    reported::ProgramFacts Output);

/// Describes the library models, stubs and harness that were linked into
/// \p Context. These are identified by their line markers (support/ModelCode.h),
/// so \p Context must have been parsed from source that has them.
reported::LinkedCode collectLinkedCode(clang::ASTContext &Context);

/// Describes a construct in the function or variable \p D that the memory checks
/// treat too strictly, or returns an empty string (ApproximateChecks.cpp).
llvm::StringRef findImpreciselyChecked(const clang::Decl &D);

/// Returns the top-level declarations that an execution may use, in source order.
std::vector<clang::Decl *> findReachableDecls(clang::ASTContext &Context);

/// Whether the loader or the C runtime executes \p D without a visible call,
/// for example before or after main.
bool runsOutsideMain(const clang::Decl &D);

} // namespace transver

#endif
