//===- Signals.h - Modeling asynchronous signal handlers --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A signal handler can run between any two operations. As in partial-order
// reduction, its position matters only relative to accesses to the variables
// that it uses, so it suffices to deliver signals after each such access:
//
//   while (!stop)     becomes     while (!__model_then_int(stop))
//
// The helper nondeterministically delivers signals (utils/models/iso/signal.c) and
// returns its argument. The argument has already been read, so a handler can
// run between the reads of two variables in one expression.
//
// This covers all executions only if handlers access variables by name and
// repeated signals have no cumulative effect, as when a handler sets a flag. In
// other programs, the functions that install handlers are left without a model,
// which prevents proofs that could depend on them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_LINK_SIGNALS_H
#define TRANSVER_PASSES_LINK_SIGNALS_H

#include "passes/link/UnitText.h"
#include "support/Inputs.h"

namespace transver {

struct Signals {
  /// Whether the instrumentation covers every behavior of the handlers.
  bool AreModeled = true;
  /// The number of signals to deliver at one point to cover all effects.
  unsigned MaxSignals = 0;
  /// The accesses after which signals are delivered.
  PassedValues Passed = {};
  /// The functions that may be signal handlers.
  std::vector<const clang::FunctionDecl *> Handlers = {};
  /// Whether a handler may terminate the program, or calls any function.
  bool MayEnd = false, Calls = false;
};

/// Analyzes the signal handlers of the program. The helpers are appended to \p
/// HelperSource, which must precede the unit.
Signals instrumentSignals(clang::ASTContext &Context, const TokenBuffer &Tokens,
                          std::string &HelperSource);

/// Returns the function through which the model dispatches to \p Handlers. It
/// must follow the unit.
std::string
emitHandlerDispatch(llvm::ArrayRef<const clang::FunctionDecl *> Handlers);

/// The model function that delivers signals.
constexpr char DeliverSignals[] = "__model_signals";

} // namespace transver

#endif
