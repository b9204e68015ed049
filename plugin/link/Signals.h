//===- Signals.h - Handlers that run at any time ----------------*- C++ -*-===//
//
// A handler of signals runs between any two operations of the program. But when it runs
// makes a difference only between two that touch what it touches, so it is enough to let
// it run behind each of these:
//
//   while (!stop)     becomes     while (!__world_then_int(stop))
//
// and that function returns its argument after signals may have come, which is a choice
// of the world (utils/models/iso/signal.c). The argument has been read by then: of two
// variables in one expression, a handler may change the second in between.
//
// This says all that can happen only of handlers that touch variables by their names, and
// where a signal more or less leaves no other trace than the last one. That is what most
// do: they set a flag. In other programs the functions that install handlers have no
// body, and nobody proves what may depend on them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_LINK_SIGNALS_H
#define TRANSVER_LINK_SIGNALS_H

#include "link/UnitText.h"
#include "support/Inputs.h"

namespace transver {

struct Signals {
  /// Whether all is in the program's text that handlers may do.
  bool AreFollowed = true;
  /// How many signals between two operations make a difference.
  unsigned Most = 0;
  /// Behind these they may come.
  PassedValues Passed;
  /// The functions that handle them.
  std::vector<const clang::FunctionDecl *> Handlers;
  /// A handler may end the program, or calls something.
  bool MayEnd = false, Calls = false;
};

/// What signals do in the program. Functions: those are added that the values are passed
/// to, to stand before the unit.
Signals followSignals(clang::ASTContext &Context, const TokenBuffer &Tokens,
                      std::string &Functions);

/// The function by which the world calls Handlers, to stand behind the program.
std::string
callOfHandlers(llvm::ArrayRef<const clang::FunctionDecl *> Handlers);

/// The world's function in which signals may come.
constexpr char SignalsCome[] = "__world_signals";

} // namespace transver

#endif
