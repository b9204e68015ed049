//===- Instance.h - An automaton at one loop or function --------*- C++ -*-===//

#ifndef TRANSVER_WEAVE_UNIT_INSTANCE_H
#define TRANSVER_WEAVE_UNIT_INSTANCE_H

#include "shadow/Plan.h"
#include "weave/unit/Ghosts.h"

namespace transver {

/// The ghosts of a FOR EACH LOOP or FOR EACH FUNCTION automaton at one loop or
/// function. Created by weave/ghost/Shadows.h.
struct Instance {
  const Place *P = nullptr;
  Ghosts G;
  Codes Save;    ///< The statements that save the program state (SAVE).
  /// The program state differs from the saved one (DIFFERS) if any of these
  /// conditions holds.
  Codes Differs;
  /// In the native profile, the condition under which the schedule saves the
  /// state (weave/ghost/Schedule.cpp).
  Code Due;
  /// Replaces a NONDET() that decides whether to save. If empty, such a
  /// NONDET() is expanded like any other.
  Code Choice;
  /// Declarations to insert before the loop or at the start of the function.
  Codes Declarations;
  Codes Resets; ///< Statements that reset the ghosts on entry.
  /// The ghosts that are local variables, under their output names. Helper
  /// functions receive them by address.
  std::vector<Local> OfFunction;
  /// The number of variables that this loop or function takes from the shared
  /// pool of shadow copies, by type.
  llvm::StringMap<unsigned> SharedUsed;
  /// A scalar part of the recorded state, printed when a violation is
  /// explained.
  struct Shown {
    std::string Name;
    Code Text;
    clang::QualType Type;
    /// The condition under which it is initialized and may be read.
    Code IfAssigned;
  };
  std::vector<Shown> State;
};

} // namespace transver

#endif
