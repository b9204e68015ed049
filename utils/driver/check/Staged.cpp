//===- Staged.cpp - Checking the changes staged in git --------------------===//

#include "driver/check/Staged.h"
#include "driver/check/Changed.h"
#include "driver/check/FunctionChecker.h"
#include "driver/check/OneFunction.h"
#include "driver/program/SourceCache.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Limits.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Toolchain.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include <set>
#include <thread>

using namespace llvm;

namespace transver {
namespace {

/// A copy of a version of the project.
struct Snapshot {
  std::string Dir;
  /// The source files that git tracks, relative to Dir.
  std::set<std::string> Sources;
  /// The C files and their flags, relative to Dir.
  std::vector<Compilation> Units;
};

struct NextCommit {
  /// The source files that the staged commit adds, changes or deletes. If there
  /// are none, the snapshots are not created.
  std::set<std::string> Touched;
  Snapshot Before, After;
};

bool isSource(StringRef File) {
  return is_contained(ArrayRef<StringRef>({".c", ".h", ".inc", ".def"}),
                      sys::path::extension(File)) ||
         sys::path::filename(File) == ".transver";
}

/// Returns the compile command whose file path shares the longest prefix with
/// \p File.
const CompileCommand &nearestCommand(ArrayRef<CompileCommand> Commands,
                                     StringRef File) {
  const auto Common = [&](const CompileCommand &C) {
    return std::mismatch(File.begin(), File.end(), C.File.begin(), C.File.end())
        .first;
  };
  return *std::max_element(
      Commands.begin(), Commands.end(),
      [&](const auto &A, const auto &B) { return Common(A) < Common(B); });
}

/// Guesses include paths for a project without a compilation database.
std::vector<std::string> guessedFlags(const std::set<std::string> &Sources) {
  std::set<std::string> Dirs = {"."};
  for (StringRef File : Sources)
    if (sys::path::extension(File) == ".h")
      while (!(File = sys::path::parent_path(File)).empty())
        Dirs.insert(File.str());
  std::vector<std::string> Flags;
  for (const std::string &Dir : Dirs)
    Flags.insert(
        Flags.end(),
        {sys::path::filename(Dir) == "include" ? "-I" : "-iquote", Dir});
  return Flags;
}

class CommitReader {
public:
  CommitReader(const CheckRequest &Request, const TemporaryDirectory &Temporary,
               NextCommit &C)
      : Request(Request), Temporary(Temporary), C(C) {}

  /// Creates the snapshots of the current repository. Returns false after an
  /// error.
  bool read() {
    if (!git({"rev-parse", "--show-toplevel"}))
      return false;
    Root = realPath(StringRef(Output).rtrim('\n'));
    if (!git({"diff", "--cached", "--name-only", "--no-renames", "-z"}))
      return false;
    for (StringRef File : split(Output, '\0'))
      if (isSource(File))
        C.Touched.insert(File.str());
    if (C.Touched.empty())
      return true;
    C.Before.Dir = Temporary.file("before");
    C.After.Dir = Temporary.file("after");
    const std::string OfHead = "GIT_INDEX_FILE=" + Temporary.file("index");
    const bool HasHead =
        runGit(Root, Temporary, {"rev-parse", "--verify", "HEAD"}, Output);
    if (!readBuild() || !copySources(C.After, {}) ||
        (HasHead && !(git({"read-tree", "HEAD"}, OfHead) &&
                      copySources(C.Before, OfHead))))
      return false;
    for (Snapshot *S : {&C.Before, &C.After}) {
      (void)sys::fs::create_directory(S->Dir);
      linkRest(*S, "");
      addUnits(*S);
    }
    return true;
  }

private:
  bool git(std::vector<std::string> Argv,
           ArrayRef<std::string> Environment = {}) {
    return runGit(Root, Temporary, std::move(Argv), Output, Environment) ||
           reportFailure("--staged: " +
                         StringRef(Output).trim().split('\n').first);
  }

  bool isOfGit(const std::string &File) const {
    return C.Before.Sources.count(File) || C.After.Sources.count(File);
  }

  /// Makes \p Path relative to the project's root, if it is below it.
  std::string fromRoot(StringRef Path) const {
    const std::string Real = realPath(Path);
    StringRef Rest = Real;
    return Real == Root ? "."
                        : (Rest.consume_front(Root + "/") ? Rest : Path).str();
  }

  bool readBuild() {
    std::string Build = Request.Database;
    for (const std::string &Dir : {Root, Root + "/build"})
      if (Build.empty() && sys::fs::exists(Dir + "/compile_commands.json"))
        Build = Dir;
    if (!Build.empty() && !readCompileCommands(Build, Commands))
      return false;
    for (CompileCommand &Command : Commands) {
      if (!translateForClang(clangPath(Request.Clang), Command))
        return false;
      Command.File = fromRoot(Command.File);
      for (std::string &Flag : Command.Flags)
        if (const size_t At = Flag.find('/');
            At != std::string::npos && Flag.compare(0, 2, "-D"))
          Flag = Flag.substr(0, At) + fromRoot(Flag.substr(At));
    }
    return true;
  }

