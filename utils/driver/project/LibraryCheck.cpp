//===- LibraryCheck.cpp - Checking a library within a budget --------------===//

#include "driver/project/LibraryCheck.h"
#include "api/Names.h"
#include "driver/fuzzing/Campaign.h"
#include "driver/project/CandidateBugs.h"
#include "driver/project/PluginOptions.h"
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

void printCalls(ArrayRef<std::string> Calls) {
  constexpr size_t MaxLines = 12;
  for (size_t Lines = 0; !Calls.empty(); ++Lines) {
    if (Lines == MaxLines / 2 && Calls.size() > MaxLines) {
      outs() << "    ... " << Calls.size() - MaxLines / 2
             << " more calls ...\n";
      Calls = Calls.take_back(MaxLines / 2);
    }
    const size_t Count = Calls
                             .take_while([&](const std::string &Call) {
                               return Call == Calls[0];
                             })
                             .size();
    outs() << "    " << Calls[0]
           << (Count > 1 ? ", " + utostr(Count) + " times" : "") << '\n';
    Calls = Calls.drop_front(Count);
  }
}

void printLibraryBug(const Verdict &V) {
  constexpr size_t MaxFrames = 8;
  const Counterexample::Event &Fault = V.Alarm.Events.back();
  outs() << Fault.Where.File << ':' << Fault.Where.Line
         << (V.Confirmed ? ": error: " : ": warning: ") << Fault.Operation
         << " [" << V.Property << "]\n";
  std::set<std::string> Similar;
  for (const CallStack &Stack : V.Alarm.Stacks) {
    if (Stack.Title == SimilarFaultTitle) {
      Similar.insert(Stack.Frames[0].Function + " line " +
                     utostr(Stack.Frames[0].Line));
      continue;
    }
    outs() << "  " << (!Stack.Title.empty() ? Stack.Title : "stack") << ":\n";
    for (const SourceLine &Frame :
         ArrayRef<SourceLine>(Stack.Frames).take_front(MaxFrames))
      outs() << "    " << Frame.Function << ", " << Frame.File << ", line "
             << Frame.Line << '\n';
    if (Stack.Frames.size() > MaxFrames)
      outs() << "    ...\n";
  }
  outs() << "  calls:\n";
  printCalls(V.Alarm.Calls);
  if (!Similar.empty())
    outs() << "  similar faults: " << join(Similar, ", ") << '\n';
  if (!V.Reproducer.empty())
    outs() << "  reproducer: " << V.Reproducer << '\n';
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
    if (!parseSeconds(Args.get(BudgetOption.Name, "5m"), Budget))
      return bad("--budget must be a time such as 30s or 5m, not '" +
                 Args.get(BudgetOption.Name) + "'");
    Options.IsAssisted = Args.get(AssistOption.Name, "yes") == "yes";
    if (!Options.IsAssisted && Args.get(AssistOption.Name) != "no")
      return bad("--assist must be 'yes' or 'no'");
    Options.Jobs = std::max(1u, std::thread::hardware_concurrency());
    if (Args.has("-j") &&
        (Args.get("-j").getAsInteger(10, Options.Jobs) || !Options.Jobs))
      return bad("-j must be a positive number, not '" + Args.get("-j") + "'");
    Options.StopsWhenStalled = !Args.has(BudgetOption.Name);
    Options.Within.Work = Requested.Work;
    FuzzingSeconds = Options.StopsWhenStalled && Args.has(TimeLimitOption.Name)
                         ? Requested.Seconds
                         : Budget;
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
    const auto At = [&](double Share) {
      return Start + std::chrono::milliseconds(int64_t(1000 * Share * Budget));
    };
    const bool Proves =
        Options.IsAssisted && Args.get(EngineOption.Name, "auto") == "auto";
    if (Proves &&
        !Checker.prove(Units, All, At(L.Harness.Steps.empty() ? 1 : 0.2)))
      return false;
    demoteUnconfirmed();
    std::vector<Verdict> Bugs;
    if (!fuzz(std::min(At(1), after(FuzzingSeconds)), Bugs))
      return false;
    for (const Verdict &V : Bugs) {
      printLibraryBug(V);
      Checker.addFinding(L.Units[0].Args, V.Alarm.Events[0].Where.Function,
                         {V.Property, IsFalse, &V, ""});
    }
    outs().flush();
    if (Proves && (Options.StopsWhenStalled || !Tested.Executions) &&
        !Checker.runPortfolio(All, At(1)))
      return false;
    reportCoverage();
    return true;
  }

  /// Fuzzes until \p Deadline. Returns false after an error or a signal.
  bool fuzz(Clock::time_point Deadline, std::vector<Verdict> &Bugs) {
    L.Harness.removeSteps([&](const api::Step &S) {
      return isUnnecessary(S) ? "it needs no test" : "";
    });
    Options.Within.Deadline = Deadline;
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
    return !stopSignal() && recordBugs(Bugs);
  }

