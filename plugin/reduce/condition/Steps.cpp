//===- Steps.cpp - The program steps that a condition reads ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "reduce/condition/Steps.h"
#include "automaton/Lexer.h"
#include "automaton/Regex.h"
#include "product/CallTargets.h"
#include "product/EdgeText.h"
#include "product/LoopOutcome.h"
#include "product/Match.h"
#include "support/Compat.h"
#include "support/ast/Children.h"
#include "clang/Basic/SourceManager.h"
#include "clang/Lex/Lexer.h"
#include "llvm/ADT/STLExtras.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver {
namespace {

const Expr *assignedValue(const Edge &E) {
  if (E.Op.K == Operation::Kind::Declare)
    return E.Op.Var->getInit();
  const auto *B = dyn_cast_or_null<BinaryOperator>(E.Op.Node);
  return E.Op.K == Operation::Kind::Evaluate && B && B->getOpcode() == BO_Assign
             ? B->getRHS()
             : nullptr;
}

bool isConstant(const Expr *E, ASTContext &Context) {
  Expr::EvalResult Result;
  return !E->isValueDependent() && E->EvaluateAsRValue(Result, Context) &&
         !Result.HasSideEffects;
}

/// Returns true for comparisons and logical operators. CPAchecker prints all
/// other conditions as a comparison with zero.
bool isTruthValue(const Expr *E) {
  E = E->IgnoreParenImpCasts();
  if (const auto *B = dyn_cast<BinaryOperator>(E))
    return B->isComparisonOp() || B->isLogicalOp();
  return operandOf(E, UO_LNot);
}

/// Adds \p Text to the spellings of \p S, unless it is empty or among them.
void addSpelling(Step &S, std::string Text, bool Outcome = true) {
  if (!Text.empty() &&
      llvm::none_of(S.Texts, [&](const auto &T) { return T.first == Text; }))
    S.Texts.push_back({std::move(Text), Outcome});
}

} // namespace

bool isAssignment(const Stmt *S) { return isa<AsmStmt>(S) || targetOf(S); }

llvm::SmallVector<const CaseStmt *> comparedCases(const CFA &C, const Edge &E) {
  llvm::SmallVector<const CaseStmt *> Cases;
  // The outgoing edges of the switch are in source order. The default label has
  // no comparison.
  for (EdgeId Id : C.Locations[E.From].Out) {
    const Operation &Other = C.Edges[Id].Op;
    if (Other.Node != E.Op.Node || !isa_and_nonnull<CaseStmt>(Other.Case))
      continue;
    Cases.push_back(cast<CaseStmt>(Other.Case));
    if (Other.Case == E.Op.Case)
      break;
  }
  return Cases;
}

std::string valueText(const Expr *Bound, const ASTContext &Context) {
  return llvm::toString(Bound->EvaluateKnownConstInt(Context), 10);
}

StringRef writtenText(SourceRange Range, const ASTContext &Context) {
  const SourceManager &SM = Context.getSourceManager();
  return clang::Lexer::getSourceText(SM.getExpansionRange(Range), SM,
                                     Context.getLangOpts());
}

//===----------------------------------------------------------------------===//
// The steps of an edge
//===----------------------------------------------------------------------===//

const std::vector<EdgeSteps> &ProgramSteps::getSteps(const CFA &C) {
  std::unique_ptr<std::vector<EdgeSteps>> &Steps = Known[&C];
  if (Steps)
    return *Steps;
  Steps = std::make_unique<std::vector<EdgeSteps>>();
  ResultStores.clear();
  for (const Edge &E : C.Edges)
    if (const Expr *Value = assignedValue(E))
      if (const auto *Call = dyn_cast<CallExpr>(Value->IgnoreParenImpCasts()))
        ResultStores[Call] = &E;
  Steps->reserve(C.Edges.size());
  for (const Edge &E : C.Edges)
    Steps->push_back(Texts ? makeCPAcheckerSteps(C, E) : make(C, E));
  return *Steps;
}

