//===- ModelLimits.h - Limits and assumptions of proofs ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A model that cannot represent every behavior of a library function has a
// limit (BEYOND in utils/models/models.h). An execution that exceeds it calls
// an undefined function whose name gives the reason. The call works like an
// unwinding assertion: a proof is valid only if the call is unreachable.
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
  enum SubjectKind {
    Machine,
    /// Likewise, but the shape analysis has a contract that does not need it.
    MachineOrContract,
    /// A proof may not assume it, so the result is "holds if Description".
    Program,
    /// Likewise, but the static analyses do not need it.
    ProgramInEngines
  } About = Machine;
};

/// The precondition under which no two arguments of one type alias.
constexpr char NoAliasCondition[] = "no two pointers to the same object";

/// The assumptions that a harness makes (passes/entry/Entry.h).
constexpr ModelAssumption BoundedArguments = {"__model_bounded_arguments",
                                              "bounded-arguments",
                                              "for arrays of up to 1 GiB"};
constexpr ModelAssumption DisjointArguments = {
    "__model_disjoint_arguments", "disjoint-arguments",
    "no pointer that it is given points into another object that it uses",
    ModelAssumption::Program};
constexpr ModelAssumption SharedBlocks = {
    "__model_shared_blocks", "shared-blocks",
    "no pointer that it overwrites or frees is the last one to a block",
    ModelAssumption::Program};

constexpr ModelAssumption ModelAssumptions[] = {
    {"__model_input_size", "input-size", "for inputs of up to {}"},
    {"__model_one_locale", "c-locale", "for locales that behave like \"C\""},
    {"__model_files_stay", "stable-files",
     "for files that can be reread and whose size no other process changes",
     ModelAssumption::MachineOrContract},
    {"__model_short_entries", "short-user-entries",
     "for user and group database entries with short strings"},
    {"__model_most_seconds", "bounded-cpu-time",
     "for up to 34 years of processor time",
     ModelAssumption::MachineOrContract},
    {"__model_peers_respond", "responsive-peers",
     "for network peers that eventually respond"},
    {"__model_ignores_no_signal", "default-signals",
     "for a program that is started with no signal ignored or blocked"},
    BoundedArguments,
    DisjointArguments,
    SharedBlocks,
    {"", "plain-rounding",
     "for floating-point operations that are each rounded to their type"},
    {"", "no-builtins",
     "for a build that calls the program's own library functions "
     "(-fno-builtin)"},
    {"", "opaque-pointers",
     "for executions that read no pointer in a union as a number"},
    {"", "weak-definitions", "the linker replaces no weak definition",
     ModelAssumption::Program},
    {"", "indirect-threads",
     "threads can be created through a function pointer",
     ModelAssumption::ProgramInEngines},
    {"", "weak-atomics", "atomic operations are sequentially consistent",
     ModelAssumption::ProgramInEngines}};

} // namespace transver

#endif
