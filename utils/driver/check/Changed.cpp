//===- Changed.cpp - What changed since a commit --------------------------===//

#include "driver/check/Changed.h"
#include "driver/adapters/Engine.h"
#include "driver/check/Functions.h"
#include "driver/program/SourceCache.h"
#include "driver/support/Limits.h"
#include "driver/support/Paths.h"
#include "driver/support/StringUtils.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/SmallVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace llvm;

namespace transver {

bool runGit(StringRef Dir, const TemporaryDirectory &Temporary,
            std::vector<std::string> PluginArgs, std::string &Output,
            ArrayRef<std::string> Environment) {
  const std::string Git = findProgram({"git"}), Log = Temporary.file("git");
  if (Git.empty()) {
    Output = "git was not found in PATH";
    return false;
  }
  PluginArgs.insert(PluginArgs.begin(),
                    {Git, "--no-pager", "-c", "core.quotePath=false", "-c",
                     "diff.relative=false"});
  const ProcessStatus E = runProcess(
      PluginArgs, Dir, Log, Limits{after(60), 0, nullptr, 0}, Environment);
  Output = readTrustedFile(Log);
  return E.exitedWith(0);
}

bool changedSince(StringRef Commit, StringRef File, Changes &Into) {
  const std::string Dir = sys::path::parent_path(realPath(File)).str();
  TemporaryDirectory Temporary;
  std::string Root, Diff;
  if (Temporary.create() ||
      !runGit(Dir, Temporary, {"rev-parse", "--show-toplevel"}, Root) ||
      !runGit(Dir, Temporary,
              {"diff", "--unified=0", "--no-color", "--no-ext-diff",
               "--no-prefix", Commit.str(), "--"},
              Diff)) {
    const std::string &Output = Diff.empty() ? Root : Diff;
    return reportFailure("--changed-since: " +
                         StringRef(Output).trim().split('\n').first);
  }
  std::vector<Lines> *Of = nullptr;
  for (StringRef Row : splitNonEmpty(Diff, '\n')) {
    if (Row.consume_front("+++ ")) {
      SmallString<256> Path(StringRef(Root).trim());
      sys::path::append(Path, Row.rtrim());
      Of = &Into[realPath(Path)];
    } else if (Of && Row.consume_front("@@ ")) {
      // Parse a hunk header such as `@@ -12,2 +13,0 @@`. A pure deletion marks
      // the two surrounding lines as changed.
      StringRef New = Row.split('+').second;
      unsigned First = 0, Count = 1;
      (void)New.consumeInteger(10, First);
      if (New.consume_front(","))
        (void)New.consumeInteger(10, Count);
      Of->push_back({First, Count ? First + Count - 1 : First + 1});
    }
  }
  return true;
}

void keepWithCallers(std::vector<CheckedFunction> &All,
                     function_ref<bool(const CheckedFunction &)> HaveChanged) {
  SourceCache Sources;
  // For each function name, the functions in other units that mention it.
  std::map<std::string, std::vector<const CheckedFunction *>> Callers;
  std::set<std::pair<const ListedUnit *, std::string>> Defined;
  std::set<const CheckedFunction *> Kept;
  std::vector<const CheckedFunction *> Work;
  for (const CheckedFunction &F : All) {
    Callers[F.Name];
    Defined.insert({F.Unit, F.Name});
    if (HaveChanged(F) && Kept.insert(&F).second)
      Work.push_back(&F);
  }
  std::map<std::pair<std::string, unsigned>, std::set<std::string>> NamesAt;
  const auto IsOfName = [](char C) { return isAlnum(C) || C == '_'; };
  for (const CheckedFunction &F : All)
    for (const auto &[File, Part] : F.Reaches) {
      auto [Names, IsNew] = NamesAt.try_emplace({File, Part.First});
      const StringRef Text =
          IsNew ? Sources.lines(File, Part.First, Part.Last) : "";
      for (StringRef Rest = Text; !(Rest = Rest.drop_until(IsOfName)).empty();
           Rest = Rest.drop_while(IsOfName))
        if (std::string Name = Rest.take_while(IsOfName).str();
            Callers.count(Name))
          Names->second.insert(std::move(Name));
      for (const std::string &Name : Names->second)
        if (!Defined.count({F.Unit, Name}))
          Callers[Name].push_back(&F);
    }
  for (size_t I = 0; I < Work.size(); ++I)
    for (const CheckedFunction *Caller : Callers[Work[I]->Name])
      if (Kept.insert(Caller).second)
        Work.push_back(Caller);
  std::vector<CheckedFunction> Left;
  copy_if(All, std::back_inserter(Left),
          [&](const CheckedFunction &F) { return Kept.count(&F); });
  All = std::move(Left);
}

void keepChanged(std::vector<CheckedFunction> &All, const Changes &Changed) {
  std::map<std::string, std::string> RealOf;
  const auto Real = [&](const std::string &File) -> const std::string & {
    auto [Known, IsNew] = RealOf.try_emplace(File);
    if (IsNew)
      Known->second = realPath(File);
    return Known->second;
  };
  std::map<std::string, std::vector<Lines>> Bodies;
  for (const CheckedFunction &F : All)
    for (const auto &[File, At] : F.Reaches)
      Bodies[Real(File)].push_back(At);
  // The files that have changes outside any function.
  std::set<std::string> Around;
  bool IsInHeader = false;
  for (const auto &[File, Parts] : Changed)
    for (const Lines &Part : Parts)
      if (none_of(Bodies[File], [&](const Lines &Body) {
            return Body.First <= Part.First && Part.Last <= Body.Last + 1;
          })) {
        Around.insert(File);
        IsInHeader |= sys::path::extension(File) == ".h";
      }
  keepWithCallers(All, [&](const CheckedFunction &F) {
    return IsInHeader || Around.count(Real(F.Unit->Source.Files[0])) ||
           any_of(F.Reaches, [&](const auto &Each) {
             auto Parts = Changed.find(Real(Each.first));
             return Parts != Changed.end() &&
                    any_of(Parts->second, [&](const Lines &Part) {
                      return Part.meets(Each.second);
                    });
           });
  });
}

} // namespace transver
