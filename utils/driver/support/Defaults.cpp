//===- Defaults.cpp - Properties checked by default -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "driver/support/Defaults.h"
#include "automaton/Parser.h"
#include "driver/support/Property.h"
#include "shared/ModelLimits.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include <tuple>

using namespace llvm;

namespace transver {

/// Estimates the verification cost from the amount of state that \p A keeps.
static unsigned costOf(const Automaton &A) {
  if (!A.Shadows.empty())
    return 2;
  return !A.BlockSets.empty() || !A.ElementSets.empty() || !A.Locals.empty() ||
         A.States.size() > 1;
}

std::vector<DefaultProperty> defaultProperties(bool ForFunction) {
  std::vector<DefaultProperty> Found;
  for (const std::string &Name : allProperties()) {
    DefaultProperty P;
    P.Name = Name;
    for (const Automaton &A : parseProperty(Name).Automata) {
      P.Cost = std::max(P.Cost, costOf(A));
      for (StringRef Line : A.Native)
        if (Line.consume_front("clang "))
          for (const StringRef Fault : split(Line, " "))
            P.Faults.push_back(Fault.str());
      // Ignore the DEFAULT declarations of included files.
      if (A.Rank && A.NameRange.Buffer == 0 &&
          !(ForFunction && A.IsOnlyForPrograms))
        std::tie(P.Rank, P.Finds, P.Recovers, P.IsOnlyForThreads) =
            std::tie(A.Rank, A.Finds, A.Recovers, A.IsOnlyForThreads);
    }
    if (P.Rank)
      Found.push_back(std::move(P));
  }
  llvm::sort(Found, [](const DefaultProperty &A, const DefaultProperty &B) {
    return std::tie(A.Rank, A.Name) < std::tie(B.Rank, B.Name);
  });
  return Found;
}

StringRef labelOfProperty(StringRef Name) {
  static const std::vector<DefaultProperty> All = defaultProperties();
  for (const DefaultProperty &P : All)
    if (P.Name == Name)
      return P.Finds;
  return Name;
}

std::string describeFunctionProofs(bool ForDefaults) {
  std::vector<std::string> Unchecked;
  const std::vector<DefaultProperty> Checked =
      defaultProperties(/*ForFunction=*/true);
  for (const DefaultProperty &P : defaultProperties())
    if (ForDefaults && !P.IsOnlyForThreads &&
        !is_contained(Unchecked, P.Finds) &&
        none_of(Checked, [&](const DefaultProperty &Each) {
          return Each.Name == P.Name;
        }))
      Unchecked.push_back(P.Finds);
  return std::string(assumed::ByFunctions) +
         "; a precondition may be stronger than necessary" +
         (Unchecked.empty() ? "" : "; not checked: " + join(Unchecked, ", "));
}

} // namespace transver
