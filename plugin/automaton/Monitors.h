//===- Monitors.h - Runtime monitors named by automata ----------*- C++ -*-===//
//
// Shared by the weaver, which emits calls to a runtime monitor, and
// transver-cc, which links the monitor.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_MONITORS_H
#define TRANSVER_AUTOMATON_MONITORS_H

namespace transver {

/// A NATIVE string declaring that the automaton's block sets model the heap.
/// The allocator of the running program can then answer queries about them
/// (weave/ghost/Watched.h).
constexpr const char *MonitorsHeap = "monitor heap";

} // namespace transver

#endif
