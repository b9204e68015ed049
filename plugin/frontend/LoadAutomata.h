//===- LoadAutomata.h - Reading the automata --------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_FRONTEND_LOADAUTOMATA_H
#define TRANSVER_FRONTEND_LOADAUTOMATA_H

#include "automaton/Parser.h"
#include "product/bind/ProgramNames.h"
#include "support/options/Options.h"
#include "weave/Weave.h"
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace transver {

/// The automata of one transformation, with their source text.
struct LoadedAutomata {
  struct Entry {
    std::string Property; ///< name of the built-in property; empty for a file
    SourceText Text;
    ParsedAutomata Parsed;
    /// Parsed may still mention the program's macros (Binding.cpp).
    bool IsUnbound = false;
    bool IsCustom = false; ///< The user wrote or changed Text.
  };
  std::vector<std::unique_ptr<Entry>> Entries;
  /// The names of the original translation units (Binding.cpp).
  ProgramNames Names;

  /// The options of the second stage, if there is one (SecondStage.h).
  std::optional<Options> Then;
  std::shared_ptr<LoadedAutomata> SecondStageAutomata;

  /// Returns the files that the automata were read from.
  std::vector<std::string> files() const;

  /// Returns true if the user wrote or changed one of the automata.
  bool hasCustom() const {
    return llvm::any_of(Entries, [](auto &E) { return E->IsCustom; });
  }

  /// Returns all automata in command-line order.
  std::vector<WovenAutomaton> all() const;
};

/// Reads and parses the automata that Opts names, and reports their diagnostics
/// through Diags. Returns false after an error.
bool loadAutomata(const Options &Opts, clang::DiagnosticsEngine &Diags,
                  clang::SourceManager &SM, LoadedAutomata &Into);

} // namespace transver

#endif
