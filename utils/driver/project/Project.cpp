//===- Project.cpp - The units of a project and their roles ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/project/Project.h"
#include "driver/execution/Samples.h"
#include "driver/project/BuildSystem.h"
#include "driver/project/SourceScan.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCache.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "driver/support/Toolchain.h"
#include "harness/api/Names.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/MapVector.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace llvm;

namespace transver {

bool isVendoredPath(StringRef Path) {
  return any_of(split(sys::path::parent_path(Path), '/'), [](StringRef Name) {
    return matchesAny(Name.lower(),
                      "third*party 3rd*party vendor vendored deps _deps "
                      "extern external externals subprojects");
  });
}

namespace {

/// Returns \p Dir, or a parent if \p Dir has only the build's description, as
/// `contrib/cmake` does. The files in \p BuildDir may be generated or downloaded.
std::string enclosingRoot(const std::string &Dir, const std::string &BuildDir,
                          ArrayRef<CompileCommand> Commands) {
  StringRef Root = Dir;
  for (unsigned Level = 0; Level < 3 && Root.size() > 1;
       ++Level, Root = sys::path::parent_path(Root)) {
    const auto IsInside = [&](const CompileCommand &C) {
      const std::string File = realPath(C.File);
      return relativeTo(Root, File) != File ||
             relativeTo(BuildDir, File) != File;
    };
    if (sys::fs::exists(Root + "/.git") ||
        sys::fs::exists(Root + "/.transver") ||
        size_t(count_if(Commands, IsInside)) > Commands.size() / 4)
      return Root.str();
  }
  return Dir;
}

/// Maps the files among \p All that \p Sources seem to include to the directories that
/// must be searched for them.
std::map<std::string, std::string> findHeaders(ArrayRef<std::string> Sources,
                                               ArrayRef<std::string> All) {
  std::set<std::string> Names;
  std::map<std::string, std::string> Dirs;
  for (const std::string &File : Sources) {
    const std::string Text = readTrustedFile(File);
    for (const StringRef Name : headerNamesIn(Text))
      Names.insert("/" + Name.str());
  }
  for (const std::string &Name : Names)
    for (StringRef Path : All)
      if (Path.consume_back(Name)) {
        Dirs[Path.str() + Name] = Path.str();
        break;
      }
  return Dirs;
}

class ProjectPlanner {
public:
  ProjectPlanner(const CheckRequest &Request, ArrayRef<CompileCommand> Commands,
                 const BuildSystem &Build, Project &P)
      : Request(Request), Commands(Commands), Build(Build), P(P) {}

  /// Fills in the units. Returns false after reporting an error.
  bool run() {
    const std::string RulesFile =
        projectFileOf({{P.Root + "/file"}, {}, "", ""});
    RulesDir = sys::path::parent_path(RulesFile).str();
    if (!(Rules = readProjectFile(RulesFile)) ||
        !findClang(clangPath(Request.Clang), Clang))
      return false;
    MapVector<StringRef, std::vector<Use>> UsesOfFile;
    for (const CompileCommand &C : Commands)
      for (BuildTarget &Target : Build.targetsOf(C))
        UsesOfFile[C.File].push_back({&C, std::move(Target)});
    for (auto &Entry : UsesOfFile) {
      removeRelinkedPrograms(Entry.second);
      for (const Use &U : Entry.second)
        if (Build.InstalledPrograms.count(U.Target.Name) &&
            !isForTests(U.Target))
          ProgramDirs.insert(sys::path::parent_path(nameOf(Entry.first)));
      noteTestTargets(Entry.second);
    }
    P.Duplicates = Commands.size() - UsesOfFile.size();
    for (const auto &Entry : UsesOfFile)
      if (!addFile(Entry.second))
        return false;
    for (const auto &Rule : Rules->Roles)
      if (const std::string &Patterns = Rule.first;
          none_of(filesBelow(RulesDir),
                  [&](StringRef File) {
                    return matchesAny(relativeTo(RulesDir, File), Patterns) ||
                           matchesAny(sys::path::stem(File), Patterns);
                  }) &&
          none_of(UsesOfFile, [&](const auto &Entry) {
            return any_of(Entry.second, [&](const Use &U) {
              return matchesAny(U.Target.Name, Patterns) ||
                     matchesAny(relativeTo(RulesDir, realPath(Entry.first)),
                                Patterns);
            });
          }))
        errs() << RulesFile << ": warning: no file or target matches '"
               << Patterns << "'\n";
    if (!has(UnitRole::Library))
      addHeaderOnlyLibraries();
    if (P.checkedSources().empty()) {
      if (!ProblemOfTest.empty())
        return reportFailure(ProblemOfTest);
      promote(UnitRole::Test);
    }
    if (P.checkedSources().empty())
      promote(UnitRole::FuzzTarget);
    addPartsOfPrograms();
    addUnbuiltFuzzTargets();
    if (!has(UnitRole::FuzzTarget) && !has(UnitRole::Program))
      chooseExamples();
    P.HasPublicInterface =
        !has(UnitRole::Program) || HasSharedLibrary || !Build.InstallsFiles ||
        Build.InstallsHeaders ||
        is_contained(make_second_range(Rules->Roles), UnitRole::Library);
    return true;
  }

private:
  struct Use {
    const CompileCommand *Command;
    BuildTarget Target;
  };

