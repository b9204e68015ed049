//===- FuzzBuild.cpp - Building a project for fuzzing ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/fuzzing/FuzzBuild.h"
#include "driver/execution/HangDetector.h"
#include "driver/execution/LibFuzzer.h"
#include "driver/execution/Sandbox.h"
#include "driver/execution/Sanitizers.h"
#include "driver/project/SourceScan.h"
#include "driver/support/Clang.h"
#include "driver/support/CompileCommands.h"
#include "driver/support/Files.h"
#include "driver/support/Limits.h"
#include "driver/support/Target.h"
#include "driver/support/Terminal.h"
#include "harness/api/Names.h"
#include "shared/Wildcards.h"
#include "llvm/Config/llvm-config.h"
#include "llvm/Object/ObjectFile.h"
#include "llvm/Support/FormatVariadic.h"
#include "llvm/Support/Path.h"
#include "llvm/Support/Program.h"
#include <dlfcn.h>

using namespace llvm;

namespace transver {

namespace {

/// A call that has lost its declaration would truncate its result.
constexpr char RequireDeclarations[] = "-Werror=implicit-function-declaration";

Error buildError(const Twine &Text) {
  return createStringError(inconvertibleErrorCode(), Text);
}

/// The external symbols of some object files.
struct SymbolTable {
  StringSet<> Defined, Undefined;

