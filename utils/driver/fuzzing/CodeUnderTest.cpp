//===- CodeUnderTest.cpp - The code under test, and how to run it ---------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/CodeUnderTest.h"
#include "driver/execution/Samples.h"
#include "driver/execution/Sandbox.h"
#include "driver/project/SourceScan.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Limits.h"
#include "driver/support/StringUtils.h"
#include "driver/support/Target.h"
#include "driver/support/Terminal.h"
#include "harness/api/Names.h"
#include "harness/api/Overrides.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace llvm;

namespace transver {

std::vector<size_t> Library::unitsFor(const std::string &Entry) const {
  std::vector<size_t> Indices;
  if (!Entry.empty())
    Indices = EntryUnits.at(Entry);
  for (size_t I = 0; I < Units.size(); ++I)
    if (Units[I].Role == UnitRole::Library ||
        Units[I].Role == UnitRole::Vendored)
      Indices.push_back(I);
  return Indices;
}

std::vector<size_t> Library::hostUnitsFor(const std::string &Entry) const {
  return Host != Entry && EntryUnits.count(Host) ? EntryUnits.at(Host)
                                                 : std::vector<size_t>();
}

std::vector<std::string>
Library::buildArguments(const std::string &Client,
                        const std::string &Entry) const {
  std::vector<std::string> Words = AssertionFlags, Files;
  for (const size_t I : unitsFor(Entry)) {
    addPreprocessorFlags(selectFlags(Units[I].Source.ClangFlags, "-DNDEBUG*",
                                     /*Matching=*/false),
                         Words);
    // The client of a header-only library includes its implementation.
    if (sys::path::extension(Units[I].file()) != ".h")
      Files.push_back(realPath(Units[I].file()));
  }
  // The first definition wins. A fuzz target may have a main(), and a header may
  // have tentative definitions.
  if (!Client.empty())
    Files.insert(Entry.empty() ? Files.end() : Files.begin(), Client);
  for (const size_t I : hostUnitsFor(Entry))
    Files.push_back(realPath(Units[I].file()));
  append_range(Words, Files);
  append_range(Words, LinkFlags);
  Words.push_back("-lm");
  if (any_of(Files, isCXXFile))
    Words.push_back("-lstdc++");
  return Words;
}

namespace {

/// Returns the few \p Units that best match \p Topic.
std::vector<const ProjectUnit *>
findRelatedUnits(ArrayRef<const ProjectUnit *> Units, StringRef Topic) {
  constexpr size_t MaxUnits = 8;
  std::vector<SampleInput> Texts;
  for (const ProjectUnit *U : Topic.empty() ? Units.take_front(0) : Units)
    Texts.push_back(
        {readTrustedFile(U->file()), sys::path::stem(U->file()).str()});
  std::vector<const ProjectUnit *> Best;
  for (const size_t I : findRelated(Texts, Topic, MaxUnits))
    Best.push_back(Units[I]);
  return Best;
}

/// A build may make a unit from a copy of a header that another unit includes. The
/// harness must not get its types twice.
void removeCopiedTypes(std::vector<std::string> &Declarations) {
  const auto IsInclude = [](StringRef Line) { return Line[0] == '#'; };
  std::string Headers;
  for (StringRef Line : Declarations)
    if (Line.consume_front("#include \""))
      Headers += withoutBlanks(readTrustedFile(Line.drop_back()));
  const size_t Count = Declarations.size();
  erase_if(Declarations, [&](StringRef Line) {
    return !IsInclude(Line) && StringRef(Headers).contains(withoutBlanks(Line));
  });
  if (Declarations.size() == Count)
    return;
  std::vector<std::string> Includes;
  copy_if(Declarations, std::back_inserter(Includes), IsInclude);
  erase_if(Declarations, IsInclude);
  Declarations.insert(Declarations.begin(), Includes.begin(), Includes.end());
}

/// Returns true if \p Library would check most allocations with one more check, which
/// may be the one that a change has deleted.
bool mayHaveLostMajority(const api::Interface &Library) {
  int64_t Checked = 0, Unchecked = 0;
  for (const api::Function &F : Library.Functions) {
    Checked += F.CheckedAllocations;
    Unchecked += F.UncheckedAllocations;
  }
  return Checked && Checked + 1 > Unchecked - 1;
}

/// The harness passes null only where the library tests for it, and so would never show
/// that a change has deleted that test. The base commit decides whether null was legal.
void keepNullable(api::Interface &Library, const EditedCode &Edited) {
  const api::CallGraph Graph(Library);
  const auto ReachesEdit = [&](const api::Function &F) {
    const StringSet<> Reached = Graph.reachableFrom(F.Name);
    return any_of(Edited.Names,
                  [&](StringRef Name) { return Reached.count(Name); });
  };
  for (api::Function &F : Library.Functions)
    for (api::Variable &P : F.Parameters)
      if (P.Ty.Kind == api::TypeKind::Pointer &&
          Edited.LostNullTests.count(P.Name) && ReachesEdit(F))
        P.Summary |= api::NullTested;
}

class LibraryLoader {
public:
  LibraryLoader(const CheckRequest &Request, const Project &P,
                Clock::time_point Deadline)
      : Request(Request), P(P), Deadline(Deadline) {}

