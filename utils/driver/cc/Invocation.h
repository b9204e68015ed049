//===- Invocation.h - Classifying a Clang command line ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Determines what transver-cc must know about a command line before passing it
// to Clang. It uses Clang's own option table, so joined options, aliases and
// `@file` are parsed as Clang parses them.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CC_INVOCATION_H
#define TRANSVER_DRIVER_CC_INVOCATION_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <string>

namespace transver {

struct Invocation {
  /// If false, Clang only prints information (`--version`) or fails.
  bool HasInput = false;
  /// The code is for this machine and its C library.
  bool IsHosted = false;
  bool IsConfigureProbe = false; ///< An input is Autoconf's `conftest.c`.
  bool Links = false; ///< The linker produces a program or a library.
  /// The output uses the host's C library, so the runtime library can be linked
  /// in.
  bool TakesLibraries = false;
  bool IsShared = false,
       IsStatic = false; ///< `-shared`, and `-static` without it.
  /// The output is ELF, and neither static nor relocatable.
  bool MayBeDynamic = false;
  std::string Output; ///< The linker's output file.

  /// Parses the arguments \p Argv of the compiler \p Clang.
  Invocation(llvm::StringRef Clang, llvm::ArrayRef<const char *> Argv);
};

} // namespace transver

#endif
