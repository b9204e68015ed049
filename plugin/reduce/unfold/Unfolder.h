//===- Unfolder.h - Implementation of function unfolding --------*- C++ -*-===//
//
// Unfolder traverses pairs of a control point and a state, and emits the
// statements that it encounters. Each pair is emitted once per copy of its
// region; later arrivals jump to it (Jumps). Jump targets that the traversal
// has not reached are emitted at the end of their copy. Statements without
// substatements are handled by SimpleSteps.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_REDUCE_UNFOLD_UNFOLDER_H
#define TRANSVER_REDUCE_UNFOLD_UNFOLDER_H

#include "reduce/unfold/Layout.h"
#include "reduce/unfold/StatementText.h"
#include "reduce/unfold/Unfold.h"
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>

namespace transver {

/// One emitted copy of a region: a declaration and the rest of its block.
/// Region is null for the function's outermost level.
struct RegionCopy {
  using State = Residual::State;
  const clang::DeclStmt *Region = nullptr;
  RegionCopy *Outer = nullptr;
  std::map<std::pair<ControlPoint, State>, CodeLabel> Labels;
  std::set<std::pair<ControlPoint, State>> Written;
  std::vector<std::pair<ControlPoint, State>> Requested;
  /// For each control point, the states in which a jump targets it and that
  /// takeRequested() has not returned yet.
  std::map<ControlPoint, std::deque<State>> Waiting;
  /// The nested regions that are entered by a jump past their declaration.
  std::map<const clang::DeclStmt *, std::vector<std::unique_ptr<RegionCopy>>>
      Entered;
  /// True if the copy is complete and no jump into it may be added.
  bool IsFinished = false;

  /// Removes and returns the next state in which a jump targets P and for which
  /// no code has been emitted.
  std::optional<State> takeRequested(ControlPoint P);
};

/// Allocates labels and creates jumps for one instance of function I.
class Jumps {
public:
  using State = Residual::State;
  using Copy = RegionCopy;
  using Stops = std::set<ControlPoint>;
  static constexpr CodeLabel EndLabel = 0;

  Jumps(Residual &Product, unsigned I, State Entry, const CFA &C, Layout &Where)
      : Product(Product), I(I), Entry(Entry), C(C), Where(Where) {}

  /// Normalizes the state S at P (see Residual::at).
  State normalize(ControlPoint P, State S);
  /// Normalizes the state S at the function's exit.
  State atExit(State S) { return Product.at(I, Entry, C.Exit, S); }
  State after(State S, EdgeId E) { return Product.after(S, I, E); }

  CodeLabel label(Copy &In, ControlPoint P, State S);
  ResidualCode jump(Copy &In, ControlPoint P, State S);

  /// Sets P and S to continue at Next, in a state that is a jump target there
  /// but has no code yet. Returns false if there is none, or if the caller must
  /// stop at Next.
  bool continueAt(Copy &In, ControlPoint Next, ControlPoint &P, State &S,
                  const Stops &Stop);

private:
  /// Returns the label for a jump from In to P in state S.
  CodeLabel target(Copy &In, ControlPoint P, State S);

  Residual &Product;
  const unsigned I;
  const State Entry;
  const CFA &C;
  Layout &Where;
  CodeLabel NextLabel = 1;
};

/// Emits statements that are evaluated as a unit, and the transfer to the next
/// control point.
class SimpleSteps {
public:
  using State = Residual::State;
  using Copy = RegionCopy;

  /// If ReturnsState is set, F stores its exit state in the state variable.
  SimpleSteps(const clang::FunctionDecl &F, Evaluator &Eval, Jumps &Places,
              Ranges &RangeOf, StatementText &Text, const UnfoldNames &Names,
              Unfolded &Result, bool ReturnsState)
      : F(F), Eval(Eval), Places(Places), RangeOf(RangeOf), Text(Text),
        Names(Names), Result(Result), ReturnsState(ReturnsState) {}

  const Evaluation &evaluate(const clang::Expr *E, const clang::Stmt *Whole,
                             bool IsCondition, State S);

  /// Emits jumps to P for all but the last of End's states, testing the state
  /// variable. Returns the last state, in which the caller continues, or Cut if
  /// there is none.
  State dispatch(const Evaluation::End &End, ControlPoint P, Copy &In,
                 CodeList &Out);

  /// Like dispatch(), but also jumps to P in the last state.
  void leave(const Evaluation::End &End, ControlPoint P, Copy &In,
             CodeList &Out);

