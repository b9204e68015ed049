//===- Campaign.cpp - Fuzzing a library through its harness ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/Campaign.h"
#include "driver/execution/Corpus.h"
#include "driver/execution/LibFuzzer.h"
#include "driver/execution/Sandbox.h"
#include "driver/execution/Sanitizers.h"
#include "driver/fuzzing/ReachingInputs.h"
#include "driver/fuzzing/Seeds.h"
#include "driver/fuzzing/Workers.h"
#include "driver/support/Cache.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Terminal.h"
#include "driver/support/TimeSharing.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include <cmath>
#include <fcntl.h>
#include <future>
#include <thread>
#include <unistd.h>

using namespace llvm;

namespace transver {

namespace {

constexpr size_t MaxInputBytes = 70000, MaxKeptInputs = 20000,
                 MegabytesPerJob = 700;
/// The index of the processes that search for command lines.
constexpr size_t ProbingWorker = CampaignMaxWorkers - 1;

double secondsSince(Clock::time_point Start) {
  return std::chrono::duration<double>(Clock::now() - Start).count();
}

class Campaign {
public:
  Campaign(Library &L, const CampaignOptions &Options,
           const TemporaryDirectory &Dir)
      : L(L), Options(Options), Dir(Dir),
        Checks{checks(/*OnlyInChange=*/false), checks(/*OnlyInChange=*/true),
               Options.Reviewed, Options.UnchangedFunctions},
        Build(L, Dir, Options.Automata, Checks, Options.Jobs,
              Options.HardDeadline),
        Faults(L, Build, Options.IsRequested("termination"), Options.Old,
               Options.Reviewed) {}

