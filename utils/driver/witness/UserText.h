//===- UserText.h - Places in what the user has written ---------*- C++ -*-===//
//
// A witness speaks of the user's files as they are, of which the driver has no
// syntax tree. What it needs of them can be seen in their text.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_DRIVER_WITNESS_USERTEXT_H
#define TRANSVER_DRIVER_WITNESS_USERTEXT_H

#include "driver/replay/Replay.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringSet.h"

namespace transver {

/// The words of a C text that may be names.
void forEachWord(llvm::StringRef Text,
                 llvm::function_ref<void(llvm::StringRef)> On);

/// Whether Word is among Words.
bool isOneOf(llvm::StringRef Word,
             std::initializer_list<llvm::StringRef> Words);

/// C text with blanks for comments, strings and directives, as long as before.
std::string codeOf(llvm::StringRef Text);

/// The text of File from the beginning of Line on.
std::string codeFrom(llvm::StringRef File, unsigned Line);

/// The column of the only loop that begins on a line; 0 if there is none, or
/// more.
unsigned loopAt(llvm::StringRef File, unsigned Line);

/// Moves a place to the beginning of its statement or full expression; without
/// a column it is that of the line's first word.
void moveToStatement(SourceLine &Where, unsigned &Column);

/// Whether the full expression at a place is the condition of a statement.
bool isInCondition(const SourceLine &Where, unsigned Column);

/// Moves the place at which a state recurs to one that each round passes. True if
/// that is a loop whose condition has never failed before; else it is a statement.
bool moveIntoCycle(SourceLine &Where, unsigned &Column);

/// The line of the loop whose body begins with the statement at this place; 0 if
/// there is none.
unsigned loopBefore(const SourceLine &Where, unsigned Column);

/// The condition of the `if`, `while` or `for` that is written at this place of Code;
/// empty if there is none, or validators cannot follow which way it takes.
std::string conditionAt(llvm::StringRef Code, unsigned Line, unsigned Column);

/// Whether Code names one of Functions otherwise than to call or declare it.
bool passesFunction(llvm::StringRef Code, const llvm::StringSet<> &Functions);

/// Whether an expression may call or assign.
bool hasEffects(llvm::StringRef Expression);

/// The names in the files of a program.
class UserText {
public:
  explicit UserText(llvm::ArrayRef<std::string> Inputs);

  /// The input that File means; empty if it is none.
  llvm::StringRef inputNamed(llvm::StringRef File) const;

  /// Whether an expression names nothing but what the user names.
  bool usesOnlySourceNames(llvm::StringRef Expression) const;

private:
  std::vector<std::string> Files;
  llvm::StringSet<> Words;
};

} // namespace transver

#endif
