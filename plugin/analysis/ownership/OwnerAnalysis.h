//===- OwnerAnalysis.h - The state of the analysis of owners ----*- C++ -*-===//
//
// For Owners.cpp, which finds what is followed, and OwnerSteps.cpp, which follows it.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_OWNERSHIP_OWNERANALYSIS_H
#define TRANSVER_ANALYSIS_OWNERSHIP_OWNERANALYSIS_H

#include "cfa/CFA.h"
#include "analysis/ownership/OwnerUses.h"
#include "analysis/ownership/Owners.h"
#include "llvm/ADT/SetVector.h"

namespace transver::owners {

/// Where a block comes from: a call; a parameter or a variable of file scope, for all
/// that it may have; a function, for all that it returns.
using Source = const void *;
/// Some of a function's sources, by number.
using SourceSet = uint64_t;
constexpr size_t MaxSources = 64;

/// What a variable may hold.
struct Held {
  bool IsNull = false, IsBlock = false, IsOther = false;
  /// The number of a variable, or -1: the block is alive only where that one is null, as
  /// `all` is behind `more = realloc(all, size)`.
  int Until = -1;
  /// Where the blocks come from to which only this variable may lead.
  SourceSet From = 0;

  static Held null() { return {true, false, false, -1, 0}; }
  static Held other() { return {false, false, true, -1, 0}; }
  static Held block(SourceSet From) { return {true, true, false, -1, From}; }

  /// Whether it can be freed.
  bool isRight() const { return !IsOther && Until < 0; }
  bool operator==(const Held &O) const {
    return IsNull == O.IsNull && IsBlock == O.IsBlock && IsOther == O.IsOther &&
           Until == O.Until && From == O.From;
  }
  void join(const Held &O) {
    IsNull |= O.IsNull;
    IsBlock |= O.IsBlock;
    IsOther |= O.IsOther || Until != O.Until;
    Until = Until == O.Until ? Until : -1;
    From |= O.From;
  }
};
using State = std::vector<Held>; ///< by variable

struct Function {
  const clang::FunctionDecl *F = nullptr;
  OwnerUses Uses;
  std::unique_ptr<CFA> C;
  llvm::DenseSet<const clang::Expr *> Outdated;
};

/// The functions that may run, and what they do with pointers as far as their text tells.
class Program {
public:
  /// False if others may run.
  bool collect(clang::ASTContext &Context);

  std::vector<std::unique_ptr<Function>> Functions;
  /// Those that pointers may have.
  llvm::SetVector<const clang::FunctionDecl *> Shown;
  llvm::DenseSet<const clang::VarDecl *> Addressed, Released;
  /// Parameters whose block is freed.
  llvm::DenseSet<const clang::VarDecl *> Takes;
  llvm::DenseSet<const clang::VarDecl *> Seen; ///< by whom the library may call
  bool IsMainCalled = false;                   ///< by the program itself

private:
  void add(const clang::FunctionDecl &F);
  void findSeen();

  /// Of Functions, canonical.
  llvm::DenseSet<const clang::FunctionDecl *> Names;
};

/// What all functions are followed with, in rounds, and what a round finds.
struct Findings {
  /// Assumptions that do not hold: functions that return something else, too; variables
  /// of file scope that have something else when others may look.
  llvm::DenseSet<Source> Dropped;
  /// By where it went. Null: it is lost.
  llvm::DenseMap<Source, llvm::SetVector<Source>> WentInto;
  bool IsNew = false;     ///< something was dropped
  bool IsUnknown = false; ///< somebody may do anything
  bool IsWrong = false;   ///< something else may be freed

  void drop(Source What) { IsNew |= Dropped.insert(What).second; }
  /// Whether all that F returns is assumed to be new.
  bool isFresh(const clang::FunctionDecl &F) const {
    return F.getReturnType()->isPointerType() &&
           !Dropped.count(F.getCanonicalDecl());
  }
};

/// One function in one round.
class OwnerAnalysis {
public:
  /// MayFail: allocations.
  OwnerAnalysis(const Program &All, Function &Now, Findings &Found,
                const KnownValues &Known, bool MayFail)
      : Context(Now.F->getASTContext()), All(All), Now(Now), Found(Found),
        Known(Known), MayFail(MayFail) {}

  /// Finds its owners and sources; false if they are too many.
  bool prepare();
  void follow();

private:
  bool isOwner(const clang::VarDecl &V) const;
  bool apply(const Edge &E, State &S);
  bool assume(const clang::Expr *Condition, bool Truth, State &S);
  void call(const clang::CallExpr &Call, State &S);
  void enter(const clang::CallExpr &Call, const clang::FunctionDecl &Body,
             State &S);
  void take(const clang::Expr *Pointer, Source To, State &S);
  void assign(const clang::VarDecl *To, const clang::Expr *Value, State &S);
  Held valueOf(const clang::Expr *Value, const clang::VarDecl *To, State &S);
  Held resultOf(const clang::CallExpr &Call, int To, State &S);
  void publish(State &S, bool IsAll);
  void leave(const clang::ReturnStmt *Return, State &S);

  int numberOf(const clang::VarDecl *V) const {
    const auto Its = NumberOf.find(V);
    return Its == NumberOf.end() ? -1 : Its->second;
  }
  /// The number of the variable whose value the pointer E still has, or -1.
  int ownerIn(const clang::Expr *E) const {
    return Now.Outdated.count(samePointer(E)) ? -1
                                              : numberOf(pointerVariable(E));
  }
  SourceSet setOf(Source One) const {
    const auto At = llvm::find(Sources, One);
    return At == Sources.end() ? 0 : SourceSet(1) << (At - Sources.begin());
  }
  /// Notes that those are in Into now: what it loses, they lose.
  void flow(SourceSet Those, Source Into) {
    for (unsigned I = 0; I < Sources.size(); ++I)
      if (Those >> I & 1)
        Found.WentInto[Into].insert(Sources[I]);
  }
  void lose(SourceSet Those) { flow(Those, nullptr); }
  void lose(Held &H) {
    lose(H.From);
    H.From = 0;
  }
  bool isNull(const clang::Expr *E) const {
    return E->IgnoreParenCasts()->isNullPointerConstant(
        Context, clang::Expr::NPC_NeverValueDependent);
  }

  clang::ASTContext &Context;
  const Program &All;
  Function &Now;
  Findings &Found;
  const KnownValues &Known;
  const bool MayFail;
  std::vector<const clang::VarDecl *> Owners;
  llvm::DenseMap<const clang::VarDecl *, int> NumberOf;
  std::vector<Source> Sources;
};

} // namespace transver::owners

#endif
