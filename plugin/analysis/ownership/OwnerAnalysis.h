//===- OwnerAnalysis.h - The state of the analysis of owners ----*- C++ -*-===//
//
// For Owners.cpp, which finds what is followed, and OwnerSteps.cpp, which follows it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_OWNERSHIP_OWNERANALYSIS_H
#define TRANSVER_ANALYSIS_OWNERSHIP_OWNERANALYSIS_H

#include "analysis/ownership/OwnerUses.h"
#include "analysis/ownership/Ownership.h"
#include "cfa/CFA.h"
#include "llvm/ADT/SetVector.h"

namespace transver::owners {

/// Where a block comes from: a call; a parameter or a variable of file scope, for all
/// that it may have; a function, for all that it returns.
using Source = const void *;
/// Some of a function's sources, by number.
using SourceSet = uint64_t;
constexpr size_t MaxSources = 64;

/// What a variable may hold.
struct OwnerValue {
  bool IsNull = false, IsBlock = false, IsOther = false;
  /// The number of a variable, or -1: the block is alive only where that one is null, as
  /// `all` is behind `more = realloc(all, size)`.
  int ValidIfNull = -1;
  /// Where the blocks come from to which only this variable may lead.
  SourceSet From = 0;

  static OwnerValue null() { return {true, false, false, -1, 0}; }
  static OwnerValue other() { return {false, false, true, -1, 0}; }
  static OwnerValue block(SourceSet From) {
    return {true, true, false, -1, From};
  }

  /// Whether it can be freed.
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
using State = std::vector<OwnerValue>; ///< by variable

struct Function {
  const clang::FunctionDecl *F = nullptr;
  OwnerUses Uses;
  std::unique_ptr<CFA> C;
  llvm::DenseSet<const clang::Expr *> Clobbered;
};

/// The functions that may run, and what they do with pointers as far as their text tells.
class Program {
public:
  /// False if others may run.
  bool collect(clang::ASTContext &Context);

  std::vector<std::unique_ptr<Function>> Functions;
  /// Those that pointers may have.
  llvm::SetVector<const clang::FunctionDecl *> AddressTakenFunctions;
  llvm::DenseSet<const clang::VarDecl *> Untrackable, Released;
  /// Parameters whose block is freed.
  llvm::DenseSet<const clang::VarDecl *> ConsumingParams;
  llvm::DenseSet<const clang::VarDecl *>
      CallbackVariables;     ///< by whom the library may call
  bool IsMainCalled = false; ///< by the program itself

private:
  void add(const clang::FunctionDecl &F);
  void findCallbackVariables();

  /// Of Functions, canonical.
  llvm::DenseSet<const clang::FunctionDecl *> Names;
};

/// What all functions are followed with, in rounds, and what a round finds.
struct Findings {
  /// Assumptions that do not hold: functions that return something else, too; variables
  /// of file scope that have something else when others may look.
  llvm::DenseSet<Source> Refuted;
  /// By where it went. Null: it is lost.
  llvm::DenseMap<Source, llvm::SetVector<Source>> FlowsInto;
  bool HasChanged = false;     ///< something was dropped
  bool IsUnknown = false;      ///< somebody may do anything
  bool MayFreeInvalid = false; ///< something else may be freed

  void refute(Source What) { HasChanged |= Refuted.insert(What).second; }
  /// Whether all that F returns is assumed to be new.
  bool isFresh(const clang::FunctionDecl &F) const {
    return F.getReturnType()->isPointerType() &&
           !Refuted.count(F.getCanonicalDecl());
  }
};

/// One function in one round.
class OwnerAnalysis {
public:
  /// MayFail: allocations.
  OwnerAnalysis(const Program &All, Function &Current, Findings &Found,
                const KnownValues &Known, bool MayFail)
      : Context(Current.F->getASTContext()), All(All), Current(Current),
        Found(Found), Known(Known), MayFail(MayFail) {}

  /// Finds its owners and sources; false if they are too many.
  bool prepare();
  /// Analyzes the function, and prints its states to \p Dump if that is not null.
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
  void release(const clang::Expr *Pointer, Source To, State &S);
  void assign(const clang::VarDecl *To, const clang::Expr *Value, State &S);
  OwnerValue valueOf(const clang::Expr *Value, const clang::VarDecl *To,
                     State &S);
  OwnerValue resultOf(const clang::CallExpr &Call, int To, State &S);
  void publish(State &S, bool IsAll);
  void leave(const clang::ReturnStmt *Return, State &S);

  int slotOf(const clang::VarDecl *V) const {
    const auto Its = Slots.find(V);
    return Its == Slots.end() ? -1 : Its->second;
  }
  /// The number of the variable whose value the pointer E still has, or -1.
  int ownerIn(const clang::Expr *E) const {
    return Current.Clobbered.count(stripPointerCasts(E))
               ? -1
               : slotOf(pointerVariable(E));
  }
  SourceSet setOf(Source One) const {
    const auto At = llvm::find(Sources, One);
    return At == Sources.end() ? 0 : SourceSet(1) << (At - Sources.begin());
  }
  /// Notes that those are in Into now: what it loses, they lose.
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
