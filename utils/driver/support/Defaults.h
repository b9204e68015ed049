//===- Defaults.h - What is looked for by default ---------------*- C++ -*-===//

#ifndef TRANSVER_DRIVER_SUPPORT_DEFAULTS_H
#define TRANSVER_DRIVER_SUPPORT_DEFAULTS_H

#include <string>
#include <vector>

namespace transver {

/// A property with a DEFAULT in its file.
struct DefaultProperty {
  std::string Name;
  unsigned Rank = 0;
  std::string Finds; ///< what it looks for, in a user's words
  /// What it asks of an engine, from 0 (it looks at one operation at a time, so
  /// that any number of such properties cost about as much as one) to MaxCost.
  unsigned Cost = 0;
};

constexpr unsigned MaxCost = 2;

/// In the order of their ranks.
std::vector<DefaultProperty> defaultProperties();

} // namespace transver

#endif
