//===- Fixed.h - Embedded fragments of C ------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Helper functions and runtime code are written in .c files that compile on
// their own (test/code/fixed.test) and are embedded by the build:
//
//   /* Description of the file. */
//   #define WORD unsigned long    /* a placeholder and its test value */
//
//   /*- remove: description of the part. */
//   static void SET_remove(WORD at) {
//     if (SET_at == at) SET_at = 0;
//   }
//
// A comment that starts a line with `/*-` begins a named part. Text before the
// first part and whole-line comments are not emitted. A placeholder is an
// upper-case word that forms an identifier or its prefix up to the first `_`.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_CODE_FIXED_H
#define TRANSVER_SHARED_CODE_FIXED_H

#include "shared/code/Code.h"

namespace transver::c {

/// A placeholder and its replacement. An empty replacement also removes one
/// space after the placeholder.
using Substitution = std::pair<llvm::StringRef, Code>;

/// A C file that the build embeds in the plugin, and from which named parts can
/// be extracted. It is declared as follows:
///
///   constexpr c::Fixed Log{
///   #include "transver/log.inc"
///   };
struct Fixed {
  const char *Text;

  bool has(llvm::StringRef Part) const;
  /// Returns Part, which must exist, with its original line breaks.
  Code part(llvm::StringRef Part,
            llvm::ArrayRef<Substitution> Substitutions = {}) const;
  /// Returns Part with each definition on one line, for insertion between the
  /// program's definitions. An indented line or a `}` continues the previous
  /// line.
  Codes lines(llvm::StringRef Part,
              llvm::ArrayRef<Substitution> Substitutions = {}) const;
  /// Returns the braced body of the only function in Part, on one line.
  Code body(llvm::StringRef Part,
            llvm::ArrayRef<Substitution> Substitutions = {}) const;
};

} // namespace transver::c

#endif
