//===- Change.cpp - What a pull request or a commit changes ---------------===//

#include "driver/project/Change.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "harness/api/Names.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"

using namespace llvm;

namespace transver {

static bool isSourceFile(StringRef File) {
  return api::matches(
      File, "*.c *.h *.i *.inc *.inl *.def *.cc *.cpp *.cxx *.hpp *.transver");
}

std::map<std::string, std::vector<Lines>> parseDiff(StringRef Diff) {
  std::map<std::string, std::vector<Lines>> Files;
  std::vector<Lines> *Current = nullptr;
  for (StringRef Row : split(Diff, '\n')) {
    if (Row.consume_front("diff ")) {
      Current = nullptr;
    } else if (!Current && Row.consume_front("+++ ")) {
      Current = &Files[Row.rtrim().str()];
    } else if (Current && Row.consume_front("@@ ")) { // @@ -12,2 +13,0 @@
      StringRef New = Row.split('+').second;
      unsigned First = 0, Count = 1;
      (void)New.consumeInteger(10, First);
      if (New.consume_front(","))
        (void)New.consumeInteger(10, Count);
      Current->push_back({First, Count ? First + Count - 1 : First + 1});
    }
  }
  Files.erase("/dev/null");
  return Files;
}

Compilation relocate(Compilation Source,
                     function_ref<std::string(StringRef)> Move) {
  Source.Files = {Move(Source.Files[0])};
  bool IsPath = false;
  for (std::string &Flag : Source.ClangFlags) {
    if (std::exchange(IsPath, false)) {
      Flag = Move(Flag);
      continue;
    }
    for (const char *Name :
         {"-I", "-iquote", "-isystem", "-idirafter", "-include", "-imacros"})
      if (StringRef Path = Flag;
          Path.consume_front(Name) && !(IsPath = Path.empty()))
        Flag = Name + Move(Path);
  }
  return Source;
}

bool Change::git(std::vector<std::string> Arguments,
                 ArrayRef<std::string> Environment) {
  const ErrorOr<std::string> Git = sys::findProgramByName("git");
  if (!Git) {
    Output = "git was not found in PATH";
    return false;
  }
  Arguments.insert(Arguments.begin(),
                   {*Git, "--no-pager", "-c", "core.quotePath=false", "-c",
                    "diff.relative=false", "-c", "diff.renames=false"});
  const ProcessStatus Status = runProcess(
      Arguments, Root, Temporary.file("git"), {after(60)}, Environment);
  Output = readTrustedFile(Temporary.file("git"));
  return Status.exitedWith(0);
}

std::set<std::string> Change::listSources(std::vector<std::string> Arguments,
                                          ArrayRef<std::string> Environment) {
  const bool IsTagged = is_contained(Arguments, "-t");
  Arguments.insert(Arguments.begin() + 1, "-z");
  std::set<std::string> Files;
  if (git(std::move(Arguments), Environment))
    for (StringRef File : split(Output, '\0'))
      if ((!IsTagged || File.consume_front("H ")) &&
          isSourceFile(File)) // Not sparse.
        Files.insert(File.str());
  return Files;
}

bool Change::read(StringRef Dir, StringRef Commit) {
  const auto Fail = [&] {
    return reportFailure((Commit.empty() ? "--staged: " : "--changed-since: ") +
                         StringRef(Output).trim().split('\n').first);
  };
  if (!Temporary.createOrReport())
    return false;
  Base = Commit.empty() ? "HEAD" : Commit.str();
  Root = Dir.str();
  if (!git({"rev-parse", "--show-toplevel"}))
    return Fail();
  NewDir = Root = realPath(StringRef(Output).rtrim('\n'));
  const std::string Against = Commit.empty() ? "--cached" : Base;
  if (!git({"diff", "--unified=0", "--no-color", "--no-ext-diff", "--no-prefix",
            Against, "--"}))
    return Fail();
  auto Files = parseDiff(Output);
  Sources = listSources({"ls-files", "-t"});
  if (Commit.empty() && !listSources({"diff", "--name-only"}).empty()) {
    NewDir = realPath(Temporary.path()) + "/index";
    if (!makeSnapshot(NewDir, {}))
      return Fail();
  }
  for (auto &[File, Parts] : Files)
    if (!Commit.empty() || isSourceFile(File))
      Changed[realPath(NewDir + "/" + File)] = std::move(Parts);
  for (const std::string &File :
       listSources({"diff", "--name-only", "--diff-filter=D", Against, "--"}))
    if (sys::path::extension(File) == ".c")
      Deleted.push_back(NewDir + "/" + File);
  return true;
}

ArrayRef<Lines> Change::linesOf(StringRef File) const {
  // Comparing names first saves resolving the thousands of headers.
  for (const auto &[Path, Parts] : Changed)
    if (sys::path::filename(Path) == sys::path::filename(File) &&
        Path == realPath(File))
      return Parts;
  return {};
}

bool Change::touches(ArrayRef<std::string> Files) const {
  return any_of(
      Files, [&](const std::string &File) { return !linesOf(File).empty(); });
}

/// \p Environment may select another index than the default one.
bool Change::makeSnapshot(const std::string &Dir,
                          ArrayRef<std::string> Environment) {
  constexpr size_t MaxArguments = 500;
  const std::set<std::string> Files =
      listSources({"ls-files", "-t"}, Environment);
  (void)sys::fs::create_directory(Dir);
  for (auto Next = Files.begin(); Next != Files.end();) {
    std::vector<std::string> Arguments = {"checkout-index",
                                          "--prefix=" + Dir + "/", "--"};
    while (Next != Files.end() && Arguments.size() < MaxArguments)
      Arguments.push_back(*Next++);
    if (!git(Arguments, Environment))
      return false;
  }
  linkRest(Dir, "");
  return true;
}

/// \p Subdir is empty or ends in `/`.
void Change::linkRest(const std::string &Snapshot,
                      const std::string &Subdir) const {
  for (const std::string &Path : listDirectory(Root + "/" + Subdir)) {
    const std::string Name = Subdir + sys::path::filename(Path).str(),
                      Copy = Snapshot + "/" + Name;
    // A link to a new directory would bring its sources into the base commit.
    if (const auto Next = Sources.lower_bound(Name + "/");
        Next != Sources.end() && Next->rfind(Name + "/", 0) == 0)
      (void)sys::fs::create_directory(Copy);
    if (sys::fs::is_directory(Copy) && !sys::fs::is_symlink_file(Copy))
      linkRest(Snapshot, Name + "/");
    else if (Name != ".git" && !Sources.count(Name))
      (void)sys::fs::create_link(Path, Copy);
  }
}

std::string Change::movePaths(StringRef Text, StringRef Dir) const {
  SmallVector<StringRef> Parts;
  Text.split(Parts, NewDir + "/");
  return join(Parts, Dir.str() + "/");
}

std::optional<Compilation> Change::inBase(const Compilation &Source) {
  const std::string Index = "GIT_INDEX_FILE=" + Temporary.file("base-index");
  if (!HasBase.has_value())
    HasBase = git({"read-tree", Base}, Index) && makeSnapshot(baseDir(), Index);
  Compilation Old = relocate(Source, [&](StringRef Path) {
    const std::string Real = realPath(Path), Name = relativeTo(NewDir, Real);
    return Real == NewDir ? baseDir()
           : Name == Real ? Real
                          : baseDir() + "/" + Name;
  });
  if (!*HasBase || !sys::fs::exists(Old.Files[0]))
    return std::nullopt;
  return Old;
}

} // namespace transver