  bool has(UnitRole Role) const {
    return any_of(P.Units,
                  [&](const ProjectUnit &U) { return U.Role == Role; });
  }

  /// Returns the part of the path of \p File that the project has chosen.
  std::string nameOf(StringRef File) const {
    const std::string Path = relativeTo(P.Root, realPath(File));
    return sys::path::is_absolute(Path) ? sys::path::filename(Path).str()
                                        : Path;
  }

  std::optional<UnitRole> ruleFor(StringRef File, StringRef Target) const {
    for (const auto &[Patterns, Role] : reverse(Rules->Roles))
      if (matchesAny(relativeTo(RulesDir, realPath(File)), Patterns) ||
          (!Target.empty() && matchesAny(Target, Patterns)))
        return Role;
    return std::nullopt;
  }

  bool lacksMain(const Compilation &Source) const {
    return !isOtherLanguage(Source.Files[0]) &&
           definesMain(Source,
                       Request.deadline(CheckRequest::LibrarySeconds)) == false;
  }

  /// Removes the use by a program `a-static` if `a` compiles the same variant.
  static void removeRelinkedPrograms(std::vector<Use> &Uses) {
    const auto MacrosOf = [](const Use &U) {
      return configurationOf({{}, U.Command->Flags, "", ""});
    };
    erase_if(Uses, [&, All = Uses](const Use &U) {
      StringRef Name = U.Target.Name;
      return U.Target.Kind == BuildTarget::Executable &&
             (Name.consume_back("static") || Name.consume_back("shared")) &&
             any_of(All, [&](const Use &Other) {
               return Other.Target.Name == Name.rtrim("-_.") &&
                      MacrosOf(Other) == MacrosOf(U);
             });
    });
  }

  /// Finds the programs whose main() is a test, and the libraries that repeat a
  /// program for its unit tests.
  void noteTestTargets(ArrayRef<Use> Uses) {
    const std::string &File = Uses[0].Command->File;
    const auto IsProgram = [](const Use &U) {
      return U.Target.Kind == BuildTarget::Executable;
    };
    if (none_of(Uses, IsProgram) ||
        all_of(Uses, [&](const Use &U) { return isForTests(U.Target); }) ||
        !mayDefine(readTrustedFile(File), "main"))
      return;
    // A library's file may have a main() for a self-test, which a macro disables.
    if (!all_of(Uses, IsProgram) &&
        !isTestName(sys::path::parent_path(nameOf(File))))
      if (const auto Source =
              expectedToOptional(translate(*find_if(Uses, IsProgram)->Command));
          Source && lacksMain(*Source))
        return;
    const bool IsTest = isTestName(nameOf(File)),
               IsInProgram = any_of(Uses, [&](const Use &U) {
                 return IsProgram(U) && !isTestName(U.Target.Name);
               });
    for (const Use &U : Uses)
      if (IsProgram(U)
              ? IsTest && !Build.InstalledPrograms.count(U.Target.Name)
              : IsInProgram && U.Target.Kind == BuildTarget::StaticLibrary)
        TestTargets.insert(U.Target.Name);
  }

