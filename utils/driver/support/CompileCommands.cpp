//===- CompileCommands.cpp - Compilation databases ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/CompileCommands.h"
#include "driver/support/Arguments.h"
#include "driver/support/Clang.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "driver/support/Toolchain.h"
#include "shared/Documents.h"
#include "shared/OptionInfo.h"
#include "shared/TextFile.h"
#include "shared/Wildcards.h"
#include "support/DriverOptions.h"
#include "clang/Tooling/JSONCompilationDatabase.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/Support/Allocator.h"
#include "llvm/Support/CommandLine.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/StringSaver.h"
#include "llvm/Support/VirtualFileSystem.h"
#include <map>
#include <mutex>
#include <optional>

using namespace llvm;

namespace transver {
namespace {

/// Wrappers that may precede the compiler in a command.
const StringRef Launchers[] = {"ccache", "distcc", "icecc", "sccache"};
/// By their names in Clang's table, the options that only concern outputs. A
/// precompiled header fits only the build's own flags.
constexpr char OutputOptions[] =
    "c S E M MM MD MMD MP MG o MF MT MQ MJ include-pch";
/// Likewise those whose value is a path.
constexpr char PathOptions[] =
    "I L B F isystem isystem-after iquote idirafter iprefix include imacros "
    "isysroot ivfsoverlay sysroot= resource-dir fprofile-use= specs= "
    "embed-dir=";

constexpr char InputFiles[] = "*.c *.i *.s *.S *.o *.cc *.cpp *.cxx *.C";

/// Returns the file that \p Path names for a process in \p Dir. There, `..` leaves the
/// target of a link, and not the link.
std::string resolve(StringRef Path, StringRef Dir) {
  std::string Plain = absolutePath(Path, Dir);
  const std::string Whole =
      (sys::path::is_absolute(Path) ? Path : Dir + "/" + Path).str();
  const size_t Up = StringRef(Whole + "/").rfind("/../");
  if (Up == StringRef::npos)
    return Plain;
  const std::string Parent = Whole.substr(0, Up + 3);
  return !sys::fs::exists(Parent) ||
                 sys::fs::equivalent(Parent, absolutePath(Parent, ""))
             ? Plain
             : absolutePath(realPath(Parent) + Whole.substr(Up + 3), "");
}

/// Replaces each `@FILE` in \p Argv, a command that runs in \p Dir, by its words.
std::vector<std::string> expandResponseFiles(ArrayRef<std::string> Argv,
                                             StringRef Dir) {
  if (none_of(Argv, [](StringRef Word) { return Word.consume_front("@"); }))
    return Argv;
  const auto Database = clang::tooling::expandResponseFiles(
      std::make_unique<clang::tooling::FixedCompilationDatabase>(
          absolutePath(Dir, ""), Argv),
      vfs::getRealFileSystem());
  // It adds the name of a tool, and that of the file.
  const std::vector<std::string> All =
      Database->getCompileCommands("")[0].CommandLine;
  return {All.begin() + 1, All.end() - 1};
}

/// Removes from \p Argv the words that run the compiler, such as `zig cc`, and
/// returns them without known launchers.
std::vector<std::string> takeCompiler(ArrayRef<std::string> &Argv,
                                      StringRef File, StringRef Dir) {
  std::vector<std::string> Words;
  for (; !Argv.empty() && !matchesAny(Argv[0], "-* @*") && Argv[0] != File &&
         !matchesAny(Argv[0], InputFiles);
       Argv = Argv.drop_front())
    if (!is_contained(Launchers, sys::path::filename(Argv[0])))
      Words.push_back(Argv[0]);
  if (Words.empty())
    Words = {"cc"}; // The default of distcc and icecc.
  else if (sys::path::filename(Words.back()) == "transver-cc")
    Words = {clangPath("")};
  else if (StringRef(Words[0]).contains('='))
    Words.insert(Words.begin(), "env");
  else if (StringRef(Words[0]).contains('/'))
    Words[0] = resolve(Words[0], Dir);
  return Words;
}

/// Spells the options for the preprocessor as ordinary ones, which they follow.
/// Removes those of transver-cc, and GCC's with a value that Clang's table lacks.
std::vector<std::string> unwrap(ArrayRef<std::string> Argv) {
  std::vector<std::string> Words, Inner;
  const std::vector<OptionInfo> Ours = optionsOf(ForCC);
  for (size_t I = 0; I < Argv.size(); ++I) {
    StringRef Word = Argv[I];
    const StringRef Next = I + 1 < Argv.size() ? Argv[I + 1].c_str() : "";
    if (Word.consume_front("-Wp,")) {
      for (const StringRef Part : split(Word, ','))
        // Here these take the name of the file.
        Inner.push_back(Part == "-MD" || Part == "-MMD" ? "-MF" : Part.str());
    } else if (Word == "-Xpreprocessor" ||
               (Word == "-Xclang" &&
                (matchesAny(Next, "-I* -include* -imacros -isystem -iquote") ||
                 (I > 1 && Argv[I - 2] == "-Xclang" && !Inner.empty() &&
                  Inner.back() == Argv[I - 1] &&
                  takesSeparateValue(Inner.back()))))) {
      Inner.push_back(Next.str());
      ++I;
    } else if (matchesAny(Word, "-dumpbase* -dumpdir -aux-info -wrapper") ||
               any_of(Ours, [&](const OptionInfo &O) {
                 return Word.split('=').first == O.Name;
               })) {
      I += !Word.contains('=');
    } else if (Word != "--") {
      Words.push_back(Word.str());
    }
  }
  append_range(Words, Inner);
  return Words;
}

/// Returns the first file \p Name in the directories that \p Args give for headers.
std::string findOnIncludePath(StringRef Name, const opt::InputArgList &Args,
                              StringRef Dir) {
  for (const StringRef Option : {"iquote", "I", "isystem", "idirafter"})
    for (const opt::Arg *A : Args)
      if (A->getOption().getName() == Option)
        if (std::string Path = resolve(Name, resolve(A->getValue(), Dir));
            sys::fs::exists(Path))
          return Path;
  return resolve(Name, "/usr/include");
}

/// Sets the flags and the output of \p Command, and returns its language if `-x` gives one.
std::string readFlags(ArrayRef<std::string> Argv, CompileCommand &Command) {
  const std::vector<std::string> Words = unwrap(Argv);
  std::vector<const char *> Texts;
  for (const std::string &Word : Words)
    Texts.push_back(Word.c_str());
  const opt::InputArgList Args = compat::parseDriverOptions(Texts);
  std::string Language, OfFile;
  std::vector<std::string> &Flags = Command.Flags;
  for (auto At = Args.begin(); At != Args.end(); ++At) {
    const opt::Arg &A = **At;
    const StringRef Name = A.getOption().getName(),
                    Value = A.getNumValues() ? A.getValue() : "";
    const auto Full = [&] { return resolve(Value, Command.Directory); };
    const auto Begin = Words.begin() + A.getIndex(),
               End = std::next(At) == Args.end()
                         ? Words.end()
                         : Words.begin() + (*std::next(At))->getIndex();
    const bool IsInput = A.getOption().getKind() == opt::Option::InputClass;
    if (IsInput ? Full() == Command.File : !matchesAny(Name, OutputOptions))
      Command.AsWritten.insert(Command.AsWritten.end(), Begin, End);
    if (IsInput) {
      if (matchesAny(Value, "*.a *.so") || Value.take_front() == "@")
        Flags.push_back(Value[0] == '@' ? Value.str() : Full());
      else if (Full() == Command.File)
        std::tie(OfFile, Command.Spellings[Full()]) =
            std::pair(Language, Value.str());
    } else if (Name == "x") {
      Language = Value == "none" ? "" : Value.str();
    } else if (matchesAny(Name, OutputOptions)) {
      if (Name == "o")
        Command.Output = Full();
    } else if (Name == "D" || Name == "U") {
      Flags.push_back(("-" + Name + Value).str());
    } else if (matchesAny(Name, PathOptions)) {
      // A forced include that is not in the directory is found on the include path.
      const bool Stays = Value == "-" || matchesAny(Value, "=* $SYSROOT*") ||
                         (matchesAny(Name, "include imacros specs=") &&
                          !sys::fs::exists(Full()));
      const std::string Flag = (A.getOption().getPrefix() + Name).str(),
                        Path = Stays ? Value.str()
                                     : Full() + (Value.take_back() == "/" &&
                                                         Name.size() > 1
                                                     ? "/"
                                                     : "");
      if (!Stays && matchesAny(Name, "I isystem iquote idirafter"))
        Command.Spellings.emplace(Full() + "/", Value.rtrim('/').str() + "/");
      if (Name.size() == 1 || Name.back() == '=' || Name == "isystem-after")
        Flags.push_back(Flag + Path);
      else
        Flags.insert(Flags.end(), {Flag, Path});
    } else {
      Flags.insert(Flags.end(), Begin, End);
    }
  }
  // Clang would look for such a forced include in our directory first.
  for (size_t I = 1; I < Flags.size(); ++I)
    if (matchesAny(Flags[I - 1], "-include -imacros") &&
        sys::path::is_relative(Flags[I]) && sys::fs::exists(Flags[I]))
      Flags[I] = findOnIncludePath(Flags[I], Args, Command.Directory);
  return OfFile;
}

constexpr StringRef DatabaseName = "compile_commands.json";

bool hasBuildAsInput(const Compilation &Source) {
  return Source.Files.size() == 1 &&
         sys::path::filename(Source.Files[0]) == DatabaseName;
}

} // namespace

bool readDatabase(StringRef Path, std::vector<CompileCommand> &Units) {
  const auto Buffer = readTextFile(Path);
  if (!Buffer)
    return reportFailure("cannot read '" + Path +
                         "': " + Buffer.getError().message());
  const StringRef Text = (*Buffer)->getBuffer();
  // Clang's reader neither locates a syntax error nor limits the nesting.
  if (Error E = parseJSON(json::isUTF8(Text) ? Text.str() : json::fixUTF8(Text))
                    .takeError())
    return reportFailure("'" + Path + "': " + toString(std::move(E)));
  std::string Problem;
  const auto Database = clang::tooling::JSONCompilationDatabase::loadFromBuffer(
      Text, Problem, clang::tooling::JSONCommandLineSyntax::Gnu);
  if (!Database)
    return reportFailure("'" + Path +
                         "' is not a compilation database: " + Problem);
  std::vector<std::string> Skipped;
  for (const auto &Entry : Database->getAllCompileCommands()) {
    CompileCommand U;
    U.Directory = resolve(Entry.Directory,
                          absolutePath(sys::path::parent_path(Path), ""));
    U.File = resolve(Entry.Filename, U.Directory);
    ArrayRef<std::string> Rest = Entry.CommandLine;
    U.Compiler = takeCompiler(Rest, Entry.Filename, U.Directory);
    const std::string Language =
        readFlags(expandResponseFiles(Rest, U.Directory), U);
    const bool HasSuffix = matchesAny(U.File, "*.c *.i");
    if (matchesAny(U.Output, "*.pch *.gch") || matchesAny(Language, "*-header"))
      continue;
    if (Language == "c" && (!HasSuffix || matchesAny(U.File, "*.i")))
      U.Flags.push_back("-xc");
    if (isOtherLanguage(U.File) ||
        (Language.empty() ? HasSuffix : matchesAny(Language, "c cpp-output")))
      Units.push_back(std::move(U));
    else
      Skipped.push_back(Entry.Filename);
  }
  if (!Skipped.empty())
    errs() << "transver: note: not checked, because the build does not compile "
              "them as C: "
           << abbreviateList(Skipped) << '\n';
  return true;
}

bool isCXXFile(StringRef File) {
  return matchesAny(File, "*.cc *.cpp *.cxx *.C");
}

bool isAssemblyFile(StringRef File) { return matchesAny(File, "*.s *.S"); }

std::vector<std::string> splitCommandLine(StringRef Line, StringRef Dir) {
  BumpPtrAllocator Memory;
  StringSaver Saver(Memory);
  SmallVector<const char *, 64> Words;
  cl::TokenizeGNUCommandLine(Line, Saver, Words);
  return expandResponseFiles(
      std::vector<std::string>(Words.begin(), Words.end()), Dir);
}

std::vector<std::string> fileMacroFlags(const CompileCommand &Command,
                                        StringRef File) {
  std::map<std::string, std::string> Names = Command.Spellings;
  if (auto Own = Names.extract(Command.File)) {
    // The files of one directory then have the same flags.
    const StringRef Base = sys::path::filename(File);
    StringRef Spelling = Own.mapped();
    if (File != Base && Spelling.consume_back(Base))
      File.consume_back(Base);
    Names[File.str()] = Spelling.str();
  }
  const std::vector<std::string> Maps =
      selectFlags(Command.Flags, "-ffile-prefix-map=* -fmacro-prefix-map=*");
  std::vector<std::string> Flags;
  for (auto [Ours, Theirs] : Names) {
    if (Ours == Theirs || StringRef(Ours).contains('='))
      continue;
    for (const std::string &Map : reverse(Maps))
      if (const auto [Old, New] = StringRef(Map).split('=').second.split('=');
          Theirs.rfind(Old.str(), 0) == 0) {
        Theirs.replace(0, Old.size(), New.str());
        break;
      }
    Flags.push_back("-fmacro-prefix-map=" + Ours + "=" + Theirs);
  }
  // Otherwise a map removes `./` from all names.
  if (LLVM_VERSION_MAJOR >= 15 && !Flags.empty() && Maps.empty())
    Flags.push_back("-fno-file-reproducible");
  return Flags;
}

BuildCommand buildCommandOf(const CompileCommand &Command,
                            ArrayRef<std::string> UserFlags) {
  CompileCommand Added;
  Added.Directory = realPath(".");
  readFlags(UserFlags, Added);
  BuildCommand Build = {Command.File, Command.Directory, Command.Compiler,
                        Command.Flags};
  append_range(Build.ClangFlags, UserFlags);
  append_range(Build.Words,
               selectFlags(Command.AsWritten, "-fplugin* -save-temps* -g*",
                           /*Matching=*/false));
  append_range(
      Build.Words,
      selectFlags(Added.Flags,
                  "-D* -U* -I* -i* -std=* -O* -m32 -m64 -f*signed-char"));
  return Build;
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

std::set<std::string> configurationOf(const Compilation &Source) {
  std::set<std::string> Key;
  std::string Text;
  for (const std::string &Flag : selectFlags(Source.ClangFlags, "-D*")) {
    const auto [Name, Value] = StringRef(Flag).drop_front(2).split('=');
    if (Value.empty() || Value == "1"
            ? matchesAny(Name,
                         "*SHARED* *STATIC* *DYNAMIC* *DLL* *PIC *PIE *EXPORT* "
                         "*BUILD* *HIDDEN* *VISIB*")
            : Value.contains('"') || Value.contains("__attribute")) {
      if (Text.empty() && !Source.Files.empty())
        Text = readTrustedFile(Source.Files[0]);
      if (Value.contains("__attribute") || !StringRef(Text).contains(Name))
        continue;
    }
    Key.insert(Flag);
  }
  std::string Others = join(semanticFlags(Source.ClangFlags), " ");
  for (const std::string &Flag :
       selectFlags(Source.ClangFlags, "-I* -i* -U* -std=* -ansi"))
    // Meson gives each target a directory, which mostly has only its objects.
    if (StringRef Dir = Flag;
        !Dir.consume_front("-I") ||
        any_of(listDirectory(realPath(Dir)), [](StringRef File) {
          return !matchesAny(File, "*.o *.d *.gcno *.gcda *.symbols");
        }))
      Others += " " + Flag;
  Key.insert(Others);
  return Key;
}

/// Appends to \p Found the distinct ways in which the database \p Path compiles \p
/// File. Returns false after reporting an error.
static bool findConfigurations(const Compilation &Source, StringRef Path,
                               const std::string &File,
                               std::vector<CompileCommand> &Found) {
  const std::string Full = absolutePath(File, "");
  std::set<std::set<std::string>> Seen;
  for (const CompileCommand &Listed : *readCompileCommands(Path)) {
    if (sys::path::filename(Listed.File) != sys::path::filename(File) ||
        (Listed.File != Full && !sys::fs::equivalent(Listed.File, File)) ||
        isOtherLanguage(Full))
      continue;
    CompileCommand U = Listed;
    std::string Clang;
    if (!findClang(clangPath(Source.Clang), Clang))
      return false;
    if (Error E = translateForClang(Clang, U))
      return reportFailure(toString(std::move(E)));
    if (!Found.empty() &&
        targetOfFlags(U.Flags) != targetOfFlags(Found[0].Flags))
      return reportFailure(
          "'" + Path + "' compiles '" + File +
          "' for several targets; use a database for one of them");
    if (Seen.insert(configurationOf({{File}, U.Flags, "", ""})).second)
      Found.push_back(std::move(U));
  }
  return !Found.empty() ||
         reportFailure("'" + Path + "' has no command for '" + File + "'");
}

bool useCompileCommands(Compilation &Source, size_t *Configurations) {
  const std::string Path = databaseOf(Source);
  if (Configurations)
    *Configurations = 1;
  if (Path.empty())
    return true;
  if (!filesOfBuild(Source, Source.Files))
    return false;
  if (readCompileCommands(Path)->empty())
    return true;
  std::optional<CompileCommand> First;
  std::vector<std::string> Maps;
  Source.Build.clear();
  for (const std::string &File : Source.Files) {
    std::vector<CompileCommand> Found;
    if (!findConfigurations(Source, Path, File, Found))
      return false;
    if (Configurations)
      *Configurations = std::max(*Configurations, Found.size());
    else if (Found.size() > 1 && !Source.Configuration)
      errs() << "transver: note: the build compiles '" << File << "' in "
             << Found.size() << " configurations; using the first\n";
    CompileCommand &Own = Found
        [std::min(std::max<size_t>(Source.Configuration, 1), Found.size()) - 1];
    if (First && First->Flags != Own.Flags)
      return reportFailure(
          "'" + First->File + "' and '" + Own.File +
          "' are compiled with different flags; the files of one "
          "program must use the same flags");
    append_range(Maps, fileMacroFlags(Own, File));
    Source.Build.push_back(buildCommandOf(Own, Source.ClangFlags));
    if (!First)
      First = std::move(Own);
  }
  append_range(First->Flags, std::set(Maps.begin(), Maps.end()));
  Source.ClangFlags.insert(Source.ClangFlags.begin(), First->Flags.begin(),
                           First->Flags.end());
  return true;
}

} // namespace transver
