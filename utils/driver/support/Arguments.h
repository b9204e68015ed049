//===- Arguments.h - Command-line parsing -----------------------*- C++ -*-===//
//
// Splits the arguments of `transver COMMAND` into options, files and, after
// `--`, Clang flags. An unknown option is an error that suggests the closest
// match.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_SUPPORT_ARGUMENTS_H
#define TRANSVER_DRIVER_SUPPORT_ARGUMENTS_H

#include "llvm/ADT/ArrayRef.h"
#include "llvm/ADT/StringRef.h"
#include "llvm/ADT/Twine.h"
#include <string>
#include <utility>
#include <vector>

namespace transver {

/// The command, or class of commands, that accepts an option.
enum OptionGroup : unsigned {
  ForPlugin = 0, ///< A plugin option that no command lists in its help.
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
  ForWeaving = 1 << 11, ///< Commands that transform a program.
  ForProgram = 1 << 12  ///< Commands that read a program and accept `-p`.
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

// Constants for the options that code refers to: EntryOption, PartOption, ...
#define OPTION(NAME, W, VALUES, FOR, HELP)                                     \
  inline constexpr OptionInfo NAME##Option = {W, VALUES, HELP};
#define CUSTOM(NAME, W, VALUES, FOR, HELP)                                     \
  OPTION(NAME, "--" W, VALUES, FOR, HELP)
#include "shared/Options.def"

/// Returns the options of the OptionGroup mask \p Groups, ordered by group.
std::vector<OptionInfo> optionsOf(unsigned Groups);

/// Prints \p Head, and \p Text wrapped between the columns \p Indent and 80.
void printWrapped(llvm::StringRef Head, llvm::StringRef Text, unsigned Indent);

/// Prints one entry of a list in the help.
void printHelpRow(llvm::StringRef Term, llvm::StringRef Description);

/// Prints an entry for each option of the OptionGroup mask \p Groups.
void printOptionHelp(unsigned Groups);

struct Arguments;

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
};

struct Arguments {
  std::vector<std::pair<std::string, std::string>>
      /// The options in command-line order, as pairs of name and value. The
      /// value is empty for an option that takes none.
      Options;
  std::vector<std::string> PluginArgs; ///< Plugin options, as `name=value`.
  std::vector<std::string> Files;
  std::vector<std::string> ClangFlags;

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

/// Returns true if there is exactly one input file; otherwise reports an error.
bool hasOneInput(const Arguments &Args, llvm::StringRef Command);

/// Returns true if Clang will treat all input files as source files. Otherwise
/// reports the first that Clang would silently pass to the linker.
bool checkInputFiles(const Arguments &Args);

/// Prints "transver: error: Message" and returns 1, an exit status.
int fail(const llvm::Twine &Message);
/// Like fail(), but returns false.
inline bool bad(const llvm::Twine &Message) { return !fail(Message); }

/// Returns ", did you mean 'x'?" for the closest of \p Candidates, or an empty
/// string if none is close.
std::string didYouMean(llvm::StringRef Arg,
                       llvm::ArrayRef<std::string> Candidates);

/// Formats \p Names as `'a', 'b' and 'c'`.
std::string listOf(llvm::ArrayRef<std::string> Names);

} // namespace transver

#endif
