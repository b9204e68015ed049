//===- Witness.h - Reading SV-COMP witnesses --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A violation witness is a sequence of waypoints that an execution passes. A
// correctness witness is a set of invariants, possibly empty.
//
// An engine may emit a correctness witness for the transformed program.
// Conjuncts of its invariants that mention no ghost variable also hold in the
// original program, and are moved to the original loop. A conjunct about the
// copies of a saved state describes any earlier iteration, and becomes a
// transition invariant (T2R, outlook).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_WITNESS_WITNESS_H
#define TRANSVER_DRIVER_WITNESS_WITNESS_H

#include "driver/adapters/Invariant.h"
#include "driver/witness/UserText.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/raw_ostream.h"
#include <string>
#include <vector>

namespace transver {

struct Waypoint {
  std::string Type, Action, File;
  /// The waypoint's constraint. For a branch of an `if` statement, this is the
  /// C condition that holds in that branch.
  std::string Value;
  unsigned Line = 0;
  bool IsAtLoop = false;
  /// For a `function_return` waypoint, the name of the called function, if it
  /// can be found in the source.
  std::string Callee;
  /// The automaton transitions, without their targets, for the waypoints that
  /// this segment must avoid.
  std::vector<std::string> Avoiding = {};
};

/// The contents of a witness.
struct Witness {
  std::vector<Invariant> Invariants;
  std::vector<std::string> Others; ///< The types of unsupported entries.
  std::vector<Waypoint> Waypoints;
  bool IsOfViolation = false;
  /// The hashes in the witness do not match the input files.
  bool IsOfOtherProgram = false;
};

/// Reads a witness for the program \p User. Syntax errors include the source
/// line and a caret.
llvm::Expected<Witness> readWitness(llvm::MemoryBufferRef Text,
                                    const UserText &User);

/// Returns the invariants of an engine's witness for the transformed \p Program
/// that can be expressed over the original program \p User. Returns none if the
/// witness cannot be read.
std::vector<Invariant> readInvariants(llvm::StringRef Text,
                                      const UserText &User,
                                      llvm::StringRef Program);

} // namespace transver

#endif