  Expected<CampaignResult> run(const CheckRequest &Request) {
    if (Error E = Build.buildFuzzer())
      return E;
    Workers = planWorkers(L.Harness, Options.Jobs);
    const BlockLines Blocks(Build.fuzzer());
    if (const std::error_code Failure = prepareFiles(Request, Blocks))
      return errorCodeToError(Failure);
    resumeCandidates();
    Start = Clock::now();
    // Leave time to confirm the last candidates.
    End = std::max(after(1), Options.Within.Deadline - std::chrono::seconds(1) -
                                 (Options.Within.Deadline - Start) / 100);
    End = std::min(
        End, Options.HardDeadline -
                 std::min<Clock::duration>(std::chrono::seconds(1),
                                           (Options.HardDeadline - Start) / 3));
    ProgramSeeds = std::async(std::launch::async, [&] {
      writeEntrySeeds(L, api::EntryKind::Program, Samples, findCommandLines(),
                      {Dir.file("first"), Dir.file("program-seeds")});
      SearchSeconds = secondsSince(Start);
    });
    std::vector<std::string> Logs(Workers.size());
    std::thread Supervisor([&] { runWorkers(Logs); });
    std::promise<void> CorpusIsFinal;
    const std::future<void> Keeper =
        std::async(std::launch::async, &Campaign::keepCorpus, this,
                   CorpusIsFinal.get_future());
    while (!Stop) {
      examineCandidates(/*IsFinal=*/false);
      std::this_thread::sleep_for(std::chrono::milliseconds(50));
    }
    Supervisor.join();
    ProgramSeeds.wait();
    CorpusIsFinal.set_value();
    Result.Seconds = secondsSince(Start);
    Result.Executions = readState().Executions;
    if (!Result.Executions)
      return createStringError(
          inconvertibleErrorCode(),
          Twine("the fuzzer does not start") +
              (isOver(End) ? " within the time limit" : ": " + Logs[0]));

    const auto State = std::make_unique<CampaignState>();
    readState(State.get(), sizeof *State);
    Result.Coverage = Blocks.coverage(*State);
    examineCandidates(/*IsFinal=*/true);
    Result.Bugs = Faults.bugs(Options.IsWanted);
    Result.Problems = Faults.problems();
    if (!Build.Omissions.empty())
      Result.Problems.insert("not built: " + abbreviateList(Build.Omissions));
    if (const size_t Count = keepCandidates())
      Result.Problems.insert("no time was left to reproduce " +
                             countOf(Count, "possible fault") +
                             "; run again, or use a larger --timelimit");
    Keeper.wait();
    if (!Options.CorpusDir.empty())
      keepReachingInputs(Blocks, *State, Build.writable("candidates"),
                         Options.CorpusDir);
    return std::move(Result);
  }

private:
  std::error_code prepareFiles(const CheckRequest &Request,
                               const BlockLines &Blocks) {
    for (const std::string &Path :
         {Build.writable("corpus"), Build.writable("candidates"),
          Dir.file("first"), Dir.file("seeds"), Dir.file("program-seeds")})
      if (const std::error_code Failure = sys::fs::create_directories(Path))
        return Failure;
    const auto State = std::make_unique<CampaignState>();
    for (size_t I = 0; I < Workers.size(); ++I)
      State->Progress.Workers[I].Mode = Workers[I].Mode;
    State->Progress.MaxMegabytes = MegabytesPerJob * std::max(Options.Jobs, 2u);
    State->Progress.Workers[ProbingWorker].Mode = CampaignPrograms;
    Blocks.markTargets(
        [&](const std::string &File) -> ArrayRef<Lines> {
          if (Options.Reviewed)
            return Options.Reviewed->linesOf(File);
          return Options.Targets.count(File)
                     ? ArrayRef<Lines>(Options.Targets.at(File))
                     : ArrayRef<Lines>();
        },
        *State);
    if (const std::error_code Failure = writeWholeFile(
            Build.writable("state"),
            {reinterpret_cast<const char *>(State.get()), sizeof *State}))
      return Failure;
    Samples = collectEntrySamples(Request, L);
    const SeedDirs Seeds = {Dir.file("first"), Dir.file("seeds")};
    writeEntrySeeds(L, api::EntryKind::FuzzTarget, Samples, {}, Seeds);
    writeLibrarySeeds(Request, L, Seeds);
    if (!Options.CorpusDir.empty()) {
      copyReachingInputs(Blocks, *State, Options.CorpusDir, Seeds.First);
      for (const std::string &Kept : {Options.CorpusDir, failingInputsDir()}) {
        keepNewestEntries(Kept, MaxKeptInputs);
        copyCorpus(Kept, Seeds.Others, MaxInputBytes);
      }
    }
    return writeWholeFile(Dir.file("dictionary"), makeDictionary(L));
  }

  /// Returns the arguments with which each program reads its input, by step.
  StringMap<std::string> findCommandLines() const {
    StringMap<std::string> Found;
    std::mutex Lock;
    const Clock::time_point Latest = after(secondsLeft(Options.Within) / 4);
    inParallel(L.Harness.Steps.size(), Options.Jobs, [&](size_t I) {
      const api::Step &S = L.Harness.Steps[I];
      if (S.Entry != api::EntryKind::Program)
        return;
      CacheKey Key("command line");
      Key.add(L.Root).add(S.Name).add(utostr(Log2_64(Samples.size() + 1)));
      for (const size_t Unit : L.EntryUnits.at(S.Name))
        Key.add(readTrustedFile(L.Units[Unit].file()));
      std::optional<std::string> Line = readCache(Key);
      if (!Line) {
        writeProbes(L, S.Name, Samples, Dir.file(S.Name));
        const auto Search = runFuzzer(
            {Build.fuzzer(), "-timeout=0", "-close_fd_mask=3", "-runs=0"},
            ProbingWorker, S.Name + ".log", Latest,
            {"TRANSVER_PROGRAM=" + S.Name,
             "TRANSVER_PROBES=" + Dir.file(S.Name)});
        Line = readRegularFile(Build.writable("candidates/") + Twine(I) +
                               ".arguments");
        if (!isOver(Latest) && !Stop &&
            (Search.first.exitedWith(0) || !Line->empty()))
          writeCache(Key, *Line);
        // One of the samples may have killed or stalled the search.
        if (Line->empty() && !Search.first.exitedWith(0))
          Line = "@@";
      }
      const std::lock_guard<std::mutex> Held(Lock);
      if (!Line->empty())
        Found[S.Name] = StringRef(*Line).trim().str();
    });
    return Found;
  }

