//===- ActionText.cpp - The actions of a transition as C text -------------===//

#include "weave/ActionText.h"
#include "automaton/CParser.h"
#include "automaton/Lexer.h"
#include "automaton/Print.h"
#include "shared/Profile.h"
#include "weave/Operations.h"
#include "weave/SiteTemplate.h"
#include "llvm/ADT/StringExtras.h"

using namespace llvm;

namespace transver {
namespace {

class Writer {
public:
  Writer(const Automaton &A, const Ghosts &G, const ProgramText &Program,
         OperationText &Out)
      : A(A), G(G), Program(Program), Out(Out) {}

  std::string expression(const CExpr &E) {
    std::string Text;
    raw_string_ostream OS(Text);
    printExpr(OS, E, [&](const CExpr &Leaf) {
      std::string Replacement;
      if (!substitute(Leaf, Replacement))
        return false;
      OS << Replacement;
      return true;
    });
    OS.flush();
    return Text;
  }

  void statement(const CStmt &S, std::string &Text) {
    switch (S.K) {
    case CStmt::Kind::Expression:
      if (isSave(*S.Expr))
        Text += Program.Shadow("SAVE") +
                (Program.Saved.empty() ? "" : Program.Saved + "; ");
      else
        Text += effect(*S.Expr) + "; ";
      if (std::string Event = assignment(*S.Expr); !Event.empty())
        Text += Event + "; ";
      return;
    case CStmt::Kind::Block:
      for (const auto &Child : S.Children)
        statement(*Child, Text);
      return;
    case CStmt::Kind::If:
      Text += "if (" + condition(*S.Expr, *S.Children[0]) + ") { ";
      statement(*S.Children[0], Text);
      Text += "} ";
      if (S.Children.size() > 1) {
        Text += "else { ";
        statement(*S.Children[1], Text);
        Text += "} ";
      }
      return;
    }
  }

  /// Sequenced by commas; `if` becomes `?:`.
  std::string asExpression(const CStmt &S) {
    switch (S.K) {
    case CStmt::Kind::Expression: {
      std::string Text =
          isSave(*S.Expr) ? Program.Shadow("SAVE;") : effect(*S.Expr);
      for (const std::string &Event :
           {isSave(*S.Expr) ? Program.Saved : "", assignment(*S.Expr)})
        if (!Event.empty())
          Text += (Text.empty() ? "" : ", ") + Event;
      return Text.empty() ? "(void)0" : Text;
    }
    case CStmt::Kind::Block: {
      std::string Text;
      for (const auto &Child : S.Children)
        Text += asExpression(*Child) + ", ";
      return Text + "(void)0";
    }
    case CStmt::Kind::If:
      return "(" + condition(*S.Expr, *S.Children[0]) + " ? (" +
             asExpression(*S.Children[0]) + ", (void)0) : (" +
             (S.Children.size() > 1 ? asExpression(*S.Children[1]) + ", "
                                    : "") +
             "(void)0))";
    }
    return "(void)0";
  }

  /// A pointer, or a number of another type, is no argument for an int.
  std::string assumption(const CExpr &E) {
    Out.UsesAssume = true;
    if (isTruthValue(E))
      return "__VERIFIER_assume(" + expression(E) + ")";
    return "__VERIFIER_assume((" + expression(E) + ") != 0)";
  }

  std::string asExpression(const Action &Act) {
    switch (Act.K) {
    case Action::Kind::Assert:
      return "(" + expression(*Act.Expr) +
             " ? (void)0 : " + StringRef(error(&Act)).drop_back().str() + ")";
    case Action::Kind::Assume:
      return assumption(*Act.Expr);
    case Action::Kind::Do:
      return asExpression(*Act.Body);
    case Action::Kind::Print:
    case Action::Kind::Doubt:
      break;
    }
    return "(void)0";
  }

