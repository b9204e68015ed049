//===- MonitorNeeds.h - What the selected monitors require ------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_DRIVER_CC_MONITORNEEDS_H
#define TRANSVER_DRIVER_CC_MONITORNEEDS_H

#include "llvm/ADT/ArrayRef.h"
#include <set>
#include <string>
#include <vector>

namespace transver {

/// What transver-cc must add to Clang's command line.
struct MonitorNeeds {
  /// The plugin options, without the properties that are replaced.
  std::vector<std::string> PluginArgs;
  bool Plugin = false;      ///< Some automaton is woven.
  bool SharedState = false; ///< Some automaton has state (Sharing.h).
  bool Hangs = false;       ///< The hang detector replaces a property.
  /// The sanitizers that replace properties, or that an automaton queries.
  std::set<std::string> Sanitizers;
  bool QueriesHeap = false; ///< Some automaton does so (weave/ghost/Watched.h).
};

/// Computes \p Needs for the automata that the plugin options \p PluginArgs
/// name. Reports an error and returns false if one cannot be monitored.
bool findMonitorNeeds(llvm::ArrayRef<std::string> PluginArgs,
                      bool CanDetectHangs, MonitorNeeds &Needs);

} // namespace transver

#endif
