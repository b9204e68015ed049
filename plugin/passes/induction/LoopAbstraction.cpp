//===- LoopAbstraction.cpp - Loop abstraction for induction ---------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/induction/LoopAbstraction.h"
#include "analysis/effects/AddressDependence.h"
#include "analysis/effects/EvalOrderHazards.h"
#include "automaton/Liveness.h"
#include "passes/induction/LoopAnnotations.h"
#include "passes/induction/PointerBounds.h"
#include "passes/induction/Terms.h"
#include "shared/Profile.h"
#include "shared/Reported.h"
#include "support/ModelCode.h"
#include "support/Sources.h"
#include "support/TripCountEstimate.h"
#include "support/Types.h"
#include "support/ast/Attributes.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/ast/Visitor.h"
#include "weave/unit/UnitWeave.h"

using namespace clang;

namespace transver {
namespace {

/// A loop is unwound instead of abstracted if its body runs at most this many
/// times in total, across all iterations of the enclosing loops.
constexpr uint64_t MaxUnwoundIterations = 20;

/// Finds large arrays whose declared length the program never inspects.
struct LongArrays : Visitor {
  llvm::SetVector<const VarDecl *> Found;
  /// For each variable, the number of uses other than as a subscript base or
  /// call argument.
  llvm::DenseMap<const Decl *, int> Whole;

  bool VisitVarDecl(VarDecl *V) override {
    const auto *Array = dyn_cast<ConstantArrayType>(V->getType());
    if (Array && Array->getSize().ugt(64) &&
        Array->getElementType()->isArithmeticType() && !V->getInit() &&
        V->isFirstDecl() && V->getMostRecentDecl() == V)
      Found.insert(V);
    return true;
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    return ++Whole[E->getDecl()], true;
  }
  bool VisitArraySubscriptExpr(ArraySubscriptExpr *E) override {
    return decays(E->getBase());
  }
  bool VisitCallExpr(CallExpr *E) override {
    return llvm::all_of(E->arguments(),
                        [&](const Expr *Argument) { return decays(Argument); });
  }
  bool decays(const Expr *E) {
    if (const auto *Ref = dyn_cast<DeclRefExpr>(E->IgnoreParenImpCasts()))
      --Whole[Ref->getDecl()];
    return true;
  }
};

/// Finds constructs that HavocRewriter does not visit but that affect the
/// abstraction: integer-to-pointer conversions, and sizes of variable-length
/// arrays inside types.
struct HiddenEffects : Visitor {
  explicit HiddenEffects(LoopModSet &Known) : Known(Known) {}

  LoopModSet &Known;
  bool PointersAreNumbers = false;
  /// The size expression of a variable-length array type that has side effects
  /// or reads an untracked object, or null if none was found.
  const Expr *Length = nullptr;
  const Expr *Alias = nullptr; ///< A second name of a variable or function.

