//===- LibraryTable.cpp - The description of the C library ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/LibraryTable.h"
#include "shared/ModelLimits.h"
#include "shared/Wildcards.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"

using llvm::StringRef;

namespace transver {

LibraryTable::LibraryTable(StringRef Builtin)
    : Keywords(std::begin(TraitKeywords), std::end(TraitKeywords)),
      ByEffect(std::size(EffectKeywords)), ByTrait(Keywords.size()),
      Patterns(Keywords.size()) {
  [[maybe_unused]] const bool HasError =
      parse(Builtin, /*IsBuiltin=*/true).has_value();
  assert(!HasError && "syntax error in automata/library.txt");
}

std::optional<External> LibraryTable::getEffect(StringRef Name) const {
  const auto Found = Effects.find(Name);
  if (Found == Effects.end())
    return std::nullopt;
  return Found->second;
}

llvm::ArrayRef<Trait> LibraryTable::getTraits(StringRef Name) const {
  const auto Found = Traits.find(Name);
  if (Found == Traits.end())
    return {};
  return Found->second;
}

bool LibraryTable::has(StringRef Name, Trait T) const {
  const std::string &Families = Patterns[unsigned(T)];
  return llvm::is_contained(getTraits(Name), T) ||
         (!Families.empty() && matchesAny(Name, Families));
}

void LibraryTable::setEffect(StringRef Name, External E) {
  const auto [Found, IsNew] = Effects.try_emplace(Name, E);
  if (!IsNew && Found->second == E)
    return;
  if (!IsNew)
    llvm::erase_if(ByEffect[unsigned(Found->second)],
                   [&](const std::string &Other) { return Other == Name; });
  Found->second = E;
  ByEffect[unsigned(E)].push_back(Name.str());
}

void LibraryTable::addTrait(StringRef Name, Trait T) {
  if (auto &Known = Traits[Name]; !llvm::is_contained(Known, T)) {
    Known.push_back(T);
    ByTrait[unsigned(T)].push_back(Name.str());
    if (std::string &Families = Patterns[unsigned(T)]; Name.contains('*'))
      Families += (Families.empty() ? "" : " ") + Name.str();
  }
}

std::optional<LibraryTable::Error> LibraryTable::parse(StringRef File,
                                                       bool IsBuiltin) {
  // The class of the current entry; at most one of the two is set.
  std::optional<External> Effect;
  std::optional<Trait> CurrentTrait;
  while (!File.empty()) {
    StringRef Line;
    std::tie(Line, File) = File.split('\n');
    Line = Line.split('#').first.rtrim();
    if (!Line.empty() && (!llvm::isSpace(Line[0]) || Line.contains(':'))) {
      const StringRef Class = Line.split(':').first.trim();
      if (!Line.contains(':'))
        return Error{Class, "expected 'CLASS: NAME...'"};
      Line = Line.split(':').second;
      Effect.reset();
      CurrentTrait.reset();
      if (const auto *Found = llvm::find(EffectKeywords, Class);
          Found != std::end(EffectKeywords)) {
        Effect = External(Found - EffectKeywords);
      } else {
        const size_t Index = llvm::find(Keywords, Class) - Keywords.begin();
        if (Index == Keywords.size()) {
          if (!IsBuiltin)
            return Error{Class, "unknown class '" + Class.str() + "'", true};
          Keywords.push_back(Class);
          ByTrait.emplace_back();
          Patterns.emplace_back();
        }
        CurrentTrait = Trait(Index);
      }
    }
    llvm::SmallVector<StringRef, 16> Names;
    llvm::SplitString(Line, Names, " \t,\r");
    for (StringRef Name : Names) {
      if (!llvm::all_of(Name, [&](char C) {
            return llvm::isAlnum(C) || C == '_' || C == '$' ||
                   (C == '*' && IsBuiltin && CurrentTrait);
          }))
        return Error{Name, "invalid function name '" + Name.str() + "'"};
      if (Effect)
        setEffect(Name, *Effect);
      else if (CurrentTrait)
        addTrait(Name, *CurrentTrait);
      else
        return Error{Name, "expected 'CLASS: NAME...'"};
      if (!IsBuiltin)
        UserSpecified.insert(Name);
    }
  }
  return std::nullopt;
}

LibraryTable &libraryTable() {
  static LibraryTable Table(EmbeddedLibrary);
  return Table;
}

StringRef withoutBuiltin(StringRef Name) {
  StringRef Plain = Name;
  if (!Plain.consume_front("__"))
    return Name;
  if (Plain.consume_front("builtin_") && !libraryTable().getEffect(Name))
    Name = Plain;
  Plain = Name;
  if (Plain.consume_front(ModelLimitPrefix))
    return ModelLimitPrefix.drop_back();
  if (Plain.consume_front(ByFormat))
    return Plain.rtrim("0123456789").rtrim('_');
  if (Plain.consume_front("__model_real_") ||
      Plain.consume_front("__isoc99_") || Plain.consume_front("__isoc23_") ||
      (Plain.consume_front("__") && Plain.consume_back("_chk")))
    return Plain;
  // Linking appends a number to the static helpers of the models.
  if (StringRef Stem = Name.rtrim("0123456789");
      Name.take_front(8) == "__model_" && Stem.consume_back("__"))
    return Stem;
  return Name;
}

bool has(StringRef Name, External E) {
  return libraryTable().getEffect(withoutBuiltin(Name)) == E;
}

bool has(StringRef Name, Trait T) {
  if (T == Trait::DiscardsExecutions &&
      (Name.contains("assume") || has(Name, Trait::Assumes)))
    return true;
  if (T == Trait::NoCapture && has(Name, Trait::IsDeterministic))
    return true;
  return libraryTable().has(withoutBuiltin(Name), T);
}

} // namespace transver
