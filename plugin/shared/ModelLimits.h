//===- ModelLimits.h - Limits and assumptions of proofs ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A model that cannot represent every behavior of a library function has a
// limit (BEYOND in utils/models/models.h). An execution that exceeds it calls
// an undefined function whose name gives the reason. The call works like an
// unwinding assertion: a proof is valid only if the call is unreachable.
//
// This file also lists everything that a proof may assume, in any mode. An assumption
// about the machine is printed with the proof. One about the program is a condition:
// the result is "holds if" until the user accepts it. Only the conditions that name a
// variable or function are worded where they arise.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_MODELLIMITS_H
#define TRANSVER_SHARED_MODELLIMITS_H

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringRef.h"
#include <algorithm>
#include <string>

namespace transver {

/// The name prefix of the undefined functions that a library model calls when
/// it exceeds one of its limits.
constexpr llvm::StringLiteral ModelLimitPrefix = "__model_beyond_";

/// A marker function that takes a pointer and means that the whole object it
/// points into may be modified. An engine that tracks objects havocs that
/// object instead of giving up.
constexpr llvm::StringLiteral HavocObjectLimit =
    "__model_beyond_what_an_unknown_function_writes_around_its_argument";

/// The name suffix of the limit functions that matter only to engines that
/// execute the library model on concrete values. An engine that treats the
/// model's memory as unknown already covers all behaviors.
constexpr llvm::StringLiteral UnwindingSuffix = "__unwinding";

inline bool isUnwindingLimit(llvm::StringRef Name) {
  return Name.consume_back(UnwindingSuffix);
}

/// Describes the first limit named in Text, as a reason why there is no proof.
/// Returns an empty string if Text names none.
inline std::string describeModelLimit(llvm::StringRef Text) {
  std::string Feature =
      Text.split(ModelLimitPrefix)
          .second
          .take_while([](char C) { return llvm::isAlnum(C) || C == '_'; })
          .split(UnwindingSuffix)
          .first.str();
  std::replace(Feature.begin(), Feature.end(), '_', ' ');
  return Feature.empty() ? "" : "the library models do not support " + Feature;
}

/// Something that a proof may rest on. Each proof lists those that it has used.
struct ModelAssumption {
  /// A model or a harness makes the assumption by declaring this enumerator. If
  /// it is empty, output/ProgramFacts.cpp finds the assumption.
  llvm::StringLiteral Enumerator;
  llvm::StringLiteral Name; ///< Identifies the assumption in the report.
  /// The wording of the assumption in a verdict. `{}` stands for the maximum
  /// input size.
  llvm::StringLiteral Description;
  enum SubjectKind { Machine, Program } About = Machine;
  enum ProverKind {
    AllProvers,
    Engines,      ///< The static analyses do not need it.
    AllButShapes, ///< The shape analysis has a contract that does not need it.
    EnginesButShapes
  } NeededBy = AllProvers;
};

/// The precondition under which no two arguments of one type alias.
constexpr char NoAliasCondition[] = "no two pointers to the same object";

/// The assumptions that a harness makes (passes/entry/Entry.h).
constexpr ModelAssumption BoundedArguments = {"__model_bounded_arguments",
                                              "bounded-arguments",
                                              "for arrays of up to 1 GiB"};
constexpr ModelAssumption DefaultRounding = {"__model_default_rounding",
                                             "default-rounding",
                                             "for the default rounding mode"};
constexpr ModelAssumption DisjointArguments = {
    "__model_disjoint_arguments", "disjoint-arguments",
    "no pointer that it is given points into another object that it uses",
    ModelAssumption::Program};
constexpr ModelAssumption LiveGlobals = {
    "__model_live_globals", "live-globals",
    "no global pointer that it uses has been freed", ModelAssumption::Program};
constexpr ModelAssumption SharedBlocks = {
    "__model_shared_blocks", "shared-blocks",
    "no pointer that it overwrites or frees is the last one to a block",
    ModelAssumption::Program};

constexpr ModelAssumption ModelAssumptions[] = {
    {"__model_input_size", "input-size", "for inputs of up to {}"},
    {"__model_one_locale", "c-locale", "for locales that behave like \"C\""},
    {"__model_files_stay", "stable-files",
     "for files that can be reread and whose size no other process changes",
     ModelAssumption::Machine, ModelAssumption::AllButShapes},
    {"__model_short_entries", "short-user-entries",
     "for user and group database entries with short strings"},
    {"__model_most_seconds", "bounded-cpu-time",
     "for up to 34 years of processor time", ModelAssumption::Machine,
     ModelAssumption::AllButShapes},
    {"__model_plain_zones", "plain-zones",
     "for time zones that TZ can state, without leap seconds"},
    {"__model_peers_respond", "responsive-peers",
     "for network peers that eventually respond"},
    {"__model_ignores_no_signal", "default-signals",
     "for a program that is started with no signal ignored or blocked"},
    BoundedArguments,
    DefaultRounding,
    DisjointArguments,
    LiveGlobals,
    SharedBlocks,
    {"", "plain-rounding",
     "for floating-point operations that are each rounded to their type"},
    {"", "no-builtins",
     "for a build that calls the program's own library functions "
     "(-fno-builtin)"},
    {"", "opaque-pointers", "no pointer in a union is read as a number",
     ModelAssumption::Program, ModelAssumption::EnginesButShapes},
    {"", "weak-definitions", "the linker replaces no weak definition",
     ModelAssumption::Program},
    {"", "indirect-threads",
     "threads can be created through a function pointer",
     ModelAssumption::Program, ModelAssumption::Engines},
    {"", "weak-atomics", "atomic operations are sequentially consistent",
     ModelAssumption::Program, ModelAssumption::Engines}};

/// The assumptions that follow from the options, the target or the prover.
namespace assumed {
constexpr char Allocations[] = "for executions in which allocations succeed";
constexpr char ThreadCreation[] =
    "for executions in which thread creation succeeds";
constexpr char NoViolationOf[] =
    "for executions without an earlier violation of ";
constexpr char BareMetal[] =
    "assuming that volatile accesses to numeric addresses are valid accesses "
    "to devices, and that devices and interrupt handlers change only volatile "
    "objects";
constexpr char BuiltByClang[] = "for a build with Clang";
constexpr char CompleteAnswer[] =
    "assuming that the engine's answer covers all executions";
constexpr char WrapAround[] =
    "assumed: a signed overflow, if there is one, wraps around";

/// What every proof of a single function, and of a loop, assumes.
constexpr char ByFunctions[] =
    "proofs assume one thread, and that non-null pointers point to live, "
    "initialized objects that overlap only if their types match";
constexpr char ByLoops[] =
    "proofs assume that the C library returns, and no undefined behavior other "
    "than overflow of a loop's variables";

/// What a single loop may assume. These are clauses that can follow "if".
constexpr char FiniteInput[] = "the input is finite";
constexpr char FiniteStream[] =
    "the compression library is given a finite stream";
constexpr char SystemCallsProgress[] =
    "system calls eventually make progress or fail";
constexpr char SmallArrays[] = "no array or string has more than 2^30 elements";
constexpr char Terminated[] = "{0} that `{1}` reads is terminated";
constexpr char LocalCallers[] = "{0}() is called only as in its file";
} // namespace assumed

/// Likewise, the conditions.
namespace condition {
constexpr char Allocations[] = "allocations succeed";
constexpr char ThreadCreation[] = "threads can be created";
constexpr char Assembly[] =
    "assembly code changes only its operands and memory whose address is taken";
} // namespace condition

} // namespace transver

#endif
