//===- Literals.cpp - Objects that readers misjudge -----------------------===//
//
// A compound literal ends with the block in which it stands, and each selection and
// iteration statement is a block, as is each statement directly in one (C11 6.8.4, 6.8.5).
// Clang, its sanitizers and CBMC let it live until the function returns, so nobody sees
//
//     if (c) p = &(int){4};
//     return *p;
//
// follow a pointer to nothing. All of them know where a variable ends, so it becomes one:
//
//     if (c) { int lit; p = &(*(lit = (int){4}, &lit)); }
//
// The opposite is `&((T *)0)->m`, the offsetof of old programs: it accesses nothing, but
// sanitizers and verifiers' own checks see a null pointer followed. It becomes its number.
//
//===----------------------------------------------------------------------===//

#include "lower/Pass.h"
#include "source/Ranges.h"
#include "support/Children.h"
#include "support/Types.h"
#include "clang/AST/StmtOpenMP.h"

using namespace clang;

namespace transver {
namespace {

/// The compound literal of which S is the address, or that of a part; else null.
const CompoundLiteralExpr *pointedLiteral(const Stmt &S) {
  const auto *Address = dyn_cast<UnaryOperator>(&S);
  const auto *Decay = dyn_cast<ImplicitCastExpr>(&S);
  const Expr *Object = Address && Address->getOpcode() == UO_AddrOf
                           ? Address->getSubExpr()
                       : Decay && Decay->getCastKind() == CK_ArrayToPointerDecay
                           ? Decay->getSubExpr()
                           : nullptr;
  if (!Object)
    return nullptr;
  while (const auto *Member = dyn_cast<MemberExpr>(Object->IgnoreParens())) {
    if (Member->isArrow())
      return nullptr;
    Object = Member->getBase();
  }
  return dyn_cast<CompoundLiteralExpr>(Object->IgnoreParens());
}

/// A literal that ends before its function does.
struct InnerLiteral {
  const CompoundLiteralExpr *E;
  const Stmt *In; ///< the statement before which its variable is declared
  bool IsBlock;   ///< that statement is the block itself, without braces
};

bool isBlockWithoutBraces(const Stmt &S) {
  return isa<IfStmt, SwitchStmt, WhileStmt, DoStmt, ForStmt>(S);
}

/// Adds the literals of S to Into. Here: where those directly in it belong.
void findLiterals(const Stmt *S, InnerLiteral Here, const Stmt *Outermost,
                  std::vector<InnerLiteral> &Into) {
  if (!S)
    return;
  if ((Here.E = pointedLiteral(*S)) && Here.In)
    Into.push_back(Here);
  if (const auto *List = dyn_cast<InitListExpr>(S);
      List && List->getSyntacticForm())
    S = List->getSyntacticForm();
  const auto *For = dyn_cast<ForStmt>(S);
  for (const Stmt *Child : S->children()) {
    const auto *Part = dyn_cast_or_null<Expr>(Child);
    if (isa<CompoundStmt>(S))
      Here = {nullptr, S == Outermost ? nullptr : Child, false};
    else if (isBlockWithoutBraces(*S))
      Here = {
          nullptr,
          (Part && !isStatementOf(Part, S) &&
           !(isa<SwitchStmt>(S) && Part == cast<SwitchStmt>(S)->getBody())) ||
                  (For && Child == For->getInit())
              ? S
              : Child,
          true};
    findLiterals(Child, Here, Outermost, Into);
  }
}

/// Those of the unit; the inner ones first.
std::vector<InnerLiteral> innerLiterals(ASTContext &Context) {
  std::vector<InnerLiteral> All;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && F->doesThisDeclarationHaveABody())
      findLiterals(F->getBody(), {}, F->getBody(), All);
  return All;
}

/// What stands for one literal.
struct Variable {
  Code Declaration;
  Code Use; ///< empty: it cannot be written
};

Variable variableFor(LoweredUnit &Unit, const CompoundLiteralExpr &E,
                     TokenIndex DeclaredAt) {
  ASTContext &Context = Unit.Context;
  Qualifiers Its;
  const QualType T = Context.getUnqualifiedArrayType(E.getType(), Its);
  const auto *Record = Context.getBaseElementType(T)->getAs<RecordType>();
  const TypeDecl *Named = namedBy(T);
  const TokenIndex NamedAt =
      Named ? Unit.Tokens.indexOf(Named->getLocation()) : Unit.Tokens.size();
  const TokenRange All = Unit.rangeOf(E),
                   Values = Unit.rangeOf(*E.getInitializer());
  if (All.empty() || Values.empty() || !isNameable(T) || T->isAtomicType() ||
      (Record && Record->hasConstFields()) ||
      (NamedAt >= DeclaredAt && NamedAt < Unit.Tokens.size()))
    return {};
  const std::string Name = Unit.Fresh.fresh("literal"),
                    Pointer = declare(Context.getPointerType(E.getType()), "",
                                      Context);
  if (!T->isArrayType())
    return {c::statements("$0;", declare(T, Name, Context)),
            c::quote("(*($0 = $1, ($2)&$0))", Name, c::tokens(All), Pointer)};
  // Only in a structure can an array be assigned.
  TokenIndex Open = Values.Begin;
  while (!Unit.Tokens[Open].is(tok::l_brace))
    --Open;
  return {
      c::statements("struct $0 { $1; } $0;", Name, declare(T, "all", Context)),
      c::quote("(*($0 = (struct $0){$1}, ($2)&$0.all))", Name,
               c::tokens({Open, All.End}), Pointer)};
}

/// The number of `&((T *)0)->m`, if S is such.
bool isOffset(const Stmt &S, const ASTContext &Context, int64_t &Offset) {
  const auto *Address = dyn_cast<UnaryOperator>(&S);
  Expr::EvalResult Value;
  if (!Address || Address->getOpcode() != UO_AddrOf ||
      !isa<MemberExpr, ArraySubscriptExpr>(
          Address->getSubExpr()->IgnoreParens()) ||
      !isNameable(Address->getType()) || Address->HasSideEffects(Context) ||
      !Address->EvaluateAsRValue(Value, Context) || !Value.Val.isLValue() ||
      Value.Val.getLValueBase())
    return false;
  Offset = Value.Val.getLValueOffset().getQuantity();
  return true;
}

/// Calls Do for the offsets that functions compute, with their numbers.
void forEachOffset(ASTContext &Context,
                   llvm::function_ref<void(const Expr &, int64_t)> Do) {
  llvm::DenseSet<const Stmt *> Seen;
  for (const Decl *D : Context.getTranslationUnitDecl()->decls())
    if (const auto *F = dyn_cast<FunctionDecl>(D);
        F && F->doesThisDeclarationHaveABody())
      forEachIn(F->getBody(), [&](const Stmt *S) {
        int64_t Offset = 0;
        if (Seen.count(S) || !isOffset(*S, Context, Offset))
          return;
        forEachIn(S, [&](const Stmt *Part) { Seen.insert(Part); });
        Do(*cast<Expr>(S), Offset);
      });
}

} // namespace