/// Adds to the step \p S the source spellings that a transition may quote to
/// match the edge \p E: the operation as Clang prints it, and the enclosing
/// statement both after macro expansion and as written.
void ProgramSteps::addTexts(const Edge &E, Step &S) const {
  auto Add = [&](StringRef Text) { addSpelling(S, canonicalText(Text)); };
  Add(EdgeText(Context).of(E));
  const Stmt *Whole = E.Statement;
  // For an expression in a `for` header, use that clause rather than the whole
  // loop.
  if (const auto *For = dyn_cast_or_null<ForStmt>(Whole)) {
    auto Contains = [&](const Stmt *Part) {
      if (!Part || !E.Op.Node)
        return false;
      TokenRange Outer = RangeOf.of(Part), Inner = RangeOf.of(E.Op.Node);
      return !Outer.empty() && !Inner.empty() && Outer.Begin <= Inner.Begin &&
             Inner.End <= Outer.End;
    };
    Whole = Contains(For->getInit())  ? For->getInit()
            : Contains(For->getInc()) ? For->getInc()
                                      : nullptr;
  }
  if (!Whole || isa<IfStmt, WhileStmt, DoStmt, SwitchStmt, CompoundStmt>(Whole))
    return;
  Add(canonicalText(source(RangeOf.ofStatement(Whole))));
  Add(writtenText(Whole->getSourceRange(), Context));
}

void ProgramSteps::addBranchTexts(const Expr *Atom, bool Truth, Step &S) const {
  const Expr *Plain = Atom->IgnoreParenImpCasts();
  auto AddAll = [&](StringRef Text) {
    addSpelling(S, canonicalExpression(Text), Truth);
    if (isTruthValue(Plain))
      return;
    // CPAchecker labels `if (x)` with `[!(x == 0)]`.
    addSpelling(S, canonicalExpression(("(" + Text + ") == 0").str()), !Truth);
    addSpelling(S, canonicalExpression(("(" + Text + ") != 0").str()), Truth);
  };
  TokenRange R = RangeOf.of(Plain);
  if (!R.empty())
    AddAll(Tokens.text(R));
  std::string Printed;
  llvm::raw_string_ostream OS(Printed);
  Plain->printPretty(OS, nullptr, Context.getPrintingPolicy());
  AddAll(OS.str());
  StringRef Written = writtenText(Plain->getSourceRange(), Context);
  if (!Written.empty())
    AddAll(Written);
}

/// Adds to \p Into the steps of the switch edge \p E. For an automaton in
/// CPAchecker's format, these are the comparisons `x != c1`, ..., `x == ck`
/// with successive case labels. In TransVer's format, the selected case label
/// is the only step.
void ProgramSteps::addSwitch(const CFA &C, const Edge &E,
                             EdgeSteps &Into) const {
  if (!ForCPAchecker) {
    Step &S = Into.Steps.emplace_back(E, /*IsBranch=*/true);
    const auto *Case = dyn_cast_or_null<CaseStmt>(E.Op.Case);
    if (!Case)
      return addSpelling(S, "default");
    addSpelling(S, canonicalText("case " + source(RangeOf.of(Case->getLHS()))));
    return addSpelling(S, "case " + valueText(Case->getLHS(), Context));
  }
  const Expr *Value = cast<SwitchStmt>(E.Op.Node)->getCond();
  const std::string Operand = source(RangeOf.of(Value->IgnoreParenImpCasts()));
  auto Compare = [&](const char *Operator, const Expr *Bound, bool Outcome) {
    Step &S = Into.Steps.emplace_back(E, /*IsBranch=*/true);
    for (const std::string &Right :
         {source(RangeOf.of(Bound)), valueText(Bound, Context)})
      if (!Right.empty())
        addSpelling(S,
                    canonicalExpression("(" + Operand + ") " + Operator + " (" +
                                        Right + ")"),
                    Outcome);
  };
  for (const CaseStmt *Case : comparedCases(C, E))
    if (!Case->getRHS()) {
      Compare("==", Case->getLHS(), Case == E.Op.Case);
    } else if (Case == E.Op.Case) {
      // A GNU case range consists of two comparisons. If the case is not
      // selected, it is unknown which of them failed, so no step is added.
      Compare(">=", Case->getLHS(), true);
      Compare("<=", Case->getRHS(), true);
    }
}

