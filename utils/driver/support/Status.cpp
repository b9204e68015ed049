//===- Status.cpp - Exit statuses of the checking commands ----------------===//

#include "driver/support/Status.h"
#include "driver/support/Files.h"
#include "llvm/Support/raw_ostream.h"

using namespace llvm;

namespace transver {

bool writeFile(StringRef Path, StringRef Text) {
  if (Path == "-") {
    outs() << Text;
    return true;
  }
  std::error_code Error = writeWholeFile(Path, Text);
  if (Error)
    fail("cannot write '" + Path + "': " + Error.message());
  return !Error;
}

} // namespace transver