  /// Copies the source files in a git index into the snapshot \p S. \p
  /// Environment may select another index than the default one with
  /// GIT_INDEX_FILE.
  bool copySources(Snapshot &S, ArrayRef<std::string> Environment) {
    if (!git({"ls-files", "-t", "-z"}, Environment))
      return false;
    for (StringRef File : split(Output, '\0'))
      if (File.consume_front("H ") && isSource(File)) // Skip sparse entries.
        S.Sources.insert(File.str());
    constexpr size_t MaxArgs = 500;
    for (auto Next = S.Sources.begin(); Next != S.Sources.end();) {
      std::vector<std::string> Argv = {"checkout-index",
                                       "--prefix=" + S.Dir + "/", "--"};
      while (Next != S.Sources.end() && Argv.size() < MaxArgs)
        Argv.push_back(*Next++);
      if (!git(Argv, Environment))
        return false;
    }
    return true;
  }

  /// Completes the snapshot \p S with symbolic links to the files of the work
  /// tree that were not copied. \p Dir is the subdirectory to process; it is
  /// empty or ends in `/`.
  void linkRest(const Snapshot &S, const std::string &Dir) const {
    std::error_code Error;
    for (sys::fs::directory_iterator I(Root + "/" + Dir, Error, false), End;
         !Error && I != End; I.increment(Error)) {
      const std::string Name = Dir + sys::path::filename(I->path()).str(),
                        Copy = S.Dir + "/" + Name;
      if (sys::fs::is_directory(Copy) && !sys::fs::is_symlink_file(Copy))
        linkRest(S, Name + "/");
      else if (Name != ".git" && !isOfGit(Name))
        (void)sys::fs::create_link(I->path(), Copy);
    }
  }

  void addUnits(Snapshot &S) const {
    std::set<std::string> Added;
    const auto Add = [&](const std::string &File, ArrayRef<std::string> Flags) {
      if (!Added.insert(File).second)
        return;
      Compilation &Unit = S.Units.emplace_back(Request);
      Unit.Database.clear();
      Unit.Files = {File[0] == '-' ? "./" + File : File};
      Unit.ClangFlags.insert(Unit.ClangFlags.begin(), Flags.begin(),
                             Flags.end());
    };
    for (const CompileCommand &Command : Commands)
      if (isOfGit(Command.File)
              ? S.Sources.count(Command.File)
              : sys::fs::exists(sys::path::is_absolute(Command.File)
                                    ? Command.File
                                    : Root + "/" + Command.File))
        Add(Command.File, Command.Flags);
    const std::vector<std::string> Guessed = guessedFlags(S.Sources);
    for (const std::string &File : S.Sources) {
      if (sys::path::extension(File) != ".c")
        continue;
      if (Commands.empty())
        Add(File, Guessed);
      // A new file may not be in the compilation database yet, so use the flags
      // of a nearby file.
      else if (C.Touched.count(File))
        Add(File, nearestCommand(Commands, File).Flags);
    }
  }

  const CheckRequest &Request;
  const TemporaryDirectory &Temporary;
  NextCommit &C;
  std::string Root, Output;
  std::vector<CompileCommand> Commands; ///< Paths are relative to Root.
};

/// The functions of one version of the project.
struct ProjectVersion {
  const Snapshot &Copy;
  std::deque<ListedUnit> Units = {};
  std::vector<CheckedFunction> Functions = {};
  SourceCache Sources = {};

