//===- Roots.cpp - The root set for leak detection ------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Roots.h"
#include "analysis/effects/CallGraph.h"
#include "product/TransitionFilter.h"
#include "support/Library.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "weave/unit/Names.h"
#include "weave/unit/OtherUnits.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {
namespace {

/// Returns true if \p Call may terminate the program.
bool mayEnd(UnitCFAs &CFAs, const CallExpr *Call) {
  auto IsEnd = [&](StringRef Name) {
    return !(CFAs.AbortIgnored && has(Name, Trait::Aborts));
  };
  if (const FunctionDecl *F = Call->getDirectCallee())
    return mayEndProgram(*F) && IsEnd(F->getName());
  return llvm::any_of(programEnds(), [&](StringRef Name) {
    return IsEnd(Name) && CFAs.mayHold(Call, Name);
  });
}

/// Removes the `register` specifier from \p V so that its address can be taken.
/// Returns false if that is impossible.
bool unregister(const VarDecl &V, UnitWeave &Unit) {
  if (V.getStorageClass() != SC_Register)
    return true;
  const auto *Parameter = dyn_cast<ParmVarDecl>(&V);
  TokenIndex At = Unit.Tokens.indexOf(V.getBeginLoc());
  const TokenIndex Name = Unit.Tokens.indexOf(V.getLocation());
  while (At < Name && !Unit.Tokens[At].is(tok::kw_register))
    ++At;
  // Among other cases, keep `register` in a parameter such as `register *p`,
  // which has the implicit type int and would not be a declaration without the
  // keyword.
  if (V.hasAttr<AsmLabelAttr>() || At >= Name || Name == Unit.Tokens.size() ||
      (Parameter && Unit.Tokens[At + 1].is(tok::star)))
    return false;
  if (!Unit.Edits.isReplaced({At, At + 1}))
    Unit.Edits.replace({At, At + 1}, Parameter ? " " : "auto");
  return true;
}

} // namespace

/// The declarations and jumps of a function.
struct Roots::Body {
  struct Declared {
    const DeclStmt *S;
    const Stmt *Parent; ///< The enclosing block or `for`.
  };
  std::vector<Declared> Declarations;
  /// The source and target location of each jump. A label whose address is
  /// taken counts as the target of a jump with an invalid source location.
  std::vector<std::pair<SourceLocation, SourceLocation>> Jumps;
  /// The labels and cases directly within a block, after which a statement can
  /// be inserted.
  std::vector<const Stmt *> Labels;
  /// The references to functions that start a thread.
  std::vector<const DeclRefExpr *> Threads;
  bool HasStatics = false;
};

/// Collects the declarations and jumps of each function (Roots::Body), and the
/// variables whose address is taken.
class Roots::Scan : public UnitListener {
public:
  Scan(std::vector<std::unique_ptr<Body>> &Bodies,
       llvm::SetVector<const VarDecl *> &AddressTaken)
      : Bodies(Bodies), Taken(AddressTaken) {}
  void enter(unsigned Function) override { Current = Bodies[Function].get(); }
  void leave() override { Current = &Outside; }

  void visit(const Stmt &S) override {
    Taken.visit(S);
    switch (S.getStmtClass()) {
    case Stmt::DeclRefExprClass: {
      const auto *E = cast<DeclRefExpr>(&S);
      if (const auto *F = dyn_cast<FunctionDecl>(E->getDecl()))
        if (has(*F, Trait::StartsThreads))
          Current->Threads.push_back(E);
      return;
    }
    case Stmt::DeclStmtClass:
      for (const Decl *D : cast<DeclStmt>(S).decls())
        if (const auto *V = dyn_cast<VarDecl>(D))
          Current->HasStatics |= V->isStaticLocal();
      return;
    case Stmt::CompoundStmtClass:
      for (const Stmt *Child : cast<CompoundStmt>(S).body())
        add(Child, S);
      return;
    case Stmt::ForStmtClass:
      return add(cast<ForStmt>(S).getInit(), S);
    case Stmt::GotoStmtClass: {
      const auto &Goto = cast<GotoStmt>(S);
      return Current->Jumps.push_back(
          {Goto.getGotoLoc(), Goto.getLabel()->getLocation()});
    }
    case Stmt::AddrLabelExprClass:
      return Current->Jumps.push_back(
          {SourceLocation(), cast<AddrLabelExpr>(S).getLabel()->getLocation()});
    case Stmt::SwitchStmtClass: {
      const auto &Switch = cast<SwitchStmt>(S);
      for (const SwitchCase *C = Switch.getSwitchCaseList(); C;
           C = C->getNextSwitchCase())
        Current->Jumps.push_back({Switch.getSwitchLoc(), C->getKeywordLoc()});
      return;
    }
    default:
      return;
    }
  }

private:
  void add(const Stmt *S, const Stmt &Parent) {
    for (; isa_and_nonnull<LabelStmt, SwitchCase>(S); S = labeledStmt(S))
      Current->Labels.push_back(S);
    if (const auto *D = dyn_cast_or_null<DeclStmt>(S))
      Current->Declarations.push_back({D, &Parent});
  }

