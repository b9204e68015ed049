//===- Main.cpp - Entry point of the precondition engine ------------------===//
//
// `transver check` runs `transver-precond REQUEST.json`;
// utils/driver/project/Modular.h describes the protocol. The modules are loaded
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
//
//===----------------------------------------------------------------------===//

#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include "precond/prove/Prove.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Bitcode/BitcodeWriter.h"
#include "llvm/Support/FileSystem.h"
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
  /// Returns the requested functions, those with the least reachable code
  /// first.
  std::vector<const json::Object *> schedule();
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
      std::min<Deadline::duration>(Time + std::chrono::seconds(2),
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

std::vector<const json::Object *> Engine::schedule() {
  std::multimap<uint64_t, const json::Object *> ByCost;
  for (const json::Object *Entry : objectsOf(Request, "functions")) {
    const Function *F = functionOf(*Entry);
    ByCost.insert({F ? Units.costOf(*F) : 0, Entry});
  }
  std::vector<const json::Object *> Order;
  append_range(Order, make_second_range(ByCost));
  return Order;
}

void Engine::run() {
  struct Job {
    std::string Path, CachePath;
    json::Object Known;
  };
  std::map<pid_t, Job> Running;
  const auto Fail = [](Job J, const std::string &Reason) {
    J.Known["open"] = json::Array{json::Object{{"what", Reason}}};
    writeAnswer(J.Path, std::move(J.Known));
  };
  const auto Skip = [&](Job J) {
    // No other engine checks the conventions.
    J.Known["breaksConvention"] = true;
    Fail(std::move(J), "not checked: the time limit was reached");
  };
  const auto Wait = [&] {
    int Status = 0;
    const auto Ended = Running.extract(wait(&Status));
    if (!Ended)
      return Running.clear();
    const Job &J = Ended.mapped();
    const bool IsLate = WIFSIGNALED(Status) && WTERMSIG(Status) == SIGALRM;
    // Do not cache the result of a function that did not get its full time.
    if (IsLate && isPastDeadline())
      return sys::fs::exists(J.Path) ? void() : Skip(J);
    if (!sys::fs::exists(J.Path))
      Fail(J, IsLate ? "out of time" : "the engine 'preconditions' has failed");
    if (!J.CachePath.empty())
      if (auto Answer = MemoryBuffer::getFile(J.Path))
        (void)writeWholeFile(J.CachePath, (*Answer)->getBuffer());
  };
  for (const json::Object *Each : schedule()) {
    const json::Object &Entry = *Each;
    Job J = {textOf(Entry, "answer"), "", {}};
    const Function *F = functionOf(Entry);
    if (!F) {
      Fail(J, "the compiler emitted no code for this function");
      continue;
    }
    // A cached result is valid while the modules reachable from F are
    // unchanged.
    std::string Key = (textOf(Request, "salt") + F->getName()).str();
    if (const json::Value *Conventions = Entry.get("conventions"))
      Key += formatv("{0}", *Conventions).str();
    json::Array Reached;
    for (const Module *Unit : Units.reachedBy(*F)) {
      Key += utohexstr(Numbers[Unit].second) + " " +
             std::to_string(Numbers[Unit].first);
      if (Unit != Units.units().back().get())
        Reached.push_back(Numbers[Unit].first);
    }
    Key = utohexstr(xxHash64(Key));
    J.Known = json::Object{{"key", Key}, {"units", std::move(Reached)}};
    if (!textOf(Request, "kept").empty())
      J.CachePath = textOf(Request, "kept") + "/" + Key + ".json";
    if (!J.CachePath.empty() && !sys::fs::copy_file(J.CachePath, J.Path))
      continue;
    while (int64_t(Running.size()) >=
           std::max<int64_t>(integerOf(Request, "jobs"), 1))
      Wait();
    if (isPastDeadline()) {
      Skip(J);
      continue;
    }
    const pid_t Child = fork();
    if (Child == 0) {
      readConventions(*F, Entry.getObject("conventions"));
      answer(*F, J.Path, J.Known);
    }
    Child > 0 ? void(Running[Child] = std::move(J))
              : Fail(J, "cannot start a process");
  }
  while (!Running.empty())
    Wait();
}

} // namespace

int main(int Argc, char **Argv) {
  auto Text = MemoryBuffer::getFile(Argc == 2 ? Argv[1] : "");
  Expected<json::Value> Request = json::parse(Text ? (*Text)->getBuffer() : "");
  if (!Request || !Request->getAsObject()) {
    consumeError(Request.takeError());
    errs() << "transver-precond: internal tool; run 'transver check "
              "--functions'\n";
    return 2;
  }
  // Raise the stack limit, because terms can be deeply nested and are processed
  // recursively.
  if (rlimit Stack; !getrlimit(RLIMIT_STACK, &Stack)) {
    Stack.rlim_cur = std::min<rlim_t>(Stack.rlim_max, 120 << 20);
    setrlimit(RLIMIT_STACK, &Stack);
  }
  Engine E(*Request->getAsObject());
  if (Error Failure = E.load()) {
    errs() << "error: cannot read translation unit: "
           << toString(std::move(Failure)) << '\n';
    return 1;
  }
  E.run();
  _exit(0);
}