  std::string bodyOf(const CheckedFunction &F) {
    return F.Reaches.empty()
               ? ""
               : Sources
                     .lines(F.Reaches[0].first, F.Reaches[0].second.First,
                            F.Reaches[0].second.Last)
                     .str();
  }
  /// Returns the source line of the violation of \p F, without whitespace.
  std::string faultOf(const CheckedFunction &F) {
    const Remark Fault = F.summary();
    return withoutBlanks(Sources.line(Fault.File, Fault.Line).str());
  }
  /// Changes to the snapshot's directory, to which its paths are relative.
  bool enter() const {
    return !sys::fs::set_current_path(Copy.Dir) ||
           reportFailure("cannot change to the directory '" + Copy.Dir + "'");
  }
  bool list() {
    if (!enter() || !listUnits(Copy.Units, std::thread::hardware_concurrency(),
                               /*Complains=*/false, Units))
      return false;
    Functions = functionsOf(Units);
    return !stopSignal();
  }
  /// Checks the functions of this version until \p End.
  bool decide(const CheckRequest &Request, Clock::time_point End) {
    if (Functions.empty())
      return true;
    FunctionChecker Each(Request, End, Request.limits().Seconds / 6);
    return enter() && Each.prove(Units, Functions, End) &&
           Each.runPortfolio(Functions, End) && !stopSignal();
  }
};

/// Shows the compiler's errors for staged files that could not be checked.
void warnUncompilableFiles(const NextCommit &Commit,
                           const ProjectVersion &After) {
  for (const Compilation &Unit : Commit.After.Units)
    if (Commit.Touched.count(Unit.Files[0]) &&
        none_of(After.Units, [&](const ListedUnit &U) {
          return U.Source.Files == Unit.Files;
        })) {
      std::deque<ListedUnit> None;
      (void)listUnits(Unit, 1, /*Complains=*/true, None);
      errs() << "transver: warning: '" << Unit.Files[0]
             << "' is not checked; '-p FOLDER' or '-- FLAG...' can supply its "
                "compiler flags\n";
    }
}

/// Checks the functions that differ between the versions and prints new
/// findings.
int checkDifference(const CheckRequest &Request, const NextCommit &Commit) {
  ProjectVersion Before = {Commit.Before}, After = {Commit.After};
  std::set<std::string> Keys, Texts;
  if (!Before.list())
    return statusOfFailure();
  for (const CheckedFunction &F : Before.Functions) {
    Keys.insert(F.Key);
    Texts.insert(Before.bodyOf(F));
  }
  if (!After.list())
    return statusOfFailure();
  warnUncompilableFiles(Commit, After);
  std::set<std::pair<std::string, std::string>> Staying;
  for (const CheckedFunction &F : After.Functions)
    Staying.insert({F.File, F.Name});
  std::vector<CheckedFunction> &All = After.Functions;
  keepWithCallers(All,
                  [&](const CheckedFunction &F) { return !Keys.count(F.Key); });
  const auto IsEdited = [&](const CheckedFunction &F) {
    return !Texts.count(After.bodyOf(F));
  };
  // Check edited functions first, as time may run out.
  std::map<int, std::vector<CheckedFunction>> ByUrgency;
  for (CheckedFunction &F : All)
    ByUrgency[IsEdited(F) ? 0 : F.isMain() ? 1 : 2].push_back(std::move(F));
  All.clear();
  for (const auto &Each : ByUrgency)
    append_range(All, Each.second);
  if (!After.decide(Request, after(secondsLeft({Request.deadline()}) / 2)))
    return statusOfFailure();

  // A violation is pre-existing if, before the commit, the same function
  // (possibly renamed) had a violation on a line with identical text.
  std::map<const CheckedFunction *, std::string> Faults;
  for (const CheckedFunction &F : All)
    if (F.status() == IsFalse)
      Faults[&F] = After.faultOf(F);
  const auto Became = [&](const CheckedFunction &Old,
                          const CheckedFunction &F) {
    return Staying.count({Old.File, Old.Name})
               ? Old.File == F.File && Old.Name == F.Name
               : Old.Name == F.Name ||
                     StringRef(withoutBlanks(Before.bodyOf(Old)))
                         .contains(Faults[&F]);
  };
  erase_if(Before.Functions, [&](const CheckedFunction &Old) {
    return none_of(Faults,
                   [&](auto &Each) { return Became(Old, *Each.first); });
  });
  if (!Before.decide(Request, Request.deadline()))
    return statusOfFailure();
  std::set<const CheckedFunction *> Known;
  for (const CheckedFunction &Old : Before.Functions)
    for (const auto &[F, Fault] : Faults)
      if (Old.status() == IsFalse && Became(Old, *F) &&
          Before.faultOf(Old) == Fault)
        Known.insert(F);

  if (!After.enter())
    return IsError;
  unsigned Count[3] = {0, 0, 0};
  for (Status S : {IsFalse, IsUnknown, IsTrue})
    for (const CheckedFunction &F : All) {
      if (F.status() != S)
        continue;
      const bool IsOld = Known.count(&F);
      Count[S] += !IsOld;
      if ((S == IsFalse && !IsOld) ||
          (IsEdited(F) && (S != IsTrue || !F.preconditions().empty())))
        FunctionPrinter().print(F, IsOld ? "violated before the commit" : "");
    }
  outs() << "transver: the commit affects " << All.size()
         << (All.size() == 1 ? " function: " : " functions: ") << Count[IsTrue]
         << " proved, " << Count[IsFalse] << " newly violated, ";
  if (!Known.empty())
    outs() << Known.size() << " violated before, ";
  outs() << Count[IsUnknown] << " unknown\n";
  return Count[IsFalse] ? IsFalse : IsTrue;
}

} // namespace

int checkStaged(const CheckRequest &Request) {
  if (!Request.Files.empty())
    return reportErrorStatus(
        "'--staged' takes no input files; it checks the git index");
  if (diagnoseUnusableEngine(Request))
    return IsError;
  const CleanupScope Tidy;
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return IsError;
  NextCommit Commit;
  if (!CommitReader(Request, Dir, Commit).read())
    return statusOfFailure();
  return Commit.Touched.empty() ? IsTrue : checkDifference(Request, Commit);
}

} // namespace transver