EdgeSteps ProgramSteps::make(const CFA &C, const Edge &E) {
  EdgeSteps New = {&E, &C};
  Step S(E);
  switch (E.Op.K) {
  case Operation::Kind::Blank:
    // Attach a C label to an edge only if no other edge leaves that label.
    if (C.Locations[E.From].Label && C.Locations[E.From].Out.size() == 1) {
      S.IsOptional = true;
      break;
    }
    return New;
  case Operation::Kind::Read:
  case Operation::Kind::Load:
  case Operation::Kind::Convert:
    return New;
  case Operation::Kind::FunctionEntry:
    S.IsOptional = true;
    break;
  case Operation::Kind::Assume: {
    New.After = true;
    if (isa<SwitchStmt>(E.Op.Node)) {
      addSwitch(C, E, New);
      return New;
    }
    const auto *Atom = cast<Expr>(E.Op.Node);
    if (isConstant(Atom, Context))
      return New;
    S.IsBranch = true;
    addBranchTexts(Atom, E.Op.Truth, S);
    break;
  }
  case Operation::Kind::Call:
    if (const Edge *Store = ResultStores.lookup(cast<Expr>(E.Op.Node))) {
      S.Edges.push_back(Store);
      addTexts(*Store, S);
    }
    addTexts(E, S);
    break;
  case Operation::Kind::Return: {
    S.IsOptional = true;
    New.After = true;
    if (const FunctionDecl *F = cast<CallExpr>(E.Op.Node)->getDirectCallee())
      S.Texts.push_back(
          {canonicalText("Return edge from " + F->getNameAsString() + " to " +
                         C.Function->getNameAsString()),
           true});
    break;
  }
  case Operation::Kind::Evaluate:
  case Operation::Kind::Declare:
    if (E.Op.K == Operation::Kind::Evaluate && !isAssignment(E.Op.Node))
      return New;
    if (const Expr *Value = assignedValue(E);
        Value && ResultStores.lookup(Value->IgnoreParenImpCasts()) == &E)
      return New; // The assignment belongs to the step of the call.
    addTexts(E, S);
    break;
  case Operation::Kind::FunctionReturn:
    if (!E.Op.Node)
      return New; // An implicit return is not a step.
    addTexts(E, S);
    break;
  }
  New.Steps.push_back(std::move(S));
  return New;
}

//===----------------------------------------------------------------------===//
// Matching
//===----------------------------------------------------------------------===//

bool ProgramSteps::isSibling(const ConditionTransition &T, const Step &S) {
  return T.Label.IsBranch && S.IsBranch &&
         llvm::any_of(S.Texts, [&](const auto &Text) {
           return Text.first == T.Label.Text && Text.second != T.Label.Outcome;
         });
}

bool ProgramSteps::matches(const ConditionTransition &T, const Step &S,
                           const EdgeSteps &In) const {
  return T.When->K == Trigger::Kind::Text ? hasLabel(T.Label, S, In)
                                          : holds(*T.When, S, In);
}

bool ProgramSteps::hasLabel(const EdgeLabel &L, const Step &S,
                            const EdgeSteps &In) const {
  // In TransVer's automaton format, case labels are written without the
  // brackets that mark other branches.
  bool IsCase = !ForCPAchecker && S.IsBranch && isa<SwitchStmt>(In.E->Op.Node);
  if (L.IsBranch != S.IsBranch && !IsCase)
    return false;
  return llvm::any_of(S.Texts, [&](const auto &Text) {
    return Text.first == L.Text && Text.second == L.Outcome;
  });
}

