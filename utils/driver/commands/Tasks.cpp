//===- Tasks.cpp - transver tasks -----------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Transforms sets of verification tasks. Each pair of a program and a property
// becomes a reachability task.
//
//===----------------------------------------------------------------------===//

#include "driver/commands/Commands.h"
#include "driver/portfolio/Models.h"
#include "driver/program/Claims.h"
#include "driver/program/TaskFile.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "shared/OwnFiles.h"
#include "shared/TextFile.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FileUtilities.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Regex.h"
#include "llvm/Support/raw_ostream.h"
#include <algorithm>
#include <glob.h>
#include <mutex>
#include <set>
#include <unistd.h>

using namespace llvm;

namespace transver {
namespace {

/// The unit of transformation: a verification task and one of its properties.
struct Job {
  TaskFile Task;
  TaskFile::Property Property;
  std::string Name; ///< The outputs' relative path, without extension.
};

/// Collects task files from \p Named: a task file, a `.set` file with one
/// pattern per line, or a directory. The directory \p Output is skipped.
bool findTasks(StringRef Named, StringRef Output,
               std::set<std::string> &Found) {
  if (sys::fs::is_directory(Named)) {
    std::error_code Error;
    for (sys::fs::recursive_directory_iterator It(Named, Error), End;
         It != End && !Error; It.increment(Error))
      if (sys::fs::equivalent(It->path(), Output))
        It.no_push();
      else if (isTaskFile(It->path()))
        Found.insert(It->path());
    if (Error)
      fail("cannot read the directory '" + Named + "': " + Error.message());
    return !Error;
  }
  if (sys::path::extension(Named) != ".set") {
    Found.insert(Named.str());
    return true;
  }
  auto Buffer = readTextFile(Named);
  if (!Buffer)
    return reportFailure("cannot read '" + Named +
                         "': " + Buffer.getError().message());
  bool IsGood = true;
  for (const auto &[Number, Text] : contentLines((*Buffer)->getBuffer())) {
    const StringRef Line = StringRef(Text).split('#').first.trim();
    SmallString<256> Pattern;
    for (const char C : sys::path::parent_path(Named))
      Pattern +=
          (StringRef("*?[\\").contains(C) ? "\\" : "") + std::string(1, C);
    sys::path::append(Pattern, Line);
    glob_t Matches;
    if (glob(Pattern.c_str(), 0, nullptr, &Matches) == 0) {
      for (size_t I = 0; I < Matches.gl_pathc; ++I)
        if (isTaskFile(Matches.gl_pathv[I]))
          Found.insert(Matches.gl_pathv[I]);
    } else {
      errs() << Named << ':' << Number << ": error: no file matches '" << Line
             << "'\n";
      IsGood = false;
    }
    globfree(&Matches);
  }
  return IsGood;
}

/// Returns true if the property file \p Path states a goal of test generation,
/// which has no verdict.
bool isCoverageProperty(StringRef Path) {
  auto Buffer = readTextFile(Path);
  return Buffer && Regex("^[ \t]*COVER[ \t]*\\(", Regex::Newline)
                       .match((*Buffer)->getBuffer());
}

/// A progress bar, shown only on a terminal.
class Progress {
public:
  explicit Progress(size_t Total)
      : Total(Total), IsShown(isatty(STDERR_FILENO)) {}
  void show(size_t Done) {
    if (!IsShown || !Total)
      return;
    constexpr size_t Width = 40;
    size_t Full = Width * Done / Total;
    errs() << "\r[" << std::string(Full, '=') << std::string(Width - Full, ' ')
           << "] " << Done << '/' << Total;
  }
  void clear() {
    if (IsShown)
      errs() << "\r" << std::string(64, ' ') << "\r";
  }

private:
  size_t Total;
  bool IsShown;
};

bool isNewer(StringRef A, StringRef B) {
  sys::fs::file_status Of[2];
  return !sys::fs::status(A, Of[0]) && !sys::fs::status(B, Of[1]) &&
         Of[0].getLastModificationTime() >= Of[1].getLastModificationTime();
}

bool writeText(const std::string &Path, StringRef Text, std::string &Reason) {
  // The user may have the same property file already.
  if (std::string Objection = objectionToWriting(Path); !Objection.empty()) {
    if (readTrustedFile(Path) == Text)
      return true;
    Reason = Objection;
    return false;
  }
  std::error_code Error = writeWholeFile(Path, Text);
  if (Error)
    Reason = "cannot write '" + Path + "': " + Error.message();
  return !Error;
}

enum class Outcome { Made, Kept, Failed };

class Runner {
public:
  Runner(const Arguments &Args, std::string Output,
         const TemporaryDirectory &Dir)
      : Args(Args), Output(std::move(Output)), Dir(Dir) {
    for (StringRef Name : {ProfileOption.Name, AvoidOption.Name,
                           InputSizeOption.Name, BoundsOption.Name, "--clang"})
      if (Args.has(Name))
        Given.insert(Given.end(), {Name.str(), Args.get(Name).str()});
    for (const auto &[Name, Value] : Args.Options)
      if (Name == ModelsOption.Name)
        Given.insert(Given.end(), {Name, Value});
    for (const std::string &Arg : Args.PluginArgs)
      Given.push_back("--" + Arg);
    Made = "# Made by: transver tasks";
    if (!Given.empty())
      Made += " " + join(Given, " ");
    if (!Args.ClangFlags.empty())
      Made += " -- " + join(Args.ClangFlags, " ");
    std::replace(Made.begin(), Made.end(), '\n', ' ');
    Made += '\n';
  }