  /// The argument of the most recently visited call that tests pointer
  /// validity. The argument is never stored, so a cast from an integer there
  /// does not set PointersAreNumbers.
  const Expr *ValidityArgument = nullptr;

  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (F && F->getIdentifier() && F->getName() == ValidMemory &&
        E->getNumArgs())
      ValidityArgument = E->getArg(0)->IgnoreParenImpCasts();
    return true;
  }
  bool VisitCastExpr(CastExpr *E) override {
    PointersAreNumbers |=
        E->getCastKind() == CK_IntegralToPointer && E != ValidityArgument;
    return !isa<ExplicitCastExpr>(E) || lengthsOf(E->getType());
  }
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    if (isAlias(*E->getDecl()))
      Alias = E;
    return true;
  }
  bool VisitMemberExpr(MemberExpr *E) override {
    const auto *F = dyn_cast<FieldDecl>(E->getMemberDecl());
    PointersAreNumbers |=
        F && F->getParent()->isUnion() && F->getType()->isPointerType();
    return true;
  }
  bool VisitUnaryExprOrTypeTraitExpr(UnaryExprOrTypeTraitExpr *E) override {
    if (E->isArgumentType())
      return lengthsOf(E->getArgumentType());
    const Expr *Of = E->getArgumentExpr();
    if (Of->getType()->isVariableArrayType() && !isPlain(Of, /*Reads=*/false))
      Length = Of;
    return true;
  }
  bool VisitTypedefNameDecl(TypedefNameDecl *D) override {
    return lengthsOf(D->getUnderlyingType());
  }
  bool VisitVarDecl(VarDecl *V) override {
    if (const auto *P = dyn_cast<ParmVarDecl>(V))
      return lengthsOf(P->getOriginalType());
    QualType T = V->getType();
    // Skip the array's own dimensions, which HavocRewriter does visit.
    while (const auto *A = dyn_cast<ArrayType>(T))
      T = A->getElementType();
    return lengthsOf(T);
  }
  bool lengthsOf(QualType T) {
    while (!T.isNull() && T->isVariablyModifiedType()) {
      const ArrayType *A = T->getAsArrayTypeUnsafe();
      if (const auto *V = dyn_cast_or_null<VariableArrayType>(A);
          V && !isPlain(V->getSizeExpr(), /*Reads=*/true))
        Length = V->getSizeExpr();
      T = A ? A->getElementType() : T->getPointeeType();
    }
    return true;
  }
  /// Returns true if \p S has no side effects and, if \p Reads is set, reads
  /// only tracked variables.
  bool isPlain(const Stmt *S, bool Reads) {
    return !anyIn(S, [&](const Stmt *Each) {
      const auto *E = dyn_cast<Expr>(Each);
      return !E || isa<CallExpr>(E) || targetOf(E) ||
             (Reads && E->isLValue() &&
              (!variableOf(E) || Known.isUntracked(E)));
    });
  }
};

class Writer {
public:
  Writer(ASTContext &Context, const TokenBuffer &Tokens, const Options &Opts,
         EditSet &Edits)
      : Context(Context), Tokens(Tokens), Opts(Opts), Edits(Edits),
        RangeOf(Tokens), Fresh(Tokens), Unit(Context) {}

  void run();
  LoopAbstractionResult Result;

private:
  void refuse(const std::string &Reason, SourceLocation At);
  void configureEmitter(LoopModSet &Known);
  Code havocOf(const Region &R, LoopModSet &Known);
  void addPlaces(const Region &R, const Terms &Collected, LoopModSet &Known);
  void addCandidates(LoopModSet &Known);
  void hideLengths();
  void writeLoop(unsigned I);
  void writeLabel(unsigned I);
  void writeFunction(const FunctionDecl &F, ArrayRef<unsigned> Places);
  void writeReturns(const Stmt *S, QualType Type, const Code &Before,
                    const Code &After);

  ASTContext &Context;
  const TokenBuffer &Tokens;
  const Options &Opts;
  EditSet &Edits;
  Ranges RangeOf;
  Names Fresh;
  UnitCFAs Unit;
  SketchEmitter Emitter;
  Sketch &K = Result.Holes;
  /// For each cut point in the sketch, the loop or recursive function that it
  /// belongs to. Null for the cut point at the returns of a recursive function.
  std::vector<const Region *> RegionOf;
};

/// Returns the name of the ghost variable that holds the result of the
/// recursive function \p F, or an empty string if the result is not an integer.
std::string resultOf(const FunctionDecl &F) {
  return F.getReturnType()->isIntegerType() ? "__transver_result" : "";
}

void Writer::refuse(const std::string &Reason, SourceLocation At) {
  if (!K.Refused.empty())
    return;
  const PresumedLoc P = Context.getSourceManager().getPresumedLoc(At);
  K.Refused =
      Reason +
      (P.isValid() ? " (line " + std::to_string(P.getLine()) + ")" : "");
  // An unsupported program is not an error if the driver requested the
  // abstraction for its proof search, because the driver continues with other
  // engines.
  if (Opts.LoopAbstraction != LoopAbstractionKind::Induction)
    return;
  Result.Good = false;
  errorAt(Context.getDiagnostics(), At,
          "loop abstraction does not support this program: %0")
      << Reason;
}

