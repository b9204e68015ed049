//===- CBMCDialect.cpp - CBMC's extensions of C ---------------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "support/source/CBMCDialect.h"
#include "support/Compat.h"
#include "clang/AST/ASTContext.h"
#include "clang/Sema/ExternalSemaSource.h"
#include "clang/Sema/Lookup.h"
#include "clang/Sema/Sema.h"

using namespace clang;

namespace transver {
namespace {

/// Returns the name of \p Tok after `__CPROVER_`, or an empty string.
StringRef extensionName(const Token &Tok) {
  StringRef Name =
      Tok.is(tok::identifier) ? Tok.getIdentifierInfo()->getName() : "";
  return Name.consume_front("__CPROVER_") ? Name : "";
}

bool isListed(StringRef Name, StringRef List) {
  return llvm::is_contained(llvm::split(List, ' '), Name);
}

bool isContractClause(StringRef Name) {
  return isListed(Name,
                  "requires ensures assigns frees loop_invariant decreases");
}

/// Declares CBMC's built-in names when a lookup finds no declaration of the user's.
class CBMCBuiltins final : public ExternalSemaSource {
public:
  explicit CBMCBuiltins(ASTContext &Context) : Context(Context) {}

  bool LookupUnqualified(LookupResult &R, Scope *) override {
    IdentifierInfo *II = R.getLookupName().getAsIdentifierInfo();
    if (!II || R.isForRedeclaration() ||
        R.getLookupKind() != Sema::LookupOrdinaryName)
      return false;
    NamedDecl *&D = Declared[II];
    if (!D && !(D = declare(*II, R.getNameLoc())))
      return false;
    D->setImplicit();
    R.addDecl(D);
    R.resolveKind();
    return true;
  }

private:
  NamedDecl *declare(IdentifierInfo &II, SourceLocation Loc) const {
    TranslationUnitDecl *Unit = Context.getTranslationUnitDecl();
    const auto Function = [&](QualType Result) {
      FunctionProtoType::ExtProtoInfo AnyArguments;
      AnyArguments.Variadic = true;
      return FunctionDecl::Create(
          Context, Unit, Loc, Loc, &II,
          Context.getFunctionType(Result, {}, AnyArguments), nullptr,
          SC_Extern);
    };
    StringRef Name = II.getName();
    if (!Name.consume_front("__CPROVER_"))
      return compat::startsWith(Name, "nondet_") ? Function(Context.IntTy)
                                                 : nullptr;
    const QualType Size = Context.getCanonicalType(Context.getSizeType()),
                   Offset =
                       Context.getCanonicalType(Context.getPointerDiffType());
    const struct {
      QualType Type;
      StringRef Typedef, Variables, Functions;
    } Table[] = {{Context.VoidTy, "", "",
                  "assume assert precondition postcondition cover input output "
                  "printf havoc_object havoc_slice "
                  "array_set array_copy array_replace atomic_begin atomic_end "
                  "fence allocated_memory deallocate "
                  "assignable object_whole object_from object_upto "
                  "typed_target freeable"},
                 {Context.BoolTy, "bool", "malloc_may_fail",
                  "forall exists r_ok w_ok rw_ok same_object equal array_equal "
                  "is_fresh is_freeable was_freed "
                  "pointer_in_range pointer_in_range_dfcc pointer_equals "
                  "obeys_contract is_invalid_pointer is_zero_string "
                  "DYNAMIC_OBJECT LIVE_OBJECT WRITEABLE_OBJECT "
                  "enum_is_in_range overflow_plus overflow_minus overflow_mult "
                  "overflow_shl overflow_unary_minus isnanf isnand isnanld "
                  "isfinitef isfinited isfiniteld "
                  "isinff isinfd isinfld isnormalf isnormald isnormalld signf "
                  "signd signld"},
                 {Size, "size_t", "max_malloc_size",
                  "OBJECT_SIZE POINTER_OBJECT zero_string_length buffer_size"},
                 {Offset, "ssize_t", "", "POINTER_OFFSET"},
                 {Context.IntTy, "", "rounding_mode", "abs"},
                 {Context.DoubleTy, "", "", "inf fabs"},
                 {Context.VoidPtrTy, "", "deallocated dead_object memory_leak",
                  "allocate"}};
    for (const auto &Row : Table) {
      if (Name.empty())
        break;
      if (Name == Row.Typedef)
        return TypedefDecl::Create(
            Context, Unit, Loc, Loc, &II,
            Context.getTrivialTypeSourceInfo(Row.Type, Loc));
      if (isListed(Name, Row.Variables))
        return VarDecl::Create(Context, Unit, Loc, Loc, &II, Row.Type, nullptr,
                               SC_Extern);
      if (isListed(Name, Row.Functions))
        return Function(Row.Type);
    }
    return nullptr;
  }

