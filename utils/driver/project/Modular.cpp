//===- Modular.cpp - Running the `preconditions` engine -------------------===//

#include "driver/project/Modular.h"
#include "automaton/Parser.h"
#include "driver/portfolio/Models.h"
#include "driver/project/CandidateBugs.h"
#include "driver/project/CandidateViolations.h"
#include "driver/project/PluginOptions.h"
#include "driver/report/HtmlReport.h"
#include "driver/report/PrintVerdict.h"
#include "driver/report/RegressionTest.h"
#include "driver/report/Summary.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Defaults.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/Property.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "llvm/ADT/Sequence.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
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

/// Returns the properties that \p Args requests. Returns an empty list if the
/// `preconditions` engine does not support all of them.
std::vector<Described> describedProperties(const Arguments &Args) {
  std::vector<std::string> Names;
  for (const auto &[Option, Value] : Args.Options)
    if (Option == "--property")
      Names.push_back(Value);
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
        SmallVector<StringRef, 8> Fields;
        Directive.split(Fields, ' ', -1, false);
        for (StringRef CheckName : drop_begin(Fields))
          if (Fields[0] == "shapes" || Fields[0] == "sanitizer")
            (Fields[0] == "shapes" ? D.Checks : D.Sanitizers)
                .push_back(CheckName.str());
      }
      if (D.Checks.size() == Before)
        return {};
    }
    // The engine analyzes single functions, so it cannot perform these
    // whole-program checks.
    if (any_of(D.Checks, [](StringRef CheckName) {
          return CheckName == "unfreed" || CheckName.take_front(6) == "label:";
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

/// Compiles \p File to the bitcode that the engine reads. Diagnostics go to \p
/// Log.
bool compileToBitcode(const Arguments &Unit, StringRef File,
                      ArrayRef<std::string> Flags, const std::string &Output,
                      const std::string &Log) {
  std::vector<std::string> Command(1);
  if (!findClang(clangPath(Unit.get("--clang")), Command[0]))
    return false;
  append_range(Command, lenientFlags(Flags));
  // __NO_CTYPE: the engine models the ctype functions, not glibc's tables.
  for (const char *Flag :
       {"-w", "-O0", "-gdwarf-5", "-gcolumn-info", "-fstandalone-debug",
        "-fno-eliminate-unused-debug-types", "-fdebug-compilation-dir=.",
        "-fno-lto", "-fno-sanitize=all",
        "-fsanitize=signed-integer-overflow,shift,array-bounds,vla-bound",
        "-fno-sanitize-recover=all", "-fno-sanitize-trap=all",
        "-U_FORTIFY_SOURCE", "-D__NO_CTYPE", "-Xclang", "-disable-llvm-passes",
        "-emit-llvm", "-c", "-o"})
    Command.push_back(Flag);
  Command.insert(Command.end(), {Output, File.str()});
  return runProcess(Command, "", Log, Limits{after(600), 0, nullptr, 0})
      .exitedWith(0);
}

/// Compiles a unit together with its declared preconditions, forcing code
/// generation for unused and inline functions.
bool compileUnit(const ListedUnit &U, const std::string &Output) {
  const std::string &File = U.Args.Files[0];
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
  append_range(Flags, U.Args.ClangFlags);
  // Keep the temporary path out of the bitcode, so that it can be cached.
  Flags.push_back("-ffile-prefix-map=" + Output + "=unit");
  return !writeWholeFile(Output + ".c", OS.str()) &&
         compileToBitcode(U.Args, Output + ".c", Flags, Output,
                          Output + ".log");
}

/// Returns the path of a file in share/transver.
std::string sharedFile(StringRef Name) {
  return (sys::path::parent_path(runtimeDirectory()) + "/" + Name).str();
}

json::Array namesOfLibrary() {
  json::Array Names;
  auto Index = MemoryBuffer::getFile(sharedFile("models/index"));
  SmallVector<StringRef, 0> Fields;
  SplitString(Index ? (*Index)->getBuffer() : "", Fields);
  for (StringRef CheckName : Fields)
    Names.push_back(CheckName.str());
  return Names;
}

/// Formats the JSON location \p At as `file:line:column`.
std::string placeText(const json::Object &At) {
  return textOf(At, "file") + ":" + std::to_string(numberOf(At, "line")) +
         (numberOf(At, "column") ? ":" + std::to_string(numberOf(At, "column"))
                                 : "");
}

/// Formats the message of the engine's \p Finding. If \p HasPlace, the message
/// starts with the location in the checked function, even if the fault is in a
/// callee.
std::string findingText(const json::Object &Finding, bool HasPlace = true) {
  const std::vector<const json::Object *> At = objectsOf(Finding, "at");
  return (At.empty() || !HasPlace ? "" : placeText(*At[0]) + ": ") +
         (At.size() > 1 ? "in " + textOf(*At.back(), "function") + "(), " +
                              placeText(*At.back()) + ": "
                        : "") +
         textOf(Finding, "what");
}

/// Formats the call path of a finding, omitting the first \p From locations.
std::string callPathText(const json::Object &Finding, size_t From) {
  const std::vector<const json::Object *> At = objectsOf(Finding, "at");
  std::string Text;
  for (const json::Object *Each : drop_begin(At, From))
    Text += placeText(*Each) + " ";
  return Text;
}

SourceLine lineAt(const json::Object &At) {
  return {textOf(At, "file"), textOf(At, "function"), numberOf(At, "line")};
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
  Last.Operation = findingText(Suspect, /*HasPlace=*/false);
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

/// Fills in \p A from the engine's JSON result \p Answer. \p Confirmed is the
/// candidate violation that a test has confirmed, or null.
void readEngineAnswer(const Arguments &Args, const json::Object &Answer,
                      const json::Object *Confirmed,
                      ArrayRef<Described> Requested, FunctionAnswer &A) {
  const auto IsProved = Answer.getBoolean("proved");
  const std::vector<std::string> Unknown = textsOf(Answer, "unknown");
  const std::vector<const json::Object *> Open = objectsOf(Answer, "open");
  A.Assumes = textsOf(Answer, "assumes");
  if (const auto Breaks = Answer.getBoolean("breaksConvention"))
    A.MayBreakConvention = *Breaks;
  const auto GuessesCallee = Answer.getBoolean("guessesCallee");
  const bool IsAssumed = !Unknown.empty() || (GuessesCallee && *GuessesCallee);
  if (!Unknown.empty())
    A.Assumes.push_back(assumptionAbout(Unknown));
  A.S = Confirmed ? IsFalse : IsProved && *IsProved ? IsTrue : IsUnknown;
  A.Description = Confirmed      ? findingText(*Confirmed)
                  : Open.empty() ? ""
                                 : findingText(*Open[0]);
  if (const json::Object *N = selectCandidateBug(Answer); N && A.S == IsTrue) {
    A.S = IsUnknown;
    A.IsCandidateBug = true;
    A.Description =
        describeCandidateBug(textOf(*N, "condition"), findingText(*N));
  }
  if (A.S == IsTrue && IsAssumed && Args.has(StrictOption.Name)) {
    A.S = IsUnknown;
    A.Description = "--strict does not accept a proof with this assumption: " +
                    A.Assumes.back();
  }
  if (const auto Seconds = Answer.getNumber("seconds"))
    A.Seconds = *Seconds;
  if (const json::Array *Lines = Answer.getArray("ignored"))
    for (const json::Value &Line : *Lines)
      A.Ignored.push_back(*Line.getAsInteger());
  for (const json::Object *N : objectsOf(Answer, "preconditions"))
    A.Preconditions.push_back(textOf(*N, "condition"));
  for (const Described &D : Requested) {
    Verdict V;
    V.Property = D.Name;
    V.Engine = PreconditionEngine.str();
    V.Seconds = A.Seconds;
    V.S = A.S == IsTrue ? IsTrue : IsUnknown;
    if (V.S == IsTrue) {
      V.Assumes = A.Assumes;
      if (isBareMetal(targetOfFlags(A.Unit->Args.ClangFlags)))
        V.Assumes.push_back(BareMetalAssumption);
      V.Notes = V.Assumes;
      V.Notes.push_back("proved by " + V.Engine + " in " + seconds(V.Seconds));
      if (!A.Ignored.empty())
        V.Notes.push_back(ignoredText(A.Ignored.size()));
    } else if (Confirmed && propertyOf(*Confirmed, Requested) == &D) {
      V.S = IsFalse;
      V.Confirmed = true;
      V.Notes = {"found by " + V.Engine + " in " + seconds(V.Seconds) +
                 ", confirmed by running it"};
      V.Alarm = stepsOfSuspect(*Confirmed, *A.Unit->function(A.Name), D.Name);
      A.Main = textOf(*Confirmed->getObject("example"), "main");
    } else {
      V.Notes = {V.Engine + ": " +
                 (Confirmed ? "another property is violated" : A.Description)};
    }
    // A precondition that belongs to none of the requested properties is listed
    // under the first property.
    for (const json::Object *N : objectsOf(Answer, "preconditions"))
      if (const Described *For = propertyOf(*N, Requested);
          (For ? For : Requested.data()) == &D)
        V.Preconditions.push_back(
            {textOf(*N, "condition"), findingText(*N), D.Name});
    A.Properties.push_back({{D.Name}, std::move(V)});
  }
}

/// Returns the modification time of \p Program, for cache keys.
std::string stampOf(StringRef Program) {
  sys::fs::file_status Status;
  (void)sys::fs::status(Program, Status);
  return std::to_string(
      Status.getLastModificationTime().time_since_epoch().count());
}

/// Compiles \p Units and the library contracts into \p Dir. Returns false
/// after reporting an error.
bool compileAll(const std::deque<ListedUnit> &Units, unsigned Jobs,
                const TemporaryDirectory &Dir, json::Array &Files) {
  std::vector<char> IsCompiled(Units.size() + 1);
  for (size_t I = 0; I <= Units.size(); ++I)
    Files.push_back(Dir.file(std::to_string(I) + ".bc"));
  inParallel(Files.size(), Jobs, [&](size_t I) {
    const std::string Output = Files[I].getAsString()->str();
    if (I < Units.size())
      return void(IsCompiled[I] = compileUnit(Units[I], Output));
    std::vector<std::string> Target = {"-std=gnu17"};
    append_range(Target, toolchainFlags(Units[0].Args.ClangFlags));
    IsCompiled[I] = compileToBitcode(
        Units[0].Args, sharedFile("models/contracts/preconditions.c"), Target,
        Output, Output + ".log");
  });
  for (size_t I = 0; I < Files.size() && !stopSignal(); ++I) {
    if (IsCompiled[I])
      continue;
    const std::string Output = Files[I].getAsString()->str();
    // An invalid declared precondition is the user's error. For other failures,
    // use an empty module and leave the unit to the other engines.
    if (I < Units.size() && !textOf(Units[I].List, "stated").empty()) {
      auto Log = MemoryBuffer::getFile(Output + ".log");
      errs() << (Log ? (*Log)->getBuffer() : "");
      return false;
    }
    std::vector<std::string> Flags = toolchainFlags(Units[0].Args.ClangFlags);
    Flags.push_back("-xc");
    if (!compileToBitcode(Units[0].Args, "/dev/null", Flags, Output,
                          Output + ".log"))
      return bad("clang failed to generate LLVM IR for the engine '" +
                 PreconditionEngine + "'");
  }
  return !stopSignal();
}

} // namespace

const json::Object *ListedUnit::function(StringRef Name) const {
  for (const json::Object *F : objectsOf(List, "functions"))
    if (textOf(*F, "name") == Name)
      return F;
  return nullptr;
}

bool listUnits(const Arguments &Args, ArrayRef<std::string> Files,
               unsigned Jobs, std::deque<ListedUnit> &Units) {
  std::vector<Arguments> Each;
  for (const std::string &File : Files) {
    if (any_of(Each, [&](const Arguments &A) { return A.Files[0] == File; }))
      continue;
    Arguments &Own = Each.emplace_back(forOneFile(Args, File));
    if (!useCompileCommands(Own) || !checkInputFiles(Own))
      return false;
  }
  return listUnits(Each, Jobs, /*Complains=*/true, Units) && !Units.empty();
}

bool listUnits(ArrayRef<Arguments> Each, unsigned Jobs, bool Complains,
               std::deque<ListedUnit> &Units) {
  TemporaryDirectory Dir;
  if (!Dir.createOrReport())
    return false;
  std::vector<std::vector<std::string>> PluginArgs;
  for (const Arguments &Own : Each) {
    if (targetOfFlags(Own.ClangFlags) != targetOfFlags(Each[0].ClangFlags))
      return bad("'" + Each[0].Files[0] + "' and '" + Own.Files[0] +
                 "' are compiled for different targets; name the files of one "
                 "target with --functions");
    Units.push_back({Own});
    PluginArgs.push_back(
        {"dump-cfa=functions",
         "output=" + Dir.file(std::to_string(PluginArgs.size()))});
    if (!addProjectOptions(Own, PluginArgs.back()))
      return false;
  }
  inParallel(Units.size(), Jobs, [&](size_t I) {
    const Arguments &Own = Units[I].Args;
    const std::string List = Dir.file(std::to_string(I));
    const std::vector<std::string> Flags = {"-fsyntax-only", "-w"};
    std::vector<std::string> Command;
    if (Complains ? !runOnInput(Own, PluginArgs[I], Flags)
                  : clangCommand(clangPath(Own.get("--clang")), PluginArgs[I],
                                 withInput(Own, Flags), Command) &&
                        runProcess(Command, "", List + ".log",
                                   Limits{after(600), 0, nullptr, 0})
                            .exitedWith(0))
      Units[I].List = objectIn(List);
  });
  erase_if(Units, [](const ListedUnit &U) { return U.List.empty(); });
  return true;
}

std::vector<std::string> filesOfProgram(const ListedUnit &First,
                                        ArrayRef<const ListedUnit *> Others,
                                        StringRef Dir) {
  std::vector<std::string> Files = {First.Args.Files[0]};
  for (const ListedUnit *U : Others) {
    Files.push_back(U->Args.Files[0]);
    if (U->Args.ClangFlags == First.Args.ClangFlags)
      continue;
    Files.back() = (Dir + "/unit-" + Twine(Files.size()) + ".i").str();
    if (semanticFlags(U->Args.ClangFlags) !=
            semanticFlags(First.Args.ClangFlags) ||
        runOnInput(U->Args, {}, {"-w", "-E", "-o", Files.back()}))
      return {};
  }
  return Files;
}

bool canUsePreconditionEngine(const Arguments &Args) {
  const StringRef Known[] = {
      "--property",        "--engine",    "--timelimit",
      "--memlimit",        "-j",          "-p",
      "--entry",           "--functions", "--changed-since",
      "--strict",          "--malloc",    "--json",
      "--sarif",           "--junit",     "--write-test",
      "--report",          "--clang",     "--staged",
      "--write-work",      "--max-runs",  "--max-unwind",
      "--max-refinements", "--seed",      "--cross-check",
      "--preconditions",   "--budget",    "--corpus",
      "--assist"};
  return all_of(Args.Options,
                [&](auto &O) { return is_contained(Known, O.first); }) &&
         Args.PluginArgs.empty() && !is_contained(Args.Files, "-") &&
         any_of(llvm::split(Args.get("--engine", "auto"), ','),
                [](StringRef Name) {
                  return Name == "auto" || Name == PreconditionEngine;
                }) &&
         !describedProperties(Args).empty();
}

bool runPreconditionEngine(const Arguments &Args,
                           const std::deque<ListedUnit> &Units,
                           MutableArrayRef<FunctionAnswer> Answers,
                           unsigned Jobs, double Seconds, StringRef CacheDir,
                           function_ref<void(size_t)> Progress,
                           Clock::time_point Deadline) {
  TemporaryDirectory Dir;
  RequestedLimits Limit;
  json::Array Files, Checks, Ignored, Unseen, Functions;
  if (!Dir.createOrReport())
    return false;
  if (!readLimits(Args, Limit) || !compileAll(Units, Jobs, Dir, Files))
    return false;
  const std::vector<Described> Requested = describedProperties(Args);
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
  const auto FileOf = [&](size_t I) {
    return Dir.file(std::to_string(I) + ".json");
  };
  for (const FunctionAnswer &A : Answers) {
    json::Object Entry{{"unit", Numbers[A.Unit]},
                       {"name", A.Name},
                       {"answer", FileOf(Functions.size())}};
    if (const json::Value *Conventions =
            A.Unit->function(A.Name)->get("conventions");
        Conventions && !allowsAnyPrecondition(Args))
      Entry["conventions"] = *Conventions;
    Functions.push_back(std::move(Entry));
  }
  const std::string Engine = besideDriver("transver-precond"),
                    Log = Dir.file("log");
  json::Object Request{{"checks", std::move(Checks)},
                       {"ignored", std::move(Ignored)},
                       {"unseen", std::move(Unseen)},
                       {"mallocMayFail", int(Limit.MallocMayFail)},
                       {"milliseconds", int64_t(1000 * Seconds)},
                       {"memory", int64_t(Limit.Memory)}};
  Request["salt"] =
      formatv("{0} {1}", json::Value(json::Object(Request)), stampOf(Engine))
          .str();
  Request["units"] = std::move(Files);
  Request["library"] = namesOfLibrary();
  Request["functions"] = std::move(Functions);
  Request["jobs"] = Jobs;
  Request["kept"] = CacheDir.str();
  // Leave some of the time for confirming candidate violations.
  if (Deadline != NoDeadline)
    Request["totalMilliseconds"] =
        int64_t(0.85 * std::chrono::duration<double, std::milli>(Deadline -
                                                                 Clock::now())
                           .count());
  if (!writeFile(Dir.file("request"),
                 formatv("{0}", json::Value(std::move(Request))).str()))
    return false;
  // The engine enforces its own time limit.
  std::future<ProcessStatus> Running = std::async(std::launch::async, [&] {
    return runProcess(
        {Engine, Dir.file("request")}, "", Log,
        Limits{after(60 + Answers.size() * (Seconds + 3)), 0, nullptr, 0});
  });
  while (Running.wait_for(std::chrono::milliseconds(200)) !=
         std::future_status::ready)
    Progress(count_if(seq<size_t>(0, Answers.size()),
                      [&](size_t I) { return sys::fs::exists(FileOf(I)); }));
  if (const ProcessStatus E = Running.get(); !E.exitedWith(0)) {
    auto LogBuffer = MemoryBuffer::getFile(Log);
    errs() << (LogBuffer ? (*LogBuffer)->getBuffer() : "");
    return !stopSignal() && bad("the engine '" + PreconditionEngine +
                                "' has failed: " + describe(E));
  }
  ExampleRunner Runs(Dir.path(), CacheDir, Deadline);
  std::vector<json::Object> Outputs(Answers.size());
  std::vector<std::vector<const json::Object *>> Confirmed(Answers.size());
  inParallel(Answers.size(), Jobs, [&](size_t I) {
    FunctionAnswer &A = Answers[I];
    Outputs[I] = objectIn(FileOf(I));
    if (const json::Array *Reached = Outputs[I].getArray("units"))
      for (const json::Value &Number : drop_begin(*Reached))
        A.Others.push_back(&Units[*Number.getAsInteger()]);
    for (const json::Object *Suspect : objectsOf(Outputs[I], "suspects"))
      if (propertyOf(*Suspect, Requested) &&
          Runs.confirms(A, *Suspect, textOf(Outputs[I], "key")))
        Confirmed[I].push_back(Suspect);
  });
  // Do not report a function's own violation again for each of its callers.
  std::set<std::string> Faults;
  for (const auto &Each : Confirmed)
    for (const json::Object *Suspect : Each)
      Faults.insert(callPathText(*Suspect, 0));
  for (size_t I = 0; I < Answers.size(); ++I) {
    const auto Own = find_if(Confirmed[I], [&](const json::Object *Suspect) {
      return none_of(seq<size_t>(1, objectsOf(*Suspect, "at").size()),
                     [&](size_t From) {
                       return Faults.count(callPathText(*Suspect, From));
                     });
    });
    if (Own == Confirmed[I].end() && !Confirmed[I].empty())
      Outputs[I]["open"] = json::Array{json::Object(*Confirmed[I][0])};
    readEngineAnswer(Args, Outputs[I],
                     Own == Confirmed[I].end() ? nullptr : *Own, Requested,
                     Answers[I]);
  }
  return !stopSignal();
}

/// Writes the HTML report for \p V, which has no execution trace.
static bool writePageOf(const Arguments &Args, Verdict &V) {
  Arguments One = Args;
  One.Options.emplace_back("--property", V.Property);
  One.Options.emplace_back("--skip", "remark");
  One.ClangFlags.push_back("-w");
  InstrumentedProgram P;
  TemporaryDirectory Dir;
  std::vector<std::string> Names;
  return !Dir.create() && buildPluginOptions(One, P.PluginArgs, Names) &&
         !prepare(ProgramOptions(One), false, Dir, P) &&
         writeReport(One, P, Dir, V);
}

bool reportAnswer(const Arguments &Args, const FunctionAnswer &A, bool Prints) {
  std::vector<QueryResult> All = A.Properties;
  const bool IsOne = Args.has("--property");
  std::string Page;
  if (Args.has("--report") &&
      !readReportOption(Args.get("--report"),
                        (sys::path::stem(Args.Files[0]) +
                         (IsOne ? "." + All[0].V.Property : ""))
                            .str(),
                        Page))
    return false;
  const auto Found =
      find_if(All, [](const QueryResult &Each) { return Each.V.S == IsFalse; });
  const size_t Worst = Found == All.end() ? 0 : Found - All.begin();
  Verdict &V = All[Worst].V;
  if (!Page.empty() && (IsOne || V.S == IsFalse)) {
    V.ReportFile = IsOne ? Page : fileOfProperty(Page, V.Property, "html");
    if (!writePageOf(Args, V))
      return false;
  }
  if (Prints && !IsOne && printDefaultVerdicts(Args, All) == IsError)
    return false;
  if (Prints && IsOne) {
    Verdict Whole = V;
    for (const QueryResult &Each : All)
      if (&Each.V != &V)
        append_range(Whole.Preconditions, Each.V.Preconditions);
    if (!printResult(Args, Whole))
      return false;
    if (!Page.empty() && Page != "-")
      outs() << "  report: " << Page << '\n';
  }
  if (const StringRef Test = Args.get(WriteTestOption.Name);
      !Test.empty() && V.S == IsFalse) {
    const std::string Path =
        IsOne ? Test.str() : fileOfProperty(Test, V.Property, "c");
    if (!writeFile(Path, A.Main.empty() ? readRegularFile(V.Reproducer)
                                        : testOf(A, Path)))
      return false;
    outs() << "  test: " << Path << '\n';
  }
  return writeResults(Args, All);
}

} // namespace transver