  /// Failing inputs are kept apart, so that a growing corpus does not evict them.
  std::string failingInputsDir() const {
    return Options.CorpusDir + "-failing";
  }

  std::string leftOverFile() const { return Options.CorpusDir + "-left-over"; }

  /// Saves the traces for which there was no time, and returns their number.
  size_t keepCandidates() const {
    std::vector<std::string> Traces;
    for (const FaultCandidate *Candidate : Faults.unexamined())
      Traces.push_back(Candidate->Trace);
    if (!Options.CorpusDir.empty())
      (void)writeWholeFile(leftOverFile(), join(Traces, "\f"));
    return Traces.size();
  }

  /// Queues those traces of the last run. Their addresses belong to another executable.
  void resumeCandidates() {
    const std::string Traces =
        Options.CorpusDir.empty() ? "" : readRegularFile(leftOverFile());
    for (const StringRef Trace : split(Traces, '\f'))
      if (auto Candidate = readCandidate(Trace, L.Harness)) {
        Candidate->IsLeftOver = true;
        Candidate->Site += " earlier";
        Candidate->CallAddress = 0;
        Candidate->ReachesChange = Candidate->IsInChange = false;
        Faults.enqueue(std::move(*Candidate));
      }
  }

  /// Mirrors the corpus to the cache until \p Final is ready.
  void keepCorpus(const std::future<void> &Final) {
    if (Options.CorpusDir.empty())
      return;
    CorpusMirror Corpus(Build.writable("corpus"), Options.CorpusDir,
                        MaxInputBytes),
        Candidates(Build.writable("candidates"), failingInputsDir(),
                   MaxInputBytes);
    for (bool IsLast = false; !IsLast;) {
      IsLast =
          Final.wait_for(std::chrono::seconds(1)) == std::future_status::ready;
      Corpus.update();
      Candidates.update();
    }
  }

  /// Copies the first \p Bytes of the shared state. It is not mapped, because
  /// the sandbox could truncate the file.
  void readState(void *Into, size_t Bytes) const {
    if (auto File = expectedToOptional(
            sys::fs::openNativeFileForRead(Build.writable("state")))) {
      consumeError(
          sys::fs::readNativeFile(*File, {static_cast<char *>(Into), Bytes})
              .takeError());
      (void)sys::fs::closeFile(*File);
    }
  }

  CampaignProgress readState() const {
    CampaignProgress Progress = {};
    readState(&Progress, sizeof Progress);
    return Progress;
  }

  void reportProgress() {
    const CampaignProgress Progress = readState();
    Shown = std::make_unique<Activity>(
        "libfuzzer", formatv("{0:N} executions, {1} basic blocks",
                             Progress.Executions, Progress.CoveredBlocks));
  }

  bool isRequested(StringRef Fault) const {
    return Options.IsRequested(propertyOfFault(Fault));
  }

  std::string checks(bool OnlyInChange) const {
    return libraryChecks(L.Units[0].Source.ClangFlags, [&](StringRef Fault) {
      return isRequested(Fault) &&
             is_contained(Options.OnlyInChange, propertyOfFault(Fault)) ==
                 OnlyInChange;
    });
  }

  /// Returns the kinds of faults (runtime/fuzz/core/faults.def) that may
  /// violate a requested property. No time is spent on the others.
  std::string requestedFaults() const {
    static constexpr std::pair<FaultKind, const char *> Kinds[] = {
#define FAULT(KIND, NAME, REPORTS) {KIND##Fault, REPORTS},
#include "runtime/fuzz/core/faults.def"
    };
    std::vector<StringRef> Requested;
    for (const auto &[Kind, Reports] : Kinds)
      if (Kind == AutomatonFault ||
          (Kind == ArithmeticFault && !Checks.Everywhere.empty()) ||
          ((Kind == HangFault || Kind == StackFault) &&
           Options.IsRequested("termination")) ||
          any_of(splitNonEmpty(Reports, ' '),
                 [&](StringRef Fault) { return isRequested(Fault); }))
        Requested.push_back(FaultNames[Kind]);
    return join(Requested, " ");
  }

