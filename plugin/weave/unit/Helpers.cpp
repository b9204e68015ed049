//===- Helpers.cpp - Generated file-scope definitions ---------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/Helpers.h"

using namespace llvm;

namespace transver {

Code Helpers::function(StringRef Stem, const Code &ResultType,
                       const Code &Parameters, const Code &Body) {
  const auto Named = [&](const Code &Name) {
    return c::statements(
        ResultType.text().take_back() == "*" ? "static $0$1($2) $3"
                                             : "static $0 $1($2) $3",
        ResultType, Name, Parameters.empty() ? "void" : Parameters, Body);
  };
  // Look for an identical function. The lookup key is the whole definition with
  // Stem in place of the function's name, which no real definition uses.
  Code &Name = Known[Named(Stem).str()];
  if (Name.empty()) {
    Name = Fresh.fresh(Stem);
    Edits.insertLine(Places.back(), Named(Name));
  }
  return Name;
}

Code Helpers::type(function_ref<std::string(StringRef)> Declare) {
  Code &Name = Known[Declare("type")];
  if (Name.empty()) {
    Name = Fresh.fresh("type");
    Edits.insertLine(Places.back(),
                     c::statements("typedef $0;", Declare(Name.text())));
  }
  return Name;
}

StringSet<> Helpers::names() const {
  StringSet<> All;
  for (const auto &Entry : Known) {
    All.insert(Entry.second.text());
    // The rest of a function has only parameters and local variables.
    for (StringRef Rest = Entry.first().split(") {").first;
         !(Rest = Rest.substr(Rest.find("__transver_"))).empty();
         Rest = Rest.drop_front())
      All.insert(Rest.take_while(isWordCharacter));
  }
  return All;
}

void Helpers::line(ArrayRef<Code> Declarations) {
  for (const Code &Each : Declarations)
    if (const std::string Text = Each.str(); Known.try_emplace(Text).second)
      Edits.insertLine(Places.back(), Text);
}

} // namespace transver
