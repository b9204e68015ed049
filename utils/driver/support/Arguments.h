//===- Arguments.h - The words of a command ---------------------*- C++ -*-===//
//
// Splits the words after `transver COMMAND` into options, files and, after
// `--`, flags for clang. A word that it does not know is an error that names
// the nearest one.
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

/// Who has an option: a command, or all commands that do something.
enum OptionGroup : unsigned {
  ForPlugin = 0, ///< no command lists it
  ForTransform = 1 << 0,
  ForCheck = 1 << 1,
  ForTasks = 1 << 2,
  ForReduce = 1 << 3,
  ForCondition = 1 << 4,
  ForChain = 1 << 5,
  ForDumpCFA = 1 << 6,
  ForAutomata = 1 << 7,
  ForCC = 1 << 8,      ///< transver-cc
  ForWeaving = 1 << 9, ///< who transforms a program
  ForProgram = 1 << 10 ///< who reads one: `-p` may say how it is compiled
};

/// An option that a command takes: a row of shared/Options.def.
struct OptionInfo {
  const char *Name; ///< with its dashes
  /// What its value is called in the help, null if it takes none.
  const char *Value;
  const char *Help;
  const char *Default = ""; ///< for `{}` in Help
  bool IsWord = false;      ///< the plugin takes it as it is

  std::string help() const;
};

// Those that the code asks for by name: EntryOption, PartOption, ...
#define OPTION(NAME, W, VALUES, FOR, HELP)                                     \
  inline constexpr OptionInfo NAME##Option = {W, VALUES, HELP};
#define CUSTOM(NAME, W, VALUES, FOR, HELP) OPTION(NAME, "--" W, VALUES, FOR, HELP)
#include "shared/Options.def"

/// The options of these groups, one group after the other.
std::vector<OptionInfo> optionsOf(unsigned Groups);

struct Arguments;

/// A command's options and how it is used.
struct CommandInfo {
  const char *Name;
  const char *Usage;
  const char *Help;
  unsigned Groups; ///< of its options
  /// `--word=value` that is none of them is a word for the plugin.
  bool PassesWordsOn;
  /// Runs it; returns the exit status.
  int (*Run)(const Arguments &);
  int ErrorStatus = 1; ///< if its words are wrong
  /// Returns the names and descriptions of the engines for the help; may be null.
  std::vector<std::pair<std::string, std::string>> (*ListEngines)() = nullptr;
};

struct Arguments {
  std::vector<std::pair<std::string, std::string>>
      Options;                    ///< as in OptionInfo; value or ""
  std::vector<std::string> Words; ///< `word=value` for the plugin
  std::vector<std::string> Files;
  std::vector<std::string> ClangFlags;

  /// The value of the last Name, Otherwise if it was not given.
  llvm::StringRef get(llvm::StringRef Name,
                      llvm::StringRef Otherwise = "") const;
  bool has(llvm::StringRef Name) const;
};

/// Adds the words for the plugin that the options of Group in Args are.
void addWordsOf(OptionGroup Group, const Arguments &Args,
                std::vector<std::string> &Words);

/// What parseArguments() found: words to go on with, or an exit status.
enum class Parsed { Arguments, HelpShown, Error };

/// Errors and the help that `--help` asks for are printed here.
Parsed parseArguments(const CommandInfo &Command,
                      llvm::ArrayRef<const char *> Words, Arguments &Result);

/// Whether a command that reads one file was given one; reports it if not.
bool hasOneInput(const Arguments &Args, llvm::StringRef Command);

/// Whether Clang can take the files for programs; reports the first that it
/// would hand to the linker, which says nothing of it.
bool namePrograms(const Arguments &Args);

/// Prints "transver: error: Message" and returns 1, an exit status.
int fail(const llvm::Twine &Message);
/// The same for a function that says whether all is well: false.
inline bool bad(const llvm::Twine &Message) { return !fail(Message); }

/// ", did you mean 'x'?" with the nearest of Candidates, empty if none is near.
std::string didYouMean(llvm::StringRef Word,
                       llvm::ArrayRef<std::string> Candidates);

/// `'a', 'b' and 'c'`.
std::string listOf(llvm::ArrayRef<std::string> Names);

} // namespace transver

#endif