  std::string asExpression(const Alternative &Alt, ArrayRef<unsigned> From) {
    std::string Text;
    auto Add = [&](const std::string &Part) {
      Text += (Text.empty() ? "" : ", ") + Part;
    };
    if (!Program.Step.empty())
      Add(Program.Step);
    for (const Action &Act : Alt.T->Actions)
      Add(asExpression(Act));
    switch (Alt.T->To) {
    case Transition::Target::Error:
      Add(StringRef(error()).drop_back().str());
      break;
    case Transition::Target::Stop:
      Add(StringRef(stop()).drop_back().str());
      break;
    case Transition::Target::Break:
      break;
    case Transition::Target::Goal:
      if (!Program.Goal.empty())
        Add(StringRef(Program.Goal).drop_back().str());
      break;
    case Transition::Target::State:
      if (Alt.T->ToState < A.States.size() && A.States[Alt.T->ToState].IsTarget)
        Add(StringRef(error()).drop_back().str());
      if (std::string Event = move(Alt, From); !Event.empty())
        Add(Event);
      if (!G.State.empty())
        Add(G.State + " = " + std::to_string(Alt.T->ToState));
      break;
    }
    return Text.empty() ? "(void)0" : Text;
  }

  void action(const Action &Act, std::string &Text) {
    switch (Act.K) {
    case Action::Kind::Assert:
      if (!Act.Expr)
        return problem("an assertion cannot be read");
      Text += "if (!(" + expression(*Act.Expr) + ")) " + error(&Act) + " ";
      return;
    case Action::Kind::Assume:
      if (!Act.Expr)
        return problem("an assumption cannot be read");
      Text += assumption(*Act.Expr) + "; ";
      return;
    case Action::Kind::Do:
      statement(*Act.Body, Text);
      return;
    case Action::Kind::Print:
    case Action::Kind::Doubt:
      return;
    }
  }

  /// `ASSERT {!x || e} DO {if (!x && c) { ... }}` as `if (x) { check } else if
  /// (c) { ... }`: the second form of state recording (T2R, Figure 14).
  bool asElse(const std::vector<Action> &Actions, std::string &Text) {
    auto IsNot = [](const CExpr &E) {
      return E.K == CExpr::Kind::Prefix && E.Text == "!" &&
             E.Operands[0]->K == CExpr::Kind::Name;
    };
    auto IsPair = [&](const CExpr *E, StringRef Operator) {
      return E && E->K == CExpr::Kind::Binary && E->Text == Operator &&
             IsNot(*E->Operands[0]);
    };
    if (Actions.size() != 2 || Actions[1].K != Action::Kind::Do ||
        (Actions[0].K != Action::Kind::Assert &&
         Actions[0].K != Action::Kind::Assume) ||
        !IsPair(Actions[0].Expr.get(), "||"))
      return false;
    const CStmt *Do = Actions[1].Body.get();
    while (Do && Do->K == CStmt::Kind::Block && Do->Children.size() == 1)
      Do = Do->Children[0].get();
    if (!Do || Do->K != CStmt::Kind::If || Do->Children.size() != 1 ||
        !IsPair(Do->Expr.get(), "&&"))
      return false;
    const CExpr &Flag = *Actions[0].Expr->Operands[0]->Operands[0];
    if (Flag.Text != Do->Expr->Operands[0]->Operands[0]->Text)
      return false;
    const CExpr &Claim = *Actions[0].Expr->Operands[1];
    std::string Check =
        Actions[0].K == Action::Kind::Assert
            ? "if (!" + expression(Claim) + ") " + error(&Actions[0]) + " "
            : assumption(Claim) + "; ";
    Text += "if (" + expression(Flag) + ") { " + Check + "} else if (" +
            condition(*Do->Expr->Operands[1], *Do->Children[0]) + ") { ";
    statement(*Do->Children[0], Text);
    Text += "} ";
    return true;
  }

  /// States: those in which Alt is taken.
  void alternative(const Alternative &Alt, ArrayRef<unsigned> States,
                   std::string &Text) {
    if (!Program.Step.empty())
      Text += Program.Step + "; ";
    // Who saves again both compares and saves.
    bool SavesAgain = Program.Shadow && !Program.Shadow("DUE").empty();
    if (!Program.SaveElse || SavesAgain || !asElse(Alt.T->Actions, Text))
      for (const Action &Act : Alt.T->Actions)
        action(Act, Text);
    switch (Alt.T->To) {
    case Transition::Target::Error:
      Text += error() + " ";
      return;
    case Transition::Target::Stop:
      if (G.IsSet)
        return; // the other branches go on
      Text += stop() + " ";
      return;
    case Transition::Target::Break:
      return;
    case Transition::Target::Goal:
      if (!Program.Goal.empty())
        Text += Program.Goal + " ";
      return;
    case Transition::Target::State:
      break;
    }
    if (Alt.T->ToState < A.States.size() && A.States[Alt.T->ToState].IsTarget)
      Text += error() + " ";
    if (std::string Event = move(Alt, States); !Event.empty())
      Text += Event + "; ";
    if (!G.State.empty() && (States.size() != 1 || States[0] != Alt.T->ToState))
      Text += G.State + " = " + std::to_string(Alt.T->ToState) + "; ";
  }

private:
  /// The statement at a violation: of Assertion, or of what the target says.
  std::string error(const Action *Assertion = nullptr) {
    return Program.Explain ? Program.Explain(Program, {Assertion, &G})
                           : Program.Error;
  }

