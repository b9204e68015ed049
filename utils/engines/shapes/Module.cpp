//===- Module.cpp - The entry point of the shape analysis -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "engines/shapes/threads/Modular.h"
#include "frontend/Job.h"
#include "output/Object.h"
#include "support/Library.h"

using namespace clang;

namespace transver {

bool transverRunModule(Job &J) {
  shape::ShapeOptions Opts = {J.Opts.Shapes == ShapesKind::All,
                              J.Opts.AllocationsFail, J.Opts.ExportsInvariants};
  if (!namesAny(*J.Context, Trait::StartsThreads)) {
    J.New.Text = shape::analyzeShapes(*J.Context, Opts).asJSON();
    return true;
  }
  Opts.Wanted = J.Opts.ShapeChecks;
  J.New.Text = threads::analyzeEachThread(J.CI, unitName(J.Input), *J.Context,
                                          *J.Tokens, Opts)
                   .asJSON();
  return true;
}

} // namespace transver