void Writer::writeLoop(unsigned I) {
  const Stmt *S = RegionOf[I]->Head;
  const Expr *Condition = controllingExpression(S);
  const TokenRange Whole = RangeOf.ofStatement(S);
  if (Whole.empty())
    return refuse("it has no source tokens", S->getBeginLoc());
  const Code Head = hole(I, Hole::Head), Begin = hole(I, Hole::Begin);
  if (Condition) {
    const TokenRange Test = RangeOf.of(Condition);
    Edits.replace(Test, c::quote("($0, 0 != ($1)) ? ($2, 1) : ($3, 0)", Head,
                                 c::tokens(Test), Begin, hole(I, Hole::Leave)));
  } else {
    // Insert after the first `;` of the loop header.
    TokenIndex At = Tokens.indexOf(cast<ForStmt>(S)->getLParenLoc()) + 1;
    for (unsigned Depth = 0; At < Whole.End; ++At) {
      if (Tokens[At].isOneOf(tok::l_paren, tok::l_brace, tok::l_square))
        ++Depth;
      else if (Tokens[At].isOneOf(tok::r_paren, tok::r_brace, tok::r_square))
        --Depth;
      else if (Depth == 0 && Tokens[At].is(tok::semi))
        break;
    }
    Edits.insertAfter(At, c::quote(" ($0, $1, 1)", Head, Begin));
  }
  Edits.replace(Whole, c::statements("{ $0; $1 $2; }", hole(I, Hole::Reset),
                                     c::tokens(Whole), hole(I, Hole::After)));
}

/// Inserts the placeholders for cut point \p I, a label that is the target of a
/// backward `goto`: `L: { HEAD, BEGIN; statement }`. The ghost variables of the
/// cut point are reset in each iteration of an enclosing loop.
void Writer::writeLabel(unsigned I) {
  const Stmt *Sub = cast<LabelStmt>(RegionOf[I]->Head)->getSubStmt();
  const TokenRange Whole = RangeOf.ofStatement(Sub);
  if (Whole.empty() || isa<DeclStmt>(Sub))
    return refuse("a label is not followed by a statement", Sub->getBeginLoc());
  Edits.replace(Whole, c::statements("{ $0, $1; $2 }", hole(I, Hole::Head),
                                     hole(I, Hole::Begin), c::tokens(Whole)));
  const Region *Outer = RegionOf[I]->Outer;
  if (!Outer)
    return;
  const auto *Body = dyn_cast<CompoundStmt>(loopBody(Outer->Head));
  if (!Body)
    return refuse("a 'goto' loop is nested in a loop body without braces",
                  Sub->getBeginLoc());
  Edits.insertAfter(Tokens.indexOf(Body->getLBracLoc()),
                    c::statements(" $0;", hole(I, Hole::Reset)));
}

/// Inserts \p Before and \p After around the evaluation of each return value
/// in \p S. The value is stored in `__transver_v`.
void Writer::writeReturns(const Stmt *S, QualType Type, const Code &Before,
                          const Code &After) {
  if (!S)
    return;
  for (const Stmt *Child : S->children())
    writeReturns(Child, Type, Before, After);
  const auto *R = dyn_cast<ReturnStmt>(S);
  if (!R)
    return;
  const TokenRange Whole = RangeOf.ofStatement(R);
  if (Whole.empty())
    return refuse("a return statement has no source tokens", R->getBeginLoc());
  const bool HasValue = !Type->isVoidType();
  const Expr *Value = R->getRetValue();
  const Code Evaluation =
      c::list({HasValue ? declare(Type, "__transver_v", Context) : "",
               Value ? c::parens(c::tokens(RangeOf.of(Value))) : Code()},
              " = ");
  Edits.replace(Whole, c::braces(c::sequence(
                           {Before, c::statements("$0;", Evaluation), After,
                            HasValue ? "return __transver_v" : "return"})));
}

