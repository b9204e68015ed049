//===- Calls.cpp - What a function of the weave does, in its place --------===//
//
// The part of the finder of parts that knows the weave's own functions. A call
// of one becomes a block with its body: `return` sets the value and goes to the
// end, and a parameter is a variable, or the argument itself where nothing
// tells the two apart.
//
//===----------------------------------------------------------------------===//

#include "lower/Parts.h"
#include "support/Types.h"
#include "support/Visitor.h"

using namespace clang;

namespace transver {
namespace {

/// What a function of the weave returns, and where its parameters stand.
class HelperFinder : public Visitor {
public:
  bool VisitReturnStmt(ReturnStmt *S) override {
    Returns.push_back(S);
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (const auto *P = dyn_cast<ParmVarDecl>(E->getDecl()))
      Uses.push_back({E->getLocation(), P});
    else if (E->getDecl()->getDeclContext()->isTranslationUnit())
      Globals.push_back(E->getDecl());
    return true;
  }
  bool VisitTypedefTypeLoc(TypedefTypeLoc T) override {
    Globals.push_back(T.getTypePtr()->getDecl());
    return true;
  }
  bool VisitTagTypeLoc(TagTypeLoc T) override {
    Globals.push_back(T.getType()->getAsTagDecl());
    return true;
  }
  bool VisitCompoundStmt(CompoundStmt *S) override {
    for (const Stmt *Child : S->body())
      if (const auto *Cast = dyn_cast<CStyleCastExpr>(Child))
        if (const auto *Name = dyn_cast<DeclRefExpr>(Cast->IgnoreCasts());
            Name && isa<ParmVarDecl>(Name->getDecl()))
          Mentions.push_back(Cast);
    return true;
  }
  bool VisitVarDecl(VarDecl *V) override {
    IsSimple &= !V->isStaticLocal();
    return true;
  }
  bool VisitLabelStmt(LabelStmt *) override { return IsSimple = false; }
  bool VisitStmtExpr(StmtExpr *) override { return IsSimple = false; }
  bool VisitAsmStmt(AsmStmt *) override { return IsSimple = false; }

