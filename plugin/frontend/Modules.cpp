//===- Modules.cpp - Stages that are loaded on demand ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/Job.h"
#include "llvm/Support/Path.h"
#include <dlfcn.h>

using namespace clang;

namespace transver {

/// Runs the module in the file \p Name, which lies beside the plugin.
static bool runModule(Job &J, StringRef Name) {
  Dl_info Self;
  if (!dladdr(reinterpret_cast<void *>(&runModule), &Self))
    return J.fail("cannot find the directory of the plugin");
  const std::string Path =
      (llvm::sys::path::parent_path(Self.dli_fname) + "/" + Name).str();
  void *Module = dlopen(Path.c_str(), RTLD_NOW);
  void *Entry = Module ? dlsym(Module, "transverRunModule") : nullptr;
  if (!Entry)
    return J.fail(Twine("cannot load a module: ") + dlerror());
  return reinterpret_cast<decltype(&transverRunModule)>(Entry)(J);
}

bool Job::runShapeModule() { return runModule(*this, "libtransver-shapes.so"); }

bool Job::runHarnessModule() {
  return runModule(*this, "libtransver-harness.so");
}

} // namespace transver