/// Inserts into \p F the placeholders for invariants and ranking functions
/// (shared/sketch/Sketch.h) at the cut points with the indices \p Places. The
/// ghost variables are declared in a new block around the original body,
/// because CBMC havocs the variables of a block that a `goto` leaves.
void Writer::writeFunction(const FunctionDecl &F, ArrayRef<unsigned> Places) {
  const TokenRange Body = RangeOf.of(F.getBody());
  const TokenIndex Begin = Tokens.indexOf(F.getBeginLoc());
  if (Body.empty() || Begin >= Body.Begin)
    return refuse("a function has no source tokens", F.getLocation());
  const QualType Type = F.getReturnType();
  Codes Entry, Leaves;
  Code Returns, AtEnd;
  for (unsigned I : Places) {
    Entry.push_back(c::statements("$0", hole(I, Hole::Ghosts)));
    if (Emitter.ForRecurrentSet)
      Leaves.push_back(hole(I, Hole::After));
  }
  if (const unsigned I = Places[0]; RegionOf[I]->isRecursion()) {
    Edits.insertLine(findExternalDeclStart(Tokens, Begin),
                     hole(I, Hole::Statics));
    Code Summary = "return";
    Returns = AtEnd = hole(I, Hole::Leave);
    if (const std::string Ghost = resultOf(F); !Ghost.empty()) {
      Entry.push_back(c::assign(declare(Type, Ghost, Context), 0));
      Summary = c::quote("return $0", Ghost);
      Returns = c::sequence({c::assign(Ghost, "__transver_v"), Returns});
      AtEnd = c::list({Emitter.havoc(Ghost, Type, Context), AtEnd});
    } else if (!Type->isVoidType()) {
      Summary = c::statements("$0; return __transver_v;",
                              c::list({declare(Type, "__transver_v", Context),
                                       Emitter.any(Type, Context)},
                                      " = "));
    }
    Entry.append({c::ifThen(c::quote("!$0", hole(I, Hole::Head)),
                            c::sequence({hole(I, Hole::Begin), Summary})),
                  hole(I, Hole::Reset)});
  }
  if (!Leaves.empty() || !Returns.empty())
    writeReturns(F.getBody(), Type, c::sequence(Leaves), Returns);
  // Rewrite inner loops first, since outer edits contain them.
  for (unsigned I : llvm::reverse(Places))
    if (RegionOf[I]->isLabel())
      writeLabel(I);
    else if (!RegionOf[I]->isRecursion())
      writeLoop(I);
  Edits.replace(Body,
                c::braces(c::sequence({c::sequence(Entry),
                                       c::statements("$0", c::tokens(Body)),
                                       c::sequence(Leaves), AtEnd})));
}

Code Writer::havocOf(const Region &R, LoopModSet &Known) {
  const PointerBounds Bounds(R, Unit, Known);
  Codes Steps = {Emitter.Links ? "__transver_later()" : "",
                 Emitter.HasFiniteInput ? "__transver_read_on()" : "",
                 Emitter.HasIndex ? "__transver_other = 0" : ""};
  for (const VarDecl *V : R.Variables) {
    Code Name = Fresh.renamed(V->getNameAsString());
    if (V->getType().isConstQualified() && V->getType()->isScalarType())
      Name = c::quote(
          "*($0)&$1",
          declare(Context.getPointerType(V->getType().getUnqualifiedType()), "",
                  Context),
          Name);
    Steps.push_back(
        Emitter.KeepsMemory && V->getType()->isObjectPointerType()
            ? c::quote(
                  "$0 = __transver_from((char *)$0, __transver_any_pointer())",
                  Name)
            : Emitter.havoc(Name, V->getType(), Context, &Bounds));
  }
  for (const Expr *Cell : R.Cells)
    Steps.push_back(Emitter.havoc(c::parens(Fresh.text(RangeOf.of(Cell))),
                                  Cell->getType(), Context, &Bounds));
  for (const VarDecl *V : R.Arrays)
    Steps.push_back(c::quote("__CPROVER_havoc_object($0)",
                             Fresh.renamed(V->getNameAsString())));
  return c::list(Steps);
}

