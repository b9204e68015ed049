//===- Sets.cpp - Set variables -------------------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// CPAchecker's `LOCAL set<string> held = [];` declares a set of strings or
// integers. It is queried with `held[$1]` and `held.empty`, and updated with
// `held[$1] = true` or `false`. These parse as C subscripts and member
// accesses, and are rewritten once the set names are known.
//
// A capture can match only finitely many expressions of a program, so all
// strings are known at weave time and a set becomes an array of flags. The same
// holds for integer constants. Other integers can be queried and removed, but
// not added.
//
//===----------------------------------------------------------------------===//

#include "automaton/Sets.h"
#include "automaton/AutomatonParser.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

//===----------------------------------------------------------------------===//
// Declarations
//===----------------------------------------------------------------------===//

/// Parses `[1, -2]` or `["a", b]`. An unquoted element stands for its own
/// spelling.
static bool parseElements(AutomatonReader &In, ElementSet &Set) {
  if (!In.expectPunct("["))
    return false;
  while (!In.skipPunct("]")) {
    std::vector<Token> Tokens;
    for (unsigned Open = 0;
         !In.is(Token::Kind::Eof) && !In.isPunct(";") &&
         (Open > 0 || (!In.isPunct(",") && !In.isPunct("]")));
         In.advance()) {
      if (In.is(Token::Kind::Bad))
        return false;
      Open += In.isPunct("(") || In.isPunct("[");
      Open -= Open > 0 && (In.isPunct(")") || In.isPunct("]"));
      Tokens.push_back(In.token());
    }
    if (Tokens.empty())
      return In.expected("an element");
    std::string Text = joinTokens(Tokens);
    long long Value;
    bool IsText = Tokens.front().is(Token::Kind::String);
    if (Set.HoldsStrings)
      Set.Init.push_back(IsText ? unescape(withoutQuotes(Text)) : Text);
    else if (IsText || StringRef(Text).getAsInteger(0, Value))
      return In.Diags.error(Tokens.front().Range,
                            "elements of a set<int> must be integers");
    else
      Set.Init.push_back(std::to_string(Value));
    if (!In.isPunct("]") && !In.skipPunct(","))
      return In.expected("',' or ']'");
  }
  return true;
}

/// Parses `set<string> held = ["a", "b"];` or CPAchecker's other spelling, `set
/// held <string> = […];`.
bool parseSet(AutomatonReader &In) {
  ElementSet Set;
  In.advance(); // Skip `set`.
  auto ParseName = [&]() -> bool {
    if (!In.is(Token::Kind::Word))
      return In.expected("the set's name");
    Set.Range = In.token().Range;
    Set.Name = In.takeText();
    return true;
  };
  bool NameFirst = In.is(Token::Kind::Word);
  if ((NameFirst && !ParseName()) || !In.expectPunct("<"))
    return false;
  Set.HoldsStrings = In.skipWord("string");
  if (!Set.HoldsStrings && !In.skipWord("int"))
    return In.error("the element type of a set must be 'int' or 'string'");
  if (!In.expectPunct(">") || (!NameFirst && !ParseName()))
    return false;
  // Declare the set first, so that errors in its elements do not cascade.
  In.Current->ElementSets.push_back(std::move(Set));
  if (In.skipPunct("=") && !parseElements(In, In.Current->ElementSets.back()))
    return false;
  return In.expectPunct(";");
}

//===----------------------------------------------------------------------===//
// Uses
//===----------------------------------------------------------------------===//

namespace {

/// Returns true if E is an integer constant such as `7` or `-0x7`, and stores
/// its value in Decimal.
bool isConstant(const CExpr &E, std::string &Decimal) {
  bool IsMinus = E.K == CExpr::Kind::Prefix && E.Text == "-";
  const CExpr &Digits = IsMinus ? *E.Operands[0] : E;
  long long Value;
  if (Digits.K != CExpr::Kind::Number ||
      StringRef(Digits.Text).rtrim("uUlL").getAsInteger(0, Value))
    return false;
  Decimal = std::to_string(IsMinus ? -Value : Value);
  return true;
}

/// Whether V is a variable of a signed integer type of C.
bool isSignedInteger(const Local &V) {
  SmallVector<StringRef, 4> Specifiers;
  StringRef(V.Prefix).trim().split(Specifiers, ' ', -1, /*KeepEmpty=*/false);
  return V.Suffix.empty() && !Specifiers.empty() &&
         all_of(Specifiers, [](StringRef Word) {
           return Word == "int" || Word == "long" || Word == "short" ||
                  Word == "signed" || Word == "_Bool";
         });
}

class SetResolver {
public:
  SetResolver(Automaton &A, DiagnosticSink &Diags) : A(A), Diags(Diags) {}

