//===- Functions.cpp - Each function of a project by itself ---------------===//

#include "Functions.h"
#include "Changed.h"
#include "Clang.h"
#include "Commands.h"
#include "CompileCommands.h"
#include "Files.h"
#include "HtmlReport.h"
#include "Limits.h"
#include "Texts.h"
#include "Together.h"
#include "Verdict.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/JSON.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/xxhash.h"
#include <deque>
#include <mutex>
#include <set>
#include <thread>

using namespace llvm;

namespace transver {
namespace {

/// The options that are about all functions together, and not for each.
const StringRef OfAll[] = {
    "--functions", "-p",      "-j",       ChangedOption.Name, "--json",
    "--sarif",     "--junit", "--report", "--witness",        "--write-test"};

struct Function {
  std::string Name, File, Key;
  unsigned Line = 0;
  /// The functions that it can come to, itself included.
  std::vector<std::pair<std::string, Lines>> Reaches;
  const Arguments *Unit = nullptr; ///< that defines it

  Status S = IsUnknown;
  std::string What;  ///< the violation, or what is open
  std::string Needs; ///< of its callers, `;` between them
  std::string Files; ///< the folder with what OwnFiles are
};

/// What the check of each function writes, if it is wanted of all.
const std::pair<StringRef, StringRef> OwnFiles[] = {{"--sarif", "found.sarif"},
                                                    {"--junit", "tests.xml"},
                                                    {"--report", "page.html"}};

/// A text of JSON; null if it is none.
json::Value parsed(StringRef Path) {
  auto Buffer = MemoryBuffer::getFile(Path);
  if (!Buffer)
    return nullptr;
  Expected<json::Value> Value = json::parse((*Buffer)->getBuffer());
  if (Value)
    return std::move(*Value);
  consumeError(Value.takeError());
  return nullptr;
}

/// The functions that the one file of Unit defines; false after an error, which has
/// been reported.
bool listFunctions(const Arguments &Unit, std::vector<Function> &Into) {
  TemporaryFolder Folder;
  if (Folder.create())
    return false;
  const std::string List = Folder.file("functions.json");
  if (runOnInput(Unit, {"dump-cfa=functions", "output=" + List},
                 {"-fsyntax-only", "-w"}))
    return false;
  const json::Value All = parsed(List);
  if (const json::Array *Array = All.getAsArray())
    for (const json::Value &V : *Array)
      if (const json::Object *O = V.getAsObject()) {
        Function F;
        F.Name = textOf(*O, "name");
        F.File = textOf(*O, "file");
        F.Key = textOf(*O, "key");
        F.Line = numberOf(*O, "line");
        F.Unit = &Unit;
        if (const json::Array *All = O->getArray("reaches"))
          for (const json::Value &Each : *All)
            if (const json::Object *At = Each.getAsObject())
              F.Reaches.push_back(
                  {textOf(*At, "file"),
                   {numberOf(*At, "first"), numberOf(*At, "last")}});
        Into.push_back(std::move(F));
      }
  return true;
}

/// One property of an answer, which may be all of it.
void readProperty(const json::Object &O, Function &F,
                  std::vector<std::string> &Open,
                  std::vector<std::string> &Needs) {
  const std::string Verdict = textOf(O, "verdict");
  if (const json::Array *Array = O.getArray("needs"))
    for (const json::Value &V : *Array)
      if (const json::Object *Need = V.getAsObject())
        if (std::string Text = textOf(*Need, "condition");
            !is_contained(Needs, Text))
          Needs.push_back(std::move(Text));
  if (Verdict == "true")
    return;
  if (Verdict == "unknown") {
    std::string Name = textOf(O, "finds");
    const json::Array *Notes = O.getArray("notes");
    if (Name.empty() && Notes && !Notes->empty())
      if (auto Note = (*Notes)[0].getAsString())
        Name = Note->str();
    if (!is_contained(Open, Name))
      Open.push_back(std::move(Name));
    return;
  }
  F.S = IsFalse;
  const json::Array *Events = O.getArray("counterexample");
  const json::Object *Last =
      Events && !Events->empty() ? Events->back().getAsObject() : nullptr;
  if (!F.What.empty() || !Last)
    return;
  std::string Place = textOf(*Last, "file");
  for (StringRef Key : {"line", "column"})
    if (auto Number = Last->getInteger(Key))
      Place += ":" + std::to_string(*Number);
  const std::string Text = textOf(*Last, "text");
  F.What = Place + ": " + (Text.empty() ? textOf(*Last, "operation") : Text);
}

/// Reads what `check --entry` said of F; false if that is no answer.
bool readAnswer(const json::Value &V, Function &F) {
  const json::Object *O = V.getAsObject();
  if (!O || textOf(*O, "verdict").empty())
    return false;
  std::vector<std::string> Open, Needs;
  F.S = IsTrue;
  if (const json::Array *All = O->getArray("properties")) {
    for (const json::Value &Each : *All)
      if (const json::Object *Property = Each.getAsObject())
        readProperty(*Property, F, Open, Needs);
  } else {
    readProperty(*O, F, Open, Needs);
  }
  F.Needs = join(Needs, "; ");
  if (F.S == IsTrue && !Open.empty()) {
    F.S = IsUnknown;
    F.What = join(Open, ", ");
  }
  return true;
}

/// Where answers are kept; empty if nowhere.
std::string folderOfAnswers() {
  SmallString<256> Folder;
  if (const char *Cache = getenv("XDG_CACHE_HOME"); Cache && *Cache)
    Folder = Cache;
  else if (!sys::path::home_directory(Folder))
    return "";
  else
    sys::path::append(Folder, ".cache");
  sys::path::append(Folder, "transver", "functions");
  return sys::fs::create_directories(Folder) ? "" : Folder.str().str();
}

class FunctionChecker {
public:
  /// First: one of the units.
  FunctionChecker(const Arguments &Args, const Arguments &First) : Args(Args) {
    // Other words, or another TransVer, may have another answer.
    std::string Of;
    for (const auto &[Name, Value] : Args.Options)
      if (!is_contained(OfAll, Name)) {
        Options.push_back(Name);
        if (!Value.empty())
          Options.push_back(Value);
      }
    if (!Args.has("--timelimit"))
      Options.insert(Options.end(), {"--timelimit", "20s"});
    for (const std::string &Word : Args.Words)
      Options.push_back("--" + Word);
    std::string Plugin;
    (void)findPlugin(Plugin);
    for (const std::string &Program : {Plugin, DriverPath})
      if (sys::fs::file_status Status; !sys::fs::status(Program, Status))
        Of += std::to_string(Status.getSize()) + " " +
              std::to_string(
                  Status.getLastModificationTime().time_since_epoch().count()) +
              " ";
    std::vector<std::string> Words = Options;
    (void)addProjectWords(First, Words);
    Same = utohexstr(xxHash64(Of + join(Words, " ")));
    Kept = folderOfAnswers();
    SmallString<128> Folder; // files are named from there
    (void)sys::fs::current_path(Folder);
    Here = utohexstr(xxHash64(Folder));
    for (const auto &Each : OwnFiles)
      if (Args.has(Each.first))
        Wanted.push_back(Each);
  }
  /// Where the page over all functions goes; false after an error.
  bool namePage() {
    const StringRef Stem =
        Args.Files.size() == 1 ? sys::path::stem(Args.Files[0]) : "functions";
    return !Args.has("--report") ||
           readReportOption(Args.get("--report"), Stem, Page);
  }

