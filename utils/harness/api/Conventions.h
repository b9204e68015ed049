//===- Conventions.h - What a function expects of its arguments -*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Guesses the role of each parameter from its type, its name and its uses.
// These roles are the only preconditions that a harness keeps, besides stated
// ones. Where the evidence is weak, the guess is the one that cannot cause a
// false alarm, such as a padded buffer.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_API_CONVENTIONS_H
#define TRANSVER_HARNESS_API_CONVENTIONS_H

#include "harness/api/PublicInterface.h"
#include <optional>

namespace transver::api {

enum class Role {
  Unsupported,
  Object,      ///< A live object.
  NewObject,   ///< Memory in which the function constructs an object.
  ObjectOut,   ///< Receives a pointer to an object.
  ObjectInOut, ///< Points to a pointer to an object, which may be replaced.
  Input,       ///< An array of arbitrary data.
  Cursor,      ///< Points to a pointer to an Input.
  Output,      ///< An array for the function to fill.
  Empty,       ///< An array whose elements the harness cannot make.
  Scratch,     ///< Zeroed memory for a result.
  String,
  Strings, ///< An array of strings, or a cursor into one.
  Element, ///< An opaque value that the library only passes around.
  Stream,
  Path,
  Descriptor,
  Callback,
  Extent, ///< The length or the end of another parameter.
  Number,
  Constant
};

struct Convention {
  const Variable *Var;
  Role R = Role::Unsupported;
  /// The names of TV_ flags (runtime/fuzz/harness/harness-api.h).
  std::vector<llvm::StringRef> Flags = {};
  /// The index of the parameter with the role Extent.
  std::optional<size_t> Extent = {};
  /// The value of a Constant, the bounds `LEAST, MOST` of a Number, the
  /// function through which a Descriptor is passed, or a special Callback.
  std::string Text = {};
  /// If not empty, a Constant is any of these.
  std::vector<std::string> Choices = {};

  bool has(llvm::StringRef Flag) const {
    return llvm::is_contained(Flags, Flag);
  }
  void set(llvm::StringRef Flag, bool Value = true);
};

struct CallConvention {
  std::vector<Convention> Parameters;
  std::vector<std::string> Guards; ///< Conditions on the parameters.
  std::string Success;             ///< See Function::Success.
  bool IsResultBorrowed = false;
  std::string SkipReason; ///< If not empty, why the function cannot be called.
};

/// Guesses how to call \p F. The result points into \p F.
CallConvention guessConvention(const Function &F, const PublicInterface &API);

/// Returns true if \p V looks like a size, a count or a capacity.
bool isSize(const Variable &V);

} // namespace transver::api

#endif
