//===- ElementSets.h - Set variables of automata ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Implements declarations such as `LOCAL set<string> held;` as an array with
// one flag for each element that the instrumentation mentions. The array size
// is known only after weaving, so the definitions go into the prologue. A
// run-time value is looked up in a set<int> by comparing it with every element.
// This is exact, because only compile-time constants can be inserted.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_ELEMENTSETS_H
#define TRANSVER_WEAVE_GHOST_ELEMENTSETS_H

#include "product/ElementText.h"
#include "product/Match.h"
#include "weave/unit/UnitWeave.h"
#include "llvm/ADT/StringMap.h"

namespace transver {

/// Generates the set variables of all automata in a unit.
class ElementSets {
public:
  explicit ElementSets(UnitWeave &Unit) : Unit(Unit), Text(Unit.Context) {}

  /// Returns the set element that the captured operand \p B denotes. For a set
  /// of strings (\p HoldsStrings), this is the operand's source text. For a set
  /// of integers, it is the operand's value in decimal, or an empty string if
  /// the operand is not a 64-bit integer constant.
  std::string element(const Binding &B, bool HoldsStrings);

  /// Returns the C lvalue of the flag that records whether \p Element is in \p
  /// Set, a set variable of the given automaton.
  Code flag(unsigned Automaton, llvm::StringRef Set, llvm::StringRef Element);

  /// Returns the name of the C function that implements the operation \p OpName
  /// on \p Set. The operation is `empty`, `has` or `remove`; the last two take
  /// an integer of type \p Type that is known only at run time.
  std::string function(unsigned Automaton, llvm::StringRef Set,
                       llvm::StringRef OpName, llvm::StringRef Type);

  /// Returns the definitions for the top of the output.
  Codes prologue() const;

private:
  struct Set {
    unsigned Automaton;
    const ElementSet *Declared;
    std::string Name; ///< The name of the flag array.
    /// The possible elements of the set, in the order of their flags.
    std::vector<std::string> Elements;
    /// Maps each element to its index in Elements.
    llvm::StringMap<unsigned> IndexOf;
    /// The names of the generated C functions, keyed by operation and
    /// argument type.
    std::map<std::pair<std::string, std::string>, std::string> Functions;
  };
  Set &get(unsigned Automaton, llvm::StringRef Name);
  /// Returns the body of the function \p OpName for an integer of type \p Type.
  static Code bodyOf(const Set &S, llvm::StringRef OpName,
                     llvm::StringRef Type);
  unsigned indexIn(Set &S, llvm::StringRef Element);

  UnitWeave &Unit;
  ElementText Text;
  std::vector<std::unique_ptr<Set>> Sets;
};

} // namespace transver

#endif