  SymbolTable &add(const std::string &Path) {
    const auto File =
        expectedToOptional(object::ObjectFile::createObjectFile(Path));
    if (!File)
      return *this;
    for (const object::SymbolRef &Symbol : File->getBinary()->symbols()) {
      const auto Flags = expectedToOptional(Symbol.getFlags());
      const auto Name = expectedToOptional(Symbol.getName());
      if (!Flags || !Name || !(*Flags & object::SymbolRef::SF_Global))
        continue;
      if (!(*Flags & object::SymbolRef::SF_Undefined))
        Defined.insert(*Name);
      else if (!(*Flags & object::SymbolRef::SF_Weak))
        Undefined.insert(*Name);
    }
    return *this;
  }
  bool needs(StringRef Name) const {
    return Undefined.count(Name) && !Defined.count(Name);
  }
};

StringSet<> undefinedSymbolsIn(StringRef LinkerLog) {
  StringSet<> Names;
  for (const StringRef Line :
       drop_begin(split(LinkerLog, "undefined reference to ")))
    Names.insert(Line.split('\n').first.trim("`'"));
  return Names;
}

/// Removes the part of \p H that has the error \p Message in \p Line of \p Source.
void removeBrokenPart(api::Harness &H, StringRef Source, StringRef Line,
                      StringRef Message) {
  const StringRef Before = Source.take_front(Line.end() - Source.data());
  const StringRef Step =
      Before.rsplit("static void step_").second.split('(').first;
  // The steps that use a broken declaration must go, too.
  std::string Lost =
      Message.split("redefinition of '").second.split('\'').first.str();
  for (auto &[Name, Definition] : H.Callbacks)
    if (Step.empty() && Line.contains(Name + "(")) {
      Lost = Name;
      Definition.clear();
    }
  // Another of the clients' tables can stand in for a broken one.
  for (api::Step &S : H.Steps)
    for (api::Draw &D : S.Draws)
      if (const auto Other = find_if(
              D.Choices, [&](StringRef Each) { return Each != Lost + "()"; });
          Other != D.Choices.end())
        std::replace(D.Choices.begin(), D.Choices.end(), Lost + "()",
                     std::string(*Other));
  H.removeSteps([&](const api::Step &S) {
    std::string Code = S.Comment + S.Call + join(S.Setup, ";");
    for (const api::Draw &D : S.Draws)
      Code += " " + join(D.Choices, " ");
    bool IsBroken = S.Name == Step;
    api::replaceIdentifiers(Code, [&](StringRef Name) {
      IsBroken |= Step.empty() && Name == Lost;
      return "";
    });
    return IsBroken ? "its call does not compile: " + Message.str() : "";
  });
  erase_if(H.Declarations, [&](StringRef Text) {
    return Step.empty() && is_contained(split(Text, '\n'), Line);
  });
  erase_if(H.Headers, [&](const std::string &Path) {
    return Line == "#include \"" + Path + "\"";
  });
}

} // namespace

FuzzBuild::FuzzBuild(Library &L, const TemporaryDirectory &Dir,
                     std::vector<std::string> Automata, CheckSet Checks,
                     unsigned Jobs, Clock::time_point Deadline)
    : L(L), Dir(Dir), Automata(std::move(Automata)), Checks(std::move(Checks)),
      Jobs(Jobs), Deadline(Deadline) {}

Error FuzzBuild::errorOf(const CompilerResult &Result) const {
  if (Result.Succeeded)
    return Error::success();
  return buildError(isOver(Deadline) ? "the run ended before it was built"
                                     : Result.Diagnostics);
}

CompilerResult
FuzzBuild::runCompiler(std::vector<std::string> Flags,
                       const std::string &Output, Caching Cache,
                       ArrayRef<std::string> PluginOptions) const {
  Flags = lenientFlags(Flags);
  Flags.insert(Flags.end(), {"-o", Output});
  if (const auto It = find(Flags, RequireDeclarations); It != Flags.end())
    Flags.insert(It, "-Wno-everything");
  else
    Flags.push_back("-w");
  const std::string Clang = clangPath(L.Units[0].Source.Clang);
  std::vector<std::string> Command(1);
  append_range(Command, Flags);
  if (!(PluginOptions.empty()
            ? findClang(Clang, Command[0])
            : clangCommand(Clang, PluginOptions, Flags, Command)))
    return {};
  if (Cache == Caching::Yes)
    return compileCached(std::move(Command), Output, Deadline);
  const bool Succeeded =
      runProcess(Command, "", Output + ".log", {Deadline}, {"LC_ALL=C"})
          .exitedWith(0);
  return {Succeeded, readRegularFile(Output + ".log"), {}};
}

std::vector<std::string> strictArrayFlags(const Library &L) {
  if (L.HasExactArrays && LLVM_VERSION_MAJOR >= 15)
    return {"-fstrict-flex-arrays=1"};
  return {};
}

std::vector<std::string> FuzzBuild::instrumentationFlags() const {
  // A fuzz target that the user names is built as libFuzzer's users build it.
  // Assertions stay, since they state what callers must not do.
  std::vector<std::string> Flags = sanitizerFlags(
      Sanitize::Library,
      {L.namesFuzzTarget() ? "-O1" : "-O0", "-gline-tables-only", "-gdwarf-4",
       "-fno-omit-frame-pointer", "-fno-optimize-sibling-calls", "-fno-lto",
       "-fno-finite-loops", "-fno-stack-protector", "-fno-common", "-UNDEBUG",
       NoFortifyFlag, "-include", runtimeDirectory() + "/common/sections.h"});
  append_range(Flags, L.AssertionFlags);
  append_range(Flags, strictArrayFlags(L));
  if (definesOverflow(L.Units[0].Source.ClangFlags))
    Flags.push_back("-fwrapv");
  if (!Checks.Everywhere.empty())
    Flags.push_back(checkFlag(Checks.Everywhere));
  return Flags;
}

std::vector<std::string> FuzzBuild::linkFlags() const {
  std::vector<std::string> Flags = {
      "-no-pie", "-Wl,--allow-multiple-definition,--no-demangle,--as-needed",
      "-lm"};
  // The default linker takes several times as long for the sanitizers' runtime.
  if (sys::findProgramByName("ld.gold"))
    Flags.push_back("-fuse-ld=gold");
  if (HasUndefinedSymbols)
    Flags.push_back("-Wl,--unresolved-symbols=ignore-all");
  append_range(Flags, L.LinkFlags);
  if (any_of(L.Units, [](const ProjectUnit &U) { return isCXXFile(U.file()); }))
    Flags.push_back("-lstdc++");
  return Flags;
}

std::string FuzzBuild::objectOf(size_t Unit) const {
  return Dir.file("unit" + utostr(Unit) + ".o");
}

bool FuzzBuild::isChanged(size_t Unit) const {
  return Checks.Reviewed &&
         !Checks.Reviewed->linesOf(L.Units[Unit].file()).empty();
}

std::error_code FuzzBuild::writeIgnoreList() const {
  // The syntax for several checks in one heading depends on Clang's version.
  std::string Text;
  for (const StringRef Check : split(Checks.InChange, ",")) {
    Text += "[" + Check.str() + "]\n";
    for (const std::string &Name : Checks.Unchanged)
      Text += "fun:" + Name + "\n";
  }
  return writeWholeFile(ignoreList(), Text);
}

CompilerResult FuzzBuild::compileUnit(const Compilation &Source, bool IsChanged,
                                      const std::string &Output) const {
  std::vector<std::string> Flags = Source.ClangFlags, Options;
  if (isAssemblyFile(Source.Files[0]))
    return runCompiler(withInput(Source, {"-c"}), Output, Caching::Yes);
  if (!Automata.empty() && !isCXXFile(Source.Files[0])) {
    Options = Automata;
    Options.insert(Options.end(), {"emit=object", "program=parts",
                                   "skip=remark", "verify=auto"});
    (void)addProjectOptions(Source, Options);
  }
  append_range(Flags, instrumentationFlags());
  if (IsChanged && !Checks.InChange.empty())
    Flags.insert(Flags.end(),
                 {checkFlag(Checks.InChange),
                  ignoreListFlag(ignoreList(), /*FromCoverage=*/false)});
  append_range(Flags, sanitizerFlags(Sanitize::AllBlocks, {"-c"}));
  if (hasHangDetector())
    append_range(Flags, hangCompilerFlags());
  Flags.push_back(realPath(Source.Files[0]));
  // The cache would not see an edit of an automaton.
  return runCompiler(std::move(Flags), Output,
                     Options.empty() ? Caching::Yes : Caching::No, Options);
}

CompilerResult FuzzBuild::compileUnbuiltTarget(size_t Unit) {
  Compilation &Source = L.Units[Unit].Source;
  const auto CompileWith = [&](ArrayRef<std::string> Flags) {
    Compilation Copy = Source;
    append_range(Copy.ClangFlags, Flags);
    return compileUnit(Copy, isChanged(Unit), objectOf(Unit));
  };
  CompilerResult Result = CompileWith({RequireDeclarations});
  if (!matchesAny(Result.Diagnostics,
                  "*undeclared* *implicit-function* *unknown*type*"))
    return Result;
  std::string Headers;
  for (const std::string &Path : L.Harness.Headers)
    Headers += readTrustedFile(Path);
  for (const StringRef Flag : selectFlags(L.clientFlags(), "-D*")) {
    const std::string Macro = Flag.drop_front(2).split('=').first.str();
    if (!StringRef(Headers).contains(Macro))
      continue;
    Result = CompileWith({RequireDeclarations, "-U" + Macro});
    if (Result.Succeeded) {
      Source.ClangFlags.push_back("-U" + Macro);
      return Result;
    }
  }
  return CompileWith({});
}

bool FuzzBuild::compileUnits() {
  Compiled.assign(L.Units.size(), {});
  std::atomic<bool> HasFailed = false;
  // A large unit that starts last would leave the other cores idle.
  std::vector<std::pair<uint64_t, size_t>> BySize;
  for (size_t I = 0; I < L.Units.size(); ++I)
    (void)sys::fs::file_size(L.Units[I].file(),
                             BySize.emplace_back(0, I).first);
  llvm::sort(BySize, std::greater<>());
  inParallel(L.Units.size(), Jobs, [&](size_t Rank) {
    const size_t I = BySize[Rank].second;
    if (HasFailed && !L.AssertionFlags.empty())
      return;
    const ProjectUnit &U = L.Units[I];
    const Activity Shown(formatv("{0} ({1} of {2})",
                                 sys::path::filename(U.file()), Rank + 1,
                                 L.Units.size()),
                         "clang");
    Compiled[I] = U.Role == UnitRole::FuzzTarget && L.IsWholeBuild &&
                          U.Source.Database.empty()
                      ? compileUnbuiltTarget(I)
                      : compileUnit(U.Source, isChanged(I), objectOf(I));
    if (!Compiled[I].Succeeded && U.Role < UnitRole::FuzzTarget &&
        (isCXXFile(U.file()) || indexUnit(U.Source, Deadline).Succeeded))
      HasFailed = true;
  });
  return !HasFailed;
}

void FuzzBuild::removeEntryPoint(std::string Name, const std::string &Reason) {
  if (!L.isExample(Name))
    Omissions.push_back(L.Harness.findStep(Name)->Function + " (" + Reason +
                        ")");
  L.EntryUnits.erase(Name);
  erase_if(L.Harness.Steps, [Name = std::move(Name)](const api::Step &S) {
    return S.Name == Name;
  });
}

/// Gives each fuzz target and example the helpers that define what it needs, or else
/// the parts of programs.
void FuzzBuild::addHelpers() {
  if (L.EntryUnits.empty())
    return;
  SymbolTable Library;
  for (const size_t I : L.unitsFor())
    Library.add(objectOf(I));
  StringMap<size_t> Providers;
  for (const UnitRole Role : {UnitRole::FuzzHelper, UnitRole::Program})
    for (size_t I = 0; I < L.Units.size(); ++I)
      if (SymbolTable Own; L.Units[I].Role == Role &&
                           !Own.add(objectOf(I)).Defined.count("main"))
        for (const StringRef Name : Own.Defined.keys())
          // A program may replace a function of the C library for itself.
          if (!Library.Defined.count(Name) &&
              (Role != UnitRole::Program ||
               !dlsym(RTLD_DEFAULT, Name.str().c_str())))
            Providers.insert({Name, I});
  for (std::vector<size_t> &Own : make_second_range(L.EntryUnits))
    for (SymbolTable Linked; L.Units[Own[0]].Role != UnitRole::Program;) {
      for (const size_t I : Own)
        Linked.add(objectOf(I));
      const auto Next = find_if(Providers, [&](const auto &Each) {
        return Linked.needs(Each.first());
      });
      if (Next == Providers.end())
        break;
      Own.push_back(Next->second);
    }
}

/// Copies the objects of each entry point, with its name before the symbols that
/// others define too. The library may refer to the rest.
void FuzzBuild::separateEntryPoints() {
  if (L.EntryUnits.empty())
    return;
  std::map<std::string, SymbolTable> Tables;
  std::vector<std::pair<std::string, size_t>> Copies;
  for (const size_t I : L.unitsFor())
    Tables[""].add(objectOf(I));
  for (const auto &[Entry, Own] : L.EntryUnits)
    for (const size_t I : Own) {
      Tables[Entry].add(objectOf(I));
      Copies.emplace_back(Entry, I);
    }
  StringMap<unsigned> Definitions;
  for (const SymbolTable &Table : make_second_range(Tables))
    for (const StringRef Name : Table.Defined.keys())
      ++Definitions[Name];
  for (const auto &[Entry, Table] : Tables) {
    if (any_of(Table.Defined.keys(),
               [&](StringRef Name) { return Tables[""].needs(Name); }))
      L.Host = Entry;
    std::string Renamed;
    for (const StringRef Name : Table.Defined.keys())
      // Instances of C++'s templates, and the runtimes' symbols, must stay shared.
      if (matchesAny(Name, "main LLVMFuzzer*") ||
          (Definitions[Name] > 1 && !Tables[""].needs(Name) &&
           !matchesAny(Name, "__* DW.* _ZSt* _ZNS* _ZNKS*")))
        Renamed += formatv("{0} {1}_{0}\n", Name, Entry);
    (void)writeWholeFile(Dir.file(Entry + ".symbols"), Renamed);
  }
  ErrorOr<std::string> Tool = sys::findProgramByName(
      "llvm-objcopy", {sys::path::parent_path(builtForClang())});
  if (!Tool)
    Tool = sys::findProgramByName("objcopy");
  inParallel(Tool ? Copies.size() : 0, Jobs, [&](size_t I) {
    const auto &[Entry, Unit] = Copies[I];
    // The guards of C++'s static variables must be reset with them.
    runProcess({*Tool, "--redefine-syms=" + Dir.file(Entry + ".symbols"),
                "--rename-section=.bss=transver_bss", objectOf(Unit),
                objectOf(Unit) + Entry + ".o"},
               "", "/dev/null", {Deadline});
  });
  for (const auto &[Entry, Unit] : Copies)
    if (L.EntryUnits.count(Entry) &&
        !(Compiled[Unit].Succeeded &&
          sys::fs::exists(objectOf(Unit) + Entry + ".o")))
      removeEntryPoint(Entry, Compiled[Unit].Succeeded
                                  ? "objcopy fails"
                                  : firstErrorIn(Compiled[Unit].Diagnostics));
}

bool FuzzBuild::hasSource(StringRef File) const {
  // The directory differs in the base commit.
  const auto IsSame = [Name = sys::path::filename(File)](StringRef Path) {
    return sys::path::filename(Path) == Name &&
           !Path.contains("/usr/include/") && !Path.contains("/include/c++/");
  };
  for (size_t I = 0; I < L.Units.size(); ++I)
    if (IsSame(L.Units[I].file()) || any_of(Compiled[I].Inputs, IsSame))
      return true;
  // A #line directive names the input of a generator.
  return sys::path::extension(File) != ".c" && sys::fs::exists(File) &&
         sys::path::is_relative(relativeTo(L.Root, realPath(File)));
}

std::string FuzzBuild::findAmbiguousSymbol(ArrayRef<SourceLine> Frames) const {
  SymbolTable Used;
  for (size_t I = 0; I < L.Units.size(); ++I)
    if (any_of(Frames, [&](const SourceLine &At) {
          return sys::path::filename(At.File) ==
                 sys::path::filename(L.Units[I].file());
        }))
      Used.add(objectOf(I));
  StringMap<const ProjectUnit *> Owners;
  for (const size_t I : L.unitsFor()) {
    const ProjectUnit &U = L.Units[I];
    SymbolTable Own;
    for (const StringRef Name : Own.add(objectOf(I)).Defined.keys())
      if (const ProjectUnit *First = Owners.insert({Name, &U}).first->second;
          First->Target != U.Target && First->file() != U.file() &&
          U.isChecked() && Name[0] != '_' &&
          (Used.Defined.count(Name) || Used.Undefined.count(Name)))
        return Name.str();
  }
  return "";
}

Error FuzzBuild::compileHarness() {
  const std::string Object = Dir.file("harness.o"), File = Object + ".c";
  std::vector<std::string> Flags = L.clientFlags();
  append_range(Flags, instrumentationFlags());
  append_range(Flags, sanitizerFlags(Sanitize::AllBlocks, {"-c"}));
  Flags.insert(Flags.end(), {"-DTV_EXTERNAL_RUNTIME", "-ferror-limit=0",
                             RequireDeclarations, File});
  CompilerResult Result;
  for (std::string Source; !L.Harness.Steps.empty();) {
    const std::string Previous =
        std::exchange(Source, api::printHarness(L.Harness));
    if (Source == Previous)
      return errorOf(Result);
    if (const std::error_code Failure = writeWholeFile(File, Source))
      return errorCodeToError(Failure);
    if ((Result = runCompiler(Flags, Object, Caching::Yes)).Succeeded)
      return Error::success();
    SmallVector<StringRef, 0> Lines;
    StringRef(Source).split(Lines, '\n');
    // An error in a header follows the line that includes it.
    size_t Number = 0;
    for (const StringRef Line : split(Result.Diagnostics, "\n")) {
      if (!Line.contains("note: "))
        (void)Line.split(File + ":").second.consumeInteger(10, Number);
      if (Line.contains("error: ") && Number && Number <= Lines.size())
        removeBrokenPart(L.Harness, Source, Lines[Number - 1],
                         firstErrorIn(Line));
    }
  }
  return buildError(Omissions.empty() ? api::explainEmptyHarness(L.Harness)
                                      : Omissions[0]);
}

CompilerResult FuzzBuild::linkFuzzer() {
  std::vector<std::string> Flags = {
#define CHECKED(NAME) "-Wl,--wrap=" #NAME,
#define ON_ACCESS(NAME) CHECKED(__asan_report_##NAME##_noabort)
#define ON_ARITHMETIC(NAME) CHECKED(__ubsan_handle_##NAME)
#define ON_FATAL(NAME, KIND) CHECKED(NAME)
#define ON_EXIT(NAME) CHECKED(NAME)
#define SKIPPED(NAME) CHECKED(NAME)
#include "runtime/fuzz/core/faults.def"
#include "runtime/fuzz/library/wrapped.def"
      "-Wl,--whole-archive", besideDriver("libtransver_supervisor.a"),
      "-Wl,--no-whole-archive"};
  append_range(Flags, comparisonLogFlags());
  if (hasHangDetector())
    append_range(Flags, hangLinkerFlags());
  append_range(Flags, objectsOf(L.unitsFor(), {}));
  for (const auto &[Entry, Own] : L.EntryUnits)
    for (const size_t I : Own)
      Flags.push_back(objectOf(I) + Entry + ".o");
  Flags.push_back(Dir.file("harness.o"));
  append_range(Flags, linkFlags());
  CompilerResult Result = runCompiler(
      sanitizerFlags({Sanitize::LibFuzzer, Sanitize::Addresses}, Flags),
      fuzzer(), Caching::No);
  // A makefile also names the project's own libraries, and those of other systems.
  const size_t Count = L.LinkFlags.size();
  erase_if(L.LinkFlags, [&](const std::string &Flag) {
    const StringRef Log = Result.Diagnostics;
    return Log.contains("cannot find " + Flag + "\n") ||
           Log.contains("cannot find " + Flag + ":") ||
           Log.contains("directory: '" + Flag + "'");
  });
  return L.LinkFlags.size() < Count ? linkFuzzer() : Result;
}

void FuzzBuild::removeUnlinkableSteps(const StringSet<> &Undefined) {
  const auto FindMissing = [&](const StringSet<> &Needed) -> std::string {
    for (const StringRef Name : Undefined.keys())
      if (Needed.count(Name))
        return "it needs '" + Name.str() + "', which is not defined";
    return "";
  };
  for (const auto &[Entry, Own] : make_early_inc_range(L.EntryUnits)) {
    SymbolTable Symbols = {
        {}, {Entry + "_main", Entry + "_LLVMFuzzerTestOneInput"}};
    for (const size_t I : Own)
      Symbols.add(objectOf(I));
    if (const std::string Reason = FindMissing(Symbols.Undefined);
        !Reason.empty())
      removeEntryPoint(Entry, Reason);
  }
  const api::CallGraph Graph(L.Interface);
  L.Harness.removeSteps([&](const api::Step &S) {
    return FindMissing(Graph.reachableFrom(S.Name));
  });
}

Error FuzzBuild::buildFuzzer() {
  if (!selectFlags(L.Units[0].Source.ClangFlags, "-m32 -target --target*")
           .empty())
    return buildError("it is compiled for another target");
  // The state of an automaton connects calls that are otherwise independent.
  for (api::Step &S : L.Harness.Steps)
    S.IsStateful |= !Automata.empty();
  if (const std::error_code Failure = writeIgnoreList())
    return errorCodeToError(Failure);
  if (!compileUnits() && !std::exchange(L.AssertionFlags, {}).empty())
    compileUnits();
  if (isOver(Deadline))
    return errorOf({});
  // A mistake in an automaton is no reason to omit a unit.
  for (const CompilerResult &Unit : Compiled)
    if (StringRef(Unit.Diagnostics).contains("error: transver: automaton '")) {
      errs() << Unit.Diagnostics;
      return buildError("an automaton does not fit the program");
    }
  addHelpers();
  separateEntryPoints();
  if (Error E = compileHarness())
    return E;
  const CompilerResult Linked = linkFuzzer();
  const StringSet<> Undefined = undefinedSymbolsIn(Linked.Diagnostics);
  if (!Undefined.empty() && !L.AssertionFlags.empty()) {
    // A debug build may have more files than this one.
    SymbolTable Symbols;
    for (const size_t I : L.unitsFor())
      Symbols.add(objectOf(I));
    if (any_of(Undefined.keys(),
               [&](StringRef Name) { return Symbols.needs(Name); })) {
      L.AssertionFlags.clear();
      return buildFuzzer();
    }
  }
  for (const size_t I : L.unitsFor())
    if (!Compiled[I].Succeeded)
      Omissions.push_back(relativeTo(L.Root, L.Units[I].file()) + " (" +
                          firstErrorIn(Compiled[I].Diagnostics) + ")");
  if (Undefined.empty())
    return errorOf(Linked);
  removeUnlinkableSteps(Undefined);
  HasUndefinedSymbols = true;
  if (Error E = compileHarness())
    return E;
  return errorOf(linkFuzzer());
}

std::vector<std::string> FuzzBuild::objectsOf(ArrayRef<size_t> Units,
                                              const Variant &Code) const {
  std::vector<std::string> Objects;
  std::vector<std::tuple<Compilation, bool, std::string>> Missing;
  const auto AddOld = [&](const Compilation &Source, bool IsChanged,
                          const std::string &Object) {
    if (const std::optional<Compilation> Old = Code.BaseOf->inBase(Source);
        Old && !sys::fs::exists(Objects.emplace_back(Object)))
      Missing.emplace_back(*Old, IsChanged, Object);
  };
  for (const size_t I : Units) {
    const Compilation &Source = L.Units[I].Source;
    const std::vector<std::string> &Inputs = Compiled[I].Inputs;
    if (Code.BaseOf && (Inputs.empty() || Code.BaseOf->touches(Inputs) ||
                        Code.BaseOf->changesFlagsOf(Source)))
      AddOld(Source, isChanged(I), objectOf(I) + "-base.o");
    else if (!Code.PlainFile.empty() &&
             any_of(Inputs, [&](const std::string &File) {
               return sys::fs::equivalent(File, Code.PlainFile);
             }))
      runCompiler(withInput(Source, {"-c", "-g"}),
                  Objects.emplace_back(objectOf(I) + "-plain.o"), Caching::Yes);
    else if (Compiled[I].Succeeded)
      Objects.push_back(objectOf(I));
  }
  for (size_t I = 0; Code.BaseOf && I < Code.BaseOf->Deleted.size(); ++I)
    // The main() of a deleted test would replace that of the reproducer.
    if (const auto Old =
            Code.BaseOf->inBase(L.sourceLike(Code.BaseOf->Deleted[I]));
        Old && !mayDefine(readTrustedFile(Old->Files[0]), "main"))
      AddOld(L.sourceLike(Code.BaseOf->Deleted[I]), /*IsChanged=*/true,
             Dir.file("deleted" + utostr(I) + ".o"));
  inParallel(Missing.size(), Jobs, [&](size_t I) {
    const auto &[Source, IsChanged, Object] = Missing[I];
    compileUnit(Source, IsChanged, Object);
  });
  erase_if(Objects,
           [](const std::string &Path) { return !sys::fs::exists(Path); });
  return Objects;
}

Error FuzzBuild::buildReproducer(const FaultCandidate &Candidate,
                                 bool ReportsHangs, const Variant &Code) {
  std::vector<std::string> Objects =
      objectsOf(L.unitsFor(Candidate.Entry), Code);
  (void)sys::fs::create_directory(sys::path::parent_path(reproducer()));
  Compilation Client = {{reproducer() + ".c"}, L.clientFlags(), "", ""};
  if (const std::error_code Failure = writeWholeFile(
          Client.Files[0],
          Code.BaseOf
              ? Code.BaseOf->movePaths(Candidate.Source, Code.BaseOf->baseDir())
              : Candidate.Source))
    return errorCodeToError(Failure);
  std::vector<std::string> Flags =
      (Code.BaseOf ? Code.BaseOf->inBase(Client).value_or(Client) : Client)
          .ClangFlags;
  append_range(Flags, instrumentationFlags());
  Flags.push_back("-O0");
  if (hasHangDetector())
    append_range(Flags, hangLinkerFlags());
  if (ReportsHangs)
    Flags.insert(Flags.end(),
                 {"-Wl,--whole-archive", besideDriver("libtransver_rt.a"),
                  "-Wl,--no-whole-archive"});
  // The order is that of Library::buildArguments().
  Objects.insert(Candidate.Entry.empty() ? Objects.end() : Objects.begin(),
                 Client.Files[0]);
  append_range(Flags, Objects);
  for (const std::string &Object :
       objectsOf(L.hostUnitsFor(Candidate.Entry), Code))
    if (!is_contained(Objects, Object))
      Flags.push_back(Object);
  // The automaton takes the addresses of inline functions.
  Flags.push_back("-Wl,--unresolved-symbols=ignore-all");
  // The host may repeat a unit, whose metadata then refers to discarded code.
  if (!L.hostUnitsFor(Candidate.Entry).empty())
    Flags.push_back("-Wl,--noinhibit-exec");
  append_range(Flags, Candidate.LinkFlags);
  append_range(Flags, linkFlags());
  return errorOf(runCompiler(std::move(Flags), reproducer(), Caching::No));
}

std::pair<ProcessStatus, std::string>
FuzzBuild::run(ArrayRef<std::string> Command, ArrayRef<std::string> Environment,
               const Limits &Within, StringRef LogName) const {
  const std::string Log = Dir.file(LogName);
  const Shown Files =
      Command[0] == fuzzer()
          ? Shown{Dir.path(),
                  "",
                  {writable("corpus"), writable("candidates"),
                   writable("state")}}
          : Shown{sys::path::parent_path(reproducer()).str(), "", {}};
  const ProcessStatus Ended =
      isSandboxOff()
          ? runProcess(Command, writable(""), Log, Within, Environment)
          : runProcess(inSandbox(Command, Environment, Files), "", Log, Within);
  return {Ended, readRegularFile(Log)};
}

} // namespace transver
