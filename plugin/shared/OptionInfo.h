//===- OptionInfo.h - A row of Options.def, and its help --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0

#ifndef TRANSVER_SHARED_OPTIONINFO_H
#define TRANSVER_SHARED_OPTIONINFO_H

#include "llvm/ADT/StringRef.h"
#include <cstdint>
#include <string>

namespace transver {

/// The command, or class of commands, that accepts an option.
enum OptionGroup : unsigned {
  ForPlugin = 0, ///< A plugin option that no help lists.
  ForTransform = 1 << 0,
  ForCheck = 1 << 1,
  ForTasks = 1 << 2,
  ForReduce = 1 << 3,
  ForCondition = 1 << 4,
  ForChain = 1 << 5,
  ForDumpCFA = 1 << 6,
  ForAutomata = 1 << 7,
  ForCC = 1 << 8, ///< The compiler wrapper transver-cc.
  ForHarness = 1 << 9,
  ForHangs = 1 << 10,
  ForWeaving = 1 << 11,   ///< Commands that transform a program.
  ForProgram = 1 << 12,   ///< Commands that read a program and accept `-p`.
  ForPluginOnly = 1 << 13 ///< Only the plugin's own help lists it.
};

/// An option that a command takes: a row of shared/Options.def.
struct OptionInfo {
  const char *Name; ///< The option's name, including the leading dashes.
  /// The value's name in the help, or null if the option takes no value.
  const char *Value;
  const char *Help;
  const char *Default = ""; ///< The default value, which replaces `{}` in Help.
  bool IsPluginArg = false; ///< The option is passed to the plugin unchanged.

  std::string help() const;
};

/// Prints \p Head, and \p Text wrapped between the columns \p Indent and 80.
void printWrapped(llvm::StringRef Head, llvm::StringRef Text, unsigned Indent);

/// Prints one entry of a list in the help.
void printHelpRow(llvm::StringRef Term, llvm::StringRef Description);

/// Parses a positive size such as `64K`, `2G` or `512MB`.
bool parseBytes(llvm::StringRef Text, uint64_t &Bytes);

/// Returns the value of `candidate=` for a ranking function or an invariant:
/// \p Verb goes after the optional location, as in `9: invariant i <= n`.
std::string spellCandidate(llvm::StringRef Verb, llvm::StringRef Text);

} // namespace transver

#endif
