//===- CrossCheck.cpp - Testing a proof by execution ----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/portfolio/CrossCheck.h"
#include "driver/adapters/Native.h"
#include "driver/execution/Sandbox.h"
#include "driver/execution/SanitizerLog.h"
#include "driver/execution/Sanitizers.h"
#include "driver/program/ExcludedExecutions.h"
#include "driver/replay/Reproducer.h"
#include "driver/support/Clang.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Target.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {
namespace {

/// Returns true if \p P has all executions of the program as it is.
bool coversUnmodifiedProgram(const ProgramOptions &Source,
                             const InstrumentedProgram &P) {
  const StringRef Restrictions[] = {"model-file", "function"};
  return !Source.HasEntry && !isCrossCompiled(Source.ClangFlags) &&
         !P.T.Facts.IsVerificationTask && P.T.Linked.Stubs.empty() &&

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

/// Returns a very long word, and deep nestings of the brackets and prefix operators that the program
/// mentions, as standard input and as a file.
std::vector<ProgramInputs> longInputs(const Task &T, bool MayRecurse) {
  std::vector<ProgramInputs> All;
  for (const char Byte : StringRef(MayRecurse ? "([{>-!<a" : "([{a")) {
    const std::string Literal = {'\'', Byte, '\''},
                      Text(std::min<uint64_t>(Byte == 'a' ? 100'000 : 1'000'000,
                                              T.Options.InputSize),
                           Byte);
    if (Byte != 'a' && none_of(T.Literals, [&](StringRef Each) {
          return Each.contains(Literal);
        }))
      continue;
    All.push_back({{}, {}, Text, {}, T.NamesFiles});
    if (T.Facts.UsesMainParameters && T.NamesFiles)
      All.push_back({{"input"}, {}, "", {{"input", Text}}});
  }
  return All;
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

Verdict sanitizerVerdict(const std::string &Property, StringRef Fault,
                         SourceLine Where, std::string Reproducer) {
  Verdict V;
  V.S = IsFalse;
  V.Property = Property;
  V.Engine = "cross-check";
  V.Confirmed = true;
  V.Notes = {"found by running the unmodified program under a sanitizer"};
  V.Reproducer = std::move(Reproducer);
  Counterexample::Event &E = V.Alarm.Events.emplace_back();
  E.K = Counterexample::Event::Kind::Violation;
  E.Where = std::move(Where);
  E.Operation = "the sanitizer reports: " + Fault.str();
  E.Automaton = Property;
  E.IsExplained = true;
  return V;
}

/// Returns true if an option, or a comment anywhere in \p File, suppresses \p
/// Property. The report counts only suppressed operations that an automaton
/// matches, and a sanitizer checks others too.
bool mayBeSuppressed(StringRef Property, StringRef File,
                     const InstrumentedProgram &P) {
  const auto Suppresses = [&](StringRef Rule) {
    if (!Rule.consume_front("ignore") || Rule.take_front() == "-")
      return false;
    SmallVector<StringRef> Words;
    SplitString(Rule.take_front(Rule.find_first_of(",*\n.:;(")), Words,
                "= \t\r");
    return Words.empty() || Words[0] == "in" ||
           any_of(Words, [&](StringRef Word) {
             return Word.equals_insensitive(Property);
           });
  };
  const std::string Text = StringRef(readRegularFile(realPath(File))).lower();
  for (StringRef Rest = Text; !Rest.empty();)
    if (Suppresses(Rest = Rest.split("transver:").second.ltrim()))
      return true;
  return any_of(P.PluginArgs, Suppresses);
}

bool compileUnmodified(const ProgramOptions &Source, Session &S,
                       std::vector<std::string> Command) {
  Command.insert(Command.begin(), {S.T.Clang, "-w"});
  append_range(Command, Source.Files);
  append_range(Command, lenientFlags(Source.ClangFlags));
  Command.push_back("-lm");
  append_range(Command, fastLinkerFlags(S.T, Command));
  return S.make(Command, /*IsHere=*/true).exitedWith(0);
}

/// Builds the unmodified program for runSanitized(), with the flag \p Sanitizer.
bool buildSanitized(const ProgramOptions &Source, Session &S,
                    const std::string &Sanitizer) {
  return compileUnmodified(
      Source, S,
      sanitizerFlags(Sanitize::StopAtFirst,
                     {"-g", Sanitizer, "-o", S.file("program")}));
}

ProcessStatus runSanitized(Session &S, const ProgramInputs &Inputs,
                           double Seconds) {
  const std::string Options =
      "_OPTIONS=report_error_type=1:allocator_may_return_null=1:detect_stack_"
      "use_after_return=1:handle_abort=1";
  const std::vector<std::string> Environment = {
      "ASAN" + Options, "UBSAN" + Options, "MSAN" + Options,
      ("PATH=" + sys::path::parent_path(builtForClang()) + ":/usr/bin:/bin")
          .str()};
  return S.runProgram(
      {"/bin/sh", "-c",
       "exec >/dev/null; " + shellLine(Inputs, S.file("program"))},
      Environment, Seconds, /*HasShadow=*/true);
}

} // namespace

std::string confirmableChecks(const ProgramOptions &Source,
                              const InstrumentedProgram &P) {
  if (!coversUnmodifiedProgram(Source, P))
    return "";
  return undefinedChecks(P.T.Flags, [&](StringRef Fault) {
    const std::string Property = automatonForFault(Fault, P);
    return !Property.empty() &&
           none_of(P.Report.Automata, [&](const reported::Automaton &A) {
             return A.Name == Property && A.Ignored;
           });
  });
}

Replayed replayUnmodified(const ProgramOptions &Source,
                          const InstrumentedProgram &P, ProgramInputs Inputs,
                          Session &S) {
  Replayed R;
  R.Reason = "the unmodified program does not show it";
  Inputs.NeedsDirectory = P.T.NamesFiles;
  // After an invalid access, no later report would be meaningful.
  if (!buildSanitized(
          Source, S,
          checkFlag(confirmableChecks(Source, P), /*WithAddresses=*/true)) ||
      runSanitized(S, Inputs, S.timeForStep(5, 0.5)).exitedWith(0))
    return R;
  for (const SanitizerReport &Seen : parseSanitizerLog(S.log())) {
    if (mayBeSuppressed(automatonForFault(Seen.Fault, P), Seen.File, P)) {
      R.Reason = "a suppression may apply to it";
    } else if (Seen.Line) {
      R.Fault = Seen.Fault;
      R.FaultAt = {Seen.File, "", Seen.Line};
    }
  }
  return R;
}

void testLongInputs(const ProgramOptions &Source, const InstrumentedProgram &P,
                    const Limits &Within, function_ref<bool(StringRef)> IsOpen,
                    function_ref<void(Verdict)> Report) {
  TemporaryDirectory Dir;
  if (!coversUnmodifiedProgram(Source, P) || !ignoredLines(P.Report).empty() ||
      Dir.create())
    return;
  Session S(P.T, Dir.path(), Within);
  const std::string Flag = sanitizerFlags(Sanitize::Addresses)[0];
  if (!buildSanitized(Source, S, Flag))
    return;
  unsigned Timeouts = 0;
  for (const ProgramInputs &Inputs :
       longInputs(P.T, IsOpen(automatonForFault("stack-overflow", P)))) {
    const ProcessStatus E = runSanitized(S, Inputs, S.timeForStep(2.5, 1));
    if (E.Termination == ProcessStatus::How::TimedOut && ++Timeouts == 2)
      break;
    const std::string Fault = E.exitedWith(0) ? "" : lastFaultIn(S.log()),
                      Property = automatonForFault(Fault, P);
    // The fuzzer explains the other faults better.
    if (!StringRef(Fault).contains("-overflow") || !IsOpen(Property))
      continue;
    const SourceLine Where = firstLocationIn(S.log(), Source.Files);
    // The sanitizer enlarges the frames, so a plain build must crash too.
    if (mayBeSuppressed(Property, Where.File, P) ||
        (Fault == "stack-overflow" &&
         (!buildSanitized(Source, S, "-O0") ||
          runSanitized(S, Inputs, S.timeForStep(1, 1)).Termination !=
              ProcessStatus::How::Killed)))
      break;
    Verdict V = sanitizerVerdict(
        Property, Fault, Where,
        reproducerCommand(Source, {"-g", Flag, "-lm"}, Inputs));
    V.Engine = "long-inputs";
    Report(std::move(V));
    if (Fault == "stack-overflow")
      break;
  }
}

std::optional<Verdict> crossCheck(const ProgramOptions &Source,
                                  const InstrumentedProgram &P,
                                  ArrayRef<std::string> Proved,
                                  Clock::time_point End) {
  const auto IsObservable = [&](const reported::Automaton *A) {
    return is_contained(Proved, A->Name) && nativeOf(*A, "clang");
  };
  TemporaryDirectory Dir;
  if (!coversUnmodifiedProgram(Source, P) || !ignoredLines(P.Report).empty() ||
      none_of(checkedAutomata(P), IsObservable) || !getSandboxError().empty() ||
      Dir.create())
    return std::nullopt;
  Session S(P.T, Dir.path(), Limits{std::max(End, after(2))});
  const Activity Running(join(Proved, "+"), "cross-check");
  const std::string Object = S.file("program.o");
  // Invalid operands are common, and do not affect the other properties.
  const StringRef Operands = propertyOfFault("pointer-overflow");
  std::vector<std::string> Sanitizers = {
      checkFlag(undefinedChecks(P.T.Flags,
                                [&](StringRef Fault) {
                                  return propertyOfFault(Fault) != Operands ||
                                         is_contained(Proved, Operands);
                                }),
                /*WithAddresses=*/true)};
  // MemorySanitizer misses the writes of unusual library functions.
  if (is_contained(Proved,
                   automatonForFault("use-of-uninitialized-value", P)) &&
      compileUnmodified(Source, S, {"-c", "-o", Object}) &&
      findNondeterminism(P.T, Object, /*HasInput=*/true).empty())
    append_range(Sanitizers, sanitizerFlags(Sanitize::Initialization));
  std::vector<ProgramInputs> Clean = sampleInputs(P.T);
  for (const std::string &Sanitizer : Sanitizers) {
    if (Clean.empty() || !buildSanitized(Source, S, Sanitizer))
      break;
    for (const ProgramInputs &Inputs : std::exchange(Clean, {})) {
      const ProcessStatus E = runSanitized(S, Inputs, S.timeForStep(1, 1));
      if (E.Termination == ProcessStatus::How::TimedOut)
        return std::nullopt;
      const std::string Fault = E.exitedWith(0) ? "" : lastFaultIn(S.log());
      // After another fault, no later report on this input is meaningful.
      const std::string Property = automatonForFault(Fault, P);
      if (Fault.empty() || Fault == "ABRT")
        Clean.push_back(Inputs);
      else if (is_contained(Proved, Property))
        return sanitizerVerdict(
            Property, Fault, firstLocationIn(S.log(), Source.Files),
            reproducerCommand(Source, {"-g", Sanitizer, "-lm"}, Inputs));
    }
  }
  return std::nullopt;
}

} // namespace transver
