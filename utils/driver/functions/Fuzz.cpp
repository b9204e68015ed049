//===- Fuzz.cpp - The fuzzer as an engine for functions -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/functions/Fuzz.h"
#include "driver/execution/Corpus.h"
#include "driver/execution/Sanitizers.h"
#include "driver/fuzzing/BugReports.h"
#include "driver/report/LoopReport.h"
#include "driver/support/Defaults.h"
#include "driver/support/Paths.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"

using namespace llvm;

namespace transver {

namespace {

bool isProvedOutright(const CheckedFunction &F) {
  return F.status() == IsTrue && F.assumptions().empty();
}

/// Returns the start of a compiler's or linker's \p Log, without its warnings.
std::string abridgeLog(StringRef Log) {
  constexpr size_t MaxLines = 12;
  std::vector<StringRef> Lines;
  for (const StringRef Line : split(Log.rtrim(), '\n'))
    if (!Line.contains(": warning: ") && Lines.size() < MaxLines)
      Lines.push_back(Line);
  return join(Lines, "\n");
}

/// Returns \p Doubt without the names and numbers in it.
std::string kindOfDoubt(StringRef Doubt) {
  std::string Kind;
  for (const StringRef Word : split(Doubt, ' '))
    if (Word.find_first_of("()'_0123456789") == StringRef::npos)
      Kind += Word;
  return Kind;
}

/// One campaign of the fuzzer on the functions of a query.
class FuzzRun {
public:
  FuzzRun(const CheckRequest &Request, FunctionQuery &Query, Library L)
      : Request(Request), Query(Query), All(Query.All), L(std::move(L)),
        Graph(this->L.Interface) {
    Options.Reviewed = Query.Reviewed;
    Options.Old = {Query.Known, Query.Earlier};
    for (CheckedFunction &F : All)
      ByName[F.Name].push_back(&F);
  }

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
    const std::string CacheDir = cacheDirectoryFor("libraries", Files);
    // A run with a work limit should not depend on earlier runs.
    if (!CacheDir.empty() && Request.Work.Runs == WorkLimits::Unlimited)
      Options.CorpusDir = CacheDir + "/corpus";
    Bugs.emplace(Request, L, Options, CacheDir);
    return true;
  }

  /// Like fuzz(), but prints the bugs and the coverage.
  bool fuzzAndReport() {
    aimAtSuspiciousLoops();
    // The output of a run with a work limit should not depend on timing.
    if (Request.Work.Runs == WorkLimits::Unlimited)
      Options.OnBug = [&](const LibraryBug &Bug) {
        printLibraryBug(Bugs->resultOf(Bug));
      };
    if (!fuzz())
      return false;
    printBugs();
    reportCoverage();
    Query.Coverage = std::move(Tested.Coverage);
    return true;
  }

  /// Records the bugs in the results. Returns false after an error.
  bool fuzz() {
    if (Request.Properties.size() == 1 && Properties.size() == 1 &&
        !untestedProperties().empty()) {
      for (CheckedFunction &F : All)
        if (!EngineSelection(Request).hasOtherEngines())
          F.setUnknown(UnknownReason::Unsupported,
                       "the fuzzer does not support " + Properties[0] +
                           " in libraries");
      return true;
    }
    L.Harness.removeSteps([&](const api::Step &S) {
      return isUnnecessary(S) ? "it needs no test" : "";
    });
    Options.EarliestEnd = Query.Plan.EarliestHandover;
    Options.Within.Deadline = Query.Plan.Fuzzer;
    Options.HardDeadline = Query.Plan.Provers;
    Options.IsRequested = [&](StringRef Name) { return isRequested(Name); };
    if (Options.Reviewed)
      confineCostlyChecks();
    Options.IsWanted = [&](const LibraryBug &Bug) { return isWanted(Bug); };
    if (!L.Harness.Steps.empty()) {
      Expected<CampaignResult> Outcome = runCampaign(Request, L, Options);
      if ((Query.HasFuzzerFailed = !Outcome))
        Tested.Problems.insert("the library is not fuzzed: " +
                               abridgeLog(toString(Outcome.takeError())));
      else
        Tested = std::move(*Outcome);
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
    std::vector<std::string> Doubtful;
    std::map<std::string, std::vector<std::string>> Old, ByCause;
    for (const LibraryBug &Bug : Tested.Bugs) {
      if (!Bug.isCertain() && !Bug.isOld() && !Request.Output.ListsWarnings)
        ByCause[kindOfDoubt(Bug.Trigger.Doubt)].push_back(Bug.Trigger.Doubt);
      if (!Bug.isError() && !Request.Output.ListsWarnings)
        (Bug.isOld() ? Old[Bug.AlsoIn] : Doubtful)
            .push_back(Bug.Where.Function + "()");
      else if (!Bug.IsAnnounced)
        printLibraryBug(Bugs->resultOf(Bug));
    }
    if (!Doubtful.empty())
      outs() << countOf(Doubtful.size(), "possible bug") << " in "
             << abbreviateList(Doubtful)
             << "; see --list warnings, or the reproducers in "
             << Bugs->directory() << '\n';
    for (const std::vector<std::string> &Doubts : make_second_range(ByCause))
      outs() << "  " << Doubts.size() << (Doubts.size() > 1 ? " like: " : ": ")
             << Doubts[0] << '\n';
    for (const auto &[Earlier, Functions] : Old)
      outs() << countOf(Functions.size(), "bug") << " that " << Earlier
             << " already has, in " << abbreviateList(Functions)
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
    // Only the loop prover runs before the fuzzer, and only if termination is all that is asked.
    return all_of(make_pointee_range(Named), isProvedOutright);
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
    return (Bug.Trigger.Kind == AutomatonFault || isRequested(Bug.Property)) &&
           any_of(Bug.Stacks[0].Frames,
                  [&](const SourceLine &Frame) { return find(Frame); });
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
      if (Bug.isOld())
        F->setUnknown(UnknownReason::OldViolation,
                      Bugs->resultOf(Bug).summary());
      if (!Bug.isError())
        return F->Warnings.push_back(Bugs->resultOf(Bug));
      // A proof may not cover this property, or a failing allocation.
      if (std::exchange(IsInnermost, false)) {
        F->addViolation(Bugs->resultOf(Bug));
        F->setUnknown(UnknownReason::OtherViolation,
                      "another property is violated");
      } else {
        F->setUnknown(UnknownReason::OtherViolation,
                      "it reaches the bug in " + Culprit,
                      "fix the bug in " + Culprit);
      }
    }
  }

