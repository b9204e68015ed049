//===- Cleanups.cpp - Explicit calls of cleanup functions -----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Verifiers ignore `__attribute__((cleanup(f)))`, and no CFA edge represents
// the call. The attribute is therefore replaced by a call of f at every exit
// from the variable's scope:
//
//     { T v; ... if (c) { int r = E; f(&v); return r; } ... f(&v); }
//
//===----------------------------------------------------------------------===//

#include "passes/link/Rewrites.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/source/Ranges.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {
namespace {

/// Rewrites one function, tracking the declarations that are in scope.
class CleanupWriter {
public:
  CleanupWriter(const FunctionDecl &F, const TokenBuffer &Tokens)
      : F(F), Tokens(Tokens), RangeOf(Tokens) {
    for (const ParmVarDecl *P : F.parameters())
      Visible.push_back({P, {}});
  }

  /// Rewrites \p S. \p Scope is the enclosing scope. \p Broken and \p Continued
  /// are the bodies that `break` and `continue` leave, or null if such a jump
  /// is not supported here.
  void walk(const Stmt *S, const Stmt *Scope, const Stmt *Broken,
            const Stmt *Continued);

  Replacements Made;
  bool IsExact = true;

private:
  struct Declared {
    const NamedDecl *D;
    TokenRange Scope;
  };

  void declare(const DeclStmt &S, const Stmt &Scope);
  /// Returns the cleanup calls for the variables whose scope a jump to the
  /// token \p To leaves.
  Code leave(TokenIndex To);
  void jump(const Stmt &S, TokenIndex To);
  void endScope(const Stmt &S);

