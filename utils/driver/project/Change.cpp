//===- Change.cpp - What a pull request or a commit changes ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/project/Change.h"
#include "driver/execution/Samples.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "harness/api/Names.h"
#include "shared/Wildcards.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include "llvm/Support/VirtualFileSystem.h"
#include <deque>

using namespace llvm;

namespace transver {

static bool isSourceFile(StringRef File) {
  return matchesAny(File, "*.c *.h *.i *.inc *.inl *.def *.cc *.cpp *.cxx "
                          "*.hpp *.s *.S *.transver");
}

static constexpr char BuildFiles[] =
    "*CMakeLists.txt *.cmake *akefile* *.mk *meson.build *.ac";

/// Returns each `NAME` or `NAME=VALUE` that a \p Line of a build file may define.
static std::vector<std::string> macrosOfBuildLine(StringRef Line) {
  SmallVector<StringRef> Words;
  SplitString(Line.split('#').first, Words, " \t\r()[],;'\"");
  std::vector<std::string> Macros;
  for (StringRef Word : Words)
    if (Word.consume_front("-D") || Word.contains('=') ||
        Line.contains_insensitive("definitions"))
      Macros.push_back(Word.str());
  return Macros;
}

std::vector<std::string> Patch::oldFlags(ArrayRef<std::string> Flags) const {
  std::vector<std::string> Old;
  for (const std::string &Flag : Flags) {
    StringRef Macro = Flag;
    if (!Macro.consume_front("-D") || !AddedMacros.count(Macro.str()) ||
        AddedMacros.at(Macro.str()) <= 0) {
      Old.push_back(Flag);
      continue;
    }
    for (const auto &[Other, Count] : AddedMacros)
      if (Count < 0 &&
          StringRef(Other).split('=').first == Macro.split('=').first)
        Old.push_back(matchesAny(Other, "*$* *@*") ? Flag : "-D" + Other);
  }
  return Old;
}

Patch parseDiff(StringRef Diff, StringRef Statuses) {
  Patch P;
  // The name for each header of the patch, in which git may quote it.
  std::deque<StringRef> Names;
  const auto Take = [&] {
    const StringRef Field = Statuses.split('\0').first;
    Statuses = Statuses.substr(Field.size() + 1);
    return Field;
  };
  while (!Statuses.empty()) {
    const StringRef Status = Take().take_front(), Old = Take(),
                    New = Status == "R" || Status == "C" ? Take() : Old;
    if (Status == "R") {
      P.OldNames[New] = Old.str();
      // Its includes may now find other headers.
      P.Files[New.str()].emplace_back();
    }
    if (Status == "T") // A change of type is a deletion and an addition.
      Names.push_back("/dev/null");
    if (Status != "U")
      Names.push_back(Status == "D" ? "/dev/null" : New);
  }
  StringRef File, Next;
  for (StringRef Row : split(Diff, '\n')) {
    if (Row.consume_front("diff ")) {
      File = Next = "";
      if (Row.consume_front("--git ") && !Names.empty()) {
        Next = Names.front();
        Names.pop_front();
      }
    } else if (File.empty()) {
      File = Row.consume_front("+++ ") ? Next : "";
    } else if (Row.consume_front("@@ ")) { // @@ -12,2 +13,0 @@
      StringRef New = Row.split('+').second;
      unsigned First = 0, Count = 1;
      (void)New.consumeInteger(10, First);
      if (New.consume_front(","))
        (void)New.consumeInteger(10, Count);
      P.Files[File.str()].push_back(
          {First, Count ? First + Count - 1 : First + 1});
    } else if (const int Sign =
                   Row.consume_front("+") ? 1 : -Row.consume_front("-")) {
      P.AddedLines[withoutBlanks(Row)] += Sign;
      if (matchesAny(File, BuildFiles))
        for (const std::string &Macro : macrosOfBuildLine(Row))
          P.AddedMacros[Macro] += Sign;
    }
  }
  P.Files.erase("/dev/null");
  return P;
}

Compilation relocate(Compilation Source,
                     function_ref<std::string(StringRef)> Move) {
  Source.Files = {Move(Source.Files[0])};
  Source.Build.clear(); // The build compiles the original, not this copy.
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
                   {*Git, "--no-pager", "-c", "core.safecrlf=false", "-c",
                    "diff.relative=false", "-c", "diff.renames=true"});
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
      // Other tags mark the files outside of a sparse checkout.
      if ((!IsTagged || File.consume_front("H ")) &&
          (isSourceFile(File) || Changed.count(NewDir + "/" + File.str())))
        Files.insert(File.str());
  return Files;
}

