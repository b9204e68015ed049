//===- States.cpp - Testing with state matching ---------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Executes a reactive program for all representative inputs
// (plugin/passes/lower/InputDomains.cpp), and continues from each state only
// once (runtime/explore/states.c). If no new state is left, the search is
// repeated under MemorySanitizer, and is a proof unless an uninitialized value
// is used.
//
// A state consists of the variables and the stack, so the program must not use
// the heap or any other state of the C library.
//
//===----------------------------------------------------------------------===//

#include "driver/adapters/Native.h"
#include "driver/adapters/Reached.h"
#include "driver/execution/Sanitizers.h"
#include "driver/support/Target.h"
#include "shared/LibraryTable.h"
#include "shared/Profile.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/MemoryBuffer.h"

using namespace llvm;

namespace transver {
namespace {

Answer inapplicable(const Twine &Reason) {
  Inconclusive A{Reason.str()};
  A.IsInapplicable = A.IsMinor = true;
  return A;
}

/// Builds the program with \p Flags, and searches its states.
Answer searchStates(Session &S, std::vector<std::string> Flags,
                    bool HasShadow) {
  Answer A;
  Flags.insert(Flags.end(),
               {"-fwrapv", "-fno-pie", "-fstack-clash-protection"});
  // Undefined behavior must not decide a proof.
  if (HasShadow)
    append_range(Flags, sanitizerFlags(Sanitize::TrapIndices));
  if (!S.compile(S.T.Clang, {}, Flags, "program.o", A))
    return A;
  Expected<std::set<std::string>> Used =
      findReachableExternals(S.file("program.o"));
  if (!Used)
    return Answer::failed(toString(Used.takeError()));
  for (const std::string &Name : *Used)
    if (!hasExactly(Name, Trait::EndsPlainly) &&
        !hasExactly(Name, Trait::SetsBytes) &&
        !hasExactly(Name, Trait::CopiesBytes) &&
        !matchesAny(Name, "__VERIFIER_* reach_error __msan_* __stack_chk_* "
                          "__*di3 _GLOBAL_OFFSET_TABLE_"))
      return inapplicable("the program uses '" + Name + "'");
  // The library's memcpy() does not copy the shadow.
  if (HasShadow && any_of(*Used, [](StringRef Name) {
        return hasExactly(Name, Trait::CopiesBytes);
      }))
    return Answer::unknown("an uninitialized value may go unnoticed");

  std::vector<std::string> Link = {
      S.T.Clang,
      "-w",
      "-O1",
      "-no-pie",
      "-fno-pie",
      "-Wl,-z,now,--wrap=main,--wrap=" +
          join(functionsOf(Trait::EndsPlainly), ",--wrap="),
      S.file("program.o"),
      S.T.RuntimeDir + "/explore/states.c",
      "-o",
      S.file("program")};
  append_range(Link, harnessFlags(S.T));
  if (HasShadow)
    Link.push_back("-DTRANSVER_MSAN");
  if (!S.link(Link, A))
    return A;
  const ProcessStatus E =
      S.runProgram({S.file("program"), utostr(S.workLimits().Runs)}, {},
                   HasShadow ? 0 : S.left() * 0.7, HasShadow);
  if (!E.exitedWith(0))
    return Answer::unknown(describe(E));
  StringRef Result = S.lastLine();
  if (Result.consume_front("true: ")) {
    EngineProof Proof;
    Proof.Notes = {"by executing the program from all of its " + Result.str()};
    return Proof;
  }
  if (Result != "false")
    return Answer::unknown(Result.str());
  EngineAlarm Alarm;
  Alarm.HasInputs = true;
  Alarm.Doubt = "it was found from a saved state";
  for (StringRef Line : split(S.log(), '\n'))
    if (Line.consume_front("input "))
      Alarm.Inputs.push_back(readInput(Line));
  return Alarm;
}

class StatesEngine final : public Engine {
public:
  StatesEngine()
      : Engine("states",
               "executes a program with few inputs from each of its states") {
    Caps.Method = Technique::Enumeration;
    Caps.Components = UsesExecution;
    Caps.InChain = ChainSupport::None;
    Caps.Scheduling = Priority::Fallback;
  }

  bool supports(const Task &T) const override {
    const PropertyTraits &P = T.Property;
    const reported::ProgramFacts &F = T.Facts;
    return !P.FaultIsError && !P.TracksAllocations && !P.UninitializedIsError &&
           !F.Nondet.empty() && !F.HasOnlyChoices && !F.HasThreads &&
           !F.HasAssembly && !F.HasConstructors && !F.Frees &&
           !isCrossCompiled(T.Flags);
  }

  Error prepare(const Preparation &In, Task &T) const override {
    if (Error Failure = Engine::prepare(In, T))
      return Failure;
    T.Prepared.Analyse = [Source = derivedProgram(T, T.Program)](
                             const std::vector<std::string> &Options) {
      return Source.pluginCommand(Options, {"-w"});
    };
    return Error::success();
  }

  Answer run(StringRef, Session &S) const override {
    Task T = S.T;
    T.Program = S.file("finite.c");
    // This search either ends early or is the most likely to succeed.
    Session Own(T, S.file(""), S.limits().takePrecedence());
    const ProcessStatus E = Own.runHere(T.Prepared.Analyse(
        {"avoid=equivalent-inputs", "verify=no", "output=" + T.Program}));
    const auto Text = MemoryBuffer::getFile(T.Program);
    if (!E.exitedWith(0) || !Text)
      return inapplicable("cannot partition the inputs: " + describe(E));
    if (!(*Text)->getBuffer().contains(InputDomain) &&
        T.Facts.Nondet != std::vector<std::string>{"bool"})
      return inapplicable("no input has a small domain");
    // Emulation reveals thread-local variables by an external symbol.
    Answer A = searchStates(Own, {optimizationFlag(T), "-femulated-tls"},
                            /*HasShadow=*/false);
    if (A.proof() && (T.Property.ChecksLiveness || T.Property.MustTerminate)) {
      A = Answer::unknown("no violation found");
    } else if (A.proof()) {
      const std::string Reason =
          T.Facts.Untestable.empty()
              ? findNondeterminism(T, S.file("program.o"))
              : "the program has " + T.Facts.Untestable;
      A = Reason.empty()
              ? searchStates(Own, minimalMemorySanitizerFlags(),
                             /*HasShadow=*/true)
              : Answer::unknown("other executions may exist: " + Reason);
    }
    A.setMinor();
    return A;
  }
};

} // namespace

const Engine &statesEngine() { return engineSingleton<StatesEngine>(); }

} // namespace transver
