//===- LibraryCheck.cpp - Checking a library within a budget --------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/LibraryCheck.h"
#include "driver/check/CandidateBugs.h"
#include "driver/check/Loops.h"
#include "driver/execution/Corpus.h"
#include "driver/execution/ProgramInputs.h"
#include "driver/execution/Sanitizers.h"
#include "driver/fuzzing/Campaign.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/LoopReport.h"
#include "driver/support/Clang.h"
#include "driver/support/Defaults.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "harness/api/Names.h"
#include "shared/OwnFiles.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

namespace {

/// The numbers of functions up to which proofs come before fuzzing, in named files and
/// in a whole build.
constexpr size_t MaxSmallLibrary = 150, MaxSmallBuild = 40;

class LibraryChecker {
public:
  LibraryChecker(const CheckRequest &Request,
                 MutableArrayRef<CheckedFunction> All, Library L,
                 Change *Reviewed)
      : Request(Request), All(All), L(std::move(L)), Graph(this->L.Interface) {
    Options.Reviewed = Reviewed;
    for (CheckedFunction &F : All)
      ByName[F.Name].push_back(&F);
  }

  LineCoverage takeCoverage() { return std::move(Tested.Coverage); }

  /// Returns false after reporting an invalid option.
  bool parseOptions() {
    Options.Jobs = Request.jobs();
    Options.Within.Work = Request.Work;
    for (const auto &[Value, IsAutomaton] : Request.Properties) {
      std::vector<std::string> Names, Implied;
      if (IsAutomaton)
        Options.Automata.push_back("automaton=" + Value);
      else if (!resolveProperty(Value, Names, Implied))
        return false;
      for (const std::string &Name : Names)
        append_range(Properties, partsOfProperty(Name));
    }
    // The sanitizers check the default properties.
    for (const std::string &Name : Properties)
      if (none_of(defaultProperties(),
                  [&](const DefaultProperty &P) { return P.Name == Name; }))
        Options.Automata.push_back("property=" + Name);
    // A project keeps its corpus when it gains a file.
    std::vector<std::string> Files = {L.Root};
    if (!L.IsWholeBuild)
      append_range(Files, Request.Files);
    CacheDir = cacheDirectoryFor("libraries", Files);
    // A run with a work limit should not depend on earlier runs.
    if (!CacheDir.empty() && Request.Work.Runs == WorkLimits::Unlimited)
      Options.CorpusDir = (CacheDir + "/corpus").str();
    return true;
  }

  bool run(const std::deque<ListedUnit> &Units, FunctionChecker &Checker,
           Clock::time_point Start) {
    const Clock::time_point End = Checker.deadline();
    const bool IsSmall = All.size() <= MaxSmallLibrary;
    // In a large project, the provers add little to the analysis of loops.
    const bool Proves =
        Request.usesOnly("auto") && (IsSmall || !analyzesLoops(Request));
    aimAtSuspiciousLoops();
    // The prover makes up the arguments of private functions and the contents of
    // objects, so its violations there are only candidates for the fuzzer.
    StringSet<> Candidates;
    for (const CheckedFunction &F : All)
      if (const api::Step *S = L.Harness.findStep(F.Name);
          Graph.isDefined(F.Name) && !(S && S->Needs.empty()))
        Candidates.insert(F.Name);
    const bool ProvesFirst =
        L.IsWholeBuild ? All.size() <= MaxSmallBuild : IsSmall;
    if (Proves && ProvesFirst &&
        !Checker.prove(Units, All,
                       L.Harness.Steps.empty() ? End
                                               : Start + (End - Start) / 5,
                       Candidates))
      return false;
    // The output of a run with a work limit should not depend on timing.
    if (Request.Work.Runs == WorkLimits::Unlimited)
      Options.OnBug = [&](const LibraryBug &Bug) {
        printLibraryBug(resultOf(Bug));
      };
    // With an explicit limit, the provers get only its last part after a stall.
    if (Request.Seconds || !IsSmall)
      Options.EarliestEnd =
          End - std::max<Clock::duration>(std::chrono::seconds(20),
                                          (End - Start) / 4);
    if (!fuzz(Proves && !ProvesFirst ? End - (End - Start) / 6 : End, End))
      return false;
    printBugs();
    // The second that a campaign leaves over is too short for the provers.
    if (Proves &&
        (!ProvesFirst || secondsLeft({End}) > 2 || !Tested.Executions) &&
        ((!isOver(End) && !Checker.prove(Units, All, End, Candidates)) ||
         !Checker.runPortfolio(All, End)))
      return false;
    reportCoverage();
    return true;
  }

