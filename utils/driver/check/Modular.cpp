//===- Modular.cpp - Running the `preconditions` engine -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/check/Modular.h"
#include "automaton/Parser.h"
#include "driver/check/CandidateBugs.h"
#include "driver/check/CandidateViolations.h"
#include "driver/check/PluginOptions.h"
#include "driver/execution/Sanitizers.h"
#include "driver/portfolio/Models.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/RegressionTest.h"
#include "driver/report/Text.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCache.h"
#include "driver/support/Defaults.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "harness/api/Names.h"
#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"
#include <future>
#include <set>
#include <thread>

using namespace llvm;

namespace transver {
namespace {

/// A property, with the engine checks and sanitizers that its automata declare.
struct Described {
  std::string Name;
  std::vector<std::string> Checks, Sanitizers;
};

/// Returns the properties that \p Request requests. Returns an empty list if the
/// `preconditions` engine does not support all of them.
std::vector<Described> describedProperties(const CheckRequest &Request) {
  std::vector<std::string> Names;
  for (const auto &[Name, IsAutomaton] : Request.Properties) {
    if (IsAutomaton)
      return {};
    Names.push_back(Name);
  }
  if (Names.empty())
    for (const DefaultProperty &P : defaultProperties(/*ForFunction=*/true))
      Names.push_back(P.Name);
  std::vector<Described> All;
  for (const std::string &Name : Names) {
    SourceText Text;
    Text.Buffers.push_back(propertyText(Name));
    if (!Text.Buffers.back())
      return {};
    Described D = {Name, {}, {}};
    for (const Automaton &A : parseAutomata(Text).Automata) {
      const size_t Before = D.Checks.size();
      for (StringRef Directive : A.Native) {
        auto Fields = splitNonEmpty(Directive, ' ');
        for (StringRef CheckName : drop_begin(Fields))
          if (Fields[0] == "shapes" || Fields[0] == "sanitizer")
            (Fields[0] == "shapes" ? D.Checks : D.Sanitizers)
                .push_back(CheckName.str());
      }
      if (D.Checks.size() == Before)
        return {};
    }
    // The engine would find no fault of a kind that it does not know.
    if (!all_of(D.Checks, [](StringRef Check) {
          return api::matches(
              Check,
              "memory lost unset overflow division shift endless call:*");
        }))
      return {};
    All.push_back(std::move(D));
  }
  return All;
}

/// Appends to \p Rules the checks that the user has suppressed in the function
/// \p F. A check that several of the \p Requested properties share is
/// suppressed only if all of those properties are.
void addIgnored(const json::Object &F, size_t Unit,
                ArrayRef<Described> Requested, json::Array &Rules) {
  for (const json::Object *Rule : objectsOf(F, "ignores")) {
    const std::vector<std::string> Names = textsOf(*Rule, "properties"),
                                   Off = textsOf(*Rule, "sanitizers");
    const auto IsCovered = [&](const Described &D) {
      return (Names.empty() && Off.empty()) || is_contained(Names, D.Name) ||
             any_of(Off, [&](auto &Each) {
               return is_contained(D.Sanitizers, Each);
             });
    };
    for (const Described &D : Requested)
      for (const std::string &Check : D.Checks)
        if (all_of(Requested, [&](const Described &Other) {
              return IsCovered(Other) || !is_contained(Other.Checks, Check);
            }))
          Rules.push_back(json::Object{{"unit", int64_t(Unit)},
                                       {"name", textOf(F, "name")},
                                       {"line", numberOf(*Rule, "line")},
                                       {"check", Check}});
  }
}

/// Compiles \p File to the bitcode that the engine reads.
CompilerResult compileToBitcode(const Compilation &Unit, StringRef File,
                                ArrayRef<std::string> Flags, bool HasChecks,
                                const std::string &Output,
                                Clock::time_point Deadline) {
  std::vector<std::string> Command(1);
  if (isOver(Deadline) || !findClang(clangPath(Unit.Clang), Command[0]))
    return {};
  if (HasChecks) {
    append_range(Command,
                 sanitizerFlags(Sanitize::ProverChecks, lenientFlags(Flags)));
    Command.push_back("-fno-eliminate-unused-debug-types");
  } else {
    append_range(Command, lenientFlags(Flags));
    Command.insert(Command.end(), {"-fno-sanitize=all", "-fno-exceptions",
                                   "-fno-discard-value-names", "-Xclang",
                                   "-disable-O0-optnone"});
  }
  // __NO_CTYPE: the engine models the ctype functions, not glibc's tables.
  // A build's -fsanitize=address enables lifetime markers even if it is undone.
  for (const char *Flag :
       {"-w", "-O0", "-gdwarf-5", "-gcolumn-info", "-fstandalone-debug",
        "-fdebug-compilation-dir=.", "-fno-lto", NoFortifyFlag, "-D__NO_CTYPE",
        "-Xclang", "-disable-llvm-passes", "-Xclang",
        "-disable-lifetime-markers", "-emit-llvm", "-c", "-o"})
    Command.push_back(Flag);
  Command.insert(Command.end(), {Output, File.str()});
  return compileCached(std::move(Command), Output, Deadline);
}

/// Compiles a unit together with its declared preconditions, forcing code
/// generation for unused and inline functions.
CompilerResult compileUnit(const ListedUnit &U, bool HasChecks,
                           const std::string &Output,
                           Clock::time_point Deadline) {
  const std::string &File = U.Source.Files[0];
  auto Own = MemoryBuffer::getFile(File);
  StringRef Code = Own ? (*Own)->getBuffer() : "";
  Code.consume_front("\xEF\xBB\xBF");
  std::string Text;
  raw_string_ostream OS(Text);
  OS << "#line 1 \"";
  OS.write_escaped(File) << "\"\n"
                         << Code << "\n\n"
                         << textOf(U.List, "stated");
  for (const json::Object *F : objectsOf(U.List, "functions"))
    OS << formatv(
        "#undef {0}\nextern __typeof__({0}) {0};\n__attribute__((used)) static "
        "__typeof__({0}) *const __transver_keeps_{0} = {0};\n",
        textOf(*F, "name"));
  const StringRef Dir = sys::path::parent_path(File);
  std::vector<std::string> Flags = {"-iquote", Dir.empty() ? "." : Dir.str()};
  append_range(Flags, U.Source.ClangFlags);
  // Keep the temporary path out of the bitcode, so that it can be cached.
  Flags.push_back("-ffile-prefix-map=" + Output + "=unit");
  // The cache tells units apart by their commands. Clang ignores this flag.
  Flags.push_back("-frandom-seed=" + File);
  if (writeWholeFile(Output + ".c", OS.str()))
    return {};
  return compileToBitcode(U.Source, Output + ".c", Flags, HasChecks, Output,
                          Deadline);
}

/// Returns the path of a file in share/transver.
std::string sharedFile(StringRef Name) {
  return (sys::path::parent_path(runtimeDirectory()) + "/" + Name).str();
}

/// Formats the JSON location \p At as `file:line:column`.
std::string placeText(const json::Object &At) {
  return textOf(At, "file") + ":" + std::to_string(numberOf(At, "line")) +
         (numberOf(At, "column") ? ":" + std::to_string(numberOf(At, "column"))
                                 : "");
}

SourceLine lineAt(const json::Object &At) {
  return {textOf(At, "file"), textOf(At, "function"), numberOf(At, "line")};
}

/// Returns the message of the engine's \p Finding. Its location is in the
/// checked function, even if the fault is in a callee.
Remark describeFinding(const json::Object &Finding) {
  const std::vector<const json::Object *> At = objectsOf(Finding, "at");
  const std::string Text =
      (At.size() > 1 ? "in " + textOf(*At.back(), "function") + "(), " +
                           placeText(*At.back()) + ": "
                     : "") +
      textOf(Finding, "what");
  return At.empty() ? Text
                    : Remark(lineAt(*At[0]), numberOf(*At[0], "column"), Text);
}

/// Formats the call path of a finding, omitting the first \p From locations.
std::string callPathText(const json::Object &Finding, size_t From) {
  const std::vector<const json::Object *> At = objectsOf(Finding, "at");
  std::string Text;
  for (const json::Object *Each : drop_begin(At, From))
    Text += placeText(*Each) + " ";
  return Text;
}

/// Returns the counterexample of a confirmed candidate violation.
Counterexample stepsOfSuspect(const json::Object &Suspect,
                              const json::Object &Function,
                              const std::string &Property) {
  Counterexample C;
  for (const json::Value &Each :
       *Suspect.getObject("example")->getArray("inputs")) {
    Counterexample::Event &Input = C.Events.emplace_back();
    Input.Where = lineAt(Function);
    Input.Where.Argument = (*Each.getAsArray())[0].getAsString()->str();
    Input.Value = (*Each.getAsArray())[1].getAsString()->str();
  }
  const std::vector<const json::Object *> At = objectsOf(Suspect, "at");
  Counterexample::Event &Last = C.Events.emplace_back();
  Last.K = Counterexample::Event::Kind::Violation;
  Last.Where = lineAt(*At[0]);
  Last.Column = numberOf(*At[0], "column");
  Last.Operation = describeFinding(Suspect).Text;
  Last.Automaton = Property;
  Last.IsExplained = true;
  for (size_t I = 1; I < At.size(); ++I)
    Last.Notes.push_back(
        {lineAt(*At[I]), I + 1 < At.size()
                             ? textOf(*At[I + 1], "function") + "() is called"
                             : textOf(Suspect, "what")});
  return C;
}

/// Returns the property that \p Finding violates, or null if none of \p
/// Requested has its check. If several have it, one whose name contains the
/// kind of fault is preferred, as null-dereference is for a null pointer.
const Described *propertyOf(const json::Object &Finding,
                            ArrayRef<Described> Requested) {
  const Described *Best = nullptr;
  const std::string Fault = textOf(Finding, "fault");
  for (const Described &D : Requested)
    if (is_contained(D.Checks, textOf(Finding, "check")) &&
        (!Best || is_contained(llvm::split(D.Name, '-'), Fault)))
      Best = &D;
  return Best;
}

/// Returns an inadmissible precondition in \p Answer, or null. A non-null
/// member is usually an invariant of the library, so other conditions are
/// preferred.
const json::Object *selectCandidateBug(const json::Object &Answer) {
  for (const bool AllowsNull : {false, true})
    for (const json::Object *N : objectsOf(Answer, "preconditions"))
      if (N->get("inadmissible") &&
          (AllowsNull || textOf(*N, "fault") != "null"))
        return N;
  return nullptr;
}

/// Returns the result that the engine's \p Answer gives for each property of \p
/// F that is not violated.
PropertyResult readCommonResult(const CheckRequest &Request,
                                const json::Object &Answer, bool HasViolation,
                                const CheckedFunction &F) {
  const auto Holds = [&](StringRef Key) {
    return Answer.getBoolean(Key) == true;
  };
  PropertyResult R;
  R.Assumes = textsOf(Answer, "assumes");
  const std::vector<std::string> Undefined = textsOf(Answer, "unknown");
  if (!Undefined.empty())
    R.Assumes.push_back(assumptionAbout(Undefined));
  const std::vector<const json::Object *> Open = objectsOf(Answer, "open");
  if (HasViolation)
    R.setUnknown(UnknownReason::OtherViolation, "another property is violated");
  else if (F.AwaitsProver)
    R.setUnknown(UnknownReason::NotChecked, NotCheckedInTime);
  else if (!Holds("proved"))
    R.setUnknown(objectsOf(Answer, "suspects").empty()
                     ? UnknownReason::Undecided
                     : UnknownReason::Suspected,
                 Open.empty() ? Remark() : describeFinding(*Open[0]));
  else if (const json::Object *N = selectCandidateBug(Answer))
    R.setUnknown(
        UnknownReason::CandidateBug,
        describeCandidateBug(textOf(*N, "condition"), describeFinding(*N)));
  else if (Request.IsStrict && (!Undefined.empty() || Holds("guessesCallee")))
    R.setUnknown(UnknownReason::Undecided,
                 "--strict does not accept a proof with this assumption: " +
                     R.Assumes.back());
  else
    R.S = IsTrue;

  R.Engine = PreconditionEngine.str();
  if (const auto Seconds = Answer.getNumber("seconds"))
    R.Seconds = *Seconds;
  if (R.S != IsTrue) {
    R.Notes[0].Engine = R.Engine;
    return R;
  }
  if (isBareMetal(targetOfFlags(F.Unit->Source.ClangFlags)))
    R.Assumes.push_back(BareMetalAssumption);
  append_range(R.Notes, R.Assumes);
  R.Notes.push_back(R.proofNote());
  if (!F.Ignored.empty())
    R.Notes.push_back(ignoredText(F.Ignored.size()));
  // No other prover understands these preconditions.
  if (Request.CrossChecks)
    R.setSecondProver("", Request.RequiresConfirmation);
  return R;
}

/// Fills in \p F from the engine's JSON result \p Answer. \p Confirmed is the
/// candidate violation that a test has confirmed, or null.
void readEngineAnswer(const CheckRequest &Request, const json::Object &Answer,
                      const json::Object *Confirmed,
                      ArrayRef<Described> Requested, CheckedFunction &F) {
  F.AwaitsProver = Answer.empty() || Answer.get("skipped");
  F.MayBreakConvention =
      F.AwaitsProver || Answer.getBoolean("breaksConvention") == true;
  F.Sites.clear();
  for (const json::Object *At : objectsOf(Answer, "sites"))
    F.Sites.push_back({textOf(*At, "file"), numberOf(*At, "line"),
                       numberOf(*At, "column"), ""});
  F.Ignored.clear();
  if (const json::Value *Lines = Answer.get("ignored"))
    serialization::read(*Lines, F.Ignored);

  F.Properties.assign(Requested.size(),
                      readCommonResult(Request, Answer, Confirmed, F));
  for (auto [D, R] : zip(Requested, F.Properties)) {
    R.Property = D.Name;
    if (Confirmed && propertyOf(*Confirmed, Requested) == &D) {
      R.S = IsFalse;
      R.Confirmed = true;
      R.Notes = {"found by " + R.Engine + " in " + seconds(R.Seconds) +
                 ", confirmed by running it"};
      R.Alarm = stepsOfSuspect(*Confirmed, *F.Listed, D.Name);
      F.Main = textOf(*Confirmed->getObject("example"), "main");
    }
  }
  // A precondition that belongs to none of the requested properties is listed
  // under the first property.
  unsigned Rank = 0;
  for (const json::Object *N : objectsOf(Answer, "preconditions")) {
    const Described *For = propertyOf(*N, Requested);
    PropertyResult &R = F.Properties[For ? For - Requested.data() : 0];
    R.Preconditions.push_back(
        {textOf(*N, "condition"), describeFinding(*N), R.Property, Rank++});
  }
}

/// Reads the engine's answers while it runs, and tests their candidate
/// violations.
class AnswerReader {
public:
  AnswerReader(const CheckRequest &Request, const std::deque<ListedUnit> &Units,
               MutableArrayRef<CheckedFunction> Answers,
               ArrayRef<Described> Requested, const ProverOptions &Options,
               const TemporaryDirectory &Dir)
      : Request(Request), Units(Units), Answers(Answers), Requested(Requested),
        Options(Options), Dir(Dir), Runs(Dir.path(), Options),
        States(Answers.size()) {}