  std::optional<Library> run(bool IsForSandbox, const EditedCode &Edited) {
    static_cast<Project &>(L) = P;
    describeLibrary();
    if (isOver(Deadline))
      return Library();
    const bool CallsFunctions =
        !L.namesFuzzTarget() && (P.HasPublicInterface || !IsForSandbox);
    L.Topic = join(Edited.Names, " ");
    keepNullable(L.Interface, Edited);
    if (CallsFunctions)
      readClients();
    Expected<api::Harness> Plan = api::planHarness(
        L.Interface, L.Usage,
        !CallsFunctions                   ? api::CalledFunctions::None
        : IsForSandbox && !isSandboxOff() ? api::CalledFunctions::All
                                          : api::CalledFunctions::Harmless);
    if (!Plan) {
      fail(toString(Plan.takeError()));
      return std::nullopt;
    }
    L.Harness = std::move(*Plan);
    if (!Edited.Names.empty())
      L.Harness.FailsAllocations |= mayHaveLostMajority(L.Interface);
    L.Harness.FailsAllocations =
        Request.MallocMayFail.value_or(L.Harness.FailsAllocations);
    for (const StringRef Flag :
         selectFlags(P.clientFlags(), "-D*BUILDING* -D*_EXPORTS"))
      L.Harness.PrivateMacros.push_back(
          Flag.drop_front(2).split('=').first.str());
    if (IsForSandbox) {
      addEntryPoints();
      enableAssertions();
    }
    return std::move(L);
  }

private:
  /// Returns nothing if \p U does not compile. Thread-safe.
  std::optional<api::Interface> describe(const ProjectUnit &U) {
    const Activity Shown(sys::path::filename(U.file()).str(), "clang");
    const UnitIndex Result = indexUnit(U.Source, Deadline);
    const auto JSON = expectedToOptional(json::parse(Result.Interface));
    api::Interface Unit;
    if (json::Path::Root Ignored; !JSON || !fromJSON(*JSON, Unit, Ignored))
      return std::nullopt;
    const std::lock_guard<std::mutex> Held(Lock);
    if (U.isChecked())
      Inputs.insert(Result.Inputs.begin(), Result.Inputs.end());
    return Unit;
  }

  /// Returns the name of a program that takes its main() from a library, if any.
  std::string programWithoutMain() const {
    std::map<std::string, bool> HasMain;
    for (const ProjectUnit &U : P.Units)
      if (U.Role == UnitRole::Program)
        HasMain[U.Target] |= mayDefine(readTrustedFile(U.file()), "main");
    const auto Found =
        find_if(HasMain, [](const auto &Each) { return !Each.second; });
    return Found == HasMain.end() ? "" : Found->first;
  }

