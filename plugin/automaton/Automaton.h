//===- Automaton.h - Instrumentation automata -------------------*- C++ -*-===//
//
// An instrumentation automaton (TransVer, section 4) is a tuple (Q, q0, Var,
// delta, alpha): states, an initial state, automaton variables, transitions
// and, for each state, the locations at which it acts. A transition has a
// pattern that is matched against the operation of a control-flow edge, an
// operation to weave, and a placement before or after the edge.
//
// The syntax is CPAchecker's specification language with the extensions in
// docs/reference/automata.md. OBSERVER and CONTROL automata have CPAchecker's semantics.
//
//===----------------------------------------------------------------------===//

#ifndef TRANSVER_AUTOMATON_AUTOMATON_H
#define TRANSVER_AUTOMATON_AUTOMATON_H

#include "automaton/CExpr.h"
#include <memory>
#include <string>
#include <vector>

namespace transver {

/// The condition under which a transition fires: a tree of atoms combined by
/// `&&`, `||` and `!`.
struct Trigger {
  enum class Kind {
    True,    ///< `TRUE` or the paper's `true`: any edge
    False,   ///< `FALSE`
    Text,    ///< `MATCH "text"`: the edge's whole source text (Text)
    Regex,   ///< `MATCH [regex]`: the edge's whole source text (Text)
    Pattern, ///< `MATCH {C pattern}` (Pattern)
    Label,   ///< `MATCH LABEL name` or `MATCH LABEL [regex]` (IsRegex, Text)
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
    /// `PLACE "file:line:column"` (Text) in a condition automaton; otherwise
    /// `CHECK(location, "functionName==f")` (Other)
    Place,
    Holds, ///< `HOLDS`: a true branch, in a condition automaton
    Fails, ///< `FAILS`: a false branch, in a condition automaton
    /// `x == y` on two automaton variables (Text, Other); CPAchecker's
    /// condition files use it for their branch counter
    Equal,
    Test,        ///< `x == 3`, `held[$1]`: a test of automaton variables (Expr)
    CoversLines, ///< `COVERS_LINES(1 2 3)` (Lines)
    Not,
    And,
    Or ///< Not, And and Or use Operands
  };
  Kind K;
  TextRange Range;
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
    Or ///< Not, And and Or use Operands
  };
  Kind K;
  TextRange Range;
  unsigned Capture = 0; ///< n of `$n`
  std::string Op;       ///< == != < <= > >=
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

/// One action of a transition, run in the order written.
struct Action {
  enum class Kind {
    Assert, ///< `ASSERT {e}` or `ASSERT e`: an error unless Expr holds
    Assume, ///< `ASSUME {e}`: the path ends unless Expr holds
    Do,     ///< `DO {stmts}` or `DO x = e`: Body
    Print,  ///< `PRINT "..."`: no effect on the program
    /// `DOUBT "..."`: this operation is not checked; Message explains what may
    /// be missed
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
  Default, ///< Unspecified; the kind of automaton decides.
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
  unsigned ToState = 0;     ///< index into Automaton::States, for Target::State
  std::string ErrorMessage; ///< for Target::Error: `ERROR("...")`, empty for a
                            ///< bare ERROR
  TextRange TargetRange;
};

/// The state annotation alpha: the locations at which a state acts.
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
  TextRange Range;       ///< location of the name
  bool IsTarget = false; ///< `TARGET STATE`: entering it is the error
  /// `ACCEPTING STATE`: paths that reach it are already verified.
  bool IsAccepting = false;
  /// `PENDING STATE`: no execution may stay in it forever (Liveness.h).
  bool IsPending = false;
  bool IsFair = false; ///< `FAIR STATE`: pending, and entered infinitely often
  /// `USEFIRST`: take the first matching transition. Otherwise choose among all
  /// matching transitions nondeterministically.
  bool UseFirst = false;
  At Where = At::True;
  std::vector<Transition> Transitions;
};

/// `LOCAL int spent = 0;`
struct Local {
  TextRange Range;
  std::string Name;
  /// The storage class: `auto` for one copy per activation, `_Thread_local` or
  /// `__thread` for one per thread, otherwise empty.
  std::string Storage;
  /// The declaration's text before the name ("int ", "int (*").
  std::string Prefix;
  /// The text between the name and the initializer ("", "[3]", ")(void)").
  std::string Suffix;
  std::string Init; ///< the initializer's text, empty if none
};

/// `SHADOW state;`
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
  /// verified (docs/how-to/reducers.md). The other kinds are inserted into the
  /// program as instrumentation.
  enum class Kind { Observer, Control, Instrumentation, Condition };
  enum class Each { Program, Loop, Function, Allocation };
  Kind K = Kind::Observer;
  Each ForEach = Each::Program;
  std::string Name;
  TextRange NameRange;
  std::string Property; ///< `PROPERTY "F end"`, empty if none
  /// `SOURCE "sha256:…"`: the hash of the file that a condition refers to;
  /// empty if the condition is not bound to a file.
  std::string Program;
  TextRange ProgramRange;
  /// `EXECUTED;`: the accepted paths were only tested, not verified.
  bool IsExecuted = false;
  /// `DOUBT "…"`: why "no violation found" is not a proof; empty if it is one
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
  /// `DEFAULT 4 "signed overflow"`: the property is checked when the user names
  /// none, and is listed fourth under the name in Finds. Rank 0 means that it
  /// is checked only on request.
  unsigned Rank = 0;
  std::string Finds;
  /// `NATIVE "cbmc --signed-overflow-check"`: engines with a built-in check for
  /// this property, each with the options that enable it.
  std::vector<std::string> Native;
  std::vector<Local> Locals;
  std::vector<Shadow> Shadows;
  std::vector<BlockSet> BlockSets;
  std::vector<ElementSet> ElementSets;
  std::vector<State> States;
  unsigned Initial = 0;

  /// Returns true for OBSERVER and CONTROL automata.
  bool usesCPAcheckerSemantics() const {
    return K == Kind::Observer || K == Kind::Control;
  }

  /// Returns true if each loop or function has its own instance and state.
  bool isPerLoopOrFunction() const {
    return ForEach == Each::Loop || ForEach == Each::Function;
  }
};

} // namespace transver

#endif