  std::vector<std::unique_ptr<Body>> &Bodies;
  AddressCollector Taken;
  /// Receives the results for code outside functions, which are not used.
  Body Outside;
  Body *Current = &Outside;
};

Roots::~Roots() = default;

Roots::Roots(UnitWeave &Unit, UnitCFAs &CFAs, Blocks &Sets)
    : Unit(Unit), CFAs(CFAs), Sets(Sets) {
  size_t Count = CFAs.Functions.size();
  HasStatics.assign(Count, false);
  std::vector<CallGraph::Node> Exiting;
  for (unsigned I = 0; I < Count; ++I)
    Bodies.push_back(std::make_unique<Body>());
  Scan Walk(Bodies, AddressTaken);
  const CallTargets &Targets = CFAs.calls(&Walk);
  for (unsigned I = 0; I < Count; ++I) {
    const Body &Found = *Bodies[I];
    HasStatics[I] = Found.HasStatics;
    if (!Found.Threads.empty() && !std::exchange(Sets.HasThreads, true) &&
        Sets.neverReportsLeaks())
      Unit.Gaps.push_back({Found.Threads[0]->getLocation(),
                           "leaks are not checked because a running thread may "
                           "still point to an allocation",
                           "use 'avoid=threads' to check them"});
  }
  const auto MayEnd = [&](const CallExpr *Call) {
    const FunctionDecl *F = Call->getDirectCallee();
    return (Unit.IsOpen && !Sets.HasThreads &&
            (!F || isDefinedInOtherUnit(*F))) ||
           mayEnd(CFAs, Call);
  };
  for (unsigned I = 0; I < Count; ++I)
    if (llvm::any_of(Targets.sitesIn(I).Calls, MayEnd))
      Exiting.push_back(I);
  ActiveAtExit = CallGraph::get(CFAs).reaching(Exiting);
}

/// Returns true if the leak check must search \p V for pointers. A variable may
/// hold a pointer if its type can contain one, if it is an integer of at least
/// pointer size, or if a pointer may be copied into it byte by byte.
bool Roots::isRoot(const VarDecl &V) const {
  ASTContext &Context = Unit.Context;
  QualType T = V.getType();
  // The address of an undefined weak variable may be null.
  if ((V.isWeak() && !V.hasDefinition()) || T->isIncompleteType() ||
      T->isReferenceType() || (T.isConstQualified() && V.hasGlobalStorage()) ||
      (V.isFileVarDecl() && V.getStorageClass() == SC_Register))
    return false;
  QualType Element = Context.getBaseElementType(T);
  if (!Element->isArithmeticType() && !Element->isEnumeralType())
    return true;
  uint64_t Pointer = Context.getTypeSize(Context.VoidPtrTy);
  if (Element->isIntegralOrEnumerationType() &&
      Context.getTypeSize(Element) >= Pointer)
    return true;
  bool Fits = !T->isConstantSizeType() || Context.getTypeSize(T) >= Pointer;
  return Fits && (AddressTaken.count(V.getCanonicalDecl()) ||
                  V.hasExternalFormalLinkage());
}

Code Roots::registration(const Code &RootFunction, const VarDecl &V) const {
  return c::quote("$0(&$1, sizeof $1)", RootFunction,
                  Unit.Fresh.renamed(V.getName().str()));
}

void Roots::report(SourceLocation Loc, const llvm::Twine &Reason) {
  diagnose(Unit.Context.getDiagnostics(),
           Unit.Opts.SkipIsRemark ? DiagnosticsEngine::Remark
                                  : DiagnosticsEngine::Error,
           Loc, "%0")
      << Reason.str();
  Unit.Failed |= !Unit.Opts.SkipIsRemark;
}

void Roots::refuse(const VarDecl &V, StringRef Reason) {
  report(V.getLocation(), "cannot determine whether '" + V.getName() +
                              "' points to an allocation: " + Reason);
}

