//===- Assume.cpp - Assuming that a property holds ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/Assume.h"

namespace transver {

void assume(Automaton &A) {
  for (State &S : A.States)
    for (Transition &T : S.Transitions) {
      for (Action &Act : T.Actions)
        if (Act.K == Action::Kind::Assert)
          Act.K = Action::Kind::Assume;
      if (T.To == Transition::Target::Error ||
          (T.To == Transition::Target::State && T.ToState < A.States.size() &&
           A.States[T.ToState].IsTarget))
        T.To = Transition::Target::Stop;
    }
}

} // namespace transver
