//===- Arguments.h - Command-line parsing -----------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Splits the arguments of `transver COMMAND` into options, files and, after
// `--`, Clang flags. An unknown option is an error that suggests the closest
// match.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_ARGUMENTS_H
#define TRANSVER_DRIVER_SUPPORT_ARGUMENTS_H

#include "driver/support/Request.h"
#include "shared/OptionInfo.h"
#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/ADT/Twine.h"
#include <string>
#include <utility>
#include <vector>

namespace transver {

// Constants for the options that code refers to: EntryOption, PartOption, ...
#define OPTION(NAME, W, VALUES, FOR, HELP)                                     \
  inline constexpr OptionInfo NAME##Option = {W, VALUES, HELP};
#define CUSTOM(NAME, W, VALUES, FOR, HELP)                                     \
  OPTION(NAME, "--" W, VALUES, FOR, HELP)
#include "shared/Options.def"

/// Returns the options of the OptionGroup mask \p Groups, ordered by group.
std::vector<OptionInfo> optionsOf(unsigned Groups);

/// Prints an entry for each of \p Options.
void printOptionHelp(llvm::ArrayRef<OptionInfo> Options);

struct Arguments;

/// A heading in the help, and the names of its options, separated by spaces.
struct OptionSection {
  const char *Title, *Names;
};

/// A command's options and how it is used.
struct CommandInfo {
  const char *Name;
  const char *Usage;
  const char *Help;
  unsigned Groups; ///< A mask of OptionGroup values.
  /// An unknown `--name=value` is passed to the plugin.
  bool ForwardsPluginArgs;
  /// Runs the command and returns its exit status.
  int (*Run)(const Arguments &);
  int ErrorStatus = 1; ///< The exit status for a usage error.
  /// Returns the names and descriptions of the engines for the help; may be
  /// null.
  std::vector<std::pair<std::string, std::string>> (*ListEngines)() = nullptr;
  /// If there are sections, the options in none of them are hidden aliases.
  llvm::ArrayRef<OptionSection> Sections = {};

  /// Returns the options that are not hidden, or those of \p Only.
  std::vector<OptionInfo>
  documentedOptions(const OptionSection *Only = nullptr) const;
};

/// A command line. Its base holds the options that several commands share, once
/// parseRequest() has read them.
struct Arguments : CheckRequest {
  std::vector<std::pair<std::string, std::string>>
      /// The options in command-line order, as pairs of name and value. The
      /// value is empty for an option that takes none.
      Options;

  /// Returns the last value of the option \p Name, or \p Otherwise if it is
  /// absent.
  llvm::StringRef get(llvm::StringRef Name,
                      llvm::StringRef Otherwise = "") const;
  bool has(llvm::StringRef Name) const;
};

/// Appends to \p PluginArgs the plugin options of \p Group that \p Args
/// contains.
void addPluginOptions(OptionGroup Group, const Arguments &Args,
                      std::vector<std::string> &PluginArgs);

/// The outcome of parseArguments().
enum class Parsed { Arguments, Help, HelpAll, Error };

/// Parses \p Argv into \p Result. Prints errors.
Parsed parseArguments(const CommandInfo &Command,
                      llvm::ArrayRef<const char *> Argv, Arguments &Result);

} // namespace transver

#endif
