//===- Sharing.cpp - Sharing state between shared libraries ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/cc/Sharing.h"
#include "driver/support/Arguments.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/Support/CommandLine.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/StringSaver.h"
#include "llvm/Support/raw_ostream.h"
#include <sys/mman.h>

using namespace llvm;

namespace transver {

static constexpr const char *Symbols = "__transver*";

static StringRef skipComments(StringRef Text) {
  while (true) {
    Text = Text.ltrim();
    if (Text.consume_front("/*"))
      Text = Text.split("*/").second;
    else if (Text.consume_front("#"))
      Text = Text.split('\n').second;
    else
      return Text;
  }
}

/// Returns the version script \p Script with TransVer's symbols made global.
static std::string amended(StringRef Script) {
  StringRef Rest = skipComments(Script);
  // Give TransVer's symbols a version node of their own. The dynamic linker
  // unifies them only if they have the same version in all libraries.
  if (!Rest.consume_front("{"))
    return (Script + "\nTRANSVER { global: " + Symbols + "; };\n").str();
  // The script has an anonymous version node, which must be its only node, so
  // add TransVer's symbols to that node.
  Rest = skipComments(Rest);
  auto [Label, AfterLabel] = Rest.split(':');
  if (Label.rtrim() == "global")
    Rest = AfterLabel;
  return ("{ global: " + Twine(Symbols) + "; " + Rest).str();
}

/// Returns the path of the first version script as a substring of CommandArgs[At], or
/// an empty string if there is none.
static StringRef versionScript(ArrayRef<const char *> CommandArgs, size_t &At) {
  bool IsNext = false;
  for (At = 1; At < CommandArgs.size(); ++At) {
    StringRef Arg = CommandArgs[At];
    SmallVector<StringRef, 4> ForLinker;
    if (Arg.consume_front("-Wl,"))
      Arg.split(ForLinker, ',', -1, /*KeepEmpty=*/false);
    else if (IsNext ? Arg != "-Xlinker"
                    : StringRef(CommandArgs[At - 1]) == "-Xlinker")
      ForLinker.push_back(Arg);
    for (StringRef Part : ForLinker) {
      if (IsNext)
        return Part;
      if (!Part.consume_front("--version-script") &&
          !Part.consume_front("-version-script"))
        continue;
      if (Part.consume_front("="))
        return Part;
      IsNext = Part.empty();
    }
  }
  return {};
}

bool shareState(std::vector<std::string> &Command) {
  Command.insert(
      Command.begin() + 1,
      {"-Xlinker", std::string("--export-dynamic-symbol=") + Symbols});

  BumpPtrAllocator Allocator;
  StringSaver Saver(Allocator);
  SmallVector<const char *, 64> CommandArgs;
  for (const std::string &Arg : Command)
    CommandArgs.push_back(Arg.c_str());
  cl::ExpandResponseFiles(Saver, cl::TokenizeGNUCommandLine, CommandArgs);
  size_t At;
  StringRef Name = versionScript(CommandArgs, At);
  // The linker itself reports an unreadable script.
  auto Script = MemoryBuffer::getFile(Name);
  if (!Script)
    return true;

  // This process cannot remove a temporary file after it has called exec. So
  // the linker reads the script through an inherited file descriptor.
  const int File = memfd_create("transver", 0);
  if (File < 0)
    return reportFailure(Twine("cannot write a version script: ") +
                         strerror(errno));
  raw_fd_ostream(File, /*shouldClose=*/false)
      << amended((*Script)->getBuffer());

  std::vector<std::string> Changed(CommandArgs.begin(), CommandArgs.end());
  Changed[At].replace(Name.data() - CommandArgs[At], Name.size(),
                      "/dev/fd/" + std::to_string(File));
  Command = std::move(Changed);
  return true;
}

} // namespace transver
