//===- CompileCache.cpp - Compiling a unit only once ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/CompileCache.h"
#include "driver/support/Cache.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/xxhash.h"
#include <map>
#include <mutex>
#include <sys/stat.h>

using namespace llvm;

namespace transver {

namespace {

constexpr char OutputPlaceholder[] = "<output>";

struct Manifest {
  std::vector<std::string> Inputs, IncludePath;
  TRANSVER_FIELDS(Inputs, IncludePath)
};

std::string replaceFirst(std::string Text, const std::string &Old,
                         const std::string &New) {
  const size_t At = Text.find(Old);
  return At == std::string::npos ? Text : Text.replace(At, Old.size(), New);
}

/// Hashes the contents of \p Path, and where the headers exist that it names.
std::string hashInput(StringRef Path, std::vector<std::string> IncludePath) {
  const std::string Text = readTrustedFile(Path);
  const StringRef Own = sys::path::parent_path(Path);
  IncludePath.push_back(Own.empty() ? "." : Own.str());
  std::vector<StringRef> Names = headerNamesIn(Text);
  // The command line may name it, as in -DCONFIG="config.h".
  if (sys::path::extension(Path) == ".h")
    Names.push_back(sys::path::filename(Path));
  std::string Existence;
  for (const StringRef Name : Names)
    for (const std::string &Dir : IncludePath)
      Existence += char(
          '0' + sys::fs::exists(
                    (sys::path::is_absolute(Name) ? "" : Dir + "/") + Name));
  return CacheKey().add(Text).add(Existence).str();
}

/// Returns the key for the output of the command \p Key. Returns nothing if an
/// input is missing, or has changed after \p Latest.
std::optional<CacheKey> keyOfOutput(CacheKey Key, const Manifest &M,
                                    const std::string &Output,
                                    sys::TimePoint<> Latest) {
  // The units of a project share most of their headers.
  static std::mutex Lock;
  static std::map<
      std::tuple<uint64_t, uint64_t, ino_t, off_t, sys::TimePoint<>>,
      std::string>
      Known;
  const uint64_t Search = xxHash64(realPath(".") + join(M.IncludePath, "\n"));
  std::string Hashes;
  for (const std::string &Input : M.Inputs) {
    const std::string Path = replaceFirst(Input, OutputPlaceholder, Output);
    struct stat Status;
    if (stat(Path.c_str(), &Status) || !S_ISREG(Status.st_mode))
      return std::nullopt;
    const sys::TimePoint<> Changed =
        sys::toTimePoint(Status.st_ctim.tv_sec, Status.st_ctim.tv_nsec);
    if (Changed > Latest)
      return std::nullopt;
    const std::lock_guard<std::mutex> Held(Lock);
    std::string &Hash =
        Known[{Search, xxHash64(Path), Status.st_ino, Status.st_size, Changed}];
    // A generated file may be rewritten within one tick of the clock.
    if (Hash.empty() || Path != Input)
      Hash = hashInput(Path, M.IncludePath);
    Hashes += Input + '\0' + Hash;
  }
  return Key.add(Hashes);
}

/// Removes the output of `-Xclang -v` from \p Log, and returns its directories.
std::vector<std::string> takeIncludePath(std::string &Log) {
  const StringRef Last = "End of search list.\n";
  const size_t Begin = Log.find("clang -cc1 version"),
               End = StringRef(Log).find(Last, Begin);
  std::vector<std::string> Dirs;
  if (End == StringRef::npos)
    return Dirs;
  for (StringRef Line : split(StringRef(Log).slice(Begin, End), '\n'))
    if (Line.consume_front(" ") ||
        Line.consume_front("ignoring nonexistent directory "))
      Dirs.push_back(Line.trim('"').str());
  Log.erase(Begin, End + Last.size() - Begin);
  return Dirs;
}

CacheKey keyOfCommand(ArrayRef<std::string> Command,
                      const std::string &Output) {
  CacheKey Key;
  for (StringRef Word : Command) {
    if (Word.consume_front("-fpass-plugin="))
      Key.addProgram(Word);
    else if (Word.consume_front("-fplugin="))
      Key.addProgram(Word)
          .addProgram(besideDriver("libtransver-core.so"))
          .addProgram(besideDriver("libtransver-harness.so"));
  }
  Key.addProgram(Command[0]).add(realPath("."));
  for (const std::string &Word : Command)
    Key.add(Word[0] == '@' ? readTrustedFile(Word.substr(1))
                           : replaceFirst(Word, Output, OutputPlaceholder));
  for (const char *Variable : {"CPATH", "C_INCLUDE_PATH", "CPLUS_INCLUDE_PATH",
                               "CCC_OVERRIDE_OPTIONS"})
    Key.add(getenv(Variable) ? getenv(Variable) : "");
  return Key;
}

} // namespace

std::vector<std::string> parseDependencyFile(StringRef Rule) {
  std::vector<std::string> Paths(1);
  for (Rule = Rule.split(':').second; !Rule.empty() && Rule[0] != '\n';) {
    if (Rule.consume_front("\\\n") || Rule.consume_front(" ")) {
      Paths.emplace_back();
      continue;
    }
    const StringRef Pair = Rule.take_front(2);
    const bool IsEscape = Pair == "\\ " || Pair == "\\#" || Pair == "$$";
    Paths.back() += Rule[IsEscape];
    Rule = Rule.drop_front(1 + IsEscape);
  }
  erase_if(Paths, [](const std::string &Path) { return Path.empty(); });
  return Paths;
}

std::vector<StringRef> headerNamesIn(StringRef Source) {
  std::vector<StringRef> Names;
  bool IsContinued = false;
  for (StringRef Line : split(Source, '\n')) {
    if (!IsContinued && !Line.contains('#'))
      continue;
    IsContinued = Line.rtrim().take_back() == "\\";
    const bool IsInclude = Line.contains("include");
    while (!(Line = Line.substr(Line.find_first_of("<\""))).empty()) {
      Line = Line.drop_front();
      const StringRef Name = Line.substr(0, Line.find_first_of("<>\""));
      if (Name != Line && (IsInclude || Name.take_back(2) == ".h"))
        Names.push_back(Name);
    }
  }
  return Names;
}

CompilerResult compileCached(std::vector<std::string> Command,
                             const std::string &Output,
                             Clock::time_point Deadline) {
  if (isOver(Deadline))
    return {};
  const CacheKey Key = keyOfCommand(Command, Output);
  if (auto M = deserialize<Manifest>(
          readCache(Key, CacheArea::Objects).value_or("")))
    if (const auto Full = keyOfOutput(Key, *M, Output, sys::TimePoint<>::max()))
      if (const auto Entry = readCache(*Full, CacheArea::Objects))
        if (const auto [Log, Bytes] = StringRef(*Entry).split('\0');
            !writeWholeFile(Output, Bytes))
          return {true, Log.str(), std::move(M->Inputs)};

  const sys::TimePoint<> Start = std::chrono::system_clock::now();
  const std::string Rule = Output + ".d", Log = Output + ".log";
  (void)sys::fs::remove(Rule);
  Command.insert(Command.end(), {"-MD", "-MF", Rule, "-MT", "output", "-Xclang",
                                 "-sys-header-deps", "-Xclang", "-v"});
  CompilerResult Result;
  Result.Succeeded =
      runProcess(Command, "", Log, {Deadline}, {"LC_ALL=C"}).exitedWith(0);
  Result.Diagnostics =
      isOver(Deadline) && !Result.Succeeded ? "" : readRegularFile(Log);
  Manifest M = {parseDependencyFile(readRegularFile(Rule)),
                takeIncludePath(Result.Diagnostics)};
  for (std::string &Input : M.Inputs)
    Input = replaceFirst(Input, Output, OutputPlaceholder);
  if (!Result.Succeeded || M.Inputs.empty() || M.IncludePath.empty())
    return Result;
  Result.Inputs = M.Inputs;
  if (const auto Full = keyOfOutput(Key, M, Output, Start)) {
    writeCache(*Full,
               Result.Diagnostics.substr(0, Result.Diagnostics.find('\0')) +
                   '\0' + readTrustedFile(Output),
               CacheArea::Objects);
    writeCache(Key, serialize(M), CacheArea::Objects);
  }
  return Result;
}

CompilerResult analyzeCached(const Compilation &Source,
                             std::vector<std::string> PluginArgs,
                             const std::string &Output,
                             Clock::time_point Deadline) {
  PluginArgs.push_back("output=" + Output);
  std::vector<std::string> Command;
  if (!clangCommand(clangPath(Source.Clang), PluginArgs,
                    withInput(Source, {"-fsyntax-only", "-w"}), Command))
    return {};
  return compileCached(std::move(Command), Output, Deadline);
}

} // namespace transver
