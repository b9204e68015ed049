//===- Toolchain.h - Imitating a build's compiler ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A compiler's defaults, such as its target, headers and enum size, do not show
// in its command line. Like clangd's --query-driver, this component runs the
// compiler to find them, and derives flags for Clang. Both compilers then
// compile a probe, and must agree on the data model.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_TOOLCHAIN_H
#define TRANSVER_DRIVER_SUPPORT_TOOLCHAIN_H

#include "driver/support/CompileCommands.h"
#include "llvm/Support/Error.h"

namespace transver {

/// Replaces Command.Flags by flags with which the executable \p Clang reads a file as
/// Command.Compiler does. Fails if that compiler cannot be identified or imitated.
/// Not thread-safe.
llvm::Error translateForClang(llvm::StringRef Clang, CompileCommand &Command);

} // namespace transver

#endif