  /// Fuzzes until \p Deadline. Returns false after an error.
  bool fuzz(Clock::time_point Deadline, Clock::time_point HardDeadline) {
    if (Request.Properties.size() == 1 && Properties.size() == 1 &&
        !untestedProperties().empty()) {
      for (CheckedFunction &F : All)
        if (Request.usesOnly("libfuzzer"))
          F.setUnknown(UnknownReason::Unsupported,
                       "the fuzzer does not support " + Properties[0] +
                           " in libraries");
      return true;
    }
    L.Harness.removeSteps([&](const api::Step &S) {
      return isUnnecessary(S) ? "it needs no test" : "";
    });
    Options.Within.Deadline = Deadline;
    Options.HardDeadline = HardDeadline;
    Options.IsRequested = [&](StringRef Name) { return isRequested(Name); };
    if (Options.Reviewed)
      confineCostlyChecks();
    Options.IsWanted = [&](const LibraryBug &Bug) { return isWanted(Bug); };
    if (!L.Harness.Steps.empty()) {
      Expected<CampaignResult> Outcome = runCampaign(Request, L, Options);
      if (Outcome)
        Tested = std::move(*Outcome);
      else
        Tested.Problems.insert(
            "the library is not fuzzed: " +
            StringRef(toString(Outcome.takeError())).rtrim().str());
    }
    return recordBugs();
  }

private:
  void aimAtSuspiciousLoops() {
    constexpr size_t MaxTargets = 40;
    const std::vector<TargetResult> Results(All.begin(), All.end());
    size_t Count = 0;
    for (const auto &[Function, Loop] : rankLoops(Results))
      if (Loop->Is == LoopResult::Unknown && Count++ < MaxTargets)
        Options.Targets[realPath(Loop->Where.File)].push_back(
            {Loop->Where.Line, Loop->LastLine});
  }

  /// Prints the errors that are not yet announced, and sums up the warnings.
  void printBugs() {
    std::vector<std::string> Doubtful, Old;
    for (const LibraryBug &Bug : Tested.Bugs) {
      if (!Bug.isError() && !Request.Output.ListsWarnings)
        (Bug.IsInBase ? Old : Doubtful).push_back(Bug.Where.Function + "()");
      else if (!Bug.IsAnnounced)
        printLibraryBug(resultOf(Bug));
    }
    if (!Doubtful.empty())
      outs() << countOf(Doubtful.size(), "possible bug") << " in "
             << abbreviateList(Doubtful)
             << "; see --list warnings, or the reproducers in "
             << reproducerDirectory() << '\n';
    if (!Old.empty())
      outs() << countOf(Old.size(), "bug") << " that " << Options.Reviewed->Base
             << " already has, in " << abbreviateList(Old)
             << "; see --list warnings\n";
    outs().flush();
  }

  /// Returns the checked function that contains \p At, or null. Static functions
  /// may share a name, and `#line` may hide the file.
  CheckedFunction *find(const SourceLine &At) const {
    CheckedFunction *Found = nullptr;
    for (CheckedFunction *F : ByName.lookup(At.Function))
      if (!Found || sys::fs::equivalent(F->File, At.File))
        Found = F;
    return Found;
  }

  /// Returns true if \p S can show no violation, and no other step depends on
  /// it.
  bool isUnnecessary(const api::Step &S) const {
    if (!S.Products.empty() || S.ModifiesObjects || S.IsStateful ||
        S.Function.empty() || S.Entry != api::EntryKind::None)
      return false;
    const StringSet<> Reached = Graph.reachableFrom(S.Function);
    const std::vector<CheckedFunction *> Named = ByName.lookup(S.Function);
    if (Named.empty())
      return none_of(All, [&](const CheckedFunction &Each) {
        return Reached.count(Each.Name);
      });
    // By default, proofs assume that allocations succeed.
    return all_of(make_pointee_range(Named),
                  [](const CheckedFunction &F) {
                    return F.status() == IsTrue && F.assumptions().empty();
                  }) &&
           (!L.Harness.FailsAllocations ||
            none_of(Reached.keys(), [](StringRef Name) {
              return api::mentions(Name, "*alloc *dup");
            }));
  }

  /// Checks of each pointer operation slow the search for all other faults. Unless
  /// they are asked for by name, only the functions that a change edits get them.
  std::vector<StringRef> costlyProperties() const {
    if (!Request.checksDefaults())
      return {};
    return {propertyOfFault("misaligned-pointer-use"),
            propertyOfFault("pointer-overflow")};
  }