bool ProgramSteps::isAt(StringRef Text, const EdgeSteps &In) const {
  const NamedPlace Named = readPlace(Text);
  const StringRef Place = Named.File;
  const SourceManager &SM = Context.getSourceManager();
  auto Is = [&](SourceLocation Loc) {
    PresumedLoc P = SM.getPresumedLoc(Loc);
    if (P.isInvalid() || P.getLine() != Named.Line ||
        (Named.Column && P.getColumn() != Named.Column))
      return false;
    // A relative path matches a suffix of an absolute one.
    StringRef File = P.getFilename();
    if (File == Place)
      return true;
    StringRef Long = File.size() > Place.size() ? File : Place;
    StringRef Short = File.size() > Place.size() ? Place : File;
    Short.consume_front("./");
    return Long.consume_back(Short) && compat::endsWith(Long, "/");
  };
  bool Found = false;
  forEachPlace(In, [&](SourceLocation Loc) { Found = Found || Is(Loc); });
  return Found;
}

PresumedLoc placeOfStep(const EdgeSteps &In) {
  const Operation &Op = In.E->Op;
  const SourceManager &SM = In.C->Function->getASTContext().getSourceManager();
  return SM.getPresumedLoc(Op.Case ? Op.Case->getBeginLoc() : placeOf(Op));
}

std::string triggerOf(const EdgeSteps &In) {
  const Operation &Op = In.E->Op;
  PresumedLoc P = placeOfStep(In);
  if (P.isInvalid())
    return {};
  std::string Text = "PLACE " + quoted((P.getFilename() + llvm::Twine(":") +
                                        llvm::Twine(P.getLine()) + ":" +
                                        llvm::Twine(P.getColumn()))
                                           .str());
  if (Op.K == Operation::Kind::Assume) {
    if (!isa<SwitchStmt>(Op.Node))
      Text += Op.Truth ? " && HOLDS" : " && FAILS";
    else if (!Op.Case)
      Text += " && MATCH \"default\"";
  } else if (Op.K == Operation::Kind::FunctionReturn) {
    Text += " && MATCH FUNCTION_EXIT";
  } else if (Op.K == Operation::Kind::Call) {
    const FunctionDecl *Callee = cast<CallExpr>(Op.Node)->getDirectCallee();
    if (Callee && Callee->getIdentifier())
      Text += " && MATCH FUNCTIONCALL " + quoted(Callee->getName());
  }
  return Text;
}

std::string explainUnknownOrder(UnitCFAs &Unit) {
  if (Unit.calls().hasUnknownCallOrder() || Unit.HasExitHandlers)
    return "threads, handlers or jumps between functions make the execution "
           "order unknown";
  return Unit.calls().hasMain() ? "" : "the program does not define 'main'";
}

void ProgramSteps::forEachPlace(
    const EdgeSteps &In, llvm::function_ref<void(SourceLocation)> Visit) {
  for (const Step &S : In.Steps)
    for (const Edge *E : S.Edges) {
      const Stmt *Node = E->Op.Node;
      if (!Node) {
        const LabelDecl *Label = In.C->Locations[E->From].Label;
        if (E->Op.K == Operation::Kind::Blank && Label)
          Visit(Label->getLocation());
        if (E->Op.K == Operation::Kind::FunctionEntry)
          Visit(In.C->Function->getLocation());
        continue;
      }
      Visit(Node->getBeginLoc());
      if (const auto *Value = dyn_cast<Expr>(Node))
        Visit(Value->getExprLoc());
      if (E->Op.Var)
        Visit(E->Op.Var->getLocation());
      if (E->Op.Case)
        Visit(E->Op.Case->getBeginLoc());
      if (E->Statement)
        Visit(E->Statement->getBeginLoc());
    }
}

