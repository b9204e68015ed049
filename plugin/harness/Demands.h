//===- Demands.h - What operations ask of arguments -------------*- C++ -*-===//
//
// `names[2 - code]` is in its array if `2 - code < 10`, and `1 << n` is defined if
// `n < 32`. Where an operand is made of parameters alone, that is a condition which
// callers can keep to, and says more to them than a limit that was guessed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_DEMANDS_H
#define TRANSVER_HARNESS_DEMANDS_H

#include "harness/Conditions.h"

namespace transver {

/// What the operations of F ask of their operands, as conditions on what F is called
/// with; its parameters are called Prefix and their number there, from 1 on. They
/// are candidates: parameters may have changed before.
std::vector<Precondition> demandsOf(const clang::FunctionDecl &F,
                                    llvm::StringRef Prefix);

} // namespace transver

#endif