  void confineCostlyChecks() {
    Options.OnlyInChange = costlyProperties();
    for (const CheckedFunction &F : All)
      if (!Options.Reviewed->linesOf(F.Unit->Source.Files[0]).empty() &&
          none_of(ByName.lookup(F.Name),
                  [](const CheckedFunction *Each) { return Each->IsEdited; }))
        Options.UnchangedFunctions.insert(F.Name);
  }

  /// Returns the requested properties that the fuzzer checks nowhere.
  /// MemorySanitizer excludes AddressSanitizer.
  std::vector<StringRef> untestedProperties() const {
    const StringRef Uninitialized =
        propertyOfFault("use-of-uninitialized-value");
    std::vector<StringRef> Untested;
    if (Request.checksDefaults() || is_contained(Properties, Uninitialized))
      Untested.push_back(Uninitialized);
    if (!Options.Reviewed)
      append_range(Untested, costlyProperties());
    return Untested;
  }

  bool isRequested(StringRef Property) const {
    return (Request.checksDefaults() &&
            !is_contained(untestedProperties(), Property)) ||
           is_contained(Properties, Property) ||
           (Property == "null-dereference" && isRequested("valid-deref"));
  }

  bool isWanted(const LibraryBug &Bug) const {
    const SourceLine &Where = Bug.Where;
    if (const CheckedFunction *F = find(Where))
      for (const json::Object *Rule : objectsOf(*F->Listed, "ignores")) {
        const std::vector<std::string> Names = textsOf(*Rule, "properties");
        const unsigned Line = numberOf(*Rule, "line");
        if (Rule->get("properties") && (!Line || Line == Where.Line) &&
            (Names.empty() || is_contained(Names, Bug.Property)))
          return false;
      }
    return (Bug.Trigger.Kind == "automaton" || isRequested(Bug.Property)) &&
           any_of(Bug.Stacks[0].Frames,
                  [&](const SourceLine &Frame) { return find(Frame); });
  }

  std::string reproducerDirectory() const {
    return Request.Output.Test.empty() ? CacheDir.str().str()
                                       : Request.Output.Test;
  }

  /// Writes the reproducer of \p Bug, once, and stores its path in \p V.
  bool writeReproducer(const LibraryBug &Bug, PropertyResult &V) {
    if (const auto It = Reproducers.find(Bug.Number); It != Reproducers.end()) {
      std::tie(V.Reproducer, V.Test) = It->second;
      return true;
    }
    const std::string Dir = reproducerDirectory();
    if (sys::fs::create_directories(Dir) && Request.Output.Test.empty())
      return true;
    const std::string Stem = formatv("{0}/{1}-{2}", Dir, Bug.Where.Function,
                                     sys::path::filename(Bug.Property));
    const unsigned Number = ++ReproducerCounts[Stem];
    V.Reproducer = Stem + (Number > 1 ? "-" + utostr(Number) : "") + ".c";
    std::string Command = shellWord(clangPath(Request.Clang));
    if (Bug.Trigger.Kind == "automaton") {
      Command = shellWord(DriverPath + "-cc");
      for (const std::string &Option : Options.Automata)
        Command += " " + shellWord("--" + Option);
    } else if (Bug.Property == "termination") {
      Command = shellWord(DriverPath + "-cc") + " --property termination";
    }
    // Other undefined behavior on the way must not end the run early. The command
    // checks all functions, also if the fuzzer has checked only the changed ones.
    const bool IsFirst =
        Bug.IsFirstOfCheck && !is_contained(Options.OnlyInChange, Bug.Property);
    std::vector<std::string> Words = {
        "-g", "-w", "-Wl,-zmuldefs",
        Bug.Check.empty() ? sanitizerFlags(Sanitize::Addresses)[0]
                          : checkFlag(Bug.Check)};
    if (!Bug.Check.empty() && IsFirst)
      append_range(Words,
                   sanitizerFlags(Sanitize::StopAtFirst, strictArrayFlags(L)));
    append_range(Words, Bug.Trigger.LinkFlags);
    append_range(Words, L.buildArguments(V.Reproducer, Bug.Trigger.Entry));
    for (const std::string &Word : Words)
      Command += " " + shellWord(Word);
    V.Test = formatv(
        "// {0}:{1}: {2}\n// Run: {3} && {4}\n// {5}\n{6}", Bug.Where.File,
        Bug.Where.Line, V.Alarm.Events[0].Operation, Command,
        IsFirst ? "./a.out" : "! ./a.out 2>&1 | grep 'runtime error'",
        Signature, Bug.Trigger.Source);
    if (Options.Reviewed)
      V.Test = Options.Reviewed->movePaths(V.Test, Options.Reviewed->Root);
    Reproducers[Bug.Number] = {V.Reproducer, V.Test};
    if (!Bug.Trigger.Entry.empty())
      (void)writeWholeFile(V.Reproducer.substr(0, V.Reproducer.size() - 1) +
                               "input",
                           Bug.Trigger.Input);
    // A full cache must not hide the bug.
    if (!Request.Output.Test.empty())
      return writeFile(V.Reproducer, V.Test);
    if (writeWholeFile(V.Reproducer, V.Test))
      Reproducers[Bug.Number].first = V.Reproducer = "";
    return true;
  }

