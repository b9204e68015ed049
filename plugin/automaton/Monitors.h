//===- Monitors.h - What an automaton needs to be run -----------*- C++ -*-===//
//
// The weave, which asks the run-time part, and transver-cc, which links it,
// read the same words of an automaton.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_MONITORS_H
#define TRANSVER_AUTOMATON_MONITORS_H

namespace transver {

/// Behind NATIVE: the automaton's sets of blocks are meant to be the heap, so the
/// allocator of a running program may answer for them (weave/ghost/Watched.h).
constexpr const char *MonitorsHeap = "monitor heap";

} // namespace transver

#endif
