//===- ModelBounds.h - What the text says at a bound of a body --*- C++ -*-===//
//
// A bound of the world (shared/ModelLimits.h) is a call of a function without a body.
// Our own engines know what that means. Any other verifier takes it for a call that
// does nothing, so for these it is defined, and the report says which claim suffers:
//
//   bounds=pass    the run goes on       silence is no proof
//   bounds=error   it is a violation     an alarm may be none
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_MODELBOUNDS_H
#define TRANSVER_WEAVE_MODELBOUNDS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Adds to Epilogue the definitions that Unit's options ask for, and to its report what
/// the bounds that a run may get to mean for the claims.
void defineBounds(UnitWeave &Unit, std::vector<std::string> &Epilogue);

} // namespace transver

#endif
