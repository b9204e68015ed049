//===- AssignedFlags.cpp - Initialization flags for ASSIGNED --------------===//

#include "weave/ghost/AssignedFlags.h"
#include "analysis/init/AggregateInit.h"
#include "analysis/init/HeapInit.h"
#include "support/ModelCode.h"
#include "support/Reached.h"
#include "support/Visitor.h"

using namespace clang;

namespace transver {
namespace {

void collectAssignedCaptures(const CExpr &E,
                             llvm::SmallVectorImpl<unsigned> &Into) {
  if (E.K == CExpr::Kind::Call && E.Operands[0]->K == CExpr::Kind::Name &&
      E.Operands[0]->Text == "ASSIGNED")
    Into.push_back(E.Operands[1]->Number);
  for (const auto &Operand : E.Operands)
    collectAssignedCaptures(*Operand, Into);
}

void collectAssignedCaptures(const CStmt &S,
                             llvm::SmallVectorImpl<unsigned> &Into) {
  if (S.Expr)
    collectAssignedCaptures(*S.Expr, Into);
  for (const auto &Child : S.Children)
    collectAssignedCaptures(*Child, Into);
}

/// Returns the numbers of the captured operands that the actions of \p T test
/// for initialization with ASSIGNED.
llvm::SmallVector<unsigned, 2> getAssignedCaptures(const Transition &T) {
  llvm::SmallVector<unsigned, 2> Captures;
  for (const Action &Act : T.Actions) {
    if (Act.Expr)
      collectAssignedCaptures(*Act.Expr, Captures);
    if (Act.Body)
      collectAssignedCaptures(*Act.Body, Captures);
  }
  return Captures;
}

/// Returns true if all that \p S does is assert the result of one built-in
/// function, such as ASSIGNED, without changing the automaton's state.
bool isOnlyAssertion(const Site &S) {
  if (S.Dynamic || S.Reactions.size() != 1 ||
      S.Reactions[0].Alternatives.size() != 1)
    return false;
  const Transition &T = *S.Reactions[0].Alternatives[0].T;
  return T.Actions.size() == 1 && T.Actions[0].K == Action::Kind::Assert &&
         T.Actions[0].Expr->K == CExpr::Kind::Call &&
         T.To == Transition::Target::State &&
         T.ToState == S.Reactions[0].States[0];
}

} // namespace

std::string findUntrackedUninitRead(ASTContext &Context,
                                    const KnownValues *Known) {
  const FunctionDecl *Main = nullptr;
  // Whether the program has constructor or destructor functions.
  bool RunsOthers = false;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D)) {
      RunsOthers |=
          F->hasAttr<ConstructorAttr>() || F->hasAttr<DestructorAttr>();
      if (F->isMain() && F->doesThisDeclarationHaveABody())
        Main = F;
    }
  Decls Code;
  if (Main && !RunsOthers)
    Code = reachedFrom(*Main);
  else
    for (const Decl *D : Context.getTranslationUnitDecl()->decls())
      Code.insert(D);
  const AggregateInitResult Reads = analyzeAggregateInit(Code, Context, Known);
  std::string Found = Reads.Variable;
  if (Found.empty())
    Found = findUninitializedMemory(Code, Reads.Allocators);
  return Found.empty() ? ""
                       : "whether " + Found + " is initialized is not checked";
}

bool usesAssigned(const Automaton &A) {
  return llvm::any_of(A.States, [](const State &S) {
    return llvm::any_of(S.Transitions, [](const Transition &T) {
      return !getAssignedCaptures(T).empty();
    });
  });
}

bool AssignedFlags::mayBeUninitialized(unsigned Cell, const Site &S) const {
  if (S.Before)
    return Cells->mayBeUninitialized(Cell, *S.E);
  ScalarInit::Effect Done = Cells->effectOf(*S.E);
  return llvm::is_contained(Done.Clears, Cell) ||
         (Cells->mayBeUninitialized(Cell, *S.E) &&
          !llvm::is_contained(Done.Initializes, Cell));
}

void AssignedFlags::prepare(const CFA &C, std::vector<Site> &Sites,
                            llvm::function_ref<void(Site &)> Holds) {
  AtEntry.clear();
  FlagOf.clear();
  Cells.emplace(C, Unit.Context);
  FlagOf.resize(Cells->cells().size());
  std::vector<Site> Kept;
  for (Site &S : Sites) {
    bool IsKnown = true, UsesBlock = false;
    for (const Reaction &R : S.Reactions)
      for (const Alternative &Alt : R.Alternatives)
        for (unsigned N : getAssignedCaptures(*Alt.T)) {
          UsesBlock = true;
          const Expr *E = N < Alt.Bound.size() ? Alt.Bound[N].E : nullptr;
          unsigned Cell = E ? Cells->cellOf(E) : ScalarInit::None;
          if (Cell == ScalarInit::None || !mayBeUninitialized(Cell, S))
            continue;
          IsKnown = false;
          if (!FlagOf[Cell].empty())
            continue;
          const ScalarInit::Cell &Tested = Cells->cells()[Cell];
          std::string Name = Tested.V->getNameAsString();
          for (const FieldDecl *Field : Tested.Path)
            if (Field->getIdentifier())
              Name += "_" + Field->getNameAsString();
          FlagOf[Cell] = Unit.Fresh.fresh(Name + "_assigned");
          AtEntry.push_back(c::statements("int $0 = 0;", FlagOf[Cell]));
        }
    if (UsesBlock && IsKnown && isOnlyAssertion(S))
      Holds(S);
    else
      Kept.push_back(std::move(S));
  }
  Sites = std::move(Kept);
  if (AtEntry.empty())
    return;
  // Order the sites of an edge so that an initialization flag is updated after
  // the checks that precede the edge's operation and before the checks that
  // follow it.
  std::vector<Site> Upkeep, Last;
  for (const Edge &E : C.Edges) {
    ScalarInit::Effect Done = Cells->effectOf(E);
    Codes Text;
    auto Add = [&](unsigned Cell, int Value, bool Changes) {
      if (Changes && !FlagOf[Cell].empty())
        Text.push_back(c::assign(FlagOf[Cell], Value));
    };
    for (unsigned Cell : Done.Initializes)
      Add(Cell, 1, Cells->mayBeUninitialized(Cell, E));
    for (unsigned Cell : Done.Clears)
      Add(Cell, 0, Cells->mayBeInitialized(Cell, E));
    if (Text.empty())
      continue;
    Site S;
    S.E = &E;
    // Set the flag as soon as the variable's address is taken, since the
    // variable may be written through that pointer at any later time.
    const auto *U = dyn_cast_or_null<UnaryOperator>(E.Op.Node);
    S.Before = U && U->getOpcode() == UO_AddrOf;
    S.Upkeep = [All = c::list(Text)](const auto &) { return All; };
    (S.Before ? Last : Upkeep).push_back(std::move(S));
  }
  for (auto *More : {&Sites, &Last})
    Upkeep.insert(Upkeep.end(), std::make_move_iterator(More->begin()),
                  std::make_move_iterator(More->end()));
  Sites = std::move(Upkeep);
}

Code AssignedFlags::textOf(const Expr *LValue) const {
  unsigned Cell = Cells ? Cells->cellOf(LValue) : ScalarInit::None;
  return Cell == ScalarInit::None || FlagOf[Cell].empty() ? "1" : FlagOf[Cell];
}

} // namespace transver
