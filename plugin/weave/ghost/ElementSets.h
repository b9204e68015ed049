//===- ElementSets.h - Set variables of automata ----------------*- C++ -*-===//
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

  /// Returns the element that capture \p B denotes: its spelling if \p HoldsStrings
  /// is set, and otherwise its value in decimal. The result is empty if the
  /// value is not a 64-bit integer constant.
  std::string element(const Binding &B, bool HoldsStrings);

  /// Returns the lvalue of the membership flag of \p Element.
  Code flag(unsigned Automaton, llvm::StringRef Set, llvm::StringRef Element);

  /// Returns the name of the function that implements \p OpName: `empty`, or
  /// `has` or `remove` for a run-time integer of type \p Type.
  std::string function(unsigned Automaton, llvm::StringRef Set,
                       llvm::StringRef OpName, llvm::StringRef Type);

  /// Returns the definitions for the top of the output.
  Codes prologue() const;

private:
  struct Set {
    unsigned Automaton;
    const ElementSet *Declared;
    std::string Name;                  ///< The name of the flag array.
    std::vector<std::string> Elements; ///< In the order of the flags.
    llvm::StringMap<unsigned> IndexOf; ///< The inverse of Elements.
    std::map<std::pair<std::string, std::string>, std::string>
        Functions; ///< Names, keyed by operation and type.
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
