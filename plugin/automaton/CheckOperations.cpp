//===- CheckOperations.cpp - Semantic checks of operations ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/Check.h"
#include "automaton/Headers.h"
#include "automaton/Sets.h"
#include "llvm/ADT/SmallBitVector.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"

using namespace llvm;

namespace transver {
namespace {

constexpr unsigned CaptureCount = 100; // $0 to $99, see Lexer.cpp

const StringRef BlockWords[] = {
#define BLOCK(WORD, ARGUMENTS, ABOUT) #WORD,
#include "automaton/BuildingBlocks.def"
};

//===----------------------------------------------------------------------===//
// Captures
//===----------------------------------------------------------------------===//

/// Adds the captures in the pattern \p E to \p Bound.
void collectCaptures(const CExpr &E, bool Negated, SmallBitVector &Bound,
                     DiagnosticSink &Diags) {
  if (E.K == CExpr::Kind::Capture) {
    if (E.Number == 0)
      Diags.error(
          E.Range,
          "'$0' is the whole matched expression; captures begin with '$1'");
    else if (Negated)
      Diags.error(E.Range,
                  "'" + E.Text +
                      "' in a negated trigger binds nothing; use '$?'");
    else if (Bound.test(E.Number))
      Diags.error(E.Range, "'" + E.Text + "' is bound twice in one pattern");
    Bound.set(E.Number);
  }
  for (const auto &Operand : E.Operands)
    collectCaptures(*Operand, Negated, Bound, Diags);
}

/// Computes the captures (`$1`, ...) that a trigger binds whenever it fires.
SmallBitVector boundBy(const Trigger &T, DiagnosticSink &Diags,
                       bool Negated = false) {
  SmallBitVector Bound(CaptureCount, T.K == Trigger::Kind::Or);
  if (T.K == Trigger::Kind::Pattern) {
    Bound[0] = T.Pattern.K == CPattern::Kind::Expression && !Negated;
    for (const CExpr *Part : {T.Pattern.Expr.get(), T.Pattern.Init.get()})
      if (Part)
        collectCaptures(*Part, Negated, Bound, Diags);
  }
  for (const auto &Operand : T.Operands) {
    const SmallBitVector Own =
        boundBy(*Operand, Diags, Negated || T.K == Trigger::Kind::Not);
    if (T.K == Trigger::Kind::And)
      Bound |= Own;
    else if (T.K == Trigger::Kind::Or)
      Bound &= Own;
  }
  return Bound;
}

//===----------------------------------------------------------------------===//
// Operations
//===----------------------------------------------------------------------===//

class OperationChecker {
public:
  /// The names that the program may still define as macros, enumerators or
  /// types.
  enum class Deferred { None, ByLooks, All };

  OperationChecker(const Automaton &A, Deferred Names, DiagnosticSink &Diags)
      : A(A), DeferredNames(Names), Diags(Diags) {}

  /// Sets the trigger whose captures the code being checked may use. While the
  /// initializers of variables are checked, there is no trigger.
  void setTrigger(const Trigger *T, const SmallBitVector &Captures) {
    When = T;
    Bound = Captures;
  }

  SmallBitVector setBound(SmallBitVector Captures) {
    std::swap(Bound, Captures);
    return Captures;
  }

  /// Checks a test in a trigger: it may read only automaton variables and
  /// captures, and must have no side effects.
  void checkTest(const CExpr &E) {
    if ((E.K == CExpr::Kind::Call && !mayCallMacro(E)) || writesOperand(E)) {
      Diags.error(
          E.Range,
          "a trigger cannot have side effects; put operations after '->'");
      return;
    }
    if (E.K == CExpr::Kind::Capture)
      checkCapture(E.Number, E.Range);
    if (E.K == CExpr::Kind::Name && !findNamed(A.Locals, E.Text) &&
        !isDeferred(E))
      noVariable(E, "a trigger can test only automaton variables");
    for (const auto &Operand : E.Operands)
      checkTest(*Operand);
  }

  void check(const CExpr &E) {
    if (E.K == CExpr::Kind::Capture)
      checkCapture(E.Number, E.Range);
    // Sets.cpp checks assignments to set elements.
    const bool UpdatesSet =
        E.K == CExpr::Kind::Binary && E.Operands[0]->K == CExpr::Kind::Element;
    if ((writesOperand(E) && !UpdatesSet) ||
        (E.K == CExpr::Kind::Prefix && E.Text == "&"))
      checkWritten(*E.Operands[0]);
    if (E.K == CExpr::Kind::Call && !mayCallMacro(E)) {
      if (checkCall(E))
        // Skip the name of the set, which is not a variable.
        for (const auto &Argument : drop_begin(
                 E.Operands, isBlockSetWord(E.Operands[0]->Text) ? 2 : 1))
          check(*Argument);
      return;
    }
    bool Was = Negated;
    Negated |=
        !(E.K == CExpr::Kind::Binary && (E.Text == "&&" || E.Text == "||"));
    for (const auto &Operand : E.Operands)
      check(*Operand);
    Negated = Was;
  }

