//===- OutputPath.cpp - Where the output is written -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "frontend/OutputPath.h"
#include "shared/OwnFiles.h"
#include "shared/Reported.h"
#include "support/Compat.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/Path.h"
#include <unistd.h>

using namespace clang;

namespace transver {
namespace {

namespace fs = llvm::sys::fs;
namespace path = llvm::sys::path;

/// Returns true if Path looks like a temporary object file of Clang's driver:
/// Stem, `-` and six hexadecimal digits, in the temporary directory.
bool isDriversTemporary(StringRef Path, StringRef Stem) {
  SmallString<128> Temporary;
  path::system_temp_directory(true, Temporary);
  StringRef Name = path::stem(Path);
  if (path::parent_path(Path) != StringRef(Temporary) ||
      !compat::startsWith(Name, (Stem + "-").str()))
    return false;
  StringRef Digits = Name.drop_front(Stem.size() + 1);
  return Digits.size() == 6 && llvm::all_of(Digits, llvm::isHexDigit);
}

StringRef stemOfInput(StringRef Input) {
  return Input == "-" ? "stdin" : path::stem(Input);
}

/// Returns the path of the object file without its extension, or the stem of
/// \p Input if the user gets no such file.
std::string stemOfObject(const CompilerInstance &CI, StringRef Input) {
  SmallString<128> Path(CI.getFrontendOpts().OutputFile);
  const bool IsKept = !Path.empty() && !compat::startsWith(Path, "/dev/") &&
                      !isDriversTemporary(Path, path::stem(Input));
  path::replace_extension(Path, "");
  // `clang -c -` writes `-.o`.
  return (IsKept && Path != "-" ? Path.str() : stemOfInput(Input)).str();
}

/// Returns the end of the output's name, such as `.PROPERTY.c`.
std::string outputSuffix(const Options &Opts) {
  if (Opts.Automata.empty())
    return Opts.Condition.empty() ? ".identity.c" : ".residual.c";
  std::string Suffix;
  for (const Options::Source &Source : Opts.Automata)
    Suffix +=
        "." + (Source.IsFile ? path::stem(Source.Name).str() : Source.Name);
  return Suffix + ".c";
}

/// Returns the real path of the directory \p Path with a final slash, or an
/// empty string if there is no such directory.
std::string realDirectory(const Twine &Path) {
  SmallString<256> Real;
  if (!fs::is_directory(Path) || fs::real_path(Path, Real))
    return "";
  return (Real.str().rtrim('/') + "/").str();
}

/// Creates the directory below Opts.OutputDir that mirrors the directory of \p
/// Input, and returns its path with a final slash.
llvm::Expected<std::string> createMirror(StringRef Input, const Options &Opts) {
  const auto Fail = [](const Twine &Text) {
    return llvm::createStringError(llvm::inconvertibleErrorCode(), Text);
  };
  const auto Create = [&](const std::string &Path) -> llvm::Error {
    const std::error_code EC =
        fs::create_directories(Path, /*IgnoreExisting=*/true, fs::all_all);
    if (fs::is_directory(Path))
      return llvm::Error::success();
    return Fail("cannot create the directory '" + Path +
                "': " + (EC ? EC.message() : "a file has that name"));
  };
  if (llvm::Error E = Create(Opts.OutputDir))
    return E;
  // The working directory is no default: it varies within a recursive build, so
  // that files of the same name would overwrite each other.
  const std::string Root = realDirectory(
      Opts.SourceDir.empty() ? Opts.OutputDir + "/.." : Opts.SourceDir);
  if (Root.empty())
    return Fail("'source-dir=" + Opts.SourceDir + "' is not a directory");
  const std::string Source = realDirectory(
      path::has_parent_path(Input) ? path::parent_path(Input) : ".");
  const std::string Relative = compat::startsWith(Source, Root)
                                   ? Source.substr(Root.size())
                                   : "_outside" + Source;
  SmallVector<StringRef> Names;
  llvm::SplitString(Relative, Names, "/");
  std::string Mirror = Opts.OutputDir;
  for (const StringRef Name : Names) {
    Mirror += ("/" + Name).str();
    if (fs::is_symlink_file(Mirror))
      return Fail("'" + Mirror +
                  "' is a symbolic link, which may lead out of 'output-dir'");
    if (llvm::Error E = Create(Mirror))
      return E;
  }
  return Mirror + "/";
}

/// Returns true if ccache is recording this compilation. It then captures the
/// diagnostics, and passes the original standard error as another descriptor.
bool isRecordedByCcache() {
  const char *Uncached = std::getenv("UNCACHED_ERR_FD");
  fs::file_status Original, Current;
  int Descriptor = 0;
  return Uncached && llvm::to_integer(Uncached, Descriptor) &&
         !fs::status(Descriptor, Original) &&
         !fs::status(fileno(stderr), Current) &&
         !fs::equivalent(Original, Current);
}

/// Returns the files that the options of this run name for reading.
std::vector<std::string> inputsOf(StringRef Input, const Options &Opts,
                                  ArrayRef<std::string> Models) {
  std::vector<std::string> Inputs = {Input.str(),         Opts.Condition.File,
                                     Opts.Condition.Base, Opts.Library,
                                     Opts.Findings,       Opts.Proved};
  llvm::append_range(Inputs, Opts.With);
  llvm::append_range(Inputs, Models);
  for (const Options::Source &Source : Opts.Automata)
    if (Source.IsFile)
      Inputs.push_back(Source.Name);
  return Inputs;
}

/// Returns another source of the same Clang command that satisfies \p Collides. The
/// driver runs one child process for each source.
std::string findSibling(StringRef Input,
                        llvm::function_ref<bool(StringRef)> Collides) {
  const std::string Parent = "/proc/" + std::to_string(getppid());
  if (!fs::equivalent(Parent + "/exe", "/proc/self/exe"))
    return "";
  const auto Line = llvm::MemoryBuffer::getFileAsStream(Parent + "/cmdline");
  SmallVector<StringRef> Words;
  if (Line)
    (*Line)->getBuffer().split(Words, '\0');
  // With -save-temps, the input is an intermediate file.
  if (!llvm::is_contained(Words, Input))
    return "";
  StringRef Previous;
  for (const StringRef Word : Words)
    if (!llvm::is_contained(ArrayRef<StringRef>{"-o", "-include", "-imacros",
                                                "-Xclang", "-MF", "-MT"},
                            std::exchange(Previous, Word)) &&
        (compat::endsWith(Word, ".c") || compat::endsWith(Word, ".i")) &&
        fs::exists(Word) && !fs::equivalent(Word, Input) && Collides(Word))
      return Word.str();
  return "";
}

/// Returns true if \p Path holds a report of the plugin, which has no comment.
bool isReport(StringRef Path) {
  const auto Buffer = llvm::MemoryBuffer::getFile(Path);
  return Buffer && (*Buffer)->getBuffer().contains("\"automata\"") &&
         !llvm::errorToBool(
             reported::parse((*Buffer)->getBuffer()).takeError());
}

/// Removes what an earlier run has written, unless it is read-only. Doing so
/// before the work covers every kind of failure, even a crash.
void removeEarlierOutputs(const Options &Opts, ArrayRef<std::string> Inputs) {
  std::vector<std::string> Paths = {Opts.Output, Opts.Report};
  if (StringRef Stem = Opts.Output; Stem.consume_back(".c"))
    Paths.push_back((Stem + ".h").str());
  for (const std::string &Path : Paths)
    if (Path != "-" &&
        fs::get_file_type(Path, /*Follow=*/false) ==
            fs::file_type::regular_file &&
        (isOwnFile(Path) || (Path == Opts.Report && isReport(Path))) &&
        fs::can_write(Path) && objectionToWriting(Path, Inputs).empty())
      (void)fs::remove(Path);
}

} // namespace

bool chooseOutput(const CompilerInstance &CI, StringRef Input,
                  ArrayRef<std::string> Models, Options &Opts) {
  const auto Fail = [&](const Twine &Text) {
    error(CI.getDiagnostics(), Text);
    return false;
  };
  const auto IsFile = [](StringRef Path) {
    return !Path.empty() && Path != "-" && !compat::startsWith(Path, "/dev/");
  };
  const bool IsNamed = IsFile(Opts.Output), HasDefault = Opts.Output.empty();
  if (!Opts.OutputDir.empty()) {
    llvm::Expected<std::string> Mirror = createMirror(Input, Opts);
    if (!Mirror)
      return Fail(toString(Mirror.takeError()));
    Opts.Output = *Mirror + stemOfInput(Input).str() + outputSuffix(Opts);
  } else if (Opts.Output.empty() && Opts.Emit == EmitKind::Text) {
    Opts.Output =
        Opts.isDump() ? "-" : stemOfObject(CI, Input) + outputSuffix(Opts);
  }
  if (IsFile(Opts.Output) && isSamePath(Opts.Output, Opts.Report))
    return Fail("'" + Opts.Output + "' is the name of two outputs");
  if (const std::string Other =
          findSibling(Input,
                      [&](StringRef Source) {
                        return IsNamed || IsFile(Opts.Report) ||
                               (HasDefault && IsFile(Opts.Output) &&
                                Opts.OutputDir.empty() &&
                                path::stem(Source) == path::stem(Input));
                      });
      !Other.empty())
    return Fail("'" + Input + "' and '" + Other + "' would both write '" +
                (IsFile(Opts.Report) ? Opts.Report : Opts.Output) +
                "'; use 'output-dir=DIR', or one command for each");
  const std::vector<std::string> Inputs = inputsOf(Input, Opts, Models);
  for (const std::string &File : {Opts.Output, Opts.Report})
    if (const std::string Objection = objectionToWriting(File, Inputs);
        !Objection.empty())
      return Fail(Objection);
  removeEarlierOutputs(Opts, Inputs);
  // On a hit, the plugin does not run, but ccache repeats this message. It is
  // not about the program, so neither -w nor -Werror applies to it.
  for (const std::string &File : {Opts.Output, Opts.Report})
    if (!File.empty() && File != "-" && isRecordedByCcache())
      llvm::errs() << "warning: transver: ccache does not store '" << File
                   << "', which is missing or stale after a cache hit; set "
                      "CCACHE_DISABLE=1\n";
  return true;
}

} // namespace transver
