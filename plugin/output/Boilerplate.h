//===- Boilerplate.h - What makes a violation fail in any verifier -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A verifier that knows nothing of `reach_error` takes it for a function without
// a body, and may report success. So a standalone output defines it, weakly, to
// fail an assertion that CBMC, Eva and the C library all understand.
//
// That assertion is the same for all checks. CBMC takes the text of an assertion
// only from a literal, so a macro adds a second one at each check, which has the
// place and the message. It fails only if our `reach_error` has run: the user's
// definition still decides alone what a violation does.
//
// These lines are added last, so that no pass has to understand them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_BOILERPLATE_H
#define TRANSVER_OUTPUT_BOILERPLATE_H

#include "shared/code/Code.h"
#include "support/options/Options.h"
#include "clang/AST/Type.h"

namespace transver {

/// `ViolationMacro("a.c:7: ...")` calls `reach_error` and names the violation.
/// ReportMacro only names it, after a helper has called `reach_error`.
constexpr const char *ViolationMacro = "__transver_reach_error",
                     *ReportMacro = "__transver_report";
/// Declares the macros as functions until they are defined.
constexpr const char *MacroPlaceholders =
    "extern void __transver_reach_error(const char *), __transver_report(const "
    "char *);";
/// Marks the place from which a failed assertion of the program ends the execution.
constexpr const char *AssertionMarker = "/* transver: assertions */";

/// Returns the definitions that \p Text needs, in the unit \p Context.
/// \p DefinesError is false if the program's own `reach_error` keeps its name and has a body.
/// Those that must precede the user's text are appended to \p Heading.
std::string writeBoilerplate(llvm::StringRef Text,
                             const clang::ASTContext &Context,
                             bool DefinesError, const Options &Opts,
                             std::string &Heading);

/// Returns directives that rename the global ghost variables of the preprocessed
/// \p Text, so that CBMC's contracts neither havoc them nor forbid writing them.
std::string hideGhostsFromContracts(const std::string &Text,
                                    const clang::LangOptions &Language);

/// Turns off, in the helper functions of \p Text, those optional checks of CBMC that
/// defined behavior can fail. Returns the macros that this needs.
std::string exemptHelpersFromChecks(std::string &Text,
                                    const clang::LangOptions &Language);

/// Puts \p Definitions into the support code of \p Text, in place of the placeholders.
void insertBoilerplate(std::string &Text, llvm::StringRef Definitions);

} // namespace transver

#endif
