//===- Reproducer.cpp - Reproducing a violation without TransVer ----------===//

#include "driver/replay/Reproducer.h"
#include "driver/support/Limits.h"
#include "driver/support/Process.h"
#include "driver/support/Target.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"

using namespace llvm;

namespace transver {
namespace {

/// Returns true if the program output \p Log mentions the file and line of the
/// violation in \p C, or of one of the violation's notes.
bool mentionsViolation(StringRef Log, const Counterexample &C) {
  auto Names = [&](const SourceLine &Where) {
    if (!Where.Line)
      return false;
    std::string Place =
        (sys::path::filename(Where.File) + ":" + Twine(Where.Line)).str();
    for (size_t At = Log.find(Place); At != StringRef::npos;
         At = Log.find(Place, At + 1))
      if (At + Place.size() == Log.size() || !isDigit(Log[At + Place.size()]))
        return true;
    return false;
  };
  for (const Counterexample::Event &E : C.Events) {
    if (E.K != Counterexample::Event::Kind::Violation)
      continue;
    if (Names(E.Where))
      return true;
    for (const auto &[Where, Text] : E.Notes)
      if (Names(Where))
        return true;
  }
  return false;
}

/// Returns "clang" if that resolves to \p Clang, and the full path otherwise.
std::string nameOf(const std::string &Clang) {
  ErrorOr<std::string> Usual = sys::findProgramByName("clang");
  return Usual && sys::fs::equivalent(*Usual, Clang) ? "clang" : Clang;
}

} // namespace

std::string reproducerCommand(const ProgramOptions &Source,
                              std::vector<std::string> Flags,
                              const ProgramInputs &Inputs) {
  const std::string Program =
      ("/tmp/" + sys::path::stem(Source.Files.front())).str();
  append_range(Flags, Source.Files);
  append_range(Flags, Source.ClangFlags);
  std::string Line = shellWord(nameOf(Source.Clang));
  for (const std::string &Arg : Flags)
    Line += " " + shellWord(Arg);
  return Line + " -o " + shellWord(Program) + " && " +
         shellLine(Inputs, Program);
}

std::string findReproducer(const ProgramOptions &Source, const ProgramInputs &G,
                           const Counterexample &C, bool IsLeak, bool IsEndless,
                           Clock::time_point End, Session &S) {
  if (isCrossCompiled(Source.ClangFlags))
    return {};
  // The fallback result: a command that triggers a sanitizer report, although
  // the report names no line of the violation.
  std::string Other;
  bool HasWaited = false;
  const std::string Program = S.file("plain");
  // Try several builds. -O1 is included because at -O0 a stale pointer can hide
  // a leak from the sanitizer. Pattern initialization is included because no
  // sanitizer checks that a printed string is initialized, but the pattern
  // leaves such a string without a terminator.
  for (StringRef Sanitizer :
       {"-fsanitize=address,undefined", "-O1 -fsanitize=address,undefined",
        "-fsanitize=memory",
        "-ftrivial-auto-var-init=pattern -fsanitize=address", ""}) {
    std::vector<std::string> Argv = {"-g"};
    SmallVector<StringRef, 2> Own;
    Sanitizer.split(Own, ' ', -1, /*KeepEmpty=*/false);
    for (StringRef Arg : Own)
      Argv.push_back(Arg.str());
    std::vector<std::string> Compile = {S.T.Clang, "-w"};
    append_range(Compile, Argv);
    append_range(Compile, Source.Files);
    append_range(Compile, Source.ClangFlags);
    Compile.insert(Compile.end(), {"-o", Program});
    // Compile in the user's directory, since file names are relative to it.
    const Limits L{after(S.left())};
    if (!runProcess(Compile, "", S.file("log"), L).exitedWith(0)) {
      // The target may lack this sanitizer. Give up only on undefined symbols,
      // as in programs written for verifiers.
      auto Log = MemoryBuffer::getFile(S.file("log"));
      if (Log && (*Log)->getBuffer().contains("undefined "))
        return {};
      continue;
    }
    // Sanitizers look for the symbolizer in PATH.
    std::string Path =
        ("PATH=" + sys::path::parent_path(S.T.Clang) + ":/usr/bin:/bin").str();
    ProcessStatus E =
        S.runProgram({"/bin/sh", "-c", shellLine(G, Program)}, {Path},
                     IsEndless ? 1.5 : S.timeForStep(3, 1),
                     /*HasShadow=*/true);
    // If the violation is non-termination, a timeout reproduces it. Otherwise a
    // timeout probably means that the program waits for input, as it will in
    // the other builds too.
    const bool Waits = E.Termination == ProcessStatus::How::TimedOut;
    if (Waits && Clock::now() >= End)
      break;
    if (Waits && IsEndless)
      return reproducerCommand(Source, {"-g"}, G);
    const bool IsIt = mentionsViolation(S.log(), C);
    StringRef Summary = StringRef(S.log()).split("SUMMARY: ").second;
    Summary = Summary.split('\n').first;
    if (IsIt)
      return reproducerCommand(Source, Argv, G);
    if (Other.empty() && !Summary.empty() &&
        Summary.contains(" leaked in ") == IsLeak)
      Other = reproducerCommand(Source, Argv, G);
    if (Waits && HasWaited)
      break;
    HasWaited |= Waits;
  }
  return Other;
}

} // namespace transver
