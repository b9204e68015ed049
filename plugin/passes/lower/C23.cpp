//===- C23.cpp - Spelling C23 as GNU C11 ----------------------------------===//
// SPDX-License-Identifier: Apache-2.0
//
// GCC 15 compiles every program as C23, in which even `bool` from <stdbool.h> is
// a keyword. Verifiers reject most of that standard, and CBMC silently reads
// `auto x = 1L` as an int and ignores `[[gnu::cleanup(f)]]`.
//
// The readable form keeps the keywords and the standard attributes, for which
// its command has `--c23`. `typeof_unqual`, `_BitInt`, `f(...)` and Clang's
// attributes always stay, and a verifier that lacks them rejects the program.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/Compat.h"
#include "support/Types.h"
#include "support/ast/Visitor.h"
#include "llvm/ADT/DenseSet.h"
#include "llvm/ADT/StringExtras.h"
#include "llvm/ADT/StringSwitch.h"

using namespace clang;

namespace transver {
namespace {

const char *olderKeyword(StringRef Keyword) {
  return llvm::StringSwitch<const char *>(Keyword)
      .Case("alignas", "_Alignas")
      .Case("alignof", "_Alignof")
      .Case("bool", "_Bool")
      .Case("false", "((_Bool)0)")
      .Case("nullptr", "((void *)0)")
      .Case("static_assert", "_Static_assert")
      .Case("thread_local", "_Thread_local")
      .Case("true", "((_Bool)1)")
      .Default(nullptr);
}

const char *olderAttribute(StringRef Name) {
  return llvm::StringSwitch<const char *>(Name.trim('_'))
      .Case("deprecated", "")
      .Case("fallthrough", "__attribute__((__fallthrough__)) ")
      .Case("maybe_unused", "__attribute__((__unused__)) ")
      .Case("nodiscard", "")
      .Case("noreturn", "__attribute__((__noreturn__)) ")
      .Default(nullptr);
}

class Respeller : public Visitor {
public:
  Respeller(ASTContext &Context, const TokenBuffer &Tokens, EditSet &Edits)
      : Context(Context), Tokens(Tokens), Edits(Edits) {}

  void run(bool KeepsKeywords) {
    TraverseDecl(Context.getTranslationUnitDecl());
    for (TokenIndex I = 0; I + 1 < Tokens.size(); ++I) {
      const Token &Tok = Tokens[I];
      if (Tok.is(tok::l_square) && Tokens[I + 1].is(tok::l_square))
        I = respellAttributes(I, KeepsKeywords) - 1;
      else if (Tok.is(tok::kw_constexpr))
        Edits.replace({I, I + 1}, Internal.count(I) ? "static const" : "const");
      else if (!KeepsKeywords && Tok.isNot(tok::identifier) && nameOf(Tok))
        if (const char *Older = olderKeyword(nameOf(Tok)->getName()))
          Edits.replace({I, I + 1}, Older);
    }
  }

  bool VisitVarDecl(VarDecl *V) override {
    const AutoType *Auto = V->getType()->getContainedAutoType();
    if (!Auto && !V->isConstexpr())
      return true;
    const TokenIndex Name = Tokens.indexOf(V->getLocation());
    // Clang's range of a declaration may begin after these specifiers.
    TokenIndex I = Tokens.indexOf(V->getBeginLoc());
    while (I && I < Name &&
           Tokens[I - 1].isOneOf(tok::kw_auto, tok::kw_constexpr))
      --I;
    for (; I < Name; ++I)
      if (Tokens[I].is(tok::kw_auto) && Auto)
        Edits.replace({I, I + 1}, spell(Auto->getDeducedType()));
      else if (Tokens[I].is(tok::kw_constexpr) && V->isFileVarDecl() &&
               V->getStorageClass() != SC_Static)
        Internal.insert(I);
    return true;
  }

  bool VisitFunctionDecl(FunctionDecl *F) override {
    if (F->doesThisDeclarationHaveABody())
      LastParameter = F->param_empty() ? "" : F->parameters().back()->getName();
    return true;
  }

  /// CBMC finds the variadic arguments by the parameter, which C23 leaves out.
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    if (!F || !F->getBuiltinID() || LastParameter.empty() ||
        !Call->getNumArgs() || !compat::endsWith(F->getName(), "_va_start"))
      return true;
    const TokenRange Whole = Tokens.rangeOf(Call->getSourceRange()),
                     List = Tokens.rangeOf(Call->getArg(0)->getSourceRange());
    if (!Whole.empty() && !List.empty())
      Edits.replace(Whole, c::quote("__builtin_va_start($0, $1)",
                                    c::tokens(List), LastParameter));
    return true;
  }

