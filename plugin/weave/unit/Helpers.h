//===- Helpers.h - Generated file-scope definitions -------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Instrumentation that does not fit into an expression, because it contains
// statements or uses an operand several times, becomes a static helper
// function. Identical helpers are defined only once. Each definition is
// inserted just before the external declaration that first uses it, so that
// everything it refers to is already declared.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_UNIT_HELPERS_H
#define TRANSVER_WEAVE_UNIT_HELPERS_H

#include "support/source/Edits.h"
#include "weave/unit/Names.h"
#include "llvm/ADT/StringMap.h"
#include <string>

namespace transver {

/// Inserts file-scope definitions into the unit, each at most once.
class Helpers {
public:
  Helpers(Names &Fresh, EditSet &Edits) : Fresh(Fresh), Edits(Edits) {}

  /// Sets the insertion point to just before token \p At, which must begin an
  /// external declaration.
  void moveTo(TokenIndex At) { Places.push_back(At); }

  /// Returns all insertion points so far.
  llvm::ArrayRef<TokenIndex> places() const { return Places; }

  /// Defines `static ResultType NAME(Parameters) Body` unless an identical
  /// function exists, and returns NAME, which is derived from \p Stem.
  Code function(llvm::StringRef Stem, const Code &ResultType,
                const Code &Parameters, const Code &Body);

  /// Defines a typedef unless an identical one exists, and returns its name. \p
  /// Declare must return a declaration of the given name with the desired type.
  Code type(llvm::function_ref<std::string(llvm::StringRef)> Declare);

  /// Inserts each of \p Declarations as a line, unless it was inserted before.
  void line(llvm::ArrayRef<Code> Declarations);

  /// Returns the generated names that the definitions mention.
  llvm::StringSet<> names() const;

  /// Returns true if line() has inserted \p Declaration.
  bool hasLine(const Code &Declaration) const {
    return Known.count(Declaration.str());
  }

private:
  Names &Fresh;
  EditSet &Edits;
  std::vector<TokenIndex> Places = {0};
  llvm::StringMap<Code> Known;
};

} // namespace transver

#endif
