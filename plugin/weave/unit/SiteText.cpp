//===- SiteText.cpp - Describing sites to the user ------------------------===//

#include "weave/unit/SiteText.h"
#include "shadow/Plan.h"
#include "weave/unit/Instance.h"
#include "weave/unit/Places.h"
#include "clang/AST/Decl.h"

using namespace clang;

namespace transver {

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

ReportBuilder::Operation UnitWeave::describe(const Site &S,
                                             const FunctionDecl &F,
                                             const char *Outcome) const {
  ReportBuilder::Operation O;
  O.Outcome = Outcome;
  if (!Report.keepsOperations())
    return O;
  setPlace(O, locationOf(S, F), Context.getSourceManager());
  O.Function = F.getNameAsString();
  O.Text = S.Statement ? firstTokens(S.Statement, Tokens, RangeOf)
                       : describeOperation(S.E->Op, Tokens, RangeOf);
  return O;
}

std::string describeSite(const Site &S, const FunctionDecl &F,
                         const UnitWeave &Unit) {
  const ASTContext &Context = Unit.Context;
  PresumedLoc Place =
      Context.getSourceManager().getPresumedLoc(locationOf(S, F));
  std::string Text;
  if (Place.isValid())
    Text = fileNameInObject(Place, Context.getLangOpts()) + ":" +
           std::to_string(Place.getLine()) + ":" +
           std::to_string(Place.getColumn()) + ": ";
  Text += Unit.Names[S.Automaton];
  if (!S.Statement && S.E->Op.Node && isa<Expr>(S.E->Op.Node)) {
    TokenRange R = Unit.RangeOf.of(S.E->Op.Node);
    bool Short = R.size() <= MaxShownTokens;
    if (!Short)
      R.End = R.Begin + MaxShownTokens;
    if (!R.empty())
      Text += ": " + Unit.Tokens.text(R) + (Short ? "" : " ...");
  }
  return Text;
}

} // namespace transver
