//===- Link.cpp - Linking translation units as C source -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/link/Link.h"
#include "support/source/LineMarkers.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringMap.h"
#include <map>
#include <set>

using namespace llvm;

namespace transver {
namespace {

class Merger {
public:
  explicit Merger(const std::vector<UnitText> &Units) : Units(Units) {
    for (const UnitText &Unit : Units) {
      NameOf.emplace_back();
      for (const UnitText::Entity &E : Unit.Entities)
        NameOf.back().push_back(E.NewName.empty() ? E.Name : E.NewName);
      KeyOf.emplace_back(Unit.Declarations.size());
      for (const auto &Name : Unit.External)
        External.insert(Name.getKey());
      for (const auto &Name : Unit.Identifiers)
        Identifiers.insert(Name.getKey());
      for (const UnitText::Member &M : Unit.Members)
        MemberNames.try_emplace(M.Key, M.Spelling);
    }
  }

  bool run(std::string &Text, std::string &Error) {
    // This terminates because each iteration only splits equivalence classes.
    do
      findKeys();
    while (assignNames());
    findConflicts();
    for (unsigned U = 0; U < Units.size(); ++U)
      for (unsigned E = 0; E < Units[U].Entities.size(); ++E)
        if (Units[U].Entities[E].IsFixed &&
            NameOf[U][E] != Units[U].Entities[E].Name) {
          Error = "'" + Units[U].Entities[E].Name + "' in '" + Units[U].File +
                  "' conflicts with a declaration in another translation "
                  "unit and cannot be renamed";
          return false;
        }
    std::set<std::string> Lines;
    for (const UnitText &Unit : Units)
      Lines.insert(Unit.Undefinitions.begin(), Unit.Undefinitions.end());
    std::string All;
    for (const std::string &Line : Lines)
      All += Line + "\n";
    for (unsigned U = 0; U < Units.size(); ++U)
      All += write(U);
    Text = tidyLineMarkers(All);
    return true;
  }

private:
  /// Returns the new spelling of \p Use in unit \p U.
  std::string spelling(unsigned U, const UnitText::Use &Use) const {
    const std::string &Name = NameOf[U][Use.Entity];
    const std::string &Own = Units[U].Entities[Use.Entity].Name;
    if (Use.IsQuoted)
      return Name == Own ? Use.Spelling : c::literal(Own).str();
    return Name;
  }

  /// Replaces the member \p Number of \p Unit, with which \p Text ends, by its
  /// common spelling.
  void respellMember(const UnitText &Unit, unsigned Number,
                     std::string &Text) const {
    // A model uses the program's types instead of its own.
    if (Unit.IsPartial)
      return;
    const UnitText::Member &M = Unit.Members[Number];
    Text.resize(Text.size() - M.Spelling.size());
    Text += MemberNames.lookup(M.Key);
  }

  /// Collects the external names whose first declarations differ between units.
  void findConflicts() {
    StringMap<StringRef> First;
    for (unsigned U = 0; U < Units.size() && !Units[U].IsPartial; ++U) {
      StringSet<> Seen;
      for (const auto &[D, Key] : zip(Units[U].Declarations, KeyOf[U]))
        for (const std::string &Name : D.Declared)
          if (Seen.insert(Name).second &&
              First.try_emplace(Name, Key).first->second != Key)
            Conflicting.insert(Name);
    }
  }

  bool isDropped(const UnitText::Declaration &D) const {
    return D.IsDropped ||
           (D.IsUnusedPrototype && D.Introduced.empty() &&
            D.Declared.size() == 1 && Conflicting.count(D.Declared[0]));
  }

  /// Computes the key by which each declaration is compared with those of other
  /// units. The key is the declaration's source, in which every name that it
  /// does not declare itself is replaced by the currently assigned name.
  void findKeys() {
    for (unsigned U = 0; U < Units.size(); ++U) {
      const UnitText &Unit = Units[U];
      unsigned At = NoDeclaration;
      std::string Key;
      scanMarks(
          Unit.Text,
          [&](StringRef Text) {
            if (At != NoDeclaration)
              Key += Text;
          },
          [&](char Kind, unsigned Number) {
            if (Kind == 'b') {
              At = Number;
              Key = Unit.Declarations[At].Layout;
            } else if (Kind == 'e') {
              KeyOf[U][At] = normalize(Key);
              At = NoDeclaration;
            } else if (Kind == 'm' && At != NoDeclaration) {
              respellMember(Unit, Number, Key);
            } else if (Kind == 'n' && At != NoDeclaration) {
              const UnitText::Use &Use = Unit.Uses[Number];
              if (is_contained(Unit.Declarations[At].Entities, Use.Entity))
                return;
              Key.resize(Key.size() - Use.Spelling.size());
              Key += spelling(U, Use);
            }
          });
    }
  }

  /// Returns \p Text without line markers, indentation and line breaks.
  static std::string normalize(StringRef Text) {
    std::string Result;
    for (StringRef Line : split(Text, '\n')) {
      Line = Line.trim();
      if (!Line.empty() && Line.front() != '#')
        (Result += Line) += ' ';
    }
    return Result;
  }

