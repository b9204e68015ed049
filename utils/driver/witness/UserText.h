//===- UserText.h - Lexical queries on the user's source --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Witnesses refer to the original files, for which the driver has no AST. These
// functions find what witnesses require by scanning the source.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_WITNESS_USERTEXT_H
#define TRANSVER_DRIVER_WITNESS_USERTEXT_H

#include "driver/replay/Replay.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// Calls \p On for each identifier or keyword in \p Text.
void forEachWord(llvm::StringRef Text,
                 llvm::function_ref<void(llvm::StringRef)> On);

/// Returns true if \p Words contains \p Word.
bool isOneOf(llvm::StringRef Word,
             std::initializer_list<llvm::StringRef> Words);

/// Returns \p Text with comments, literals and directives replaced by spaces.
/// Offsets are preserved.
std::string codeOf(llvm::StringRef Text);

/// Returns the contents of \p File from the start of \p Line.
std::string codeFrom(llvm::StringRef File, unsigned Line);

/// Returns the column of the loop that starts on \p Line, or 0 unless there is
/// exactly one.
unsigned loopAt(llvm::StringRef File, unsigned Line);

/// Moves a location to the start of its statement or full expression. Column 0
/// means the first token of the line.
void moveToStatement(SourceLine &Where, unsigned &Column);

/// Returns true if the full expression at a location is a statement's
/// condition.
bool isInCondition(const SourceLine &Where, unsigned Column);

/// Moves the location at which a non-terminating execution repeats a state to a
/// location that every iteration passes. Returns true if the new location is
/// the head of a loop whose condition has never been false before, and false if
/// it is an ordinary statement.
bool moveIntoCycle(SourceLine &Where, unsigned &Column);

/// Returns the line of the loop whose body starts at this location, or 0.
unsigned loopBefore(const SourceLine &Where, unsigned Column);

/// Returns the condition of the `if`, `while` or `for` at this location, or an
/// empty string if there is none that validators support.
std::string conditionAt(llvm::StringRef Code, unsigned Line, unsigned Column);

/// Returns true if \p Code uses one of \p Functions other than in a call or
/// declaration.
bool passesFunction(llvm::StringRef Code, const llvm::StringSet<> &Functions);

/// Returns true if an expression may contain a call or an assignment.
bool hasEffects(llvm::StringRef Expression);

/// The file names and identifiers of a program.
class UserText {
public:
  explicit UserText(llvm::ArrayRef<std::string> Inputs);

  /// Returns the input file that \p File refers to, or an empty string.
  llvm::StringRef inputNamed(llvm::StringRef File) const;

  /// Returns true if every identifier in \p Expression occurs in the source.
  bool usesOnlySourceNames(llvm::StringRef Expression) const;

private:
  std::vector<std::string> Files;
  llvm::StringSet<> Words;
};

} // namespace transver

#endif
