//===- Profile.h - For whom the text is written -----------------*- C++ -*-===//
//
// A profile is a row of a table: a program that reads the text, what of C its
// front end cannot take, and how one says to it that the error is reached, that
// a path ends, and that a value is unknown. `svcomp` is SV-COMP's own way:
// `reach_error`, `__VERIFIER_assume` and `__VERIFIER_nondet_T` have no body.
// For the other verifiers the woven text is parsed once more and written
// otherwise (plugin/lower); `native` is woven in another way to begin with.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_PROFILE_H
#define TRANSVER_SHARED_PROFILE_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

/// How the woven code is written. The order is that of the table.
enum class Profile {
  SvComp, ///< for verifiers: `if (!(…)) reach_error();`
  Native, ///< for execution: the place of a violation goes with it
  CBMC,
  ESBMC,
  CPAchecker,
  Theta,
  KLEE,
  FramaC,
  Ultimate
};

/// What a front end cannot take, as bits; `avoid=` names them.
enum Avoided : unsigned {
  AvoidLineMarkers = 1, ///< `# 12 "foo.c"`
  AvoidSequences = 2,   ///< several operations in one statement: `(t = f(), t)`
  AvoidHelpers = 4,     ///< functions of the weave
  AvoidStructCopies = 8,  ///< assignments of whole structures
  AvoidBool = 16,         ///< `_Bool`
  AvoidExtensions = 32,   ///< GNU's and C11's words that say nothing
  AvoidExitHandlers = 64, ///< `atexit(f)`: what is called when the program ends
  AvoidLateReads = 128,   ///< `g + f()`, where g is read behind the call
  AvoidLayouts = 256,     ///< structures whose members do not lie as usual
  AvoidCBMCBugs =
      512, ///< what CBMC takes for something else (lower/CBMCWorkarounds.cpp)
  AvoidConversions = 1024, ///< `char *s = "abc";`: of the type of what begins
  AvoidThreads = 2048,     ///< they take turns in one (threads/Turns.cpp)
  AvoidLiterals = 4096,    ///< compound literals that end before their function
  AvoidOffsets = 8192,     ///< `&((T *)0)->m`
  AvoidConstructors = 16384, ///< functions that run before main
  /// `va_arg` behind the last argument, in a text that is run: it reads NoArgument.
  AvoidMissingArguments = 32768,
  AvoidParameters = 65536 ///< that pointers lead to
};

/// An address at which no program has memory.
constexpr unsigned NoArgument = 0xfa49;

/// How the three primitives are written. In these texts $O is the name behind
/// `__VERIFIER_nondet_`, $N the same so that `nondet_$N` is free, $T the type
/// of its values, $V a declaration of `value`, $F the beginning of a
/// definition: `int f(void)`, and $C the condition of an assumption.
struct Primitives {
  /// What all of them need, for the top of the output; may be empty.
  const char *Declarations;
  /// The statement that makes reach_error() fail; null: it stays without a
  /// body.
  const char *Error;
  /// Ends the path. Where the condition of an assumption is a statement of its
  /// own it becomes `if (!(c)) STOP`, and the function has such a body.
  const char *Stop;
  /// The body of `void __VERIFIER_assume(int c)`, if there is no Stop.
  const char *Assume;
  /// The definition of an input, and of one that is a truth value. Null: it
  /// stays without a body.
  const char *Nondet, *NondetBool;
  /// The definition of `void __VERIFIER_nondet_memory(void *block, T size)`.
  const char *NondetMemory;
  /// The function that says whether as many bytes at a place are in one object
  /// that is alive, for a verifier that knows that of every pointer; null: it does
  /// not. Woven code asks by ValidMemory then.
  const char *Valid = nullptr;
  /// A line for the top of the output that asks so, and for that of all others.
  const char *WithValid = nullptr, *WithoutValid = nullptr;
  /// It declares `nondet_int`, `__VERIFIER_nondet_int` and their like itself.
  bool DeclaresInputs = false;
  /// How the names begin that the text uses without declaring them; null: none.
  const char *Builtins = nullptr;
};

/// The function that woven code asks, where the verifier can answer.
constexpr const char *ValidMemory = "__transver_valid_memory";

/// Where threads are to take turns, each reaction of an automaton is one step. It begins
/// with one of these texts, cast to void: it changes what other threads' reactions see,
/// it only looks, or it is no step of its own.
constexpr const char *StepWrites = "transver changes",
                     *StepReads = "transver looks",
                     *StepInvisible = "transver notes";

/// What woven code asks there whether no other thread has anything.
constexpr const char *IsAlone = "__transver_is_alone";

struct OutputProfile {
  const char *Name;
  const char *Reader; ///< the program that reads it, for a person
  unsigned Avoids;    ///< Avoided, joined
  Primitives Syntax;    ///< nothing at all for `svcomp` and `native`
};

const OutputProfile &getProfileInfo(Profile P);

/// The names of all profiles, in the order of the enumeration.
std::vector<llvm::StringRef> profileNames();

/// The words of `avoid=`, and their bits.
struct AvoidOption {
  const char *Word;
  unsigned Bit;
};
llvm::ArrayRef<AvoidOption> avoidOptions();

/// Whether the woven text has to be written otherwise.
bool needsLowering(Profile P, unsigned Avoids);

} // namespace transver

#endif
