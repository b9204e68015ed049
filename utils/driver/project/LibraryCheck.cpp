//===- LibraryCheck.cpp - Checking a library within a budget --------------===//

#include "driver/project/LibraryCheck.h"
#include "api/Names.h"
#include "driver/fuzzing/Campaign.h"
#include "driver/project/CandidateBugs.h"
#include "driver/project/PluginOptions.h"
#include "driver/report/HtmlReport.h"
#include "driver/support/Clang.h"
#include "driver/support/Corpus.h"
#include "driver/support/Defaults.h"
#include "driver/support/Limits.h"
#include "driver/support/ProgramInputs.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"
#include <thread>

using namespace llvm;

namespace transver {

namespace {

void printCalls(ArrayRef<std::string> Calls, raw_ostream &OS) {
  constexpr size_t MaxLines = 12;
  for (size_t Lines = 0; !Calls.empty(); ++Lines) {
    if (Lines == MaxLines / 2 && Calls.size() > MaxLines) {
      OS << "    ... " << Calls.size() - MaxLines / 2 << " more calls ...\n";
      Calls = Calls.take_back(MaxLines / 2);
    }
    const size_t Count = Calls
                             .take_while([&](const std::string &Call) {
                               return Call == Calls[0];
                             })
                             .size();
    OS << "    " << Calls[0]
       << (Count > 1 ? ", " + utostr(Count) + " times" : "") << '\n';
    Calls = Calls.drop_front(Count);
  }
}

std::string describeLibraryBug(const Verdict &V) {
  std::string Text;
  raw_string_ostream OS(Text);
  constexpr size_t MaxFrames = 8;
  const Counterexample::Event &Fault = V.Alarm.Events.back();
  OS << Fault.Where.File << ':' << Fault.Where.Line
     << (V.Confirmed ? ": error: " : ": warning: ") << Fault.Operation << " ["
     << V.Property << "]\n";
  std::set<std::string> Similar;
  for (const CallStack &Stack : V.Alarm.Stacks) {
    if (Stack.Title == SimilarFaultTitle) {
      Similar.insert(Stack.Frames[0].Function + " line " +
                     utostr(Stack.Frames[0].Line));
      continue;
    }
    OS << "  " << (!Stack.Title.empty() ? Stack.Title : "stack") << ":\n";
    for (const SourceLine &Frame :
         ArrayRef<SourceLine>(Stack.Frames).take_front(MaxFrames))
      OS << "    " << Frame.Function << ", " << Frame.File << ", line "
         << Frame.Line << '\n';
    if (Stack.Frames.size() > MaxFrames)
      OS << "    ...\n";
  }
  OS << "  calls:\n";
  printCalls(V.Alarm.Calls, OS);
  if (!Similar.empty())
    OS << "  similar faults: " << join(Similar, ", ") << '\n';
  if (!V.Reproducer.empty())
    OS << "  reproducer: " << V.Reproducer << '\n';
  return OS.str();
}

class LibraryChecker {
public:
  LibraryChecker(const Arguments &Args, MutableArrayRef<CheckedFunction> All,
                 Library L)
      : Args(Args), All(All), L(std::move(L)), Graph(this->L.Interface) {}

