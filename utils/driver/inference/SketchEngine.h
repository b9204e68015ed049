//===- SketchEngine.h - Engines that complete a sketch ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_INFERENCE_SKETCHENGINE_H
#define TRANSVER_DRIVER_INFERENCE_SKETCHENGINE_H

#include "driver/adapters/Engine.h"

namespace transver {

/// The base class of the engines that guess invariants, ranking functions or
/// recurrent sets and check them with CBMC. Their input is a sketch
/// (plugin/shared/sketch): a program with holes for these formulas at each
/// loop.
class SketchEngine : public Engine {
public:
  std::string locate() const override;
  /// Writes the sketch, and sets PreparedInput::Transform.
  llvm::Error prepare(const Preparation &In, Task &T) const override;

protected:
  SketchEngine(const char *Name, const char *Description,
               const char *SketchOption);
};

} // namespace transver

#endif
