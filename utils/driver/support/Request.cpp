//===- Request.cpp - What the user asks for -------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Request.h"
#include "llvm/ADT/StringSwitch.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Threading.h"

using namespace llvm;

namespace transver {

bool hasOneInput(const Compilation &Source, StringRef Command) {
  if (Source.Files.empty())
    fail("no input file, see 'transver " + Command + " --help'");
  else if (Source.Files.size() > 1)
    fail("expected one input file, but got '" + Source.Files[0] + "' and '" +
         Source.Files[1] + "' (flags for clang go after '--')");
  return Source.Files.size() == 1;
}

bool checkInputFiles(const Compilation &Source) {
  // An explicit language (`-x c` or `-xc`) overrides the file extensions.
  bool HasLanguageFlag = llvm::any_of(Source.ClangFlags, [](StringRef Flag) {
    return Flag.substr(0, 2) == "-x";
  });
  for (StringRef File : Source.Files) {
    if (sys::fs::is_directory(File))
      return !fail(
          "'" + File +
          "' is a directory: specify C files, or the 'compile_commands.json' "
          "of a build");
    if (!HasLanguageFlag && File != "-" && sys::fs::exists(File) &&
        !StringSwitch<bool>(sys::path::extension(File).lower())
             .Cases(".c", ".i", ".h", ".m", ".s", ".ll", ".bc", true)
             .Cases(".yml", ".yaml", true) // SV-COMP task definitions
             .Cases(".cc", ".cpp", ".cxx", ".c++", ".ii", ".mm", ".hpp", true)
             .Default(false))
      return !fail(
          "'" + File +
          "' does not have a C file extension; '-- -x c' reads it as one");
  }
  return true;
}

bool checkNoStreams(const CheckRequest &Request) {
  const auto IsFile = [](const std::string &File, StringRef What) {
    bool IsStream = File == "-";
    if (!IsStream && (sys::fs::is_other(File, IsStream) || !IsStream))
      return true;
    return reportFailure("cannot read " + What + " from " +
                         (File == "-" ? "standard input" : "'" + File + "'") +
                         ": this command reads it more than once");
  };
  return all_of(
             Request.Files,
             [&](const std::string &F) { return IsFile(F, "the program"); }) &&
         all_of(Request.Properties, [&](const Specification::Property &P) {
           return IsFile(P.Name, "the property");
         });
}

StringRef Specification::pluginArg(StringRef Name) const {
  for (const StringRef Arg : reverse(PluginArgs))
    if (Arg.split('=').first == Name)
      return Arg.split('=').second;
  return "";
}

void Specification::setPluginArg(StringRef Name, const std::string &Value) {
  erase_if(PluginArgs,
           [&](StringRef Arg) { return Arg.split('=').first == Name; });
  if (!Value.empty())
    PluginArgs.push_back(Name.str() + "=" + Value);
}

unsigned CheckRequest::jobs() const {
  return Jobs.value_or(hardware_concurrency().compute_thread_count());
}

std::string CheckRequest::key() const {
  Strategy Unseeded = strategy();
  // Without a limit on the work, no result is reproducible anyway.
  if (Work.areAbsent())
    Unseeded.Work = {};
  return serialize(specification()) + serialize(Unseeded) + Clang;
}

std::vector<std::string> CheckRequest::namedFiles() const {
  std::vector<std::string> Paths = Models;
  for (const Property &P : Properties)
    Paths.push_back(P.Name);
  append_range(Paths, make_second_range(Hints));
  for (const StringRef Arg : PluginArgs)
    Paths.push_back(Arg.split('=').second.str());
  erase_if(Paths, [](StringRef Path) { return !sys::fs::exists(Path); });
  return Paths;
}

} // namespace transver