  /// Returns false after reporting an invalid option.
  bool parseOptions() {
    RequestedLimits Requested;
    if (!readLimits(Args, Requested))
      return false;
    Options.Jobs = std::max(1u, std::thread::hardware_concurrency());
    if (Args.has("-j") &&
        (Args.get("-j").getAsInteger(10, Options.Jobs) || !Options.Jobs))
      return bad("-j must be a positive number, not '" + Args.get("-j") + "'");
    Options.StopsWhenStalled = !Args.has(BudgetOption.Name);
    Options.Within.Work = Requested.Work;
    for (const auto &[Option, Value] : Args.Options) {
      if (Option == AutomatonOption.Name)
        Options.Automata.push_back("automaton=" + Value);
      std::vector<std::string> Names, Implied;
      if (Option == PropertyOption.Name &&
          !resolveProperty(Value, Names, Implied))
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
      Files.push_back(U.Args.Files[0]);
    CacheDir = cacheDirectoryFor("libraries", Files);
    // A run with a work limit should not depend on earlier runs.
    if (!CacheDir.empty() && !Args.has(MaxRunsOption.Name))
      Options.CorpusDir = (CacheDir + "/corpus").str();
    return true;
  }

  bool run(const std::deque<ListedUnit> &Units, FunctionChecker &Checker,
           Clock::time_point Start) {
    const Clock::time_point End = Checker.deadline();
    const bool Proves = Args.get(EngineOption.Name, "auto") == "auto";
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
    if (!Args.has(MaxRunsOption.Name))
      Options.OnBug = [&](const LibraryBug &Bug) {
        Checker.print(describeLibraryBug(verdictOf(Bug)));
      };
    std::vector<Verdict> Bugs;
    // Cleaning up and writing the reports take time in proportion to the library.
    const Clock::time_point EndOfFuzzing =
        End -
        std::min<Clock::duration>(All.size() * std::chrono::milliseconds(2),
                                  (End - Start) / 20);
    if (!fuzz(EndOfFuzzing, EndOfFuzzing, Bugs))
      return false;
    for (const auto &[Bug, V] : zip(Tested.Bugs, Bugs)) {
      if (!Bug.IsAnnounced)
        Checker.print(describeLibraryBug(V));
      else
        for (const CallStack &Stack : Bug.Stacks)
          if (Stack.Title == SimilarFaultTitle)
            Checker.print(
                formatv("{0}:{1}: note: a fault similar to that in {2}()\n",
                        Stack.Frames[0].File, Stack.Frames[0].Line,
                        Bug.Where.Function)
                    .str());
      Checker.addFinding(L.Units[0].Args, {V.Property, IsFalse, &V, ""});
    }
    for (const auto &[Number, File] : Reproducers)
      Checker.Record.Reproducers.insert(File);
    Checker.Record.IsComplete &= Tested.Problems.empty();
    if (Proves && (Options.StopsWhenStalled || !Tested.Executions) &&
        ((!isOver(End) && !Checker.prove(Units, All, End, Candidates)) ||
         !Checker.runPortfolio(All, End)))
      return false;
    reportCoverage(Checker);
    return true;
  }

  /// Fuzzes until \p Deadline. Returns false after an error.
  bool fuzz(Clock::time_point Deadline, Clock::time_point HardDeadline,
            std::vector<Verdict> &Bugs) {
    L.Harness.removeSteps([&](const api::Step &S) {
      return isUnnecessary(S) ? "it needs no test" : "";
    });
    Options.Within.Deadline = Deadline;
    Options.HardDeadline = HardDeadline;
    Options.IsRequested = [&](StringRef Name) { return isRequested(Name); };
    Options.IsWanted = [&](const LibraryBug &Bug) { return isWanted(Bug); };
    if (!L.Harness.Steps.empty()) {
      Expected<CampaignResult> Outcome = runCampaign(Args, L, Options);
      if (Outcome)
        Tested = std::move(*Outcome);
      else
        Tested.Problems.insert(
            "the library is not fuzzed: " +
            StringRef(toString(Outcome.takeError())).rtrim().str());
    }
    return recordBugs(Bugs);
  }

private:
  CheckedFunction *find(StringRef Name) const {
    auto *It =
        find_if(All, [&](const CheckedFunction &F) { return F.Name == Name; });
    return It == All.end() ? nullptr : It;
  }

  /// Returns true if \p S can show no violation, and no other step depends on
  /// it.
  bool isUnnecessary(const api::Step &S) const {
    if (!S.Products.empty() || S.ModifiesObjects || S.IsStateful ||
        S.Function.empty())
      return false;
    const StringSet<> Reached = Graph.reachableFrom(S.Function);
    const CheckedFunction *F = find(S.Function);
    if (!F)
      return none_of(All, [&](const CheckedFunction &Each) {
        return Reached.count(Each.Name);
      });
    // By default, proofs assume that allocations succeed.
    return F->S == IsTrue && F->Assumes.empty() &&
           (!L.Harness.FailsAllocations ||
            none_of(Reached.keys(), [](StringRef Name) {
              return api::mentions(Name, "*alloc *dup");
            }));
  }

  bool isRequested(StringRef Property) const {
    return (Properties.empty() && Options.Automata.empty()) ||
           is_contained(Properties, Property) ||
           (Property == "null-dereference" && isRequested("valid-deref"));
  }

  bool isWanted(const LibraryBug &Bug) const {
    const SourceLine &Where = Bug.Where;
    if (const CheckedFunction *F = find(Where.Function))
      for (const json::Object *Rule : objectsOf(*F->Listed, "ignores")) {
        const std::vector<std::string> Names = textsOf(*Rule, "properties");
        const unsigned Line = numberOf(*Rule, "line");
        if (Rule->get("properties") && (!Line || Line == Where.Line) &&
            (Names.empty() || is_contained(Names, Bug.Property)))
          return false;
      }
    return (Bug.Trigger.Kind == "automaton" || isRequested(Bug.Property)) &&
           any_of(Bug.Stacks[0].Frames, [&](const SourceLine &Frame) {
             return find(Frame.Function);
           });
  }

  /// Writes the reproducer of \p Bug, once, and stores its path in \p V.
  bool writeReproducer(const LibraryBug &Bug, Verdict &V) {
    if (const auto It = Reproducers.find(Bug.Number); It != Reproducers.end()) {
      V.Reproducer = It->second.first;
      return true;
    }
    const std::string Dir = Args.get(WriteTestOption.Name, CacheDir).str();
    if (sys::fs::create_directories(Dir) && !Args.has(WriteTestOption.Name))
      return true;
    const std::string Stem = formatv("{0}/{1}-{2}", Dir, Bug.Where.Function,
                                     sys::path::filename(Bug.Property));
    const unsigned Number = ++ReproducerCounts[Stem];
    V.Reproducer = Stem + (Number > 1 ? "-" + utostr(Number) : "") + ".c";
    std::string Command = shellWord(clangPath(Args.get(ClangOption.Name)));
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
        " -g -Wl,-zmuldefs -fsanitize=address,undefined -fno-sanitize-recover=";
    Command += Bug.Trigger.Kind == "arithmetic" ? "all" : "bounds";
    for (const std::string &Word : Words)
      Command += " " + shellWord(Word);
    const std::string Text =
        formatv("// {0}:{1}: {2}\n// Run: {3} && ./a.out\n{4}", Bug.Where.File,
                Bug.Where.Line, V.Alarm.Events[0].Operation, Command,
                Bug.Trigger.Source);
    Reproducers[Bug.Number] = {V.Reproducer, Text};
    return writeFile(V.Reproducer, Text);
  }

  /// Updates the results of the functions on the stack of \p Bug.
  void blame(const LibraryBug &Bug, StringRef Message) {
    const std::string Place =
        formatv("{0}:{1}:", Bug.Where.File, Bug.Where.Line);
    bool IsInnermost = true, IsInWrapper = find(Bug.Where.Function);
    for (const SourceLine &Frame : Bug.Stacks[0].Frames) {
      CheckedFunction *F = find(Frame.Function);
      IsInWrapper &= Frame.Function != Bug.Where.Function;
      if (!F || IsInWrapper)
        continue;
      // A proof may not cover this property or a failing allocation, and the
      // prover may have found the same bug.
      if (F->S != IsFalse ||
          (!F->Reports.empty() && StringRef(F->Description).contains(Place))) {
        F->S = IsInnermost ? IsFalse : IsUnknown;
        F->Description =
            IsInnermost ? Place + " " + Message.str()
                        : "it reaches the bug in " + Bug.Where.Function + "()";
        F->Reports.clear();
        F->Violations.clear();
        F->NextStep = "fix the bug in " + Bug.Where.Function + "()";
      }
      if (const auto File = Reproducers.find(Bug.Number); IsInnermost)
        F->Violations.push_back(
            violationAt(Bug.Where.File, Bug.Where.Line, 0, Message,
                        File == Reproducers.end() ? Bug.Trigger.Source
                                                  : File->second.second));
      IsInnermost = false;
    }
  }

  Verdict verdictOf(const LibraryBug &Bug) {
    Verdict V;
    V.Engine = "libfuzzer";
    V.S = IsFalse;
    V.Property = Bug.Property;
    V.Confirmed = Bug.isCertain();
    V.Alarm.Stacks = Bug.Stacks;
    V.Alarm.Calls = Bug.Trigger.Calls;
    Counterexample::Event &Fault = V.Alarm.Events.emplace_back();
    Fault.K = Counterexample::Event::Kind::Violation;
    Fault.Where = Bug.Where;
    Fault.Automaton = Bug.Property;
    Fault.Operation =
        Bug.Message +
        (!Bug.Trigger.FailedAllocation.empty() ? " after a failed allocation"
                                               : "") +
        (Bug.isCertain() ? "" : ", but " + Bug.Trigger.Doubt);
    HasWriteError |= !writeReproducer(Bug, V);
    return V;
  }

  bool recordBugs(std::vector<Verdict> &Bugs) {
    for (const LibraryBug &Bug : Tested.Bugs) {
      Bugs.push_back(verdictOf(Bug));
      if (Bug.isCertain())
        blame(Bug, Bugs.back().Alarm.Events[0].Operation);
      // The portfolio's harness passes fewer arguments, such as no empty
      // buffer, and so might prove a function that has just failed.
      for (const CallStack &Stack : Bug.Stacks)
        for (const SourceLine &Frame : Stack.Frames)
          if (CheckedFunction *F = find(Frame.Function)) {
            F->IsDone = true;
            F->AwaitsProver = false;
          }
    }
    for (const std::string &Problem : Tested.Problems)
      errs() << "transver: warning: " << Problem << '\n';
    return !HasWriteError;
  }

  void reportCoverage(FunctionChecker &Checker) {
    LineCounts Lines;
    for (CheckedFunction &F : All) {
      const LineCounts Own = Tested.Coverage.lookup(F.Name);
      Lines += Own;
      if (Tested.Executions)
        F.CoveredPercent =
            Own.Covered ? std::max(1u, 100 * Own.Covered / Own.Total) : 0;
      if (const auto It = L.Harness.Skipped.find(F.Name);
          It != L.Harness.Skipped.end() && F.S == IsUnknown && !Own.Covered)
        F.Description += (F.Description.empty() ? "" : "; ") +
                         ("not called because " + It->second);
    }
    if (Tested.Executions)
      Checker.print(
          formatv("fuzzed for {0:f1} s: {1} executions, {2} of {3} lines\n",
                  Tested.Seconds, Tested.Executions, Lines.Covered, Lines.Total)
              .str());
  }

  const Arguments &Args;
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

bool fuzzesLibraries(const Arguments &Args) {
  return !allowsAnyPrecondition(Args) && !Args.has(EngineCommandOption.Name) &&
         api::matches(Args.get(EngineOption.Name, "auto"), "auto libfuzzer");
}

bool checkLibrary(const Arguments &Args, const std::deque<ListedUnit> &Units,
                  MutableArrayRef<CheckedFunction> All,
                  FunctionChecker &Checker, Clock::time_point Start) {
  std::optional<Library> L = libraryOf(Args, Units, Checker.deadline());
  if (!L)
    return false;
  LibraryChecker Whole(Args, All, std::move(*L));
  return Whole.parseOptions() &&
         (All.empty() || Whole.run(Units, Checker, Start));
}

bool fuzzFunction(Arguments Args, const std::deque<ListedUnit> &Units,
                  FunctionAnswer &Answer, Clock::time_point Deadline,
                  Clock::time_point HardDeadline) {
  // For one function, this option names a file that reportAnswer() writes.
  erase_if(Args.Options, [](const auto &Option) {
    return Option.first == WriteTestOption.Name;
  });
  std::vector<CheckedFunction> One = functionsOf(Units);
  erase_if(One,
           [&](const CheckedFunction &F) { return F.Name != Answer.Name; });
  std::optional<Library> L = libraryOf(Args, Units, HardDeadline);
  if (!L)
    return false;
  LibraryChecker Search(Args, One, std::move(*L));
  std::vector<Verdict> Bugs;
  if (!Search.parseOptions() || !Search.fuzz(Deadline, HardDeadline, Bugs))
    return false;
  for (const Verdict &Bug : Bugs)
    for (QueryResult &Each : Answer.Properties) {
      if (!Bug.Confirmed || Each.V.S == IsFalse ||
          (Each.V.Property != Bug.Property && Answer.Properties.size() > 1))
        continue;
      Answer.S = IsFalse;
      Each.V = Bug;
      Each.V.Alarm.Events[0].IsExplained = true;
      Each.V.Notes = {"found by libfuzzer, confirmed by running it",
                      "calls: " + join(Bug.Alarm.Calls, "; ")};
    }
  return true;
}

std::optional<Library> libraryOf(const Arguments &Args,
                                 const std::deque<ListedUnit> &Units,
                                 Clock::time_point Deadline) {
  std::vector<LibraryUnit> Sources;
  for (const ListedUnit &U : Units)
    if (!addProjectOptions(
            U.Args,
            Sources.emplace_back(LibraryUnit{U.Args, {}}).ProjectOptions))
      return std::nullopt;
  return loadLibrary(Args, std::move(Sources), Deadline);
}

} // namespace transver