  const FunctionDecl &F;
  const TokenBuffer &Tokens;
  Ranges RangeOf;
  std::vector<Declared> Visible;
  /// Scopes that cannot be rewritten: statement expressions, whose last
  /// statement is their value, and statements with an attribute or pragma.
  llvm::DenseSet<const Stmt *> Fixed;
};

void CleanupWriter::declare(const DeclStmt &S, const Stmt &Scope) {
  for (const Decl *D : S.decls()) {
    if (isa<NamedDecl>(D))
      Visible.push_back(
          {cast<NamedDecl>(D),
           {RangeOf.ofStatement(&S).End - 1, RangeOf.ofStatement(&Scope).End}});
    unsigned Count = 0;
    for (const auto *A : D->specific_attrs<CleanupAttr>()) {
      const TokenRange Word = Tokens.rangeOf(A->getRange());
      IsExact &= ++Count == 1 && Word.size() >= 4 && !Fixed.count(&Scope) &&
                 cast<VarDecl>(D)->getStorageClass() != SC_Register;
      Made.push_back({Word, Code()});
    }
  }
}

Code CleanupWriter::leave(TokenIndex To) {
  Codes Calls;
  for (auto At = Visible.rbegin(); IsExact && At != Visible.rend(); ++At) {
    const auto *A = At->D->getAttr<CleanupAttr>();
    if (!A || (At->Scope.Begin <= To && To < At->Scope.End))
      continue;
    IsExact = std::none_of(Visible.rbegin(), At, [&](const Declared &Later) {
      return Later.D->getDeclName() == At->D->getDeclName() ||
             Later.D->getDeclName() == A->getFunctionDecl()->getDeclName();
    });
    const TokenIndex Name = Tokens.rangeOf(A->getRange()).End - 2;
    Calls.push_back(c::statements("$0(&$1); ", c::tokens({Name, Name + 1}),
                                  At->D->getName()));
  }
  return c::paste(Calls);
}

void CleanupWriter::jump(const Stmt &S, TokenIndex To) {
  const Code Calls = leave(To);
  if (Calls.empty())
    return;
  const TokenRange All = RangeOf.ofStatement(&S);
  const bool HasValue = isa<ReturnStmt>(S) && cast<ReturnStmt>(S).getRetValue();
  const QualType Result = F.getReturnType();
  if (!HasValue)
    return Made.push_back(
        {All, c::statements("{ $0$1 }", Calls, c::tokens(All))});
  const TypeDecl *Type = namedBy(Result);
  const bool IsVoid = Result->isVoidType();
  IsExact &= (IsVoid || isNameable(Result)) &&
             llvm::none_of(Visible, [&](const Declared &Each) {
               return Type && Each.D->getDeclName() == Type->getDeclName();
             });
  Made.push_back(
      {All,
       c::statements(
           IsVoid ? "{ ($1); $2$3; }" : "{ $0 = ($1); $2$3 __model_result; }",
           transver::declare(Result, "__model_result", F.getASTContext()),
           c::tokens({All.Begin + 1, All.End - 1}), Calls,
           c::tokens({All.Begin, All.Begin + 1}))});
}

void CleanupWriter::endScope(const Stmt &S) {
  const TokenRange All = RangeOf.ofStatement(&S);
  const Code Calls = leave(All.Begin);
  if (Calls.empty())
    return;
  if (const auto *For = dyn_cast<ForStmt>(&S)) {
    // Rewrite to `{ T v; for (; ...) ... f(&v); }`.
    const TokenIndex Rest = RangeOf.ofStatement(For->getInit()).End;
    Made.push_back({All, c::statements("{ $0 for (;$1$2}",
                                       c::tokens({All.Begin + 2, Rest}),
                                       c::tokens({Rest, All.End}), Calls)});
    return;
  }
  const TokenRange Brace = {All.End - 1, All.End};
  Made.push_back({Brace, c::paste({Calls, c::tokens(Brace)})});
}

void CleanupWriter::walk(const Stmt *S, const Stmt *Scope, const Stmt *Broken,
                         const Stmt *Continued) {
  if (!S || !IsExact)
    return;
  if (const auto *E = dyn_cast<StmtExpr>(S))
    Fixed.insert(E->getSubStmt());
  if (const auto *Marked = dyn_cast<AttributedStmt>(S))
    Fixed.insert(Marked->getSubStmt());
  const auto *Declaration = dyn_cast<DeclStmt>(S);
  const size_t Outer = Visible.size(), Values = Fixed.size();
  const bool IsScope = isa<CompoundStmt, ForStmt>(S);
  const bool IsLoop = isa<ForStmt, WhileStmt, DoStmt>(S);
  const Stmt *Body = nullptr;
  if (IsLoop || isa<SwitchStmt>(S))
    for (const Stmt *Child : S->children())
      Body = Body && isa<DoStmt>(S) ? Body : Child;
  // GCC and Clang disagree on the target of a `break` or `continue` in a loop
  // header, so these jumps are supported only in the body.
  for (const Stmt *Child : S->children())
    walk(Child, IsScope ? S : Scope,
         !Body           ? Broken
         : Child == Body ? Body
                         : nullptr,
         !IsLoop         ? Continued
         : Child == Body ? Body
                         : nullptr);
  if (Declaration) {
    // Give up if a declaration with several declarators contains a statement
    // expression, since a jump out of one initializer would have to clean up
    // the earlier variables.
    IsExact &= Declaration->isSingleDecl() || Fixed.size() == Values;
    declare(*Declaration, *Scope);
  } else if (IsScope) {
    endScope(*S);
    Visible.resize(Outer);
  } else if (const auto *Goto = dyn_cast<GotoStmt>(S)) {
    jump(*S, Tokens.indexOf(Goto->getLabel()->getStmt()->getIdentLoc()));
  } else if (isa<ReturnStmt>(S)) {
    jump(*S, 0);
  } else if (isa<BreakStmt, ContinueStmt>(S)) {
    const Stmt *Left = isa<BreakStmt>(S) ? Broken : Continued;
    if (IsExact &= Left != nullptr)
      jump(*S, RangeOf.ofStatement(Left).Begin);
  }
}

} // namespace

void lowerCleanups(RewrittenUnit &Unit) {
  // With -fexceptions, cleanups also run when a thread exits or is canceled.
  if (Unit.Context.getLangOpts().Exceptions)
    return;
  for (const FunctionDecl *F : definedFunctions(Unit.Context)) {
    if (llvm::none_of(F->decls(), [](const Decl *Local) {
          return Local->hasAttr<CleanupAttr>();
        }))
      continue;
    CleanupWriter Writer(*F, Unit.Tokens);
    Writer.walk(F->getBody(), nullptr, nullptr, nullptr);
    if (Writer.IsExact)
      llvm::append_range(Unit.Program.Rewritten, Writer.Made);
  }
}

} // namespace transver
