//===- CallTargets.h - The possible callees of each call --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Resolves calls conservatively, from one traversal of the unit. An indirect
// call may reach every address-taken function that accepts its number of
// arguments. External code may call back every address-taken function and,
// unless the unit is the whole program, every externally visible one.
//
// To propagate facts across calls, use the graph that is built on this class:
// analysis/effects/CallGraph.h.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_PRODUCT_CALLTARGETS_H
#define TRANSVER_PRODUCT_CALLTARGETS_H

#include "product/Product.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/SetVector.h"
#include "llvm/ADT/StringSet.h"
#include <map>
#include <vector>

namespace transver {

/// Receives callbacks from the AST traversal that CallTargets performs.
/// Traversing the AST is expensive, so other analyses can use this interface to
/// share that traversal.
class UnitListener {
public:
  virtual ~UnitListener() = default;
  /// Called before the function definition with index \p Function is traversed.
  /// leave() is called after it.
  virtual void enter(unsigned Function) = 0;
  virtual void leave() = 0;
  /// Called for each node before its children, also outside of functions.
  virtual void visit(const clang::Stmt &S) = 0;
};

class CallTargets {
public:
  /// Collects the calls of \p Unit. \p Listener, if not null, is notified of
  /// each AST node visited.
  explicit CallTargets(const UnitCFAs &Unit, UnitListener *Listener);

  /// Traverses \p Unit and notifies \p Listener, without computing call
  /// targets.
  static void traverse(const UnitCFAs &Unit, UnitListener &Listener);

  /// The constructs in one function body that can call a function, in source
  /// order. Unevaluated operands are included.
  struct Sites {
    std::vector<const clang::CallExpr *> Calls;
    /// The functions named by `cleanup` attributes.
    llvm::SmallVector<const clang::FunctionDecl *, 0> Cleanups;
    llvm::SmallVector<const clang::AsmStmt *, 0> Assembly;
  };
  const Sites &sitesIn(unsigned I) const { return SitesOf[I]; }

  /// True if F may be called through a pointer with NumArgs arguments.
  static bool acceptsArguments(const clang::FunctionDecl &F, unsigned NumArgs) {
    return !F.hasPrototype() || F.isVariadic() || F.getNumParams() == NumArgs;
  }

  /// The canonical declarations of all functions whose address is taken.
  llvm::ArrayRef<const clang::FunctionDecl *> takenFunctions() const {
    return AddressTaken.getArrayRef();
  }

  /// Returns the indices of the defined functions that \p Call may enter. Sets
  /// \p Unknown if the call may also run code outside the unit. The returned
  /// arrays are shared: there is one for the direct calls of each function, one
  /// for the indirect calls with each argument count, and one for external
  /// calls that may call back.
  llvm::ArrayRef<unsigned> targets(const clang::CallExpr *Call,
                                   bool &Unknown) const;

  /// False if F, which has no body, is a builtin or a verifier primitive and
  /// therefore never calls into the unit.
  static bool mayCallBack(const clang::FunctionDecl &F);

  /// Returns the indices of the defined functions that code outside the unit
  /// may call.
  llvm::ArrayRef<unsigned> calledBack() const { return CalledBack; }

  /// True if function I may be entered other than by a direct call in this
  /// unit.
  bool isEnteredFromOutside(unsigned I) const;

  /// The address-taken functions without a body, in source order.
  const std::vector<const clang::FunctionDecl *> &takenExternals() const {
    return TakenExternals;
  }

  /// The distinct names of the functions in takenExternals() whose effect is
  /// unknown; see isUnknown().
  llvm::ArrayRef<llvm::StringRef> takenUnknown() const { return TakenUnknown; }

  /// True if R has the attribute `musttail`.
  bool isTailCall(const clang::ReturnStmt *R) const {
    return TailCalls.count(R);
  }

  /// True if functions may run in an order that call expressions do not
  /// determine: because of threads, signal handlers, longjmp, constructors,
  /// cleanup attributes, aliases, or separately compiled units.
  bool hasUnknownCallOrder() const { return HasUnknownCallOrder; }

  /// True if the unit may start threads or install signal handlers.
  bool startsThreadsOrHandlers() const { return StartsAsyncCode; }
  /// Like the member function, but stops traversing as soon as the result is
  /// known and builds no CallTargets.
  static bool startsThreadsOrHandlers(const UnitCFAs &Unit);

  /// True if the unit is one of several that are compiled separately.
  bool isPart() const { return Unit.IsPart; }

  /// True if the unit is the whole program.
  bool hasMain() const { return HasMain; }

  /// True if the address of the function Name is taken.
  bool takesAddressOf(llvm::StringRef Name) const {
    return TakenNames.contains(Name);
  }

private:
  const UnitCFAs &Unit;
  const bool HasMain;
  bool HasUnknownCallOrder = false, StartsAsyncCode = false;
  llvm::DenseMap<const clang::FunctionDecl *, unsigned> IndexOf;
  std::vector<Sites> SitesOf;
  llvm::SetVector<const clang::FunctionDecl *> AddressTaken;
  llvm::StringSet<> TakenNames;
  std::vector<unsigned> Taken;
  std::vector<const clang::FunctionDecl *> TakenExternals;
  std::vector<llvm::StringRef> TakenUnknown;
  llvm::DenseSet<const clang::Stmt *> TailCalls;
  /// The identity array: Alone[I] == I. For a direct call of function I,
  /// targets() returns the one-element slice at I.
  std::vector<unsigned> Alone;
  std::vector<unsigned> CalledBack;
  /// The targets of indirect calls, by argument count.
  mutable std::map<unsigned, std::vector<unsigned>> TakenFor;
};

} // namespace transver

#endif