  /// The call that remembers that E, if it is an assignment, was executed.
  std::string assignment(const CExpr &E) const {
    const StringRef Comparisons[] = {"==", "!=", "<=", ">="};
    bool Assigns =
        (E.K == CExpr::Kind::Binary && E.Text.back() == '=' &&
         !is_contained(Comparisons, StringRef(E.Text))) ||
        ((E.K == CExpr::Kind::Prefix || E.K == CExpr::Kind::Postfix) &&
         (E.Text == "++" || E.Text == "--"));
    if (!Program.Assigned || !Assigns ||
        E.Operands[0]->K != CExpr::Kind::Name ||
        !G.Locals.count(E.Operands[0]->Text))
      return {};
    return Program.Assigned(E.Operands[0]->Text);
  }

  /// The call that remembers that the automaton goes to another state.
  std::string move(const Alternative &Alt, ArrayRef<unsigned> From) const {
    unsigned To = Alt.T->ToState;
    if (!Program.Entered || G.IsSet || To >= A.States.size() ||
        (From.size() == 1 && From[0] == To))
      return {};
    std::string Call = Program.Entered(A.States[To].Name);
    if (!is_contained(From, To))
      return Call;
    return G.State.empty() ? std::string()
                           : "(" + G.State + " != " + std::to_string(To) +
                                 " ? " + Call + " : (void)0)";
  }

  /// The statement that ends a path.
  std::string stop() {
    Out.UsesStop = true;
    if (!Program.Stop.empty())
      return Program.Stop;
    Out.UsesAssume = true;
    return "__VERIFIER_assume(0);";
  }
  static bool isBlock(const CExpr &E, StringRef Word) {
    return E.K == CExpr::Kind::Call && E.Operands[0]->K == CExpr::Kind::Name &&
           E.Operands[0]->Text == Word;
  }
  bool isSave(const CExpr &E) const {
    return isBlock(E, "SAVE") && Program.Shadow;
  }
  static bool chooses(const CExpr &E) {
    return isBlock(E, "NONDET") || any_of(E.Operands, [](const auto &Child) {
             return chooses(*Child);
           });
  }
  bool saves(const CStmt &S) const {
    return S.K == CStmt::Kind::Expression
               ? isSave(*S.Expr)
               : any_of(S.Children,
                        [&](const auto &Child) { return saves(*Child); });
  }
  static void addConjuncts(const CExpr &E,
                           llvm::SmallVectorImpl<const CExpr *> &Into) {
    if (E.K != CExpr::Kind::Binary || E.Text != "&&")
      return Into.push_back(&E);
    for (const auto &Child : E.Operands)
      addConjuncts(*Child, Into);
  }
  /// The condition under which Then is executed. A verifier chooses whether to
  /// save; in a program that is run it is time to, now and then.
  std::string condition(const CExpr &E, const CStmt &Then) {
    if (Program.Shadow && chooses(E) && saves(Then))
      addConjuncts(E, WhetherToSave);
    std::string Text = expression(E);
    std::string Due = WhetherToSave.empty() ? "" : Program.Shadow("DUE");
    WhetherToSave.clear();
    return Due.empty() ? Text : "(" + Text + ") || " + Due;
  }
  /// E where nothing is around it.
  std::string effect(const CExpr &E) {
    bool IsChange = E.K == CExpr::Kind::Binary &&
                    E.Operands[0]->K == CExpr::Kind::Element &&
                    isAssignmentOperator(E.Text);
    return IsChange ? element(*E.Operands[0], E.Operands[1].get())
                    : expression(E);
  }

  /// The element of a set that E names; empty if it is not known.
  std::string elementOf(const CExpr &E, bool OfTexts) const {
    switch (E.K) {
    case CExpr::Kind::String:
      return unescape(withoutQuotes(E.Text));
    case CExpr::Kind::Number:
      return E.Text;
    case CExpr::Kind::Capture:
      return Program.Element ? Program.Element(E.Number, OfTexts) : "";
    default:
      return {};
    }
  }

