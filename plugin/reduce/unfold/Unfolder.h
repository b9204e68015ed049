//===- Unfolder.h - The walk that unfolds one function ----------*- C++ -*-===//
//
// The walk (Unfolder) goes from place to place of the source in a state, and writes
// what it meets. A place in a state is written once in each copy of its region;
// whoever comes there later jumps (Jumps). What was asked for by a jump, and was not
// met, is written at the end of its copy. What has no statement within it needs no
// walk (SimpleSteps).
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
#include <set>

namespace transver {

/// A region as it is written once; the function itself has none.
struct RegionCopy {
  using State = Residual::State;
  const clang::DeclStmt *Region = nullptr;
  RegionCopy *Outer = nullptr;
  std::map<std::pair<ControlPoint, State>, CodeLabel> Labels;
  std::set<std::pair<ControlPoint, State>> Written;
  std::vector<std::pair<ControlPoint, State>> Asked;
  /// The same by place, as far as takeAsked has not come yet.
  std::map<ControlPoint, std::deque<State>> Waiting;
  /// Regions in it that are entered by jumps behind their declaration.
  std::map<const clang::DeclStmt *, std::vector<std::unique_ptr<RegionCopy>>>
      Entered;
  bool IsFinished = false; ///< no place of it can be asked for any more

  /// The next state that was asked for at P and is not written; each once.
  std::optional<State> takeAsked(ControlPoint P);
};

/// The places of function I, which was entered in one state, and their labels.
class Jumps {
public:
  using State = Residual::State;
  using Copy = RegionCopy;
  using Stops = std::set<ControlPoint>;
  static constexpr CodeLabel EndLabel = 0;

  Jumps(Residual &Product, unsigned I, State Entry, const CFA &C, Layout &Where)
      : Product(Product), I(I), Entry(Entry), C(C), Where(Where) {}

  /// The state at a place: united with others, or residual.
  State normal(ControlPoint P, State S);
  /// The same where the function returns.
  State atExit(State S) { return Product.at(I, Entry, C.Exit, S); }
  State after(State S, EdgeId E) { return Product.after(S, I, E); }

  CodeLabel label(Copy &In, ControlPoint P, State S);
  ResidualCode jump(Copy &In, ControlPoint P, State S);

  /// After a construct: goes on at Next in a state that was asked for, if that
  /// is not written yet.
  bool continueAt(Copy &In, ControlPoint Next, ControlPoint &P, State &S,
                  const Stops &Stop);

private:
  /// The label of a place for a jump from In.
  CodeLabel target(Copy &In, ControlPoint P, State S);

  Residual &Product;
  const unsigned I;
  const State Entry;
  const CFA &C;
  Layout &Where;
  CodeLabel NextLabel = 1;
};

/// Writes what is evaluated as one, and the way from there to the next place.
class SimpleSteps {
public:
  using State = Residual::State;
  using Copy = RegionCopy;

  /// HandsBack: the caller of F asks in which state it returns.
  SimpleSteps(const clang::FunctionDecl &F, Evaluator &Eval, Jumps &Places,
              Ranges &RangeOf, StatementText &Text, const UnfoldNames &Names,
              Unfolded &Result, bool HandsBack)
      : F(F), Eval(Eval), Places(Places), RangeOf(RangeOf), Text(Text),
        Names(Names), Result(Result), HandsBack(HandsBack) {}

  const Evaluation &evaluate(const clang::Expr *E, const clang::Stmt *Whole,
                             bool IsCondition, State S);

  /// Goes on at P in the states of an end: by the place, or by the variable.
  /// The last one is left to the caller, which goes on there; Cut if nothing is
  /// left.
  State goOn(const Evaluation::End &End, ControlPoint P, Copy &In,
             CodeList &Out);

  /// The same, with a jump to P for the last one.
  void leave(const Evaluation::End &End, ControlPoint P, Copy &In,
             CodeList &Out);

  /// An expression as a statement. What is cut as a whole is evaluated up to
  /// there.
  void expression(const clang::Expr *E, const Evaluation &V, CodeList &Out);

  void returnStatement(const clang::ReturnStmt *R, State S, CodeList &Out);
  bool fallOff(State S, CodeList &Out);

  /// A static variable can be written once.
  void countStatics(const clang::DeclStmt *D);

private:
  /// Tells the caller in which state the function returns, if it asks.
  void handBack(State S, CodeList &Out);

  const clang::FunctionDecl &F;
  Evaluator &Eval;
  Jumps &Places;
  Ranges &RangeOf;
  StatementText &Text;
  const UnfoldNames &Names;
  Unfolded &Result;
  const bool HandsBack;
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
               Names.HandsBack(I, Entry)) {}

  Unfolded run(State Entry, llvm::StringRef LabelStem);

private:
  using Copy = RegionCopy;
  using Stops = Jumps::Stops;

  /// Writes what happens from P in state S on, until control goes to one of
  /// Stop, out of the region, or to where it was written before.
  void chain(Copy &In, ControlPoint P, State S, CodeList &Out,
             const Stops &Stop);

  /// Executes what is next at P; P and S are then where control goes. False if
  /// the chain ends here.
  bool step(Copy &In, ControlPoint &P, State &S, CodeList &Out,
            const Stops &Stop);

  using GoOn = std::function<void(State, CodeList &)>;

  /// A condition in control position. Where one outcome comes in several
  /// states, each atom gets a branch of its own.
  void condition(const clang::Expr *E, const clang::Stmt *Whole, State S,
                 Copy &In, CodeList &Out, const GoOn &True, const GoOn &False,
                 ControlPoint IfTrue, ControlPoint IfFalse);

  bool statement(Copy &In, ControlPoint &P, State &S, CodeList &Out,
                 const Stops &Stop);

  bool declaration(Copy &In, const clang::DeclStmt *D, ControlPoint &P,
                   State &S, CodeList &Out, const Stops &Stop);

  bool ifStatement(Copy &In, const clang::IfStmt *S, ControlPoint &P,
                   State &From, CodeList &Out, const Stops &Stop);

  /// At the head of a loop: a `while` if some path comes back in this state,
  /// else one unfolded round.
  bool loop(Copy &In, ControlPoint &P, State &S, CodeList &Out,
            const Stops &Stop);

  /// From here on the rounds of Loop are all in one state, which is not that of
  /// its head: then they are a `do` loop. False, and nothing is written, if it
  /// is not so.
  bool settles(Copy &In, const clang::Stmt *Loop, const clang::Expr *Cond,
               ControlPoint First, State Inside, State Here, CodeList &Round,
               const Stops &Own);

  bool doLoop(Copy &In, const clang::DoStmt *Do, ControlPoint &P, State &S,
              CodeList &Out, const Stops &Stop);

  bool switchStatement(Copy &In, const clang::SwitchStmt *S, ControlPoint &P,
                       State &From, CodeList &Out, const Stops &Stop);

  /// Writes what was asked for in a copy and is not written yet.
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
  unsigned Nesting = 0, Chains = 0;
};

} // namespace transver

#endif