  int run(std::vector<Function> &All);

private:
  void check(Function &F, StringRef Folder);
  std::vector<Written> written(ArrayRef<Function> All, StringRef Name) const;
  json::Array pagesOf(const Function &F, std::set<std::string> &Taken) const;
  bool writeFiles(ArrayRef<Function> All) const;
  void tellProgress(size_t Done, size_t Of) const;

  const Arguments &Args;
  std::vector<std::string> Options;
  std::string Same; ///< tells these options and this TransVer from others
  std::string Kept;
  std::vector<std::pair<StringRef, StringRef>> Wanted; ///< of OwnFiles
  std::string Here;                                    ///< tells this folder
  std::string Page;                                    ///< over all functions
};

void FunctionChecker::check(Function &F, StringRef Folder) {
  // A function that moved has its answer still, but for the lines in it.
  const std::string Stem = Kept + "/" + F.Key + "-" + Same,
                    At = Stem + "-" + std::to_string(F.Line);
  std::vector<std::string> Known = {Stem + ".json", At + ".json"};
  if (!Wanted.empty()) {
    F.Files = Kept.empty() ? (Folder + "/files").str() : At + "-" + Here;
    Known = {F.Files + "/answer.json"};
  }
  for (const std::string &Each : Known)
    if (!Kept.empty() && readAnswer(parsed(Each), F))
      return;
  const std::string Answer = (Folder + "/" + F.Name + ".json").str();
  std::vector<std::string> Command = {DriverPath, "check",  "--entry",
                                      F.Name,     "--json", Answer};
  Command.insert(Command.end(), Options.begin(), Options.end());
  if (!Wanted.empty())
    (void)sys::fs::create_directories(F.Files);
  for (const auto &[Option, Name] : Wanted)
    Command.insert(Command.end(), {Option.str(), F.Files + "/" + Name.str()});
  Command.push_back(F.Unit->Files[0]);
  if (!F.Unit->ClangFlags.empty())
    Command.push_back("--");
  Command.insert(Command.end(), F.Unit->ClangFlags.begin(),
                 F.Unit->ClangFlags.end());
  const std::string Log = (Folder + "/" + F.Name + ".log").str();
  // It keeps its own time.
  const Ended E =
      runProcess(Command, "", Log, Limits{after(3600), 0, nullptr, 0});
  if (!readAnswer(parsed(Answer), F)) {
    auto Buffer = MemoryBuffer::getFile(Log);
    const StringRef Error = "error: ";
    F.What =
        Buffer
            ? (*Buffer)->getBuffer().split(Error).second.split('\n').first.str()
            : "";
    if (F.What.empty())
      F.What = describe(E);
    return;
  }
  const bool HasLines = F.S == IsFalse || !F.Needs.empty();
  auto Text = MemoryBuffer::getFile(Answer);
  if (Kept.empty() || !Text)
    return;
  (void)writeWholeFile((HasLines ? At : Stem) + ".json", (*Text)->getBuffer());
  if (!Wanted.empty()) // the others are whole now
    (void)writeWholeFile(F.Files + "/answer.json", (*Text)->getBuffer());
}

/// What the checks of all functions have written as Name.
std::vector<Written> FunctionChecker::written(ArrayRef<Function> All,
                                              StringRef Name) const {
  std::vector<Written> Result;
  for (const Function &F : All)
    if (auto Buffer = MemoryBuffer::getFile(F.Files + "/" + Name))
      Result.emplace_back(F.Name, (*Buffer)->getBuffer().str());
  return Result;
}

/// Copies the pages of what is wrong with F beside the one over all functions.
/// Taken: the names that are there.
json::Array FunctionChecker::pagesOf(const Function &F,
                                     std::set<std::string> &Taken) const {
  json::Array Pages;
  std::vector<std::string> Files;
  std::error_code Error;
  for (sys::fs::directory_iterator I(F.Files, Error), End;
       F.S == IsFalse && !Error && I != End; I.increment(Error))
    if (sys::path::extension(I->path()) == ".html")
      Files.push_back(I->path());
  llvm::sort(Files);
  const std::string Folder = (sys::path::stem(Page) + "-functions").str();
  for (const std::string &File : Files) {
    // `page.html`, or `page.PROPERTY.html`.
    StringRef Property = sys::path::stem(File);
    Property = Property.split('.').second;
    std::string Name = F.Name + (Property.empty() ? "" : "." + Property.str());
    while (!Taken.insert(Name).second)
      Name += "-" + std::to_string(F.Line);
    SmallString<128> To(sys::path::parent_path(Page));
    sys::path::append(To, Folder);
    (void)sys::fs::create_directories(To);
    sys::path::append(To, Name + ".html");
    if (!sys::fs::copy_file(File, To))
      Pages.push_back(
          json::Object{{"name", Property.empty() ? "steps" : Property.str()},
                       {"href", Folder + "/" + Name + ".html"}});
  }
  return Pages;
}

/// Writes what was asked for about all functions, the worst first.
bool FunctionChecker::writeFiles(ArrayRef<Function> All) const {
  if (Args.has("--sarif") &&
      !writeFile(Args.get("--sarif"), joinSARIF(written(All, "found.sarif"))))
    return false;
  if (Args.has("--junit") &&
      !writeFile(Args.get("--junit"), joinJUnit(written(All, "tests.xml"))))
    return false;
  json::Array Known;
  std::set<std::string> Taken;
  for (const Function &F : All) {
    json::Object O{{"function", F.Name},
                   {"file", json::fixUTF8(F.File)},
                   {"line", int64_t(F.Line)},
                   {"verdict", F.S == IsTrue    ? "true"
                               : F.S == IsFalse ? "false"
                                                : "unknown"}};
    if (!F.What.empty())
      O["what"] = json::fixUTF8(F.What);
    if (!F.Needs.empty())
      O["needs"] = json::fixUTF8(F.Needs);
    if (!Page.empty())
      O["pages"] = pagesOf(F, Taken);
    Known.push_back(std::move(O));
  }
  if (Args.has("--json") &&
      !writeFile(Args.get("--json"),
                 formatv("{0:2}\n", json::Value(json::Array(Known))).str()))
    return false;
  return Page.empty() ||
         writeFile(Page, writeIndexPage(std::move(Known), Args.Files));
}

void FunctionChecker::tellProgress(size_t Done, size_t Of) const {
  if (errs().is_displayed())
    errs() << '\r' << Done << " of " << Of << " functions"
           << (Done == Of ? "\r                              \r" : "");
}

int FunctionChecker::run(std::vector<Function> &All) {
  TemporaryFolder Folder;
  if (std::error_code Error = Folder.create())
    return wrong("cannot make a folder for what is temporary: " +
                 Error.message());
  unsigned AtOnce = std::max(1u, std::thread::hardware_concurrency() / 2);
  if (Args.has("-j") && (Args.get("-j").getAsInteger(10, AtOnce) || !AtOnce))
    return wrong("-j is a number of functions, not '" + Args.get("-j") + "'");
  const TidyUp Tidy;
  std::mutex Lock;
  size_t Next = 0, Done = 0;
  std::vector<std::thread> Threads;
  for (unsigned I = 0; I < std::min<size_t>(AtOnce, All.size()); ++I)
    Threads.emplace_back([&] {
      for (;;) {
        size_t Mine;
        {
          std::lock_guard<std::mutex> Held(Lock);
          if (Next == All.size() || stopSignal())
            return;
          Mine = Next++;
        }
        const std::string Own = Folder.file(std::to_string(Mine));
        (void)sys::fs::create_directory(Own);
        check(All[Mine], Own);
        std::lock_guard<std::mutex> Held(Lock);
        tellProgress(++Done, All.size());
      }
    });
  for (std::thread &Thread : Threads)
    Thread.join();
  if (int Signal = stopSignal())
    return 128 + Signal;

  std::vector<Function> Sorted; // the worst first
  for (Status S : {IsFalse, IsUnknown, IsTrue})
    for (Function &F : All)
      if (F.S == S)
        Sorted.push_back(std::move(F));
  All = std::move(Sorted);
  unsigned Count[3] = {0, 0, 0};
  for (const Function &F : All) {
    ++Count[F.S];
    outs() << F.File << ':' << F.Line << ": " << F.Name << ": "
           << (F.S == IsTrue    ? "proved"
               : F.S == IsFalse ? "FOUND: "
                                : "open: ")
           << F.What;
    if (!F.Needs.empty())
      outs() << "; it needs " << F.Needs;
    outs() << '\n';
  }
  outs() << All.size() << (All.size() == 1 ? " function: " : " functions: ")
         << Count[IsTrue] << " proved, " << Count[IsFalse]
         << " with violations, " << Count[IsUnknown] << " open\n";
  if (!writeFiles(All))
    return IsError;
  if (!Page.empty() && Page != "-")
    outs() << "report: " << Page << '\n';
  return Count[IsFalse] ? IsFalse : Count[IsUnknown] ? IsUnknown : IsTrue;
}

/// Leaves out of All what has not changed since a commit. What stands in no function
/// is around all of them.
void keepChanged(std::vector<Function> &All, const Changes &Changed) {
  std::map<std::string, std::string> RealOf;
  const auto Real = [&](const std::string &File) -> const std::string & {
    auto [Known, IsNew] = RealOf.try_emplace(File);
    if (IsNew)
      Known->second = realPath(File);
    return Known->second;
  };
  std::map<std::string, std::vector<Lines>> Bodies;
  for (const Function &F : All)
    for (const auto &[File, At] : F.Reaches)
      Bodies[Real(File)].push_back(At);
  std::set<std::string> Around; ///< files that changed outside of functions
  bool IsInHeader = false;
  for (const auto &[File, Parts] : Changed)
    for (const Lines &Part : Parts)
      if (none_of(Bodies[File], [&](const Lines &Body) {
            return Body.First <= Part.First && Part.Last <= Body.Last + 1;
          })) {
        Around.insert(File);
        IsInHeader |= sys::path::extension(File) == ".h";
      }
  erase_if(All, [&](const Function &F) {
    return !IsInHeader && !Around.count(Real(F.Unit->Files[0])) &&
           none_of(F.Reaches, [&](const auto &Each) {
             auto Parts = Changed.find(Real(Each.first));
             return Parts != Changed.end() &&
                    any_of(Parts->second, [&](const Lines &Part) {
                      return Part.meets(Each.second);
                    });
           });
  });
}

} // namespace

bool isLibrary(const Arguments &Args) {
  // Most files that have a main say so; only of others the compiler is asked.
  for (StringRef File : Args.Files) {
    auto Buffer = MemoryBuffer::getFile(File);
    StringRef Kind = sys::path::extension(File);
    if (!Buffer || (Kind != ".c" && Kind != ".i"))
      return false;
    StringRef Text = (*Buffer)->getBuffer();
    for (size_t At = 0; (At = Text.find("main", At)) != StringRef::npos; ++At)
      if ((At == 0 || !(isAlnum(Text[At - 1]) || Text[At - 1] == '_')) &&
          Text.substr(At + strlen("main")).ltrim().take_front(1) == "(")
        return false;
  }
  std::vector<Function> All;
  for (const std::string &File : Args.Files) {
    Arguments Unit = Args;
    Unit.Files = {File};
    if (!listFunctions(Unit, All))
      return false;
  }
  return none_of(All, [](const Function &F) { return F.Name == "main"; });
}

int checkFunctions(const Arguments &Args) {
  std::deque<Arguments> Units;
  std::vector<Function> All;
  std::set<std::tuple<std::string, unsigned, std::string>> Seen;
  std::vector<std::string> Files = Args.Files;
  if (!filesOfBuild(Args, Files))
    return IsError;
  if (Files.empty())
    return wrong("no input file, see 'transver check --help'");
  for (StringRef Name : {"--witness", "--write-test"})
    if (Args.has(Name))
      return wrong("'" + Name +
                   "' is for one program; name a function by --entry, or see "
                   "--json for all");
  for (const std::string &File : Files) {
    Units.push_back(Args);
    Units.back().Files = {File};
    if (!useCompileCommands(Units.back()) || !namePrograms(Units.back()))
      return IsError;
    std::vector<Function> Own;
    // What does not compile is told by the compiler, and others go on.
    if (!listFunctions(Units.back(), Own) && Files.size() == 1)
      return IsError;
    for (Function &F : Own)
      if (Seen.insert({F.File, F.Line, F.Name}).second)
        All.push_back(std::move(F));
  }
  if (Args.has(ChangedOption.Name)) {
    Changes Changed;
    if (!changedSince(Args.get(ChangedOption.Name), Files[0], Changed))
      return IsError;
    keepChanged(All, Changed);
  }
  FunctionChecker Each(Args, Units.front());
  return Each.namePage() ? Each.run(All) : IsError;
}

} // namespace transver
