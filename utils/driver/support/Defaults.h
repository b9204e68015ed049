//===- Defaults.h - Properties checked by default ---------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_SUPPORT_DEFAULTS_H
#define TRANSVER_DRIVER_SUPPORT_DEFAULTS_H

#include "llvm/ADT/StringRef.h"
#include <string>
#include <vector>

namespace transver {

/// A property whose file has a DEFAULT declaration.
struct DefaultProperty {
  std::string Name;
  unsigned Rank = 0;
  std::string Finds; ///< A description of its violations, for users.
  /// The verification cost, from 0 to MaxCost. Properties of cost 0 are
  /// stateless, so checking many of them costs about as much as checking one.
  unsigned Cost = 0;
  /// Execution continues normally after a violation, which therefore must not
  /// hide later ones.
  bool Recovers = false;
  bool IsOnlyForThreads = false;
  std::vector<std::string> Faults; ///< The words of its `NATIVE "clang ..."`.
};

constexpr unsigned MaxCost = 2;

/// Returns the default properties, sorted by rank. \p ForFunction omits those
/// that are checked only for whole programs.
std::vector<DefaultProperty> defaultProperties(bool ForFunction = false);

/// Returns DefaultProperty::Finds, or \p Name itself for any other property.
llvm::StringRef labelOfProperty(llvm::StringRef Name);

/// Describes what the proof of a single function assumes and leaves unchecked.
/// \p ForDefaults is true if the default properties were checked.
std::string describeFunctionProofs(bool ForDefaults);

} // namespace transver

#endif