  void checkAssertion(const CExpr &E) {
    InAssertion = true;
    check(E);
    InAssertion = false;
  }

  void checkStatement(const CExpr &E) {
    OwnStatement = &E;
    check(E);
  }

  void check(const CStmt &S) {
    OwnStatement = S.K == CStmt::Kind::Expression ? S.Expr.get() : nullptr;
    if (S.Expr)
      check(*S.Expr);
    if (S.K == CStmt::Kind::Expression && S.Expr && !hasEffect(*S.Expr))
      Diags.warning(S.Expr->Range, "the expression has no effect");
    for (const auto &Child : S.Children)
      check(*Child);
  }

  /// Checks the placeholders of a message: `$1` is a capture, and `@x` the
  /// location at which the variable or block set x was last updated.
  void checkMessage(StringRef Text, TextRange Range) {
    for (size_t At = 0; (At = Text.find_first_of("$@", At)) != Text.npos;) {
      bool IsPlace = Text[At++] == '@';
      StringRef Keyword = Text.substr(At).take_while([&](char C) {
        return IsPlace ? isAlnum(C) || C == '_' : isDigit(C);
      });
      unsigned Number;
      if (!IsPlace && !Keyword.getAsInteger(10, Number) &&
          Number < CaptureCount)
        checkCapture(Number, Range);
      if (IsPlace && !findNamed(A.Locals, Keyword) &&
          !findNamed(A.BlockSets, Keyword))
        Diags.error(
            Range,
            "'@' must be followed by a variable or a set of blocks, and '" +
                Keyword + "' is not one");
    }
  }

  void check(const TypeTest &T) {
    if (T.Operands.empty())
      checkCapture(T.Capture, T.Range);
    for (const auto &Operand : T.Operands)
      check(*Operand);
  }

private:
  bool isDeferred(const CExpr &E) const {
    // A name in parentheses may be the type of a cast.
    return E.K == CExpr::Kind::Name && DeferredNames != Deferred::None &&
           (DeferredNames == Deferred::All || looksLikeMacro(E.Text) ||
            E.Parenthesized) &&
           !findNamed(A.Locals, E.Text) && !is_contained(BlockWords, E.Text);
  }

  bool mayCallMacro(const CExpr &Call) const {
    // Only building blocks take a shadow or a set of blocks.
    const StringRef First =
        Call.Operands.size() > 1 ? StringRef(Call.Operands[1]->Text) : "";
    return isDeferred(*Call.Operands[0]) && !findNamed(A.Shadows, First) &&
           !findNamed(A.BlockSets, First);
  }

  void checkCapture(unsigned Number, TextRange Range) {
    if (Bound.test(Number))
      return;
    if (Number == 0)
      Diags.error(Range, "'$0' needs a trigger that matches an expression");
    else
      Diags.error(Range,
                  "'$" + Twine(Number) + "' is not bound by the trigger");
    if (!When)
      return;
    std::string Names;
    for (int I = Bound.find_first(); I != -1; I = Bound.find_next(I))
      Names += (Names.empty() ? "'$" : ", '$") + std::to_string(I) + "'";
    Diags.note(When->Range, Names.empty()
                                ? Twine("the trigger binds nothing")
                                : "the trigger binds " + Twine(Names));
  }

  void noVariable(const CExpr &Name, StringRef Rule) {
    Diags.misspelled(Name.Range, Rule + ", and '" + Name.Text + "' is not one",
                     nearestName(Name.Text, A.Locals, A.ElementSets));
  }

  /// Checks that E is an automaton variable, or a field or array element of
  /// one. Writing through a pointer could modify the program, even if the
  /// pointer belongs to the automaton.
  void checkWritten(const CExpr &E) {
    const CExpr *Root = &E;
    unsigned Subscripts = 0;
    // Reject `x.member[i]`: the member's type is not known here, and it may
    // be a pointer into the program's memory.
    while (
        Root->K == CExpr::Kind::Subscript ||
        (Root->K == CExpr::Kind::Member && Root->Text == "." && !Subscripts)) {
      Subscripts += Root->K == CExpr::Kind::Subscript;
      Root = Root->Operands[0].get();
    }
    if (Root->K != CExpr::Kind::Name) {
      Diags.error(E.Range, "operations can modify only automaton variables");
      return;
    }
    const Local *Variable = findNamed(A.Locals, Root->Text);
    if (!Variable)
      return noVariable(*Root,
                        "operations can modify only automaton variables");
    bool IsArray = hasPrefix(Variable->Suffix, "[");
    if (Subscripts > StringRef(Variable->Suffix).count('[') ||
        (Subscripts > 0 && !IsArray)) {
      Diags.error(E.Range,
                  "operations can modify only automaton variables, and '" +
                      Twine(Variable->Name) +
                      "' may point to a program variable");
      Diags.note(Variable->Range,
                 "'" + Twine(Variable->Name) + "' is declared here");
    }
  }

