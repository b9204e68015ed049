//===- LoopModSet.h - What a loop may change, for the whole program -*- C++ -*-===//
//
// If one round is to speak for all rounds of a loop, it must begin in any state
// that a round can begin in: all that the loop may change has any value then. A
// region is a loop, or the body of a recursive function. Each object is
//
//   followed  if every region that may change it can name it at its head: as a
//             variable, or as a cell `*p` or `p->m` whose pointer the region
//             leaves alone; if arrays are followed, also as all of `a`, or of
//             what such a pointer leads into;
//   or not    and then whoever reads it, anywhere, gets any value, and nobody
//             writes it.
//
// A pointer never gets any value while something that it may point to is
// followed: what it could reach is not followed then. So no verifier has to
// know what is behind a pointer that may be anything.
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
  unsigned Function = 0; ///< index into the unit's functions
  /// The loop's statement, or its label if `goto` makes it; null for the body
  /// of a recursive function.
  const clang::Stmt *Head = nullptr;
  const Region *Outer = nullptr; ///< the loop around this one
  /// What the names mean at the head.
  llvm::DenseMap<const clang::IdentifierInfo *, const clang::NamedDecl *> Scope;
  /// What may change and can be named there, in the order of the text.
  llvm::SetVector<const clang::VarDecl *> Variables;
  std::vector<const clang::Expr *> Cells;
  /// Arrays, and pointers into blocks, of which any element may change.
  llvm::SetVector<const clang::VarDecl *> Arrays;

  bool isRecursion() const { return !Head; }
  /// It is the label of a loop that `goto` makes: then all of the function
  /// counts as the loop, and its rounds are those of one activation.
  bool isLabel() const;
  bool sees(const clang::VarDecl *V) const;
};

/// What the text of each function writes and calls, and whom that reaches.
class ProgramWrites {
public:
  /// A write, or a call of a function without a body that may write.
  struct Write {
    const clang::Expr *LValue = nullptr;
    const clang::CallExpr *Call = nullptr;
  };
  struct Summary {
    std::vector<Write> Writes;
    std::vector<const clang::VarDecl *> Initialised;
    std::vector<CallGraph::Node> Callees;
  };

  explicit ProgramWrites(UnitCFAs &Unit);

  const CallGraph &Graph;
  std::vector<Summary> Summaries; ///< By function.

  /// True if main can reach function I.
  bool isReached(unsigned I) const { return Reached.test(I); }
  /// The functions that may run by the calls of Own.
  llvm::BitVector calledBy(const Summary &Own) const;
  void summarise(const clang::Stmt *S, Summary &Into) const;
  /// What the code of R does itself, and perhaps what stands before a loop.
  Summary summaryOf(const Region &R) const;

private:
  const CallTargets &Calls;
  llvm::BitVector Reached;
};

/// See Changes::Regions and Changes::LeftAlone. What may change in them is still open.
std::deque<Region> regionsOf(const UnitCFAs &Unit, const ProgramWrites &Code,
                             llvm::ArrayRef<clang::SourceLocation> Unwound,
                             std::vector<const clang::Stmt *> &LeftAlone);

/// SV-COMP's function that gives memory any content.
constexpr const char *AnyMemory = "__VERIFIER_nondet_memory";

class Changes {
public:
  /// The loops whose keywords are in Unwound are left as they are.
  Changes(UnitCFAs &Unit, PointsTo &Pointers, bool FollowsArrays = false,
          llvm::ArrayRef<clang::SourceLocation> Unwound = {});

  /// The loops of all functions that main can reach and that are entered at
  /// their heads only, outer ones first, and a function of each recursion.
  std::deque<Region> Regions;
  /// Loops that are entered in the middle, and what else is left as it is.
  std::vector<const clang::Stmt *> LeftAlone;

  /// A call in R, or in what it calls, that may release memory; null if there is none.
  const clang::CallExpr *releaseIn(const Region &R);

  /// Whether memory that is reached through pointers holds in each round what it held
  /// before the loop: no region writes there, and no function without a body writes
  /// memory at all, but inputs.
  bool leavesMemory();

  /// True if function I can be called, by main or what it calls.
  bool isReached(unsigned I) const { return Code.isReached(I); }
  /// The functions that may run while R does.
  llvm::BitVector calledIn(const Region &R) {
    return Code.calledBy(Code.summaryOf(R));
  }
  /// True if something that V leads to is not followed.
  bool leadsToAny(const clang::VarDecl *V);
  /// True if the blocks that Call allocates are not followed.
  bool isAnyBlock(const clang::CallExpr *Call) {
    return Pointers.targets(Call).intersects(Any);
  }
  /// True if the lvalue E lies in an object that is not followed.
  bool isAny(const clang::Expr *E);
  bool isAny(const clang::VarDecl *V) { return Any.test(Pointers.objectOf(V)); }

  /// The variable that the lvalue E is a part of; null if it is reached through
  /// a pointer.
  static const clang::VarDecl *named(const clang::Expr *E);
  /// The variable whose address a call of a function without a body is given,
  /// which gets any value there; null if Argument is something else.
  static const clang::Expr *givenAway(const clang::Expr *Argument);
  /// True if verifiers know F, which allocates, as a C compiler does.
  static bool keepsCall(const clang::FunctionDecl &F);
  /// The pointer of a cell `*p`, `p->m.n`, if it is a variable.
  static const clang::VarDecl *pointerOfCell(const clang::Expr *E);

private:
  using Write = ProgramWrites::Write;
  using Summary = ProgramWrites::Summary;

  void plan(Region &R);
  void change(Region &R, PointsTo::Object O, bool IsOwn, const Write &W,
              bool IsDirect);
  void changeByPointer(Region &R, PointsTo::Object O, bool IsOwn,
                       const Write &W);
  void dropWritten(const clang::CallExpr &Call);
  void drop(PointsTo::Object O);
  void dropAll(const PointsTo::Objects &Set);

  UnitCFAs &Unit;
  PointsTo &Pointers;
  const ProgramWrites Code;
  const bool FollowsArrays;
  /// Variables that the region which is planned writes, and cannot name.
  std::vector<std::pair<PointsTo::Object, Write>> Unnamed;
  /// The transitive callers of the function whose region is being planned.
  llvm::BitVector RegionCallers;
  PointsTo::Objects Any;
  bool Settled = false;
};

/// Whether all of an object of type T can be given any value, member by member.
bool canBeAny(clang::QualType T, const clang::ASTContext &Context);

} // namespace transver

#endif
