//===- Automaton.h - Instrumentation automata -------------------*- C++ -*-===//
// SPDX-License-Identifier: Apache-2.0
//
// An instrumentation automaton (TransVer, section 4) is a tuple (Q, q0, Var,
// delta, alpha): states, an initial state, automaton variables, transitions
// and, for each state, the locations at which it acts. A transition has a
// pattern that is matched against the operation of a control-flow edge, an
// operation to weave, and a placement before or after the edge.
//
// The syntax is CPAchecker's specification language with the extensions in
// docs/automata.md. OBSERVER and CONTROL automata have CPAchecker's semantics.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_AUTOMATON_H
#define TRANSVER_AUTOMATON_AUTOMATON_H

#include "automaton/CExpr.h"
#include "llvm/ADT/STLExtras.h"
#include <memory>
#include <string>
#include <vector>

namespace transver {

/// The condition under which a transition fires: a tree of atoms combined by
/// `&&`, `||` and `!`.
struct Trigger {
  enum class Kind {
    /// `TRUE` (or `true`, as in the TransVer paper): matches any CFA edge.
    True,
    False, ///< `FALSE`
    /// `MATCH "text"`: the source text of the edge equals the field Text.
    Text,
    /// `MATCH [regex]`: the whole source text of the edge matches the regular
    /// expression in the field Text.
    Regex,
    /// `MATCH {C pattern}`: the edge's operation matches the field Pattern.
    Pattern,
    /// `MATCH LABEL name` or `MATCH LABEL [regex]`: matches a C label. The
    /// field Text holds the name or, if IsRegex is set, the regular expression.
    Label,
    /// `MATCH FUNCTIONCALL "f"`: a call of a defined function, or the entry of
    /// main
    FunctionCall,
    Entry,         ///< `MATCH ENTRY`: entry of the program
    Exit,          ///< `MATCH EXIT`: end of the program
    FunctionEntry, ///< `MATCH FUNCTION_ENTRY`: entry of any function
    FunctionExit,  ///< `MATCH FUNCTION_EXIT`: return from any function
    Cond,          ///< `cond`: at a loop head, the loop condition is true
    NotCond,       ///< `!cond`: at a loop head, the loop condition is false
    Branch,    ///< `BRANCH`: an outcome of an atomic condition or of a switch
    Statement, ///< `STATEMENT`: the start of a statement
    AnyText,   ///< `.*`: any edge that carries an operation
    /// Matches a program location. In a condition automaton this is written
    /// `PLACE "file:line:column"`, and the field Text holds the location. In
    /// other automata it is `CHECK(location, "functionName==f")`, and the field
    /// Other holds the function name.
    Place,
    /// `HOLDS`: the true outcome of a branch. Only in condition automata.
    Holds,
    /// `FAILS`: the false outcome of a branch. Only in condition automata.
    Fails,
    /// `x == y`: compares the two automaton variables named by the fields Text
    /// and Other. CPAchecker's condition files use this for their branch
    /// counter.
    Equal,
    /// A test of automaton variables, such as `x == 3` or `held[$1]`, stored in
    /// the field Expr.
    Test,
    /// `COVERS_LINES(1 2 3)`: matches edges by the source line numbers in the
    /// field Lines.
    CoversLines,
    Not,
    And,
    Or ///< Not, And and Or combine the triggers in Operands.
  };
  Kind K;
  TextRange Range;
  /// For a regular expression, Other holds its spelling, with escapes.
  std::string Text, Other;
  bool IsRegex = false;
  CPattern Pattern;
  std::unique_ptr<CExpr> Expr;
  std::vector<unsigned> Lines;
  std::vector<std::unique_ptr<Trigger>> Operands;