  std::string fileOf(size_t I) const { return Dir.file(utostr(I) + ".json"); }

  /// Processes the answers that have arrived. With \p IsLast, no more will.
  void poll(bool IsLast) {
    std::vector<size_t> Suspected;
    for (size_t I = 0; I < States.size(); ++I) {
      State &S = States[I];
      if (S.IsFinal)
        continue;
      S.Output = objectIn(fileOf(I));
      Answers[I].Others.clear();
      if (const json::Array *Reached = S.Output.getArray("units"))
        for (const json::Value &Number : drop_begin(*Reached))
          Answers[I].Others.push_back(&Units[*Number.getAsInteger()]);
      if (objectsOf(S.Output, "suspects").size() > S.Tested)
        Suspected.push_back(I);
      else
        S.IsFinal = S.Output.get("final");
    }
    inParallel(Suspected.size(), Options.Jobs,
               [&](size_t I) { test(Suspected[I]); });
    conclude(IsLast);
  }

private:
  struct State {
    json::Object Output;
    size_t Tested = 0; ///< The engine only appends to its candidates.
    std::vector<json::Object> Confirmed;
    bool IsFinal = false, IsConcluded = false;
  };

  void test(size_t I) {
    State &S = States[I];
    for (const auto All = objectsOf(S.Output, "suspects");
         S.Tested < All.size();) {
      const json::Object &Suspect = *All[S.Tested++];
      const bool Fails =
          propertyOf(Suspect, Requested) &&
          Runs.confirms(Answers[I], Suspect, textOf(S.Output, "key"));
      const std::lock_guard<std::mutex> Held(Lock);
      S.IsFinal = S.Tested == All.size() && S.Output.get("final");
      if (!Fails)
        continue;
      S.Confirmed.push_back(Suspect);
      Faults.insert(callPathText(Suspect, 0));
      conclude(/*IsLast=*/false);
    }
  }

