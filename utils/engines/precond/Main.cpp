//===- Main.cpp - Entry point of the precondition engine ------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// `transver check` runs `transver-precond REQUEST.json`;
// utils/driver/check/Modular.h describes the protocol. The modules are loaded
// once, and each function is analyzed in a forked process with its own time and
// memory limits.
//
// The subdirectories, each of which depends only on those above it:
//
//   term/    terms, the solver interface and traces
//   ir/      the LLVM modules and their C types
//   memory/  the memory model, and printing of terms and access paths
//   exec/    symbolic execution, which turns a function into a trace
//   prove/   invariants, abduction and the search for bugs in a trace
//   loops/   the termination of each loop on its own, for `--loops`
//
//===----------------------------------------------------------------------===//

#include "driver/support/Cache.h"
#include "driver/support/Clang.h"
#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include "engines/precond/loops/Survey.h"
#include "engines/precond/prove/Prove.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Bitcode/BitcodeWriter.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/xxhash.h"
#include <sys/resource.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace llvm;
using namespace transver;
using namespace transver::precond;

namespace {

void writeAnswer(StringRef Path, const json::Value &Answer) {
  (void)writeWholeFile(Path, formatv("{0}\n", Answer).str());
}

/// The analysis of one function.
struct Job {
  const json::Object *Entry; ///< Its part of the request.
  CacheKey Key = CacheKey("preconditions");
  json::Object Known = {}; ///< The members that each of its answers has.
  int64_t Attempts = 0;    ///< How many earlier runs ended before it did.

  std::string path() const { return textOf(*Entry, "answer"); }
  /// Writes the last answer.
  void finish(json::Object Answer) const {
    Answer["final"] = true;
    writeAnswer(path(), std::move(Answer));
  }
  json::Object openAnswer(StringRef Reason) const {
    json::Object Answer = Known;
    Answer["open"] = json::Array{json::Object{{"what", Reason.str()}}};
    return Answer;
  }
  /// Gives up because the deadline for all functions has passed.
  void skip() const {
    json::Object Answer = Known;
    Answer["skipped"] = true;
    finish(std::move(Answer));
  }
};

class Engine {
public:
  explicit Engine(const json::Object &Request) : Request(Request) {
    if (const auto Total = Request.getInteger("totalMilliseconds"))
      End =
          std::chrono::steady_clock::now() + std::chrono::milliseconds(*Total);
  }
  Error load();
  void run();

private:
  const Function *functionOf(const json::Object &Entry) const {
    const Function *F = Units.units()[integerOf(Entry, "unit")]->getFunction(
        textOf(Entry, "name"));
    return F && !F->isDeclaration() && F->getSubprogram() ? F : nullptr;
  }
  [[noreturn]] void answer(const Function &F, const std::string &Path,

                           const json::Object &Known);
  /// Sets the options that say whether and how \p F is public.
  void readConventions(const Function &F, const json::Object *Conventions);
  /// Answers from the cache where possible, and returns the other jobs. Urgent
  /// ones come first, then those with the fewest attempts and the least code.
  std::vector<Job> schedule();
  /// Sets the key and the known members of \p J, which analyzes \p F.
  void identify(const Function &F, Job &J);
  /// Completes \p J, whose process has ended with \p Status.
  void complete(const Job &J, int Status) const;
  bool isPastDeadline() const {
    return std::chrono::steady_clock::now() >= End;
  }

