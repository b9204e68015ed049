//===- Modules.cpp - Stages that are loaded on demand ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/Job.h"
#include "passes/induction/SearchTool.h"
#include "support/Compat.h"
#include <dlfcn.h>

using namespace clang;

namespace transver {

/// Runs the module in the file \p Name, which lies beside the plugin.
static bool runModule(Job &J, StringRef Name) {
  void *Module = dlopen(besidePlugin(Name).c_str(), RTLD_NOW);
  void *Entry = Module ? dlsym(Module, "transverRunModule") : nullptr;
  if (!Entry)
    return J.fail(Twine("cannot load a module: ") + dlerror());
  return reinterpret_cast<decltype(&transverRunModule)>(Entry)(J);
}

bool Job::runShapeModule() { return runModule(*this, "libtransver-shapes.so"); }

bool Job::proveFunctions() {
  bool Continues = false;
  compat::runOnThread(StackBytes, [&] {
    Continues = runModule(*this, "libtransver-modular.so");
  });
  return Continues;
}

bool Job::runHarnessModule() {
  return runModule(*this, "libtransver-harness.so");
}

} // namespace transver
