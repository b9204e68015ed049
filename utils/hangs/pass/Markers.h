//===- Markers.h - What the pass leaves in machine code ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// The analyzer reads machine code, in which loops and volatile accesses are no
// longer visible. The pass marks them with instructions that no compiler emits
// and that have no effect. Unlike a table, these need no relocations, and
// survive stripping and link-time optimization.
//
//   ds sub $HangCounterStep, N; jb      the head of a loop
//   nopl ID(%rcx)                       a block that follows a loop
//   nopl WIDTHS(%rdx)                   the entry of an instrumented function
//   ds nopl ADDRESS                     a volatile or atomic load follows
//   es nopl ADDRESS                     a plain load that may poll a flag
//   es nopl 0                           a memory barrier
//   nopl 0(%rdx)                        a tail call follows
//
// Loops are numbered in preorder, so those within a loop form a range. ID is
// the number of the innermost loop around the block. WIDTHS has one bit for
// each argument in an integer register, set for 64 bits, below a leading one.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HANGS_PASS_MARKERS_H
#define TRANSVER_HANGS_PASS_MARKERS_H

#include <cstdint>

namespace transver::hangs::marker {

constexpr uint8_t HeadPrefix = 0x3e, VolatilePrefix = 0x3e, PollPrefix = 0x26;
/// The ModR/M bytes after the opcode 0f 1f.
constexpr uint8_t Exit = 0x81, Entry = 0x42;
/// The bits of a loop's number above these identify its function, which
/// link-time optimization may inline into another.
constexpr unsigned LoopBits = 16;

} // namespace transver::hangs::marker

#endif