  Deadline End = Deadline::max(); ///< The deadline for all functions together.
  const json::Object &Request;
  Project Units;
  AnalysisOptions Q;
  DenseMap<const Module *, std::pair<int64_t, uint64_t>>
      Numbers; ///< The index and content hash of each module.
};

Error Engine::load() {
  for (const std::string &File : textsOf(Request, "units")) {
    auto Bitcode = MemoryBuffer::getFile(File);
    if (!Bitcode)
      return errorCodeToError(Bitcode.getError());
    if (Error Failure = Units.add(**Bitcode))
      return Failure;
    // The source file name differs between runs and must not affect the hash.
    Module &Unit = *Units.units().back();
    Unit.setSourceFileName("");
    std::string Code;
    raw_string_ostream OS(Code);
    WriteBitcodeToFile(Unit, OS);
    Numbers.insert({&Unit, {Numbers.size(), xxHash64(OS.str())}});
  }
  for (const std::string &Name : textsOf(Request, "checks"))
    Q.Checks.insert(Name);
  for (const std::string &Name : textsOf(Request, "library"))
    Q.Library.insert(Name);
  Q.MallocMayFail = integerOf(Request, "mallocMayFail");
  for (const json::Object *Each : objectsOf(Request, "ignored")) {
    const json::Object &Rule = *Each;
    Q.Ignored.insert(
        {functionOf(Rule), {integerOf(Rule, "line"), textOf(Rule, "check")}});
  }
  for (const json::Object *Each : objectsOf(Request, "unseen"))
    Q.BlindSpots.insert(
        {functionOf(*Each), {textOf(*Each, "check"), textOf(*Each, "why")}});
  return Error::success();
}

void Engine::readConventions(const Function &F,
                             const json::Object *Conventions) {
  if (!Conventions)
    return;
  Q.Public = &F;
  for (const std::string &Name : textsOf(*Conventions, "lengths"))
    Q.Lengths.insert(Name);
  if (const json::Object *Bounds = Conventions->getObject("bounds"))
    for (const auto &Each : *Bounds)
      Q.Bounds[Each.first] = textOf(*Bounds, Each.first);
}

void Engine::answer(const Function &F, const std::string &Path,
                    const json::Object &Known) {
  const std::chrono::milliseconds Time(integerOf(Request, "milliseconds"));
  const auto Left = std::chrono::ceil<std::chrono::milliseconds>(
      std::min<Deadline::duration>(Time + std::chrono::milliseconds(400),
                                   End - std::chrono::steady_clock::now()));
  // A timer of zero would never expire.
  const int64_t Milliseconds = std::max<int64_t>(Left.count(), 1);
  itimerval Timer = {};
  Timer.it_value.tv_sec = Milliseconds / 1000;
  Timer.it_value.tv_usec = Milliseconds % 1000 * 1000;
  setitimer(ITIMER_REAL, &Timer, nullptr);
  if (const rlim_t Max = integerOf(Request, "memory")) {
    const rlimit Limit = {Max, Max};
    setrlimit(RLIMIT_AS, &Limit);
  }
  const auto Begin = std::chrono::steady_clock::now();
  prove(Units, Q, F, Begin + Time, [&](json::Object Answer) {
    for (const auto &[Key, Value] : Known)
      Answer[Key] = Value;
    Answer["seconds"] =
        std::chrono::duration<double>(std::chrono::steady_clock::now() - Begin)
            .count();
    writeAnswer(Path, std::move(Answer));
  });
  _exit(0);
}

void Engine::identify(const Function &F, Job &J) {
  J.Key.add(textOf(Request, "salt")).add(F.getName());
  if (const json::Value *Conventions = J.Entry->get("conventions"))
    J.Key.add(formatv("{0}", *Conventions).str());
  // A cached result is valid while the modules reachable from F are unchanged.
  json::Array Reached;
  for (const Module *Unit : Units.reachedBy(F)) {
    J.Key.add(utohexstr(Numbers[Unit].second) + " " +
              itostr(Numbers[Unit].first));
    if (Unit != Units.units().back().get())
      Reached.push_back(Numbers[Unit].first);
  }
  J.Known = json::Object{{"key", J.Key.str()}, {"units", std::move(Reached)}};
}

std::vector<Job> Engine::schedule() {
  std::multimap<std::tuple<bool, int64_t, uint64_t>, Job> ByCost;
  for (const json::Object *Entry : objectsOf(Request, "functions")) {
    Job J = {Entry};
    const Function *F = functionOf(*Entry);
    if (!F) {
      J.finish(J.openAnswer("the compiler emitted no code for this function"));
      continue;
    }
    identify(*F, J);
    json::Object Cached = integerOf(Request, "usesCache")
                              ? readCachedObject(J.Key)
                              : json::Object();
    J.Attempts = integerOf(Cached, "attempts");
    if (Cached.get("validUpTo") &&
        integerOf(Request, "milliseconds") <= integerOf(Cached, "validUpTo"))
      J.finish(std::move(Cached));
    else
      ByCost.insert(
          {{!integerOf(*Entry, "urgent"), J.Attempts, Units.costOf(*F)}, J});
  }
  std::vector<Job> Order;
  append_range(Order, make_second_range(ByCost));
  return Order;
}

void Engine::complete(const Job &J, int Status) const {
  const bool IsLate = WIFSIGNALED(Status) && WTERMSIG(Status) == SIGALRM,
             UsesCache = integerOf(Request, "usesCache");
  json::Object Answer = objectIn(J.path());
  // Do not cache the result of a function that did not get its full time.
  if (IsLate && isPastDeadline()) {
    if (UsesCache)
      writeCachedObject(J.Key, json::Object{{"attempts", J.Attempts + 1}});
    return Answer.empty() ? J.skip() : J.finish(std::move(Answer));
  }
  if (Answer.empty()) {
    Answer = J.openAnswer(IsLate ? "out of time"
                                 : "the engine 'preconditions' has failed");
    Answer["breaksConvention"] = true; // No other engine checks them.
  }
  // The stages of an analysis get fractions of its time. More time does not
  // improve a proof that stayed well below them.
  const int64_t Limit = integerOf(Request, "milliseconds");
  const auto Seconds = Answer.getNumber("seconds");
  const bool IsQuickProof = !Status && Answer.getBoolean("proved") == true &&
                            Seconds && 8 * 1000 * *Seconds < Limit;
  Answer["validUpTo"] = IsQuickProof ? INT32_MAX : Limit;
  // A crash may be due to the machine, such as a lack of memory.
  if (UsesCache && (!Status || IsLate))
    writeCachedObject(J.Key, Answer);
  J.finish(std::move(Answer));
}

void Engine::run() {
  std::map<pid_t, Job> Running;
  const auto Wait = [&] {
    int Status = 0;
    const auto Ended = Running.extract(wait(&Status));
    Ended ? complete(Ended.mapped(), Status) : Running.clear();
  };
  for (const Job &J : schedule()) {
    while (int64_t(Running.size()) >=
           std::max<int64_t>(integerOf(Request, "jobs"), 1))
      Wait();
    if (isPastDeadline()) {
      J.skip();
      continue;
    }
    const pid_t Child = fork();
    if (Child == 0) {
      const Function &F = *functionOf(*J.Entry);
      readConventions(F, J.Entry->getObject("conventions"));
      answer(F, J.path(), J.Known);
    }
    Child > 0 ? void(Running.emplace(Child, J))
              : J.finish(J.openAnswer("cannot start a process"));
  }
  while (!Running.empty())
    Wait();
}

/// See driver/result/LoopProtocol.h. Returns the exit status.
int answerLoops(const char *RequestFile, const char *AnswerFile) {
  const auto Text = MemoryBuffer::getFile(RequestFile);
  const auto Request =
      deserialize<LoopRequest>(Text ? (*Text)->getBuffer() : "");
  if (!Request)
    return 2;
  DriverPath = Request->Driver;
  auto Answers = surveyLoops(*Request, AnswerFile);
  if (!Answers) {
    errs() << "error: " << toString(Answers.takeError()) << '\n';
    return 1;
  }
  return bool(writeWholeFile(AnswerFile, serialize(*Answers)));
}

} // namespace

int main(int Argc, char **Argv) {
  // Raise the stack limit, because terms can be deeply nested and are processed
  // recursively.
  if (rlimit Stack; !getrlimit(RLIMIT_STACK, &Stack)) {
    Stack.rlim_cur = std::min<rlim_t>(Stack.rlim_max, 120 << 20);
    setrlimit(RLIMIT_STACK, &Stack);
  }
  if (Argc == 4 && StringRef(Argv[1]) == "--loops")
    return answerLoops(Argv[2], Argv[3]);
  auto Text = MemoryBuffer::getFile(Argc == 2 ? Argv[1] : "");
  Expected<json::Value> Request = json::parse(Text ? (*Text)->getBuffer() : "");
  if (!Request || !Request->getAsObject()) {
    consumeError(Request.takeError());
    errs() << "transver-precond: internal tool; run 'transver check "
              "--functions'\n";
    return 2;
  }
  DriverPath = textOf(*Request->getAsObject(), "driver");
  Engine E(*Request->getAsObject());
  if (Error Failure = E.load()) {
    errs() << "error: cannot read translation unit: "
           << toString(std::move(Failure)) << '\n';
    return 1;
  }
  E.run();
  _exit(0);
}
