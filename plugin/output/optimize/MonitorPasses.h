//===- MonitorPasses.h - LLVM passes for monitors ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A sanitizer instruments code that is already optimized. A monitor is woven
// into the source, where its calls would block most optimizations. Two passes
// close that gap. The first tells the optimizer that the calls do not touch the
// program's memory. The second runs after the optimizer, and moves the calls out of the way.
//
// The woven program is correct without them, and they do not run at -O0.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_OUTPUT_OPTIMIZE_MONITORPASSES_H
#define TRANSVER_OUTPUT_OPTIMIZE_MONITORPASSES_H

namespace llvm {
class PassBuilder;
} // namespace llvm

namespace transver {

/// Adds the passes to the pipelines of \p Passes. They do not change a module
/// that has no monitor.
void addMonitorPasses(llvm::PassBuilder &Passes);

} // namespace transver

#endif
