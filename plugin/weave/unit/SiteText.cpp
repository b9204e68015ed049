//===- SiteText.cpp - Describing sites to the user ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/SiteText.h"
#include "product/Nodes.h"
#include "weave/shadow/Plan.h"
#include "weave/unit/Instance.h"
#include "clang/AST/Decl.h"
#include "llvm/ADT/StringExtras.h"

using namespace clang;

namespace transver {

/// Source excerpts are truncated to this many tokens.
constexpr unsigned MaxShownTokens = 24;

/// Describes the branch of a condition or switch that \p Op takes.
static std::string describeBranch(const Operation &Op,
                                  const std::string &Condition) {
  if (isa<SwitchStmt>(Op.Node)) {
    const auto *Case = dyn_cast_or_null<CaseStmt>(Op.Case);
    if (!Case)
      return "[default]";
    std::string Text = "[case ";
    llvm::raw_string_ostream OS(Text);
    PrintingPolicy Policy{LangOptions()};
    Case->getLHS()->printPretty(OS, nullptr, Policy);
    if (Case->getRHS()) {
      OS << " ... ";
      Case->getRHS()->printPretty(OS, nullptr, Policy);
    }
    OS << ']';
    return OS.str();
  }
  return Op.Truth ? "[" + Condition + "]" : "[!(" + Condition + ")]";
}

/// Returns the first MaxShownTokens tokens of \p Node.
static std::string firstTokens(const Stmt *Node, const TokenBuffer &Tokens,
                               Ranges &RangeOf) {
  TokenRange R = RangeOf.of(Node);
  R.End = std::min(R.End, R.Begin + MaxShownTokens);
  return Tokens.text(R);
}

std::string excerptOf(const Stmt *Node, const UnitWeave &Unit) {
  return firstTokens(Node, Unit.Tokens, Unit.RangeOf) +
         (Unit.RangeOf.of(Node).size() > MaxShownTokens ? " ..." : "");
}

std::string describeOperation(const Operation &Op, const TokenBuffer &Tokens,
                              Ranges &RangeOf) {
  std::string Text;
  if (Op.Node)
    Text = firstTokens(Op.Node, Tokens, RangeOf);
  return Op.K == Operation::Kind::Assume ? describeBranch(Op, Text) : Text;
}

SourceLocation locationOf(const Site &S, const FunctionDecl &F) {
  if (S.Statement)
    return S.Statement->getBeginLoc();
  SourceLocation Loc = placeOf(S.E->Op);
  if (Loc.isValid())
    return Loc;
  // The edge has no source location of its own, so use that of its loop.
  if (S.Inst && S.Inst->P->Loop)
    return S.Inst->P->Loop->getBeginLoc();
  if (S.Inst && S.Inst->P->IsLoop && S.E->Statement)
    return S.E->Statement->getBeginLoc();
  return S.Before ? F.getEndLoc() : F.getLocation();
}

/// Returns true if taking the transition \p T of \p A can be a violation.
static bool canFail(const Transition &T, const Automaton &A) {
  return leadsToError(T, A) || T.To == Transition::Target::Goal ||
         hasAction(T, Action::Kind::Assert);
}

/// Records the text around \p Loc in \p O, if it is in preprocessed code.
static void setSurroundings(ReportBuilder::Operation &O, SourceLocation Loc,
                            const SourceManager &SM) {
  if (Loc.isInvalid() || Loc.isMacroID())
    return;
  const auto [File, Offset] = SM.getDecomposedLoc(Loc);
  if (!SM.getSLocEntry(File).getFile().hasLineDirectives())
    return;
  constexpr size_t Length = 16;
  const StringRef Text = SM.getBufferData(File);
  StringRef Before = Text.take_front(Offset).take_back(Length);
  while (!llvm::all_of(Before, llvm::isPrint))
    Before = Before.drop_front();
  O.Before = Before.str();
  O.After = Text.substr(Offset, Length).take_while(llvm::isPrint).str();
}

ReportBuilder::Operation UnitWeave::describe(const Site &S,
                                             const FunctionDecl &F,
                                             const char *Outcome) const {
  ReportBuilder::Operation O;
  O.Outcome = Outcome;
  if (!Report.keepsOperations())
    return O;
  setPlace(O, locationOf(S, F), Context.getSourceManager());
  O.IsAuxiliary =
      Context.getSourceManager().isInSystemHeader(F.getLocation()) ||
      !S.anyAlternative([&](const Alternative &Alt) {
        return canFail(*Alt.T, *Automata[S.Automaton]);
      });
  if (!O.IsAuxiliary)
    setSurroundings(O, locationOf(S, F), Context.getSourceManager());
  O.Function = F.getNameAsString();
  O.Text = S.Statement ? firstTokens(S.Statement, Tokens, RangeOf)
                       : describeOperation(S.E->Op, Tokens, RangeOf);
  return O;
}

std::string monitorMessage(const Automaton &A, const Transition &T,
                           const Action *Assertion) {
  if (!Assertion)
    return T.ErrorMessage.empty() ? "the automaton reaches an error state"
                                  : T.ErrorMessage;
  if (!Assertion->Message.empty())
    return Assertion->Message;
  if (!A.DefaultMessage.empty())
    return A.DefaultMessage;
  if (!A.Shadows.empty())
    return "the state of the program repeats";
  const CExpr &E = *Assertion->Expr;
  return calleeName(&E) == "FITS" ? "the result does not fit its type"
                                  : exprText(E) + " does not hold";
}

/// Returns the source text of the captures that the messages of \p S mention,
/// as "\0$1=text\0$2=text\0". Appending this to the description of the site
/// lets different sites share their messages and helper functions.
static std::string describeCaptures(const Site &S, const UnitWeave &Unit) {
  const Automaton &A = *Unit.Automata[S.Automaton];
  std::string Text;
  bool HasPlaceholder = false;
  for (const Reaction &R : S.Reactions)
    for (const Alternative &Alt : R.Alternatives) {
      std::string Messages = Alt.T->ErrorMessage;
      for (const Action &Act : Alt.T->Actions)
        if (Act.K == Action::Kind::Assert && Act.Expr)
          Messages += monitorMessage(A, *Alt.T, &Act);
      HasPlaceholder |= StringRef(Messages).contains('$');
      for (unsigned N = 0; N < Alt.Bound.size(); ++N) {
        const Binding &B = Alt.Bound[N];
        const std::string Name = "$" + std::to_string(N);
        if ((B.E || B.Variable) && StringRef(Messages).contains(Name))
          Text +=
              '\0' + Name + "=" +
              (B.E ? firstTokens(B.E->IgnoreParens(), Unit.Tokens, Unit.RangeOf)
                   : B.Variable->getNameAsString());
      }
    }
  return HasPlaceholder ? Text + '\0' : Text;
}

std::string describeSite(const Site &S, const FunctionDecl &F,
                         const UnitWeave &Unit) {
  const ASTContext &Context = Unit.Context;
  PresumedLoc Place =
      Context.getSourceManager().getPresumedLoc(locationOf(S, F));
  std::string Text;
  if (Place.isValid())
    Text = fileNameInObject(Place, Unit.Opts) + ":" +
           std::to_string(Place.getLine()) + ":" +
           std::to_string(Place.getColumn()) + ": ";
  Text += Unit.Names[S.Automaton];
  if (!S.Statement && isa_and_nonnull<Expr>(S.E->Op.Node) &&
      !Unit.RangeOf.of(S.E->Op.Node).empty())
    Text += ": " + excerptOf(S.E->Op.Node, Unit);
  return Unit.isMonitor() ? Text + describeCaptures(S, Unit) : Text;
}

SmallVector<std::string, 1> messagesOf(const Site &S, const UnitWeave &Unit) {
  const Automaton &A = *Unit.Automata[S.Automaton];
  SmallVector<std::string, 1> Messages;
  const auto Add = [&](const Transition &T, const Action *Assertion) {
    if (std::string Message = monitorMessage(A, T, Assertion);
        !llvm::is_contained(Messages, Message))
      Messages.push_back(std::move(Message));
  };
  for (const Reaction &R : S.Reactions)
    for (const Alternative &Alt : R.Alternatives) {
      const Transition &T = *Alt.T;
      for (const Action &Act : T.Actions)
        if (Act.K == Action::Kind::Assert && Act.Expr)
          Add(T, &Act);
      if (leadsToError(T, A))
        Add(T, nullptr);
    }
  return Messages;
}

Code nameViolation(const Site &S, const FunctionDecl &F, const UnitWeave &Unit,
                   std::string Message) {
  const PresumedLoc Place =
      Unit.Context.getSourceManager().getPresumedLoc(locationOf(S, F));
  const std::string
      Line = std::to_string(Place.isValid() ? Place.getLine() : 0),
      Where = (Place.isValid()
                   ? llvm::sys::path::filename(Place.getFilename()).str()
                   : "") +
              ":" + Line;
  if (Message.empty())
    Message = S.Goal ? "goal " + std::to_string(S.Goal) + " is reached"
                     : llvm::join(messagesOf(S, Unit), ", or ");
  const auto Fill = [&](StringRef Placeholder, StringRef Value) {
    for (size_t At = 0; (At = Message.find(Placeholder, At)) != Message.npos;
         At += Value.size())
      Message.replace(At, Placeholder.size(), Value);
  };
  // Only an execution knows where a variable was assigned.
  const Automaton &A = *Unit.Automata[S.Automaton];
  for (size_t At = 0; (At = Message.find('@', At)) != Message.npos; ++At)
    if (const std::string Name =
            StringRef(Message).substr(At + 1).take_while(isWordCharacter).str();
        Unit.GhostsOf[S.Automaton].Locals.count(Name) ||
        (!Name.empty() && !A.BlockSets.empty()))
      Message.replace(At, Name.size() + 1, "an earlier point");
  if (StringRef(Message).contains('$')) {
    Fill("$location", Where);
    Fill("$line", Line);
    Fill("$rawstatement",
         describeOperation(S.E->Op, Unit.Tokens, Unit.RangeOf));
    const std::string Captures = describeCaptures(S, Unit);
    for (const StringRef Capture : llvm::split(Captures, '\0'))
      if (!Capture.empty())
        Fill(Capture.split('=').first, Capture.split('=').second);
  }
  return c::literal(Where + ": " + Unit.Names[S.Automaton] + ": " + Message);
}

} // namespace transver
