//===- Escapes.cpp - Which addresses a function lets go of ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/effects/LibraryCalls.h"
#include "passes/modular/Structure.h"
#include "support/Formats.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Parents.h"

using namespace clang;

namespace transver::modular {
namespace {

/// Follows a use of a variable outward. An address stays private only through
/// operators for which the lowering keeps the root of a Location.
class EscapeFinder {
public:
  EscapeFinder(const Function &F, const CallStructure &Calls)
      : Calls(Calls), Context(F.Decl.getASTContext()),
        Parent(F.Decl.getBody(), 64) {}

  const Stmt *userOf(const Stmt *S) const {
    do
      S = Parent.of(S);
    while (S && isa<ParenExpr>(S));
    return S;
  }

  /// Returns true if the address of the lvalue \p E may escape.
  bool leaksObject(const Expr &E) const {
    const Stmt *User = userOf(&E);
    if (isa_and_nonnull<MemberExpr>(User))
      return leaksObject(*cast<Expr>(User));
    if (operandOf(User, UO_AddrOf) || operandOf(User, CK_ArrayToPointerDecay))
      return leaksPointer(*cast<Expr>(User));
    return !operandOf(User, CK_LValueToRValue) && !operandOf(User, CK_ToVoid) &&
           !isa_and_nonnull<UnaryExprOrTypeTraitExpr>(User) &&
           !(User && targetOf(User));
  }

  /// Returns true if the value of the pointer \p E may escape.
  bool leaksPointer(const Expr &E) const {
    const Stmt *User = userOf(&E);
    if (!User)
      return true;
    const auto *Binary = dyn_cast<BinaryOperator>(User);
    if (isa<MemberExpr, ArraySubscriptExpr>(User) || operandOf(User, UO_Deref))
      return leaksObject(*cast<Expr>(User));
    if (operandOf(User, CK_BitCast) || operandOf(User, CK_NoOp) ||
        (Binary && Binary->isAdditiveOp() &&
         Binary->getType()->isPointerType()))
      return leaksPointer(*cast<Expr>(User));
    if (const auto *Call = dyn_cast<CallExpr>(User))
      return isCaptured(*Call, E);
    return !(Binary && (Binary->isComparisonOp() || Binary->isLogicalOp())) &&
           !operandOf(User, UO_LNot) && !operandOf(User, CK_ToVoid) &&
           !operandOf(User, CK_PointerToBoolean) &&
           !isa<IfStmt, UnaryExprOrTypeTraitExpr>(User);
  }

private:
  /// Returns true if the argument \p Index may meet a `%p`, which `scanf` reads back.
  bool printsAddress(const CallExpr &Call, unsigned Index) const {
    const FunctionDecl &Callee = *Call.getDirectCallee();
    const unsigned Named = Callee.getNumParams();
    if (!has(Callee, Trait::TakesPrintfFormat) || !Named || Index < Named)
      return false;
    const auto *Format = dyn_cast<clang::StringLiteral>(
        Call.getArg(Named - 1)->IgnoreParenCasts());
    return !Format || Format->getCharByteWidth() != 1 ||
           !parsePrintfFormat(Format->getString(), Context,
                              [](const auto &, StringRef Spelling) {
                                return Spelling.back() != 'p';
                              });
  }

  bool isCaptured(const CallExpr &Call, const Expr &E) const {
    const unsigned Index =
        llvm::find_if(Call.arguments(),
                      [&](const Expr *A) { return A->IgnoreParens() == &E; }) -
        Call.arg_begin();
    const Target To = Calls.targetOf(Call);
    if (To.Is == Target::Defined)
      return Index >= To.Callee->Decl.getNumParams() ||
             To.Callee->Face.Captures.count(Index);
    if (To.Is == Target::Unknown)
      return true;
    const Stmt *User = userOf(&Call);
    const bool IsDiscarded = operandOf(User, CK_ToVoid) ||
                             (isa_and_nonnull<CompoundStmt>(User) &&
                              !isa_and_nonnull<StmtExpr>(userOf(User)));
    const FunctionDecl &Callee = *Call.getDirectCallee();
    const External Effect = effectOfLibraryCall(Call);
    return Effect == External::Resizes || Effect == External::Jumps ||
           (Effect == External::Stateful && !has(Callee, Trait::NoCapture)) ||
           has(Callee, Trait::StoresEndPointer) ||
           has(Callee, Trait::SplitsString) || printsAddress(Call, Index) ||
           Callee.getName().contains("expect") ||
           (holdsPointer(Call.getType(), Context) && !IsDiscarded);
  }

  const CallStructure &Calls;
  const ASTContext &Context;
  const Parents Parent;
};

} // namespace

std::set<unsigned> findEscapes(const Function &F, const CallStructure &Calls,
                               Aliasing &Known) {
  const EscapeFinder Finder(F, Calls);
  std::set<unsigned> Captures;
  for (const ParmVarDecl *P : F.Decl.parameters())
    if (Scalar::of(P->getType(), F.Decl.getASTContext()).Stride &&
        P->getType()->isPointerType() && !P->getType().isVolatileQualified())
      Known.Stable.insert(P);
  forEachOutsideSizeof(F.Decl.getBody(), [&](const Stmt *S) {
    const auto *V = declOf<VarDecl>(S);
    if (!V || V->hasGlobalStorage())
      return;
    if (Finder.leaksObject(*cast<Expr>(S)))
      Known.EscapedLocals.insert(V);
    if (!Known.Stable.count(V))
      return;
    const Stmt *User = Finder.userOf(S);
    if (!operandOf(User, CK_LValueToRValue))
      Known.Stable.erase(V);
    else if (Finder.leaksPointer(*cast<Expr>(User)))
      Captures.insert(cast<ParmVarDecl>(V)->getFunctionScopeIndex());
  });
  for (const ParmVarDecl *P : F.Decl.parameters())
    if (!Known.Stable.count(P))
      Captures.insert(P->getFunctionScopeIndex());
  return Captures;
}

} // namespace transver::modular
