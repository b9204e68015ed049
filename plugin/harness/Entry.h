//===- Entry.h - A program around one function ------------------*- C++ -*-===//
//
// Most functions have no program of their own. To ask an engine about one, it
// gets a main that calls it in all the ways that its types allow: numbers are
// inputs; a pointer is null, or leads to an object of unknown content and, where
// the code counts on from it, of unknown size, or to what another pointer leads
// to; variables of file scope hold what other functions may have left there.
//
// Only what the function can reach is made: a member that no code names needs
// no value. Where that has no end, as in a list, it is cut, and whoever draws
// conclusions is told (EntryCut).
//
// What only some arguments violate is no fault of the function: it needs
// something of its callers. Main asks for each of a list of conditions whether it
// holds, and says how much it would ask of callers (`__transver_need`); a later main
// can take some of them for granted.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_HARNESS_ENTRY_H
#define TRANSVER_HARNESS_ENTRY_H

#include "clang/AST/Decl.h"
#include <string>
#include <vector>

namespace transver {

/// Which function is called, and how.
struct Entry {
  std::string Function; ///< empty: the program has a main
  /// Conditions that hold, as main has told them.
  std::vector<std::string> Needs;
  /// Somebody looks for what is left at the end of the program.
  bool ChecksTermination = false;
  /// The text is run or written for one who runs it: main tells which conditions
  /// hold.
  bool TellsNeeds = false;
  /// Instead, each condition holds if its constant (NeedChoice) is not 0: who reads
  /// the text may change them.
  bool NeedsAreChoices = false;
  /// It returns instead of calling the function: who asks whether there is a call.
  bool LeavesOutCall = false;
};

/// What is before the number of a condition there: its place among those that main
/// tells.
constexpr char NeedChoice[] = "__entry_need_";

/// What stands before the reason in the file names of line markers, where a value
/// is left out.
constexpr char EntryCut[] = "<models>/!";

/// The function that Unit defines by that name, or null; Nearest is the one that is
/// spelled almost so then, if there is one.
const clang::FunctionDecl *findEntry(const clang::ASTContext &Unit,
                                     llvm::StringRef Name,
                                     std::string &Nearest);

/// The text of a main that calls F, to stand behind the unit; empty, with the
/// reason in Error, if nobody can call it so.
std::string entryMain(const clang::FunctionDecl &F, const Entry &E,
                      std::string &Error);

/// Whether Main, the program's, looks at what it is called with.
bool readsArguments(const clang::FunctionDecl &Main);
/// Whether it has a third parameter, and looks at it.
bool readsVariables(const clang::FunctionDecl &Main);
/// The text of a main that calls it with words and variables of the world
/// (utils/models/main.c).
std::string mainWithArguments(const clang::FunctionDecl &Main);

} // namespace transver

#endif
