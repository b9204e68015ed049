//===- UserText.h - Positions in the user's source --------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Witnesses refer to the original files, while engines and replays see the transformed
// program. The positions come from Clang's AST, through shared/SourceMap.h.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_WITNESS_USERTEXT_H
#define TRANSVER_DRIVER_WITNESS_USERTEXT_H

#include "driver/replay/Replay.h"
#include "driver/support/Request.h"
#include "shared/SourceMap.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// Calls \p On for each identifier or keyword in \p Text.
void forEachWord(llvm::StringRef Text,
                 llvm::function_ref<void(llvm::StringRef)> On);

/// Returns true if \p Words contains \p Word.
bool isOneOf(llvm::StringRef Word,
             std::initializer_list<llvm::StringRef> Words);

/// Returns true if an expression of a witness may contain a call or an assignment.
bool hasEffects(llvm::StringRef Expression);

/// The files, statements and identifiers of a program. In all queries, column 0
/// stands for the first statement of the line.
class UserText {
public:
  explicit UserText(Compilation Source);

  llvm::ArrayRef<std::string> inputs() const { return Source.Files; }
  /// Returns the input file that \p File refers to, or an empty string.
  llvm::StringRef inputNamed(llvm::StringRef File) const;
  /// Returns true if every identifier in \p Expression occurs in the source.
  bool usesOnlySourceNames(llvm::StringRef Expression) const;
  bool isAddressTaken(llvm::StringRef Function) const;

  /// Returns the column of the loop that starts on \p Line, or 0 unless there is
  /// exactly one.
  unsigned loopAt(llvm::StringRef File, unsigned Line) const;
  /// Returns the line of the `while` or `for` whose body starts here, or 0.
  unsigned loopBefore(const SourceLine &Where, unsigned Column) const;
  /// Returns the `if`, `while` or `for` that starts here, if its condition is the
  /// first operation on its line; otherwise null.
  const SourceNode *branchAt(const SourceLine &Where, unsigned Column) const;
  /// Returns the innermost statement or full expression that contains this
  /// position, or else the function, or null. Validators accept no other locations.
  const SourceNode *statementAt(const SourceLine &Where, unsigned Column) const;
  /// Returns the calls of input functions that end on a line, from left to right.
  std::vector<const SourceNode *> inputCallsOn(const SourceLine &Where) const;

  /// Moves the location at which a non-terminating execution repeats a state to a
  /// location that every iteration passes. Returns true if the new location is
  /// the head of a loop whose condition has never been false before, and false if
  /// it is an ordinary statement.
  bool moveIntoCycle(SourceLine &Where, unsigned &Column) const;

private:
  /// Runs the plugin on first use. A file that does not compile has no nodes.
  const SourceMap &map() const;
  /// Returns the nodes that begin or end on a line, in preorder.
  llvm::ArrayRef<const SourceNode *> nodesOn(llvm::StringRef File,
                                             unsigned Line) const;

  const Compilation Source;
  llvm::StringSet<> Words;
  mutable std::optional<SourceMap> Whole;
  mutable std::map<std::pair<llvm::StringRef, unsigned>,
                   std::vector<const SourceNode *>>
      ByLine;
};

} // namespace transver

#endif
