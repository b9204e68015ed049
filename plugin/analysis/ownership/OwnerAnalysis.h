//===- OwnerAnalysis.h - State of the ownership analysis --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Internal to Ownership.cpp, which drives the whole-program iteration, and
// OwnerTransfer.cpp, which analyzes one function.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_OWNERSHIP_OWNERANALYSIS_H
#define TRANSVER_ANALYSIS_OWNERSHIP_OWNERANALYSIS_H

#include "analysis/ownership/OwnerUses.h"
#include "analysis/ownership/Ownership.h"
#include "cfa/CFA.h"
#include "llvm/ADT/SetVector.h"

namespace transver::owners {

/// Identifies where an allocation comes from. It is an allocating call
/// expression, a parameter or global variable (standing for all allocations
/// that it may hold), or a function (standing for all allocations that it
/// returns).
using Source = const void *;
/// A set of the allocation sources of one function, as a bit mask over
/// OwnerAnalysis::Sources.
using SourceSet = uint64_t;
constexpr size_t MaxSources = 64;

/// The abstract value of a pointer variable. It may be null, the owner of a
/// live allocation, or any other pointer.
struct OwnerValue {
  bool IsNull = false, IsBlock = false, IsOther = false;
  /// If not -1, the allocation is live only if the variable with this index is
  /// null. For example, after `more = realloc(all, size)`, `all` is valid only
  /// if `more` is null.
  int ValidIfNull = -1;
  /// The sources of the allocations that this variable may be the only pointer
  /// to.
  SourceSet From = 0;

  static OwnerValue null() { return {true, false, false, -1, 0}; }
  static OwnerValue other() { return {false, false, true, -1, 0}; }
  static OwnerValue block(SourceSet From) {
    return {true, true, false, -1, From};
  }

  /// Returns true if passing the value to free() is safe.
  bool isFreeable() const { return !IsOther && ValidIfNull < 0; }
  bool operator==(const OwnerValue &O) const {
    return IsNull == O.IsNull && IsBlock == O.IsBlock && IsOther == O.IsOther &&
           ValidIfNull == O.ValidIfNull && From == O.From;
  }
  void join(const OwnerValue &O) {
    IsNull |= O.IsNull;
    IsBlock |= O.IsBlock;
    IsOther |= O.IsOther || ValidIfNull != O.ValidIfNull;
    ValidIfNull = ValidIfNull == O.ValidIfNull ? ValidIfNull : -1;
    From |= O.From;
  }
};
/// The value of each tracked pointer variable, by its index ("slot").
using State = std::vector<OwnerValue>;

struct Function {
  const clang::FunctionDecl *F = nullptr;
  OwnerUses Uses;
  std::unique_ptr<CFA> C;
  llvm::DenseSet<const clang::Expr *> Clobbered;
};

/// The reachable functions, and syntactic facts about their use of pointers.
class Program {
public:
  /// Returns false if the set of reachable functions cannot be determined.
  bool collect(clang::ASTContext &Context);

  std::vector<std::unique_ptr<Function>> Functions;
  /// The functions that may be called through a pointer or by the library.
  llvm::SetVector<const clang::FunctionDecl *> AddressTakenFunctions;
  llvm::DenseSet<const clang::VarDecl *> Untrackable, Released;
  /// The parameters whose argument the function may free, directly or by
  /// passing it on to another such parameter.
  llvm::DenseSet<const clang::VarDecl *> ConsumingParams;
  llvm::DenseSet<const clang::VarDecl *>
      /// The pointer variables that address-taken functions or their callees
      /// use.
      CallbackVariables;
  bool IsMainCalled = false; ///< The program calls its own `main`.

private:
  void add(const clang::FunctionDecl &F);
  void findCallbackVariables();

  /// The canonical declarations of Functions.
  llvm::DenseSet<const clang::FunctionDecl *> Names;
};

/// The assumptions of the whole-program iteration, and the results of its
/// current pass.
struct Findings {
  /// The functions and globals for which the optimistic assumption has failed:
  /// the function may return, or the global may hold during a call, a pointer
  /// that is neither null nor owned.
  llvm::DenseSet<Source> Refuted;
  /// Maps each call, variable or function to the sources whose allocations may
  /// flow into it. The entry for null lists the sources that may leak.
  llvm::DenseMap<Source, llvm::SetVector<Source>> FlowsInto;
  bool HasChanged = false;     ///< An assumption was refuted in this pass.
  bool IsUnknown = false;      ///< A call has unknown effects.
  bool MayFreeInvalid = false; ///< An invalid pointer may be freed.

