//===- Formats.h - What a format of printf() does ---------------*- C++ -*-===//

#ifndef TRANSVER_SUPPORT_FORMATS_H
#define TRANSVER_SUPPORT_FORMATS_H

#include "llvm/ADT/StringRef.h"

namespace transver {

/// Whether a format has a `%n`, which writes.
inline bool countsOutput(llvm::StringRef Format) {
  for (size_t At = 0; (At = Format.find('%', At)) != llvm::StringRef::npos;
       ++At) {
    At = Format.find_first_not_of("-+ #0123456789.*$hlLqjzt'", At + 1);
    if (At == llvm::StringRef::npos)
      return false;
    if (Format[At] == 'n')
      return true;
  }
  return false;
}

} // namespace transver

#endif
