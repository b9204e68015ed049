//===- Main.cpp - The engine that checks functions one by one -------------===//
//
// `transver-precond REQUEST.json` is run by `transver check` (utils/driver/project/Modular.h says what
// they tell each other). The units are read once; each function gets a process of its own,
// so that none can take the others' memory or time.
//
//===----------------------------------------------------------------------===//

#include "driver/support/Files.h"
#include "driver/support/StringUtils.h"
#include "Prove.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Bitcode/BitcodeWriter.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/xxhash.h"
#include <sys/resource.h>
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
  explicit Engine(const json::Object &Request) : Request(Request) {}
  Error load();
  void run();

private:
  const Function *functionOf(const json::Object &Asked) const {
    const Function *F = Units.units()[integerOf(Asked, "unit")]->getFunction(
        textOf(Asked, "name"));
    return F && !F->isDeclaration() && F->getSubprogram() ? F : nullptr;
  }
  [[noreturn]] void answer(const Function &F, const std::string &Path,
                           const std::string &Kept, const json::Object &Known);

  const json::Object &Request;
  Project Units;
  Question Q;
  DenseMap<const Module *, std::pair<int64_t, uint64_t>>
      Numbers; ///< with a hash
};

Error Engine::load() {
  for (const std::string &File : textsOf(Request, "units")) {
    auto Bitcode = MemoryBuffer::getFile(File);
    if (!Bitcode)
      return errorCodeToError(Bitcode.getError());
    if (Error Failure = Units.add(**Bitcode))
      return Failure;
    // (The file that it was compiled from has another name in each run.)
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
    Q.Unseen.insert(
        {functionOf(*Each), {textOf(*Each, "check"), textOf(*Each, "why")}});
  return Error::success();
}

void Engine::answer(const Function &F, const std::string &Path,
                    const std::string &Kept, const json::Object &Known) {
  const std::chrono::milliseconds Time(integerOf(Request, "milliseconds"));
  alarm(Time.count() / 1000 + 2);
  if (const rlim_t Most = integerOf(Request, "memory")) {
    const rlimit Limit = {Most, Most};
    setrlimit(RLIMIT_AS, &Limit);
  }
  const auto Begin = std::chrono::steady_clock::now();
  prove(Units, Q, F, Begin + Time, [&](json::Object Answer) {
    for (const auto &[Key, Value] : Known)
      Answer[Key] = Value;
    Answer["seconds"] =
        std::chrono::duration<double>(std::chrono::steady_clock::now() - Begin)
            .count();
    const json::Value Whole = std::move(Answer);
    writeAnswer(Path, Whole);
    if (!Kept.empty())
      writeAnswer(Kept, Whole);
  });
  _exit(0);
}

void Engine::run() {
  struct Job {
    std::string Path, Kept;
    json::Object Known;
  };
  std::map<pid_t, Job> Running;
  const auto Fail = [](Job J, const std::string &Why) {
    J.Known["open"] = json::Array{json::Object{{"what", Why}}};
    const json::Value Whole = std::move(J.Known);
    writeAnswer(J.Path, Whole);
    if (!J.Kept.empty())
      writeAnswer(J.Kept, Whole);
  };
  const auto Wait = [&] {
    int Status = 0;
    const auto Ended = Running.extract(wait(&Status));
    if (!Ended)
      return Running.clear();
    if (!sys::fs::exists(Ended.mapped().Path))
      Fail(Ended.mapped(), WIFSIGNALED(Status) && WTERMSIG(Status) == SIGALRM
                               ? "out of time"
                               : "the engine 'needs' has failed");
  };
  for (const json::Object *Each : objectsOf(Request, "functions")) {
    const json::Object &Asked = *Each;
    Job J = {textOf(Asked, "answer"), "", {}};
    const Function *F = functionOf(Asked);
    if (!F) {
      Fail(J, "the compiler makes no code of it");
      continue;
    }
    // An answer holds as long as the units do that it can come to.
    std::string Key = (textOf(Request, "salt") + F->getName()).str();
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
      J.Kept = textOf(Request, "kept") + "/" + Key + ".json";
    if (!J.Kept.empty() && !sys::fs::copy_file(J.Kept, J.Path))
      continue;
    while (int64_t(Running.size()) >=
           std::max<int64_t>(integerOf(Request, "jobs"), 1))
      Wait();
    const pid_t Child = fork();
    if (Child == 0)
      answer(*F, J.Path, J.Kept, J.Known);
    Child > 0 ? void(Running[Child] = std::move(J))
              : Fail({J.Path, "", J.Known}, "no process can be started");
  }
  while (!Running.empty())
    Wait();
}

} // namespace

int main(int Count, char **Words) {
  auto Text = MemoryBuffer::getFile(Count == 2 ? Words[1] : "");
  Expected<json::Value> Request = json::parse(Text ? (*Text)->getBuffer() : "");
  if (!Request || !Request->getAsObject()) {
    consumeError(Request.takeError());
    errs()
        << "transver-precond: this is a part of 'transver check --functions'\n";
    return 2;
  }
  // Long chains of choices are taken apart by recursion.
  if (rlimit Stack; !getrlimit(RLIMIT_STACK, &Stack)) {
    Stack.rlim_cur = std::min<rlim_t>(Stack.rlim_max, 120 << 20);
    setrlimit(RLIMIT_STACK, &Stack);
  }
  Engine E(*Request->getAsObject());
  if (Error Failure = E.load()) {
    errs() << "error: a unit cannot be read: " << toString(std::move(Failure))
           << '\n';
    return 1;
  }
  E.run();
  _exit(0);
}