  bool isForTests(const BuildTarget &Target) const {
    return !Target.IsDefault || TestTargets.count(Target.Name) ||
           (Target.Kind == BuildTarget::Executable && isTestName(Target.Name));
  }

  UnitRole guessRole(const Compilation &Source,
                     const BuildTarget &Target) const {
    const std::string Name = nameOf(Source.Files[0]);
    if (isVendoredPath(Name))
      return Target.Kind == BuildTarget::Executable || isTestName(Name)
                 ? UnitRole::Ignored
                 : UnitRole::Vendored;
    // Installed programs, and the code that they share, may lie in `examples`.
    const StringRef Dir = sys::path::parent_path(Name);
    const bool IsAmongTests = isTestName(Dir) && !ProgramDirs.count(Dir);
    // A library may well have a file called `sample.c`.
    if (Target.Kind < BuildTarget::Executable)
      return IsAmongTests || isForTests(Target) ? UnitRole::Test
                                                : UnitRole::Library;
    const std::string Text = readTrustedFile(Source.Files[0]);
    if (mayDefine(Text, FuzzEntryPoint))
      return UnitRole::FuzzTarget;
    if (Target.Kind == BuildTarget::Executable && !isForTests(Target) &&
        !IsAmongTests)
      return UnitRole::Program;
    if (isTestName(Name) || !Target.IsDefault)
      return UnitRole::Test;
    // Small projects compile the library into each test.
    if (!mayDefine(Text, "main") || lacksMain(Source))
      return UnitRole::Library;
    return isForTests(Target) ? UnitRole::Test : UnitRole::Program;
  }

  Expected<Compilation> translate(CompileCommand C) const {
    if (isOtherLanguage(C.File))
      C.Flags =
          selectFlags(C.Flags, "-D* -U* -I* -i* -std=* -fno-rtti "
                               "-fno-exceptions -f*signed-char -fshort-*");
    else if (Error E = translateForClang(Clang, C))
      return E;
    Compilation Source = {
        {C.File}, C.Flags, Request.Clang, databaseOf(Request)};
    append_range(Source.ClangFlags, fileMacroFlags(C, C.File));
    append_range(Source.ClangFlags, Request.ClangFlags);
    Source.Build = {buildCommandOf(C, Request.ClangFlags)};
    return Source;
  }

  bool addFile(ArrayRef<Use> Uses) {
    const std::string &File = Uses[0].Command->File;
    std::multimap<std::pair<bool, int>, const Use *> ByRank;
    for (const Use &U : Uses)
      ByRank.insert({{isForTests(U.Target), U.Target.Kind}, &U});
    std::optional<ProjectUnit> First;
    std::set<std::set<std::string>> Variants;
    for (const auto &[Rank, U] : ByRank) {
      const std::optional<UnitRole> Rule = ruleFor(File, U->Target.Name);
      if (Rule == UnitRole::Ignored || (First && Rank.first))
        continue;
      Expected<Compilation> Source = translate(*U->Command);
      if (!Source) {
        const std::string Problem = toString(Source.takeError());
        const Compilation Plain = {{File}, {}, Request.Clang, ""};
        if ((Rule ? *Rule : guessRole(Plain, U->Target)) < UnitRole::Test)
          return reportFailure(Problem +
                               "; to go on without the file, add 'project " +
                               nameOf(File) + " is ignored' to .transver");
        ProblemOfTest = Problem;
        continue;
      }
      if (First && targetOfFlags(Source->ClangFlags) !=
                       targetOfFlags(First->Source.ClangFlags))
        return reportFailure(
            "'" + Source->Database + "' compiles '" + File +
            "' for several targets; use a database for one of them");
      const bool IsVariant =
          Variants.insert(configurationOf(*Source)).second && First &&
          (First->Role == UnitRole::Program
               ? U->Target.Name.empty() || U->Target.Name == First->Target
               : First->Role == UnitRole::Library &&
                     U->Target.Kind != BuildTarget::Executable);
      P.Duplicates -= IsVariant;
      if (First && !IsVariant &&
          (First->Role != UnitRole::Program ||
           U->Target.Kind != BuildTarget::Executable ||
           U->Target.Name == First->Target))
        continue;
      ProjectUnit Unit = {*Source, Rule ? *Rule : guessRole(*Source, U->Target),
                          Rank.first ? "" : U->Target.Name};
      if (Unit.Role == UnitRole::FuzzTarget ||
          (Unit.Role == UnitRole::Program && Unit.Target.empty()))
        Unit.Target = uniqueName(File);
      HasSharedLibrary |= Unit.Role == UnitRole::Library &&
                          U->Target.Kind == BuildTarget::SharedLibrary;
      First = P.Units.emplace_back(std::move(Unit));
    }
    if (!First)
      P.Units.push_back({{{File}, {}, "", ""}, UnitRole::Ignored});
    return true;
  }

