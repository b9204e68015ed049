//===- SharedHandlers.h - Exit handlers of several units --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// A check at the end of the program follows all exit handlers and destructors,
// but the unit that ends the program does not know those of the others. Making
// the check the last handler is no solution, because CBMC ignores `atexit`.
// So open units keep their handlers in a shared list, and call them explicitly.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_SHAREDHANDLERS_H
#define TRANSVER_WEAVE_GHOST_SHAREDHANDLERS_H

#include "weave/unit/UnitWeave.h"

namespace transver {

/// Runs the exit handlers of all units before the checks at program end.
class SharedHandlers {
public:
  /// Redirects the unit's registrations and destructors to the shared lists.
  SharedHandlers(UnitWeave &Unit, UnitCFAs &CFAs);

  /// Returns a declaration through which code runs at the end of the program in a way
  /// that the lists cannot represent, or null.
  static const clang::NamedDecl *
  findUnsupported(const clang::ASTContext &Context);

  /// Adds sites that run the handlers before those \p Sites of \p F that end the program.
  void prepare(const clang::FunctionDecl &F, std::vector<Site> &Sites);

  /// The definitions for the top and the end of the output.
  Codes Prologue, Epilogue;

private:
  /// The library functions that fill and run a list.
  struct List {
    const char *Register, *Exit;
  };
  static constexpr List Normal = {"atexit", "exit"},
                        Quick = {"at_quick_exit", "quick_exit"};

  /// Adds \p Part of runtime/shared-handlers.c to \p To, unless it has been added, and returns its function.
  Code define(const List &L, llvm::StringRef Part, Codes &To);
  Code defineAdd(const List &L);
  void redirectRegistrations(const List &L);
  void redirectDestructor(const clang::FunctionDecl &F);
  /// Returns the Site::Upkeep that runs \p L before \p End, or null if \p End skips that list.
  std::function<Code(const OperandText &)> runBefore(const Site &End,
                                                     const List &L);

  UnitWeave &Unit;
  const bool CallsMain;
  llvm::StringSet<> Defined;
};

} // namespace transver

#endif
