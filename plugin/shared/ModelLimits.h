//===- ModelLimits.h - Where the world's bodies do not follow a run -*- C++ -*-===//
//
// A body of a library function that cannot say all that the function may do has a
// bound (BEYOND in utils/models/models.h): a run that goes further calls a function
// that nobody defines, and whose name says why. That is like a loop that is not
// unwound far enough: who cannot exclude the call has proved nothing.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_MODELLIMITS_H
#define TRANSVER_SHARED_MODELLIMITS_H

#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringRef.h"
#include <algorithm>
#include <string>

namespace transver {

/// What the names of these functions begin with.
constexpr llvm::StringLiteral ModelLimitPrefix = "__world_beyond_";

/// The one that takes a pointer: all of the object that it leads into may be changed here.
/// Who knows objects does that instead.
constexpr llvm::StringLiteral HavocObjectLimit =
    "__world_beyond_what_an_unknown_function_writes_around_its_argument";

/// What they end with if the bound is only for those who follow the body value by value.
/// Who knows nothing of what its memory holds has all runs in it.
constexpr llvm::StringLiteral UnwindingSuffix = "__unwinding";

inline bool isUnwindingLimit(llvm::StringRef Name) {
  return Name.consume_back(UnwindingSuffix);
}

/// Why there is no proof, by the first of these names in Text; empty if it has none.
inline std::string describeModelLimit(llvm::StringRef Text) {
  std::string What =
      Text.split(ModelLimitPrefix)
          .second
          .take_while([](char C) { return llvm::isAlnum(C) || C == '_'; })
          .split(UnwindingSuffix)
          .first.str();
  std::replace(What.begin(), What.end(), '_', ' ');
  return What.empty() ? "" : "the library's bodies do not follow " + What;
}

/// An assumption about the environment under which a library model is valid.
/// Proofs that use the model list it.
struct ModelAssumption {
  /// A model makes the assumption by declaring or using this enumerator.
  llvm::StringLiteral Enumerator;
  llvm::StringLiteral Name; ///< Identifies the assumption in the report.
  /// The text in a verdict. `{}` stands for the maximum input size.
  llvm::StringLiteral Description;
  /// Whether shape analysis uses contracts that do not need the assumption.
  bool HasContract;
};

constexpr ModelAssumption ModelAssumptions[] = {
    {"__world_input_size", "input-size", "for inputs of up to {}", false},
    {"__world_one_locale", "c-locale", "for a user's locale that is like \"C\"",
     false},
    {"__world_files_stay", "stable-files",
     "for files that can be read again, and that others leave as long", true},
    {"__world_short_entries", "short-user-entries",
     "for entries of users and groups whose texts are short", false},
    {"__world_most_seconds", "bounded-cpu-time",
     "for up to 34 years of processor time", true},
    {"__world_ignores_no_signal", "default-signals",
     "for a program that is started with no signal ignored or blocked", false}};

} // namespace transver

#endif
