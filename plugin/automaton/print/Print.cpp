//===- Print.cpp - Automata as text ---------------------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "automaton/print/Print.h"
#include "automaton/CParser.h"
#include "automaton/Keywords.h"
#include "automaton/Lexer.h"
#include "automaton/print/PrintParts.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {

namespace {

/// Prints a statement of an operation on one line.
void printStmt(raw_ostream &OS, const CStmt &S) {
  switch (S.K) {
  case CStmt::Kind::Expression:
    printExprAsWritten(OS, *S.Expr);
    OS << ';';
    return;
  case CStmt::Kind::Block:
    OS << '{';
    for (const auto &Child : S.Children) {
      OS << ' ';
      printStmt(OS, *Child);
    }
    OS << " }";
    return;
  case CStmt::Kind::If:
    OS << "if (";
    printExprAsWritten(OS, *S.Expr);
    OS << ") ";
    // Brace a nested `if` to avoid a dangling `else`.
    bool Braces = S.Children[0]->K == CStmt::Kind::If;
    OS << (Braces ? "{ " : "");
    printStmt(OS, *S.Children[0]);
    OS << (Braces ? " }" : "");
    if (S.Children.size() == 1)
      return;
    OS << " else ";
    printStmt(OS, *S.Children[1]);
    return;
  }
}

/// Returns the precedence of a trigger or type test: 1 for `||`, 2 for `&&`,
/// otherwise 3.
template <typename Node> unsigned levelOf(const Node &N) {
  if (N.K == Node::Kind::Or)
    return 1;
  return N.K == Node::Kind::And ? 2 : 3;
}

/// Prints a trigger or type test built from `!`, `&&` and `||`, calling \p Leaf
/// to print each atom. A right operand with the same operator is parenthesized,
/// so that parsing the output yields the same tree. An `&&` under `||` is also
/// parenthesized, because CPAchecker's precedence differs from C's.
template <typename Node, typename LeafPrinter>
void printTree(raw_ostream &OS, const Node &N, LeafPrinter Leaf) {
  auto Operand = [&](const Node &Child, bool Parentheses) {
    OS << (Parentheses ? "(" : "");
    printTree(OS, Child, Leaf);
    OS << (Parentheses ? ")" : "");
  };
  if (N.K == Node::Kind::Not) {
    OS << '!';
    return Operand(*N.Operands[0], levelOf(*N.Operands[0]) < 3);
  }
  if (levelOf(N) == 3)
    return Leaf(OS, N);
  for (size_t I = 0; I != N.Operands.size(); ++I) {
    const Node &Child = *N.Operands[I];
    if (I > 0)
      OS << (N.K == Node::Kind::Or ? " || " : " && ");
    Operand(Child, levelOf(Child) < 3 && !(I == 0 && Child.K == N.K));
  }
}

void printPattern(raw_ostream &OS, const CPattern &P) {
  OS << '{';
  switch (P.K) {
  case CPattern::Kind::Expression:
    printExprAsWritten(OS, *P.Expr);
    break;
  case CPattern::Kind::Return:
    OS << "return";
    if (P.Expr) {
      OS << ' ';
      printExprAsWritten(OS, *P.Expr);
    }
    OS << ';';
    break;
  case CPattern::Kind::Declaration:
    OS << P.Text << (P.Text.back() == '*' ? "" : " ") << P.Expr->Text;
    if (P.Init) {
      OS << " = ";
      bool Comma = P.Init->K == CExpr::Kind::Binary && P.Init->Text == ",";
      OS << (Comma ? "(" : "");
      printExprAsWritten(OS, *P.Init);
      OS << (Comma ? ")" : "");
    }
    OS << ';';
    break;
  }
  OS << '}';
}

void printRegex(raw_ostream &OS, StringRef Regex) {
  OS << '[' << Regex << ']';
  // If the regular expression has unbalanced brackets, the lexer can find its
  // end only at the end of a line.
  if (!hasBalancedBrackets(Regex))
    OS << "\n   ";
}

/// Prints a test, parenthesized if its operator binds less tightly than `|`.
void printTest(raw_ostream &OS, const CExpr &E) {
  bool Parentheses = E.K == CExpr::Kind::Conditional ||
                     (E.K == CExpr::Kind::Binary &&
                      binaryPrecedence(E.Text) < binaryPrecedence("|"));
  OS << (Parentheses ? "(" : "");
  printExprAsWritten(OS, E);
  OS << (Parentheses ? ")" : "");
}

void printTriggerLeaf(raw_ostream &OS, const Trigger &T) {
  switch (T.K) {
  case Trigger::Kind::True:
    OS << "TRUE";
    return;
  case Trigger::Kind::False:
    OS << "FALSE";
    return;
  case Trigger::Kind::CoversLines:
    OS << "COVERS_LINES(";
    interleave(T.Lines, OS, " ");
    OS << ')';
    return;
  case Trigger::Kind::Place:
    if (T.Other.empty())
      OS << "PLACE " << quoted(T.Text);
    else
      OS << "CHECK(location, " << quoted("functionName==" + T.Other) << ')';
    return;
  case Trigger::Kind::Holds:
    OS << "HOLDS";
    return;
  case Trigger::Kind::Fails:
    OS << "FAILS";
    return;
  case Trigger::Kind::Equal:
    OS << T.Text << " == " << T.Other;
    return;
  case Trigger::Kind::Test:
    return printTest(OS, *T.Expr);
  default:
    break;
  }
  OS << "MATCH ";
  switch (T.K) {
  case Trigger::Kind::Text:
    OS << quoted(T.Text);
    return;
  case Trigger::Kind::Regex:
    return printRegex(OS, T.Other);
  case Trigger::Kind::Pattern:
    return printPattern(OS, T.Pattern);
  case Trigger::Kind::Label:
    OS << "LABEL ";
    if (T.IsRegex)
      return printRegex(OS, T.Other);
    OS << quoted(T.Text);
    return;
  case Trigger::Kind::FunctionCall:
    OS << "FUNCTIONCALL " << quoted(T.Text);
    return;
  default:
    for (const auto &[Word, K] : PlainMatches)
      if (K == T.K)
        OS << Word;
  }
}

void printTypeTestLeaf(raw_ostream &OS, const TypeTest &T) {
  OS << TestWords[unsigned(T.K)] << "($" << T.Capture << ')';
  if (T.K == TypeTest::Kind::Width)
    OS << ' ' << T.Op << ' ' << T.Value;
}

/// Returns the name of the state \p Index. An undefined state (ResidualState)
/// gets a name that no state of \p A has.
std::string stateName(const Automaton &A, unsigned Index) {
  if (Index < A.States.size())
    return A.States[Index].Name;
  std::string Name = "__RESIDUAL";
  while (any_of(A.States, [&](const State &S) { return S.Name == Name; }))
    Name += '_';
  return Name;
}

void printTarget(raw_ostream &OS, const Automaton &A, const Transition &T) {
  OS << TargetWords[unsigned(T.To)];
  if (T.To == Transition::Target::State)
    OS << ' ' << stateName(A, T.ToState);
  else if (T.To == Transition::Target::Error && !T.ErrorMessage.empty())
    OS << '(' << quoted(T.ErrorMessage) << ')';
}

void printState(raw_ostream &OS, const Automaton &A, const State &S) {
  OS << (S.IsTarget      ? "TARGET STATE "
         : S.IsAccepting ? "ACCEPTING STATE "
         : S.IsFair      ? "FAIR STATE "
         : S.IsPending   ? "PENDING STATE "
                         : "STATE ")
     << (S.UseFirst ? "USEFIRST " : "") << S.Name;
  if (S.Where != At::True)
    OS << " AT " << nameOf(S.Where);
  OS << " :\n";
  for (const Transition &T : S.Transitions) {
    OS << "  ";
    printHead(OS, T);
    OS << " -> ";
    for (const Action &Act : T.Actions) {
      printAction(OS, Act);
      OS << ' ';
    }
    printTarget(OS, A, T);
    OS << ";\n";
  }
  OS << '\n';
}

} // namespace

