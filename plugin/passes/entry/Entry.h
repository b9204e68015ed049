//===- Entry.h - Verification harness for one function ----------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// To verify a function in isolation, this generates a main that calls it with
// arbitrary arguments of the parameter types. Numbers are nondeterministic. A
// pointer is null, aliases another pointer, or points to a new object with
// arbitrary contents, and also of arbitrary size if the function does pointer
// arithmetic on it. Globals that other functions may modify are havocked.
//
// Only members that the function's code mentions are initialized. Recursive
// data structures are truncated. The harness then under-approximates the
// possible calls and records this (HarnessLimitMarker), so that the driver does not
// report a proof.
//
// A violation that occurs only for some arguments indicates a missing
// precondition rather than a bug. The harness therefore logs the truth value
// and cost of each candidate precondition (`__transver_need`), and can be
// regenerated with some of them assumed.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PASSES_ENTRY_ENTRY_H
#define TRANSVER_PASSES_ENTRY_ENTRY_H

#include "passes/entry/Requirements.h"
#include "clang/AST/Decl.h"
#include <string>
#include <vector>

namespace transver {

struct InputUsage;

/// Options for generating a harness.
struct Entry {
  /// The name of the function to call. Empty if no harness is requested.
  std::string Function;
  /// The preconditions that the harness assumes, each identified by its
  /// description (Precondition::Text).
  std::vector<std::string> Preconditions;
  /// The stated preconditions of all functions.
  std::vector<Requirement> Stated;
  /// The pointer parameters that may have no elements, because they have a length or an end.
  std::vector<std::string> Bounded;
  /// True if a property automaton checks the state at program exit, as the
  /// check for memory leaks does.
  bool ChecksExit = false;
  bool ChecksLeaks = false;
  /// Makes the harness log which candidate preconditions its inputs satisfy.
  /// The driver reads this log when it replays a counterexample.
  bool LogsPreconditions = false;
  /// Makes the harness define an enumerator (see PreconditionSwitch) for each
  /// candidate precondition, and assume the candidate if the enumerator is
  /// nonzero. Nothing is logged in this mode. The driver selects candidates by
  /// editing the enumerators in the generated source.
  bool HasPreconditionSwitches = false;
  /// Omits the call of the function from the harness. Such a harness serves to
  /// check that the assumed preconditions are satisfiable.
  bool OmitsCall = false;
};

/// The name prefix of the enumerators that enable candidate preconditions. It
/// is followed by the candidate's index in the order in which the candidates
/// are logged.
constexpr char PreconditionSwitch[] = "__entry_need_";

/// The prefix of the line markers that record why the harness is incomplete.
constexpr char HarnessLimitMarker[] = "<models>/!";

/// Returns the function \p Name that \p Unit defines. If there is none, returns
/// null and sets \p Nearest to a similar name, if any.
const clang::FunctionDecl *findEntry(const clang::ASTContext &Unit,
                                     llvm::StringRef Name,
                                     std::string &Nearest);

/// Returns the source of a main that calls \p F, to be appended to the unit.
/// Returns an empty string and sets \p Error if \p F cannot be called.
std::string emitHarness(const clang::FunctionDecl &F, const Entry &E,
                        std::string &Error);

/// Returns the source of a function \p Name that calls one of \p Functions, for a
/// companion (passes/link/Companion.h). It ends the program after those in \p
/// LastCalls, unless their result may point to memory.
/// Removes the functions that it does not call from \p Functions.
std::string
emitEntryPoint(llvm::StringRef Name,
               std::vector<const clang::FunctionDecl *> &Functions,
               const InputUsage &Usage,
               llvm::ArrayRef<const clang::FunctionDecl *> LastCalls);

/// Whether the program's \p Main uses its parameters.
bool readsArguments(const clang::FunctionDecl &Main);
/// Whether \p Main uses its third parameter, the environment.
bool readsEnvironment(const clang::FunctionDecl &Main);
/// Returns the source of a main that calls \p Main with a nondeterministic
/// command line and environment (utils/models/main.c).
/// It is called \p Name, and \p Main is called \p Callee.
std::string emitMainWithArguments(const clang::FunctionDecl &Main,
                                  llvm::StringRef Name, llvm::StringRef Callee);

} // namespace transver

#endif