  /// Gives a program the files that are only named like tests, such as its self-test.
  void addPartsOfPrograms() {
    std::vector<std::pair<ProjectUnit *, api::Interface>> Parts;
    for (ProjectUnit &U : P.Units)
      if (U.Role == UnitRole::Test && !ruleFor(U.file(), U.Target) &&
          !isTestName(sys::path::parent_path(nameOf(U.file()))))
        if (const std::string Text = readTrustedFile(U.file());
            !mayDefine(Text, "main"))
          Parts.emplace_back(&U, scanCalls(Text));
    for (const ProjectUnit &Program : P.Units) {
      const std::string Text =
          Program.Role == UnitRole::Program && !Parts.empty()
              ? readTrustedFile(Program.file())
              : "";
      if (!mayDefine(Text, "main"))
        continue;
      StringSet<> Needed;
      const api::Interface Main = scanCalls(Text);
      for (const api::Function &F : Main.Functions)
        for (const api::CallSite &Call : F.Calls)
          Needed.insert(Call.Callee);
      for (const api::Function &F : Main.Functions)
        Needed.erase(F.Name);
      for (const auto &[Unit, Part] : Parts)
        if (any_of(Part.Functions, [&](const api::Function &F) {
              return Needed.count(F.Name) && isTestName(F.Name);
            }))
          *Unit = {Unit->Source, UnitRole::Program, Program.Target};
    }
  }

  /// Names a program after its file, or after the directory of `main.c`.
  std::string uniqueName(StringRef File) const {
    std::string Name = sys::path::stem(File).str();
    if (Name == "main")
      Name = sys::path::filename(projectRoot(File.str())).str();
    while (
        any_of(P.Units, [&](const ProjectUnit &U) { return U.Target == Name; }))
      Name += '_';
    return Name;
  }

  /// Adds the headers whose implementation only a test or an example compiles.
  void addHeaderOnlyLibraries() {
    for (const std::string &Header : filesBelow(P.Root)) {
      const std::string Name = nameOf(Header);
      if (sys::path::extension(Name) != ".h" || isTestName(Name) ||
          isVendoredPath(Name) || ruleFor(Header, ""))
        continue;
      const std::string Macro = implementationMacro(readTrustedFile(Header));
      const auto User = find_if(P.Units, [&](const ProjectUnit &U) {
        return !Macro.empty() && U.Role == UnitRole::Test &&
               !isOtherLanguage(U.file()) &&
               StringRef(readTrustedFile(U.file()) +
                         join(U.Source.ClangFlags, " "))
                   .contains(Macro);
      });
      if (User == P.Units.end())
        continue;
      Compilation Source = forOneFile(User->Source, Header);
      enableImplementation(Source);
      P.Units.push_back({std::move(Source)});
    }
  }