/// Inserts \p Text, the code that registers \p V with the leak check, after
/// each label that a jump can reach without passing \p S, the declaration of \p
/// V. Such a jump would otherwise skip the registration. Returns false if the
/// code cannot be inserted.
bool Roots::registerAtLabels(const VarDecl &V, const DeclStmt &S,
                             const Stmt *Parent, const Body &Of,
                             const Code &Text) {
  const TokenBuffer &Tokens = Unit.Tokens;
  const TokenIndex Begin = Tokens.indexOf(S.getBeginLoc()),
                   End = Tokens.indexOf(Parent->getEndLoc());
  const auto IsIn = [&](SourceLocation Loc) {
    const TokenIndex At = Tokens.indexOf(Loc);
    return At > Begin && At < End;
  };
  llvm::SmallSetVector<const Stmt *, 4> Arrivals;
  for (const auto &Jump : Of.Jumps) {
    if (!IsIn(Jump.second) || IsIn(Jump.first))
      continue;
    const auto Label = llvm::find_if(Of.Labels, [&](const Stmt *L) {
      return L->getBeginLoc() == Jump.second;
    });
    if (Label == Of.Labels.end())
      return false;
    const Stmt *Next = *Label;
    while (isa<LabelStmt, SwitchCase>(Next))
      Next = labeledStmt(Next);
    Arrivals.insert(Next);
  }
  for (const Body::Declared &Inner : Of.Declarations)
    if (!Arrivals.empty() && IsIn(Inner.S->getBeginLoc()))
      for (const Decl *D : Inner.S->decls())
        if (const auto *Named = dyn_cast<NamedDecl>(D);
            Named && Named->getDeclName() == V.getDeclName())
          return false;
  for (const Stmt *Next : Arrivals) {
    const TokenRange Range = Unit.RangeOf.ofStatement(Next);
    if (Range.empty() || !Tokens[Range.Begin - 1].is(tok::colon))
      return false;
    Unit.Edits.insertLineAfter(Range.Begin - 1, Text);
  }
  return true;
}

void Roots::registerAfter(const DeclStmt &S, const Stmt *Parent,
                          bool WithLocals, const Body &Of) {
  Codes Notes;
  std::vector<const VarDecl *> Variables;
  for (const Decl *D : S.decls())
    if (const auto *V = dyn_cast<VarDecl>(D))
      if (!V->hasExternalStorage() && isRoot(*V) &&
          (V->isStaticLocal() || WithLocals))
        Variables.push_back(V);
  for (const VarDecl *V : Variables) {
    Codes Steps;
    if (Sets.isSequentialized())
      Steps.push_back(c::cast("void", c::literal(StepInvisible)));
    for (const Code &RootFunction :
         Sets.rootFunctions(V->isStaticLocal() ? "ROOT" : "PUSH"))
      Steps.push_back(registration(RootFunction, *V));
    const Code Own = Sets.isSequentialized() ? c::braces(c::sequence(Steps))
                                             : c::statement(c::sequence(Steps));
    if (!unregister(*V, Unit))
      refuse(*V, "it is declared 'register'");
    else if (!registerAtLabels(*V, S, Parent, Of, Own))
      refuse(*V, "a jump may skip its declaration");
    else
      Notes.push_back(Own);
  }
  const Code Text = c::list(Notes, " ");
  if (Text.empty())
    return;
  const TokenBuffer &Tokens = Unit.Tokens;
  if (const auto *For = dyn_cast<ForStmt>(Parent)) {
    if (const auto *Body = dyn_cast<CompoundStmt>(For->getBody()))
      return Unit.Edits.insertLineAfter(Tokens.indexOf(Body->getLBracLoc()),
                                        Text);
    TokenRange Only = Unit.RangeOf.ofStatement(For->getBody());
    if (Only.empty())
      return refuse(
          *Variables[0],
          "the body of the loop that declares it cannot be rewritten");
    return Unit.Edits.replace(
        Only, c::statements("{ $0 $1 }", Text, c::tokens(Only)));
  }
  TokenRange R = Unit.RangeOf.ofStatement(&S);
  if (R.empty())
    return refuse(*Variables[0],
                  "its declaration cannot be located in the token stream");
  Unit.Edits.insertLineAfter(R.End - 1, Text);
}

