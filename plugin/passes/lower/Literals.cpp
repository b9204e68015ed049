//===- Literals.cpp - Compound literals and hand-written offsetof ---------===//
// SPDX-License-Identifier: Apache-2.0
//
// A compound literal's lifetime ends with its enclosing block. Every selection
// and iteration statement is a block, and so is each of its substatements (C11
// 6.8.4, 6.8.5). Clang, its sanitizers and CBMC extend the lifetime to the end
// of the function, so they miss the dangling pointer in
//
//     if (c) p = &(int){4};
//     return *p;
//
// They do track the lifetime of variables, so the literal becomes one:
//
//     if (c) { int lit; p = &(*(lit = (int){4}, &lit)); }
//
// Conversely, the traditional offsetof idiom `&((T *)0)->m` accesses no memory,
// but sanitizers and verifiers report a null dereference. It is replaced by its
// value.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/LValue.h"
#include "support/source/Ranges.h"
#include "clang/AST/StmtOpenMP.h"

using namespace clang;

namespace transver {
namespace {

/// If \p S takes the address of a compound literal or of one of its members,
/// returns that literal. Otherwise returns null.
const CompoundLiteralExpr *pointedLiteral(const Stmt &S) {
  const Expr *Object = addressedBy(S);
  return Object ? dyn_cast<CompoundLiteralExpr>(stripMembers(Object)) : nullptr;
}

/// A compound literal whose lifetime ends before its function returns.
struct InnerLiteral {
  const CompoundLiteralExpr *E;
  /// The statement before which the variable that replaces E is declared.
  const Stmt *In;
  /// True if the statement In counts as a block in the C standard although it
  /// has no braces.
  bool IsBlock;
};

bool isBlockWithoutBraces(const Stmt &S) {
  return isa<IfStmt, SwitchStmt, WhileStmt, DoStmt, ForStmt>(S);
}

/// Collects the compound literals in \p S whose lifetime ends before the
/// function returns. \p Here describes where variables for literals directly in
/// \p S are declared.
void findLiterals(const Stmt *S, InnerLiteral Here, const Stmt *Outermost,
                  std::vector<InnerLiteral> &Into) {
  if ((Here.E = pointedLiteral(*S)) && Here.In)
    Into.push_back(Here);
  if (const auto *List = dyn_cast<InitListExpr>(S);
      List && List->getSyntacticForm())
    S = List->getSyntacticForm();
  const auto *For = dyn_cast<ForStmt>(S);
  forAllChildren(S, [&](const Stmt *Child) {
    const auto *Part = dyn_cast<Expr>(Child);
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
  });
}

/// Returns all compound literals whose lifetime ends before their function
/// returns.
std::vector<InnerLiteral> innerLiterals(ASTContext &Context) {
  std::vector<InnerLiteral> All;
  for (const FunctionDecl *F : definedFunctions(Context))
    findLiterals(F->getBody(), {}, F->getBody(), All);
  return All;
}

/// The variable that replaces a compound literal: its declaration, and the
/// expression that takes the literal's place.
struct Variable {
  Code Declaration;
  Code Use; ///< Empty if the literal cannot be replaced.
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
  // Wrap the array in a struct, so that it can be assigned.
  TokenIndex Open = Values.Begin;
  while (!Unit.Tokens[Open].is(tok::l_brace))
    --Open;
  return {
      c::statements("struct $0 { $1; } $0;", Name, declare(T, "all", Context)),
      c::quote("(*($0 = (struct $0){$1}, ($2)&$0.all))", Name,
               c::tokens({Open, All.End}), Pointer)};
}

/// Returns true and sets \p Offset if \p S has the form `&((T *)0)->m`.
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

/// Calls \p Do for each hand-written offsetof expression, `&((T *)0)->m`, in a
/// function body. \p Do receives the expression and the offset in bytes.
void forEachOffset(ASTContext &Context,
                   llvm::function_ref<void(const Expr &, int64_t)> Do) {
  llvm::DenseSet<const Stmt *> Seen;
  for (const FunctionDecl *F : definedFunctions(Context))
    forEachIn(F->getBody(), [&](const Stmt *S) {
      int64_t Offset = 0;
      if (!isa<UnaryOperator>(S) || Seen.count(S) ||
          !isOffset(*S, Context, Offset))
        return;
      forEachIn(S, [&](const Stmt *Part) { Seen.insert(Part); });
      Do(*cast<Expr>(S), Offset);
    });
}

} // namespace

bool hasInnerLiterals(ASTContext &Context) {
  return !innerLiterals(Context).empty();
}

void replaceInnerLiterals(LoweredUnit &Unit) {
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
                "its lifetime is extended to the end of the function",
                Unlowered::Unsound);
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

bool hasOffsetofIdioms(ASTContext &Context) {
  bool Has = false;
  forEachOffset(Context, [&](const Expr &, int64_t) { Has = true; });
  return Has;
}

void foldOffsetofIdioms(LoweredUnit &Unit) {
  forEachOffset(Unit.Context, [&](const Expr &E, int64_t Offset) {
    const TokenRange Range = Unit.rangeOf(E);
    // Keep an expression that contains a brace: it may define a type, and
    // replacing the expression would remove that definition.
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