  /// Returns the first confirmed violation that is not a callee's own, or null.
  const json::Object *ownViolation(const State &S) const {
    for (const json::Object &Suspect : S.Confirmed)
      if (none_of(seq<size_t>(1, objectsOf(Suspect, "at").size()),
                  [&](size_t From) {
                    return Faults.count(callPathText(Suspect, From));
                  }))
        return &Suspect;
    return nullptr;
  }

  /// Returns true if \p Suspect may yet turn out to be a callee's own violation.
  bool awaitsCallee(const json::Object &Suspect) const {
    const std::vector<const json::Object *> At = objectsOf(Suspect, "at");
    for (const json::Object *Callee : drop_begin(At))
      for (size_t I = 0; I < States.size(); ++I)
        if (!States[I].IsFinal &&
            Answers[I].Name == textOf(*Callee, "function"))
          return true;
    return false;
  }

  void conclude(bool IsLast) {
    for (size_t I = 0; I < States.size(); ++I) {
      State &S = States[I];
      const json::Object *Own = S.IsConcluded ? nullptr : ownViolation(S);
      if (S.IsConcluded || (!IsLast && (!Own || awaitsCallee(*Own))))
        continue;
      S.IsConcluded = true;
      if (!Own && !S.Confirmed.empty())
        S.Output["open"] = json::Array{json::Object(S.Confirmed[0])};
      readEngineAnswer(Request, S.Output, Own, Requested, Answers[I]);
      // The deadline may have cut the proof or the tests short.
      Answers[I].AwaitsProver |= Answers[I].status() == IsUnknown &&
                                 isOver(Options.Deadline) &&
                                 (!S.IsFinal || S.Tested);
      if (Own)
        Options.OnViolation(I);
    }
    Options.OnProgress(
        count_if(States, [](const State &S) { return S.IsFinal; }));
  }