void Writer::addPlaces(const Region &R, const Terms &Collected,
                       LoopModSet &Known) {
  const FunctionDecl &F = *Unit.Functions[R.Function].Decl;
  const PresumedLoc At = Context.getSourceManager().getPresumedLoc(
      R.Head ? R.Head->getBeginLoc() : F.getLocation());
  CutPoint P;
  P.Is = R.isRecursion() ? CutPoint::Kind::Function
         : R.isLabel()   ? CutPoint::Kind::Label
                         : CutPoint::Kind::Loop;
  P.Function = F.getNameAsString();
  P.File = At.isValid() ? At.getFilename() : "";
  P.Line = At.isValid() ? At.getLine() : 0;
  serializeSteps(havocOf(R, Known), P.Havoc);
  CutPoint Returns = P;
  if (const Liveness &Waiting = Opts.Woven.Waiting; !Waiting.Turns.empty()) {
    P.Terms.push_back(
        {Term::Role::Waits, Waiting.Condition, "waiting", "", 1, true, true});
    P.Terms.push_back(
        {Term::Role::Turns, Waiting.Turns, "", "", 64, true, true});
  }
  Collected.addAtHead(R, P);
  K.Places.push_back(std::move(P));
  RegionOf.push_back(&R);
  if (!R.isRecursion())
    return;
  Returns.Is = CutPoint::Kind::Result;
  if (!resultOf(F).empty())
    serializeSteps(Emitter.havoc(resultOf(F), F.getReturnType(), Context),
                   Returns.Havoc);
  Collected.addAtReturn(R, resultOf(F), K.Places.back(), Returns);
  K.Places.push_back(std::move(Returns));
  RegionOf.push_back(nullptr);
}

void Writer::addCandidates(LoopModSet &Known) {
  for (const std::string &Each : Opts.Candidates)
    if (llvm::Error E =
            addCandidate(Each, RegionOf, K.Places, Known, Emitter, Context)) {
      K.Unused.push_back("'" + Each + "': " + toString(std::move(E)));
      if (Emitter.ForSearch)
        continue;
      Result.Good = false;
      errorAt(Context.getDiagnostics(), {}, "candidate %0") << K.Unused.back();
    }
}

void Writer::hideLengths() {
  LongArrays Long;
  Long.TraverseDecl(Context.getTranslationUnitDecl());
  for (const VarDecl *V : Long.Found)
    if (const auto Written =
            V->getTypeSourceInfo()->getTypeLoc().getAs<ConstantArrayTypeLoc>();
        Written && Written.getSizeExpr() && !Long.Whole.lookup(V))
      if (const TokenRange Length = RangeOf.of(Written.getSizeExpr());
          !Length.empty())
        Edits.replace(
            Length,
            hole(Written.getTypePtr()->getSize().getZExtValue(), Hole::Length));
}

void Writer::configureEmitter(LoopModSet &Known) {
  K.ChecksReachability = Emitter.ForSafety = Opts.Woven.ChecksReachability;
  K.ChecksTermination = Emitter.ForTermination = Opts.Woven.ChecksTermination;
  Emitter.ForSearch = Opts.LoopAbstraction != LoopAbstractionKind::Induction;
  Emitter.ForRecurrentSet =
      Opts.LoopAbstraction == LoopAbstractionKind::RecurrentSet;
  K.QueriesValidity = Emitter.TestsValidity =
      Emitter.ForSafety && !lookupGlobal(ValidMemory, Context).empty();
  Emitter.KeepsMemory = Emitter.TestsValidity && Known.preservesMemory();
  Emitter.HasIndex =
      Emitter.ForSafety && Opts.LoopAbstraction == LoopAbstractionKind::Exact;
  // With ungetc, a finite input can be read forever.
  Emitter.HasFiniteInput =
      Emitter.ForSearch && Emitter.ForTermination &&
      has("__VERIFIER_nondet", External::Stateful) &&
      (Emitter.ForRecurrentSet || !mayRepeatInput(Context));
  Emitter.Is32 = Context.getTypeSize(Context.VoidPtrTy) == 32;
}