  std::pair<ProcessStatus, std::string>
  runFuzzer(ArrayRef<std::string> Command, size_t Worker, StringRef LogName,
            Clock::time_point Deadline,
            std::vector<std::string> Environment = {}) const {
    Environment.insert(
        Environment.end(),
        {"TRANSVER_CAMPAIGN=" + Build.writable(""),
         "TRANSVER_FAULTS=" + requestedFaults(),
         "TRANSVER_WORKER=" + utostr(Worker),
         std::string("ASAN_OPTIONS=") + FuzzingSanitizerOptions +
             ":halt_on_error=0:suppress_equal_pcs=0:quarantine_size_mb=8"
             ":print_legend=0:print_summary=0:fast_unwind_on_fatal=1"});
    return Build.run(Command, Environment, {Deadline, 0, &Stop}, LogName);
  }

  /// Lets the fuzzers take turns until the campaign ends, and then sets Stop.
  void runWorkers(std::vector<std::string> &Logs) {
    const int State = open(Build.writable("state").c_str(),
                           O_WRONLY | O_NOFOLLOW | O_CLOEXEC);
    std::vector<std::future<std::string>> Runs(Workers.size());
    const auto Set = [&](size_t I, size_t Member, uint64_t Value) {
      (void)!pwrite(State, &Value, sizeof Value,
                    offsetof(CampaignState, Progress.Workers) +
                        I * sizeof(CampaignWorker) + Member);
    };
    TimeSharing Turns(Options.Jobs);
    std::vector<int> Running;
    for (double Last = 0; !Stop;) {
      const CampaignProgress Progress = readState();
      const double Now = secondsSince(Start), Elapsed = Now - Last;
      Last = Now;
      size_t Alive = 0;
      bool HaveAllRun = true;
      for (size_t I = 0; I < Workers.size(); ++I) {
        Workers[I].update(Progress.Workers[I],
                          is_contained(Running, int(I)) ? Elapsed : 0);
        if (Runs[I].valid() &&
            Runs[I].wait_for(Clock::duration()) == std::future_status::ready) {
          Turns.remove(I);
          Set(I, offsetof(CampaignWorker, Megabytes), 0);
          continue;
        }
        ++Alive;
        HaveAllRun &= Workers[I].hasHadTimeToStall();
        Turns.set(I, Workers[I].weight(Progress.Workers[I]));
      }
      Running = Turns.advance(Now);
      for (size_t I = 0; I < Workers.size(); ++I) {
        const bool IsRunning = is_contained(Running, int(I));
        Set(I, offsetof(CampaignWorker, IsPaused), !IsRunning);
        if (IsRunning && !Runs[I].valid())
          Runs[I] = std::async(std::launch::async, &Campaign::work, this, I);
      }
      reportProgress();
      Stop = !Alive || isOver(End) ||
             (isStalled() && (HaveAllRun || Workers.size() <= Options.Jobs) &&
              Now > 3 * SearchSeconds && Clock::now() >= Options.EarliestEnd);
      std::this_thread::sleep_for(std::chrono::milliseconds(Stop ? 0 : 100));
    }
    close(State);
    for (size_t I = 0; I < Workers.size(); ++I)
      Logs[I] = Runs[I].valid() ? Runs[I].get() : "";
  }

