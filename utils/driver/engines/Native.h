//===- Native.h - Programs that are run mean what they say ------*- C++ -*-===//
//
// A compiler may take what C leaves undefined as something that does not happen:
// a branch on a variable without a value ends nowhere, and control runs on into
// whatever function comes next, which may call reach_error(). A program that is
// run to judge it is compiled so that such an operation does what the machine
// does, and control never leaves the text: it traps instead.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ENGINES_NATIVE_H
#define TRANSVER_DRIVER_ENGINES_NATIVE_H

#include "driver/engines/Engine.h"
#include <string>
#include <vector>

namespace transver {

/// Clang's flags for such a program; behind the user's, which they overrule.
llvm::ArrayRef<std::string> nativeFlags();

/// Flags for a harness that calls the program of T, and is called by it.
std::vector<std::string> harnessFlags(const Task &T);

} // namespace transver

#endif
