//===- LibraryCheck.cpp - Checking a library within a budget --------------===//

#include "driver/check/LibraryCheck.h"
#include "driver/check/CandidateBugs.h"
#include "driver/check/PluginOptions.h"
#include "driver/execution/Corpus.h"
#include "driver/execution/ProgramInputs.h"
#include "driver/execution/Sanitizers.h"
#include "driver/fuzzing/Campaign.h"
#include "driver/report/HtmlReport.h"
#include "driver/support/Clang.h"
#include "driver/support/Defaults.h"
#include "driver/support/Limits.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "harness/api/Names.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"
#include <thread>

using namespace llvm;

namespace transver {

namespace {

class LibraryChecker {
public:
  LibraryChecker(const CheckRequest &Request,
                 MutableArrayRef<CheckedFunction> All, Library L)
      : Request(Request), All(All), L(std::move(L)), Graph(this->L.Interface) {}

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
    std::vector<std::string> Files;
    for (const LibraryUnit &U : L.Units)
      Files.push_back(U.Source.Files[0]);
    CacheDir = cacheDirectoryFor("libraries", Files);
    // A run with a work limit should not depend on earlier runs.
    if (!CacheDir.empty() && Request.Work.Runs == WorkLimits::Unlimited)
      Options.CorpusDir = (CacheDir + "/corpus").str();
    return true;
  }