/// The callee cannot name its variadic arguments, so the caller \p F registers
/// copies of them for the duration of the call \p E.
void Roots::registerVarArgs(const FunctionDecl &F, const Edge &E,
                            std::vector<Site> &Sites) {
  ASTContext &Context = Unit.Context;
  const auto *Call = cast<CallExpr>(E.Op.Node);
  const QualType Callee = Call->getCallee()->getType()->getPointeeType();
  const auto *Prototype =
      Callee.isNull() ? nullptr : Callee->getAs<FunctionProtoType>();
  bool IsUnknown = false;
  if (!Prototype || !Prototype->isVariadic() ||
      !(mayEnd(CFAs, Call) ||
        llvm::any_of(CFAs.calls().targets(Call, IsUnknown),
                     [&](unsigned To) { return ActiveAtExit.test(To); })))
    return;
  for (const Expr *Argument :
       llvm::drop_begin(Call->arguments(), Prototype->getNumParams())) {
    const QualType T = Argument->getType();
    const bool IsRecord = T->isRecordType();
    const VarDecl *V = namedVariable(Argument->IgnoreParenCasts());
    if (!(IsRecord || T->isPointerType() || T->isIntegerType()) ||
        Context.getTypeSize(T) < Context.getTypeSize(Context.VoidPtrTy) ||
        Argument->isEvaluatable(Context) ||
        (V && V->hasLocalStorage() && !AddressTaken.count(V)))
      continue;
    if (IsRecord && (!isNameable(T) || !isVisibleAtFileScope(T) ||
                     T->castAs<RecordType>()->hasConstFields())) {
      report(Argument->getExprLoc(),
             "cannot determine whether this argument points to an allocation: "
             "it cannot be copied");
      continue;
    }
    const std::string Copy = Unit.Fresh.fresh("argument");
    Unit.Edits.insertLineAfter(
        Unit.Tokens.indexOf(F.getBody()->getBeginLoc()),
        c::statements(
            "$0;", declare(IsRecord ? T : Context.VoidPtrTy, Copy, Context)));
    Codes Hold, Release;
    for (const Code &Push : Sets.rootFunctions("PUSH")) {
      Hold.push_back(c::quote("$0(&$1, sizeof $1)", Push, Copy));
      Release.push_back(c::quote("$0(&$1, 0)", Push, Copy));
    }
    Sites.push_back(Site::upkeep(E, /*Before=*/false, c::list(Release)));
    Sites.push_back(
        Site::upkeep(E, /*Before=*/true, [=](const OperandText &Text) {
          return c::quote("$0 = $1($2), $3", Copy, IsRecord ? "" : "(void *)",
                          Text(Argument), c::list(Hold));
        }));
  }
}

void Roots::prepare(unsigned I, const CFA &C, std::vector<Site> &Sites) {
  if (!concerns(I))
    return;
  const FunctionDecl &F = *C.Function;
  std::unique_ptr<Body> Found = std::move(Bodies[I]);
  for (const Body::Declared &D : Found->Declarations)
    registerAfter(*D.S, D.Parent, ActiveAtExit[I], *Found);
  if (!ActiveAtExit[I])
    return;
  Codes Enter, Leave;
  for (const Code &RootFunction : Sets.rootFunctions("PUSH")) {
    Enter.push_back(c::call(RootFunction, {0, 0}));
    for (const ParmVarDecl *P : F.parameters())
      if (P->getIdentifier() && isRoot(*P)) {
        if (!unregister(*P, Unit))
          refuse(*P, "it is declared 'register'");
        else
          Enter.push_back(registration(RootFunction, *P));
      }
  }
  for (const Code &RootFunction : Sets.rootFunctions("LEAVE"))
    Leave.push_back(c::call(RootFunction));
  std::vector<Site> Own;
  for (const Edge &E : C.Edges)
    if (E.Op.K == Operation::Kind::Call)
      registerVarArgs(F, E, Own);
    else if (E.Op.K == Operation::Kind::FunctionEntry)
      Own.push_back(Site::upkeep(E, /*Before=*/false, c::list(Enter)));
    else if (E.Op.K == Operation::Kind::FunctionReturn)
      Own.push_back(Site::upkeep(E, /*Before=*/true, c::list(Leave)));
  // Unregister the function's locals before the leak check at the end of the
  // program runs.
  Sites.insert(Sites.begin(), Own.begin(), Own.end());
}

std::vector<Blocks::Global> Roots::globals() const {
  ASTContext &Context = Unit.Context;
  std::vector<Blocks::Global> All;
  llvm::DenseSet<const VarDecl *> Seen;
  for (const VarDecl *V : fileScopeDecls<VarDecl>(Unit.Context)) {
    if (!V->getIdentifier() || V->getLocation().isInvalid() ||
        !Seen.insert(V->getCanonicalDecl()).second)
      continue;
    const VarDecl *Known = V->getDefinition();
    if (!Known)
      Known = V->getMostRecentDecl();
    // Skip variables that the unit declares but neither defines nor uses, since
    // referring to one could break linking.
    bool IsDefined = V->hasDefinition() != VarDecl::DeclarationOnly;
    if (isRoot(*Known) && (IsDefined || Known->isUsed()))
      All.push_back({Unit.Fresh.renamed(V->getName().str()),
                     Context.getTypeSize(Known->getType()) /
                         Context.getTypeSize(Context.VoidPtrTy)});
  }
  return All;
}

} // namespace transver
