//===- ModelLimits.h - Limits of the library models -------------*- C++ -*-===//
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

/// An assumption about the environment under which a library model is valid.
/// Proofs that use the model list it.
struct ModelAssumption {
  /// A model makes the assumption by declaring or using this enumerator.
  llvm::StringLiteral Enumerator;
  llvm::StringLiteral Name; ///< Identifies the assumption in the report.
  /// The wording of the assumption in a verdict. `{}` stands for the maximum
  /// input size.
  llvm::StringLiteral Description;
  /// True if the shape analysis replaces the model by a function contract that
  /// does not need the assumption.
  bool HasContract;
};

constexpr ModelAssumption ModelAssumptions[] = {
    {"__model_input_size", "input-size", "for inputs of up to {}", false},
    {"__model_one_locale", "c-locale", "for locales that behave like \"C\"",
     false},
    {"__model_files_stay", "stable-files",
     "for files that can be reread and whose size no other process changes",
     true},
    {"__model_short_entries", "short-user-entries",
     "for user and group database entries with short strings", false},
    {"__model_most_seconds", "bounded-cpu-time",
     "for up to 34 years of processor time", true},
    {"__model_peers_respond", "responsive-peers",
     "for network peers that eventually respond", false},
    {"__model_ignores_no_signal", "default-signals",
     "for a program that is started with no signal ignored or blocked", false},
    // The plugin makes these without an enumerator (output/ProgramFacts.cpp).
    {"", "plain-rounding",
     "for floating-point operations that are each rounded to their type",
     false},
    {"", "no-builtins",
     "for a build that calls the program's own library functions "
     "(-fno-builtin)",
     false},
    {"", "opaque-pointers",
     "for executions that read no pointer in a union as a number", false}};

} // namespace transver

#endif