  /// Returns true if \p R is the prover's report of \p Bug.
  static bool isDuplicate(const PropertyResult &R, const LibraryBug &Bug) {
    if (R.S != IsFalse || !R.Alarm.Stacks.empty() || R.Alarm.Events.empty())
      return false;
    const Counterexample::Event &E = R.Alarm.Events.back();
    const auto IsSame = [&](const SourceLine &At) {
      return At.Line == Bug.Where.Line &&
             sys::fs::equivalent(At.File, Bug.Where.File);
    };
    return IsSame(E.Where) || any_of(make_first_range(E.Notes), IsSame);
  }

  /// Updates the results of the functions on the stack of \p Bug.
  void blame(const LibraryBug &Bug) {
    const std::string Culprit = Bug.Where.Function + "()";
    bool IsInnermost = true, IsInWrapper = find(Bug.Where);
    for (const SourceLine &Frame : Bug.Stacks[0].Frames) {
      CheckedFunction *F = find(Frame);
      IsInWrapper &= Frame.Function != Bug.Where.Function;
      if (!F || IsInWrapper)
        continue;
      if (Bug.IsInBase)
        F->setUnknown(UnknownReason::OldViolation, resultOf(Bug).summary());
      if (!Bug.isError())
        return F->Warnings.push_back(resultOf(Bug));
      for (PropertyResult &R : F->Properties) {
        if (!isDuplicate(R, Bug))
          continue;
        R.S = IsUnknown;
        for (PropertyResult &Other : std::exchange(R.MoreViolations, {}))
          F->addViolation(std::move(Other));
      }
      // A proof may not cover this property, or a failing allocation.
      if (std::exchange(IsInnermost, false)) {
        F->addViolation(resultOf(Bug));
        F->setUnknown(UnknownReason::OtherViolation,
                      "another property is violated");
      } else {
        F->setUnknown(UnknownReason::OtherViolation,
                      "it reaches the bug in " + Culprit,
                      "fix the bug in " + Culprit);
      }
    }
  }

  PropertyResult resultOf(const LibraryBug &Bug) {
    PropertyResult V;
    V.Engine = "libfuzzer";
    V.S = IsFalse;
    V.Property = Bug.Property;
    V.Confirmed = Bug.isError();
    V.Notes = {"found by libfuzzer, confirmed by running it",
               "calls: " + join(Bug.Trigger.Calls, "; ")};
    V.Test = Bug.Trigger.Source;
    V.Alarm.Stacks = Bug.Stacks;
    V.Alarm.Calls = Bug.Trigger.Calls;
    Counterexample::Event &Fault = V.Alarm.Events.emplace_back();
    Fault.K = Counterexample::Event::Kind::Violation;
    Fault.Where = Bug.Where;
    Fault.IsExplained = true;
    Fault.Automaton = Bug.Property;
    Fault.Operation =
        Bug.Message +
        (!Bug.Trigger.FailedAllocation.empty() ? " after a failed allocation"
                                               : "") +
        (Bug.IsInBase      ? ", but also in " + Options.Reviewed->Base
         : Bug.isCertain() ? ""
                           : ", but " + Bug.Trigger.Doubt);
    HasWriteError |= !writeReproducer(Bug, V);
    return V;
  }

  bool recordBugs() {
    for (const LibraryBug &Bug : Tested.Bugs) {
      blame(Bug);
      // The portfolio's harness passes fewer arguments, such as no empty
      // buffer, and so might prove a function that has just failed.
      for (const CallStack &Stack : Bug.Stacks)
        for (const SourceLine &Frame : Stack.Frames)
          if (CheckedFunction *F = find(Frame)) {
            F->IsDone = true;
            if (std::exchange(F->AwaitsProver, false) && !Bug.isError() &&
                !Bug.IsInBase && F->status() == IsUnknown)
              F->setUnknown(UnknownReason::Undecided,
                            "it reaches a possible bug in " +
                                Bug.Where.Function + "()",
                            "see the reproducers in " + reproducerDirectory());
          }
    }
    for (const std::string &Problem : Tested.Problems)
      errs() << "transver: warning: " << Problem << '\n';
    return !HasWriteError;
  }