std::string Change::findCommit(StringRef Dir, const std::string &Name) {
  Change Query;
  Query.Root = Dir.str();
  return !Query.Temporary.create() &&
                 Query.git({"rev-parse", "--verify", "-q", Name + "^{commit}"})
             ? StringRef(Query.Output).trim().str()
             : "";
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
  // What the other branch has gained since is not undone by this one.
  BaseCommit = !Commit.empty() && git({"merge-base", Base, "HEAD"})
                   ? splitNonEmpty(Output, '\n').back().str()
                   : Base;
  const std::string Against = Commit.empty() ? "--cached" : BaseCommit;
  if (!git({"diff", "-z", "--name-status", "-l0", Against, "--"}))
    return Fail();
  const std::string Statuses = Output;
  if (!git({"diff", "--unified=0", "--no-color", "--no-ext-diff", "-l0",
            "--no-textconv", "--text", "--submodule=short", Against, "--"}))
    return Fail();
  Diff = parseDiff(Output, Statuses);
  // A macro that the old build has anywhere may only have been given to another target.
  std::vector<std::string> Search = {
      "grep", "-h", "--no-color", "--no-line-number", ".", BaseCommit, "--"};
  for (const StringRef Pattern : split(BuildFiles, " "))
    Search.push_back(Pattern.str());
  if (!Diff.AddedMacros.empty() && git(Search))
    for (const StringRef Line : split(Output, '\n'))
      for (const std::string &Macro : macrosOfBuildLine(Line))
        Diff.AddedMacros[Macro] = std::min(Diff.AddedMacros[Macro], 0);
  Sources = listSources({"ls-files", "-t"});
  if (Commit.empty() && !listSources({"diff", "--name-only"}).empty()) {
    NewDir = realPath(Temporary.path()) + "/index";
    if (!makeSnapshot(NewDir, {}))
      return Fail();
  }
  for (const auto &[File, Parts] : Diff.Files)
    if (!Commit.empty() || isSourceFile(File))
      Changed[realPath(NewDir + "/" + File)] = Parts;
  for (const std::string &File :
       listSources({"diff", "--name-only", "--diff-filter=D", Against, "--"}))
    if (sys::path::extension(File) == ".c")
      Deleted.push_back(NewDir + "/" + File);
  addMacroUses();
  return true;
}

/// Returns the macros whose definitions in \p Text meet \p Parts.
static std::vector<std::string> macrosDefinedAt(StringRef Text,
                                                ArrayRef<Lines> Parts) {
  std::vector<std::string> Names;
  StringRef Name;
  unsigned Number = 0;
  for (const StringRef Line : split(Text, '\n')) {
    const Lines Own = {++Number, Number};
    if (StringRef Rest = Line.ltrim();
        Rest.consume_front("#") &&
        (Rest = Rest.ltrim()).consume_front("define"))
      Name = Rest.ltrim().take_while(
          [](char C) { return isAlnum(C) || C == '_'; });
    if (!Name.empty() &&
        any_of(Parts, [&](const Lines &Part) { return Part.meets(Own); }))
      Names.push_back(Name.str());
    if (Line.rtrim().take_back() != "\\")
      Name = "";
  }
  return Names;
}

