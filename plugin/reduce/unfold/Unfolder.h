//===- Unfolder.h - Implementation of function unfolding --------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// Unfolder traverses pairs of a control point and a state, and emits the
// statements that it encounters. Each pair is emitted once per copy of its
// region; later arrivals jump to it. Jump targets that the traversal has not
// reached are emitted at the end of their copy.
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

/// One emitted copy of a declaration's scope, that is, of the declaration and
/// the rest of its block. The member Region is the declaration, or null for the
/// function's outermost level.
struct RegionCopy {
  using State = Residual::State;
  const clang::DeclStmt *Region = nullptr;
  RegionCopy *Outer = nullptr;
  std::map<std::pair<ControlPoint, State>, CodeLabel> Labels;
  std::set<std::pair<ControlPoint, State>> Written;
  std::vector<std::pair<ControlPoint, State>> Requested;
  /// For each control point, the automaton states in which some jump targets
  /// that point. takeRequested() removes the states from this queue.
  std::map<ControlPoint, std::deque<State>> Waiting;
  /// The copies of nested scopes that a jump enters without executing their
  /// declaration, keyed by that declaration.
  std::map<const clang::DeclStmt *, std::vector<std::unique_ptr<RegionCopy>>>
      Entered;
  /// True once all code of this copy has been emitted. Later jumps into the
  /// same scope need a new copy.
  bool IsFinished = false;

  /// Removes and returns the next automaton state in which a jump targets \p P
  /// and for which no code has been emitted yet. Returns no value if there is
  /// none.
  std::optional<State> takeRequested(ControlPoint P);
};

class Unfolder {
public:
  using State = Residual::State;

  Unfolder(Reduction &R, unsigned I, State Entry, const UnfoldNames &Names)
      : Product(R.Product), Tokens(R.Tokens), RangeOf(R.RangeOf),
        Fresh(R.Fresh), Names(Names), I(I), Entry(Entry), C(R.Unit.get(I)),
        F(*C.Function), Where(F), Eval(R.Unit, R.Steps, Product, I),
        Text(Tokens, RangeOf, Names, Result) {}

  Unfolded run();

private:
  using Copy = RegionCopy;
  using Stops = std::set<ControlPoint>;
  using Continuation = std::function<void(State, CodeList &)>;
  static constexpr CodeLabel EndLabel = 0;

  // UnfoldSteps.cpp: labels, jumps and statements without substatements.

  /// Returns the automaton state \p S as merged or simplified at the control
  /// point \p P (see Residual::at).
  State normalize(ControlPoint P, State S);
  /// Like normalize(), for the exit of the function.
  State atExit(State S) { return Product.at(I, Entry, C.Exit, S); }
  State after(State S, EdgeId E) { return Product.after(S, I, E); }

  CodeLabel label(Copy &In, ControlPoint P, State S);
  /// Returns a jump from the scope copy \p In to the control point \p P in the
  /// automaton state \p S.
  ResidualCode jump(Copy &In, ControlPoint P, State S);
  Continuation jumpTo(Copy &In, ControlPoint P);

  /// Looks for an automaton state in which a jump targets \p Next but for which
  /// no code has been emitted yet. If there is one, sets \p P to \p Next and
  /// \p S to that state. Returns false if there is none, or if \p Next is in
  /// \p Stop or outside the scope \p In.
  bool continueAt(Copy &In, ControlPoint Next, ControlPoint &P, State &S,
                  const Stops &Stop);

  const Evaluation &evaluate(const clang::Expr *E, const clang::Stmt *Whole,
                             bool IsCondition, State S);

  /// \p End lists the automaton states in which an evaluation may finish. For
  /// all but the last, emits a test of the state variable and a jump to \p P in
  /// that state. Returns the last state, in which the caller continues emitting
  /// code, or Cut if no path continues.
  State dispatch(const Evaluation::End &End, ControlPoint P, Copy &In,
                 CodeList &Out);

  /// Like dispatch(), but also emits a jump to \p P for the last automaton
  /// state instead of returning that state.
  void leave(const Evaluation::End &End, ControlPoint P, Copy &In,
             CodeList &Out);