  void reportCoverage() {
    size_t AllCovered = 0, AllLines = 0;
    for (CheckedFunction &F : All) {
      const FunctionBody &Body = *F.Reaches[0];
      const std::map<unsigned, bool> &OfFile = Tested.Coverage[Body.RealFile];
      size_t Covered = 0, Total = 0;
      for (auto It = OfFile.lower_bound(Body.Range.First);
           It != OfFile.end() && It->first <= Body.Range.Last; ++It, ++Total)
        Covered += It->second;
      AllCovered += Covered;
      AllLines += Total;
      if (Tested.Executions)
        F.CoveredPercent =
            Covered ? std::max<size_t>(1, 100 * Covered / Total) : 0;
      if (Covered && F.isUnknownFor(UnknownReason::NotChecked))
        F.setUnknown(UnknownReason::NotChecked, "no time was left for a proof");
      if (const auto It = L.Harness.Skipped.find(F.Name);
          It != L.Harness.Skipped.end() && !Covered)
        F.NotCalled = It->second;
    }
    if (Tested.Executions)
      outs() << formatv(
          "fuzzed for {0:f1} s: {1} executions, {2} of {3} lines{4}\n",
          Tested.Seconds, Tested.Executions, AllCovered, AllLines,
          L.AssertionFlags.empty()
              ? ""
              : ", with the assertions of " + join(L.AssertionFlags, " "));
    if (!Tested.Executions || untestedProperties().empty())
      return;
    outs() << "not fuzzed for: " << join(untestedProperties(), ", ");
    if (!Options.OnlyInChange.empty())
      outs() << "; in unchanged functions also "
             << join(Options.OnlyInChange, ", ");
    outs() << '\n';
  }

  const CheckRequest &Request;
  const MutableArrayRef<CheckedFunction> All;
  StringMap<std::vector<CheckedFunction *>> ByName;
  CampaignResult Tested;
  Library L;
  const api::CallGraph Graph;
  CampaignOptions Options;
  bool HasWriteError = false;
  std::vector<std::string> Properties; ///< Empty for the default properties.
  SmallString<128> CacheDir;
  StringMap<unsigned> ReproducerCounts;
  /// The path and the text of each reproducer, by LibraryBug::Number.
  std::map<size_t, std::pair<std::string, std::string>> Reproducers;
};

} // namespace

std::optional<LineCoverage> checkLibrary(const CheckRequest &Request,
                                         const Project &P, Change *Reviewed,
                                         const std::deque<ListedUnit> &Units,
                                         MutableArrayRef<CheckedFunction> All,
                                         FunctionChecker &Checker,
                                         Clock::time_point Start) {
  std::vector<std::string> ChangedNames;
  for (const CheckedFunction &F : All)
    if (Reviewed && F.IsEdited)
      ChangedNames.insert(ChangedNames.end(),
                          {F.Name, sys::path::stem(F.File).str()});
  std::optional<Library> L = loadLibrary(Request, P, /*IsForSandbox=*/true,
                                         Checker.deadline(), ChangedNames);
  if (!L)
    return std::nullopt;
  LibraryChecker Whole(Request, All, std::move(*L), Reviewed);
  if (!Whole.parseOptions() || !Whole.run(Units, Checker, Start))
    return std::nullopt;
  return Whole.takeCoverage();
}

bool fuzzFunction(CheckRequest Request, CheckedFunction &Answer,
                  Clock::time_point Deadline, Clock::time_point HardDeadline) {
  // For one function, this is no directory but a file, which the caller writes.
  Request.Output.Test.clear();
  // Its callers and callees may be in the other files of the build.
  if (!Request.Database.empty())
    Request.Files.clear();
  const std::optional<Project> P = loadProject(Request);
  std::optional<Library> L =
      P ? loadLibrary(Request, *P, /*IsForSandbox=*/true, HardDeadline)
        : std::nullopt;
  if (!L)
    return false;
  LibraryChecker Search(Request, Answer, std::move(*L), /*Reviewed=*/nullptr);
  return Search.parseOptions() && Search.fuzz(Deadline, HardDeadline);
}

} // namespace transver