  /// Assigns names to all entities based on the current keys. Returns true if a
  /// name changed.
  bool assignNames() {
    bool Changed = false;
    // Maps (is a tag, name) to the distinct definitions and their assigned
    // names, in the order of the units.
    std::map<std::pair<bool, std::string>,
             std::vector<std::pair<std::string, std::string>>>
        Definitions;
    for (unsigned U = 0; U < Units.size(); ++U)
      for (unsigned E = 0; E < Units[U].Entities.size(); ++E) {
        const UnitText::Entity &Entity = Units[U].Entities[E];
        // A tag that is used but not defined refers to the first definition.
        if (Entity.IsForeign || (Entity.IsTag && !Entity.IsDefined) ||
            !Entity.NewName.empty())
          continue;
        bool IsShared = Entity.IsDefined &&
                        Units[U].Declarations[Entity.Declaration].IsMergeable;
        std::string Key =
            IsShared ? KeyOf[U][Entity.Declaration] : std::to_string(U);
        auto &Known = Definitions[{Entity.IsTag, Entity.Name}];
        auto Same =
            find_if(Known, [&](const auto &Pair) { return Pair.first == Key; });
        if (Same == Known.end()) {
          bool Keeps = Known.empty() &&
                       (Entity.IsTag || !External.count(Entity.Name)) &&
                       (!Entity.IsType || !collidesWithParameter(Entity.Name));
          Known.emplace_back(Key,
                             Keeps ? Entity.Name : numbered(Entity.Name, U));
          Same = std::prev(Known.end());
        }
        Changed |= std::exchange(NameOf[U][E], Same->second) != Same->second;
      }
    return Changed;
  }

  /// Whether some unit has a parameter \p Name but no typedef of that name (see
  /// UnitText::Parameters).
  bool collidesWithParameter(const std::string &Name) const {
    return any_of(Units, [&](const UnitText &Unit) {
      return Unit.Parameters.count(Name) &&
             none_of(Unit.Entities, [&](const UnitText::Entity &E) {
               return E.IsType && E.Name == Name;
             });
    });
  }

  std::string numbered(const std::string &Name, unsigned U) const {
    std::string New = Name + "__" + std::to_string(U + 1);
    while (Identifiers.count(New))
      New += "_";
    return New;
  }

  std::string write(unsigned U) {
    const UnitText &Unit = Units[U];
    std::string Out, Left; // Left buffers the source that is being omitted.
    bool InDeclaration = false, LeavesDeclaration = false, LeavesPart = false;
    auto Leaves = [&] {
      return LeavesPart || LeavesDeclaration ||
             (Unit.IsPartial && !InDeclaration);
    };
    // Keeps the newlines and directives of omitted source, so that line numbers
    // stay correct.
    auto KeepLines = [&] {
      SmallVector<StringRef, 8> Lines;
      StringRef(Left).split(Lines, '\n');
      for (unsigned I = 0; I < Lines.size(); ++I) {
        if (I)
          Out += '\n';
        if (Lines[I].take_front(1) == "#" && (I || Out.empty()))
          Out += Lines[I];
      }
      Left.clear();
    };
    scanMarks(
        Unit.Text, [&](StringRef Text) { (Leaves() ? Left : Out) += Text; },
        [&](char Kind, unsigned Number) {
          switch (Kind) {
          case 'n': {
            const UnitText::Use &Use = Unit.Uses[Number];
            if (Leaves())
              return;
            Out.resize(Out.size() - Use.Spelling.size());
            Out += spelling(U, Use);
            return;
          }
          case 'm':
            if (!Leaves())
              respellMember(Unit, Number, Out);
            return;
          case 'b':
            KeepLines();
            InDeclaration = true;
            LeavesDeclaration =
                isDropped(Unit.Declarations[Number]) || isKnown(U, Number);
            return;
          case 'e':
            KeepLines();
            InDeclaration = LeavesDeclaration = false;
            return;
          case 'p':
            if (!Leaves() &&
                Unit.Overridden.count(Unit.Parts[Number].Function)) {
              Out += Unit.Parts[Number].Replacement;
              LeavesPart = true;
            }
            return;
          case 'q':
            if (LeavesPart)
              KeepLines();
            LeavesPart = false;
            return;
          }
        });
    KeepLines();
    return Out;
  }

  /// Whether an earlier unit has emitted a declaration equivalent to
  /// declaration \p D of unit \p U.
  bool isKnown(unsigned U, unsigned D) {
    if (!Units[U].Declarations[D].IsMergeable)
      return false;
    // Types with the same spelling but different assigned names are distinct.
    std::string Key = KeyOf[U][D];
    for (unsigned E : Units[U].Declarations[D].Entities)
      Key += "\n" + NameOf[U][E];
    auto [At, New] = Written.try_emplace(Key, U);
    return !New && At->second != U;
  }

  const std::vector<UnitText> &Units;
  /// The assigned name of each entity, indexed by unit and entity.
  std::vector<std::vector<std::string>> NameOf;
  /// The comparison key of each declaration (see findKeys()), indexed by unit
  /// and declaration.
  std::vector<std::vector<std::string>> KeyOf;
  StringSet<> External, Identifiers, Conflicting;
  StringMap<std::string> MemberNames; ///< By UnitText::Member::Key.
  StringMap<unsigned> Written; ///< Maps a key to the unit that emitted it.
};

} // namespace

bool mergeUnits(const std::vector<UnitText> &Units, std::string &Text,
                std::string &Error) {
  return Merger(Units).run(Text, Error);
}

} // namespace transver