  /// Transforms the task \p J, the only one with this \p Number. Sets \p Reason on failure.
  Outcome run(const Job &J, size_t Number, std::string &Reason) {
    SmallString<256> Base(Output);
    sys::path::append(Base, J.Name);
    const std::string Program = (Base + ".c").str(),
                      Task = (Base + ".yml").str();
    const std::string &Input = J.Task.Inputs[0];
    // The task file is written last, so its presence implies complete output.
    // The headers of a program are not known, so it must have none.
    if (isNewer(Task, Input) && isNewer(Task, J.Task.Path) &&
        isNewer(Task, J.Property.File) &&
        all_of(Args.namedFiles(),
               [&](StringRef File) { return isNewer(Task, File); }) &&
        selectFlags(Args.ClangFlags, "-include* -imacros* @*").empty() &&
        !Regex("#[ \t]*include").match(readTrustedFile(Input)) &&
        sys::fs::exists(Program) && wasMadeAlike(Task))
      return Outcome::Kept;
    if (std::error_code Error =
            sys::fs::create_directories(sys::path::parent_path(Base))) {
      Reason = "cannot create the directory: " + Error.message();
      return Outcome::Failed;
    }
    const std::string Report = Dir.file("report" + utostr(Number)),
                      Log = Dir.file("log" + utostr(Number));
    const FileRemover RemovesReport(Report), RemovesLog(Log);
    std::vector<std::string> Command = {DriverPath,
                                        "transform",
                                        "--form=preprocessed",
                                        "--program=whole",
                                        "--standalone=no",
                                        "--property",
                                        J.Property.File,
                                        "-o",
                                        Program,
                                        "--report",
                                        Report};
    Command.insert(Command.end(), Given.begin(), Given.end());
    Command.insert(Command.end(), {Input, "--"});
    if (J.Task.Is32)
      Command.push_back("-m32");
    append_range(Command, Args.ClangFlags);
    const ProcessStatus E = runProcess(Command, "", Log, {after(30 * 60)});
    if (!E.exitedWith(0)) {
      Reason = firstError(readTrustedFile(Log), E);
      return Outcome::Failed;
    }
    Claim Alarm, Soundness;
    if (!readClaims(Report, Alarm, Soundness, Reason))
      return Outcome::Failed;
    return writeText(Task, taskText(J, Program, Alarm, Soundness), Reason)
               ? Outcome::Made
               : Outcome::Failed;
  }

private:
  /// Returns true if the existing task file \p Task was generated with the same
  /// options as those of this run.
  bool wasMadeAlike(const std::string &Task) const {
    return StringRef(readTrustedFile(Task)).consume_front(Made);
  }

  static std::string firstError(StringRef Log, const ProcessStatus &E) {
    for (StringRef Line : splitNonEmpty(Log, '\n'))
      if (Line.contains("error: "))
        return Line.str();
    return describe(E);
  }

