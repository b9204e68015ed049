//===- PropertyFinder.cpp - Properties by their formulas ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/PropertyFinder.h"
#include "automaton/Embedded.h"
#include "automaton/Parser.h"
#include "shared/TextFile.h"
#include "llvm/Support/Regex.h"
#include <set>

using namespace llvm;

namespace transver {

/// Returns true if \p Formula matches an automaton's PROPERTY string \p Text.
/// If \p Text contains FUNCTION_NAME, adds the matching `function=` to \p
/// Options.
static bool means(StringRef Text, StringRef Formula,
                  std::vector<std::string> &Options) {
  constexpr StringRef Placeholder = "FUNCTION_NAME";
  if (!Text.contains(Placeholder))
    return Text == Formula;
  const auto [Before, After] = Text.split(Placeholder);
  StringRef Name = Formula;
  if (!Name.consume_front(Before) || !Name.consume_back(After) ||
      Name.empty() ||
      !llvm::all_of(Name, [](char C) { return isAlnum(C) || C == '_'; }))
    return false;
  Options.push_back(("function=" + Name).str());
  return true;
}

/// Returns the automata of the property \p Name, if there is one.
static std::vector<Automaton> automataOf(StringRef Name,
                                         ArrayRef<std::string> Directories) {
  SourceText Text;
  Text.Buffers.push_back(loadProperty(Name, Directories));
  return Text.Buffers.back() ? parseAutomata(Text).Automata
                             : std::vector<Automaton>();
}

/// Returns the name of the property whose automaton has a PROPERTY declaration
/// that matches \p Formula, or an empty string if there is none.
std::string
PropertyFinder::propertyOfFormula(std::string Formula,
                                  std::vector<std::string> &Options) const {
  // Treat the Test-Comp goal of covering a call as the reachability property
  // for that call.
  SmallVector<StringRef, 2> Groups;
  if (Regex("^COVEREDGES\\(@CALL\\((.*)\\)\\)$").match(Formula, &Groups))
    Formula = ("G!call(" + Groups[1] + "())").str();
  for (const std::string &Name : propertyNames(Directories)) {
    const std::vector<Automaton> Automata = automataOf(Name, Directories);
    // Skip properties that combine several formulas.
    if (llvm::any_of(Automata, [&](const Automaton &A) {
          return !A.Property.empty() && A.Property != Automata.front().Property;
        }))
      continue;
    for (const Automaton &A : Automata)
      if (!A.Property.empty() &&
          means(withoutBlanks(A.Property), Formula, Options))
        return Name;
  }
  return "";
}

/// The formulas of a property's automata, sorted, without blanks.
std::vector<std::string> PropertyFinder::formulasNamed(StringRef Name) const {
  std::set<std::string> Formulas;
  for (const Automaton &A : automataOf(Name, Directories))
    Formulas.insert(withoutBlanks(A.Property));
  return {Formulas.begin(), Formulas.end()};
}

std::vector<std::string> PropertyFinder::partsOf(StringRef Name) const {
  std::vector<std::string> Parts, Unused;
  for (const std::string &Formula : formulasNamed(Name)) {
    std::string Part = propertyOfFormula(Formula, Unused);
    if (Part.empty())
      return {Name.str()};
    Parts.push_back(std::move(Part));
  }
  return Parts.size() > 1 ? Parts : std::vector<std::string>{Name.str()};
}

/// Returns the property whose automata declare exactly \p Formulas, which have
/// no blanks, or an empty string.
std::string
PropertyFinder::propertyOfFormulas(std::vector<std::string> Formulas) const {
  llvm::sort(Formulas);
  for (const std::string &Name : propertyNames(Directories))
    if (formulasNamed(Name) == Formulas)
      return Name;
  return "";
}

Error PropertyFinder::readFile(StringRef Path, std::vector<std::string> &Names,
                               std::vector<std::string> &Options) const {
  const auto Fail = [](const Twine &Text) {
    return createStringError(inconvertibleErrorCode(), Text);
  };
  auto Buffer = readTextFile(Path);
  if (!Buffer)
    return Fail("cannot read '" + Path + "': " + Buffer.getError().message());
  Regex Check("^(CHECK|COVER)\\(init\\([A-Za-z_0-9]+\\(\\)\\),"
              "(LTL|FQL)\\((.*)\\)\\)$");
  size_t Before = Names.size();
  std::vector<std::string> Formulas;
  unsigned Number = 0;
  for (StringRef Line : split((*Buffer)->getBuffer(), '\n')) {
    ++Number;
    Line = Line.split("//").first.trim();
    if (Line.empty() || Line[0] == '#')
      continue;
    SmallVector<StringRef, 4> Groups;
    std::string Dense = withoutBlanks(Line);
    if (!Check.match(Dense, &Groups) ||
        (Groups[1] == "CHECK") != (Groups[2] == "LTL"))
      return Fail(Path + ":" + Twine(Number) +
                  ": expected 'CHECK( init(main()), LTL(...) )' or 'COVER( "
                  "init(main()), FQL(...) )'");
    Formulas.push_back(Groups[3].str());
    std::string Name = propertyOfFormula(Groups[3].str(), Options);
    if (Name.empty()) {
      StringRef Formula =
          Line.substr(Line.find(Groups[2])).drop_front(3).ltrim().drop_front();
      Formula = Formula.rtrim().drop_back().rtrim().drop_back().trim();
      return Fail(Path + ":" + Twine(Number) +
                  ": no property matches the formula '" + Formula + "'");
    }
    if (!is_contained(Names, Name))
      Names.push_back(Name);
  }
  if (Names.size() == Before)
    return Fail(Path + ": the file has no CHECK(...)");
  // Several formulas together may form one property.
  std::string Together =
      Formulas.size() > 1 ? propertyOfFormulas(Formulas) : std::string();
  if (!Together.empty()) {
    Names.resize(Before);
    Names.push_back(Together);
  }
  return Error::success();
}

} // namespace transver