  Trigger(Kind K, TextRange Range) : K(K), Range(Range) {}
};

/// `WHERE SIGNED($0) && WIDTH($1) <= 32`: a condition on the types of captures.
struct TypeTest {
  enum class Kind {
#define TEST(WORD, KIND) KIND,
#include "automaton/TypeTests.def"
    Not,
    And,
    Or ///< Not, And and Or combine the type tests in Operands.
  };
  Kind K;
  TextRange Range;
  /// The number n of the capture `$n` whose type is tested.
  unsigned Capture = 0;
  /// For a WIDTH test, the operator that compares the width with Value: ==, !=,
  /// <, <=, > or >=.
  std::string Op;
  unsigned Value = 0;
  std::vector<std::unique_ptr<TypeTest>> Operands;

  TypeTest(Kind K, TextRange Range) : K(K), Range(Range) {}
};

/// Returns true if the trigger or type test Of contains a node of kind K.
template <typename Tree> bool mentions(const Tree &Of, typename Tree::Kind K) {
  if (Of.K == K)
    return true;
  for (const std::unique_ptr<Tree> &Part : Of.Operands)
    if (mentions(*Part, K))
      return true;
  return false;
}

/// One action of a transition. A transition's actions run in the order in which
/// they are written.
struct Action {
  enum class Kind {
    Assert, ///< `ASSERT {e}` or `ASSERT e`: an error unless Expr holds
    Assume, ///< `ASSUME {e}`: the path ends unless Expr holds
    Do,     ///< `DO {stmts}` or `DO x = e`: executes the statements in Body.
    Print,  ///< `PRINT "..."`: no effect on the program
    /// `DOUBT "..."`: declares that the matched operation is not checked.
    /// Message explains which violations may be missed.
    Caveat,
  };
  Kind K;
  TextRange Range;
  std::unique_ptr<CExpr> Expr;
  std::unique_ptr<CStmt> Body;
  std::string Text; ///< the text between the braces
  /// `ASSERT {e} "..."`: the message for a failure. If empty,
  /// Automaton::DefaultMessage is used.
  std::string Message;
  TextRange MessageRange;
  /// `DOUBT "..." TEXTS`: the soundness caveat applies only if an argument of
  /// the call may not be a valid string.
  bool IfNonString = false;
};

enum class Placement {
  /// Neither BEFORE nor AFTER is given, so the kind of the automaton determines
  /// the placement.
  Default,
  Before,
  After
};

struct Transition {
  enum class Target {
    State,
    Error,
    Stop,
    Break,
    Goal ///< a numbered coverage goal; the state does not change
  };
  TextRange Range; ///< The source range from MATCH to the end of the target.
  std::unique_ptr<Trigger> When;
  /// The `WHERE` condition on the types of captures, or null.
  std::unique_ptr<TypeTest> Where;
  Placement Place = Placement::Default;
  std::vector<Action> Actions;
  Target To = Target::State;
  unsigned ToState = 0; ///< index into Automaton::States, for Target::State
  /// For Target::Error, the message in `ERROR("...")`. Empty for a plain
  /// `ERROR`.
  std::string ErrorMessage;
  TextRange TargetRange;
};

/// The kinds of program location at which a state's transitions can fire. This
/// is the state annotation alpha of the TransVer paper.
enum class At {
  True,
  False,
  LoopHead,
  Init,
  FunctionEntry,
  FunctionExit,
  Exit
};

struct State {
  std::string Name;
  TextRange Range; ///< location of the name
  /// `TARGET STATE`: entering this state violates the property.
  bool IsTarget = false;
  /// `ACCEPTING STATE`: paths that reach it are already verified.
  bool IsAccepting = false;
  /// `PENDING STATE`: no execution may stay in it forever (Liveness.h).
  bool IsPending = false;
  /// `FAIR STATE`: a pending state. Only executions that enter a fair state
  /// infinitely often count as liveness violations (Liveness.h).
  bool IsFair = false;
  /// `USEFIRST`: take the first matching transition. Otherwise choose among all
  /// matching transitions nondeterministically.
  bool UseFirst = false;
  At Where = At::True;
  std::vector<Transition> Transitions;
};

/// A variable of the automaton, declared as in `LOCAL int spent = 0;`.
struct Local {
  TextRange Range;
  std::string Name;
  /// The storage class: `auto` for one copy per function call, `_Thread_local`
  /// or `__thread` for one copy per thread, otherwise empty.
  std::string Storage;
  /// The declaration's text before the name ("int ", "int (*").
  std::string Prefix;
  /// The text between the name and the initializer ("", "[3]", ")(void)").
  std::string Suffix;
  std::string Init; ///< the initializer's text, empty if none
};

/// A snapshot of the program state, declared as in `SHADOW state;`. Actions
/// take the snapshot with `SAVE(state)` and compare the current state against
/// it with `DIFFERS(state)`.
struct Shadow {
  TextRange Range;
  std::string Name;
};

/// `BLOCKS live;`: a set of memory blocks that operations update and query.
struct BlockSet {
  TextRange Range;
  std::string Name;
};

/// `LOCAL set<string> held = ["a"];`: a set of strings or integers.
struct ElementSet {
  TextRange Range;
  std::string Name;
  bool HoldsStrings = false;
  std::vector<std::string> Init; ///< strings, or integers in decimal
};

struct Automaton {
  /// The kind of automaton. A Condition describes executions that are already
  /// verified (docs/reducers.md). The other kinds are inserted into the
  /// program as instrumentation.
  enum class Kind { Observer, Control, Instrumentation, Condition };
  enum class Each { Program, Loop, Function, Allocation };
  Kind K = Kind::Observer;
  Each ForEach = Each::Program;
  std::string Name;
  TextRange NameRange;
  std::string Property; ///< `PROPERTY "F end"`, empty if none
  /// `SOURCE "sha256:…"`: for a condition automaton, the hash of the source
  /// file that it describes. Empty if the automaton is not tied to a file.
  std::string Program;
  TextRange ProgramRange;
  /// `EXECUTED;`: the paths that this condition automaton accepts were only
  /// tested, not verified.
  bool IsExecuted = false;
  /// `DOUBT "…"`: a soundness caveat, which explains why finding no violation
  /// does not prove the property. Empty if there is no caveat.
  std::string Caveat;
  /// `DOUBT "…" ENDLESS`: the soundness caveat concerns only non-terminating
  /// executions.
  bool IfEndless = false;
  /// `DOUBT "…" LITERALS`: the soundness caveat applies only if a string
  /// literal may be modified.
  bool IfLiterals = false;
  /// `SAYS "..."`: the message for assertions that have none of their own.
  std::string DefaultMessage;
  TextRange DefaultMessageRange;
  /// `DEFAULT 4 "signed overflow"`: the property is among those checked when
  /// the user selects none. Rank (here 4) is its position in that list, and
  /// Finds is the name of the violation that it detects. Rank is 0 for a
  /// property that is checked only on request.
  unsigned Rank = 0;
  std::string Finds;
  /// `DEFAULT ... PROGRAM`: not a default when single functions are checked.
  bool IsOnlyForPrograms = false;
  /// `DEFAULT ... THREADS`: a default only for programs that start threads.
  bool IsOnlyForThreads = false;
  /// `DEFAULT ... RECOVERS`: the other properties are still checked after a
  /// violation.
  bool Recovers = false;
  /// `NATIVE "cbmc --signed-overflow-check"`: engines with a built-in check for
  /// this property, each with the options that enable it.
  std::vector<std::string> Native;
  std::vector<Local> Locals;
  std::vector<Shadow> Shadows;
  std::vector<BlockSet> BlockSets;
  std::vector<ElementSet> ElementSets;
  std::vector<State> States;
  unsigned Initial = 0;

  template <typename Predicate> bool anyTransition(Predicate Is) const {
    return llvm::any_of(States, [&](const State &S) {
      return llvm::any_of(S.Transitions, Is);
    });
  }
  /// Returns true for OBSERVER and CONTROL automata.
  bool usesCPAcheckerSemantics() const {
    return K == Kind::Observer || K == Kind::Control;
  }

  /// Returns true if a separate instance of the automaton is created for each
  /// loop or for each function.
  bool isPerLoopOrFunction() const {
    return ForEach == Each::Loop || ForEach == Each::Function;
  }
};

} // namespace transver

#endif
