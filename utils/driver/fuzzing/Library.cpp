//===- Library.cpp - The sources of a library under test ------------------===//

#include "driver/fuzzing/Library.h"
#include "driver/execution/Samples.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Process.h"
#include "harness/api/Names.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {

void enableImplementation(CheckRequest &Request) {
  for (const std::string &File : Request.Files) {
    if (sys::path::extension(File) != ".h")
      continue;
    Request.ClangFlags.push_back("-xc");
    const std::string Text = readRegularFile(realPath(File));
    if (SmallVector<StringRef> Groups;
        Regex("# *if(def| +defined)[ (]*([A-Z0-9_]+_IMPL(EMENTATION)?)[^A-Z_]")
            .match(Text, &Groups))
      Request.ClangFlags.push_back("-D" + Groups[2].str());
  }
}

std::vector<std::string> Library::clientFlags() const {
  std::vector<std::string> Flags;
  StringSet<> Seen;
  for (const LibraryUnit &U : Units)
    for (auto It = U.Source.ClangFlags.begin(), End = U.Source.ClangFlags.end();
         It != End; ++It) {
      std::string Flag = *It;
      if (api::matches(Flag, "-I -D -U -isystem -iquote -idirafter -include") &&
          It + 1 != End)
        Flag += *++It;
      if (api::matches(
              Flag, "-I* -D* -U* -i* -m* -f*-char -fshort-* -fpack* -fms-*") &&
          !api::matches(Flag, "-D*_IMPL* -DNDEBUG*") &&
          Seen.insert(Flag).second)
        Flags.push_back(Flag);
    }
  return Flags;
}

std::vector<std::string> Library::sourceArguments() const {
  std::vector<std::string> Words;
  // The client of a header-only library includes its implementation.
  for (const LibraryUnit &U : Units)
    if (sys::path::extension(U.Source.Files[0]) != ".h")
      Words.push_back(realPath(U.Source.Files[0]));
  copy_if(
      Units[0].Source.ClangFlags, std::back_inserter(Words),
      [](StringRef Flag) { return api::matches(Flag, "-l* -L* -D*_IMPL*"); });
  Words.push_back("-lm");
  return Words;
}

/// Returns patterns for the headers that CMake's install script in \p Dir and
/// those in its subdirectories install.
static std::string installedHeaders(const std::string &Dir) {
  const std::string Script = readRegularFile(Dir + "/cmake_install.cmake");
  std::string Patterns;
  for (const StringRef Command : drop_begin(split(Script, "file(INSTALL "))) {
    const auto [Options, Files] = Command.split(')').first.split(" FILES");
    if (Options.contains("/include"))
      for (const StringRef Path : split(Files, "\""))
        if (sys::path::is_absolute(Path))
          Patterns += sys::fs::is_directory(Path)
                          ? realPath(Path) + "/* "
                          : "*/" + sys::path::filename(Path).str() + " ";
  }
  if (!Script.empty())
    for (const std::string &Entry : listDirectory(Dir))
      if (!sys::fs::is_symlink_file(Entry))
        Patterns += installedHeaders(Entry);
  return Patterns;
}

static std::string installedHeadersOfBuild(const CheckRequest &Request) {
  std::string Build = Request.Database;
  if (sys::fs::is_directory(Build))
    Build += "/compile_commands.json";
  return Build.empty()
             ? ""
             : installedHeaders(sys::path::parent_path(realPath(Build)).str());
}

std::optional<Library> loadLibrary(const CheckRequest &Request,
                                   std::vector<LibraryUnit> Units,
                                   Clock::time_point Deadline) {
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return std::nullopt;
  Library L;
  std::vector<std::string> Files;
  for (const LibraryUnit &U : Units)
    Files.push_back(U.Source.Files[0]);
  L.Root = projectRoot(Files);
  std::vector<api::Interface> Descriptions;
  for (LibraryUnit &U : Units) {
    const bool IsNamed = is_contained(Request.Files, U.Source.Files[0]);
    if (!IsNamed && isTestName(relativeTo(L.Root, realPath(U.Source.Files[0]))))
      continue;
    std::vector<std::string> Options = U.ProjectOptions;
    Options.insert(Options.end(),
                   {"harness=interface", "output=" + Dir.file("unit")});
    api::Interface Unit;
    json::Path::Root Ignored;
    const bool IsParsed =
        runOnInputUntil(U.Source, Options, {"-fsyntax-only", "-w", "-UNDEBUG"},
                        Dir.file("log"), Deadline);
    if (isOver(Deadline))
      return Library();
    errs() << readRegularFile(Dir.file("log"));
    if (!IsParsed || !fromJSON(objectIn(Dir.file("unit")), Unit, Ignored))
      continue;
    if (any_of(Unit.Functions, [&](const api::Function &F) {
          return F.Name == "main" || F.Name == "tv_enter" ||
                 (!IsNamed && F.Name == "LLVMFuzzerTestOneInput");
        }))
      continue;
    Descriptions.push_back(std::move(Unit));
    L.Units.push_back(std::move(U));
  }
  L.Interface = api::link(std::move(Descriptions));
  L.Interface.InstalledHeaders = installedHeadersOfBuild(Request);
  Expected<api::Harness> Plan = api::planHarness(L.Interface);
  if (!Plan) {
    fail(toString(Plan.takeError()));
    return std::nullopt;
  }
  L.Harness = std::move(*Plan);
  if (Request.MallocMayFail.has_value())
    L.Harness.FailsAllocations = *Request.MallocMayFail;
  return L;
}

} // namespace transver
