//===- EngineError.cpp - Diagnosing engine failures -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/adapters/EngineError.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/Twine.h"
#include "llvm/Support/Regex.h"

using namespace llvm;

namespace transver {
namespace {

/// A known kind of failure, with a description and advice for the user.
struct Cause {
  const char *Pattern; ///< A regular expression for a log line.
  const char *Description, *Help;
  /// The result is "unknown" rather than a failure: the engine ran out of a
  /// resource or does not support the program.
  bool IsAnswer;
};

const Cause Causes[] = {
    // The static assertions of plugin/passes/lower.
    {"would be misinterpreted by this verifier|differs from the compiler's",
     "the engine would verify a different program", "try another engine", true},
    {"bad_alloc|out ?of ?memory|cannot allocate memory|memory exhausted|"
     "could not (reserve|allocate|create)|memory limit|insufficient memory",
     "out of memory", "a larger --memlimit may help", true},
    {"timed ?out|time ?out|time.limit.* elapsed|out of time", "out of time",
     "a larger --timelimit may help", true},
    // CPAchecker prints these for vectors, complex numbers, realloc() and uses
    // of the result of memset().
    {"parsing failed|unsupported feature|unrecognized c code",
     "the engine cannot parse the program", "try another engine", true},
    {"(unrecogni[sz]ed|unknown|invalid|unsupported) (command.line )?"
     "(option|argument)|no such option|invalid command line|"
     "mix of old and new command-line arguments|"
     "is required to be explicitly set",
     "the engine rejects its command line", "check its options and version",
     false},
    {"(java|python).*(not found|too old)|no suitable java|"
     "error while loading shared libraries",
     "the engine cannot be started", "install the missing dependency", false}};

bool matches(const char *Pattern, StringRef Line) {
  return Regex(Pattern, Regex::IgnoreCase).match(Line);
}

/// Truncates and quotes \p Line for use in a message.
std::string quoted(StringRef Line) {
  const size_t Most = 200;
  std::string Text = Line.trim().substr(0, Most).str();
  for (char &C : Text)
    if (static_cast<unsigned char>(C) < ' ')
      C = ' ';
  return "'" + Text + (Line.trim().size() > Most ? "…'" : "'");
}

} // namespace

ToolVerdict readVerdict(const ProcessStatus &E, StringRef Log, StringRef True,
                        StringRef False, int FailureStatus) {
  const Regex IsTrue(True, Regex::IgnoreCase),
      IsFalse(False, Regex::IgnoreCase);
  // A shell reports a signal as a status above 128.
  const bool MayFail = FailureStatus >= 0
                           ? E.exitedWith(FailureStatus)
                           : E.Termination == ProcessStatus::How::Exited &&
                                 (E.Status < 128 || E.Status == 255);
  const auto Lines = splitNonEmpty(Log, '\n');
  for (const StringRef Line : reverse(Lines)) {
    if (IsFalse.match(Line))
      return MayFail ? ToolVerdict::Failed : ToolVerdict::None;
    if (IsTrue.match(Line))
      return E.exitedWith(0) ? ToolVerdict::Successful : ToolVerdict::None;
  }
  return ToolVerdict::None;
}

std::string firstError(StringRef Log) {
  Regex Error("(^|[^a-z_])(error|exception|fatal|fail(ed|ure)|cannot|unable)"
              "([^a-z_]|$)",
              Regex::IgnoreCase);
  StringRef Last;
  for (StringRef Line : splitNonEmpty(Log, '\n')) {
    // Skip informational lines, such as CPAchecker's "Error path found,
    // starting … (…, INFO)".
    if (Line.trim().take_back(7) == ", INFO)")
      continue;
    if (Error.match(Line))
      return Line.trim().str();
    if (!Line.trim().empty())
      Last = Line.trim();
  }
  return Last.str();
}

std::string cannotBeLinked(StringRef Log) {
  std::string Text = "the program cannot be linked";
  // `ld: x.o: in function ...: x.c:(.text+0x1): undefined reference to `f'`
  for (StringRef Pattern :
       {"undefined reference to", "undefined symbol", "multiple definition of",
        "duplicate symbol", "cannot find "}) {
    size_t At = Log.find(Pattern);
    if (At != StringRef::npos)
      return (Text + ": " + Log.substr(At).split('\n').first.split(';').first)
          .str();
  }
  return Text;
}

Answer diagnoseFailure(StringRef Engine, const ProcessStatus &E,
                       StringRef Log) {
  if (E.Termination == ProcessStatus::How::TimedOut)
    return Answer::unknown("out of time; a larger --timelimit may help");
  if (E.Termination == ProcessStatus::How::Stopped)
    return Answer::unknown(describe(E));
  // Errors appear near the start or the end, and a log can be huge.
  constexpr size_t First = 1 << 18, Last = 1 << 12;
  const std::string Ends =
      (Log.take_front(First) + Log.substr(First).take_back(Last)).str();
  Log = Ends;
  auto Lines = splitNonEmpty(Log, '\n');
  for (const Cause &C : Causes) {
    Regex Pattern(C.Pattern, Regex::IgnoreCase);
    for (StringRef Line : Lines)
      if (Pattern.match(Line)) {
        std::string Text =
            std::string(C.Description) + "; " + C.Help + ": " + quoted(Line);
        return C.IsAnswer ? Answer::unknown(Text) : Answer::failed(Text);
      }
  }
  // Some engines exit with status 0 after an error.
  std::string Pattern = firstError(Log);
  if (E.exitedWith(0) && !matches("^error|exception in thread", Pattern))
    return Answer::unknown((Engine + " gave no verdict").str());
  std::string Text = Engine.str();
  if (!E.exitedWith(0))
    Text += ": " + describe(E);
  if (E.Termination == ProcessStatus::How::Killed)
    Text += "; try another engine";
  return Answer::failed(Text + (Pattern.empty() ? "" : ": " + quoted(Pattern)));
}

} // namespace transver