  void refute(Source Assumption) {
    HasChanged |= Refuted.insert(Assumption).second;
  }
  /// Returns true if \p F is assumed to return null or an owned allocation.
  bool isFresh(const clang::FunctionDecl &F) const {
    return F.getReturnType()->isPointerType() &&
           !Refuted.count(F.getCanonicalDecl());
  }
};

/// The dataflow analysis of one function, in one pass of the whole-program
/// iteration.
class OwnerAnalysis {
public:
  /// \p MayFail is true if allocation functions may return null.
  OwnerAnalysis(const Program &All, Function &Current, Findings &Found,
                const KnownValues &Known, bool MayFail)
      : Context(Current.F->getASTContext()), All(All), Current(Current),
        Found(Found), Known(Known), MayFail(MayFail) {}

  /// Numbers the pointer variables that may own an allocation and the sources
  /// of allocations in the function. Returns false if there are too many.
  bool prepare();
  /// Analyzes the function, and prints its states to \p Dump if that is not
  /// null.
  void run(llvm::raw_ostream *Dump);

  // The interface to the dataflow solver. transfer() also updates the Findings.
  using State = owners::State;
  bool transfer(const Edge &E, State &S);
  bool join(State &Into, const State &From) const;
  void print(llvm::raw_ostream &OS, const State &S) const;

private:
  bool isOwner(const clang::VarDecl &V) const;
  bool assume(const clang::Expr *Condition, bool Truth, State &S);
  void call(const clang::CallExpr &Call, State &S);
  void enter(const clang::CallExpr &Call, const clang::FunctionDecl &Body,
             State &S);
  SourceSet sourcesWithSameSize(const clang::CallExpr &Call) const;
  void release(const clang::Expr *Pointer, Source To, State &S);
  void assign(const clang::VarDecl *To, const clang::Expr *Value, State &S);
  OwnerValue valueOf(const clang::Expr *Value, const clang::VarDecl *To,
                     State &S);
  OwnerValue resultOf(const clang::CallExpr &Call, int To, State &S);
  void publish(State &S, bool IsAll);
  void leave(const clang::ReturnStmt *Return, State &S);

  int slotOf(const clang::VarDecl *V) const {
    const auto It = Slots.find(V);
    return It == Slots.end() ? -1 : It->second;
  }
  /// Returns the index in the state of the variable that the pointer expression
  /// \p E reads. Returns -1 if \p E reads no tracked variable, or if another
  /// operand may overwrite the variable before the value is used.
  int ownerIn(const clang::Expr *E) const {
    return Current.Clobbered.count(stripPointerCasts(E))
               ? -1
               : slotOf(pointerVariable(E));
  }
  SourceSet setOf(Source One) const {
    const auto At = llvm::find(Sources, One);
    return At == Sources.end() ? 0 : SourceSet(1) << (At - Sources.begin());
  }
  /// Records that the sources in \p Set flow into \p Into, so that they leak if
  /// \p Into does.
  void flow(SourceSet Set, Source Into) {
    for (unsigned I = 0; I < Sources.size(); ++I)
      if (Set >> I & 1)
        Found.FlowsInto[Into].insert(Sources[I]);
  }
  void leak(SourceSet Set) { flow(Set, nullptr); }
  void leak(OwnerValue &H) {
    leak(H.From);
    H.From = 0;
  }
  bool isNull(const clang::Expr *E) const {
    return E->IgnoreParenCasts()->isNullPointerConstant(
        Context, clang::Expr::NPC_NeverValueDependent);
  }

  clang::ASTContext &Context;
  const Program &All;
  Function &Current;
  Findings &Found;
  const KnownValues &Known;
  const bool MayFail;
  std::vector<const clang::VarDecl *> Owners;
  llvm::DenseMap<const clang::VarDecl *, int> Slots;
  std::vector<Source> Sources;
};

} // namespace transver::owners

#endif
