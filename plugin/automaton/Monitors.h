//===- Monitors.h - Runtime monitors named by automata ----------*- C++ -*-===//
//
// Shared by the weaver, which emits calls to a runtime monitor, and
// transver-cc, which links the monitor.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_MONITORS_H
#define TRANSVER_AUTOMATON_MONITORS_H

namespace transver {

/// The argument of a NATIVE clause by which an automaton declares that its sets
/// of memory blocks (BLOCKS) model the heap. When the program is executed,
/// queries on these sets can then be answered by the allocator
/// (weave/ghost/Watched.h).
constexpr const char *MonitorsHeap = "monitor heap";

} // namespace transver

#endif
