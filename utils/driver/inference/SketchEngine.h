//===- SketchEngine.h - Engines that complete a sketch ----------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_INFERENCE_SKETCHENGINE_H
#define TRANSVER_DRIVER_INFERENCE_SKETCHENGINE_H

#include "driver/engines/Engine.h"

namespace transver {

/// The base of the engines that guess formulas for the loops of a sketch
/// (plugin/sketch) and check them with CBMC.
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
