//===- Native.h - Compiler flags for native execution -----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A compiler may assume that undefined behavior does not occur. After a branch
// on an uninitialized variable, for example, control may fall through into the
// next function, which may call reach_error(). Programs that are executed to
// obtain a verdict are therefore compiled so that undefined operations behave
// as on the machine, and so that control traps instead of leaving a function.
//
// A program for Linux on another processor runs under qemu-user if possible.
// Other cross-compiled programs are preprocessed with the target's headers, and
// compiled for the host with the target's data model.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_ADAPTERS_NATIVE_H
#define TRANSVER_DRIVER_ADAPTERS_NATIVE_H

#include "driver/adapters/Engine.h"
#include "driver/adapters/Session.h"
#include <string>
#include <vector>

namespace transver {

/// Returns the Clang flags for executing a program whose undefined behavior the
/// compiler must not exploit. They must come after the user's flags, to
/// override those.
llvm::ArrayRef<std::string> nativeFlags();

/// Returns the flags that make a harness ABI-compatible with the program of \p
/// T.
std::vector<std::string> harnessFlags(const Task &T);

/// Returns the user's flags, adapted to the machine that runs the program.
std::vector<std::string> programFlags(const Task &T);

/// Returns the flags that follow the object files in a link command.
std::vector<std::string> libraryFlags(const Task &T);

/// Returns the path of the emulator for the program of \p T, or an empty string
/// if it runs on the host.
std::string findEmulator(const Task &T);

/// Returns why the host cannot stand in for the target of \p T, or an empty
/// string.
std::string findTargetDependence(const Task &T);

/// Returns the optimization level for a tester. Optimizing a large program would
/// take longer than testing it.
const char *optimizationFlag(const Task &T);

/// Returns the flags that speed up the link \p Command. gold links the large
/// runtime of a sanitizer in half the time.
std::vector<std::string> fastLinkerFlags(const Task &T,
                                         llvm::ArrayRef<std::string> Command);

/// Returns the compiler flags that confine a program in a harness to one
/// process (runtime/common/single-process.h).
std::vector<std::string> singleProcessFlags();
/// Returns the flags that prevent the reuse of freed memory
/// (runtime/common/no-reuse.h).
std::vector<std::string> noReuseFlags();

/// Returns why two executions of the program, compiled to the file \p Object,
/// may differ although they get the same nondeterministic values, or an empty
/// string if no reason is found. \p HasInput means that both executions also
/// get the same external input, such as arguments and files.
std::string findNondeterminism(const Task &T, const std::string &Object,
                               bool HasInput = false);

/// Returns a function or variable that the object file \p Object uses and that
/// may differ between C libraries, or an empty string.
std::string findUnportableExternal(const std::string &Object);

/// Returns the flags for compiling a program that will be linked with the
/// fuzzing harness, runtime/fuzz/program/fuzz.c.
std::vector<std::string> fuzzedProgramFlags();

enum class FuzzSanitizer { None, Address, Memory };

/// How the program for a fuzzing harness was compiled.
struct HarnessOptions {
  FuzzSanitizer Sanitizer = FuzzSanitizer::None;
  bool IsForAFL = false;
  bool ChecksUndefined = false; ///< With UndefinedBehaviorSanitizer.
  bool SeeksHangs = false;
};

/// Compiles the fuzzing harness, runtime/fuzz/program/fuzz.c, to the session
/// file harness.o. The program must already be compiled to program.o, because
/// the harness's configuration depends on it. On error, sets \p Failure and
/// returns false.
bool compileHarness(Session &S, llvm::StringRef Compiler,
                    const HarnessOptions &How, Answer &Failure);
/// Returns the linker's arguments for harness.o and all that it needs. They
/// must follow the program's objects.
std::vector<std::string> harnessLinkerInputs(Session &S,
                                             const HarnessOptions &How);

} // namespace transver

#endif
