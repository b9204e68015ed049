//===- Extensions.cpp - Removing extensions without semantics -------------===//
// SPDX-License-Identifier: Apache-2.0
//
// Removes GNU C and C11 constructs that do not affect behavior:
// `__extension__`, optimization and warning attributes, static assertions, the
// unselected branches of `_Generic`, and `_Thread_local` in a program without
// threads. Alternate keywords such as `__inline__` get their standard spelling.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/Compat.h"
#include "support/Library.h"
#include "support/ast/Visitor.h"
#include "clang/Basic/Builtins.h"
#include "llvm/ADT/StringSwitch.h"

using namespace clang;

namespace transver {
namespace {

/// Returns true if the attribute \p Name only affects optimization or warnings.
bool isDroppableAttribute(StringRef Name) {
  if (Name.size() > 4 && compat::startsWith(Name, "__") &&
      compat::endsWith(Name, "__"))
    Name = Name.drop_front(2).drop_back(2);
  return llvm::StringSwitch<bool>(Name)
      .Cases("nothrow", "leaf", "pure", "const", "nonnull", true)
      .Cases("returns_nonnull", "malloc", "alloc_size", "alloc_align", true)
      .Cases("assume_aligned", "format", "format_arg", "sentinel", true)
      .Cases("warn_unused_result", "unused", "deprecated", "used", true)
      .Cases("noinline", "always_inline", "flatten", "artificial", true)
      .Cases("cold", "hot", "no_instrument_function", true)
      .Cases("fallthrough", "warning", "error", "nonstring", true)
      .Cases("may_alias", "diagnose_if", "access", "fd_arg", true)
      .Default(false);
}

class ExtensionDropper : public Visitor {
public:
  explicit ExtensionDropper(LoweredUnit &Unit) : Unit(Unit) {}

  bool HasThreads = false;

  bool VisitDeclRefExpr(DeclRefExpr *E) override {
    const auto *F = dyn_cast<FunctionDecl>(E->getDecl());
    HasThreads |= F && has(*F, Trait::StartsThreads);
    return true;
  }

  /// Adds the `;` that GNU C lets `struct s { int a }` omit.
  bool VisitNamedDecl(NamedDecl *D) override {
    TokenRange Range = isa<FieldDecl>(D) ? Unit.rangeOf(*D) : TokenRange();
    if (!Range.empty() && Range.End < Unit.Tokens.size() &&
        Unit.Tokens[Range.End].is(tok::r_brace))
      Unit.Edits.insertAfter(Range.End - 1, ";");
    return true;
  }

  bool VisitStaticAssertDecl(StaticAssertDecl *D) override {
    TokenRange Range = Unit.rangeOf(*D);
    if (Range.empty())
      return true;
    // Remove the `;` too; it would be an empty declaration.
    if (Range.End < Unit.Tokens.size() && Unit.Tokens[Range.End].is(tok::semi))
      ++Range.End;
    Unit.Edits.replace(Range, Code());
    return true;
  }

  /// Replaces a `_Generic` expression by its selected branch, which is the only
  /// part that is evaluated.
  bool VisitGenericSelectionExpr(GenericSelectionExpr *E) override {
    if (E->isResultDependent())
      return true;
    TokenRange All = Unit.rangeOf(*E),
               Result = Unit.rangeOf(*E->getResultExpr());
    if (!All.empty() && !Result.empty())
      Unit.Edits.replace(All, c::parens(c::tokens(Result)));
    return true;
  }

  /// Replaces `__builtin_expect(e, c)` by `(long)e`.
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (!F || F->getBuiltinID() != Builtin::BI__builtin_expect ||
        E->getNumArgs() != 2 || E->getArg(1)->HasSideEffects(Unit.Context))
      return true;
    TokenRange All = Unit.rangeOf(*E), Value = Unit.rangeOf(*E->getArg(0));
    if (!All.empty() && !Value.empty())
      Unit.Edits.replace(All, c::quote("((long)($0))", c::tokens(Value)));
    return true;
  }

private:
  LoweredUnit &Unit;
};

/// Returns the token after the `__attribute__((...))` that starts at \p At.
/// Appends the names of the listed attributes to \p Names, and sets \p IsEmpty
/// to whether all of them can be removed without changing the program's
/// behavior.
TokenIndex endOfAttribute(const TokenBuffer &Tokens, TokenIndex At,
                          bool &IsEmpty, std::string &Names) {
  IsEmpty = true;
  unsigned Depth = 0;
  for (TokenIndex I = At + 1; I < Tokens.size(); ++I) {
    const Token &Tok = Tokens[I];
    bool Begins = Depth == 2 && Tokens[I - 1].isOneOf(tok::l_paren, tok::comma);
    if (Tok.is(tok::l_paren))
      ++Depth;
    else if (Tok.is(tok::r_paren) && --Depth == 0)
      return I + 1;
    else if (Begins && Tok.getIdentifierInfo()) {
      StringRef Name = Tok.getIdentifierInfo()->getName();
      Names += (Names.empty() ? "" : ", ") + Name.str();
      IsEmpty &= isDroppableAttribute(Name);
    }
  }
  return Tokens.size();
}

/// Returns the standard spelling of an alternate keyword, or null. Clang gives
/// both spellings the same token kind.
const char *standardSpelling(const Token &Tok, StringRef Spelling) {
  return compat::startsWith(Spelling, "__") &&
                 Tok.isOneOf(tok::kw_const, tok::kw_volatile, tok::kw_signed,
                             tok::kw_inline, tok::kw_restrict)
             ? tok::getKeywordSpelling(Tok.getKind())
             : nullptr;
}

} // namespace

void dropExtensions(LoweredUnit &Unit) {
  const TokenBuffer &Tokens = Unit.Tokens;
  const SourceManager &SM = Unit.Context.getSourceManager();
  for (TokenIndex I = 0; I < Tokens.size(); ++I) {
    const Token &Tok = Tokens[I];
    if (Tok.is(tok::kw___extension__)) {
      Unit.Edits.replace({I, I + 1}, Code());
    } else if (Tok.is(tok::kw___attribute)) {
      bool IsEmpty;
      std::string Names;
      TokenIndex End = endOfAttribute(Tokens, I, IsEmpty, Names);
      if (IsEmpty)
        Unit.Edits.replace({I, End}, Code());
      else if (Names != "noreturn" && Names != "__noreturn__" &&
               !SM.isInSystemHeader(Tok.getLocation()))
        Unit.keep(Tok.getLocation(), "attribute '" + Names + "'",
                  "it may affect behavior");
      I = End - 1;
    } else if (const char *Standard =
                   standardSpelling(Tok, Tokens.spelling(I))) {
      Unit.Edits.replace({I, I + 1}, Standard);
    }
  }
  ExtensionDropper Dropper(Unit);
  Dropper.TraverseDecl(Unit.Context.getTranslationUnitDecl());
  for (TokenIndex I = 0; !Dropper.HasThreads && I < Tokens.size(); ++I)
    if (Tokens[I].isOneOf(tok::kw__Thread_local, tok::kw_thread_local,
                          tok::kw___thread))
      Unit.Edits.replace({I, I + 1}, Code());
}

} // namespace transver
