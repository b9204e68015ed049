//===- BuildSystem.cpp - What a build links and installs ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/project/BuildSystem.h"
#include "driver/support/Files.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringSet.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace llvm;

namespace transver {

static BuildTarget targetNamed(StringRef Output) {
  const StringRef Name = sys::path::filename(Output);
  if (matchesAny(Name, "*.so *.so.*"))
    return {BuildTarget::SharedLibrary, Name.split(".so").first.str()};
  if (matchesAny(Name, "*.a"))
    return {BuildTarget::StaticLibrary, sys::path::stem(Name).str()};
  return {BuildTarget::Executable, Name.str()};
}

/// Returns all that the target `all` depends on, in the \p Rules of make or Ninja.
static StringSet<> defaultTargets(StringRef Rules) {
  StringMap<std::vector<StringRef>> Prerequisites;
  for (const StringRef Line : split(Rules, '\n'))
    if (const auto [Outputs, Inputs] = Line.split(": ");
        !Inputs.empty() && !isSpace(Line[0]) && Line[0] != '#')
      for (const std::string &Output :
           splitCommandLine(Outputs.split(" |").first, ""))
        if (Output != "build")
          Prerequisites[Output].push_back(Inputs);
  StringSet<> Reached;
  std::vector<std::string> Pending = {"all"};
  for (size_t I = 0; I < Pending.size(); ++I)
    for (const StringRef Inputs : Prerequisites.lookup(Pending[I]))
      for (const std::string &Input : splitCommandLine(Inputs, ""))
        if (Reached.insert(Input).second)
          Pending.push_back(Input);
  return Reached;
}

/// Returns patterns for the headers that the recipes of \p Makefile copy to a directory
/// for includes. Returns none if a list of files is more than words and simple variables.
static std::string headersInstalledBy(StringRef Makefile) {
  StringMap<std::string> Variables;
  std::string Files, Patterns;
  for (const StringRef Line : split(Makefile, '\n')) {
    if (Line.take_front() != "\t") {
      const auto [Name, Value] = Line.split('=');
      Variables["$(" + Name.trim(" +:?").str() + ")"] += " " + Value.str();
      continue;
    }
    SmallVector<StringRef> Words;
    SplitString(Line.ltrim("\t@-"), Words);
    if (Words.size() < 3 || !Words.back().contains_insensitive("inc") ||
        !matchesAny(Words[0], "install cp $(INSTALL*) $(CP)"))
      continue;
    for (const StringRef Word :
         ArrayRef<StringRef>(Words).drop_front().drop_back())
      Files += " " + (Variables.count(Word) ? Variables[Word] : Word.str());
  }
  SmallVector<StringRef> Words;
  SplitString(Files, Words);
  for (const StringRef Word : Words)
    if (sys::path::extension(Word) == ".h" && !Word.contains('*'))
      Patterns += "*/" + sys::path::filename(Word).str() + " ";
    else if (Word.find_first_of("$*") != StringRef::npos &&
             !Word.contains("DESTDIR"))
      return "";
  return Patterns;
}

BuildSystem::BuildSystem(const std::string &Dir,
                         ArrayRef<CompileCommand> Commands)
    : Dir(Dir) {
  SourceDir = StringRef(readTrustedFile(Dir + "/CMakeCache.txt"))
                  .split("\nCMAKE_HOME_DIRECTORY:INTERNAL=")
                  .second.split('\n')
                  .first.str();
  readNinja();
  readCMakeLinkScripts();
  readCMakeInstallScript(Dir);
  readMesonInfo();
  std::set<std::string> Dirs = {Dir};
  for (const CompileCommand &C : Commands) {
    Dirs.insert(C.Directory);
    for (const std::string &Flag : C.Flags)
      addLinkFlag(Flag);
  }
  if (TargetsOfObject.empty())
    for (const std::string &Each : Dirs)
      for (const char *Name : {"/Makefile", "/makefile", "/GNUmakefile"})
        readMakefile(Each + Name);
  InstallsHeaders |= !InstalledHeaders.empty();
}

void BuildSystem::addLinkFlag(const std::string &Word) {
  if (matchesAny(Word, "-l* -L/* /*.so /*.so.* /*.a") && Word != "-l" &&
      !StringRef(Word).contains('$') && !StringRef(Word).contains(Dir + "/") &&
      !is_contained(LinkFlags, Word))
    LinkFlags.push_back(Word);
}

void BuildSystem::addLinkStep(StringRef Output, ArrayRef<std::string> Words,
                              StringRef Cwd, bool IsDefault) {
  BuildTarget Target = targetNamed(Output);
  Target.IsDefault = IsDefault;
  for (const std::string &Word : Words)
    if (sys::path::extension(Word) == ".o")
      TargetsOfObject[absolutePath(Word, Cwd)].push_back(Target);
    else
      addLinkFlag(Word);
}

void BuildSystem::readNinja() {
  std::string Text = readTrustedFile(Dir + "/build.ninja");
  // Ninja escapes spaces with `$`, where a shell uses a backslash.
  std::replace(Text.begin(), Text.end(), '$', '\\');
  const StringSet<> Default = defaultTargets(Text);
  for (StringRef Line : split(Text, '\n')) {
    if (Line.consume_front("build ")) {
      const auto [Outputs, Inputs] = Line.split(": ");
      if (!Inputs.split(' ').first.contains("_LINKER"))
        continue;
      for (const std::string &Output :
           splitCommandLine(Outputs.split(" |").first, Dir))
        addLinkStep(Output, splitCommandLine(Inputs, Dir), Dir,
                    Default.empty() || Default.count(Output));
    } else if (const auto [Name, Value] = Line.split('=');
               matchesAny(Name.trim(), "LINK_LIBRARIES LINK_PATH LINK_ARGS")) {
      for (const std::string &Word : splitCommandLine(Value, Dir))
        addLinkFlag(Word);
    }
  }
}

void BuildSystem::readCMakeLinkScripts() {
  const std::string List =
      readTrustedFile(Dir + "/CMakeFiles/TargetDirectories.txt");
  const StringSet<> Default =
      defaultTargets(readTrustedFile(Dir + "/CMakeFiles/Makefile2"));
  for (const StringRef Target : splitNonEmpty(List, '\n')) {
    const bool IsDefault =
        Default.empty() ||
        Default.count(relativeTo(Dir, realPath(Target)) + "/all");
    const StringRef Cwd = Target.rsplit("/CMakeFiles/").first;
    const std::vector<std::string> Words =
        splitCommandLine(readTrustedFile(Target + "/link.txt"), Cwd);
    if (const auto Output = selectFlags(Words, "-o"); !Output.empty())
      addLinkStep(Output.back(), Words, Cwd, IsDefault);
    else if (const auto Archives = selectFlags(Words, "*.a"); !Archives.empty())
      addLinkStep(Archives[0], Words, Cwd, IsDefault);
  }
}

void BuildSystem::readCMakeInstallScript(const std::string &Subdir) {
  const std::string Script = readRegularFile(Subdir + "/cmake_install.cmake");
  for (const StringRef Command : drop_begin(split(Script, "file(INSTALL "))) {
    InstallsFiles = true;
    const auto [Options, Files] = Command.split(')').first.split(" FILES");
    if (Options.contains("/bin\" TYPE EXECUTABLE"))
      InstalledPrograms.insert(targetNamed(Files.trim(" \n\"")).Name);
    if (Options.contains("/include"))
      for (const StringRef Path : split(Files, "\""))
        if (sys::path::is_absolute(Path))
          InstalledHeaders +=
              sys::fs::is_directory(Path)
                  ? realPath(Path) + "/* "
                  : "*/" + sys::path::filename(Path).str() + " ";
  }
  if (!Script.empty())
    for (const std::string &Entry : listDirectory(Subdir))
      if (!sys::fs::is_symlink_file(Entry))
        readCMakeInstallScript(Entry);
}

void BuildSystem::readMesonInfo() {
  const json::Object Info = objectIn(Dir + "/meson-info/meson-info.json"),
                     Installed =
                         objectIn(Dir + "/meson-info/intro-installed.json");
  if (const json::Object *Dirs = Info.getObject("directories"))
    SourceDir = textOf(*Dirs, "source");
  for (const auto &Entry : Installed) {
    const StringRef From = Entry.first;
    InstallsFiles = true;
    if (StringRef(textOf(Installed, From)).contains("/bin/"))
      InstalledPrograms.insert(targetNamed(From).Name);
    if (StringRef(textOf(Installed, From)).contains("/include"))
      InstalledHeaders +=
          realPath(From) + (sys::fs::is_directory(From) ? "/* " : " ");
  }
}

void BuildSystem::readMakefile(const std::string &Path) {
  std::string Text = readTrustedFile(Path);
  for (size_t At = 0; (At = Text.find("\\\n", At)) != std::string::npos;)
    Text.replace(At, 2, "  ");
  // Automake defines includedir whether or not it is used.
  const bool IsAutomake = StringRef(Text).contains("generated by automake");
  if (!IsAutomake)
    InstalledHeaders += headersInstalledBy(Text);
  for (const StringRef Line : split(Text, '\n')) {
    InstallsFiles |= Line.split(':').first.rtrim() == "install";
    InstallsHeaders |=
        !IsAutomake &&
        (Line.contains_insensitive("includedir") ||
         Line.contains(")/include") || Line.contains("}/include") ||
         Line.contains("INSTALL_INC"));
    const StringRef Name = Line.split('=').first.rtrim(" \t+:?");
    const bool IsHeaders =
        matchesAny(Name, "*_HEADERS") && !Name.contains("noinst") && IsAutomake;
    InstallsHeaders |= IsHeaders;
    if (Name.contains('#') ||
        (!IsHeaders && !matchesAny(Name, "*LIBS *_LIBADD *LDADD *LDFLAGS")))
      continue;
    for (const std::string &Word :
         splitCommandLine(Line.split('=').second, Dir))
      if (IsHeaders && sys::path::extension(Word) == ".h")
        InstalledHeaders += "*/" + sys::path::filename(Word).str() + " ";
      else
        addLinkFlag(Word);
  }
}

std::vector<BuildTarget>
BuildSystem::targetsOf(const CompileCommand &Command) const {
  if (const auto It = TargetsOfObject.find(Command.Output);
      It != TargetsOfObject.end())
    return It->second;
  StringRef Name = sys::path::filename(Command.Output);
  if (!Name.empty() && !matchesAny(Name, "*.o *.lo *.obj *.os *.d null"))
    return {targetNamed(Name)}; // The command also links.
  // Automake puts the name of the target before that of the object.
  if (Name.consume_back(("-" + sys::path::stem(Command.File) + ".o").str())) {
    const bool IsLibrary = Name.consume_back("_la") || Name.consume_back("_a");
    return {{IsLibrary ? BuildTarget::StaticLibrary : BuildTarget::Executable,
             Name.str()}};
  }
  return {{StringRef(Command.Output).contains("/.libs/")
               ? BuildTarget::SharedLibrary
               : BuildTarget::Unknown,
           ""}};
}

} // namespace transver
