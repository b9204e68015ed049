//===- Fixed.h - C that comes along, from files of C ------------*- C++ -*-===//
//
// Helpers, logs and run-time parts are written as C, in files that compile by
// themselves (test/code/fixed.test) and are embedded by the build:
//
//   /* What this is about. */
//   #define WORD unsigned long    /* a hole, and what the test takes for it */
//
//   /*- remove: what it does. */
//   static void SET_remove(WORD at) {
//     if (SET_at == at) SET_at = 0;
//   }
//
// A comment that begins a line with `/*-` begins a part, and names it. What
// stands before the first is not handed out, nor are comments that have their
// lines for themselves. A hole is a word of capitals, at the beginning of a name.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_CODE_FIXED_H
#define TRANSVER_CODE_FIXED_H

#include "code/Code.h"

namespace transver::c {

/// What stands for a hole. If that is nothing, a blank behind the hole goes, too.
using Word = std::pair<llvm::StringRef, Code>;

/// One such file:
///
///   constexpr c::Fixed Log{
///   #include "transver/log.inc"
///   };
struct Fixed {
  const char *Text;

  bool has(llvm::StringRef Part) const;
  /// Part, which must be there, on the lines that it has in the file.
  Code part(llvm::StringRef Part, llvm::ArrayRef<Word> Words = {}) const;
  /// The same with each definition on one line, to stand between those of the
  /// program: an indented line, or a `}`, continues the one before it.
  Codes lines(llvm::StringRef Part, llvm::ArrayRef<Word> Words = {}) const;
  /// The body of the one function in Part, with its braces, on one line.
  Code body(llvm::StringRef Part, llvm::ArrayRef<Word> Words = {}) const;
};

} // namespace transver::c

#endif
