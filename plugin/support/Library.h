//===- Library.h - What functions outside the unit do -----------*- C++ -*-===//
//
// All that is known of functions without a body, by their names: what a call of
// one does to the state that a program can see (design, section 5, "Hidden
// state"), and which end the program, allocate, or make the order of calls
// unknown. The table is a text file, automata/library.txt, which says what each
// word means; a user's file adds to it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_SUPPORT_LIBRARY_H
#define TRANSVER_SUPPORT_LIBRARY_H

#include "clang/AST/Decl.h"
#include "llvm/ADT/ArrayRef.h"
#include <string>
#include <vector>

namespace transver {

/// What a call does to the state that the program can see.
enum class External {
  Pure,
  Output,
  Fresh,
  Ends,
  Allocates,
  Frees,
  Resizes,
  Fills,
  CopiesText,
  Jumps,
  Stateful,
};

/// What else is known of a function.
enum class Trait {
  StartsOthers,
  HandlesSignals,  ///< says what a signal does, or sends one
  EndsLater,       ///< the program, perhaps, wherever that is then
  HoldsSignals,    ///< keeps signals from coming
  RoundsOtherwise, ///< from now on, as fesetround()
  LeavesAlone,     ///< what the program can see, but errno
  ReturnsAnywhere,
  EndsProgram,
  Aborts, ///< ends the program because something went wrong
  RunsExitHandlers,
  RegistersExitHandler,
  Forgets, ///< keeps nothing that it was given, and returns no new block
  StartsThreads,
  Cancels,  ///< ends a thread, wherever that is
  Waits,    ///< for another thread or the world, perhaps for ever
  Computes, ///< from its arguments alone, the same in each run; forgets, too
  Repeats,  ///< the same in each run that has the same input
  Assumes,  ///< only runs count in which its first argument is true
  ReturnsObject, ///< its result is no null pointer
  ReturnsText,   ///< its result is a text, until it is called again
  TellsEnd,      ///< of a text, to where its second argument points
  SortsBy,       ///< its last argument, which gets addresses of objects
  MeasuresText,  ///< its result is at most the length of its first argument
  FindsInText,   ///< its result is null, or leads into its first argument
  WritesText,    ///< its first argument has a text then
  AppendsText,   ///< that begins with the text that was there
  CopiesPart, ///< as many characters from its second to its first argument as
              ///< its third says, perhaps none behind an end
  SizedBy1,   ///< its result is null, or has as many bytes as its argument says
  SizedBy2,   ///< the same of its second argument
  SizedByBoth,  ///< the same of the product of both, and is all 0
  HandsOutText, ///< its result is null, or a copy of the text that it was given
  ReadsLine,    ///< the same unless its result is null
  CutsText,     ///< writes nothing but ends of texts where there are some
  Between,      ///< its result is from its first to its second argument
  AtMostThird,  ///< its result is no more than its third argument
  FindsOption,  ///< its result is a letter of its third argument; optarg has a
                ///< word then if a colon stands behind that
  CharacterTable,  ///< its result leads to a table from -128 to 255
  TakesUnlessEnd,  ///< takes some of the input unless its result is -1
  TakesIfPositive, ///< the same if its result is more than 0, or a pointer
  NamesFiles,      ///< is told the name of a file, or finds some
  GoesBack,        ///< what was read may be read again
  Asserts,         ///< it is an error unless its first argument is true
  /// Puts a new block where its first, second … argument points to.
  AllocatesAt1,
  AllocatesAt2,
  AllocatesAt3,
  AllocatesAt4,
  GivesUnset,       ///< memory, some of which has no value
  WritesBytes,      ///< as many at its first argument as its third says
  WritesLast,       ///< where its last argument points, a number
  OnlyWrites,       ///< where it may write, it does not read
  Scans,            ///< as a format says, and returns how much of that
  ShiftedIfChecked, ///< __NAME_chk has another argument before its second or third
};

/// A mistake in a file of the library: where, and what.
struct LibraryError {
  unsigned Begin = 0, End = 0; ///< offsets in the text
  std::string Message;         ///< empty: none
};

/// Adds the functions of Text to what is known, for the rest of the process.
LibraryError addLibrary(llvm::StringRef Text);

/// What F, which has no body in the unit, does.
External externalOf(const clang::FunctionDecl &F);

/// The functions of that effect, in the order of the table. (Names stay where
/// they are once all libraries have been added.)
llvm::ArrayRef<std::string> functionsOf(External E);
bool has(llvm::StringRef Name, External E);
/// Whether the table tells the effect of a function of that name.
bool isKnown(llvm::StringRef Name);
/// Whether the table says anything of a function of that name.
bool isNamed(llvm::StringRef Name);
/// Whether the user says something of it, by addLibrary().
bool isToldByUser(llvm::StringRef Name);

llvm::ArrayRef<std::string> functionsOf(Trait T);
bool has(const clang::FunctionDecl &F, Trait T);
bool has(llvm::StringRef Name, Trait T);

/// Whether the program itself names a function that has T.
bool namesAny(clang::ASTContext &Unit, Trait T);

/// Whether F, which has no body in the unit, is an assumption or an assertion as
/// verifiers' test programs say it.
bool isVerifiersWord(const clang::FunctionDecl &F);

/// The functions whose call is an end of the program.
llvm::ArrayRef<std::string> programEnds();
inline bool isProgramEnd(llvm::StringRef Name) {
  return has(Name, Trait::EndsProgram) || has(Name, Trait::Aborts);
}

} // namespace transver

#endif
