//===- LoopModSet.h - The objects that a loop may modify --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// In an inductive proof, one iteration stands for all of them, so everything
// that the loop may modify must be havocked first. This whole-program analysis
// over-approximates that set for each region, which is a loop or the body of a
// recursive function, using points-to sets and the call graph. It classifies
// each object as
//
//   tracked    if every region that may modify it can name it at its head: as a
//              variable, or as a cell `*p` or `p->m` whose pointer the region
//              does not modify; optionally also as a whole array;
//   untracked  otherwise. Throughout the program, reads of the object then yield
//              nondeterministic values and writes to it are dropped.
//
// If a pointer is havocked, everything that it may reach becomes untracked, so
// a verifier never has to dereference an arbitrary pointer.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_ANALYSIS_EFFECTS_LOOPMODSET_H
#define TRANSVER_ANALYSIS_EFFECTS_LOOPMODSET_H

#include "analysis/effects/CallGraph.h"
#include "analysis/effects/PointsTo.h"
#include "llvm/ADT/BitVector.h"
#include "llvm/ADT/SetVector.h"

namespace transver {

struct Region {
  unsigned Function = 0; ///< Index into the unit's functions.
  /// The loop statement, or the label of a loop formed by `goto`; null for the
  /// body of a recursive function.
  const clang::Stmt *Head = nullptr;
  const Region *Outer = nullptr; ///< The enclosing loop.
  /// The declarations in scope at the head.
  llvm::DenseMap<const clang::IdentifierInfo *, const clang::NamedDecl *> Scope;
  /// The variables that may be modified and are in scope at the head.
  llvm::SetVector<const clang::VarDecl *> Variables;
  std::vector<const clang::Expr *> Cells;
  /// The array variables, and the pointers into heap arrays, whose elements the
  /// region may modify. All their elements are havocked.
  llvm::SetVector<const clang::VarDecl *> Arrays;

  bool isRecursion() const { return !Head; }
  /// True for a loop formed by `goto`. The whole function then counts as the
  /// loop's body, within one activation.
  bool isLabel() const;
  bool sees(const clang::VarDecl *V) const;
};

/// The writes and callees of each function, collected syntactically.
class ProgramWrites {
public:
  /// One write: either an assignment to LValue, or a Call whose callee may be a
  /// function without a body. The other member is null.
  struct Write {
    const clang::Expr *LValue = nullptr;
    const clang::CallExpr *Call = nullptr;
  };
  struct Summary {
    std::vector<Write> Writes;
    std::vector<const clang::VarDecl *> Initialized;
    std::vector<CallGraph::Node> Callees;
  };

  explicit ProgramWrites(UnitCFAs &Unit);

  const CallGraph &Graph;
  std::vector<Summary> Summaries; ///< Indexed by function.

  /// True if main can reach function I.
  bool isReached(unsigned I) const { return Reached.test(I); }
  /// Returns the indices of the functions that are reachable in the call graph
  /// from the callees listed in \p Own.
  llvm::BitVector calledBy(const Summary &Own) const;
  void summarize(const clang::Stmt *Code, Summary &Into) const;
  /// Returns the writes and calls that occur in the code of \p R, excluding
  /// those in its callees. The result may also cover code outside the loop,
  /// such as the initializer of a `for` statement.
  Summary summaryOf(const Region &R) const;
  /// Returns the writes of summaryOf(), followed by those of the callees.
  std::vector<Write> writesDuring(const Region &R) const;

private:
  const CallTargets &Calls;
  llvm::BitVector Reached;
};

/// Returns the loops and recursive functions to abstract, with empty mod sets
/// (see LoopModSet::Regions). Adds the loops that are not abstracted to \p
/// UnabstractedLoops.
std::deque<Region>
regionsOf(const UnitCFAs &Unit, const ProgramWrites &Code,
          llvm::ArrayRef<clang::SourceLocation> Unwound,
          std::vector<const clang::Stmt *> &UnabstractedLoops);

/// The SV-COMP function that havocs a range of memory.
constexpr const char *AnyMemory = "__VERIFIER_nondet_memory";

class LoopModSet {
public:
  /// Analyzes Unit. Unwound holds the keyword locations of loops that the
  /// verifier will unwind; these do not become regions.
  LoopModSet(UnitCFAs &Unit, PointsTo &Pointers, bool TracksArrays = false,
             llvm::ArrayRef<clang::SourceLocation> Unwound = {});

  /// The code to abstract: the reachable loops that are entered only at their
  /// head, outer loops first, and one function on each cycle of the call graph.
  std::deque<Region> Regions;
  /// The loops that are not abstracted, because a jump enters them in the
  /// middle or because the verifier is to unwind them.
  std::vector<const clang::Stmt *> UnabstractedLoops;

  /// Returns a call in R or its callees that may free memory, or null.
  const clang::CallExpr *releaseIn(const Region &R);

  /// True if memory that is accessed through pointers is the same in every
  /// iteration: no region writes it, and no external function other than an
  /// input function writes memory.
  bool preservesMemory();

  /// True if main can reach function I.
  bool isReached(unsigned I) const { return Code.isReached(I); }
  /// Returns the indices of the functions that the loop or recursive function
  /// \p R may call, directly or indirectly.
  llvm::BitVector calledIn(const Region &R) {
    return Code.calledBy(Code.summaryOf(R));
  }
  /// True if following pointers from V may lead to an untracked object.
  bool reachesUntracked(const clang::VarDecl *V);
  /// Returns true if the memory that \p Call allocates is untracked, so that
  /// reads of it yield nondeterministic values.
  bool allocatesUntracked(const clang::CallExpr *Call) {
    return Pointers.targets(Call).intersects(Untracked);
  }
  /// True if the lvalue E may be a part of an untracked object.
  bool isUntracked(const clang::Expr *E);
  bool isUntracked(const clang::VarDecl *V) {
    return Untracked.test(Pointers.objectOf(V));
  }

  /// Returns `v` if Argument is `&v`, or null. A variable passed in this way to
  /// an external function is havocked at the call.
  static const clang::Expr *
  variablePassedByAddress(const clang::Expr *Argument);
  /// True if calls of the allocator F stay in the abstracted program instead of
  /// being havocked, because verifiers model F.
  static bool keepsCall(const clang::FunctionDecl &F);
  /// Returns p if E is `*p` or `p->m.n` for a variable p, or null.
  static const clang::VarDecl *pointerOfCell(const clang::Expr *E);

private:
  using Write = ProgramWrites::Write;
  using Summary = ProgramWrites::Summary;

  void plan(Region &R);
  void change(Region &R, PointsTo::Object O, bool IsOwn, const Write &W,
              bool IsDirect);
  void changeByPointer(Region &R, PointsTo::Object O, bool IsOwn,
                       const Write &W);
  void untrackExternalWrites(const clang::CallExpr &Call);
  void untrack(PointsTo::Object O);
  void untrackAll(const PointsTo::Objects &Set);

  UnitCFAs &Unit;
  PointsTo &Pointers;
  const ProgramWrites Code;
  const bool TracksArrays;
  /// The writes of the current region to local variables of its callers, which
  /// it cannot refer to by name.
  std::vector<std::pair<PointsTo::Object, Write>> Unnamed;
  /// The transitive callers of the function whose region is being planned.
  llvm::BitVector RegionCallers;
  PointsTo::Objects Untracked;
  bool Settled = false;
};

/// True if an object of type T can be havocked member by member.
bool canBeHavocked(clang::QualType T, const clang::ASTContext &Context);

} // namespace transver

#endif
