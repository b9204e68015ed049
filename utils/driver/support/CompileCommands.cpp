//===- CompileCommands.cpp - Compilation databases ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/CompileCommands.h"
#include "driver/support/Clang.h"
#include "driver/support/Paths.h"
#include "driver/support/Target.h"
#include "driver/support/Toolchain.h"
#include "harness/api/Names.h"
#include "shared/Documents.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/Allocator.h"
#include "llvm/Support/CommandLine.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/StringSaver.h"
#include <map>
#include <mutex>
#include <optional>

using namespace llvm;

namespace transver {
namespace {

/// The compiler flags that only control the output. Those in OutputAlone take
/// no value, and those in OutputWithValue take one.
const StringRef OutputAlone[] = {"-c",  "-S",   "-E",  "-M", "-MM",
                                 "-MD", "-MMD", "-MP", "-MG"};
const StringRef OutputWithValue[] = {"-o", "-MF", "-MT", "-MQ", "-MJ"};
/// Wrappers that may precede the compiler in a command.
const StringRef Launchers[] = {"ccache", "distcc", "icecc", "sccache"};
/// Flags whose value is a path.
const StringRef PathFlags[] = {
    "-isystem",      "-iquote", "-idirafter", "-include",       "-imacros",
    "-isysroot",     "-I",      "--sysroot=", "-fprofile-use=", "--sysroot",
    "-resource-dir", "-L"};

constexpr char InputFiles[] = "*.c *.i *.s *.S *.o *.cc *.cpp *.cxx *.C";

/// Appends the words of \p Line to \p Argv.
void appendWords(StringRef Line, std::vector<std::string> &Argv) {
  BumpPtrAllocator Memory;
  StringSaver Saver(Memory);
  SmallVector<const char *, 64> Split;
  cl::TokenizeGNUCommandLine(Line, Saver, Split);
  Argv.insert(Argv.end(), Split.begin(), Split.end());
}

/// Replaces each readable `@FILE` in \p Argv by its words. \p Open holds the files that
/// are being expanded, which may not include themselves.
std::vector<std::string>
expandResponseFiles(ArrayRef<std::string> Argv, StringRef Dir,
                    std::vector<std::string> Open = {}) {
  std::vector<std::string> All;
  for (const std::string &Arg : Argv) {
    All.push_back(Arg);
    if (Arg[0] != '@')
      continue;
    const std::string Path = realPath(absolutePath(Arg.substr(1), Dir));
    if (!sys::fs::is_regular_file(Path) || is_contained(Open, Path))
      continue;
    std::vector<std::string> Words;
    appendWords(readRegularFile(Path), Words);
    All.pop_back();
    Open.push_back(Path);
    append_range(All, expandResponseFiles(Words, Dir, Open));
    Open.pop_back();
  }
  return All;
}

/// Removes from \p Argv the words that run the compiler, such as `zig cc`, and
/// returns them without known launchers.
std::vector<std::string> takeCompiler(ArrayRef<std::string> &Argv,
                                      StringRef Dir) {
  std::vector<std::string> Words;
  for (; !Argv.empty() && !api::matches(Argv[0], "-* @*") &&
         !api::matches(Argv[0], InputFiles);
       Argv = Argv.drop_front())
    if (!is_contained(Launchers, sys::path::filename(Argv[0])))
      Words.push_back(Argv[0]);
  if (Words.empty())
    Words = {"cc"}; // The default of distcc and icecc.
  else if (StringRef(Words[0]).contains('='))
    Words.insert(Words.begin(), "env");
  else if (StringRef(Words[0]).contains('/'))
    Words[0] = absolutePath(Words[0], Dir);
  return Words;
}

/// Extracts from the compiler's arguments \p Argv the flags that affect how a
/// file is parsed or linked, and makes their paths absolute.
std::vector<std::string> flagsOf(ArrayRef<std::string> Argv, StringRef Dir) {
  std::vector<std::string> Flags;
  for (size_t I = 0; I < Argv.size(); ++I) {
    StringRef Arg = Argv[I];
    if (is_contained(OutputAlone, Arg) || Arg == "--")
      continue;
    // A precompiled header fits only the build's own flags.
    if (Arg == "-Xclang" && I + 1 < Argv.size() &&
        Argv[I + 1] == "-include-pch") {
      I += 3;
      continue;
    }
    if (is_contained(OutputWithValue, Arg)) {
      ++I;
      continue;
    }
    if (any_of(OutputWithValue, [&](StringRef Name) {
          return Arg.size() > Name.size() && Arg.substr(0, Name.size()) == Name;
        }))
      continue;
    if (!api::matches(Arg, "-* @*")) {
      if (!api::matches(Arg, InputFiles))
        Flags.push_back(api::matches(Arg, "*.a *.so") ? absolutePath(Arg, Dir)
                                                      : Arg.str());
      continue;
    }
    const auto *Path = find_if(PathFlags, [&](StringRef Name) {
      return Arg.substr(0, Name.size()) == Name;
    });
    if (Path == std::end(PathFlags)) {
      Flags.push_back(Arg.str());
      if (takesSeparateValue(Arg) && I + 1 < Argv.size())
        Flags.push_back(Argv[++I]);
      continue;
    }
    StringRef Value = Arg.substr(Path->size());
    if (Value.empty() && I + 1 < Argv.size()) {
      std::string Full = absolutePath(Argv[++I], Dir);
      if (*Path == "-I") {
        Flags.push_back("-I" + Full); // Always spell `-I DIR` as `-IDIR`.
        continue;
      }
      Flags.push_back(Path->str());
      Flags.push_back(std::move(Full));
    } else {
      Flags.push_back((*Path + absolutePath(Value, Dir)).str());
    }
  }
  return Flags;
}

constexpr StringRef DatabaseName = "compile_commands.json";

bool hasBuildAsInput(const Compilation &Source) {
  return Source.Files.size() == 1 &&
         sys::path::filename(Source.Files[0]) == DatabaseName;
}

} // namespace

bool readDatabase(StringRef Path, std::vector<CompileCommand> &Units) {
  auto Buffer = MemoryBuffer::getFile(Path);
  if (!Buffer)
    return reportFailure("cannot read '" + Path +
                         "': " + Buffer.getError().message());
  Expected<json::Value> Parsed = parseJSON((*Buffer)->getBuffer());
  if (!Parsed)
    return reportFailure("'" + Path + "': " + toString(Parsed.takeError()));
  const json::Array *Entries = Parsed->getAsArray();
  if (!Entries)
    return reportFailure("'" + Path +
                         "' is not a compilation database: not a list");
  for (const json::Value &Entry : *Entries) {
    const json::Object *Object = Entry.getAsObject();
    if (!Object || !Object->getString("directory") ||
        !Object->getString("file"))
      return reportFailure("'" + Path +
                           "' is not a compilation database: an entry has no "
                           "'directory' or no 'file'");
    auto Dir = Object->getString("directory");
    auto File = Object->getString("file");
    if (!api::matches(*File, "*.c *.i") && !isOtherLanguage(*File))
      continue;
    std::vector<std::string> Argv;
    if (const json::Array *List = Object->getArray("arguments")) {
      for (const json::Value &Arg : *List)
        if (auto Text = Arg.getAsString())
          Argv.push_back(Text->str());
    } else if (auto Command = Object->getString("command")) {
      appendWords(*Command, Argv);
    } else {
      return reportFailure("'" + Path + "' is not a compilation database: '" +
                           *File + "' has neither 'arguments' nor 'command'");
    }
    CompileCommand U;
    U.File = absolutePath(*File, *Dir);
    U.Directory = absolutePath(*Dir, "");
    ArrayRef<std::string> Rest = Argv;
    U.Compiler = takeCompiler(Rest, *Dir);
    const std::vector<std::string> Words = expandResponseFiles(Rest, *Dir);
    U.Flags = flagsOf(Words, *Dir);
    if (const auto Output = selectFlags(Words, "-o"); !Output.empty())
      U.Output = absolutePath(Output.back(), *Dir);
    if (!api::matches(U.Output, "*.pch *.gch"))
      Units.push_back(std::move(U));
  }
  return true;
}

bool isCXXFile(StringRef File) {
  return api::matches(File, "*.cc *.cpp *.cxx *.C");
}

bool isAssemblyFile(StringRef File) { return api::matches(File, "*.s *.S"); }

std::vector<std::string> splitCommandLine(StringRef Line, StringRef Dir) {
  std::vector<std::string> Words;
  appendWords(Line, Words);
  return expandResponseFiles(Words, Dir);
}

std::string databaseOf(const Compilation &Source) {
  SmallString<256> Path(Source.Database.empty() && hasBuildAsInput(Source)
                            ? Source.Files[0]
                            : Source.Database);
  if (sys::fs::is_directory(Path))
    sys::path::append(Path, DatabaseName);
  return Path.str().str();
}

bool namesWholeBuild(const Compilation &Source) {
  return hasBuildAsInput(Source) ||
         (Source.Files.empty() && !Source.Database.empty());
}

const std::vector<CompileCommand> *readCompileCommands(StringRef Database) {
  static std::mutex Lock;
  static std::map<std::string, std::vector<CompileCommand>> Known;
  const std::lock_guard<std::mutex> Held(Lock);
  std::vector<CompileCommand> &Commands = Known[realPath(Database)];
  if (!Commands.empty() || readDatabase(Database, Commands))
    return &Commands;
  Commands.clear();
  return nullptr;
}

Compilation forOneFile(Compilation Source, const std::string &File) {
  if (hasBuildAsInput(Source) && Source.Database.empty())
    Source.Database = Source.Files[0];
  Source.Files = {File};
  return Source;
}

bool filesOfBuild(const Compilation &Source, std::vector<std::string> &Files) {
  const std::string Path = databaseOf(Source);
  if (Path.empty())
    return true;
  const std::vector<CompileCommand> *Commands = readCompileCommands(Path);
  if (!Commands || !namesWholeBuild(Source))
    return Commands;
  Files.clear();
  for (const CompileCommand &C : *Commands)
    if (!isOtherLanguage(C.File))
      Files.push_back(C.File);
  return !Files.empty() || reportFailure("'" + Path + "' lists no C files");
}

bool useCompileCommands(Compilation &Source) {
  const std::string Path = databaseOf(Source);
  if (Path.empty())
    return true;
  if (!filesOfBuild(Source, Source.Files))
    return false;
  const std::vector<CompileCommand> &Units = *readCompileCommands(Path);
  if (Units.empty())
    return true;
  std::optional<CompileCommand> First;
  for (const std::string &File : Source.Files) {
    const std::string Full = absolutePath(File, "");
    std::optional<CompileCommand> Found;
    for (const CompileCommand &Listed : Units) {
      if (Listed.File != Full || isOtherLanguage(Full))
        continue;
      CompileCommand U = Listed;
      std::string Clang;
      if (!findClang(clangPath(Source.Clang), Clang))
        return false;
      if (Error E = translateForClang(Clang, U))
        return reportFailure(toString(std::move(E)));
      if (!Found)
        Found = std::move(U);
      else if (targetOfFlags(U.Flags) != targetOfFlags(Found->Flags))
        return reportFailure(
            "'" + Path + "' compiles '" + File +
            "' for several targets; use a database for one of them");
    }
    if (!Found)
      return reportFailure("'" + Path + "' has no command for '" + File + "'");
    if (First && First->Flags != Found->Flags)
      return reportFailure(
          "'" + First->File + "' and '" + Found->File +
          "' are compiled with different flags; the files of one "
          "program must use the same flags");
    if (!First)
      First = std::move(Found);
  }
  Source.ClangFlags.insert(Source.ClangFlags.begin(), First->Flags.begin(),
                           First->Flags.end());
  return true;
}

} // namespace transver