/// The debug information attributes the code of a macro to the line that uses it.
void Change::addMacroUses() {
  StringMap<std::set<std::pair<std::string, unsigned>>> Uses;
  std::set<std::pair<std::string, std::string>> Scopes; // Empty for all files.
  for (const auto &[File, Parts] : Changed)
    for (const std::string &Name :
         macrosDefinedAt(readRegularFile(File), Parts)) {
      const bool IsLocal = sys::path::extension(File) != ".h" ||
                           isTestName(relativeTo(NewDir, File));
      Scopes.emplace(Name, IsLocal ? File : "");
      Uses.try_emplace(Name);
    }
  if (Uses.empty())
    return;
  for (const std::string &Source : Sources) {
    const std::string File = realPath(NewDir + "/" + Source),
                      Text = readRegularFile(File);
    unsigned Number = 0;
    for (const StringRef Line : split(Text, '\n')) {
      ++Number;
      if (Line.ltrim().take_front() != "#")
        api::replaceIdentifiers(Line, [&](StringRef Name) {
          if (Uses.count(Name) && (Scopes.count({Name.str(), ""}) ||
                                   Scopes.count({Name.str(), File})))
            Uses[Name].emplace(File, Number);
          return "";
        });
    }
  }
  // A macro that is used everywhere gives the search no direction.
  constexpr size_t MaxUses = 40;
  for (const auto &Macro : Uses)
    for (const auto &[File, Number] : Macro.second)
      if (const Lines Own = {Number, Number};
          Macro.second.size() <= MaxUses &&
          none_of(Changed[File],
                  [&](const Lines &Part) { return Part.meets(Own); }))
        Changed[File].push_back(Own);
}

ArrayRef<Lines> Change::linesOf(StringRef File) const {
  // Comparing names first saves resolving the thousands of headers.
  for (const auto &[Path, Parts] : Changed)
    if (sys::path::filename(Path) == sys::path::filename(File) &&
        Path == realPath(File))
      return Parts;
  return {};
}

bool Change::isGenerated(StringRef File) const {
  return !Sources.count(relativeTo(NewDir, realPath(File)));
}

int Change::timesAdded(StringRef Line) const {
  return Diff.AddedLines.lookup(withoutBlanks(Line));
}

StringSet<> Change::lostNullTests() const {
  StringMap<int> Added;
  for (const auto &Line : Diff.AddedLines)
    api::replaceIdentifiers(Line.getKey(), [&](StringRef Name) {
      const size_t At = Name.data() - Line.getKeyData();
      const StringRef Before = Line.getKey().take_front(At),
                      After = Line.getKey().substr(At + Name.size());
      const bool IsOperand = matchesAny(Before, "*if( *&& *|| *!"),
                 EndsOperand = matchesAny(After, ")* &&* ||*") || After.empty();
      if ((IsOperand && EndsOperand) || After.take_front() == "?" ||
          matchesAny(Before, "*NULL== *NULL!=") ||
          matchesAny(After, "==NULL* !=NULL*"))
        Added[Name] += Line.second;
      return "";
    });
  StringSet<> Names;
  for (const auto &Name : Added)
    if (Name.second < 0)
      Names.insert(Name.getKey());
  return Names;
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

bool Change::makeBase() {
  const std::string Index = "GIT_INDEX_FILE=" + Temporary.file("base-index");
  if (!git({"read-tree", BaseCommit}, Index) || !makeSnapshot(baseDir(), Index))
    return false;
  // Generated files, such as those of a unity build, include by absolute paths.
  vfs::YAMLVFSWriter Overlay;
  for (const std::string &Path : make_first_range(Changed))
    if (const std::string Old = movePaths(Path, baseDir());
        sys::fs::is_regular_file(Old))
      Overlay.addFileMapping(movePaths(Path, Root), Old);
  std::string Text;
  raw_string_ostream OS(Text);
  Overlay.write(OS);
  return !writeWholeFile(Temporary.file("overlay"), OS.str());
}

std::optional<Compilation> Change::inBase(const Compilation &Source) {
  if (!HasBase.has_value())
    HasBase = makeBase();
  Compilation Old = relocate(Source, [&](StringRef Path) {
    const std::string Real = realPath(Path), Name = relativeTo(NewDir, Real);
    return Real == NewDir ? baseDir()
           : Name == Real
               ? Real
               : baseDir() + "/" +
                     (Diff.OldNames.count(Name) ? Diff.OldNames[Name] : Name);
  });
  Old.ClangFlags = Diff.oldFlags(Old.ClangFlags);
  Old.ClangFlags.push_back("-ivfsoverlay" + Temporary.file("overlay"));
  if (!*HasBase || !sys::fs::exists(Old.Files[0]))
    return std::nullopt;
  return Old;
}

} // namespace transver