  /// Returns the new task file. It keeps the expected verdict only if the
  /// transformation is guaranteed to preserve it.
  std::string taskText(const Job &J, StringRef Program, const Claim &Alarm,
                       const Claim &Soundness) {
    std::string Text =
        Made + "format_version: '2.0'\n\ninput_files: '" +
        join(split(sys::path::filename(Program), '\''), "''") +
        "'\n\nproperties:\n  - property_file: " + propertyFile(J) + "\n";
    bool IsFalse = J.Property.Expected == TaskFile::Verdict::False;
    if (J.Property.Expected != TaskFile::Verdict::Unknown &&
        (IsFalse ? Soundness : Alarm).Refusal.empty())
      Text += IsFalse ? "    expected_verdict: false\n"
                      : "    expected_verdict: true\n";
    return Text + "\noptions:\n  language: C\n  data_model: " +
           (J.Task.Is32 ? "ILP32" : "LP64") + "\n";
  }

  static std::string propertyFile(const Job &J) {
    std::string Up;
    for (char C : J.Name)
      if (C == '/')
        Up += "../";
    return Up + "unreach-call.prp";
  }

  const Arguments &Args;
  std::string Output;
  const TemporaryDirectory &Dir;
  std::vector<std::string> Given; ///< Options for `transver transform`.
  /// The comment line that records the options in each generated task file.
  std::string Made;
};

int tasks(const Arguments &Args) {
  if (Args.Files.empty())
    return fail("no tasks specified, see 'transver tasks --help'");
  std::string Output = Args.get("-o").str();
  if (Output.empty())
    return fail("no output directory specified; use -o");

  std::set<std::string> Files;
  bool IsGood = true;
  for (const std::string &Named : Args.Files)
    IsGood &= findTasks(Named, Output, Files);
  if (Files.empty())
    return IsGood ? fail("no verification tasks were found") : 1;

  // Count the skipped tasks by reason.
  std::vector<Job> Jobs;
  size_t Others = 0, Broken = 0;
  for (const std::string &File : Files) {
    TaskFile Task;
    if (!readTaskFile(File, Task)) {
      ++Broken;
      continue;
    }
    for (const TaskFile::Property &P : Task.Properties) {
      StringRef Property = sys::path::stem(P.File);
      if (!Task.IsC || Task.Inputs.size() != 1 ||
          (Args.has("--property") ? Args.get("--property") != Property
                                  : isCoverageProperty(P.File))) {
        ++Others;
        continue;
      }
      SmallString<256> Name(sys::path::relative_path(File));
      sys::path::remove_dots(Name, /*remove_dot_dot=*/true);
      while (StringRef(Name).substr(0, 3) == "../")
        Name = StringRef(Name).drop_front(3);
      sys::path::replace_extension(Name, Property);
      Jobs.push_back({Task, P, Name.str().str()});
    }
  }

  const CleanupScope Tidy;
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return 1;
  std::string Reason;
  if (std::error_code Error = sys::fs::create_directories(Output))
    return fail("cannot create the directory '" + Output +
                "': " + Error.message());
  if (!writeText(Output + "/unreach-call.prp",
                 "CHECK( init(main()), LTL(G ! call(reach_error())) )\n",
                 Reason))
    return fail(Reason);

  Runner Run(Args, Output, Dir);
  Progress Bar(Jobs.size());
  std::mutex Lock;
  size_t Count[3] = {0, 0, 0}, Done = 0;
  inParallel(Jobs.size(), Args.jobs(), [&](size_t I) {
    std::string Reason;
    const Outcome O = Run.run(Jobs[I], I, Reason);
    if (stopSignal())
      return;
    const std::lock_guard<std::mutex> Held(Lock);
    ++Count[static_cast<unsigned>(O)];
    if (O == Outcome::Failed) {
      Bar.clear();
      errs() << Jobs[I].Task.Path << ": " << Reason << '\n';
    }
    Bar.show(++Done);
  });
  Bar.clear();
  if (int Signal = stopSignal())
    return 128 + Signal;
  outs() << Count[0] << " made, " << Count[1] << " kept, " << Count[2] + Broken
         << " failed";
  if (Others)
    outs() << ", " << Others << " of other kinds";
  outs() << '\n';
  return !IsGood || Broken || Count[2] ? 1 : 0;
}

} // namespace

const CommandInfo TasksCommand = {
    "tasks",
    "-o FOLDER [OPTION]... (FILE.yml | FILE.set | FOLDER)... [-- "
    "CLANG-FLAG...]",
    "Transforms verification tasks into tasks for a verifier of reachability:\n"
    "a program, its task file, and the expected verdict. Existing output that "
    "is\n"
    "newer than its task is kept, if it was made with the same options.",
    ForTasks | ForWeaving,
    /*ForwardsPluginArgs=*/true,
    tasks};

} // namespace transver
