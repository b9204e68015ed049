//===- Clang.cpp - Running clang with the plugin --------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Clang.h"
#include "transver/Config.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include "llvm/Support/raw_ostream.h"
#include <cstdlib>

using namespace llvm;

namespace transver {

std::string DriverPath;

std::string builtForClang() {
  // conda shortens this string when it installs the package, so its length must
  // not be computed at compile time.
  const char *volatile Path = TRANSVER_CLANG_PATH;
  return Path;
}

std::string clangPath(StringRef Named) {
  if (!Named.empty())
    return Named.str();
  const char *Environment = std::getenv("TRANSVER_CLANG");
  return Environment && *Environment ? Environment : builtForClang();
}

static std::string inInstallation(StringRef Dir, StringRef Name) {
  SmallString<256> Path(
      sys::path::parent_path(sys::path::parent_path(DriverPath)));
  sys::path::append(Path, Dir, Name);
  return Path.str().str();
}

std::string besideDriver(StringRef Name) { return inInstallation("lib", Name); }

bool findClang(StringRef Clang, std::string &Path) {
  // A path is used as is; a name is looked up in PATH.
  ErrorOr<std::string> Program = sys::findProgramByName(Clang);
  std::error_code Error = Program.getError();
  if (Program && !sys::fs::exists(*Program))
    Error = std::make_error_code(std::errc::no_such_file_or_directory);
  else if (Program && !sys::fs::can_execute(*Program))
    Error = std::make_error_code(std::errc::permission_denied);
  if (Error)
    fail("cannot run clang '" + Clang + "': " + Error.message() +
         " (select another with --clang or TRANSVER_CLANG)");
  else
    Path = *Program;
  return !Error;
}

std::string runtimeDirectory() {
  return inInstallation("share", "transver/runtime");
}

bool findPlugin(std::string &Path) {
  Path = besideDriver("libtransver.so");
  if (sys::fs::exists(Path))
    return true;
  return reportFailure("cannot find the plugin: '" + Path + "'");
}

std::vector<std::string> withDefaults(std::vector<std::string> PluginArgs,
                                      OutputReader Reader) {
  static const std::vector<StringRef> ForUser = {"verify=auto", "form=auto",
                                                 "warnings=yes", "program=auto",
                                                 "standalone=yes"},
                                      ForEngine = {
                                          "verify=no", "form=preprocessed",
                                          "warnings=no", "program=whole",
                                          "standalone=no"};
  for (const StringRef Default :
       Reader == OutputReader::User ? ForUser : ForEngine)
    if (none_of(PluginArgs, [&](StringRef Arg) {
          return Arg.split('=').first == Default.split('=').first;
        }))
      PluginArgs.push_back(Default.str());
  return PluginArgs;
}

bool clangCommand(StringRef Clang, ArrayRef<std::string> PluginArgs,
                  ArrayRef<std::string> Flags,
                  std::vector<std::string> &Command) {
  std::string Program, Plugin;
  if (!findClang(Clang, Program) || !findPlugin(Plugin))
    return false;
  Command = {Program, "-fplugin=" + Plugin};
  for (const std::string &Arg :
       PluginArgs.empty() ? std::vector<std::string>{"warnings=no"}
                          : withDefaults(PluginArgs, OutputReader::Engine))
    Command.insert(Command.end(),
                   {"-Xclang", "-plugin-arg-transver", "-Xclang", Arg});
  Command.insert(Command.end(), Flags.begin(), Flags.end());
  return true;
}

int runClang(StringRef Clang, ArrayRef<std::string> PluginArgs,
             ArrayRef<std::string> Flags) {
  std::vector<std::string> Command;
  if (!clangCommand(Clang, PluginArgs, Flags, Command))
    return 1;
  const std::string &Program = Command.front();
  outs().flush();
  std::vector<StringRef> Arguments(Command.begin(), Command.end());
  std::string Message;
  int Status = sys::ExecuteAndWait(Program, Arguments, {}, {}, 0, 0, &Message);
  if (Status < 0) {
    StringRef Reason = StringRef(Message).rtrim();
    fail((Status == -1 ? "cannot run '" : "clang crashed: '") + Twine(Program) +
         "': " + (Reason.empty() ? "killed by a signal" : Reason));
    return Status == -1 ? 1 : 128;
  }
  return Status;
}

std::vector<std::string> lenientFlags(ArrayRef<std::string> UserFlags) {
  std::vector<std::string> Flags = {"-Qunused-arguments",
                                    "-fbracket-depth=2048"};
  for (const std::string Warning :
       {"implicit-function-declaration", "implicit-int", "int-conversion",
        "incompatible-pointer-types", "return-type"})
    Flags.push_back("-Wno-error=" + Warning);
  append_range(Flags, UserFlags);
  return Flags;
}

std::vector<std::string> flagsForOutput(const Compilation &Source) {
  std::vector<std::string> Flags = lenientFlags({});
  for (size_t I = 0; I < Source.ClangFlags.size(); ++I) {
    StringRef Rest = Source.ClangFlags[I];
    if (Rest.substr(0, 2) == "--")
      Rest = Rest.drop_front();
    if (!Rest.consume_front("-include-pch") &&
        !Rest.consume_front("-include") && !Rest.consume_front("-imacros"))
      Flags.push_back(Source.ClangFlags[I]);
    else if (Rest.empty())
      ++I;
  }
  return Flags;
}

std::vector<std::string> withInput(const Compilation &Source,
                                   std::vector<std::string> Flags) {
  append_range(Flags, lenientFlags(Source.ClangFlags));
  if (Source.Files[0] == "-")
    Flags.insert(Flags.end(), {"-x", "c"});
  Flags.push_back(Source.Files[0]);
  return Flags;
}

int runOnInput(const Compilation &Source, ArrayRef<std::string> PluginArgs,
               std::vector<std::string> Flags) {
  return runClang(clangPath(Source.Clang), PluginArgs,
                  withInput(Source, std::move(Flags)));
}

bool definesOverflow(ArrayRef<std::string> Flags) {
  bool Defined = false;
  for (StringRef Flag : Flags)
    if (Flag == "-fwrapv" || Flag == "-fno-strict-overflow")
      Defined = true;
    else if (Flag == "-fno-wrapv" || Flag == "-fstrict-overflow")
      Defined = false;
  return Defined;
}

} // namespace transver