  std::vector<const ReturnStmt *> Returns;
  std::vector<std::pair<SourceLocation, const ParmVarDecl *>> Uses;
  std::vector<const Expr *> Mentions; ///< statements `(void)parameter`
  std::vector<const NamedDecl *> Globals;
  bool IsSimple = true;
};

/// Longer functions stay functions: each call would get a copy of the text.
constexpr unsigned MaxTokens = 160;

/// Whether the body of Helper can stand in F, which declares Names; says why not.
bool canStandIn(LoweredUnit &Unit, const FunctionDecl &Helper,
                const FunctionDecl &F, const llvm::StringSet<> &Names) {
  const auto IsDeclaredBefore = [&](const NamedDecl &D) {
    SourceLocation First = D.getCanonicalDecl()->getLocation();
    return First.isInvalid() ||
           Unit.Context.getSourceManager().isBeforeInTranslationUnit(
               First, F.getLocation());
  };
  TokenRange Body = Unit.rangeOf(*Helper.getBody());
  HelperFinder Found;
  Found.TraverseDecl(const_cast<FunctionDecl *>(&Helper));
  const char *Reason = nullptr;
  if (Body.empty() || Body.size() > MaxTokens)
    Reason = "it is long";
  else if (!Found.IsSimple || Helper.isVariadic())
    Reason = "it has a label or a variable of its own that stays";
  for (const NamedDecl *D : Found.Globals) {
    if (D->getCanonicalDecl() == Helper.getCanonicalDecl())
      Reason = "it calls itself";
    else if (!IsDeclaredBefore(*D))
      Reason = "it uses what is declared behind the call";
    else if (D->getIdentifier() && Names.count(D->getName()))
      Reason = "a name in it means something else where it is called";
  }
  if (!Helper.getReturnType()->isVoidType() &&
      (!Helper.getReturnType()->isScalarType() ||
       !isNameable(Helper.getReturnType())))
    Reason = "the type of its value cannot be written";
  if (Reason)
    Unit.keep(
        F.getLocation(),
        ("a call of '" + Helper.getName() + "' in '" + F.getName() + "'").str(),
        Reason);
  return !Reason;
}

} // namespace

const FunctionDecl *PartFinder::helper(const CallExpr *Call) {
  if (!(Unit.Avoids & AvoidHelpers))
    return nullptr;
  const FunctionDecl *Callee = Call->getDirectCallee(), *Definition = nullptr;
  if (!Callee || !isOwnFunction(*Callee) || !Callee->hasBody(Definition) ||
      Definition == &F || Call->getNumArgs() != Definition->getNumParams())
    return nullptr;
  const auto [Known, IsNew] = StandsForCalls.try_emplace(Definition);
  if (IsNew)
    Known->second = canStandIn(Unit, *Definition, F, Own.Names);
  return Known->second ? Definition : nullptr;
}

/// Whether Argument itself can stand where Parameter stands: a constant, or a
/// variable that the function cannot reach, of the same type. Names are those
/// of the function's own variables.
bool PartFinder::canBeParameter(const Expr *Argument,
                                const ParmVarDecl &Parameter,
                                const llvm::StringSet<> &Names) {
  Argument = Argument->IgnoreParenImpCasts();
  if (!Unit.Context.hasSameUnqualifiedType(Argument->getType(),
                                           Parameter.getType()))
    return false;
  if (isa<IntegerLiteral>(Argument))
    return true;
  const auto *R = dyn_cast<DeclRefExpr>(Argument);
  return R && isa<VarDecl>(R->getDecl()) && !R->getType()->isArrayType() &&
         holdsItsValue(R, {}) && !Names.count(R->getDecl()->getName());
}

/// The body of Helper as a block: parameters are variables of new names, or the
/// arguments, and `return` goes to its end.
void PartFinder::writeOut(const FunctionDecl &Helper, const CallExpr &Call,
                          ArrayRef<Code> Arguments, Parts &P, bool Used) {
  Locals Inside(*Helper.getBody());
  HelperFinder Found;
  Found.TraverseStmt(Helper.getBody());
  Code Result;
  if (!Helper.getReturnType()->isVoidType() && Used)
    variable(Helper.getReturnType(), Result);
  Codes Parameters;
  llvm::DenseMap<const ParmVarDecl *, std::string> NewNames;
  for (unsigned I = 0; I < Helper.getNumParams(); ++I) {
    const ParmVarDecl *Parameter = Helper.getParamDecl(I);
    std::string &Name = NewNames[Parameter];
    if (!Inside.AddressTaken.count(Parameter) &&
        !writes(Helper.getBody(), Parameter) &&
        canBeParameter(Call.getArg(I), *Parameter, Inside.Names)) {
      Name = Arguments[I].str();
      continue;
    }
    Name = Unit.Fresh.fresh("arg");
    Parameters.push_back(
        c::quote("$0 = $1; ", declare(Parameter->getType(), Name, Unit.Context),
                 Arguments[I]));
  }
  llvm::DenseMap<TokenIndex, std::string> Renamed;
  for (const auto &[Loc, Parameter] : Found.Uses) {
    auto New = NewNames.find(Parameter);
    if (New != NewNames.end())
      Renamed[Unit.Tokens.indexOf(Loc)] = New->second;
  }
  // That a parameter is not used needs no saying any more.
  for (const Expr *Mention : Found.Mentions) {
    const TokenRange Range = Unit.rangeOf(*Mention);
    for (TokenIndex I = Range.Begin; I <= Range.End; ++I)
      Renamed[I] = "";
  }
  auto Text = [&](TokenRange Range) {
    return Range.empty()
               ? std::string()
               : Unit.Tokens.text(
                     Range, [&](TokenIndex I) -> const std::string * {
                       auto New = Renamed.find(I);
                       return New == Renamed.end() ? nullptr : &New->second;
                     });
  };
  TokenRange Body = Unit.rangeOf(*Helper.getBody());
  TokenIndex At = Body.Begin;
  Code Label;
  Codes Stretches; // each up to a `return`
  for (const ReturnStmt *Return : Found.Returns) {
    const TokenRange Range = Unit.rangeOf(*Return);
    const TokenIndex Behind = Range.End + 1; // the `;`
    Codes Instead;
    if (const Expr *E = Return->getRetValue()) {
      const Code Value = Text(Unit.rangeOf(*E));
      Instead.push_back(
          Result.empty()
              ? c::quote("(void)($0)", Value)
              : c::assign(Result, isComma(*E) ? c::parens(Value) : Value));
    }
    if (Behind + 1 != Body.End) {
      if (Label.empty())
        Label = Unit.Fresh.fresh("done");
      Instead.push_back(c::quote("goto $0", Label));
    }
    Stretches.push_back(c::quote("$0 $1", Text({At, Range.Begin}),
                                 c::braces(c::sequence(Instead))));
    At = Behind;
  }
  Stretches.push_back(Text({At, Body.End}));
  P.Before.push_back(
      c::statements(Label.empty() ? "{ $0$1 }" : "{ $0$1 $2: ; }",
                    c::paste(Parameters), c::paste(Stretches), Label));
  P.Value = Result;
  Unit.Again = true;
}

} // namespace transver