  /// `set[e]`, or an assignment of it: Put is the value.
  std::string element(const CExpr &Place, const CExpr *Put) {
    const CExpr &Which = *Place.Operands[0];
    std::string Known = elementOf(Which, Place.OfTexts);
    if (!Known.empty() && Program.Flag)
      return Program.Flag(Place.Text, Known) + (Put ? " = " + Put->Text : "");
    if (Put && Put->Text == "1") {
      problem("what is added to the set '" + Place.Text + "' is not known " +
              "before the program runs");
      return "0";
    }
    std::string Type = Which.K != CExpr::Kind::Capture ? "long long"
                       : Program.ElementType ? Program.ElementType(Which.Number)
                                             : "";
    if (Type.empty() || Place.OfTexts || !Program.SetFunction) {
      problem("an element of the set '" + Place.Text + "' has no value here");
      return "0";
    }
    return Program.SetFunction(Place.Text, Put ? "remove" : "has", Type) +
           "((" + Type + ")(" + expression(Which) + "))";
  }

  bool substitute(const CExpr &E, std::string &Text) {
    switch (E.K) {
    case CExpr::Kind::Binary:
      if (E.Operands[0]->K != CExpr::Kind::Element ||
          !isAssignmentOperator(E.Text))
        return false;
      Text = "(" + effect(E) + ")";
      return true;
    case CExpr::Kind::Prefix: {
      // Of the type that it is passed as: the argument's own may be `void *`.
      const CExpr &Of = *E.Operands[0];
      if (E.Text == "sizeof" && Of.K == CExpr::Kind::Prefix && Of.Text == "*" &&
          Of.Operands[0]->K == CExpr::Kind::Capture && Program.OfType)
        Text = Program.OfType("*", Of.Operands[0]->Number);
      return !Text.empty();
    }
    case CExpr::Kind::Element:
      Text = element(E, nullptr);
      return true;
    case CExpr::Kind::Empty:
      Text = Program.SetFunction
                 ? Program.SetFunction(E.Text, "empty", "") + "()"
                 : "0";
      return true;
    case CExpr::Kind::Capture:
      Text = Program.Capture ? Program.Capture(E.Number) : "";
      if (Text.empty())
        problem("'$" + std::to_string(E.Number) + "' has no value here");
      return true;
    case CExpr::Kind::Name: {
      auto Found = G.Locals.find(E.Text);
      if (Found != G.Locals.end()) {
        Text = Found->second;
        return true;
      }
      Text = Program.Variable ? Program.Variable(E.Text) : "";
      if (Text.empty())
        problem("'" + E.Text + "' is no variable that is visible here");
      return true;
    }
    case CExpr::Kind::Call:
      return block(E, Text);
    default:
      return false;
    }
  }