bool hasInnerLiterals(ASTContext &Context) {
  return !innerLiterals(Context).empty();
}

void nameLiterals(LoweredUnit &Unit) {
  Ranges RangeOf(Unit.Tokens);
  struct Edit {
    TokenRange Range;
    Code New;
  };
  std::vector<Edit> Edits;
  llvm::MapVector<const Stmt *, Codes> Blocks;
  for (const InnerLiteral &L : innerLiterals(Unit.Context)) {
    const TokenRange In = RangeOf.ofStatement(L.In);
    Variable V = In.empty() || Unit.Context.getLangOpts().OpenMP
                     ? Variable()
                     : variableFor(Unit, *L.E, In.Begin);
    if (V.Use.empty()) {
      Unit.keep(L.E->getBeginLoc(), "this compound literal",
                "it is taken to live until its function returns");
      Unit.Left.back().Kind = Kept::Doubt;
      continue;
    }
    Edits.push_back({Unit.rangeOf(*L.E), std::move(V.Use)});
    if (L.IsBlock)
      Blocks[L.In].push_back(V.Declaration);
    else
      Unit.Edits.insertLine(In.Begin, V.Declaration, /*BeforePragmas=*/true);
  }
  for (auto &[S, Declarations] : Blocks) {
    const TokenRange In = RangeOf.ofStatement(S);
    Edits.push_back({In, c::statements("{ $0 $1 }", c::list(Declarations, " "),
                                       c::tokens(In))});
  }
  llvm::sort(Edits, [](const Edit &A, const Edit &B) {
    return A.Range.End - A.Range.Begin < B.Range.End - B.Range.Begin;
  });
  for (Edit &E : Edits)
    Unit.Edits.replace(E.Range, E.New);
}

bool hasOffsets(ASTContext &Context) {
  bool Has = false;
  forEachOffset(Context, [&](const Expr &, int64_t) { Has = true; });
  return Has;
}

void writeOffsets(LoweredUnit &Unit) {
  forEachOffset(Unit.Context, [&](const Expr &E, int64_t Offset) {
    const TokenRange Range = Unit.rangeOf(E);
    // A type that is defined in it would be gone.
    for (TokenIndex At = Range.Begin; At < Range.End; ++At)
      if (Unit.Tokens[At].is(tok::l_brace))
        return;
    if (!Range.empty())
      Unit.Edits.replace(Range, c::quote("(($0)$1l)",
                                         declare(E.getType(), "", Unit.Context),
                                         Offset));
  });
}

} // namespace transver
