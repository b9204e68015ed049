//===- Status.cpp - Exit statuses of the checking commands ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Status.h"
#include "shared/OutputFiles.h"

using namespace llvm;

namespace transver {

static bool succeeds(Error E) {
  return !E || reportFailure(toString(std::move(E)));
}

bool checkWritable(StringRef Path) {
  return succeeds(OutputFiles().add(Path, "\n"));
}

bool writeFile(StringRef Path, StringRef Text) {
  // main() reports an error of the standard output.
  if (Path == "-") {
    outs() << Text;
    return true;
  }
  OutputFiles File;
  return succeeds(File.add(Path, Text)) && succeeds(File.commit());
}

} // namespace transver