  bool VisitUnaryOperator(UnaryOperator *E) override {
    if (E->getOpcode() == UO_AddrOf)
      Addressed = E->getSubExpr()->IgnoreParens();
    return true;
  }

  /// A `const` variable is no constant in a case label or the size of an array.
  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *V = dyn_cast<VarDecl>(E->getDecl());
    if (!V || !V->isConstexpr() || E == Addressed)
      return true;
    const TokenRange Use = Tokens.rangeOf(E->getSourceRange());
    if (const APValue *Value = V->evaluateValue();
        Value && Value->isInt() && !Use.empty() && !Edits.isReplaced(Use))
      Edits.replace(Use,
                    c::quote("(($0)$1$2ULL)",
                             typeName(bare(E->getType(), Context), Context),
                             Value->getInt().isNegative() ? "-" : "",
                             llvm::toString(Value->getInt().isNegative()
                                                ? -Value->getInt()
                                                : Value->getInt(),
                                            10, /*Signed=*/false)));
    return true;
  }

  bool VisitStmt(Stmt *S) override {
    if (const auto *Case = dyn_cast<SwitchCase>(S))
      completeLabel(Tokens.indexOf(Case->getColonLoc()), *Case->getSubStmt());
    else if (const auto *Label = dyn_cast<LabelStmt>(S))
      completeLabel(Tokens.indexOf(Label->getIdentLoc()) + 1,
                    *Label->getSubStmt());
    else if (const auto *List = dyn_cast<InitListExpr>(S);
             List && !List->getNumInits() && !List->getType().isNull() &&
             List->getType()->isScalarType())
      if (const TokenRange Braces = Tokens.rangeOf(List->getSourceRange());
          !Braces.empty() && !Edits.isReplaced(Braces))
        Edits.replace(Braces, "{0}");
    return true;
  }

private:
  Code spell(QualType Deduced) const {
    if (Deduced->isBuiltinType() && !Deduced->isNullPtrType())
      return typeName(Deduced, Context);
    return "__auto_type";
  }

  void completeLabel(TokenIndex Colon, const Stmt &Labeled) {
    if (Colon + 1 < Tokens.size() && Tokens[Colon].is(tok::colon) &&
        (isa<DeclStmt>(Labeled) || Tokens[Colon + 1].is(tok::r_brace)))
      Edits.insertAfter(Colon, ";");
  }

  /// Gives the attributes of GCC and of the standard in the `[[...]]` at \p Begin
  /// their old syntax. Returns the token after the brackets.
  TokenIndex respellAttributes(TokenIndex Begin, bool KeepsStandard) {
    Codes Others, Old;
    bool HasGCCs = false;
    TokenIndex I = Begin + 2;
    for (unsigned Depth = 0, First = I; I + 1 < Tokens.size(); ++I) {
      Depth += Tokens[I].is(tok::l_paren) - Tokens[I].is(tok::r_paren);
      if (Depth || !Tokens[I].isOneOf(tok::comma, tok::r_square))
        continue;
      const std::string Word = Tokens.spelling(First);
      if (StringRef(Word).trim('_') == "gnu") {
        HasGCCs = true;
        Old.push_back(
            c::quote("__attribute__(($0)) ", c::tokens({First + 2, I})));
      } else if (const char *Older = olderAttribute(Word)) {
        Old.push_back(Older);
      } else if (First < I) {
        Others.push_back(c::quote("[[$0]] ", c::tokens({First, I})));
      }
      First = I + 1;
      if (Tokens[I].is(tok::r_square))
        break;
    }
    if (HasGCCs || (!KeepsStandard && !Old.empty())) {
      llvm::append_range(Others, Old);
      Edits.replace({Begin, I + 2}, c::paste(Others));
    }
    return I + 2;
  }

  ASTContext &Context;
  const TokenBuffer &Tokens;
  EditSet &Edits;
  StringRef LastParameter;
  const Expr *Addressed = nullptr; ///< The operand of the latest `&`.
  /// The `constexpr` tokens that also give internal linkage.
  llvm::DenseSet<TokenIndex> Internal;
};

} // namespace

void respellC23(LoweredUnit &Unit) {
  if (compat::isC23(Unit.Context.getLangOpts()))
    Respeller(Unit.Context, Unit.Tokens, Unit.Edits).run(Unit.Opts.IsReadable);
}

bool usesC23(ASTContext &Context, const TokenBuffer &Tokens, bool IsReadable) {
  if (!compat::isC23(Context.getLangOpts()))
    return false;
  // Inserted code may have keywords that the program lacks.
  if (!IsReadable)
    return true;
  EditSet Edits;
  Respeller(Context, Tokens, Edits).run(/*KeepsKeywords=*/true);
  return !Edits.empty();
}

} // namespace transver
