//===- Abduce.h - From a check that may fail to a need ----------*- C++ -*-===//
//
// The solver shows one way in which the check fails. On that way choices are made and
// nothing wraps around, so the check is an inequality: `i < the room at a`. What callers
// cannot know is then put out of it by what bounds it, `i < n`, which leaves `n <= the room
// at a`. This is assumed, and the solver is asked for another way.
//
// Nothing here has to be right: a need counts only when the solver finds no way any more,
// and some call that keeps it still comes to the check.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRECOND_ABDUCE_H
#define TRANSVER_PRECOND_ABDUCE_H

#include "Knowledge.h"

namespace transver::precond {

enum class Abduced {
  Needs,   ///< they are in K now, and the check holds with them
  Nothing, ///< nothing that callers can be asked for is known to suffice
  Refuted  ///< what would suffice is false: the loop runs too far
};
Abduced abduce(Knowledge &K, const Step &Check);

} // namespace transver::precond

#endif