  /// Runs one fuzzer, and returns its output.
  std::string work(size_t Index) const {
    const WorkLimits &Work = Options.Within.Work;
    LibFuzzerRun Run = {
        Build.fuzzer(),
        {Build.writable("corpus"), Dir.file("first"), Dir.file("seeds")},
        MaxInputBytes};
    if (Workers[Index].Mode == CampaignPrograms) {
      ProgramSeeds.wait();
      Run.Corpora.push_back(Dir.file("program-seeds"));
    }
    if (Work.Runs != WorkLimits::Unlimited)
      Run.Runs = Work.Runs / Workers.size() + 1;
    Run.Seed = Work.Seed * Workers.size() + Index;
    Run.Tuning = {"-timeout=0",
                  "-close_fd_mask=3",
                  "-print_funcs=0",
                  "-dict=" + Dir.file("dictionary"),
                  "-rss_limit_mb=800",
                  "-reload=4",
                  "-entropic_scale_per_exec_time=1"};
    // libFuzzer's entropic schedule takes time quadratic in the corpus's size.
    // For a change, the worker chooses most inputs anyway.
    if (constexpr size_t ManyFunctions = 400;
        L.Interface.Functions.size() > ManyFunctions || Options.Reviewed)
      Run.Tuning.push_back("-entropic=0");
    return runFuzzer(Run.command(), Index, "worker" + utostr(Index), End,
                     {"TRANSVER_FIRST=" + Dir.file("first")})
        .second;
  }

  bool isStalled() {
    const CampaignProgress Progress = readState();
    if (std::exchange(LastDiscovery, Progress.LastDiscovery) !=
        Progress.LastDiscovery)
      LastDiscoverySeconds = secondsSince(Start);
    return Progress.Executions > 3 * LastDiscovery + 100000 ||
           secondsSince(Start) > 3 * LastDiscoverySeconds + 10;
  }

  /// Queues the new candidates. Unless \p IsFinal, waits for their
  /// minimization.
  void collectCandidates(bool IsFinal) {
    IsQueued.resize(
        std::min<uint64_t>(readState().CandidateCount, CampaignMaxKeys));
    for (const StringRef Suffix : {".minimal", ".original"})
      for (size_t I = 0; I < IsQueued.size(); ++I) {
        if (IsQueued[I] || (!IsFinal && Suffix == ".original"))
          continue;
        if (auto Candidate =
                readCandidate(readRegularFile(Build.writable("candidates/") +
                                              Twine(I) + Suffix),
                              L.Harness)) {
          IsQueued[I] = true;
          Faults.enqueue(std::move(*Candidate));
          for (const char *Each : {".minimal", ".original"})
            (void)sys::fs::remove(Build.writable("candidates/") + Twine(I) +
                                  Each);
        }
      }
  }

  void examineCandidates(bool IsFinal) {
    const Clock::time_point Last = std::min(
        Options.HardDeadline, std::max(Options.Within.Deadline, after(3)));
    for (collectCandidates(IsFinal);
         (IsFinal ? !isOver(Last) : !Stop) && Faults.examineNext(IsFinal);
         collectCandidates(IsFinal))
      if (Options.OnBug)
        Faults.announce(Options.IsWanted, Options.OnBug);
  }

  Library &L;
  const CampaignOptions &Options;
  const TemporaryDirectory &Dir;
  const FuzzBuild::CheckSet Checks;
  FuzzBuild Build;
  Triage Faults;
  std::vector<FuzzWorker> Workers;
  std::vector<SampleInput> Samples;
  /// Only the fuzzers of programs wait for the search for command lines.
  std::shared_future<void> ProgramSeeds;
  std::atomic<double> SearchSeconds = HUGE_VAL;
  uint64_t LastDiscovery = 0;
  double LastDiscoverySeconds = 0;
  Clock::time_point Start, End;
  std::atomic<bool> Stop = false;
  std::vector<bool> IsQueued;
  CampaignResult Result;
  std::unique_ptr<Activity> Shown =
      std::make_unique<Activity>("libfuzzer", "compiling");
};

} // namespace

Expected<CampaignResult> runCampaign(const CheckRequest &Request, Library &L,
                                     const CampaignOptions &Options) {
  if (!getSandboxError().empty())
    return createStringError(inconvertibleErrorCode(),
                             Twine(getSandboxError()));
  TemporaryDirectory Dir;
  if (const std::error_code Failure = Dir.create())
    return errorCodeToError(Failure);
  return Campaign(L, Options, Dir).run(Request);
}

} // namespace transver