  void describeLibrary() {
    std::vector<api::Interface> Descriptions(L.Units.size());
    inParallel(L.Units.size(), Request.jobs(), [&](size_t I) {
      ProjectUnit &U = L.Units[I];
      if (U.Role != UnitRole::Library || !U.isChecked())
        return;
      std::optional<api::Interface> Unit = describe(U);
      const auto Defines = [&](StringRef Name) {
        return any_of(Unit->Functions,
                      [&](const api::Function &F) { return F.Name == Name; });
      };
      if (!Unit || Defines("main") || Defines("tv_enter")) {
        U.Target = Unit && Defines("main") ? programWithoutMain() : "";
        U.Role = U.Target.empty() ? UnitRole::Ignored : UnitRole::Program;
        return;
      }
      if (Defines(FuzzEntryPoint))
        U = {U.Source, UnitRole::FuzzTarget, sys::path::stem(U.file()).str()};
      Descriptions[I] = std::move(*Unit);
    });
    erase_if(L.Units,
             [](const ProjectUnit &U) { return U.Role >= UnitRole::Test; });
    L.Interface = api::link(std::move(Descriptions));
    removeCopiedTypes(L.Interface.Declarations);
    L.Interface.InstalledHeaders = P.InstalledHeaders;
    // The array of such a struct is declared with a token length.
    L.HasExactArrays = none_of(L.Interface.Records, [](const api::Record &R) {
      return !R.IsSystem && !R.Members.empty() &&
             R.Members.back().Ty.Length > 1 && R.Members.back().Ty.Length <= 32;
    });
  }

  /// Reads the text of all code that may show how the library is used. The build need
  /// not include it, and it may be C++. Returns the programs that do not count, because
  /// they compile the library's sources themselves.
  StringSet<> scanClients(const StringSet<> &Public) {
    constexpr size_t MaxBytes = 1 << 20;
    std::map<std::string, StringRef> ProgramOf;
    for (const std::string &File : filesBelow(P.Root))
      if (const std::string Name = relativeTo(P.Root, File);
          (matchesAny(Name, "*.c") || isCXXFile(Name)) && isTestName(Name))
        ProgramOf[realPath(File)];
    for (const ProjectUnit &U : P.Units)
      if (U.Role == UnitRole::Program)
        ProgramOf[realPath(U.file())] = U.Target;
      else if (U.Role == UnitRole::Test || U.Role == UnitRole::Example ||
               U.Role == UnitRole::FuzzTarget)
        ProgramOf[realPath(U.file())];
    for (const size_t I : L.unitsFor())
      ProgramOf.erase(realPath(L.Units[I].file()));
    std::vector<std::pair<StringRef, api::Interface>> Clients;
    StringSet<> Insiders;
    for (const auto &[File, Program] : ProgramOf) {
      const std::string Text = readRegularFile(File, MaxBytes);
      Clients.emplace_back(Program, scanCalls(Text));
      if (!isCXXFile(File))
        for (api::ClientTable &Table : scanTables(Text))
          L.Usage.addTable(std::move(Table));
      if (!Program.empty() &&
          any_of(Clients.back().second.Functions,
                 [&](const api::Function &F) { return Public.count(F.Name); }))
        Insiders.insert(Program);
    }
    for (const auto &[Program, Client] : Clients)
      if (!Insiders.count(Program))
        L.Usage.addClient(Client, Public, /*IsCompiled=*/false);
    return Insiders;
  }

