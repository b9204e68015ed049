//===- Roots.h - The root set for leak detection ----------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An allocation is reachable if a root variable, or another reachable
// allocation, points into it. The roots are the file-scope variables, the
// static locals and, if the program exits from within a call, the locals of all
// active functions. Locals can be named only in their scope, so their addresses
// are registered at their declaration: permanently for a static local,
// otherwise until the function returns.
//
// Automatic variables are registered only in functions from which the call
// graph reaches an exit.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_WEAVE_GHOST_ROOTS_H
#define TRANSVER_WEAVE_GHOST_ROOTS_H

#include "weave/ghost/Blocks.h"

namespace transver {

class Roots {
public:
  Roots(UnitWeave &Unit, UnitCFAs &CFAs, Blocks &Sets);
  ~Roots();

  /// Returns true if the function with index \p I has variables that the leak
  /// check must scan for pointers.
  bool concerns(unsigned I) const {
    return !Sets.tracksOneBlock() && !Sets.neverReportsLeaks() &&
           (ActiveAtExit[I] || HasStatics[I]);
  }

  /// Instruments the function with index \p I, whose CFA is \p C, so that it
  /// registers its variables with the leak check. Adds token edits and entries
  /// of \p Sites for this.
  void prepare(unsigned I, const CFA &C, std::vector<Site> &Sites);

  /// Returns the global variables that the leak check scans for pointers.
  std::vector<Blocks::Global> globals() const;

private:
  struct Body;
  class Scan;
  bool registerAtLabels(const clang::VarDecl &V, const clang::DeclStmt &S,
                        const clang::Stmt *Parent, const Body &Of,
                        const Code &Text);
  bool isRoot(const clang::VarDecl &V) const;
  void registerAfter(const clang::DeclStmt &S, const clang::Stmt *Parent,
                     bool WithLocals, const Body &Of);
  void registerVarArgs(const clang::FunctionDecl &F, const Edge &E,
                       std::vector<Site> &Sites);
  Code registration(const Code &RootFunction, const clang::VarDecl &V) const;
  void report(clang::SourceLocation Loc, const llvm::Twine &Reason);
  void refuse(const clang::VarDecl &V, llvm::StringRef Reason);

  UnitWeave &Unit;
  UnitCFAs &CFAs;
  Blocks &Sets;
  /// For each function, whether it may be on the stack when the program exits.
  llvm::BitVector ActiveAtExit;
  /// For each function, whether it has static locals.
  std::vector<bool> HasStatics;
  /// The declarations and jumps of each function. prepare() releases a
  /// function's entry after using it.
  std::vector<std::unique_ptr<Body>> Bodies;
  /// The variables whose address is taken anywhere in the unit.
  llvm::SetVector<const clang::VarDecl *> AddressTaken;
};

} // namespace transver

#endif