  /// Emits an expression statement. If the path ends before its outermost
  /// operation, only the operands are evaluated.
  void expression(const clang::Expr *E, const Evaluation &V, CodeList &Out);

  void returnStatement(const clang::ReturnStmt *R, State S, CodeList &Out);
  bool fallOff(State S, CodeList &Out);

  /// Reports a problem if a static variable in D is emitted more than once.
  void countStatics(const clang::DeclStmt *D);

private:
  /// Stores the exit state in the state variable if the caller needs it.
  void emitExitState(State S, CodeList &Out);

  const clang::FunctionDecl &F;
  Evaluator &Eval;
  Jumps &Places;
  Ranges &RangeOf;
  StatementText &Text;
  const UnfoldNames &Names;
  Unfolded &Result;
  const bool ReturnsState;
  llvm::DenseMap<const clang::VarDecl *, unsigned> StaticCopies;
};

class Unfolder {
public:
  using State = Residual::State;

  Unfolder(UnitCFAs &Unit, ProgramSteps &Steps, Residual &Product,
           const TokenBuffer &Tokens, Ranges &RangeOf, unsigned I, State Entry,
           const UnfoldNames &Names)
      : Tokens(Tokens), RangeOf(RangeOf), C(Unit.get(I)), F(*C.Function),
        Where(F), Eval(Unit, Steps, Product, I),
        Text(Tokens, RangeOf, Names, Result),
        Places(Product, I, Entry, C, Where),
        Simple(F, Eval, Places, RangeOf, Text, Names, Result,
               Names.ReturnsState(I, Entry)) {}

  Unfolded run(State Entry, llvm::StringRef LabelStem);

private:
  using Copy = RegionCopy;
  using Stops = Jumps::Stops;

  /// Emits the code from P in state S until control reaches a point in Stop,
  /// leaves the region, or reaches code that was already emitted.
  void emitFrom(Copy &In, ControlPoint P, State S, CodeList &Out,
                const Stops &Stop);

  /// Emits the construct at P and advances P and S past it. Returns false if
  /// control does not fall through.
  bool step(Copy &In, ControlPoint &P, State &S, CodeList &Out,
            const Stops &Stop);

  using Continuation = std::function<void(State, CodeList &)>;

  /// Emits a branch on E. If one outcome has several states, emits a separate
  /// branch for each atom.
  void condition(const clang::Expr *E, const clang::Stmt *Whole, State S,
                 Copy &In, CodeList &Out, const Continuation &True,
                 const Continuation &False, ControlPoint IfTrue,
                 ControlPoint IfFalse);

  bool statement(Copy &In, ControlPoint &P, State &S, CodeList &Out,
                 const Stops &Stop);

  bool declaration(Copy &In, const clang::DeclStmt *D, ControlPoint &P,
                   State &S, CodeList &Out, const Stops &Stop);

  bool ifStatement(Copy &In, const clang::IfStmt *S, ControlPoint &P,
                   State &From, CodeList &Out, const Stops &Stop);

  /// Emits the loop whose head is P: as a `while` loop if some path returns to
  /// the head in the same state, and otherwise as one unrolled iteration.
  bool loop(Copy &In, ControlPoint &P, State &S, CodeList &Out,
            const Stops &Stop);

  /// If all further iterations of Loop are in the state Inside, which differs
  /// from the state Here at its head, emits them as a `do` loop. Otherwise
  /// emits nothing and returns false.
  bool emitStableLoop(Copy &In, const clang::Stmt *Loop,
                      const clang::Expr *Cond, ControlPoint First, State Inside,
                      State Here, CodeList &Iteration, const Stops &Own);

  bool doLoop(Copy &In, const clang::DoStmt *Do, ControlPoint &P, State &S,
              CodeList &Out, const Stops &Stop);

  bool switchStatement(Copy &In, const clang::SwitchStmt *S, ControlPoint &P,
                       State &From, CodeList &Out, const Stops &Stop);

  /// Emits the code for the jump targets in In that have none yet.
  void finish(Copy &In, CodeList &Out);

  const TokenBuffer &Tokens;
  Ranges &RangeOf;
  const CFA &C;
  const clang::FunctionDecl &F;
  Layout Where;
  Evaluator Eval;
  Unfolded Result;
  StatementText Text;
  Jumps Places;
  SimpleSteps Simple;
  unsigned Nesting = 0, Fragments = 0;
};

} // namespace transver

#endif
