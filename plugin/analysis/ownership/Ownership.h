//===- Ownership.h - Blocks that one variable holds -------------*- C++ -*-===//
//
// Much memory is held by one variable from where it is allocated to where it is freed:
//
//     char *line = NULL;
//     while (getline(&line, &size, in) != -1)
//       print(line);
//     free(line);
//
// Then what is freed is a block, and none is lost. That is an ownership, as linear types
// have it (Heine and Lam, 2003, infer it for C), but nobody writes it down: a variable
// *owns* what it got from an allocation, a pointer that is assigned moves the block on,
// and so do functions that free what they are passed, or return what they allocate.
//
// All that is asked is answered for the whole program, by assuming the best of functions
// and variables of file scope, and dropping what turns out not to hold.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_OWNERSHIP_OWNERSHIP_H
#define TRANSVER_ANALYSIS_OWNERSHIP_OWNERSHIP_H

#include "support/Fits.h"

namespace transver {

/// What is known of all blocks of a program.
struct Ownership {
  /// What is freed or resized is null, or the beginning of a block that is alive.
  bool HasNoInvalidFree = false;
  /// Until a block is freed, a variable leads to it.
  bool HasNoLeak = false;
};

/// Unit is the whole program; Known what is known of its variables. MayFail: who writes
/// `p = realloc(p, n)` may lose the old block.
Ownership analyzeOwnership(clang::ASTContext &Unit, const KnownValues &Known,
                           bool MayFail, llvm::raw_ostream *Dump = nullptr);

} // namespace transver

#endif
