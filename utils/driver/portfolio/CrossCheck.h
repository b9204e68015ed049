//===- CrossCheck.h - Testing a proof by execution --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Before a proof is printed, the unmodified program runs on a few inputs under
// sanitizers. These runs share no code with the instrumentation, the analyses or
// the library models, so a report about a proved property exposes a bug in
// TransVer. This is a second line of defense; no proof may rely on it.
//
// Nothing is run if the program does not link on its own, as with undefined or
// __VERIFIER_ functions, or if options restrict the proof to some executions.
//
// The same kind of run confirms what UndefinedBehaviorSanitizer reports during
// fuzzing, where the fault might be in the instrumentation.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_PORTFOLIO_CROSSCHECK_H
#define TRANSVER_DRIVER_PORTFOLIO_CROSSCHECK_H

#include "driver/portfolio/Verdict.h"

namespace transver {

/// The note on a confirmed violation of a property that was proved.
constexpr char ContradictsProof[] =
    "this is also a bug in TransVer, which had proved the property; please "
    "send us the preprocessed program (clang -E), your command line, the "
    "output of "
    "'transver --version' and this message";

/// Tests the proofs of the properties \p Proved of \p P, until about \p End.
/// Returns a `false` verdict for the first that a sanitizer contradicts.
std::optional<Verdict> crossCheck(const ProgramOptions &Source,
                                  const InstrumentedProgram &P,
                                  llvm::ArrayRef<std::string> Proved,
                                  Clock::time_point End);

/// Returns the value of PropertyTraits::UndefinedChecks for \p P: the checks
/// that imply a violation and that replayUnmodified() can confirm.
std::string confirmableChecks(const ProgramOptions &Source,
                              const InstrumentedProgram &P);

/// Runs the unmodified program on \p Inputs with confirmableChecks(). The result
/// has the fault that they report, if any.
Replayed replayUnmodified(const ProgramOptions &Source,
                          const InstrumentedProgram &P, ProgramInputs Inputs,
                          Session &S);

/// Runs the unmodified program on a few inputs that are far longer than the
/// fuzzer's. Calls \p Report for an overflow of a buffer or of the stack, if that
/// violates a property of \p P that \p IsOpen.
void testLongInputs(const ProgramOptions &Source, const InstrumentedProgram &P,
                    const Limits &Within,
                    llvm::function_ref<bool(llvm::StringRef)> IsOpen,
                    llvm::function_ref<void(Verdict)> Report);

} // namespace transver

#endif
