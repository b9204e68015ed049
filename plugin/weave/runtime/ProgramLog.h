//===- ProgramLog.h - A memory log shared by all units ----------*- C++ -*-===//
//
// A separately compiled unit does not know how functions in other units change
// the state. In the native profile, all units therefore write to one memory log
// (weave/ghost/MemoryLog.h). A loop that calls into other units sees their
// writes there, and recursion through another unit is detected.
//
// Some code may be uninstrumented. Before a call that may leave the unit, the
// caller records the target as pending, and an instrumented callee clears it on
// entry. If the target is still pending at the next call, function entry or
// state comparison, uninstrumented code has run, and the saved state is
// discarded. A library that calls back is detected by the callback.
//
// The log stores bytes, because units do not share types.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_RUNTIME_PROGRAMLOG_H
#define TRANSVER_WEAVE_RUNTIME_PROGRAMLOG_H

#include "weave/unit/Names.h"
#include "clang/AST/ASTContext.h"
#include <string>

namespace transver {

/// Reserves the identifiers of the shared memory log in \p Fresh, because they
/// must be the same in all translation units.
void reserveProgramLogNames(Names &Fresh);

/// Returns the weak definitions of the log, which every unit contains.
///
/// \param Cells The capacity of the log.
/// \param ErrorIfFull Report a violation when the log overflows.
/// \param StartsAsyncCode The unit may start threads or install signal handlers in
/// ways that are not instrumented.
Code programLog(const clang::ASTContext &Context, unsigned Cells,
                bool ErrorIfFull, bool StartsAsyncCode);

} // namespace transver

#endif
