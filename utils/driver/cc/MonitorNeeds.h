//===- MonitorNeeds.h - What the selected monitors require ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_CC_MONITORNEEDS_H
#define TRANSVER_DRIVER_CC_MONITORNEEDS_H

#include "llvm/ADT/ArrayRef.h"
#include <string>
#include <vector>

namespace transver {

/// What transver-cc must add to Clang's command line.
struct MonitorNeeds {
  /// The plugin options, without the properties that are replaced.
  std::vector<std::string> PluginArgs;
  bool Plugin = false;      ///< Some automaton is woven.
  bool SharedState = false; ///< Some automaton has state (Sharing.h).
  bool Allocator = false;   ///< Some automaton queries TransVer's allocator.
  bool Hangs = false;       ///< The hang detector replaces a property.
  std::string Sanitizer;    ///< The sanitizer that replaces a property, if any.
};

/// Computes \p Needs for the automata that the plugin options \p PluginArgs
/// name. Reports an error and returns false if one cannot be monitored.
bool findMonitorNeeds(llvm::ArrayRef<std::string> PluginArgs,
                      bool CanDetectHangs, MonitorNeeds &Needs);

} // namespace transver

#endif
