//===- Added.h - The fixed C of what is added to a program ------*- C++ -*-===//

#ifndef TRANSVER_LINK_ADDED_H
#define TRANSVER_LINK_ADDED_H

#include "code/Fixed.h"
#include "support/ModelSource.h"

namespace transver {

/// The lines of Part of added.c, each with its end.
inline Code added(llvm::StringRef Part, llvm::ArrayRef<c::Word> Words = {}) {
  static constexpr c::Fixed Text{
#include "transver/added.inc"
  };
  return c::statements("$0\n", c::list(Text.lines(Part, Words), "\n"));
}

} // namespace transver

#endif
