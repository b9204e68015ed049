//===- CrossCheck.cpp - Testing a proof by execution ----------------------===//

#include "driver/portfolio/CrossCheck.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/replay/Reproducer.h"
#include "driver/support/Clang.h"
#include "driver/support/Limits.h"
#include "driver/support/Sandbox.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {
namespace {

/// Returns true if the proof is about all executions of the program as it is.
bool coversUnmodifiedProgram(const ProgramOptions &Source,
                             const InstrumentedProgram &P) {
  const StringRef Restrictions[] = {"model-file", "function"};
  return !Source.HasEntry && !P.T.Facts.IsVerificationTask &&
         P.T.Linked.Stubs.empty() && !countIgnored(P.Report) &&
         !is_contained(Source.Files, "-") &&
         none_of(P.PluginArgs, [&](StringRef Option) {
           return excludesExecutions(Option) ||
                  is_contained(Restrictions, Option.split('=').first);
         });
}

/// Returns no input at all, followed by boundary numbers and a long line.
std::vector<ProgramInputs> sampleInputs(const Task &T) {
  std::vector<ProgramInputs> All(1);
  for (const std::string &Word :
       {std::string("0"), std::string("-1"), std::string("2147483647"),
        std::string(300, 'a')}) {
    ProgramInputs &Each = All.emplace_back();
    Each.Input = (Word + "\n" + Word + "\n").substr(0, T.Options.InputSize);
    Each.Arguments = {Word, Word};
  }
  for (ProgramInputs &Each : All)
    Each.NeedsDirectory = T.NamesFiles;
  return All;
}

/// Returns the kind of fault that \p Log reports, or an empty string.
StringRef faultIn(StringRef Log) {
  const StringRef Summary = Log.rsplit("SUMMARY: ")
                                .second.split("Sanitizer: ")
                                .second.split('\n')
                                .first;
  if (Summary.contains(" leaked in "))
    return "leaked";
  const StringRef Kind = Summary.split(' ').first;
  return Kind == "ABRT" && Log.contains("Assertion ") ? "assertion" : Kind;
}

/// Returns the first location in \p Log that is in one of \p Files.
SourceLine firstLocationIn(StringRef Log, ArrayRef<std::string> Files) {
  for (StringRef Line : split(Log, '\n'))
    for (const std::string &File : Files) {
      StringRef Rest =
          Line.split((sys::path::filename(File) + ":").str()).second;
      if (unsigned Number; !Rest.consumeInteger(10, Number))
        return {File, "", Number};
    }
  return {Files.front(), "", 1};
}

Verdict contradiction(const std::string &Property, StringRef Fault,
                      SourceLine Where, std::string Reproducer) {
  Verdict V;
  V.S = IsFalse;
  V.Property = Property;
  V.Engine = "cross-check";
  V.Confirmed = true;
  V.Notes = {"found by running the unmodified program under a sanitizer",
             "this is also a bug in TransVer, which had proved the property; "
             "please send us the preprocessed "
             "program (clang -E), your command line, the output of 'transver "
             "--version' and this message"};
  V.Reproducer = std::move(Reproducer);
  Counterexample::Event &E = V.Alarm.Events.emplace_back();
  E.K = Counterexample::Event::Kind::Violation;
  E.Where = std::move(Where);
  E.Operation = "the sanitizer reports: " + Fault.str();
  E.Automaton = Property;
  E.IsExplained = true;
  return V;
}

} // namespace

std::optional<Verdict> crossCheck(const ProgramOptions &Source,
                                  const InstrumentedProgram &P,
                                  ArrayRef<std::string> Proved,
                                  Clock::time_point End) {
  const auto IsObservable = [&](const reported::Automaton *A) {
    return is_contained(Proved, A->Name) && nativeOf(*A, "clang");
  };
  TemporaryDirectory Dir;
  if (!coversUnmodifiedProgram(Source, P) ||
      none_of(checkedAutomata(P), IsObservable) || !getSandboxError().empty() ||
      Dir.create())
    return std::nullopt;
  Session S(P.T, Dir.path(), Limits{std::max(End, after(2))});
  const std::string Program = S.file("program"), Object = S.file("program.o");
  const auto Compiles = [&](std::vector<std::string> Command) {
    Command.insert(Command.begin(), {P.T.Clang, "-w"});
    append_range(Command, Source.Files);
    append_range(Command, Source.ClangFlags);
    Command.push_back("-lm");
    return S.runHere(Command).exitedWith(0);
  };
  std::vector<std::string> Sanitizers = {
      "-fsanitize=address,integer-divide-by-zero,shift-exponent,alignment,"
      "float-cast-overflow,unreachable,builtin"};
  if (!definesOverflow(P.T.Flags))
    Sanitizers[0] += ",signed-integer-overflow";
  if (is_contained(Proved, automatonForFault("pointer-overflow", P)))
    Sanitizers[0] += ",pointer-overflow,bool,function";
  // MemorySanitizer misses the writes of unusual library functions.
  if (is_contained(Proved,
                   automatonForFault("use-of-uninitialized-value", P)) &&
      Compiles({"-c", "-o", Object}) &&
      findNondeterminism(P.T, Object, /*HasInput=*/true).empty())
    Sanitizers.push_back("-fsanitize=memory");
  const std::string Options =
      "_OPTIONS=report_error_type=1:allocator_may_return_null=1:detect_stack_"
      "use_after_return=1:handle_abort=1";
  const std::vector<std::string> Environment = {
      "ASAN" + Options, "UBSAN" + Options, "MSAN" + Options,
      ("PATH=" + sys::path::parent_path(P.T.Clang) + ":/usr/bin:/bin").str()};
  for (const std::string &Sanitizer : Sanitizers) {
    if (!Compiles(
            {"-g", Sanitizer, "-fno-sanitize-recover=all", "-o", Program}))
      break;
    for (const ProgramInputs &Inputs : sampleInputs(P.T)) {
      const ProcessStatus E = S.runProgram(
          {"/bin/sh", "-c", "exec >/dev/null; " + shellLine(Inputs, Program)},
          Environment, S.timeForStep(1, 1), /*HasShadow=*/true);
      if (E.Termination == ProcessStatus::How::TimedOut)
        return std::nullopt;
      const StringRef Fault = E.exitedWith(0) ? "" : faultIn(S.log());
      if (Fault.empty() || Fault == "ABRT")
        continue;
      // After other undefined behavior, no later report is meaningful.
      const std::string Property = automatonForFault(Fault, P);
      if (!is_contained(Proved, Property))
        return std::nullopt;
      return contradiction(
          Property, Fault, firstLocationIn(S.log(), Source.Files),
          reproducerCommand(Source, {"-g", Sanitizer, "-lm"}, Inputs));
    }
  }
  return std::nullopt;
}

} // namespace transver
