//===- EndOfInput.h - Does a loop notice that its input has ended? -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Many parsers hang on a truncated file, because a read fails and the loop goes on.
// To find these, constants are propagated along the paths that start at a failed
// read, on which all further reads fail too: getc() returns -1, fread() returns 0,
// and feof() is true. A reader of the project returns what such a path in it returns.
//
// Memory is not tracked, and a budget limits the paths. So the answer is only
// evidence for Suspicion.h.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_ENDOFINPUT_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_ENDOFINPUT_H

#include "engines/loops/analysis/InputFlow.h"

namespace transver::loops {

class EndOfInput {
public:
  EndOfInput(Program &P, InputFlow &Input) : P(P), Input(Input) {}

  enum Reaction {
    Leaves,
    MayRepeat, ///< A path leads back to the read, past exits that are not decided.
    Repeats
  };
  /// Returns what \p L does after \p Read, a call of a reader in it, has failed.
  Reaction reactionTo(const llvm::CallBase &Read, const llvm::Loop &L);
  /// Returns what \p Call returns at the end of the input, or null if that is not known.
  llvm::Constant *resultOf(const llvm::CallBase &Call);

private:
  struct Walk;
  using Constants = llvm::DenseMap<const llvm::Value *, llvm::Constant *>;
  llvm::Constant *resultOf(const llvm::Function &Reader);
  llvm::Constant *evaluate(const llvm::Instruction &I, const Constants &Known);
  /// Follows the paths from \p From. \p IsSure means that no exit was passed by chance.
  void follow(Walk &W, const llvm::Instruction &From, Constants Known,
              bool IsSure);

  Program &P;
  InputFlow &Input;
  Constants Results;
};

} // namespace transver::loops

#endif