  /// Building blocks.
  bool block(const CExpr &E, std::string &Text) {
    const CExpr &Callee = *E.Operands[0];
    if (Callee.K != CExpr::Kind::Name)
      return false;
    if (Callee.Text == "FITS") {
      std::string Fits = Program.Fits ? Program.Fits() : "";
      if (Fits.empty())
        problem("FITS needs an operation on integers");
      Text = "(" + Fits + ")";
      return true;
    }
    if (Callee.Text == "NONDET") {
      Out.UsesNondet = true;
      bool IsToSave = llvm::is_contained(WhetherToSave, &E);
      Text = !Program.Shadow ? Program.Nondet
             : IsToSave      ? Program.Shadow("CHOICE")
                             : "(" + Program.Shadow("NONDET") + ")";
      return true;
    }
    if (Callee.Text == "DIFFERS" && Program.Shadow) {
      Text = "(" + Program.Shadow("DIFFERS") + ")";
      return true;
    }
    if (isObjectWord(Callee.Text)) {
      if (Program.Object)
        Text = Program.Object(Callee.Text, E.Operands[1]->Number);
      if (Text.empty())
        problem(Callee.Text + " needs an object that has an address, and no "
                              "side effect where that would be asked twice");
      return true;
    }
    if (Callee.Text == "TELL") {
      std::optional<unsigned> Number;
      if (E.Operands.size() == 2)
        Number = E.Operands[1]->Number;
      Text = Program.Tell ? Program.Tell(Program, Number) : "(void)0";
      return true;
    }
    if (Callee.Text == "BELOW") {
      std::string Limit = expression(*E.Operands[1]);
      bool IsMark = SiteTemplate::isMark(Limit);
      Text = IsMark ? SiteTemplate::below(Limit) : belowText(Limit);
      Out.UsesNondetNumber |= !IsMark && Text != "0";
      return true;
    }
    if (Callee.Text == "MEMBER" && Program.OfType) {
      const std::string Read =
          Program.OfType(E.Operands[2]->Text, E.Operands[1]->Number);
      Text = Read.empty()
                 ? "0"
                 : "(" + Read + "(" + expression(*E.Operands[1]) + ")))";
      return true;
    }
    if ((Callee.Text == "STRLEN" || Callee.Text == "WCSLEN") &&
        Program.Length) {
      Text = Program.Length(Callee.Text == "WCSLEN") + "(" +
             expression(*E.Operands[1]) + ")";
      return true;
    }
    if (isBlockSetWord(Callee.Text) && Program.Blocks)
      return blockSet(E, Text);
    if (isOfType(Callee.Text)) {
      if (E.Operands.size() == 2 && E.Operands[1]->K == CExpr::Kind::Capture &&
          Program.OfType)
        Text = Program.OfType(Callee.Text, E.Operands[1]->Number);
      if (Text.empty())
        problem(Callee.Text + (Callee.Text == "LENGTH"
                                   ? " needs the capture of an array whose "
                                     "length can be read here"
                                   : " needs an integer capture"));
      else if (!llvm::all_of(Text, isAlnum))
        Text = "(" + Text + ")";
      return true;
    }
    problem("the building block '" + Callee.Text + "' has no meaning here");
    return true;
  }

  /// ADD, REMOVE and their like: a call of the set's function. Addresses go as
  /// numbers, but the one that is added stays a pointer.
  bool blockSet(const CExpr &E, std::string &Text) {
    StringRef Word = E.Operands[0]->Text;
    std::string Function = Program.Blocks(E.Operands[1]->Text, Word);
    std::string Event;
    if (Program.Block && !Function.empty() && E.Operands.size() > 2)
      Event = Program.Block(
          E.Operands[1]->Text, Word, expression(*E.Operands[2]),
          Word == "ADD" ? expression(*E.Operands[3]) : std::string("0"));
    // Who knows what is valid knows the base, too.
    const bool IsKnown = Function == ValidMemory;
    const size_t First = IsKnown ? 3 : 2;
    Text = Function.empty() ? "(void)0" : Function + "(";
    for (size_t I = First; I < E.Operands.size() && !Function.empty(); ++I) {
      std::string Argument = expression(*E.Operands[I]);
      Text += I > First ? ", (" : "(";
      Text += I > First       ? Program.AddressType
              : IsKnown       ? "const void *"
              : Word == "ADD" ? "void *"
                              : Program.AddressType;
      Text += ")" + (SiteTemplate::isMark(Argument)
                         ? SiteTemplate::converted(Argument)
                     : isWord(Argument) ? Argument
                                        : "(" + Argument + ")");
    }
    if (!Function.empty())
      Text += ")";
    if (!Event.empty())
      Text = "(" + Event + ", " + Text + ")";
    return true;
  }

  void problem(std::string Why) {
    if (Out.Problem.empty())
      Out.Problem = std::move(Why);
  }

  const Automaton &A;
  const Ghosts &G;
  const ProgramText &Program;
  /// What must hold for a save: the operands of `&&` in the condition.
  llvm::SmallVector<const CExpr *, 4> WhetherToSave;
  OperationText &Out;
};

} // namespace

std::string expressionText(const Automaton &A, const Ghosts &G,
                           const ProgramText &Program, OperationText &Out,
                           const CExpr &E) {
  return Writer(A, G, Program, Out).expression(E);
}

void addAlternative(const Automaton &A, const Ghosts &G,
                    const ProgramText &Program, OperationText &Out,
                    const Alternative &Alt, llvm::ArrayRef<unsigned> From,
                    std::string &Text) {
  Writer(A, G, Program, Out).alternative(Alt, From, Text);
}

std::string alternativeExpression(const Automaton &A, const Ghosts &G,
                                  const ProgramText &Program,
                                  OperationText &Out, const Alternative &Alt,
                                  llvm::ArrayRef<unsigned> From) {
  return Writer(A, G, Program, Out).asExpression(Alt, From);
}

} // namespace transver