void Writer::run() {
  if (!Unit.HasMain)
    return refuse("the program does not define 'main'", {});
  if (Unit.calls().hasUnknownCallOrder() || Unit.HasExitHandlers)
    return refuse(
        "functions may run without an explicit call (threads, handlers, "
        "constructors or destructors)",
        {});
  PointsTo Pointers(Unit);
  if (!Pointers.Problem.empty())
    return refuse(Pointers.Problem, Pointers.ProblemAt);
  // Reject programs that depend on the order in which operands are evaluated.
  // Output for a generic verifier needs no such check, because
  // plugin/passes/lower makes the order explicit there.
  if (Opts.LoopAbstraction != LoopAbstractionKind::Induction)
    if (const std::vector<EvalOrderHazard> Late =
            findEvalOrderHazards(Unit, &Pointers);
        !Late.empty())
      return refuse(
          "an operand modifies an object that an earlier operand reads",
          Late[0].E->getExprLoc());
  const bool IsExact = Opts.LoopAbstraction == LoopAbstractionKind::Exact;
  std::vector<SourceLocation> Short;
  for (const TripCount &Each : estimateTripCounts(Context))
    if (Each.Altogether <= MaxUnwoundIterations && Each.HasConstantLimit &&
        !isModelCode(*Each.Function) && Opts.Candidates.empty())
      Short.push_back(Each.Where);
  LoopModSet Known(Unit, Pointers, IsExact,
                   IsExact ? Short : decltype(Short)());
  K.UnwindBound = IsExact && !Short.empty() ? MaxUnwoundIterations : 0;
  HiddenEffects Odd(Known);
  for (Decl *D : Context.getTranslationUnitDecl()->decls())
    if (isa<VarDecl>(D))
      Odd.TraverseDecl(D);
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (Known.isReached(I))
      Odd.TraverseDecl(const_cast<FunctionDecl *>(Unit.Functions[I].Decl));
  if (Odd.Alias)
    return refuse("the program uses an alias", Odd.Alias->getExprLoc());
  if (Odd.Length)
    return refuse(
        "an array size in a type has side effects or reads an untracked object",
        Odd.Length->getExprLoc());
  // An instrumented program has this caveat in its report.
  if (const Expr *E = Opts.Woven.ChecksReachability
                          ? nullptr
                          : findAddressDependence(Context))
    return refuse("the program depends on the value of an address",
                  E->getExprLoc());
  Emitter.PointersAreNumbers = Odd.PointersAreNumbers;
  // A havocked pointer otherwise has no negative offset.
  for (const Region &R : Known.Regions)
    if (const FunctionDecl &F = *Unit.Functions[R.Function].Decl;
        !isModelCode(F))
      Emitter.PointersAreNumbers |= mayStepBeforeStart(
          R.isRecursion() || R.isLabel() ? F.getBody() : R.Head);
  configureEmitter(Known);
  renameForeignKeywords(Context, Tokens, Fresh, Edits);

  const Links Order(Unit, Known);
  K.Links = Emitter.Links = Emitter.ForSearch && !Emitter.ForSafety &&
                                    !Emitter.ForRecurrentSet &&
                                    !Emitter.PointersAreNumbers
                                ? Order.members().size()
                                : 0;
  ExprEditor Text(Context, Tokens, RangeOf, Edits, Known, Emitter);
  HavocRewriter Rewriter(Text, Unit, Known, Order, Emitter);
  for (unsigned I = 0; I < Unit.Functions.size(); ++I)
    if (Known.isReached(I))
      Rewriter.rewriteBody(*Unit.Functions[I].Decl);
  if (!Text.Problem.empty())
    return refuse(Text.Problem, Text.ProblemAt);
  K.Trusted = Rewriter.Trusted;
  if (Emitter.ForRecurrentSet &&
      namesAny(Context, Trait::TerminatesAsynchronously))
    return refuse("the program may be terminated asynchronously", {});
  // A recurrent set is confirmed by running the program, which identifies the
  // loop by its line. That works only for loops with a single entry.
  if (Emitter.ForRecurrentSet && !Known.UnabstractedLoops.empty())
    return refuse("a loop is entered in the middle",
                  Known.UnabstractedLoops[0]->getBeginLoc());
  if (Emitter.ForSearch && !Emitter.TestsValidity && !Emitter.ForRecurrentSet)
    hideLengths();

  const Terms Collected(Unit, Known, Emitter, Fresh);
  K.Constants = Collected.Constants;
  K.HasMoreExact = Opts.LoopAbstraction == LoopAbstractionKind::Search &&
                   !Emitter.TestsValidity &&
                   (Collected.ComparesElements ||
                    (!Short.empty() && Short.size() < Known.Regions.size()));
  // The indices of each function's cut points.
  std::map<unsigned, std::vector<unsigned>> PlacesIn;
  for (const Region &R : Known.Regions) {
    // The havoc at a loop head does not model deallocation, so memory freed in
    // an earlier iteration would still appear valid.
    if (const CallExpr *Call =
            Emitter.TestsValidity ? Known.releaseIn(R) : nullptr)
      return refuse("a loop iteration frees memory", Call->getExprLoc());
    // Nor does it change the length of an array.
    if (R.isLabel())
      for (const Decl *D : Unit.Functions[R.Function].Decl->decls())
        if (const auto *V = dyn_cast<VarDecl>(D);
            V && !isa<ParmVarDecl>(V) && V->getType()->isVariablyModifiedType())
          return refuse("a variable-length array in a loop of gotos",
                        V->getLocation());
    PlacesIn[R.Function].push_back(K.Places.size());
    addPlaces(R, Collected, Known);
  }
  addCandidates(Known);
  for (const auto &[Function, Places] : PlacesIn)
    writeFunction(*Unit.Functions[Function].Decl, Places);
  Result.Prologue = Emitter.prologue(Fresh, Context);
}

} // namespace