  /// If the build has nothing but units of \p Role, they are what the user means.
  void promote(UnitRole Role) {
    for (ProjectUnit &U : P.Units)
      if (U.Role == Role && !ruleFor(U.file(), U.Target))
        U.Role = UnitRole::Library;
  }

  void addUnbuiltFuzzTargets() {
    std::vector<std::string> Flags = P.clientFlags();
    std::set<std::string> Dirs = {P.Root}, Known;
    for (const ProjectUnit &U : P.Units) {
      if (U.Role != UnitRole::Test)
        Known.insert(realPath(U.file()));
      if (U.Role == UnitRole::Library)
        Dirs.insert(sys::path::parent_path(U.file()).str());
    }
    for (const std::string &Dir : Dirs)
      Flags.push_back("-I" + Dir);
    const std::vector<std::string> All = filesBelow(P.Root);
    std::vector<std::string> Files;
    copy_if(All, std::back_inserter(Files), [&](StringRef File) {
      const std::string Name = relativeTo(P.Root, File);
      return !isVendoredPath(Name) &&
             (matchesAny(Name, "*.c *.h") || isCXXFile(Name)) &&
             (StringRef(Name).contains_insensitive("fuzz") ||
              (api::mentions(Name, "harness*") &&
               mayDefine(readTrustedFile(File), FuzzEntryPoint)));
    });
    for (const auto &[Header, Dir] : findHeaders(Files, All)) {
      if (Dirs.insert(Dir).second)
        Flags.insert(Flags.end(), {"-idirafter", Dir});
      if (const std::string Body = StringRef(Header).drop_back().str() + "c";
          Body != Header && is_contained(All, Body) &&
          !is_contained(Files, Body))
        Files.push_back(Body);
    }
    for (const std::string &File : Files) {
      if (sys::path::extension(File) == ".h" || Known.count(File) ||
          ruleFor(File, sys::path::stem(File)))
        continue;
      const std::string Text = readTrustedFile(File);
      ProjectUnit Unit = {{{File}, Flags, Request.Clang, ""},
                          UnitRole::FuzzHelper};
      if (mayDefine(Text, FuzzEntryPoint))
        Unit = {Unit.Source, UnitRole::FuzzTarget, uniqueName(File)};
      else if (mayDefine(Text, "main"))
        continue;
      for (const std::string &Macro : requiredMacros(Text))
        Unit.Source.ClangFlags.insert(Unit.Source.ClangFlags.begin(),
                                      "-D" + Macro);
      P.Units.push_back(std::move(Unit));
    }
  }

  /// Lets the examples that seem to read input stand in for fuzz targets. They reach
  /// what generated calls cannot, such as an interface of function pointers.
  void chooseExamples() {
    constexpr size_t MaxExamples = 8, MaxBytes = 40000;
    std::multimap<size_t, ProjectUnit *> BySize;
    for (ProjectUnit &U : P.Units) {
      if (U.Role != UnitRole::Test || ruleFor(U.file(), U.Target))
        continue;
      const std::string Text = readTrustedFile(U.file());
      if (const StringRef Code = Text;
          Code.size() < MaxBytes && mayDefine(Code, "main") &&
          (Code.count("argv") > 2 || Code.contains("argv[1]") ||
           Code.contains("stdin")))
        BySize.emplace(Code.size(), &U);
    }
    while (BySize.size() > MaxExamples)
      BySize.erase(std::prev(BySize.end()));
    StringSet<> Included;
    for (ProjectUnit *U : make_second_range(BySize)) {
      U->Target.clear();
      *U = {U->Source, UnitRole::Example, uniqueName(U->file())};
      const std::string Text = readTrustedFile(U->file());
      for (const StringRef Header : headerNamesIn(Text))
        Included.insert(sys::path::stem(Header));
    }
    for (ProjectUnit &U : P.Units)
      if (U.Role == UnitRole::Test && Included.count(sys::path::stem(U.file())))
        U.Role = UnitRole::FuzzHelper;
  }

