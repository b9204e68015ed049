//===- RunCache.cpp - Reusing a whole run on a project --------------------===//

#include "driver/project/RunCache.h"
#include "api/Names.h"
#include "driver/fuzzing/Library.h"
#include "driver/project/PluginOptions.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/StringUtils.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include "llvm/Support/xxhash.h"
#include <array>
#include <set>
#include <thread>

using namespace llvm;

namespace transver {
namespace {

bool isReportOption(StringRef Name) {
  return api::matches(Name, "--json --sarif --junit --report");
}

/// Returns the prerequisites of a rule that `clang -M` has written.
std::vector<std::string> prerequisitesOf(StringRef Rule) {
  std::vector<std::string> Files(1);
  for (Rule = Rule.split(':').second; !Rule.empty(); Rule = Rule.drop_front()) {
    const StringRef Pair = Rule.take_front(2);
    if (Pair == "\\ " || Pair == "\\#" || Pair == "$$") {
      Files.back() += Pair[1];
      Rule = Rule.drop_front();
    } else if (Pair == "\\\n" || isSpace(Rule[0])) {
      Files.emplace_back();
    } else {
      Files.back() += Rule[0];
    }
  }
  erase_if(Files, [](StringRef File) { return File.empty(); });
  return Files;
}

/// Returns the files that \p Unit reads, or nothing if they are not known. \p
/// Scratch names a temporary file.
std::vector<std::string> filesReadBy(const Arguments &Unit,
                                     const std::string &Scratch,
                                     Clock::time_point Deadline) {
  if (!sys::fs::is_regular_file(Unit.Files[0]))
    return {};
  // These flags change the list, or read files that are not on it.
  if (any_of(Unit.ClangFlags, [](StringRef Flag) {
        return api::matches(
            Flag, "-M* -Wp,* -Xclang -Xpreprocessor @* --config* -include-pch "
                  "-ivfsoverlay* -fmodules* -L* *.a *.o *.so");
      }))
    return {};
  std::vector<Arguments> Variants = {Unit};
  // The engines compile without optimization, and fuzzers with assertions.
  if (any_of(Unit.ClangFlags, [](StringRef Flag) {
        return api::matches(Flag, "*NDEBUG* -O*") && Flag != "-O0";
      }))
    append_range(Variants.emplace_back(Unit).ClangFlags,
                 std::array{"-O0", "-UNDEBUG"});
  std::vector<std::string> Files;
  for (const Arguments &Each : Variants) {
    std::vector<std::string> Command(1);
    append_range(Command,
                 withInput(Each, {"-M", "-MT", "unit", "-MF", Scratch, "-w"}));
    const auto Clang =
        sys::findProgramByName(clangPath(Unit.get(ClangOption.Name)));
    Command[0] = Clang ? *Clang : "";
    if (isOver(Deadline) ||
        !runProcess(Command, "", Scratch + ".log", {Deadline}).exitedWith(0))
      return {};
    append_range(Files, prerequisitesOf(readRegularFile(Scratch)));
  }
  return Files;
}

} // namespace

bool hasUntrackedInputs(const Arguments &Args) {
  for (const auto &[Name, Value] : Args.Options)
    if (Name == EngineCommandOption.Name ||
        (!isReportOption(Name) &&
         !api::matches(Name, "-p --clang --write-test --changed-since") &&
         sys::fs::is_regular_file(Value)))
      return true;
  return any_of(Args.PluginArgs, [](StringRef Arg) {
    return sys::fs::exists(Arg.split('=').second);
  });
}

std::optional<CacheKey> keyOfRun(const Arguments &Args,
                                 ArrayRef<Arguments> Units,
                                 Clock::time_point Deadline) {
  if (hasUntrackedInputs(Args))
    return std::nullopt;
  CacheKey Key("run");
  Key.add(realPath("."))
      .addAll(Args.Files)
      .addAll(Args.PluginArgs)
      .addProgram(clangPath(Args.get(ClangOption.Name)));
  for (const auto &[Name, Value] : Args.Options) {
    if (api::matches(Name,
                     "--changed-since --corpus --write-test --write-work"))
      return std::nullopt;
    if (Name != "-j" && Name != "--json")
      Key.add(Name).add(isReportOption(Name) ? "" : Value);
  }
  // The installed headers determine which functions are public.
  Key.add(installedHeadersOfBuild(Args));
  for (const Arguments &Unit : Units)
    Key.addAll(Unit.Files)
        .addAll(Unit.ClangFlags)
        .add(readRegularFile(realPath(projectFileOf(Unit))));
  // One process asks several times, but needs to preprocess only once.
  static StringMap<std::vector<std::vector<std::string>>> ListsByKey;
  auto &Lists = ListsByKey[Key.str()];
  if (TemporaryDirectory Dir; Lists.empty()) {
    if (Dir.create())
      return std::nullopt;
    Lists.resize(Units.size());
    inParallel(
        Units.size(), std::thread::hardware_concurrency(), [&](size_t I) {
          Lists[I] = filesReadBy(Units[I], Dir.file(utostr(I)), Deadline);
        });
  }
  std::set<std::string> Files;
  for (const std::vector<std::string> &List : Lists) {
    if (List.empty())
      return std::nullopt;
    Key.add(join(List, "\n"));
    Files.insert(List.begin(), List.end());
  }
  for (const std::string &File : Files) {
    const auto Text = MemoryBuffer::getFile(File);
    if (!Text)
      return std::nullopt;
    Key.add(utohexstr(xxHash64((*Text)->getBuffer())));
  }
  return Key;
}

void saveRun(const CacheKey &Key, const RunRecord &Record,
             ArrayRef<CheckedFunction> All) {
  if (!Record.IsComplete ||
      any_of(All, [](const CheckedFunction &F) { return F.S == IsUnknown; }))
    return;
  json::Array Functions, Findings;
  for (const CheckedFunction &F : All)
    Functions.push_back(asRecord(F));
  for (const auto &[Name, Text] : Record.Findings)
    Findings.push_back(json::Object{{"name", Name}, {"text", utf8(Text)}});
  writeCachedObject(
      Key,
      json::Object{{"functions", std::move(Functions)},
                   {"printed", json::Array(map_range(Record.Printed, utf8))},
                   {"warnings", utf8(Record.Warnings)},
                   {"findings", std::move(Findings)},
                   {"reproducers", asObject(Record.Reproducers)},
                   {"bareMetal", int(Record.IsBareMetal)}});
}

bool loadRun(const CacheKey &Key, RunRecord &Record,
             std::vector<CheckedFunction> &All) {
  const json::Object Run = readCachedObject(Key);
  if (Run.empty())
    return false;
  for (const json::Object *Each : objectsOf(Run, "functions")) {
    CheckedFunction &F = All.emplace_back();
    F.Name = textOf(*Each, "function");
    F.File = textOf(*Each, "file");
    readRecord(*Each, F);
  }
  Record.Printed = textsOf(Run, "printed");
  Record.Warnings = textOf(Run, "warnings");
  Record.IsBareMetal = integerOf(Run, "bareMetal");
  for (const json::Object *Each : objectsOf(Run, "findings"))
    Record.Findings.emplace_back(textOf(*Each, "name"), textOf(*Each, "text"));
  for (const auto &[Path, Text] : textsByName(Run, "reproducers"))
    if (!sys::fs::create_directories(sys::path::parent_path(Path)))
      (void)writeWholeFile(Path, Text);
  return true;
}

} // namespace transver