StringRef nameOf(At Where) { return AtWords[unsigned(Where)]; }

void printHead(raw_ostream &OS, const Transition &T) {
  printTree(OS, *T.When, printTriggerLeaf);
  if (T.Where) {
    OS << " WHERE ";
    printTree(OS, *T.Where, printTypeTestLeaf);
  }
  if (T.Place != Placement::Default)
    OS << (T.Place == Placement::Before ? " BEFORE" : " AFTER");
}

void printAction(raw_ostream &OS, const Action &A) {
  switch (A.K) {
  case Action::Kind::Assert:
  case Action::Kind::Assume:
    OS << (A.K == Action::Kind::Assert ? "ASSERT {" : "ASSUME {");
    if (A.Expr)
      printExprAsWritten(OS, *A.Expr);
    else
      OS << A.Text;
    OS << '}';
    if (!A.Message.empty())
      OS << ' ' << quoted(A.Message);
    return;
  case Action::Kind::Do: {
    OS << "DO {";
    ListSeparator Space(" ");
    for (const auto &Child : A.Body->Children)
      printStmt(OS << Space, *Child);
    OS << '}';
    return;
  }
  case Action::Kind::Print:
    OS << "PRINT " << A.Text;
    return;
  case Action::Kind::Caveat:
    OS << "DOUBT " << quoted(A.Message) << (A.IfNonString ? " TEXTS" : "");
    return;
  }
}