  /// Checks the form of a call of a building block. Returns true if its
  /// arguments remain to be checked.
  bool checkCall(const CExpr &Call) {
    const CExpr &Callee = *Call.Operands[0];
    size_t Arguments = Call.Operands.size() - 1;
    int Wanted = Callee.K != CExpr::Kind::Name
                     ? -1
                     : StringSwitch<int>(Callee.Text)
                           .Case("TELL", Arguments == 0 ? 0 : 1)
#define BLOCK(WORD, ARGUMENTS, ABOUT) .Case(#WORD, ARGUMENTS)
#include "automaton/BuildingBlocks.def"
                           .Default(-1);
    if (Wanted < 0) {
      StringRef Name =
          Callee.K == CExpr::Kind::Name ? StringRef(Callee.Text) : StringRef();
      // Suggest a built-in function only for upper-case names.
      StringRef Nearest =
          Name == Name.upper() ? nearestWord(Name, BlockWords) : StringRef();
      return Diags.misspelled(
          Callee.Range, "operations can call only building blocks", Nearest);
    }
    if (Arguments != static_cast<size_t>(Wanted))
      return Diags.error(Call.Range, "'" + Twine(Callee.Text) + "' takes " +
                                         (Wanted == 0   ? "no argument"
                                          : Wanted == 1 ? "one argument"
                                          : Wanted == 2 ? "two arguments"
                                          : Wanted == 3 ? "three arguments"
                                                        : "four arguments") +
                                         ", not " + Twine(Arguments));
    if (Callee.Text == "TELL" && &Call != OwnStatement)
      return Diags.error(Call.Range,
                         "'TELL' has no value; use it as a statement in a DO");
    if (Arguments == 0)
      return true;
    const CExpr &First = *Call.Operands[1];
    if (Callee.Text == "SAVE" || Callee.Text == "DIFFERS") {
      checkShadow(First, Callee.Text);
      return false;
    }
    if (Callee.Text == "MEMBER" && Call.Operands[2]->K != CExpr::Kind::String)
      return Diags.error(Call.Operands[2]->Range,
                         "'MEMBER' takes a name in quotes");
    if ((isObjectWord(Callee.Text) || Callee.Text == "MEMBER" ||
         Callee.Text == "TELL") &&
        First.K != CExpr::Kind::Capture)
      return Diags.error(First.Range,
                         "'" + Callee.Text + "' takes a capture, as in '$1'");
    if (Callee.Text == "FITS" &&
        (First.K != CExpr::Kind::Capture || First.Number != 0))
      return Diags.error(First.Range,
                         "'FITS' takes '$0', the matched operation");
    return !isBlockSetWord(Callee.Text) || checkBlockSet(Call);
  }

  /// Checks an operation on a set of allocations (`BLOCKS`). Such sets may be
  /// updated only in DO and queried only in ASSERT, with HAS and WITHIN not
  /// negated. This makes it sound to track a single nondeterministically chosen
  /// allocation.
  bool checkBlockSet(const CExpr &Call) {
    StringRef Keyword = Call.Operands[0]->Text;
    const CExpr &Set = *Call.Operands[1];
    bool IsQuery = Keyword == "HAS" || Keyword == "WITHIN" || Keyword == "LOST";
    if (IsQuery && (!InAssertion || (Keyword != "LOST" && Negated)))
      return Diags.error(
          Call.Range,
          "'" + Keyword + "' can only appear in an ASSERT" +
              (Keyword != "LOST" ? " and must not be negated" : ""));
    if (!IsQuery && InAssertion)
      return Diags.error(Call.Range,
                         "'" + Keyword + "' can only appear in a DO");
    const bool IsName = Set.K == CExpr::Kind::Name;
    if (IsName && findNamed(A.BlockSets, Set.Text))
      return true;
    return Diags.misspelled(
        Set.Range,
        "'" + Keyword + "' expects the name of a set declared with BLOCKS",
        IsName ? nearestName(Set.Text, A.BlockSets) : "");
  }

  void checkShadow(const CExpr &Argument, StringRef Block) {
    if (Argument.K != CExpr::Kind::Name)
      Diags.error(Argument.Range, "'" + Block + "' takes the name of a SHADOW");
    else if (!findNamed(A.Shadows, Argument.Text))
      Diags.misspelled(Argument.Range, "unknown shadow '" + Argument.Text + "'",
                       nearestName(Argument.Text, A.Shadows));
  }

