//===- Skipped.h - What an engine did not look at ---------------*- C++ -*-===//
//
// Some verifiers say "true" of a program that they have read by half, and tell
// the rest as a warning. Such a proof is none.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ENGINES_SKIPPED_H
#define TRANSVER_DRIVER_ENGINES_SKIPPED_H

#include "Engine.h"

namespace transver {

/// A, which E (null: a user's command) has given in S; but no proof of a program of which it has
/// skipped something.
Answer unlessSkipped(Answer A, const Engine *E, const Session &S);

/// For an engine (null: the user's command) that would take a bound of the world
/// (support/Beyond.h) for a function that does nothing, makes it a violation: in the file
/// Copy, which is the program of T then. Only a run can confirm an alarm in that.
void failAtBounds(const Engine *E, Task &T, llvm::StringRef Copy);

} // namespace transver

#endif
