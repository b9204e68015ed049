//===- Explore.h - Showing that a cycle repeats forever ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Two visits of a loop's head differ in some bytes: counters, growing buffers,
// dead values. Make these unknown, and execute the cycle again, on both sides
// of each branch that they decide. If all paths return to the head in a state
// that the first one covers, that state is a closed recurrence set (Chen, Cook,
// Fuhs, Nimkar and O'Hearn, TACAS 2014), and the loop does not terminate.
// Otherwise, join the states and repeat.
//
// Paths are merged at unknown branches. A path on which a sanitizer reports an
// error is dropped.
//
// The elements of a growing buffer are unknown, so code that copies and releases
// them, with reference counts or destructors, may seem to do anything. With
// Machine::TrustsElements, a store through an unknown pointer has no effect, a
// jump table keeps its present target, and a recursion is followed for one
// level. A result then rests on an assumption.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_ANALYSIS_EXPLORE_H
#define TRANSVER_HANGS_ANALYSIS_EXPLORE_H

#include "hangs/machine/Machine.h"

namespace transver::hangs {

/// Executes all paths from \p Start until they have reached the head \p Heads
/// times. Calls \p OnEnd with the event that ends each one, while the machine
/// is in its state. Stops and returns false if \p OnEnd does, or if the budget
/// is used up.
///
/// If \p Growing is given, it receives the branches on whose unusual side
/// memory is allocated, such as tests of a buffer's capacity.
bool explorePaths(Machine &M, const State &Start, uint64_t Heads,
                  llvm::function_ref<bool(Event)> OnEnd,
                  llvm::DenseSet<uint64_t> *Growing = nullptr);

/// Two states of one execution at the head.
struct Cycle {
  State First, Second;
  uint64_t Heads = 0; ///< The visits of the head from First to Second.
};

/// Returns the branches of \p C that make a buffer grow. As a side effect, the
/// machine learns the bounds of those buffers.
llvm::DenseSet<uint64_t> findGrowingBuffers(Machine &M, const Cycle &C);

/// Returns true if \p C is shown to repeat forever. \p Normalize, if given, is
/// applied to each state after a cycle, and may reject it.
bool repeatsForever(Machine &M, const Cycle &C,
                    llvm::function_ref<bool(State &)> Normalize = nullptr);

} // namespace transver::hangs

#endif