  static bool hasEffect(const CExpr &E) {
    if (E.K == CExpr::Kind::Call || writesOperand(E))
      return true;
    switch (E.K) {
    case CExpr::Kind::Binary:
      return (E.Text == "," || E.Text == "&&" || E.Text == "||") &&
             hasEffect(*E.Operands[1]);
    case CExpr::Kind::Conditional:
      return hasEffect(*E.Operands.back());
    case CExpr::Kind::Cast:
      return E.Text == "void" || hasEffect(*E.Operands[0]);
    default:
      return false;
    }
  }

  const Automaton &A;
  const Deferred DeferredNames;
  DiagnosticSink &Diags;
  const Trigger *When = nullptr;
  const CExpr *OwnStatement = nullptr; ///< the current expression statement
  bool InAssertion = false;
  /// True if the expression being checked is nested in an operator other than
  /// `&&` and `||`, which may negate it.
  bool Negated = false;
  SmallBitVector Bound{CaptureCount};
};

/// Returns the captures that T binds, without reporting errors.
SmallBitVector quietlyBoundBy(const Trigger &T, DiagnosticSink &Diags) {
  DiagnosticSink::Mark M = Diags.mark();
  SmallBitVector Bound = boundBy(T, Diags);
  Diags.rollback(M);
  return Bound;
}

/// Checks the tests of automaton variables in the trigger \p T. A test may use
/// the captures of any pattern that it is combined with by `&&`. \p Outer holds
/// the captures bound by the conjunctions that enclose \p T.
void checkTests(const Trigger &T, SmallBitVector Outer,
                OperationChecker &Operations, DiagnosticSink &Diags) {
  if (T.K == Trigger::Kind::Test) {
    SmallBitVector Whole = Operations.setBound(Outer);
    Operations.checkTest(*T.Expr);
    Operations.setBound(Whole);
    return;
  }
  if (T.K == Trigger::Kind::And)
    for (const auto &Operand : T.Operands)
      Outer |= quietlyBoundBy(*Operand, Diags);
  for (const auto &Operand : T.Operands)
    checkTests(*Operand, Outer, Operations, Diags);
}

} // namespace

ArrayRef<StringRef> buildingBlockNames() { return BlockWords; }

void checkExpanded(const Automaton &A, const CExpr &E, ExprRole Role,
                   DiagnosticSink &Diags) {
  OperationChecker Operations(A, OperationChecker::Deferred::None, Diags);
  Operations.setBound(SmallBitVector(CaptureCount, true));
  if (Role == ExprRole::Test)
    Operations.checkTest(E);
  else if (Role == ExprRole::Assertion)
    Operations.checkAssertion(E);
  else
    Operations.checkStatement(E);
}

void checkTransitions(Automaton &A, const PendingNames &Pending,
                      ParseOptions Options, DiagnosticSink &Diags) {
  resolveSets(A, Diags);
  using Deferred = OperationChecker::Deferred;
  const bool IsCondition =
      Options.UndefinedStateIsResidual || A.K == Automaton::Kind::Condition;
  OperationChecker Operations(A,
                              IsCondition          ? Deferred::None
                              : Pending.HasHeaders ? Deferred::All
                                                   : Deferred::ByLooks,
                              Diags);
  for (const auto &Value : Pending.Initializers)
    Operations.check(*Value);
  for (State &S : A.States) {
    for (Transition &T : S.Transitions) {
      Operations.setTrigger(T.When.get(), boundBy(*T.When, Diags));
      checkTests(*T.When, SmallBitVector(CaptureCount), Operations, Diags);
      if (T.Where)
        Operations.check(*T.Where);
      for (Action &Act : T.Actions) {
        // Assumptions in condition files use the verifier's own syntax and are
        // never evaluated, so discard errors in them.
        bool Formula = IsCondition && Act.K == Action::Kind::Assume;
        DiagnosticSink::Mark M = Diags.mark();
        if (Act.Expr && Act.K == Action::Kind::Assert)
          Operations.checkAssertion(*Act.Expr);
        else if (Act.Expr)
          Operations.check(*Act.Expr);
        if (Act.Body)
          Operations.check(*Act.Body);
        const bool HasOwn = !Act.Message.empty();
        if (Act.K == Action::Kind::Assert)
          Operations.checkMessage(HasOwn ? Act.Message : A.DefaultMessage,
                                  HasOwn ? Act.MessageRange
                                         : A.DefaultMessageRange);
        if (!Formula || Diags.mark().Errors == M.Errors)
          continue;
        Diags.rollback(M);
        Act.Expr = nullptr;
      }
      // As in CPAchecker, an observer must not cut paths.
      if (A.K == Automaton::Kind::Observer && T.To == Transition::Target::Stop)
        Diags.error(
            T.TargetRange,
            "an OBSERVER automaton cannot end paths with STOP; use CONTROL");
    }
  }
}

} // namespace transver
