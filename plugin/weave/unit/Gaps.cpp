//===- Gaps.cpp - Where the output may miss a violation -------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/unit/Gaps.h"
#include "weave/unit/UnitWeave.h"
#include "clang/Basic/FileManager.h"
#include "llvm/ADT/StringSet.h"
#include <set>

using namespace clang;

namespace transver {

/// Returns the first token that is not before the file location \p Loc.
static TokenIndex findTokenFrom(SourceLocation Loc, const UnitWeave &Unit) {
  const SourceManager &SM = Unit.Context.getSourceManager();
  const ArrayRef<Token> All = Unit.Tokens.all();
  const auto IsBefore = [&](const Token &Tok) {
    return Tok.getLocation().isValid() &&
           SM.isBeforeInTranslationUnit(SM.getExpansionLoc(Tok.getLocation()),
                                        Loc);
  };
  return llvm::partition_point(All, IsBefore) - All.begin();
}

/// Returns the token before which a comment about \p Loc splits neither an
/// expression, nor a line, nor the use of a macro.
static TokenIndex findCommentPlace(SourceLocation Loc, const UnitWeave &Unit) {
  const SourceManager &SM = Unit.Context.getSourceManager();
  const TokenBuffer &Tokens = Unit.Tokens;
  TokenIndex At = findTokenFrom(Loc, Unit);
  if (At == Tokens.size())
    return At;
  while (At && !Tokens[At].isOneOf(tok::kw_for, tok::kw_while, tok::kw_do) &&
         !Tokens[At - 1].isOneOf(tok::semi, tok::l_brace, tok::r_brace))
    --At;
  Loc = SM.getExpansionLoc(Tokens[At].getLocation());
  return findTokenFrom(
      Loc.getLocWithOffset(1 - int(SM.getExpansionColumnNumber(Loc))), Unit);
}

static std::string formatGapComment(StringRef Reason) {
  constexpr size_t MaxLength = 120;
  std::string Text =
      Reason.size() <= MaxLength
          ? Reason.str()
          : Reason.take_front(MaxLength - 3).rsplit(' ').first.str() + "...";
  std::replace(Text.begin(), Text.end(), '\n', ' ');
  for (const char *Delimiter : {"*/", "/*"})
    for (size_t At; (At = Text.find(Delimiter)) != Text.npos;)
      Text.insert(At + 1, " ");
  return "/* transver: " + Text + " */";
}

static void warnOfGaps(ArrayRef<Gap> Gaps, const ASTContext &Context) {
  // Another reason is more informative than another place with the same one.
  std::vector<const Gap *> Listed, Repeated;
  llvm::StringSet<> Reasons;
  for (const Gap &G : Gaps)
    (Reasons.insert(G.Reason).second ? Listed : Repeated).push_back(&G);
  llvm::append_range(Listed, Repeated);
  Listed.resize(std::min<size_t>(Listed.size(), MaxListedGaps));
  const Gap *First = llvm::find_if(Gaps, [&](const Gap &G) {
    return Context.getSourceManager().isInMainFile(G.Loc);
  });
  DiagnosticsEngine &Diags = Context.getDiagnostics();
  advise(
      Diags, DiagnosticsEngine::Warning,
      First == Gaps.end() ? SourceLocation() : First->Loc,
      "transver: the output may miss a violation in " + Twine(Gaps.size()) +
          (Gaps.size() == 1 ? " place" : " places") +
          " (disable this warning with '-fplugin-arg-transver-warnings=no')");
  for (const Gap *G : Listed)
    advise(Diags, DiagnosticsEngine::Note, G->Loc,
           G->Reason + (G->Remedy.empty() ? "" : "; ") + G->Remedy);
}

bool announcesGaps(const UnitWeave &Unit) {
  return Unit.Opts.Warns && !Unit.isMonitor();
}

void addGap(UnitWeave &Unit, const LocatedReason &Caveat, StringRef Remedy) {
  if (announcesGaps(Unit))
    Unit.Gaps.push_back({Caveat.Loc, Caveat.Reason, Remedy.str()});
}

void announceGaps(UnitWeave &Unit, std::vector<std::string> &Prologue) {
  if (!announcesGaps(Unit) || Unit.Failed || Unit.Gaps.empty())
    return;
  const SourceManager &SM = Unit.Context.getSourceManager();
  std::vector<Gap> Distinct;
  std::set<std::pair<TokenIndex, StringRef>> Seen;
  for (Gap &G : Unit.Gaps) {
    G.Loc = SM.getExpansionLoc(G.Loc);
    // The readable form would copy a system header for the sake of a comment.
    const bool IsAtTop = G.Loc.isInvalid() || SM.isInSystemHeader(G.Loc);
    const TokenIndex At = IsAtTop ? 0 : findCommentPlace(G.Loc, Unit);
    if (!Seen.emplace(At, G.Reason).second)
      continue;
    Distinct.push_back(G);
    if (Unit.Opts.Emit != EmitKind::Text)
      continue;
    if (IsAtTop)
      Prologue.push_back(formatGapComment(G.Reason));
    else
      Unit.Edits.insertLine(At, formatGapComment(G.Reason));
  }
  if (!Unit.Opts.IsQuiet)
    warnOfGaps(Distinct, Unit.Context);
}

} // namespace transver
