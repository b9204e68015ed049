//===- Native.cpp - Programs that are run mean what they say --------------===//

#include "driver/engines/Native.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {

ArrayRef<std::string> nativeFlags() {
  static const std::string Flags[] = {
      // A variable without a value has one, the same in each run.
      "-ftrivial-auto-var-init=pattern",
      // No conclusions from what must not happen.
      "-fno-strict-aliasing", "-fno-delete-null-pointer-checks",
      "-fno-finite-loops",
      // Where control cannot come, and behind calls that must not return.
      "-mllvm", "-trap-unreachable",
      // A return to an address that was overwritten.
      "-fstack-protector-strong"};
  return Flags;
}

std::vector<std::string> harnessFlags(const Task &T) {
  std::vector<std::string> Flags;
  if (T.Is32)
    Flags.push_back("-m32");
  // How a result of type char is widened.
  if (is_contained(T.Unlike, CharIsUnsigned))
    Flags.push_back("-funsigned-char");
  return Flags;
}

} // namespace transver
