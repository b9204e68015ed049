//===- ModRef.h - Interprocedural mod/ref analysis --------------*- C++ -*-===//
//
// Computes for each function, including its transitive callees, the globals
// that it may read and write by name, and whether it may read or write memory
// (Banning, 1979). The analysis is flow- and context-insensitive: it joins the
// facts of all CFA edges (DefUse.h) and propagates them bottom-up over the call
// graph.
//
// The result over-approximates. Constructs whose effects are not modeled, such
// as assembly and longjmp, set a flag that clients must check.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_MODREF_H
#define TRANSVER_ANALYSIS_EFFECTS_MODREF_H

#include "analysis/effects/CallGraph.h"
#include "analysis/effects/DefUse.h"
#include "product/Product.h"
#include "support/Library.h"
#include "llvm/ADT/BitVector.h"

namespace transver {

/// A mod/ref summary. UnitEffects::variables() and externals() map its bits to
/// declarations.
struct Effect {
  llvm::BitVector Mods, Refs; ///< File-scope variables.
  /// The external functions called that may keep state, block or call back.
  llvm::BitVector Stateful;
  bool ReadsMemory = false, WritesMemory = false;
  bool HasAsm = false, Jumps = false;
  bool ReadsVolatile = false; ///< Reads memory that may change asynchronously.
  /// Stores the address of a compound literal, which each evaluation
  /// overwrites.
  bool KeepsLiteral = false;
  bool HasCleanup = false; ///< Declares a variable with a cleanup attribute.
  bool Allocates = false;
  /// Makes an indirect call whose target may be unknown.
  bool CallsUnknown = false;
  /// May run code of other units, which may call back.
  bool CallsOut = false;
  bool UsesOwnAddresses = false; ///< Computes with the addresses of its locals.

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
  /// Returns the effect of function I and its transitive callees.
  const Effect &of(unsigned I) const { return Effects[Graph.componentOf(I)]; }
  /// Returns the effect of the definitions that Call may run. The effect of an
  /// external callee is part of ownEffect.
  const Effect &ofCallees(const clang::CallExpr *Call) const {
    return of(Graph.nodeOf(*Call));
  }
  /// True if function I itself computes with the addresses of its locals.
  bool usesOwnAddresses(unsigned I) const { return OwnAddresses.test(I); }
  /// Returns the effect of edge E of function I, without named variables and
  /// without the bodies of callees.
  Effect ownEffect(unsigned I, EdgeId E) const;

  /// Maps the bits of Mods and Refs to variables.
  const std::vector<const clang::VarDecl *> &variables() const {
    return Variables;
  }
  /// Maps the bits of Stateful to functions.
  const std::vector<const clang::FunctionDecl *> &externals() const {
    return Externals;
  }

  bool isAddressTaken(const clang::VarDecl *V) const {
    return AddressTaken.count(V->getCanonicalDecl());
  }
  const llvm::SetVector<const clang::VarDecl *> &addressTaken() const {
    return AddressTaken;
  }
  /// True if threads or signal handlers may run concurrently.
  bool hasConcurrency() const { return HasConcurrency; }
  /// True if some variable has an alias, a weakref or an asm label.
  bool hasAliases() const { return Aliases; }
  /// True if the value of the global V may be used. A variable that other units
  /// can see counts as used.
  bool isRead(const clang::VarDecl *V) const;

private:
  void callEffect(const clang::CallExpr *Call, Effect &Into) const;

  const CallTargets &Targets;
  const CallGraph &Graph;
  std::vector<FunctionFacts> Facts;
  std::vector<Effect> Effects; ///< By call graph component.
  llvm::BitVector OwnAddresses, CallsOut;
  llvm::SetVector<const clang::VarDecl *> AddressTaken;
  std::vector<const clang::VarDecl *> Variables;
  // A function is assigned its bit when one of its calls is first queried.
  mutable std::vector<const clang::FunctionDecl *> Externals;
  mutable llvm::DenseMap<const clang::Decl *, unsigned> BitOf;
  /// Globals whose value is used.
  llvm::DenseSet<const clang::VarDecl *> UsedGlobals;
  bool HasConcurrency = false, Aliases = false;
};

} // namespace transver

#endif