  /// Emits an expression statement. If the path ends before its outermost
  /// operation, only the operands are evaluated.
  void expression(const clang::Expr *E, const Evaluation &V, CodeList &Out);

  void returnStatement(const clang::ReturnStmt *R, State S, CodeList &Out);

  /// Returns true if the function may return in several states, and must
  /// therefore set the state variable.
  bool returnsState() const { return Product.exits(I, Entry).size() > 1; }
  /// Stores the exit state in the state variable if the caller needs it.
  void emitExitState(State S, CodeList &Out);

  /// Reports a problem if a static variable in \p D is emitted more than once.
  void countStatics(const clang::DeclStmt *D);

  // Unfold.cpp, UnfoldStatements.cpp and UnfoldLoops.cpp: the traversal.

  /// Emits the code that starts at the control point \p P in the automaton
  /// state \p S, until control reaches a point in \p Stop, leaves the scope
  /// \p In, or reaches code that was already emitted.
  void emitFrom(Copy &In, ControlPoint P, State S, CodeList &Out,
                const Stops &Stop);

  /// Emits the construct at \p P and advances \p P and \p S past it. Returns
  /// false if control does not fall through.
  bool step(Copy &In, ControlPoint &P, State &S, CodeList &Out,
            const Stops &Stop);

  /// Emits a branch on the condition \p E. If an outcome of \p E may lead to
  /// several automaton states, emits a separate branch for each operand of `&&`
  /// and `||`.
  void condition(const clang::Expr *E, const clang::Stmt *Whole, State S,
                 Copy &In, CodeList &Out, const Continuation &True,
                 const Continuation &False, ControlPoint IfTrue,
                 ControlPoint IfFalse);

  bool statement(Copy &In, ControlPoint &P, State &S, CodeList &Out,
                 const Stops &Stop);

  /// Emits \p E, the first or third clause of the `for` statement at \p P.
  bool forClause(Copy &In, const clang::Expr *E, ControlPoint &P, State &S,
                 CodeList &Out);

  bool declaration(Copy &In, const clang::DeclStmt *D, ControlPoint &P,
                   State &S, CodeList &Out, const Stops &Stop);

  bool ifStatement(Copy &In, const clang::IfStmt *S, ControlPoint &P,
                   State &From, CodeList &Out, const Stops &Stop);

  /// Emits the loop whose head is \p P: as a `while` loop if some path returns
  /// to the head in the same state, and otherwise as one unrolled iteration.
  bool loop(Copy &In, ControlPoint &P, State &S, CodeList &Out,
            const Stops &Stop);

  /// Returns true if the outcome true of \p V always reaches \p P in the state \p S.
  bool leadsTo(const Evaluation &V, ControlPoint P, State S);

  /// Handles a loop whose first iteration changes the automaton state from
  /// \p Here to \p Inside. If all further iterations stay in \p Inside, appends
  /// them to \p Iteration as a `do` loop. Otherwise emits nothing and returns
  /// false.
  bool emitStableLoop(Copy &In, const clang::Stmt *Loop,
                      const clang::Expr *Cond, ControlPoint First, State Inside,
                      State Here, CodeList &Iteration, const Stops &Own);

  bool doLoop(Copy &In, const clang::DoStmt *Do, ControlPoint &P, State &S,
              CodeList &Out, const Stops &Stop);

  bool switchStatement(Copy &In, const clang::SwitchStmt *S, ControlPoint &P,
                       State &From, CodeList &Out, const Stops &Stop);

  /// Emits the code for those jump targets in the scope copy \p In for which no
  /// code has been emitted yet.
  void finish(Copy &In, CodeList &Out);

  Residual &Product;
  const TokenBuffer &Tokens;
  Ranges &RangeOf;
  transver::Names &Fresh;
  const UnfoldNames &Names;
  const unsigned I;
  const State Entry;
  const CFA &C;
  const clang::FunctionDecl &F;
  Layout Where;
  Evaluator Eval;
  Unfolded Result;
  StatementText Text;
  CodeLabel NextLabel = EndLabel + 1;
  llvm::DenseMap<const clang::VarDecl *, unsigned> StaticCopies;
  unsigned Nesting = 0, Fragments = 0;
};

} // namespace transver

#endif
