//===- Ghosts.cpp - Ghost variables of an automaton -----------------------===//

#include "weave/unit/Ghosts.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringRef.h"

using namespace llvm;

namespace transver {

/// Declares \p Declarator with the type of \p L.
static Code declared(const Local &L, const Code &Declarator) {
  const StringRef Prefix = StringRef(L.Prefix).trim();
  return c::quote(!Prefix.empty() && isAlnum(Prefix.back()) ? "$0 $1$2"
                                                            : "$0$1$2",
                  Prefix, Declarator, L.Suffix);
}

Code defineLocal(const Local &L, const Code &Name) {
  return c::statement(c::list({declared(L, Name), L.Init}, " = "));
}

Code definePointer(const Local &L, const Code &Name) {
  return declared(L, c::quote(L.Suffix.empty() ? "*$0" : "(*$0)", Name));
}

bool hasForks(const Automaton &A) {
  return llvm::any_of(A.States, [](const State &S) {
    return !S.UseFirst && S.Transitions.size() > 1;
  });
}

const char *checkStateSetSupport(const Automaton &A) {
  constexpr size_t Bits = 32;
  if (A.States.size() > Bits)
    return "it has more than 32 states";
  for (const State &S : A.States)
    for (const Transition &T : S.Transitions)
      for (const Action &Act : T.Actions)
        if (Act.K == Action::Kind::Do || Act.K == Action::Kind::Assume)
          return "its nondeterministic transitions have DO or ASSUME actions";
  return "";
}

} // namespace transver