private:
  CheckedFunction *find(StringRef Name) const {
    auto *It =
        find_if(All, [&](const CheckedFunction &F) { return F.Name == Name; });
    return It == All.end() ? nullptr : It;
  }

  /// The prover makes up the arguments of private functions and the contents of
  /// objects, so its violations there are only candidates for the fuzzer.
  void demoteUnconfirmed() {
    for (CheckedFunction &F : All) {
      const api::Step *S = L.Harness.findStep(F.Name);
      if (F.S != IsFalse || !Graph.isDefined(F.Name) || (S && S->Needs.empty()))
        continue;
      F.S = IsUnknown;
      F.IsDone = F.IsCandidateBug = true;
      F.Description += ", but no public calls were found that cause it";
      F.Files.clear();
    }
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
    const bool IsRequested = (Properties.empty() && Options.Automata.empty()) ||
                             Bug.Trigger.Kind == "automaton" ||
                             is_contained(Properties, Bug.Property) ||
                             (Bug.Property == "null-dereference" &&
                              is_contained(Properties, "valid-deref"));
    return IsRequested &&
           any_of(Bug.Stacks[0].Frames, [&](const SourceLine &Frame) {
             return find(Frame.Function);
           });
  }

  /// Writes the reproducer of \p Bug and stores its path in \p V.
  bool writeReproducer(const LibraryBug &Bug, Verdict &V) {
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
    return writeFile(V.Reproducer,
                     formatv("// {0}:{1}: {2}\n// Run: {3} && ./a.out\n{4}",
                             Bug.Where.File, Bug.Where.Line,
                             V.Alarm.Events[0].Operation, Command,
                             Bug.Trigger.Source)
                         .str());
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
          (!F->Files.empty() && StringRef(F->Description).contains(Place))) {
        F->S = IsInnermost ? IsFalse : IsUnknown;
        F->Description =
            IsInnermost ? Place + " " + Message.str()
                        : "it reaches the bug in " + Bug.Where.Function + "()";
        F->Files.clear();
      }
      IsInnermost = false;
    }
  }

  bool recordBugs(std::vector<Verdict> &Bugs) {
    for (const LibraryBug &Bug : Tested.Bugs) {
      Verdict &V = Bugs.emplace_back();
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
      if (!writeReproducer(Bug, V))
        return false;
      if (Bug.isCertain())
        blame(Bug, Fault.Operation);
      // The portfolio's harness passes fewer arguments, such as no empty
      // buffer, and so might prove a function that has just failed.
      for (const CallStack &Stack : Bug.Stacks)
        for (const SourceLine &Frame : Stack.Frames)
          if (CheckedFunction *F = find(Frame.Function))
            F->IsDone = true;
    }
    for (const std::string &Problem : Tested.Problems)
      errs() << "transver: warning: " << Problem << '\n';
    return true;
  }

  void reportCoverage() {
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
      outs() << formatv("fuzzed for {0:f1} s: {1} executions, {2} of {3} lines",
                        Tested.Seconds, Tested.Executions, Lines.Covered,
                        Lines.Total)
             << (Tested.SolvedBlocks ? ", " + utostr(Tested.SolvedBlocks) +
                                           " basic blocks reached by cbmc"
                                     : "")
             << '\n';
  }

  const Arguments &Args;
  const MutableArrayRef<CheckedFunction> All;
  CampaignResult Tested;
  Library L;
  const api::CallGraph Graph;
  CampaignOptions Options;
  double Budget = 0, FuzzingSeconds = 0;
  std::vector<std::string> Properties; ///< Empty for the default properties.
  SmallString<128> CacheDir;
  StringMap<unsigned> ReproducerCounts;
};

} // namespace

bool fuzzesLibraries(const Arguments &Args) {
  return !allowsAnyPrecondition(Args) && !Args.has(EngineCommandOption.Name) &&
         api::matches(Args.get(EngineOption.Name, "auto"), "auto libfuzzer");
}

bool checkLibrary(const Arguments &Args, const std::deque<ListedUnit> &Units,
                  MutableArrayRef<CheckedFunction> All,
                  FunctionChecker &Checker, Clock::time_point Start) {
  std::optional<Library> L = libraryOf(Args, Units);
  if (!L)
    return false;
  LibraryChecker Whole(Args, All, std::move(*L));
  return Whole.parseOptions() &&
         (All.empty() || Whole.run(Units, Checker, Start));
}

bool fuzzFunction(Arguments Args, const std::deque<ListedUnit> &Units,
                  FunctionAnswer &Answer, Clock::time_point Deadline) {
  // For one function, this option names a file that reportAnswer() writes.
  erase_if(Args.Options, [](const auto &Option) {
    return Option.first == WriteTestOption.Name;
  });
  std::vector<CheckedFunction> One = functionsOf(Units);
  erase_if(One,
           [&](const CheckedFunction &F) { return F.Name != Answer.Name; });
  std::optional<Library> L = libraryOf(Args, Units);
  if (!L)
    return false;
  LibraryChecker Search(Args, One, std::move(*L));
  std::vector<Verdict> Bugs;
  if (!Search.parseOptions() || !Search.fuzz(Deadline, Bugs))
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
                                 const std::deque<ListedUnit> &Units) {
  std::vector<LibraryUnit> Sources;
  for (const ListedUnit &U : Units)
    if (!addProjectOptions(
            U.Args,
            Sources.emplace_back(LibraryUnit{U.Args, {}}).ProjectOptions))
      return std::nullopt;
  return loadLibrary(Args, std::move(Sources));
}

} // namespace transver
