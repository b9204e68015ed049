//===- Patterns.cpp - Patterns for the paths of a project -----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/Patterns.h"
#include "llvm/Support/GlobPattern.h"

using namespace llvm;

namespace transver {

bool matchesPath(StringRef Path, StringRef Pattern) {
  Pattern.consume_front("./");
  const std::string Whole =
      (Pattern + (Pattern.take_back() == "/" ? "*" : "")).str();
  Expected<GlobPattern> Glob = GlobPattern::create(Whole);
  if (!Glob) {
    consumeError(Glob.takeError());
    return Path == Pattern;
  }
  for (; !Path.empty(); Path = Path.split('/').second)
    if (Glob->match(Path))
      return true;
  return false;
}

} // namespace transver