  bool recordBugs() {
    for (const LibraryBug &Bug : Tested.Bugs) {
      blame(Bug);
      // A proof of one call with valid arguments would hide that the function has just failed.
      for (const CallStack &Stack : Bug.Stacks)
        for (const SourceLine &Frame : Stack.Frames)
          if (CheckedFunction *F = find(Frame)) {
            if (!std::exchange(F->IsDone, true) && !Bug.isError() &&
                !Bug.isOld() && F->status() == IsUnknown)
              F->setUnknown(UnknownReason::Undecided,
                            "it reaches a possible bug in " +
                                Bug.Where.Function + "()",
                            "see the reproducers in " + Bugs->directory());
          }
    }
    for (const std::string &Problem : Tested.Problems)
      errs() << "transver: warning: " << Problem << '\n';
    return !Bugs->hasWriteError();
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
  FunctionQuery &Query;
  const MutableArrayRef<CheckedFunction> All;
  StringMap<std::vector<CheckedFunction *>> ByName;
  CampaignResult Tested;
  Library L;
  const api::CallGraph Graph;
  CampaignOptions Options;
  std::vector<std::string> Properties; ///< Empty for the default properties.
  std::optional<BugReports> Bugs;
};

} // namespace

bool fuzzesLibraries(const CheckRequest &Request) {
  return !Request.AllowsAnyPrecondition && EngineSelection(Request).hasFuzzer();
}

bool runFuzzer(FunctionQuery &Query) {
  EditedCode Edited;
  if (Query.Reviewed)
    Edited.LostNullTests = Query.Reviewed->lostNullTests();
  for (const CheckedFunction &F : Query.All)
    if (Query.Reviewed && F.IsEdited)
      Edited.Names.insert(Edited.Names.end(),
                          {F.Name, sys::path::stem(F.File).str()});
  std::optional<Library> L =
      loadLibrary(Query.Request, *Query.P, /*IsForSandbox=*/true,
                  Query.Plan.Provers, Edited);
  if (!L)
    return false;
  FuzzRun Run(Query.Request, Query, std::move(*L));
  return Run.parseOptions() && Run.fuzzAndReport();
}

bool runFuzzerOnEntry(FunctionQuery &Query) {
  if (isProvedOutright(Query.All[0]))
    return true;
  CheckRequest Request = Query.Request;
  // Its share begins after the loop prover.
  Query.Plan =
      planEntry(Request.limits().Seconds, Clock::now(), Query.Plan.Provers);
  // For one function, this is no directory but a file, which the caller writes.
  Request.Output.Test.clear();
  if (!Request.Database.empty())
    Request.Files.clear();
  const std::optional<Project> P = loadProject(Request);
  std::optional<Library> L =
      P ? loadLibrary(Request, *P, /*IsForSandbox=*/true, Query.Plan.Provers)
        : std::nullopt;
  if (!L)
    return false;
  FuzzRun Run(Request, Query, std::move(*L));
  return Run.parseOptions() && Run.fuzz();
}

} // namespace transver
