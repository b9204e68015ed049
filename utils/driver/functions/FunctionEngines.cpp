//===- FunctionEngines.cpp - The engines for many functions at once -------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/FunctionEngines.h"
#include "driver/functions/Loops.h"

using namespace llvm;

namespace transver {

bool runFunctionEngines(FunctionQuery &Query,
                        ArrayRef<FunctionEngine *> Engines) {
  for (FunctionEngine *Run : Engines)
    if (!Run(Query))
      return false;
  for (CheckedFunction &F : Query.All)
    concludeLoops(Query.Request, F);
  return true;
}

int statusOfFailure() { return stopSignal() ? 128 + stopSignal() : IsError; }

} // namespace transver
