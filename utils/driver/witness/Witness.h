//===- Witness.h - SV-COMP's witnesses --------------------------*- C++ -*-===//
//
// What is exchanged of a verdict (Formats.h). A violation witness is a
// sequence of places that a run passes. A correctness witness is a set of
// invariants; it may be empty, and is then a task and the claim that it holds.
//
// An engine that proves the transformed program may leave a correctness witness
// of its own. Of its invariants those are passed on that speak of the user's
// program: conjuncts of them, to be exact, since what holds there holds of the
// user's program, too, as long as no ghost is named. They stand where the
// user's loop stands. What it says of the copies of a saved state it says of any
// earlier round: that is a transition invariant (T2R, outlook).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_WITNESS_WITNESS_H
#define TRANSVER_DRIVER_WITNESS_WITNESS_H

#include "driver/engines/Invariant.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/raw_ostream.h"
#include <string>
#include <vector>

namespace transver {

struct Waypoint {
  std::string Type, Action, File;
  /// Its constraint; of the branch of an `if` the condition that holds.
  std::string Value;
  unsigned Line = 0;
  bool IsAtLoop = false;
  std::string Callee; ///< of a return, if the program's text tells
  /// Transitions, without their target, that keep from what its segment avoids.
  std::vector<std::string> Avoiding = {};
};

/// What a witness says.
struct Witness {
  std::vector<Invariant> Invariants;
  std::vector<std::string> Others; ///< the types of what is not understood
  std::vector<Waypoint> Waypoints;
  bool IsOfViolation = false;
  bool IsOfOtherProgram = false; ///< by its hashes
};

/// Reads one that is about the files Inputs; an error has a line and a caret.
llvm::Expected<Witness> readWitness(llvm::MemoryBufferRef Text,
                                    llvm::ArrayRef<std::string> Inputs);

/// The invariants of a correctness witness that an engine wrote for the
/// transformed program, as far as they are in the user's terms. Inputs: the
/// user's files; Program: the transformed one. What cannot be read has none.
std::vector<Invariant> readInvariants(llvm::StringRef Text,
                                      llvm::ArrayRef<std::string> Inputs,
                                      llvm::StringRef Program);

} // namespace transver

#endif
