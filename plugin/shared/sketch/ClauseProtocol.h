//===- ClauseProtocol.h - Choosing among candidate clauses ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// `transver-loop-prover --choose REQUEST ANSWER` selects the clauses for the output
// of passes/modular. The request is a C program without loops, recursion or
// pointers to anything but variables. Each external function in it is one question,
// callees first. Besides `__VERIFIER_nondet_*`, it calls these undefined functions:
//
//   assumed(clause, condition)   The condition holds here if the clause is chosen,
//                                or if the clause's number is 0.
//   checked(clause, condition)   The clause may be chosen only if that holds here.
//   entered(cycle)               An iteration starts.
//   measured(given, now, next)   A candidate for the next call of repeated(). Those
//                                that the user has given come first.
//   repeated(cycle)              An iteration ends.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_SKETCH_CLAUSEPROTOCOL_H
#define TRANSVER_SHARED_SKETCH_CLAUSEPROTOCOL_H

#include "shared/Serialize.h"

namespace transver {

struct ClauseRequest {
  std::string File; ///< The C program.
  /// The clauses to choose if they hold, even if no ranking function needs them.
  std::vector<unsigned> Wanted;
  TRANSVER_FIELDS(File, Wanted)
};

struct ClauseAnswer {
  std::vector<unsigned> Chosen; ///< They are inductive together.
  /// For each cycle that ends, the indices of the components of its ranking function.
  std::vector<std::pair<unsigned, std::vector<unsigned>>> Rankings;
  TRANSVER_FIELDS(Chosen, Rankings)
};

} // namespace transver

#endif