  const CheckRequest &Request;
  const ArrayRef<CompileCommand> Commands;
  const BuildSystem &Build;
  Project &P;
  std::optional<ProjectRules> Rules;
  std::string RulesDir, Clang;
  /// Why the flags of some test cannot be translated; empty if all can.
  std::string ProblemOfTest;
  StringSet<> TestTargets;
  StringSet<> ProgramDirs; ///< The source directories of installed programs.
  bool HasSharedLibrary = false;
};

} // namespace

bool ProjectUnit::isChecked() const {
  return (Role == UnitRole::Library || Role == UnitRole::Program) &&
         !isOtherLanguage(file());
}

std::vector<Compilation> Project::checkedSources() const {
  std::vector<Compilation> Sources;
  std::set<std::pair<std::string, std::set<std::string>>> Seen;
  for (const ProjectUnit &U : Units)
    if ((U.isChecked() || !IsWholeBuild) &&
        Seen.emplace(U.file(), configurationOf(U.Source)).second)
      Sources.push_back(U.Source);
  return Sources;
}

Compilation Project::sourceLike(const std::string &File) const {
  Compilation Nearest;
  auto Longest = File.begin();
  for (const Compilation &Source : checkedSources()) {
    const std::string Other = realPath(Source.Files[0]);
    if (const auto End =
            std::mismatch(File.begin(), File.end(), Other.begin(), Other.end())
                .first;
        End >= Longest) {
      Longest = End;
      Nearest = Source;
    }
  }
  Nearest.Build.clear();
  return forOneFile(Nearest, File);
}

std::vector<std::string> Project::clientFlags() const {
  std::vector<std::string> Flags;
  for (const ProjectUnit &U : Units)
    if (U.Role == UnitRole::Library)
      addPreprocessorFlags(U.Source.ClangFlags, Flags);
  return selectFlags(Flags, "-D*_IMPL* -DNDEBUG*", /*Matching=*/false);
}

std::optional<Project> loadProject(const CheckRequest &Request) {
  std::vector<std::string> Files = Request.Files;
  if (!filesOfBuild(Request, Files))
    return std::nullopt;
  assert(!Files.empty() && "no input");
  Project P;
  P.Root = projectRoot(Files);
  P.IsWholeBuild = namesWholeBuild(Request);
  P.LinkFlags = linkerFlags(Request.ClangFlags);
  if (const std::string Database = databaseOf(Request); !Database.empty()) {
    const std::vector<CompileCommand> &Commands =
        *readCompileCommands(Database);
    const std::string Dir = sys::path::parent_path(realPath(Database)).str();
    const BuildSystem Build(Dir, Commands);
    if (sys::fs::is_directory(Build.SourceDir))
      P.Root = enclosingRoot(realPath(Build.SourceDir), Dir, Commands);
    else if (sys::path::parent_path(P.Root) == Dir)
      P.Root = Dir;
    append_range(P.LinkFlags, Build.LinkFlags);
    P.InstalledHeaders = Build.InstalledHeaders;
    if (P.IsWholeBuild)
      return ProjectPlanner(Request, Commands, Build, P).run()
                 ? std::optional(P)
                 : std::nullopt;
  }
  std::vector<Compilation> Sources;
  if (!argumentsOfUnits(Request, Files, Sources))
    return std::nullopt;
  for (Compilation &Source : Sources)
    P.Units.push_back({std::move(Source)});
  return P;
}

void printPlan(const Project &P, raw_ostream &OS) {
  const auto Count = [&](auto Holds) {
    StringSet<> Files;
    for (const ProjectUnit &U : make_filter_range(P.Units, Holds))
      Files.insert(U.file());
    return Files.size();
  };
  const auto Is = [](UnitRole Role) {
    return [Role](const ProjectUnit &U) { return U.Role == Role; };
  };
  for (const auto &[Role, Label] :
       {std::pair(UnitRole::Library,
                  P.HasPublicInterface ? "libraries" : "internal libraries"),
        {UnitRole::Program, "programs"},
        {UnitRole::FuzzTarget, "fuzz targets"},
        {UnitRole::Example, "examples used as fuzz targets"}}) {
    std::vector<std::string> Names;
    for (const ProjectUnit &U : P.Units)
      if (U.Role == Role && !U.Target.empty() && !is_contained(Names, U.Target))
        Names.push_back(U.Target);
    if (const size_t Files = Count(Is(Role)))
      OS << Label << ": " << abbreviateList(Names)
         << (Names.empty() ? "" : ", in ") << countOf(Files, "file") << '\n';
  }
  const std::pair<size_t, StringRef> Rest[] = {
      {Count(Is(UnitRole::Test)), "test or example file"},
      {Count(Is(UnitRole::Vendored)), "vendored file"},
      {Count([](const ProjectUnit &U) {
         return U.Role <= UnitRole::Program && isCXXFile(U.file());
       }),
       "C++ file"},
      {Count([](const ProjectUnit &U) {
         return U.Role <= UnitRole::Program && isAssemblyFile(U.file());
       }),
       "assembly file"},
      {Count(Is(UnitRole::Ignored)), "ignored file"},
      {P.Duplicates, "repeated compilation"}};
  std::vector<std::string> Parts;
  for (const auto &[Number, Noun] : Rest)
    if (Number)
      Parts.push_back(countOf(Number, Noun));
  if (!Parts.empty())
    OS << "not checked: " << join(Parts, ", ") << '\n';
}

static std::string implementationFlag(const std::string &File) {
  const std::string Macro =
      sys::path::extension(File) == ".h"
          ? implementationMacro(readRegularFile(realPath(File)))
          : "";
  return Macro.empty() ? "" : "-D" + Macro;
}

/// A unit that includes another of the header-only \p Files must not repeat its definitions.
static void disableOtherImplementations(Compilation &Unit,
                                        ArrayRef<std::string> Files) {
  const std::string Own = implementationFlag(Unit.Files[0]);
  for (const std::string &File : Files)
    if (const std::string Flag = implementationFlag(File);
        !Flag.empty() && Flag != Own)
      erase_if(Unit.ClangFlags, [&](StringRef Each) { return Each == Flag; });
}

bool argumentsOfUnits(const Compilation &Source, ArrayRef<std::string> Files,
                      std::vector<Compilation> &Each) {
  for (const std::string &File : Files) {
    if (any_of(Each, [&](const Compilation &A) { return A.Files[0] == File; }))
      continue;
    if (File == "-")
      return reportFailure(
          "checking functions reads each file several times, so it "
          "cannot be standard input");
    for (size_t I = 1, Count = 1; I <= Count; ++I) {
      Compilation &Own = Each.emplace_back(forOneFile(Source, File));
      Own.Configuration = I;
      disableOtherImplementations(Own, Files);
      if (!useCompileCommands(Own, &Count) || !checkInputFiles(Own))
        return false;
    }
  }
  return true;
}

UnitIndex indexUnit(const Compilation &Source, Clock::time_point Deadline) {
  TemporaryDirectory Dir;
  std::vector<std::string> Options = {"dump-cfa=functions"};
  if (!Dir.createOrReport() || !addProjectOptions(Source, Options))
    return {};
  UnitIndex Index = {
      analyzeCached(Source, Options, Dir.file("index"), Deadline)};
  if (Index.Succeeded)
    std::tie(Index.Functions, Index.Interface) =
        StringRef(readTrustedFile(Dir.file("index"))).split('\n');
  return Index;
}

std::optional<bool> definesMain(const Compilation &Source,
                                Clock::time_point Deadline) {
  TemporaryDirectory Dir;
  if (Dir.create() ||
      !analyzeCached(Source, {"dump-cfa=main"}, Dir.file("main"), Deadline)
           .Succeeded)
    return std::nullopt;
  return readRegularFile(Dir.file("main")) != "no\n";
}

void enableImplementation(Compilation &Source) {
  for (const std::string &File : Source.Files) {
    if (sys::path::extension(File) != ".h")
      continue;
    Source.ClangFlags.push_back("-xc");
    if (const std::string Flag = implementationFlag(File); !Flag.empty())
      Source.ClangFlags.push_back(Flag);
  }
}

} // namespace transver