  /// Parses the tests, examples and programs that name the most public functions,
  /// or that seem to be about the change. All of them could take longer than the library itself.
  void readClients() {
    StringSet<> Public;
    const api::PublicInterface API(
        L.Interface, api::headerPatterns(L.Interface.Conventions));
    for (const api::Function *F : API.Functions)
      Public.insert(F->Name);
    if (Public.empty())
      return;
    const StringSet<> Insiders = scanClients(Public);
    std::vector<std::pair<const ProjectUnit *, std::set<StringRef>>> Clients;
    for (const ProjectUnit &U : P.Units) {
      if ((U.Role != UnitRole::Test && U.Role != UnitRole::Program &&
           U.Role != UnitRole::Example) ||
          isOtherLanguage(U.file()) || Insiders.count(U.Target))
        continue;
      auto &Named = Clients.emplace_back(&U, std::set<StringRef>()).second;
      // Unlike scanCalls(), this also sees the calls in macros.
      const std::string Text = readTrustedFile(U.file());
      for (const StringRef Part : split(Text, '('))
        if (const auto It = Public.find(Part.rtrim().substr(
                Part.rtrim().find_last_of(" \t\n!*=,);{") + 1));
            It != Public.end())
          Named.insert(It->getKey());
    }
    std::vector<const ProjectUnit *> Chosen;
    DenseMap<StringRef, unsigned> Seen;
    const auto Gain = [&](const auto &Client) {
      unsigned Sum = 0;
      for (const StringRef S : Client.second)
        Sum += 64 >> std::min(2 * Seen[S], 8u);
      return Sum;
    };
    while (!Clients.empty() && Chosen.size() < 16 + L.Units.size() / 8) {
      const auto Best = std::max_element(
          Clients.begin(), Clients.end(),
          [&](const auto &A, const auto &B) { return Gain(A) < Gain(B); });
      if (!Gain(*Best))
        break;
      Chosen.push_back(Best->first);
      for (const StringRef S : std::exchange(Best->second, {}))
        ++Seen[S];
    }
    std::vector<const ProjectUnit *> Others;
    for (const auto &[Unit, Named] : Clients)
      if (!Named.empty())
        Others.push_back(Unit);
    append_range(Chosen, findRelatedUnits(Others, L.Topic));
    std::vector<api::Interface> Descriptions(Chosen.size());
    inParallel(Chosen.size(), Request.jobs(), [&](size_t I) {
      Descriptions[I] = describe(*Chosen[I]).value_or(api::Interface());
    });
    for (const api::Interface &Client : Descriptions)
      L.Usage.addClient(Client, Public, /*IsCompiled=*/true);
  }

  void addEntryPoints() {
    std::map<std::pair<UnitRole, std::string>, std::vector<size_t>> ByTarget;
    for (size_t I = 0; I < L.Units.size(); ++I)
      ByTarget[{L.Units[I].Role, L.Units[I].Target}].push_back(I);
    for (const auto &[Target, Indices] : ByTarget)
      if (const UnitRole Role = Target.first; Role == UnitRole::Program ||
                                              Role == UnitRole::Example ||
                                              Role == UnitRole::FuzzTarget)
        L.EntryUnits[L.Harness.addEntryPoint(Role == UnitRole::FuzzTarget
                                                 ? api::EntryKind::FuzzTarget
                                                 : api::EntryKind::Program,
                                             Target.second)] = Indices;
  }

  void enableAssertions() {
    std::set<std::string> Macros;
    for (const std::string &File : Inputs)
      if (sys::path::is_relative(relativeTo(P.Root, realPath(File))))
        for (std::string &Macro : assertionSwitches(readTrustedFile(File)))
          Macros.insert(std::move(Macro));
    // The user's or the build's own choice prevails.
    const std::vector<std::string> Flags = P.clientFlags();
    for (const std::string &Macro : Macros)
      if (selectFlags(Flags,
                      "-U" + Macro + " -D" + Macro + " -D" + Macro + "=*")
              .empty())
        L.AssertionFlags.push_back("-D" + Macro);
  }

  const CheckRequest &Request;
  const Project &P;
  const Clock::time_point Deadline;
  std::mutex Lock;
  std::set<std::string> Inputs; ///< The sources and headers of the library.
  Library L;
};

} // namespace

std::optional<Library> loadLibrary(const CheckRequest &Request,
                                   const Project &P, bool IsForSandbox,
                                   Clock::time_point Deadline,
                                   const EditedCode &Edited) {
  return LibraryLoader(Request, P, Deadline).run(IsForSandbox, Edited);
}

} // namespace transver
