//===- Outside.cpp - What else can end a cycle ----------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "hangs/analysis/Outside.h"
#include "hangs/machine/CallModels.h"
#include "hangs/machine/Kernel.h"
#include "shared/LibraryTable.h"
#include "llvm/Support/SaveAndRestore.h"
#include <csignal>
#include <poll.h>

using namespace llvm;

namespace transver::hangs {

static bool isOneOf(int Signal, std::initializer_list<int> Signals) {
  return std::count(Signals.begin(), Signals.end(), Signal);
}

static bool isOwnHandler(Process &P, int Signal) {
  return P.mappingAt(P.Request.Handlers[Signal]) &&
         !isListed(P.nameAt(P.Request.Handlers[Signal]),
                   "_ZN6fuzzer* _ZN6__asan* __transver*");
}

bool handlesAbort(Process &P) { return isOwnHandler(P, SIGABRT); }

/// Returns the asynchronous signals that the program itself handles.
static std::vector<int> handledSignals(Process &P) {
  std::vector<int> Signals;
  for (int Signal = 1; Signal < int(std::size(P.Request.Handlers)); ++Signal)
    if (!isOneOf(Signal, {/*glibc:*/ 32, 33}) &&
        !isOneOf(Signal, {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT}) &&
        isOwnHandler(P, Signal))
      Signals.push_back(Signal);
  return Signals;
}

/// Returns true if the module at \p Address may use a function with trait \p T.
static bool mayUse(Process &P, uint64_t Address, Trait T) {
  const Module *Code = P.moduleAt(Address);
  return !Code || any_of(functionsOf(T), [&](StringRef Name) {
    return Code->File.getBinary()->getData().contains(Name);
  });
}

void findInterference(Machine &M) {
  // libFuzzer starts a timer, and then a thread that watches the memory usage.
  // Neither survives fork().
  const bool HasWatchdog =
      M.P.hasTimer(SIGALRM) && !M.P.hasArgument("-rss_limit_mb=0") &&
      hasPrefix(M.P.nameAt(M.P.Request.Handlers[SIGALRM]), "_ZN6fuzzer");
  M.Others = {M.P.countActiveThreads() > HasWatchdog,
              M.P.Request.IsTest || !handledSignals(M.P).empty()};
}

HandlerEffects analyzeHandlers(Machine &M, const State &At) {
  const SaveAndRestore<int64_t> OwnBudget(M.Budget);
  const SaveAndRestore<Head> NoHead(M.Target, {});
  const SaveAndRestore<bool> Lenient(M.DropsUnknownStores, true),
      Alone(M.Others.HasThreads, false), NoKernel(M.kernel().IsIgnored, true),
      NoOutput(M.library().SkipsFormatting, true);
  const SaveAndRestore<decltype(Library::Seen)> Unseen(M.library().Seen);
  const SaveAndRestore<decltype(Kernel::Seen)> Uncalled(M.kernel().Seen);
  HandlerEffects Effects;
  // For a verdict, an execution that alarm() kills has terminated. A loop that
  // sleeps may be meant to end so.
  for (const int Signal : {SIGALRM, SIGVTALRM, SIGPROF})
    Effects.EndsAtTimeout |= (M.P.Request.IsTest || M.kernel().Seen.Sleeps) &&
                             M.P.hasTimer(Signal) &&
                             !M.P.Request.Handlers[Signal];
  bool IsGrowing = true;
  const SaveAndRestore<decltype(M.OnAccess)> Observed(
      M.OnAccess, [&](uint64_t Address, size_t Size, bool IsStore) {
        // The C library's own state, such as errno, is not a means of waiting.
        if (!IsStore ||
            (M.next().IsSystem && !M.next().Model &&
             M.next().K != Instruction::SystemCall) ||
            M.Mem.isEmulated(Address) ||
            AddressRange{M.state().sp() - 128, At.sp()}.contains(Address))
          return;
        for (size_t I = 0; I < std::min<size_t>(Size, 4096); ++I)
          IsGrowing |= M.Mem.addWriteOfHandler(Address + I);
        Effects.WritesMemory = true;
      });
  const std::vector<int> Signals = handledSignals(M.P);
  for (unsigned Round = 0; Round < 4 && std::exchange(IsGrowing, false);
       ++Round)
    for (const int Signal : Signals) {
      M.restore(At);
      M.enter(M.P.Request.Handlers[Signal],
              {{uint64_t(Signal)}, {0, Unknown}, {0, Unknown}});
      M.Budget = 200000;
      M.kernel().Seen.Disrupts = false;
      bool Exits = false, Jumps = false, IsUnderstood = true;
      const bool IsComplete = explorePaths(M, M.save(), 1, [&](Event End) {
        Exits |= End == Event::Ends;
        Jumps |= End == Event::Left && M.state().PC;
        IsUnderstood &= End == Event::Left || End == Event::Ends;
        return true;
      });
      if (!IsUnderstood || !IsComplete) {
        Exits = true;
        Jumps |= mayUse(M.P, M.P.Request.Handlers[Signal], Trait::JumpsBack);
      }
      const bool IsRequest = isOneOf(Signal, {SIGHUP, SIGINT, SIGQUIT, SIGTERM,
                                              SIGPIPE, SIGXCPU, SIGXFSZ}),
                 IsTimer = isOneOf(Signal, {SIGALRM, SIGVTALRM, SIGPROF});
      Effects.EndsAtTimeout |=
          M.P.hasTimer(Signal) && (Jumps || M.kernel().Seen.Disrupts || Exits);
      Effects.EndsOnRequest |= Exits && IsRequest;
      Effects.MayLeave |= Jumps || (Exits && !IsRequest && !IsTimer);
      Effects.AffectsFiles |=
          M.kernel().Seen.Disrupts && (!Exits || !IsUnderstood || !IsComplete);
    }
  return Effects;
}

/// Returns true if the loop ends normally once allocations and output fail.
static bool endsOnFailure(Machine &M, const Cycle &C, bool MayExit) {
  const SaveAndRestore<bool> Failing(M.library().Fails, true);
  M.restore(C.Second);
  M.library().discardOutput();
  Event End = Event::Head;
  for (uint64_t N = 0; End == Event::Head && N <= C.Heads; ++N)
    End = M.run();
  return End == Event::Left ||
         (MayExit && End != Event::Head && End != Event::OutOfBudget);
}

/// A fuzzer's input files belong to one execution.
static bool readsSharedFile(Machine &M) {
  return !M.Mem.FilesRead.empty() && !M.P.Request.IsTest && !M.library().HasAFL;
}

static bool usesResettableSocket(Machine &M) {
  return any_of(M.kernel().Seen.Calls, [&](const IdleCall &Call) {
    return Call.Descriptor && Call.Result >= 0 &&
           M.Files[*Call.Descriptor].K == OpenFile::Socket &&
           !(M.Files[*Call.Descriptor].Events & POLLHUP);
  });
}

static bool lacksDescriptors(Machine &M) {
  return any_of(M.kernel().Seen.Calls,
                [](const IdleCall &Call) { return Call.Result == -EMFILE; });
}

StringRef findAwaitedAction(Machine &M) {
  return usesResettableSocket(M) ? "the peer resets the connection"
         : lacksDescriptors(M)   ? "its limit of descriptors is raised"
         : !M.library().HasAFL && M.P.isWorker() ? "its parent kills it"
                                                 : "";
}

std::vector<StringRef> listAssumptions(Machine &M) {
  std::vector<StringRef> Assumptions;
  if (M.Others.HasThreads)
    Assumptions.push_back("the loop has no data race with another thread");
  if (readsSharedFile(M))
    Assumptions.push_back("no other process changes the files that it reads");
  if (usesResettableSocket(M))
    Assumptions.push_back("the peer does not reset the connection");
  if (M.TrustsElements)
    Assumptions.push_back(
        "the elements of its growing buffers do not end the loop");
  if (lacksDescriptors(M) ||
      any_of(M.kernel().Seen.Calls,
             [](const IdleCall &Call) { return Call.Name.contains("epoll"); }))
    Assumptions.push_back(
        "no other process changes its limits or its epoll instance");
  if (M.library().Seen.Aborts)
    Assumptions.push_back("a failed assertion or abort() is no way out");
  return Assumptions;
}

StringRef findIntendedEnd(Machine &M, const Cycle &C) {
  auto &Seen = M.kernel().Seen;
  const SaveAndRestore<int64_t> OwnBudget(M.Budget, 1000000);
  DenseSet<uint64_t> Branches, Polled, Written;
  M.restore(C.First);
  Seen = {};
  M.OnAccess = [&](uint64_t Address, size_t, bool IsStore) {
    if (IsStore)
      Written.insert(Address);
  };
  bool Returns = true;
  for (uint64_t Heads = 0; Heads < C.Heads && Returns;) {
    const Instruction &I = M.next();
    if (I.K == Instruction::Branch && !I.IsSystem && !I.Model)
      Branches.insert(I.PC);
    // A barrier has the address 0, and counts at any depth.
    if (I.K == Instruction::PollingLoad)
      if (const uint64_t Address = M.addressOf(I, false).Bits;
          !Address || M.state().Frames.size() < 2)
        Polled.insert(Address);
    const Event E = M.step();
    Heads += E == Event::Head;
    Returns = E <= Event::Head;
  }
  M.OnAccess = nullptr;
  if (M.Others.HasThreads &&
      any_of(Polled, [&](uint64_t Address) { return !Written.count(Address); }))
    return "another thread changes its condition, in a data race";
  if (M.Others.HasThreads &&
      (!M.Target.HasExit || mayUse(M.P, C.First.PC, Trait::Cancels)))
    return "another thread cancels it or exits";
  // A loop that tests little else is meant to wait for the file, or to exhaust
  // the resource.
  const bool IsSimple = Branches.size() <= 2;
  if (readsSharedFile(M) && (IsSimple || Seen.Sleeps || M.Others.HasThreads ||
                             M.P.hasWriter(M.Mem.FilesRead)))
    return "a file that it reads changes";
  if ((Seen.WritesPipe || IsSimple) &&
      endsOnFailure(M, C, /*MayExit=*/Seen.Outputs && !Seen.Sleeps))
    return Seen.Outputs ? "its output fails" : "an allocation fails";
  return "";
}

} // namespace transver::hangs
