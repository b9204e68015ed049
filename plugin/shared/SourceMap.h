//===- SourceMap.h - Where the statements of a unit are ---------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Witnesses refer to statements, full expressions and calls of the user's files. The
// plugin prints this map for `dump-cfa=positions`, and the driver searches it
// (driver/witness/UserText.h). Positions are physical, and those within a macro are
// those of its use. Blocks, labels and system headers have no nodes.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SHARED_SOURCEMAP_H
#define TRANSVER_SHARED_SOURCEMAP_H

#include "shared/Serialize.h"

namespace transver {

struct SourceNode {
  enum Kind {
    Function,
    If,
    Switch,
    While,
    Do,
    For,
    Statement, ///< Any other, or all that a macro expands to.
    Condition,
    Initializer,
    Increment,
    Call ///< Of a named function without arguments. It ends at its `)`.
  } K = Statement;
  using Position = std::pair<unsigned, unsigned>; ///< A line and a column.

  std::string File;
  std::string Name;    ///< That of a Function, or the callee of a Call.
  Position Begin, End; ///< Its first and its last character.
  int Parent = -1;     ///< An index into SourceMap::Nodes.
  /// Where the body of a function or loop begins: at its first statement, if it has one.
  Position Body;
  bool HasEmptyBody = false;
  /// The condition of a branch or loop as it is written, or empty.
  std::string Text;
  bool HasEffects = false; ///< That condition has.
  bool HasMacros =
      false; ///< That condition or the Call comes in part from a macro.
  /// A Call that may run after one to its right, like that in `a[f()] = g()`.
  bool MayBeDelayed = false;
  TRANSVER_FIELDS(K, File, Name, Begin, End, Parent, Body, HasEmptyBody, Text,
                  HasEffects, HasMacros, MayBeDelayed)

  bool isLoop() const { return K == While || K == Do || K == For; }
};

struct SourceMap {
  std::vector<SourceNode> Nodes; ///< In preorder.
  std::vector<std::string>
      AddressTaken; ///< Functions that are not just called.
  bool HasGoto = false;
  TRANSVER_FIELDS(Nodes, AddressTaken, HasGoto)
};

} // namespace transver

#endif