bool ProgramSteps::holds(const Trigger &T, const Step &S,
                         const EdgeSteps &In) const {
  using Kind = Trigger::Kind;
  const Edge &E = *In.E;
  // The step that returns from a callee to its caller can be matched only by a
  // trigger on its text.
  if (E.Op.K == Operation::Kind::Return && T.K != Kind::Text &&
      T.K != Kind::Regex && T.K != Kind::And && T.K != Kind::Or)
    return false;
  bool IsEntry = E.Op.K == Operation::Kind::FunctionEntry;
  switch (T.K) {
  case Kind::True:
  case Kind::AnyText:
    // Wildcards do not match function entries, labels or returns to the caller.
    return !S.IsOptional;
  case Kind::Text:
    return hasLabel(readLabel(T.Text), S, In);
  case Kind::Regex: {
    llvm::Regex R(posixRegex(T.Text));
    return llvm::any_of(S.Texts,
                        [&](const auto &Text) { return R.match(Text.first); });
  }
  case Kind::Pattern: {
    Bindings Bound;
    return llvm::any_of(S.Edges, [&](const Edge *Part) {
      if (const auto *Atom = dyn_cast_or_null<Expr>(Part->Op.Node))
        if (Part->Op.K == Operation::Kind::Assume)
          return T.Pattern.K == CPattern::Kind::Expression &&
                 matchExpr(*T.Pattern.Expr, Atom, Context, Bound, nullptr);
      return matchPattern(T.Pattern, Part->Op, Context, Bound, nullptr);
    });
  }
  case Kind::Label: {
    const LabelDecl *Label = In.C->Locations[E.From].Label;
    if (!Label || E.Op.K != Operation::Kind::Blank)
      return false;
    return T.IsRegex ? llvm::Regex(posixRegex(T.Text)).match(Label->getName())
                     : Label->getName() == T.Text;
  }
  case Kind::FunctionCall: {
    // Matches by name, whether or not the function is defined.
    if (IsEntry)
      return In.C->Function->isMain() && T.Text == "main";
    const auto *Call = dyn_cast_or_null<CallExpr>(E.Op.Node);
    const FunctionDecl *F = Call && E.Op.K == Operation::Kind::Call
                                ? Call->getDirectCallee()
                                : nullptr;
    return F && F->getIdentifier() && F->getName() == T.Text;
  }
  case Kind::Entry:
    return IsEntry && In.C->Function->isMain();
  case Kind::FunctionEntry:
    return IsEntry;
  case Kind::FunctionExit:
    return E.Op.K == Operation::Kind::FunctionReturn;
  case Kind::Branch:
    return S.IsBranch;
  case Kind::Holds:
    return S.IsBranch && E.Op.Truth;
  case Kind::Fails:
    return S.IsBranch && !E.Op.Truth;
  case Kind::Cond:
    return loopOutcome(E) == LoopOutcome::Continues;
  case Kind::NotCond:
    return loopOutcome(E) == LoopOutcome::Exits;
  case Kind::Place:
    return isAt(T.Text, In);
  case Kind::CoversLines:
    return llvm::any_of(T.Lines, [&](unsigned Line) {
      const Stmt *Node = E.Op.Node;
      PresumedLoc P = Context.getSourceManager().getPresumedLoc(
          Node ? Node->getBeginLoc() : In.C->Locations[E.From].Where);
      return P.isValid() && P.getLine() == Line;
    });
  case Kind::Not:
    return !S.IsOptional && !holds(*T.Operands[0], S, In);
  case Kind::And:
    return holds(*T.Operands[0], S, In) && holds(*T.Operands[1], S, In);
  case Kind::Or:
    return holds(*T.Operands[0], S, In) || holds(*T.Operands[1], S, In);
  case Kind::False:
  case Kind::Exit:
  case Kind::Equal:
  case Kind::Statement:
  case Kind::Test:
    return false;
  }
  return false;
}

} // namespace transver