  ASTContext &Context;
  llvm::DenseMap<const IdentifierInfo *, NamedDecl *> Declared;
};

/// Changes the tokens on their way from the token buffer to the parser.
class DialectFilter {
public:
  DialectFilter(CompilerInstance &CI, TokenBuffer &Tokens)
      : CI(CI), PP(CI.getPreprocessor()), Tokens(Tokens) {}

  void operator()(Token &Tok) {
    if (IsSkipping || !CI.hasSema())
      return;
    if (!std::exchange(Tokens.UsesCBMCDialect, true))
      CI.getSema().addExternalSource(new CBMCBuiltins(CI.getASTContext()));
    const StringRef Name = extensionName(Tok);
    if (isContractClause(Name)) {
      Tokens.HasContracts = true;
      skip(Tok, tok::l_paren, tok::r_paren);
      PP.Lex(Tok);
    } else if (Name == "thread_local") {
      Tok.setKind(tok::kw___thread);
    } else if (Name.take_front(14) == "uninterpreted_") {
      hideConstInParameters();
    } else if (Name == "forall" || Name == "exists") {
      Token Open, Close = Tok;
      Open = skip(Close, tok::l_brace, tok::r_brace);
      Open.setKind(tok::l_paren);
      Close.setKind(tok::r_paren);
      PP.EnterToken(Close, /*IsReinject=*/true);
      PP.EnterToken(Open, /*IsReinject=*/true);
    } else if (Tok.is(tok::equalequal) &&
               PP.getSourceManager().getCharacterData(Tok.getLocation())[2] ==
                   '>') {
      Token Greater;
      PP.Lex(Greater);
      Tok.setKind(tok::pipepipe);
    }
  }

private:
  /// CBMC accepts declarations that differ in `const`, and proofs rely on it.
  void hideConstInParameters() {
    SmallVector<Token, 16> Kept;
    int Depth = 0;
    Token Tok;
    do {
      PP.Lex(Tok);
      Depth += Tok.is(tok::l_paren) - Tok.is(tok::r_paren);
      if (Tok.isNot(tok::kw_const))
        Kept.push_back(Tok);
    } while (Depth > 0 && Tok.isNot(tok::eof));
    for (const Token &Each : llvm::reverse(Kept))
      PP.EnterToken(Each, /*IsReinject=*/true);
  }

  /// Consumes a bracketed group, and returns its first token. \p Last becomes its last.
  Token skip(Token &Last, tok::TokenKind Open, tok::TokenKind Close) {
    IsSkipping = true;
    PP.Lex(Last);
    const Token First = Last;
    for (int Depth = First.is(Open); Depth && Last.isNot(tok::eof);) {
      PP.Lex(Last);
      Depth += Last.is(Open) - Last.is(Close);
    }
    IsSkipping = false;
    if (First.isNot(Open) || Last.isNot(Close))
      PP.Diag(First, PP.getDiagnostics().getCustomDiagID(
                         DiagnosticsEngine::Fatal,
                         "transver: expected %0 and a matching %1"))
          << Open << Close;
    return First;
  }

  CompilerInstance &CI;
  Preprocessor &PP;
  TokenBuffer &Tokens;
  bool IsSkipping = false;
};

} // namespace

void acceptCBMCDialect(CompilerInstance &CI, TokenBuffer &Tokens) {
  Tokens.FilterCBMCDialect = DialectFilter(CI, Tokens);
}

std::optional<TokenRange> findClause(const TokenBuffer &Tokens, TokenIndex At,
                                     StringRef Name) {
  while (Tokens.HasContracts && At > 1 && At < Tokens.size() &&
         Tokens[At - 1].is(tok::r_paren)) {
    const TokenIndex End = --At;
    for (int Depth = 1; Depth && At > 1;) {
      --At;
      Depth += Tokens[At].is(tok::r_paren) - Tokens[At].is(tok::l_paren);
    }
    const StringRef Clause = extensionName(Tokens[--At]);
    if (!isContractClause(Clause))
      break;
    if (Clause == Name)
      return TokenRange{At + 2, End};
  }
  return std::nullopt;
}

} // namespace transver
