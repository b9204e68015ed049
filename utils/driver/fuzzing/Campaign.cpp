//===- Campaign.cpp - Fuzzing a library through its harness ---------------===//

#include "driver/fuzzing/Campaign.h"
#include "driver/execution/Corpus.h"
#include "driver/execution/LibFuzzer.h"
#include "driver/execution/Sandbox.h"
#include "driver/execution/Sanitizers.h"
#include "driver/fuzzing/Seeds.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Terminal.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include <future>
#include <thread>

using namespace llvm;

namespace transver {

namespace {

constexpr size_t MaxInputBytes = 70000, MaxKeptInputs = 20000;

double secondsSince(Clock::time_point Start) {
  return std::chrono::duration<double>(Clock::now() - Start).count();
}

class Campaign {
public:
  Campaign(Library &L, const CampaignOptions &Options,
           const TemporaryDirectory &Dir)
      : L(L), Options(Options), Dir(Dir),
        Checks(undefinedChecks(
            L.Units[0].Source.ClangFlags,
            [&](StringRef Fault) { return isRequested(Fault); })),
        Build(L, Dir, Options.Automata, Checks, Options.Jobs,
              Options.HardDeadline),
        Faults(L, Build, Options.IsRequested("termination")) {}

  Expected<CampaignResult> run(const CheckRequest &Request) {
    if (Error E = Build.buildFuzzer())
      return E;
    if (const std::error_code Failure = prepareFiles(Request))
      return errorCodeToError(Failure);
    Start = Clock::now();
    // Leave time to confirm the last candidates.
    End = std::max(after(1), Options.Within.Deadline - std::chrono::seconds(1) -
                                 (Options.Within.Deadline - Start) / 100);
    End = std::min(
        End, Options.HardDeadline -
                 std::min<Clock::duration>(std::chrono::seconds(1),
                                           (Options.HardDeadline - Start) / 3));
    std::vector<std::string> Logs(Options.Jobs);
    std::atomic<bool> HasEnded = false;
    std::thread Workers([&] {
      inParallel(Options.Jobs, Options.Jobs,
                 [&](size_t I) { Logs[I] = work(I); });
      HasEnded = true;
    });
    std::promise<void> CorpusIsFinal;
    const std::future<void> Keeper =
        std::async(std::launch::async, &Campaign::keepCorpus, this,
                   CorpusIsFinal.get_future());
    while (!isOver(endOfFuzzing())) {
      reportProgress();
      examineCandidates(/*IsFinal=*/false);
      if (HasEnded || (isStalled() && Clock::now() >= Options.EarliestEnd))
        break;
      std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
    Stop = true;
    Workers.join();
    CorpusIsFinal.set_value();
    Result.Seconds = secondsSince(Start);
    Result.Executions = readState().Executions;
    if (!Result.Executions)
      return createStringError(
          inconvertibleErrorCode(),
          Twine("the fuzzer does not start") +
              (isOver(End) ? " within the time limit" : ": " + Logs[0]));

    Result.Coverage = coverage();
    examineCandidates(/*IsFinal=*/true);
    Result.Bugs = Faults.bugs(Options.IsWanted);
    Result.Problems = Faults.problems();
    if (const size_t Count = Faults.countPendingSites())
      Result.Problems.insert("the time limit was reached before " +
                             utostr(Count) + " more faults were confirmed");
    Keeper.wait();
    return std::move(Result);
  }

private:
  std::error_code prepareFiles(const CheckRequest &Request) {
    for (const std::string &Path :
         {Build.writable("corpus"), Build.writable("candidates"),
          Dir.file("seeds")})
      if (const std::error_code Failure = sys::fs::create_directories(Path))
        return Failure;
    writeLibrarySeeds(Request, L, Dir.file("seeds"));
    if (!Options.CorpusDir.empty()) {
      keepNewestEntries(Options.CorpusDir, MaxKeptInputs);
      copyCorpus(Options.CorpusDir, Dir.file("seeds"), MaxInputBytes);
    }
    if (const std::error_code Failure =
            writeWholeFile(Dir.file("dictionary"), makeDictionary(L)))
      return Failure;
    return writeWholeFile(Build.writable("state"),
                          std::string(sizeof(CampaignState), 0));
  }

  /// Mirrors the corpus to the cache until \p Final is ready, and then deletes it. That
  /// takes seconds for a large corpus, so it cannot wait for the deadline.
  void keepCorpus(const std::future<void> &Final) {
    if (Options.CorpusDir.empty())
      return;
    CorpusMirror Corpus(Build.writable("corpus"), Options.CorpusDir,
                        MaxInputBytes),
        Candidates(Build.writable("candidates"), Options.CorpusDir,
                   MaxInputBytes);
    for (bool IsLast = false; !IsLast;) {
      IsLast =
          Final.wait_for(std::chrono::seconds(1)) == std::future_status::ready;
      Corpus.update();
      Candidates.update();
      CorpusSize = Corpus.size();
    }
    for (const std::string &Path :
         {Build.writable("corpus"), Dir.file("seeds")})
      for (const std::string &File : listDirectory(Path))
        (void)sys::fs::remove(File);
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

  FunctionCoverage coverage() const {
    const auto State = std::make_unique<CampaignState>();
    readState(State.get(), sizeof *State);
    return measureLineCoverage(Build.fuzzer(), *State);
  }

  /// Returns End, less the time that a slow disk needs to delete the corpus.
  Clock::time_point endOfFuzzing() const {
    return End - CorpusSize.load() * std::chrono::microseconds(200);
  }

  /// Until then, every second worker fuzzes only the parsers. Otherwise their
  /// inputs would be a small part of a corpus of call sequences.
  Clock::time_point endOfParsing() const {
    return Start + (End - Start) * 2 / 3;
  }

  bool isRequested(StringRef Fault) const {
    return Options.IsRequested(propertyOfFault(Fault));
  }

  /// Returns the kinds of faults (runtime/fuzz/library/faults.h) that may
  /// violate a requested property. No time is spent on the others.
  std::string requestedFaults() const {
    static constexpr std::pair<const char *, const char *> Kinds[] = {
        {"memory", "SEGV bad-free null-pointer-use integer-divide-by-zero "
                   "signed-integer-overflow unreachable-call"},
        {"stack", "stack-overflow"},
        {"leak", "leaked"},
        {"assertion", "assertion"}};
    std::string Requested =
        Checks.empty() ? "automaton" : "automaton arithmetic";
    if (Options.IsRequested("termination"))
      Requested += " hang stack";
    for (const auto &[Kind, Faults] : Kinds)
      if (any_of(split(Faults, " "),
                 [&](StringRef Fault) { return isRequested(Fault); }))
        (Requested += ' ') += Kind;
    return Requested;
  }

  std::string runFuzzer(ArrayRef<std::string> Command, StringRef LogName,
                        bool OnlyParses) const {
    return Build
        .run(Command,
             {"TRANSVER_CAMPAIGN=" + Build.writable(""),
              "TRANSVER_FAULTS=" + requestedFaults(),
              "TRANSVER_PARSERS_ONLY=" + utostr(OnlyParses),
              std::string("ASAN_OPTIONS=") + FuzzingSanitizerOptions +
                  ":halt_on_error=0:suppress_equal_pcs=0:quarantine_size_mb=8"
                  ":print_legend=0:print_summary=0:fast_unwind_on_fatal=1"},
             {OnlyParses ? endOfParsing() : End, 0, &Stop}, LogName)
        .second;
  }

  /// Runs one fuzzer, and restarts it when it dies. Returns its last output.
  std::string work(size_t Index) const {
    const WorkLimits &Work = Options.Within.Work;
    const bool IsLimited = Work.Runs != WorkLimits::Unlimited;
    const bool HasParser =
        any_of(L.Harness.Steps, [](const api::Step &S) { return S.IsParser; });
    LibFuzzerRun Run = {Build.fuzzer(),
                        {Build.writable("corpus"), Dir.file("seeds")},
                        MaxInputBytes};
    if (IsLimited)
      Run.Runs = Work.Runs / Options.Jobs + 1;
    Run.Seed = Work.Seed * Options.Jobs + Index;
    Run.SeedStep = Options.Jobs;
    Run.Tuning = {"-timeout=0",     "-close_fd_mask=3",
                  "-print_funcs=0", "-dict=" + Dir.file("dictionary"),
                  "-reload=4",      "-entropic_scale_per_exec_time=1"};
    std::string Log;
    superviseLibFuzzer(Run, [&](ArrayRef<std::string> Command) {
      Log = runFuzzer(Command, "worker" + utostr(Index),
                      Index % 2 && !IsLimited && HasParser &&
                          Clock::now() < endOfParsing());
      const uint64_t Executions = readState().Executions;
      return Stop || isOver(End) || !Executions ||
                     (IsLimited && Executions >= Work.Runs)
                 ? AfterFuzzer::Stop
                 : AfterFuzzer::Restart;
    });
    return Log;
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
         !isOver(IsFinal ? Last : endOfFuzzing()) && Faults.examineNext();
         collectCandidates(IsFinal))
      if (Options.OnBug)
        Faults.announce(Options.IsWanted, Options.OnBug);
  }

  Library &L;
  const CampaignOptions &Options;
  const TemporaryDirectory &Dir;
  const std::string Checks;
  FuzzBuild Build;
  Triage Faults;
  uint64_t LastDiscovery = 0;
  double LastDiscoverySeconds = 0;
  Clock::time_point Start, End;
  std::atomic<bool> Stop = false;
  std::atomic<unsigned> CorpusSize = 0;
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
