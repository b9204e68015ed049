//===- Steps.h - The program as a condition sees it -------------*- C++ -*-===//
//
// A control-flow automaton has an edge for each operation; a condition sees
// only some of them, its *steps*: a declaration, an assignment, a call, a
// return, one outcome of an atomic condition. A call whose result is assigned
// or initialises a variable as it is makes one step with that, when control
// leaves. Conditions with a constant value are no steps.
//
// CPAchecker compares a switch with its labels one after the other, so for its
// conditions an edge of a switch is a sequence of steps. For those of a whole
// program steps are what CPAchecker does there (Mirror.h); Move says which.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_CONDITION_STEPS_H
#define TRANSVER_REDUCE_CONDITION_STEPS_H

#include "cfa/CFA.h"
#include "product/Product.h"
#include "reduce/condition/Condition.h"
#include "reduce/condition/CPAcheckerCFA.h"
#include "source/Ranges.h"
#include "source/TokenBuffer.h"
#include "llvm/ADT/DenseMap.h"
#include "llvm/ADT/STLFunctionalExtras.h"
#include <optional>

namespace transver {

struct Step {
  /// It is one outcome of a condition.
  bool IsBranch = false;
  /// Unlisted, it is stuttered over: the entry of a function, a label, the
  /// return to a caller.
  bool IsOptional = false;
  /// Of a branch: each way to write its condition (canonical), with the outcome
  /// that this step is; of all others the texts of the step (canonical), with
  /// true.
  llvm::SmallVector<std::pair<std::string, bool>, 2> Texts;
  /// The edges whose operations it is: of a call also the assignment's.
  llvm::SmallVector<const Edge *, 2> Edges;

  /// What a step is to a contracted condition.
  enum class Move {
    None,
    Passes,     ///< an edge with one of the texts of In stands there
    Branches,   ///< Outcome
    Equals,     ///< a switch is compared with Value: whether they are Equal
    OutOfRange, ///< it is not in `case Value ... Last`
    InRange,    ///< it is
    Calls,      ///< a function that a pointer may hold is about to be entered
    Enters,     ///< Callee, which a pointer may hold
    Returns,    ///< from a call, perhaps of no such function
    IsLost      ///< nobody knows which branches it is
  };
  Move M = Move::None;
  const Mirror::Around *In = nullptr;
  Mirror::Outcome Outcome = {nullptr, nullptr};
  /// Both outcomes lead to the same place, so CPAchecker may have left it out.
  bool IsIdle = false;
  bool IsEqual = false, IsByPointer = false;
  std::string Value, Last;
  const clang::FunctionDecl *Callee = nullptr;
};

/// The steps of one edge.
struct EdgeSteps {
  llvm::SmallVector<Step, 1> Steps;
  const Edge *E = nullptr;
  const CFA *C = nullptr;
  /// Seen after the operation (the outcome of a condition), else before it.
  bool After = false;
};

/// The steps of a unit, made on demand.
class ProgramSteps {
public:
  /// For which condition; null for our own form.
  ProgramSteps(UnitCFAs &Unit, const TokenBuffer &Tokens, Ranges &RangeOf,
               const Condition *For)
      : Unit(Unit), Context(Unit.Context), Tokens(Tokens), RangeOf(RangeOf),
        ForForeign(For && For->IsForeign),
        Texts(For && For->IsContracted ? &For->Texts : nullptr) {}

  /// By edge of C. Valid until the object dies.
  const std::vector<EdgeSteps> &of(const CFA &C);
  /// C is about to die.
  void forget(const CFA &C) { Known.erase(&C); }

  /// Whether a transition's trigger matches a step of the edge In.
  bool matches(const ConditionTransition &T, const Step &S,
               const EdgeSteps &In) const;
  /// Calls Visit with each place that `PLACE` may name In's steps by.
  static void forEachPlace(const EdgeSteps &In,
                           llvm::function_ref<void(clang::SourceLocation)>);
  /// Whether T waits for a step of the same condition with the other outcome.
  static bool isSibling(const ConditionTransition &T, const Step &S);

private:
  EdgeSteps make(const CFA &C, const Edge &E);
  void addTexts(const Edge &E, Step &S) const;
  void addBranchTexts(const clang::Expr *Atom, bool Truth, Step &S) const;
  void addSwitch(const CFA &C, const Edge &E, EdgeSteps &Into) const;
  std::string source(const clang::Stmt *S, bool WithEnd) const;
  bool hasLabel(const EdgeLabel &L, const Step &S, const EdgeSteps &In) const;
  bool holds(const Trigger &T, const Step &S, const EdgeSteps &In) const;
  bool isAt(llvm::StringRef Place, const EdgeSteps &In) const;

  // MirroredSteps.cpp.
  /// What CPAchecker makes of one function.
  struct Mirrored {
    Mirror Of;
    llvm::DenseSet<const clang::Stmt *> Idle; ///< atoms, see Step::IsIdle
  };
  const Mirrored &mirrorOf(const clang::FunctionDecl &F);
  EdgeSteps makeMirrored(const CFA &C, const Edge &E);
  void addMirroredSwitch(const CFA &C, const Edge &E, EdgeSteps &Into) const;

  UnitCFAs &Unit;
  clang::ASTContext &Context;
  const TokenBuffer &Tokens;
  Ranges &RangeOf;
  bool ForForeign;
  const TextTable *Texts; ///< of a contracted condition, else null
  llvm::DenseMap<const clang::FunctionDecl *, std::unique_ptr<Mirrored>>
      Mirrors;
  llvm::DenseMap<const CFA *, std::unique_ptr<std::vector<EdgeSteps>>> Known;
  /// Of the function that is looked at: the assignment or declaration that
  /// takes a call's result as it is.
  llvm::DenseMap<const clang::Expr *, const Edge *> TakerOf;
};

/// Where the step of In stands, by which it is named.
clang::PresumedLoc placeOfStep(const EdgeSteps &In);

/// A trigger that matches the step of In, and perhaps others at the same place;
/// empty if it has no place.
std::string triggerOf(const EdgeSteps &In);

/// Why the edges of Unit do not tell which step comes behind which; empty if they
/// do.
std::string whyNoOrder(UnitCFAs &Unit);

/// An operation that changes something.
bool isAssignment(const clang::Stmt *S);
std::string valueText(const llvm::APSInt &Value);

/// All spellings of a part of the source, canonical: as the compiler has it,
/// and as it was written.
void addSpellings(clang::SourceRange Range, TokenRange Expanded,
                  const TokenBuffer &Tokens, const clang::ASTContext &Context,
                  std::vector<std::string> &Into);

/// The declarations of what lives as long as the program, canonical.
llvm::StringSet<> lastingDeclarations(clang::ASTContext &Context,
                                      const TokenBuffer &Tokens);

} // namespace transver

#endif
