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

#include "product/CallTargets.h"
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

/// Which functions of a unit, by their numbers, a call can enter, and whether it leaves
/// the unit. A *component* is a set of functions that call each other; components are
/// numbered callees first.
class UnitCalls {
public:
  explicit UnitCalls(UnitCFAs &Unit);
  /// Notes the calls of the next function.
  void add(llvm::ArrayRef<const clang::CallExpr *> Own);
  /// When all have been added. Returns how many there are.
  unsigned findComponents();

  const CallTargets &Targets;

  const std::vector<unsigned> &callees(const clang::CallExpr *Call) const {
    return CallInfos.find(Call)->second.Callees;
  }
  const std::vector<unsigned> &callees(unsigned I) const { return Callees[I]; }
  /// Those that function I calls without a way through other units.
  const std::vector<unsigned> &calleesInside(unsigned I) const {
    return Inside[I];
  }
  /// The components of Call's callees.
  const std::vector<unsigned> &components(const clang::CallExpr *Call) const {
    return CallInfos.find(Call)->second.Components;
  }
  unsigned componentOf(unsigned I) const { return ComponentOf[I]; }
  /// True if function I can be entered again before it returns.
  bool isRecursive(unsigned I) const { return Recursive[I]; }
  /// True if function I itself calls what may be in another unit.
  bool callsOut(unsigned I) const { return GoesOut.test(I); }
  /// Whether Call may run code that is not in the unit, other than what the
  /// library is known to do.
  bool callsOut(const clang::CallExpr *Call) const;
  /// What Call does to memory if it leaves the unit: Pure if it does not.
  External externalOfCall(const clang::CallExpr *Call) const;

private:
  struct CallInfo {
    std::vector<unsigned> Callees, Components;
  };
  void findCallees(const clang::CallExpr *Call,
                   std::vector<unsigned> &Into) const;

  std::vector<unsigned> CalledBack; ///< what other units can call, in order
  std::vector<std::vector<unsigned>> Callees, Inside; ///< by function
  llvm::BitVector GoesOut;
  llvm::DenseMap<const clang::CallExpr *, CallInfo> CallInfos;
  std::vector<unsigned> ComponentOf;
  std::vector<bool> Recursive;
};

class UnitEffects {
public:
  explicit UnitEffects(UnitCFAs &Unit);

  const UnitCalls &calls() const { return Calls; }
  const FunctionFacts &facts(unsigned I) const { return Facts[I]; }
  /// Of function I and all that it calls.
  const Effect &of(unsigned I) const { return Effects[Calls.componentOf(I)]; }
  const Effect &ofComponent(unsigned K) const { return Effects[K]; }
  unsigned componentCount() const { return Effects.size(); }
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

  UnitCalls Calls;
  std::vector<FunctionFacts> Facts;
  std::vector<Effect> Effects; ///< by component
  llvm::BitVector OwnAddresses;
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
