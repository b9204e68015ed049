//===- Ghosts.cpp - An automaton's variables in C ------------------------===//

#include "weave/Ghosts.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"

using namespace llvm;

namespace transver {

/// The declaration's text before the name, with a blank where one is needed.
static std::string prefixOf(const Local &L) {
  std::string Text = StringRef(L.Prefix).trim().str();
  if (!Text.empty() && isalnum(static_cast<unsigned char>(Text.back())))
    Text += ' ';
  return Text;
}

std::string defineLocal(const Local &L, StringRef Name) {
  std::string Text = prefixOf(L) + Name.str() + L.Suffix;
  if (!L.Init.empty())
    Text += " = " + L.Init;
  return Text + ";";
}

std::string definePointer(const Local &L, StringRef Name) {
  return prefixOf(L) +
         (L.Suffix.empty() ? "*" + Name.str() : "(*" + Name.str() + ")") +
         L.Suffix;
}

bool hasForks(const Automaton &A) {
  return llvm::any_of(A.States, [](const State &S) {
    return !S.UseFirst && S.Transitions.size() > 1;
  });
}

const char *whyNoSet(const Automaton &A) {
  constexpr size_t Bits = 32;
  if (A.States.size() > Bits)
    return "it has more than 32 states";
  for (const State &S : A.States)
    for (const Transition &T : S.Transitions)
      for (const Action &Act : T.Actions)
        if (Act.K == Action::Kind::Do || Act.K == Action::Kind::Assume)
          return "its branches have variables or assumptions of their own";
  return "";
}

} // namespace transver
