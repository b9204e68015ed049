//===- Instance.h - An automaton at one loop or function --------*- C++ -*-===//

#ifndef TRANSVER_WEAVE_UNIT_INSTANCE_H
#define TRANSVER_WEAVE_UNIT_INSTANCE_H

#include "shadow/Plan.h"
#include "weave/unit/Ghosts.h"

namespace transver {

/// The ghosts of one automaton at one place. weave/ghost/Shadows.h makes them.
struct Instance {
  const Place *P = nullptr;
  Ghosts G;
  Codes Save;    ///< the steps of SAVE
  Codes Differs; ///< DIFFERS holds if one of these does
  /// In a program that is run: it is time to save.
  Code Due;
  /// What stands for NONDET where it decides about a save, as Due does, too;
  /// nothing: as elsewhere.
  Code Choice;
  /// To be declared right before the loop, or at the beginning of the function.
  Codes Declarations;
  Codes Resets; ///< the statements at an entry
  /// The ghosts that are variables of the function, by their names in the
  /// output: a helper is told their addresses.
  std::vector<Local> OfFunction;
  llvm::StringMap<unsigned> SharedUsed; ///< by type: copies of the common set
  /// A part of the state that can be shown.
  struct Shown {
    std::string Name;
    Code Text;
    clang::QualType Type;
    Code IfAssigned; ///< the condition under which it may be read
  };
  std::vector<Shown> State;
};

} // namespace transver

#endif
