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

/// A mod/ref summary: the side effects and reads of a piece of code. The bit
/// vectors are indexed like UnitEffects::variables() and
/// UnitEffects::externals().
struct Effect {
  /// The file-scope variables that may be written (Mods) and read (Refs).
  llvm::BitVector Mods, Refs;
  /// The functions without a body that the code calls and that may keep state,
  /// block, or call back into the program.
  llvm::BitVector Stateful;
  bool ReadsMemory = false, WritesMemory = false;
  bool HasAsm = false, Jumps = false;
  bool ReadsVolatile = false; ///< Reads memory that may change asynchronously.
  /// The code stores the address of a compound literal. Each evaluation of the
  /// literal overwrites the object at that address.
  bool KeepsLiteral = false;
  bool HasCleanup = false; ///< Declares a variable with a cleanup attribute.
  bool Allocates = false;
  /// Makes an indirect call whose target may be unknown.
  bool CallsUnknown = false;
  /// May run code of other units, which may call back.
  bool CallsOut = false;
  /// The code casts, compares or subtracts addresses of its local variables.
  bool UsesOwnAddresses = false;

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
  /// Returns true if the body of the function with index \p I contains a call
  /// for which the overload above returns true.
  bool callsOut(unsigned I) const { return CallsOut.test(I); }

  /// Returns the effect class of the function without a body that \p Call may
  /// invoke, or External::Pure if all possible callees are defined in the unit.
  External externalOfCall(const clang::CallExpr *Call) const;

  const FunctionFacts &facts(unsigned I) const { return Facts[I]; }
  /// Returns the effect of function I and its transitive callees.
  const Effect &of(unsigned I) const { return Effects[Graph.componentOf(I)]; }
  /// Returns the combined effect of the functions defined in the unit that \p
  /// Call may run. For the effect of a callee without a body, see ownEffect().
  const Effect &ofCallees(const clang::CallExpr *Call) const {
    return of(Graph.nodeOf(*Call));
  }
  /// Returns true if the body of the function with index \p I casts, compares
  /// or subtracts addresses of its local variables.
  bool usesOwnAddresses(unsigned I) const { return OwnAddresses.test(I); }
  /// Returns the effect of edge \p E of the function with index \p I. The
  /// result omits the variables accessed by name (Mods and Refs are empty) and
  /// the effects of callees that are defined in the unit.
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
