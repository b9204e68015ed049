//===- ModRef.h - What a call can do ----------------------------*- C++ -*-===//
//
// For each function of a unit, with all that it calls: the file-scope variables
// that it reads and writes by name, and whether it reads or writes memory
// (Banning, 1979: mod and ref sets over the call graph; here per strongly
// connected component of it, callees first).
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_MODREF_H
#define TRANSVER_ANALYSIS_EFFECTS_MODREF_H

#include "analysis/effects/CallGraph.h"
#include "product/Product.h"
#include "analysis/effects/DefUse.h"
#include "support/Library.h"
#include "llvm/ADT/BitVector.h"

namespace transver {

/// Variables and functions are bits: see UnitEffects.
struct Effect {
  llvm::BitVector Mods, Refs; ///< variables of file scope
  /// Functions outside the unit that may remember, block or call back.
  llvm::BitVector Stateful;
  bool ReadsMemory = false, WritesMemory = false;
  bool HasAsm = false, Jumps = false;
  bool ReadsVolatile = false; ///< memory that changes by itself
  /// Of a compound literal: its evaluation is a write.
  bool KeepsLiteral = false;
  bool HasCleanup = false; ///< calls that no expression makes
  bool Allocates = false;
  /// Through a pointer that may lead outside the unit.
  bool CallsUnknown = false;
  /// Other units may run, and call what they can see of this one.
  bool CallsOut = false;
  bool UsesOwnAddresses = false; ///< as numbers

  void join(const Effect &Other);
};

/// The mod/ref summaries of all functions of a unit, by function index.
class UnitEffects {
public:
  explicit UnitEffects(UnitCFAs &Unit);

  const CallGraph &graph() const { return Graph; }

  /// True if Call may run code outside the unit that the library table does
  /// not describe.
  bool callsOut(const clang::CallExpr *Call) const;
  /// True if function I itself contains such a call.
  bool callsOut(unsigned I) const { return CallsOut.test(I); }

  /// Returns the effect of the external function that Call may reach, or Pure
  /// if it reaches only definitions.
  External externalOfCall(const clang::CallExpr *Call) const;

  const FunctionFacts &facts(unsigned I) const { return Facts[I]; }
  /// Of function I and all that it calls.
  const Effect &of(unsigned I) const { return Effects[Graph.componentOf(I)]; }
  /// Returns the effect of the definitions that Call may run. The effect of an
  /// external callee is part of ownEffect.
  const Effect &ofCallees(const clang::CallExpr *Call) const {
    return of(Graph.nodeOf(*Call));
  }
  /// True if function I itself computes with the addresses of its variables.
  bool usesOwnAddresses(unsigned I) const { return OwnAddresses.test(I); }
  /// What edge E of function I does itself, but for variables that it names.
  Effect ownEffect(unsigned I, EdgeId E) const;

  /// The variables of file scope that the bits of Mods and Refs stand for.
  const std::vector<const clang::VarDecl *> &variables() const {
    return Variables;
  }
  /// The functions that the bits of Stateful stand for.
  const std::vector<const clang::FunctionDecl *> &externals() const {
    return Externals;
  }

  bool isAddressTaken(const clang::VarDecl *V) const {
    return AddressTaken.count(V->getCanonicalDecl());
  }
  const llvm::SetVector<const clang::VarDecl *> &addressTaken() const {
    return AddressTaken;
  }
  /// Threads or handlers run beside the program.
  bool hasOthers() const { return Others; }
  /// Some variable has a second name.
  bool hasAliases() const { return Aliases; }
  /// Whether something comes of the value of V, of file scope, where it is
  /// read. What other units see, they may read.
  bool isRead(const clang::VarDecl *V) const;

private:
  void callEffect(const clang::CallExpr *Call, Effect &Into) const;

  const CallTargets &Targets;
  const CallGraph &Graph;
  std::vector<FunctionFacts> Facts;
  std::vector<Effect> Effects; ///< by component
  llvm::BitVector OwnAddresses, CallsOut;
  llvm::SetVector<const clang::VarDecl *> AddressTaken;
  std::vector<const clang::VarDecl *> Variables;
  // (A function gets its bit when a call of it is first asked for.)
  mutable std::vector<const clang::FunctionDecl *> Externals;
  mutable llvm::DenseMap<const clang::Decl *, unsigned> BitOf;
  llvm::DenseSet<const clang::VarDecl *> Wanted; ///< variables that are read
  bool Others = false, Aliases = false;
};

} // namespace transver

#endif
