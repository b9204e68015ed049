//===- Native.cpp - Compiler flags for native execution -------------------===//

#include "driver/engines/Native.h"
#include "llvm/ADT/STLExtras.h"

using namespace llvm;

namespace transver {

ArrayRef<std::string> nativeFlags() {
  static const std::string Flags[] = {
      // Give uninitialized variables the same value in every execution.
      "-ftrivial-auto-var-init=pattern",
      // Do not optimize on the basis of undefined behavior.
      "-fno-strict-aliasing", "-fno-delete-null-pointer-checks",
      "-fno-finite-loops",
      // Trap in unreachable code and after noreturn calls.
      "-mllvm", "-trap-unreachable",
      // Detect overwritten return addresses.
      "-fstack-protector-strong"};
  return Flags;
}

std::vector<std::string> harnessFlags(const Task &T) {
  std::vector<std::string> Flags;
  if (T.Is32)
    Flags.push_back("-m32");
  // The harness must extend char results in the same way as the program.
  if (is_contained(T.DataModelDeviations, CharIsUnsigned))
    Flags.push_back("-funsigned-char");
  return Flags;
}

} // namespace transver
