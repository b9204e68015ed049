//===- KnownCalls.h - What loops need to know about library calls --*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_ENGINES_LOOPS_ANALYSIS_KNOWNCALLS_H
#define TRANSVER_ENGINES_LOOPS_ANALYSIS_KNOWNCALLS_H

#include "engines/loops/analysis/Effects.h"

namespace transver::loops {

/// The part of a library function's contract that matters for termination.
struct LibraryModel {
  enum ResultKind {
    Anything,
    Character, ///< EOF or an unsigned char.
    Length,    ///< The length of some string.
    Span, ///< The Length of the prefix of the first argument with characters from the Argument.
    ComplementSpan, ///< Likewise with other characters. Argument 0 stands for none.
    Status,         ///< Zero only if it has processed a part of a stream.
    Pure,           ///< A function of the Argument.
    BitCount,       ///< At most the number of its bits.
    Occurrence,     ///< A Position that holds the second argument.
    Count,          ///< At most the Argument, or negative if it can fail.
    Written,        ///< A Count that is not 0 forever, unless the Argument is.
    Class,          ///< Zero if the Argument is 0 or EOF.
    Option,         ///< Any number, with -1 for the end.
    Position,       ///< Null, or a pointer into the Argument.
    Identity,       ///< The Argument.
    Errno           ///< The address of errno.
  } Result = Anything;
  unsigned Argument = 0;
  /// A call that consumes input has done so if it returns a Character or Option other than
  /// EOF, a pointer other than null, or a positive number.
  InputUse Input = InputUse::None;
  bool WritesNothing = false; ///< Apart from errno and the library's own state.
  bool WaitsForever = false;  ///< It is commonly used to do so.
  bool IsAllocatorHook = false; ///< It is a pointer with a name like free().
  const llvm::Value *Stream =
      nullptr; ///< The handle that it consumes from, if known.
};

/// Returns the model for \p Call, if it calls an undefined function or a pointer.
/// A pointer counts as reading input if it is named and called like read().
LibraryModel modelOf(const llvm::CallBase &Call, const Program &P);

/// Returns the pointers through which \p I certainly accesses at least one byte.
llvm::SmallVector<const llvm::Value *, 2> accessesOf(const llvm::Instruction &I,
                                                     const Program &P);

/// Returns true if \p Pointer is the address of errno.
bool isErrno(const llvm::Value &Pointer, const Program &P);

} // namespace transver::loops

#endif