void printAutomaton(raw_ostream &OS, const Automaton &A) {
  OS << FileWords[unsigned(A.K)] << " AUTOMATON " << A.Name;
  if (A.ForEach != Automaton::Each::Program)
    OS << " FOR EACH " << EachWords[unsigned(A.ForEach) - 1];
  OS << "\n\n";
  if (!A.Property.empty())
    OS << "PROPERTY " << quoted(A.Property) << '\n';
  if (A.Rank)
    OS << "DEFAULT " << A.Rank << ' ' << quoted(A.Finds)
       << (A.IsOnlyForPrograms  ? " PROGRAM"
           : A.IsOnlyForThreads ? " THREADS"
                                : "")
       << (A.Recovers ? " RECOVERS\n" : "\n");
  for (const std::string &Native : A.Native)
    OS << "NATIVE " << quoted(Native) << '\n';
  if (!A.Program.empty())
    OS << "SOURCE " << quoted(A.Program) << ";\n";
  if (A.IsExecuted)
    OS << "EXECUTED;\n";
  if (!A.Caveat.empty())
    OS << "DOUBT " << quoted(A.Caveat)
       << (A.IfEndless    ? " ENDLESS"
           : A.IfLiterals ? " LITERALS"
                          : "")
       << '\n';
  if (!A.DefaultMessage.empty())
    OS << "SAYS " << quoted(A.DefaultMessage) << '\n';
  for (const Local &Variable : A.Locals) {
    OS << "LOCAL " << Variable.Storage << (Variable.Storage.empty() ? "" : " ")
       << Variable.Prefix << Variable.Name << Variable.Suffix;
    if (!Variable.Init.empty())
      OS << " = " << Variable.Init;
    OS << ";\n";
  }
  for (const ElementSet &S : A.ElementSets) {
    OS << "LOCAL set<" << (S.HoldsStrings ? "string" : "int") << "> " << S.Name
       << " = [";
    for (const std::string &Element : S.Init)
      OS << (&Element == &S.Init.front() ? "" : ", ")
         << (S.HoldsStrings ? quoted(Element) : Element);
    OS << "];\n";
  }
  for (const Shadow &S : A.Shadows)
    OS << "SHADOW " << S.Name << ";\n";
  for (const BlockSet &B : A.BlockSets)
    OS << "BLOCKS " << B.Name << ";\n";
  OS << "INITIAL STATE " << stateName(A, A.Initial) << ";\n\n";
  for (const State &S : A.States)
    printState(OS, A, S);
  OS << "END AUTOMATON\n";
}

} // namespace transver
