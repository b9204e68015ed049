//===- Models.cpp - Selection of library models ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/Models.h"
#include "support/Compat.h"
#include "llvm/ADT/SmallString.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/FileSystem.h"
#include "llvm/Support/MemoryBuffer.h"
#include "llvm/Support/Path.h"
#include <set>

using namespace llvm;

namespace transver {

ModelLibrary::ModelLibrary(std::string Directory, ArrayRef<StringRef> Excluded,
                           bool OnlyHelpers, Reader Read)
    : Directory(std::move(Directory)), OnlyHelpers(OnlyHelpers),
      Read(std::move(Read)) {
  for (StringRef Name : Excluded)
    Disabled.insert(Name);
}

bool ModelLibrary::open(std::string &Error) {
  // The build generates the index, with lines of the form `FILE: NAME...`.
  SmallString<256> Path(Directory);
  sys::path::append(Path, "index");
  auto Buffer = MemoryBuffer::getFile(Path, /*IsText=*/true);
  if (!Buffer) {
    Error =
        ("cannot read '" + Path + "': " + Buffer.getError().message()).str();
    return false;
  }
  for (StringRef Line : split((*Buffer)->getBuffer(), '\n')) {
    auto [File, Names] = Line.split(':');
    for (StringRef Name : split(Names, ' '))
      if (OnlyHelpers ? compat::startsWith(Name, "__model_") : !Name.empty())
        FileOf.try_emplace(Name, File.str());
  }
  return true;
}

void ModelLibrary::index(File &F) {
  const UnitText &Unit = *F.Unit;
  F.Introducing.resize(Unit.Entities.size());
  for (unsigned D = 0; D < Unit.Declarations.size(); ++D) {
    for (const std::string &Name : Unit.Declarations[D].Defined)
      F.Defining[Name].push_back(D);
    for (const std::string &Name : Unit.Declarations[D].Declared)
      F.Declaring[Name].push_back(D);
    for (unsigned E : Unit.Declarations[D].Introduced)
      F.Introducing[E].push_back(D);
  }
}

ModelLibrary::File *ModelLibrary::load(StringRef Path) {
  for (const std::unique_ptr<File> &F : Files)
    if (F->Path == Path)
      return F->Unit ? F.get() : nullptr;
  Files.push_back(std::make_unique<File>());
  File &New = *Files.back();
  New.Path = Path.str();
  New.Unit = Read(Path);
  if (!New.Unit)
    return nullptr;
  index(New);
  return &New;
}

ModelLibrary::File *ModelLibrary::loadModelOf(StringRef Name) {
  if (!mayHave(Name))
    return nullptr;
  const std::string &Path = FileOf[Name];
  return load(sys::path::is_relative(Path) ? Directory + "/" + Path : Path);
}

const UnitText::Declaration *ModelLibrary::find(StringRef Name) {
  const File *F = loadModelOf(Name);
  return F && F->Defining.count(Name)
             ? &F->Unit->Declarations[F->Defining.lookup(Name).front()]
             : nullptr;
}

bool ModelLibrary::addModels(StringRef Path) {
  // A relative path would be resolved against the model directory.
  SmallString<256> Whole(Path);
  (void)sys::fs::make_absolute(Whole);
  File *F = load(Whole);
  if (!F)
    return false;
  for (const auto &Defined : F->Defining) {
    FileOf[Defined.getKey()] = F->Path;
    Disabled.erase(Defined.getKey());
  }
  return true;
}

void ModelLibrary::keep(File &F, unsigned Declaration) {
  F.Kept.resize(F.Unit->Declarations.size());
  if (F.Kept[Declaration])
    return;
  F.Kept[Declaration] = true;
  Work.emplace_back(&F, Declaration);
}

/// Selects the definition of the function or variable \p Name, to which a
/// declaration in \p From refers.
void ModelLibrary::require(StringRef Name, File *From) {
  auto Keep = [&](File &F, const StringMap<std::vector<unsigned>> &By) {
    auto Found = By.find(Name);
    if (Found == By.end())
      return false;
    for (unsigned D : Found->second)
      keep(F, D);
    return true;
  };
  if (From != &Whole || IsPruned)
    Keep(*From, From->Declaring);
  if (Keep(Whole, Whole.Defining))
    return;
  if (File *F = loadModelOf(Name); F && Keep(*F, F->Defining))
    return Joined.push_back(Name.str());
  // The program may still have an inline definition.
  Keep(Whole, Whole.Declaring);
  Missing.push_back(Name.str());
}

std::vector<UnitText> ModelLibrary::join(const UnitText &Program,
                                         ArrayRef<StringRef> AlsoNeeded) {
  // Selection needs only the declarations, so do not copy the source.
  Whole = File();
  Whole.Unit = std::make_unique<UnitText>();
  Whole.Unit->Entities = Program.Entities;
  Whole.Unit->Declarations = Program.Declarations;
  index(Whole);
  IsPruned = Program.EntryFunction;
  for (const std::unique_ptr<File> &F : Files)
    F->Kept.clear();
  Joined.clear();
  Missing.clear();
  for (unsigned D = 0; D < Program.Declarations.size(); ++D)
    if (Program.Declarations[D].IsRoot)
      keep(Whole, D);
  for (StringRef Name : AlsoNeeded)
    require(Name, &Whole);
  while (!Work.empty()) {
    auto [F, D] = Work.back();
    Work.pop_back();
    const UnitText::Declaration &At = F->Unit->Declarations[D];
    for (const std::string &Name : At.Named)
      require(Name, F);
    for (unsigned E : At.Used)
      for (unsigned Introducing : F->Introducing[E])
        keep(*F, Introducing);
  }
  for (std::vector<std::string> *Names : {&Joined, &Missing}) {
    llvm::sort(*Names);
    Names->erase(std::unique(Names->begin(), Names->end()), Names->end());
  }
  std::vector<UnitText> Units = {Program};
  for (const std::string &Name : Joined)
    Units[0].Overridden.insert(Name);
  if (IsPruned)
    dropUnselected(Whole, Units[0]);
  for (const std::unique_ptr<File> &F : Files)
    if (!F->Kept.empty())
      Units.push_back(select(*F, Units[0]));
  return Units;
}

/// Marks the declarations of \p Unit, a copy of F's unit, that were not
/// selected.
void ModelLibrary::dropUnselected(const File &F, UnitText &Unit) {
  std::vector<bool> IsUsed(Unit.Entities.size());
  for (unsigned I = 0; I < Unit.Declarations.size(); ++I) {
    UnitText::Declaration &D = Unit.Declarations[I];
    D.IsDropped = I >= F.Kept.size() || !F.Kept[I];
    if (!D.IsDropped)
      for (unsigned E : D.Used)
        IsUsed[E] = true;
  }
  for (unsigned E = 0; E < Unit.Entities.size(); ++E)
    if (!IsUsed[E]) {
      Unit.Entities[E].IsForeign = true;
      Unit.Entities[E].IsDefined = false;
    }
}

/// Returns the unit of \p F without the declarations that were not selected or
/// that \p Program already has.
UnitText ModelLibrary::select(const File &F, const UnitText &Program) const {
  UnitText Unit = *F.Unit;
  Unit.IsPartial = true;
  Unit.Parameters.clear(); // The models' parameters all have explicit types.
  Unit.External.clear();
  for (const std::string &Name : Joined)
    Unit.Overridden.insert(Name);

  /// The types that the program defines.
  std::set<std::pair<bool, std::string>> Types;
  for (const UnitText::Entity &E : Program.Entities)
    if (E.IsDefined && !E.IsStatic)
      Types.emplace(E.IsTag, E.Name);
  StringSet<> Declared;
  for (const UnitText::Declaration &D : Program.Declarations)
    if (!D.IsDropped)
      for (const std::string &Name : D.Declared)
        Declared.insert(Name);

  std::vector<bool> IsUsed(Unit.Entities.size());
  for (unsigned I = 0; I < Unit.Declarations.size(); ++I) {
    UnitText::Declaration &D = Unit.Declarations[I];
    D.IsDropped = !F.Kept[I];
    if (D.IsDropped)
      continue;
    auto IsOfProgram = [&](unsigned E) {
      const UnitText::Entity &Entity = Unit.Entities[E];
      return !Entity.IsStatic && Types.count({Entity.IsTag, Entity.Name});
    };
    bool HasTypes = !D.Introduced.empty();
    if (D.Defined.empty() && (HasTypes || !D.Declared.empty()) &&
        all_of(D.Introduced, IsOfProgram) &&
        all_of(D.Declared,
               [&](const std::string &Name) { return Declared.count(Name); })) {
      D.IsDropped = true;
      for (unsigned E : D.Introduced)
        Unit.Entities[E].IsForeign = true;
      continue;
    }
    for (unsigned E : D.Used)
      IsUsed[E] = true;
    for (const std::string &Name : D.Named)
      Unit.External.insert(Name);
  }
  for (unsigned E = 0; E < Unit.Entities.size(); ++E)
    Unit.Entities[E].IsForeign |= !IsUsed[E];
  return Unit;
}

bool ModelLibrary::disableModelAt(StringRef File, unsigned Line) {
  for (const std::unique_ptr<ModelLibrary::File> &F : Files) {
    if (!F->Unit)
      continue;
    for (unsigned I = 0; I < F->Kept.size(); ++I) {
      const UnitText::Declaration &D = F->Unit->Declarations[I];
      if (!F->Kept[I] || D.File != File || Line < D.FirstLine ||
          Line > D.LastLine || D.Defined.empty())
        continue;
      bool IsNew = false;
      for (const std::string &Name : D.Defined)
        IsNew |= Disabled.insert(Name).second;
      if (IsNew)
        return true;
    }
  }
  return false;
}

} // namespace transver
