//===- Guesses.h - Carrying guesses to another sketch -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The driver finds a proof in a sketch for CBMC, and the plugin writes it into one
// for any verifier. The two have different terms, so a term is known by its spelling,
// and a cut point by its line. Nothing is trusted, since the output asserts each guess.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_SKETCH_GUESSES_H
#define TRANSVER_SHARED_SKETCH_GUESSES_H

#include "shared/sketch/Fill.h"

namespace transver {

/// If this variable names a file, the driver's search writes its proof there.
constexpr char GuessesVariable[] = "TRANSVER_GUESSES";

/// Returns the guesses of \p With, which fills \p K.
std::string writeGuesses(const Sketch &K, const Filling &With);

/// Replaces the guesses of \p With, which fills \p K, by those in \p Written. Omits the
/// invariants, and keeps the ranking functions, for which \p K lacks a term.
void readGuesses(llvm::StringRef Written, const Sketch &K, Filling &With);

} // namespace transver

#endif