  void resolve(CExpr &E) {
    if (E.K == CExpr::Kind::Binary && isAssignmentOperator(E.Text) &&
        setOf(*E.Operands[0])) {
      resolve(*E.Operands[0]);
      return checkChange(E);
    }
    if (const ElementSet *Set = setOf(E)) {
      bool IsEmpty = E.K == CExpr::Kind::Member;
      E.Text = Set->Name;
      E.HoldsStrings = Set->HoldsStrings;
      E.K = IsEmpty ? CExpr::Kind::Empty : CExpr::Kind::Element;
      E.Operands.erase(E.Operands.begin());
      if (!IsEmpty)
        checkElement(*E.Operands[0], *Set);
      E.Operands.resize(IsEmpty ? 0 : 1);
      return;
    }
    if (E.K == CExpr::Kind::Name && findNamed(A.ElementSets, E.Text))
      Diags.error(E.Range, "'" + Twine(E.Text) + "' is a set; use '" + E.Text +
                               "[x]' or '" + E.Text + ".empty'");
    for (const auto &Operand : E.Operands)
      resolve(*Operand);
  }

  void resolve(CStmt &S) {
    if (S.Expr)
      resolve(*S.Expr);
    for (const auto &Child : S.Children)
      resolve(*Child);
  }

  void resolve(Trigger &T) {
    if (T.Expr)
      resolve(*T.Expr);
    for (const auto &Operand : T.Operands)
      resolve(*Operand);
  }

private:
  /// Returns the set that E queries if it is `set[e]` or `set.empty`, or null.
  const ElementSet *setOf(const CExpr &E) const {
    bool IsUse = E.K == CExpr::Kind::Subscript ||
                 (E.K == CExpr::Kind::Member && E.Text == "." &&
                  StringRef(E.MemberName).lower() == "empty");
    if (!IsUse || E.Operands[0]->K != CExpr::Kind::Name)
      return nullptr;
    return findNamed(A.ElementSets, E.Operands[0]->Text);
  }

  void checkElement(CExpr &E, const ElementSet &Set) {
    if (E.K == CExpr::Kind::Capture)
      return;
    if (Set.HoldsStrings) {
      if (E.K != CExpr::Kind::String)
        Diags.error(E.Range, "an element of a set<string> must be a string or "
                             "the text of a capture, as in '$1'");
      return;
    }
    std::string Decimal;
    if (isConstant(E, Decimal)) {
      E.K = CExpr::Kind::Number;
      E.Text = Decimal;
      E.Operands.clear();
      return;
    }
    for (const Local &V : A.Locals)
      if (E.K == CExpr::Kind::Name && E.Text == V.Name && isSignedInteger(V))
        return;
    Diags.error(E.Range,
                "an element of a set<int> must be a constant, a capture such "
                "as '$1', or an automaton variable of signed integer type");
  }

  /// Checks an assignment such as `set[e] = true`.
  void checkChange(const CExpr &Assignment) {
    const CExpr &Place = *Assignment.Operands[0];
    const CExpr &Value = *Assignment.Operands[1];
    bool IsAdd = Value.K == CExpr::Kind::Number && Value.Text == "1";
    bool IsRemove = Value.K == CExpr::Kind::Number && Value.Text == "0";
    if (Place.K != CExpr::Kind::Element || Assignment.Text != "=" ||
        (!IsAdd && !IsRemove))
      Diags.error(
          Assignment.Range,
          "expected '= true' to add the set element or '= false' to remove it");
    else if (IsAdd && Place.Operands[0]->K == CExpr::Kind::Name)
      Diags.error(
          Place.Operands[0]->Range,
          "a value added to a set<int> must be a constant or a capture of one");
  }

  Automaton &A;
  DiagnosticSink &Diags;
};

} // namespace

void resolveSets(Automaton &A, DiagnosticSink &Diags) {
  SetResolver Resolver(A, Diags);
  for (State &S : A.States)
    for (Transition &T : S.Transitions) {
      Resolver.resolve(*T.When);
      for (Action &Act : T.Actions) {
        if (Act.Expr)
          Resolver.resolve(*Act.Expr);
        if (Act.Body)
          Resolver.resolve(*Act.Body);
      }
    }
}

} // namespace transver
