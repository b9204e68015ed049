//===- ProgramInputs.cpp - The external inputs of a program ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/execution/ProgramInputs.h"
#include "driver/support/Paths.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"

using namespace llvm;

namespace transver {
namespace {

/// Reads a file of null-terminated strings.
std::vector<std::string> stringsOf(const Twine &Path) {
  std::vector<std::string> Strings;
  std::string Text = readRegularFile(Path);
  for (StringRef Rest = Text; !Rest.empty();) {
    auto [First, Others] = Rest.split('\0');
    Strings.push_back(First.str());
    Rest = Others;
  }
  return Strings;
}

/// Returns a shell command that prints \p Text.
std::string printCommand(StringRef Text) {
  if (Text.size() > 4096 && Text.count(Text[0]) == Text.size())
    return "printf %" + utostr(Text.size()) + "s | tr ' ' " +
           printfFormat(Text.take_front());
  return "printf " + printfFormat(Text);
}

} // namespace

std::optional<ProgramInputs> readProgramInputs(StringRef Dir) {
  // The program under test can write there, so no link is followed.
  const auto IsDirectory = [](const Twine &Path) {
    return sys::fs::get_file_type(Path, /*Follow=*/false) ==
           sys::fs::file_type::directory_file;
  };
  if (!IsDirectory(Dir) || !sys::fs::exists(Dir + "/input"))
    return std::nullopt;
  ProgramInputs G;
  G.Input = readRegularFile(Dir + "/input");
  G.Arguments = stringsOf(Dir + "/arguments");
  G.Variables = stringsOf(Dir + "/variables");
  if (!IsDirectory(Dir + "/files"))
    return G;
  std::string Files = (Dir + "/files/").str();
  std::error_code Error;
  for (sys::fs::recursive_directory_iterator It(Files, Error, false), End;
       It != End && !Error; It.increment(Error))
    if (It->type() == sys::fs::file_type::regular_file)
      G.Files.emplace_back(StringRef(It->path()).substr(Files.size()).str(),
                           readRegularFile(It->path()));
  return G;
}

std::string shellLine(const ProgramInputs &G, StringRef Program) {
  std::string Line;
  // Set if a word ends in a newline, which is written as the shell variable $n.
  bool Newlines = false;
  auto Word = [&](StringRef Text) {
    Newlines |= !Text.empty() && Text.back() == '\n';
    return shellWord(Text, "$n");
  };
  const bool HasDirectory = !G.Files.empty() || G.NeedsDirectory;
  if (HasDirectory)
    Line += "cd \"$(mktemp -d)\" && ";
  for (const auto &[Name, Text] : G.Files) {
    if (auto [Above, Last] = StringRef(Name).rsplit('/'); !Last.empty())
      Line += "mkdir -p " + Word(Above) + " && ";
    Line += printCommand(Text) + " >" + Word(Name) + " && ";
  }
  if (!G.Input.empty())
    Line += printCommand(G.Input) + " | ";
  std::string UnsetCommands, Set;
  for (const std::string &Variable : G.Variables)
    if (size_t At = Variable.find('='); At == std::string::npos)
      UnsetCommands += " -u " + Variable;
    else
      Set += Variable.substr(0, At + 1) + Word(Variable.substr(At + 1)) + " ";
  Line += Set + (UnsetCommands.empty() ? "" : "env" + UnsetCommands + " ") +
          Word(Program);
  for (const std::string &Argument : G.Arguments)
    Line += " " + Word(Argument);
  if (G.Input.empty())
    Line += " </dev/null";
  if (Newlines)
    Line = "n=$(printf '\\n.') && n=${n%.} && " + Line;
  return !HasDirectory && !Newlines ? Line : "(" + Line + ")";
}

} // namespace transver
