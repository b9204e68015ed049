//===- Descent.h - Recursion over what pointers lead to ---------*- C++ -*-===//
//
// What frees a tree needs the same of each node: `drop(t)` needs a block at t, and
// "what drop(t->left) needs, apart from all else". That is a definition by induction, as separation
// logic has them for shapes, and so is the proof: the inner call is not followed, but asks for that
// need, and may have freed all that it can reach. For this to be right,
//
//   - what it reaches is still as the outer call found it, since needs speak of that time;
//   - the function that is called is proved, in the same way;
//   - it depends on nothing that its arguments do not name, and
//   - some call keeps its needs without asking for them again: else none does.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_DESCENT_H
#define TRANSVER_PRECOND_DESCENT_H

#include "SymbolicExecutor.h"

namespace transver::precond {

/// Lets the needs of F stand for a call of it, if it is recursive and they can; whether it did.
bool descend(Machine &M, const llvm::Function &F,
             llvm::ArrayRef<Datum> Arguments);

/// Whether the function that M has executed changes what its callers know, but for its descents.
bool changesMemory(const Machine &M);
/// Why its needs cannot stand for a call of it, though they suffice; empty if they can.
llvm::StringRef whyNoDescent(const Machine &M);

} // namespace transver::precond

#endif