  const CheckRequest &Request;
  const std::deque<ListedUnit> &Units;
  const MutableArrayRef<CheckedFunction> Answers;
  const ArrayRef<Described> Requested;
  const ProverOptions &Options;
  const TemporaryDirectory &Dir;
  ExampleRunner Runs;
  std::vector<State> States;
  std::set<std::string> Faults; ///< The call paths of confirmed violations.
  std::mutex Lock;
};

} // namespace

std::vector<std::string> namesOfLibrary() {
  std::vector<std::string> Names;
  auto Index = MemoryBuffer::getFile(sharedFile("models/index"));
  SmallVector<StringRef, 0> Fields;
  SplitString(Index ? (*Index)->getBuffer() : "", Fields);
  for (StringRef CheckName : Fields)
    Names.push_back(CheckName.str());
  return Names;
}

bool compileForProver(const std::deque<ListedUnit> &Units, bool HasChecks,
                      unsigned Jobs, const TemporaryDirectory &Dir,
                      std::vector<std::string> &Files,
                      Clock::time_point Deadline) {
  std::vector<CompilerResult> Compiled(Units.size() + 1);
  for (size_t I = 0; I <= Units.size(); ++I)
    Files.push_back(Dir.file(std::to_string(I) + ".bc"));
  inParallel(Files.size(), Jobs, [&](size_t I) {
    const std::string &Output = Files[I];
    if (I < Units.size())
      return void(Compiled[I] =
                      compileUnit(Units[I], HasChecks, Output, Deadline));
    std::vector<std::string> Target = {"-std=gnu17", "-xc"};
    append_range(Target, toolchainFlags(Units[0].Source.ClangFlags));
    Compiled[I] = compileToBitcode(
        Units[0].Source,
        HasChecks ? sharedFile("models/contracts/preconditions.c")
                  : "/dev/null",
        Target, HasChecks, Output, Deadline);
  });
  for (size_t I = 0; I < Files.size() && !isOver(Deadline); ++I) {
    if (Compiled[I].Succeeded)
      continue;
    const std::string &Output = Files[I];
    // An invalid declared precondition is the user's error. For other failures,
    // use an empty module and leave the unit to the other engines.
    if (I < Units.size() && !textOf(Units[I].List, "stated").empty()) {
      const OutputScope Printing;
      errs() << Compiled[I].Diagnostics;
      return false;
    }
    std::vector<std::string> Flags = toolchainFlags(Units[0].Source.ClangFlags);
    Flags.push_back("-xc");
    if (!compileToBitcode(Units[0].Source, "/dev/null", Flags, HasChecks,
                          Output, Deadline)
             .Succeeded &&
        !isOver(Deadline))
      return reportFailure("clang failed to generate LLVM IR for the engine '" +
                           PreconditionEngine + "'");
  }
  return true;
}

bool canUsePreconditionEngine(const CheckRequest &Request) {
  return Request.PluginArgs.empty() && Request.Models.empty() &&
         !Request.InputSize && Request.Hints.empty() &&
         Request.EngineCommands.empty() && Request.Output.Witnesses.empty() &&
         !is_contained(Request.Files, "-") &&
         (Request.Engines.empty() || is_contained(Request.Engines, "auto") ||
          is_contained(Request.Engines, PreconditionEngine)) &&
         !describedProperties(Request).empty();
}

bool runPreconditionEngine(const CheckRequest &Request,
                           const std::deque<ListedUnit> &Units,
                           MutableArrayRef<CheckedFunction> Answers,
                           ProverOptions Options) {
  const Clock::time_point Begin = Clock::now();
  TemporaryDirectory Dir;
  const RequestedLimits Limit = Request.limits();
  std::vector<std::string> Files;
  json::Array Checks, Ignored, Unseen, Functions;
  if (!Dir.createOrReport())
    return false;
  if (!compileForProver(Units, /*HasChecks=*/true, Options.Jobs, Dir, Files,
                        Options.HardDeadline))
    return false;
  // Otherwise compiling could use up a small share of the budget in every run.
  Options.Deadline +=
      std::min(Clock::now() - Begin, Options.HardDeadline - Options.Deadline);
  const std::vector<Described> Requested = describedProperties(Request);
  for (const Described &D : Requested)
    append_range(Checks, D.Checks);
  DenseMap<const ListedUnit *, int64_t> Numbers;
  for (const ListedUnit &U : Units) {
    for (const json::Object *F : objectsOf(U.List, "functions")) {
      addIgnored(*F, Numbers.size(), Requested, Ignored);
      for (const json::Object *Each : objectsOf(*F, "unseen")) {
        json::Object Rule = *Each;
        Rule["unit"] = int64_t(Numbers.size());
        Rule["name"] = textOf(*F, "name");
        Unseen.push_back(std::move(Rule));
      }
    }
    Numbers.insert({&U, Numbers.size()});
  }
  AnswerReader Reader(Request, Units, Answers, Requested, Options, Dir);
  for (const CheckedFunction &A : Answers) {
    json::Object Entry{{"unit", Numbers[A.Unit]},
                       {"name", A.Name},
                       {"urgent", int(A.IsEdited)},
                       {"answer", Reader.fileOf(Functions.size())}};
    if (const json::Value *Conventions = A.Listed->get("conventions");
        Conventions && !Request.AllowsAnyPrecondition)
      Entry["conventions"] = *Conventions;
    Functions.push_back(std::move(Entry));
  }
  const std::string Engine = besideDriver("transver-precond"),
                    Log = Dir.file("log");
  json::Object Query{{"checks", std::move(Checks)},
                     {"ignored", std::move(Ignored)},
                     {"unseen", std::move(Unseen)},
                     {"mallocMayFail", int(Limit.MallocMayFail)},
                     {"memory", int64_t(Limit.Memory)}};
  Query["salt"] = formatv("{0}", json::Value(json::Object(Query))).str();
  Query["milliseconds"] = int64_t(1000 * Options.Seconds);
  Query["driver"] = utf8(DriverPath);
  Query["units"] = Files;
  Query["library"] = namesOfLibrary();
  Query["functions"] = std::move(Functions);
  Query["jobs"] = Options.Jobs;
  Query["usesCache"] = int(Options.UsesCache);
  // Leave some of the time for confirming candidate violations.
  if (Options.Deadline != NoDeadline)
    Query["totalMilliseconds"] =
        int64_t(0.85 * std::chrono::duration<double, std::milli>(
                           Options.Deadline - Clock::now())
                           .count());
  if (!writeFile(Dir.file("request"),
                 formatv("{0}", json::Value(std::move(Query))).str()))
    return false;
  if (!isOver(Options.HardDeadline)) {
    std::future<ProcessStatus> Running = std::async(std::launch::async, [&] {
      return runProcess(
          {Engine, Dir.file("request")}, "", Log,
          {std::min(Options.HardDeadline,
                    after(60 + Answers.size() * (Options.Seconds + 3)))});
    });
    while (Running.wait_for(std::chrono::milliseconds(100)) !=
           std::future_status::ready)
      Reader.poll(/*IsLast=*/false);
    if (const ProcessStatus E = Running.get();
        !E.exitedWith(0) && !isOver(Options.HardDeadline)) {
      const OutputScope Printing;
      errs() << readRegularFile(Log);
      return reportFailure("the engine '" + PreconditionEngine +
                           "' has failed: " + describe(E));
    }
  }
  Reader.poll(/*IsLast=*/true);
  return true;
}

std::string renderPage(CheckRequest Request, const CheckedFunction &F,
                       const PropertyResult &R) {
  Request.source() = F.Unit->Source;
  Request.ClangFlags.push_back("-w");
  Request.Entry = F.Name;
  Request.Properties = {{R.Property}};
  Request.setPluginArg("skip", "remark");
  InstrumentedProgram P;
  TemporaryDirectory Dir;
  std::vector<std::string> Names;
  if (Dir.create() || !buildPluginOptions(Request, P.PluginArgs, Names) ||
      prepare(ProgramOptions(Request), false, Dir, P))
    return "";
  return renderPage(Request, P, Dir, R);
}

} // namespace transver
