//===- Profile.h - Output profiles ------------------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A profile describes the tool that consumes the output: which C constructs its
// front end cannot handle, and how it spells the three verifier primitives
// (error, assumption and nondeterministic value). `svcomp` uses SV-COMP's
// undefined functions `reach_error`, `__VERIFIER_assume` and
// `__VERIFIER_nondet_T`. For other verifiers that output is parsed again and
// rewritten (plugin/passes/lower). `native` is woven differently from the
// start.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_PROFILE_H
#define TRANSVER_SHARED_PROFILE_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

/// The output profiles, in the order of the table in Profile.cpp.
enum class Profile {
  SvComp, ///< for verifiers: `if (!(…)) reach_error();`
  Native, ///< for execution: violations report their location
  CBMC,
  ESBMC,
  CPAchecker,
  Theta,
  KLEE,
  FramaC,
  Ultimate
};

/// Bit flags for the C constructs that can be eliminated from the output. The
/// option `avoid=` and the output profile select them.
enum Avoided : unsigned {
  AvoidLineMarkers = 1, ///< `# 12 "foo.c"`
  AvoidSequences = 2,   ///< several operations in one statement: `(t = f(), t)`
  AvoidHelpers = 4,     ///< generated helper functions
  AvoidStructCopies = 8,  ///< assignments of whole structs
  AvoidBool = 16,         ///< `_Bool`
  AvoidExtensions = 32,   ///< GNU and C11 keywords without run-time meaning
  AvoidExitHandlers = 64, ///< `atexit(f)`
  /// Expressions such as `g + f()`, in which a verifier may read g only after
  /// the call.
  AvoidLateReads = 128,
  AvoidLayouts = 256, ///< structs with a non-default layout
  AvoidCBMCBugs =
      512, ///< constructs that CBMC mistranslates (passes/lower/CBMCWorkarounds.cpp)
  AvoidConversions = 1024, ///< implicit conversions, as in `char *s = "abc";`
  AvoidThreads = 2048,  ///< threads are sequentialized (plugin/passes/threads)
  AvoidLiterals = 4096, ///< compound literals in nested blocks
  AvoidOffsets = 8192,  ///< `&((T *)0)->m`
  AvoidIrrelevantCode =
      1 << 24, ///< what no check depends on (plugin/passes/slice)
  AvoidBackwardJumps = 1 << 25,    ///< those that no loop needs
  AvoidEquivalentInputs = 1 << 26, ///< see InputDomain
  AvoidConstructors = 16384,       ///< functions that run before main
  /// Uses of `va_arg` past the last argument. They are rewritten so that they
  /// yield NoArgument when the program is executed.
  AvoidMissingArguments = 32768,
  AvoidParameters = 65536, ///< parameters whose address is taken
  /// With AvoidThreads: assumptions that a thread is not blocked.
  AvoidBlocking = 131072,
  AvoidC23 = 1 << 18 ///< Set for each unit that needs it.
};

/// The variable that points to the representative values of the next input
/// (passes/lower/InputDomains.cpp).
constexpr const char *InputDomain = "__transver_domain";

/// The value that `va_arg` yields past the last argument: an address that is
/// never mapped.
constexpr unsigned NoArgument = 0xfa49;

/// How a profile spells the verifier primitives. The strings use these
/// placeholders:
///
///   $O  the suffix of `__VERIFIER_nondet_`
///   $N  that suffix, changed if necessary so that `nondet_$N` is unused
///   $T  the type of the value
///   $V  a declaration of the variable `value`
///   $F  the head of the function definition, such as `int f(void)`
///   $C  the condition of an assumption
struct Primitives {
  /// Declarations for the top of the output; may be empty.
  const char *Declarations = "";
  /// The body of reach_error(), or null to leave it undefined.
  const char *Error = nullptr;
  /// A statement that ends the path. If set, an assumption in statement
  /// position becomes `if (!(c)) STOP`, and so does the body of
  /// __VERIFIER_assume.
  const char *Stop = nullptr;
  /// The body of `void __VERIFIER_assume(int c)`, if there is no Stop.
  const char *Assume = nullptr;
  /// The definitions of a nondeterministic function and of its Boolean variant,
  /// or null to leave them undefined.
  const char *Nondet = nullptr, *NondetBool = nullptr;
  /// The definition of `void __VERIFIER_nondet_memory(void *block, T size)`.
  const char *NondetMemory = nullptr;
  /// The verifier's built-in that tests whether a range of bytes lies in one
  /// live object, or null if it has none. Woven code calls it through
  /// ValidMemory.
  const char *Valid = nullptr;
  /// A line to print at the top of the output, depending on whether the output
  /// uses the built-in \c Valid (WithValid) or not (WithoutValid).
  const char *WithValid = nullptr, *WithoutValid = nullptr;
  /// True if the verifier predeclares `nondet_int`, `__VERIFIER_nondet_int`
  /// etc.
  bool DeclaresInputs = false;
  /// The prefix of built-ins that the output uses undeclared, or null.
  const char *Builtins = nullptr;
};

/// The function that woven code calls to query the verifier about a pointer.
constexpr const char *ValidMemory = "__transver_valid_memory";

/// Markers for thread sequentialization, in which the code that an automaton
/// runs at one operation is an atomic step. That code starts with one of these
/// strings cast to void, meaning that it writes automaton state shared between
/// threads, only reads it, or is not a separate step.
constexpr const char *StepWrites = "transver changes",
                     *StepReads = "transver looks",
                     *StepInvisible = "transver notes";

/// The function that woven code calls in a sequentialized program to test that
/// no other thread is active.
constexpr const char *IsAlone = "__transver_is_alone";

struct OutputProfile {
  const char *Name;
  const char *Reader; ///< a description of the consuming tool
  unsigned Avoids;    ///< The constructs to eliminate, as bits of Avoided.
  /// How the tool spells the verifier primitives. Empty for `svcomp` and
  /// `native`.
  Primitives Syntax;
};

const OutputProfile &getProfileInfo(Profile P);

/// The names of all profiles, in the order of the enumeration.
std::vector<llvm::StringRef> profileNames();

/// A value of `avoid=` and its bit.
struct AvoidableConstruct {
  const char *Keyword;
  unsigned Bit;
};
llvm::ArrayRef<AvoidableConstruct> avoidableConstructs();

/// Returns true if the woven program must be rewritten by plugin/passes/lower.
bool needsLowering(Profile P, unsigned Avoids);

} // namespace transver

#endif
