//===- SupportCode.cpp - Gathering generated definitions ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/SupportCode.h"
#include "support/Compat.h"
#include "support/Types.h"
#include "clang/Lex/Lexer.h"

using namespace clang;

namespace transver {
namespace {

/// An occurrence of an identifier that is neither a member nor a local variable.
struct Mention {
  StringRef Name;
  bool IsDeclared, IsTag;
};

bool isTagKeyword(const Token &Tok) {
  return Tok.isOneOf(tok::kw_struct, tok::kw_union, tok::kw_enum);
}

bool isTypeKeyword(const Token &Tok) {
  return Tok.isOneOf(tok::kw_void, tok::kw__Bool, tok::kw_char, tok::kw_short,
                     tok::kw_int, tok::kw_long, tok::kw_unsigned, tok::kw_float,
                     tok::kw_double);
}

SmallVector<Mention, 16> findMentions(const std::string &Line,
                                      const ASTContext &Context) {
  Lexer Raw(SourceLocation(), Context.getLangOpts(), Line.data(), Line.data(),
            Line.data() + Line.size());
  SmallVector<Mention, 16> Mentions;
  SmallVector<StringRef> Locals;
  Token Previous, Next; // Previous is never a `*`.
  Previous.startToken();
  int Depth = 0, DepthOfLocal = -1; // The latter is set within a declaration.
  bool IsInInitializer = false;
  for (Raw.LexFromRawLexer(Next); Next.isNot(tok::eof);) {
    Token Tok = Next;
    Raw.LexFromRawLexer(Next);
    Depth += Tok.isOneOf(tok::l_paren, tok::l_brace, tok::l_square) -
             Tok.isOneOf(tok::r_paren, tok::r_brace, tok::r_square);
    if (!Depth && Tok.isOneOf(tok::equal, tok::comma, tok::semi))
      IsInInitializer = Tok.is(tok::equal);
    const StringRef Name =
        Tok.is(tok::raw_identifier) ? Tok.getRawIdentifier() : "";
    if (!Name.empty())
      Tok.setKind(Context.Idents.get(Name).getTokenID());
    if (Tok.is(tok::identifier) && !Previous.isOneOf(tok::period, tok::arrow)) {
      if (isTagKeyword(Previous))
        Mentions.push_back({Name, Next.is(tok::l_brace), true});
      else if ((Depth && isTypeKeyword(Previous)) ||
               (Depth == DepthOfLocal && Previous.is(tok::comma) &&
                Next.is(tok::equal)))
        Locals.push_back(Name), DepthOfLocal = Depth;
      else if (!llvm::is_contained(Locals, Name))
        Mentions.push_back(
            {Name,
             !Depth && !IsInInitializer && Next.isNot(tok::star) &&
                 (Next.isNot(tok::raw_identifier) || isTypeKeyword(Previous)),
             false});
    }
    if (Tok.isOneOf(tok::semi, tok::l_brace))
      DepthOfLocal = -1;
    if (Tok.isNot(tok::star))
      Previous = Tok;
  }
  return Mentions;
}

class Gatherer {
public:
  Gatherer(const ASTContext &Context, std::vector<std::string> &Prologue)
      : Context(Context), Prologue(Prologue) {
    for (const std::string &Line : Prologue)
      record(findMentions(Line, Context), /*IsMoved=*/true);
  }

  /// Appends \p Line to the prologue and returns true, if it is valid there.
  bool take(const std::string &Line) {
    const auto Mentions = findMentions(Line, Context);
    const bool IsMoved =
        !Mentions.empty() && llvm::all_of(Mentions, [&](const Mention &M) {
          return isValidInPrologue(M);
        });
    record(Mentions, IsMoved);
    if (!IsMoved)
      return false;
    for (const Mention &M : Mentions)
      if (M.Name == "abort" && IsInPrologue.try_emplace(M.Name, true).second)
        Prologue.push_back("extern void abort(void);");
    Prologue.push_back(Line);
    return true;
  }

private:
  void record(ArrayRef<Mention> Mentions, bool IsMoved) {
    for (const Mention &M : Mentions)
      if (M.IsDeclared)
        IsInPrologue.try_emplace(M.Name, IsMoved);
  }

  bool isValidInPrologue(const Mention &M) const {
    if (const auto Known = IsInPrologue.find(M.Name);
        Known != IsInPrologue.end())
      return Known->second;
    if (StringRef Original = M.Name; Original.consume_front("__transver_own_"))
      return M.IsDeclared && isSystemFunction(Original, Context);
    if (!lookupGlobal(M.Name, Context).empty())
      return compat::startsWith(M.Name, "__builtin_") ||
             (M.Name == "abort" && isSystemFunction(M.Name, Context));
    // Other names are attributes and further local variables.
    return M.IsDeclared ||
           !(M.IsTag || compat::startsWith(M.Name, "__transver_"));
  }

  const ASTContext &Context;
  std::vector<std::string> &Prologue;
  /// For each name that generated code declares, whether it is first declared in the prologue.
  llvm::StringMap<bool> IsInPrologue;
};

} // namespace

void gatherSupportCode(UnitWeave &Unit, std::vector<std::string> &Prologue,
                       std::vector<std::string> &Epilogue) {
  // A definition must not leave a `declare target` region.
  if (Unit.Context.getLangOpts().OpenMP)
    return;
  Gatherer Block(Unit.Context, Prologue);
  const auto Take = [&](const std::string &Line) { return Block.take(Line); };
  for (const TokenIndex At : Unit.Shared.places())
    Unit.Edits.takeLines(At, Take);
  llvm::erase_if(Epilogue, Take);
}

} // namespace transver