  bool run(const std::deque<ListedUnit> &Units, FunctionChecker &Checker,
           Clock::time_point Start) {
    const Clock::time_point End = Checker.deadline();
    const bool Proves = Request.usesOnly("auto");
    // The prover makes up the arguments of private functions and the contents of
    // objects, so its violations there are only candidates for the fuzzer.
    StringSet<> Candidates;
    for (const CheckedFunction &F : All)
      if (const api::Step *S = L.Harness.findStep(F.Name);
          Graph.isDefined(F.Name) && !(S && S->Needs.empty()))
        Candidates.insert(F.Name);
    if (Proves && !Checker.prove(
                      Units, All,
                      L.Harness.Steps.empty() ? End : Start + (End - Start) / 5,
                      Candidates))
      return false;
    // The output of a run with a work limit should not depend on timing.
    if (Request.Work.Runs == WorkLimits::Unlimited)
      Options.OnBug = [&](const LibraryBug &Bug) {
        printLibraryBug(resultOf(Bug));
      };
    // With an explicit limit, the provers get only its last part after a stall.
    if (Request.Seconds)
      Options.EarliestEnd =
          End - std::max<Clock::duration>(std::chrono::seconds(20),
                                          (End - Start) / 4);
    // Cleaning up and writing the reports take time in proportion to the library.
    const Clock::time_point EndOfFuzzing =
        End -
        std::min<Clock::duration>(All.size() * std::chrono::milliseconds(2),
                                  (End - Start) / 20);
    if (!fuzz(EndOfFuzzing, EndOfFuzzing))
      return false;
    for (const LibraryBug &Bug : Tested.Bugs) {
      if (!Bug.IsAnnounced)
        printLibraryBug(resultOf(Bug));
      for (const CallStack &Stack : Bug.Stacks)
        if (Bug.IsAnnounced && Stack.Title == SimilarFaultTitle)
          printDiagnosticPrefix(outs(), Stack.Frames[0])
              << "a fault similar to that in " << Bug.Where.Function << "()\n";
    }
    // The second that a campaign leaves over is too short for the provers.
    if (Proves && (secondsLeft({End}) > 2 || !Tested.Executions) &&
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
  /// Returns the checked function that contains \p At, or null. Static functions
  /// may share a name, and `#line` may hide the file.
  CheckedFunction *find(const SourceLine &At) const {
    CheckedFunction *Found = nullptr;
    for (CheckedFunction &F : All)
      if (F.Name == At.Function &&
          (!Found || sys::fs::equivalent(F.File, At.File)))
        Found = &F;
    return Found;
  }

  /// Returns true if \p S can show no violation, and no other step depends on
  /// it.
  bool isUnnecessary(const api::Step &S) const {
    if (!S.Products.empty() || S.ModifiesObjects || S.IsStateful ||
        S.Function.empty())
      return false;
    const StringSet<> Reached = Graph.reachableFrom(S.Function);
    const auto Named = make_filter_range(
        All, [&](const CheckedFunction &F) { return F.Name == S.Function; });
    if (Named.begin() == Named.end())
      return none_of(All, [&](const CheckedFunction &Each) {
        return Reached.count(Each.Name);
      });
    // By default, proofs assume that allocations succeed.
    return all_of(Named,
                  [](const CheckedFunction &F) {
                    return F.status() == IsTrue && F.assumptions().empty();
                  }) &&
           (!L.Harness.FailsAllocations ||
            none_of(Reached.keys(), [](StringRef Name) {
              return api::mentions(Name, "*alloc *dup");
            }));
  }

  /// Returns the requested properties whose violations the fuzzer would miss.
  /// MemorySanitizer excludes AddressSanitizer. Checks of each pointer operation
  /// slow the search for all other faults, so they must be asked for by name.
  std::vector<StringRef> untestedProperties() const {
    const StringRef Uninitialized =
        propertyOfFault("use-of-uninitialized-value");
    if (Request.checksDefaults())
      return {Uninitialized, propertyOfFault("misaligned-pointer-use"),
              propertyOfFault("pointer-overflow")};
    if (is_contained(Properties, Uninitialized))
      return {Uninitialized};
    return {};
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

  /// Writes the reproducer of \p Bug, once, and stores its path in \p V.
  bool writeReproducer(const LibraryBug &Bug, PropertyResult &V) {
    if (const auto It = Reproducers.find(Bug.Number); It != Reproducers.end()) {
      std::tie(V.Reproducer, V.Test) = It->second;
      return true;
    }
    const std::string Dir = Request.Output.Test.empty() ? CacheDir.str().str()
                                                        : Request.Output.Test;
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
    std::vector<std::string> Words = L.clientFlags();
    append_range(Words, L.sourceArguments());
    Words.push_back(V.Reproducer);
    // Other undefined behavior on the way must not end the run early.
    Command +=
        " -g -Wl,-zmuldefs " +
        join(sanitizerFlags({Sanitize::Usual, Bug.Trigger.Kind == "arithmetic"
                                                  ? Sanitize::StopAtFirst
                                                  : Sanitize::StopAtBounds}),
             " ");
    for (const std::string &Word : Words)
      Command += " " + shellWord(Word);
    V.Test = formatv("// {0}:{1}: {2}\n// Run: {3} && ./a.out\n{4}",
                     Bug.Where.File, Bug.Where.Line,
                     V.Alarm.Events[0].Operation, Command, Bug.Trigger.Source);
    Reproducers[Bug.Number] = {V.Reproducer, V.Test};
    return writeFile(V.Reproducer, V.Test);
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
      if (!Bug.isCertain())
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
    V.Confirmed = Bug.isCertain();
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
        (Bug.isCertain() ? "" : ", but " + Bug.Trigger.Doubt);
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
            F->AwaitsProver = false;
          }
    }
    for (const std::string &Problem : Tested.Problems)
      errs() << "transver: warning: " << Problem << '\n';
    return !HasWriteError;
  }

  void reportCoverage() {
    LineCounts Lines;
    for (CheckedFunction &F : All) {
      LineCounts Own;
      for (const auto &[File, Counts] : Tested.Coverage.lookup(F.Name))
        if (find({File, F.Name}) == &F || sys::fs::equivalent(File, F.File))
          Own += Counts;
      Lines += Own;
      if (Tested.Executions)
        F.CoveredPercent =
            Own.Covered ? std::max(1u, 100 * Own.Covered / Own.Total) : 0;
      if (const auto It = L.Harness.Skipped.find(F.Name);
          It != L.Harness.Skipped.end() && !Own.Covered)
        F.NotCalled = It->second;
    }
    if (Tested.Executions)
      outs() << formatv(
          "fuzzed for {0:f1} s: {1} executions, {2} of {3} lines\n",
          Tested.Seconds, Tested.Executions, Lines.Covered, Lines.Total);
    if (Tested.Executions && !untestedProperties().empty())
      outs() << "not fuzzed for: " << join(untestedProperties(), ", ") << '\n';
  }

  const CheckRequest &Request;
  const MutableArrayRef<CheckedFunction> All;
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

bool fuzzesLibraries(const CheckRequest &Request) {
  return !Request.AllowsAnyPrecondition &&
         (Request.usesOnly("auto") || Request.usesOnly("libfuzzer"));
}

bool checkLibrary(const CheckRequest &Request,
                  const std::deque<ListedUnit> &Units,
                  MutableArrayRef<CheckedFunction> All,
                  FunctionChecker &Checker, Clock::time_point Start) {
  std::optional<Library> L = libraryOf(Request, Units, Checker.deadline());
  if (!L)
    return false;
  LibraryChecker Whole(Request, All, std::move(*L));
  return Whole.parseOptions() &&
         (All.empty() || Whole.run(Units, Checker, Start));
}

bool fuzzFunction(CheckRequest Request, const std::deque<ListedUnit> &Units,
                  CheckedFunction &Answer, Clock::time_point Deadline,
                  Clock::time_point HardDeadline) {
  // For one function, this is no directory but a file, which the caller writes.
  Request.Output.Test.clear();
  std::optional<Library> L = libraryOf(Request, Units, HardDeadline);
  if (!L)
    return false;
  LibraryChecker Search(Request, Answer, std::move(*L));
  return Search.parseOptions() && Search.fuzz(Deadline, HardDeadline);
}

std::optional<Library> libraryOf(const CheckRequest &Request,
                                 const std::deque<ListedUnit> &Units,
                                 Clock::time_point Deadline) {
  std::vector<LibraryUnit> Sources;
  for (const ListedUnit &U : Units)
    if (!addProjectOptions(
            U.Source,
            Sources.emplace_back(LibraryUnit{U.Source, {}}).ProjectOptions))
      return std::nullopt;
  return loadLibrary(Request, std::move(Sources), Deadline);
}

} // namespace transver
