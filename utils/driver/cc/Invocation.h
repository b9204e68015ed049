//===- Invocation.h - What clang will do ------------------------*- C++ -*-===//
//
// The few things that transver-cc has to know of a command line before clang
// gets it. They are asked of Clang's own table of options, so `-o`, `-cfoo`,
// `@file` and all abbreviations are what they are to clang.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_CC_INVOCATION_H
#define TRANSVER_DRIVER_CC_INVOCATION_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <string>

namespace transver {

struct Invocation {
  bool HasInput =
      false;          ///< else clang prints something (`--version`), or fails
  bool Links = false; ///< the linker runs, and makes a program or a library
  /// What it makes runs on this machine's C library, as the run-time library does.
  bool TakesLibraries = false;
  /// That is a program, and no sanitizer brings its own malloc().
  bool TakesAllocator = false;
  bool MayBeDynamic = false;   ///< it is ELF, and not a part for another link
  std::string Output;          ///< what the linker makes

  /// Reads Words, what follows on a command line behind the compiler Clang.
  Invocation(llvm::StringRef Clang, llvm::ArrayRef<const char *> Words);
};

} // namespace transver

#endif