LoopAbstractionResult abstractLoops(ASTContext &Context,
                                    const TokenBuffer &Tokens,
                                    const Options &Opts, EditSet &Edits) {
  Writer W(Context, Tokens, Opts, Edits);
  W.run();
  return std::move(W.Result);
}

Filling getDefaultFilling(const Sketch &K) {
  Filling With;
  With.For = Filling::Reader::Verifier;
  for (const CutPoint &P : K.Places)
    With.Guesses.push_back(firstGuess(K, P));
  return With;
}

std::string reportClaims(const Sketch &K, const Filling &With,
                         StringRef InputName) {
  reported::Report R{reported::ThisVersion, InputName.str()};
  R.Induction = {"a possible violation: the counterexample may start in an "
                 "unreachable state",
                 K.ChecksReachability
                     ? "a proof, subject to the soundness of each automaton"
                     : "a proof: every execution terminates",
                 K.Trusted};
  for (size_t I = 0; I < K.Places.size(); ++I) {
    const CutPoint &P = K.Places[I];
    reported::CutPoint Point{P.Is == CutPoint::Kind::Function ? "function"
                                                              : "loop",
                             P.Function, P.File, unsigned(P.Line)};
    for (const Measure &M :
         With.Guesses[I].Ranking.value_or(std::vector<Measure>()))
      Point.RankingFunction.push_back(P.toSource(M.Of));
    for (const Formula &F : With.Guesses[I].Facts)
      Point.Invariants.push_back(P.toSource(F));
    if (P.Is != CutPoint::Kind::Result)
      R.Induction->CutPoints.push_back(std::move(Point));
  }
  return printSorted(R);
}

} // namespace transver
