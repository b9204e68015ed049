//===- Contracts.cpp - Keeping CBMC's loop contracts valid ----------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ghost/Contracts.h"
#include "support/Compat.h"
#include "support/ast/Children.h"
#include "support/source/CBMCDialect.h"
#include "support/source/Printer.h"
#include "weave/shadow/Plan.h"
#include "clang/Lex/Lexer.h"
#include "llvm/Support/Regex.h"

using namespace clang;

namespace transver {

static std::optional<TokenRange> clauseOf(const Stmt *Loop, StringRef Name,
                                          const UnitWeave &Unit) {
  const Stmt *Body = loopBody(Loop);
  return Body ? findClause(Unit.Tokens,
                           Unit.Tokens.indexOf(Body->getBeginLoc()), Name)
              : std::nullopt;
}

/// Saves the measures of the `decreases` clause \p Clause, and returns the condition that they have decreased.
static Code saveMeasure(UnitWeave &Unit, Instance &Inst, TokenRange Clause) {
  Codes Measures;
  int Depth = 0;
  for (TokenIndex I = Clause.Begin, Begin = I; I <= Clause.End; ++I) {
    if (I == Clause.End || (!Depth && Unit.Tokens[I].is(tok::comma)))
      Measures.push_back(
          c::parens(Unit.Fresh.text({std::exchange(Begin, I + 1), I})));
    Depth += Unit.Tokens[I].is(tok::l_paren) - Unit.Tokens[I].is(tok::r_paren);
  }
  Code IsSmaller;
  for (const Code &Measure : llvm::reverse(Measures)) {
    const Code Old = Unit.Fresh.fresh("old_measure_" + Inst.Number);
    Inst.Declarations.push_back(
        c::statements("__typeof__($0 + 0) $1;", Measure, Old));
    Inst.Save.push_back(c::assign(Old, Measure));
    IsSmaller = IsSmaller.empty() ? c::quote("$0 < $1", Measure, Old)
                                  : c::quote("$0 < $1 || ($0 == $1 && ($2))",
                                             Measure, Old, IsSmaller);
  }
  return IsSmaller;
}

ContractFit adaptToContract(UnitWeave &Unit, Instance &Inst,
                            GhostLines &Lines) {
  const Place &P = *Inst.P;
  const std::optional<TokenRange> Assigns = clauseOf(P.Loop, "assigns", Unit),
                                  Invariant =
                                      clauseOf(P.Loop, "loop_invariant", Unit),
                                  Decreases =
                                      clauseOf(P.Loop, "decreases", Unit);
  constexpr const char *AddMeasure =
      "give it a contract with a '__CPROVER_decreases' clause, and apply that";
  if (!Assigns && !Invariant && !Decreases)
    return Unit.Tokens.HasContracts && P.UsesLog
               ? ContractFit{false, false,
                             "the log would miss the writes for which a "
                             "contract stands",
                             AddMeasure}
               : ContractFit();
  // The check follows the condition, but the invariant precedes it.
  const Expr *Condition = controllingExpression(P.Loop);
  const Code Differs = c::list(Inst.Differs, " || ");
  if ((Condition && !isa<DoStmt>(P.Loop) &&
       Condition->HasSideEffects(Unit.Context)) ||
      (!Decreases && llvm::Regex("[[:alnum:]_]\\(").match(Differs.str())))
    return {true, false,
            "an invariant of its contract could not express the check",
            AddMeasure};
  const auto Flag = [&](StringRef Stem) {
    const Code Name = Unit.Fresh.fresh((Stem + "_" + Inst.Number).str());
    Inst.Declarations.push_back(c::statements("int $0 = 0;", Name));
    Inst.Resets.push_back(c::statement(c::assign(Name, 0)));
    return Name;
  };
  const Code IsSaved = Flag(Decreases ? "measured" : "just_saved");
  const Code Progress =
      c::list({c::quote("!$0", IsSaved),
               Decreases ? saveMeasure(Unit, Inst, *Decreases) : Differs},
              " || ");
  Inst.Save.push_back(c::assign(IsSaved, 1));
  if (Decreases) {
    Inst.Differs.push_back(c::parens(Progress));
  } else {
    const Code WasSaved = Flag("saved_last");
    Lines.AtBody[loopBody(P.Loop)].append(
        {c::statement(c::assign(WasSaved, IsSaved)),
         c::statement(c::assign(IsSaved, 0))});
    Inst.Differs.push_back(c::quote("!$0", WasSaved));
  }
  // CBMC requires this order of the clauses.
  Unit.Edits.insertAfter(Invariant ? Invariant->End
                         : Assigns ? Assigns->End
                                   : Decreases->Begin - 3,
                         c::quote(" __CPROVER_loop_invariant($0)", Progress));
  return {true, true,
          Decreases ? nullptr
                    : "its contract admits only a check for an iteration that "
                      "changes nothing",
          AddMeasure};
}

/// Returns the ghosts that \p Text, which starts with the body of a function,
/// mentions from the offset \p Begin on and has declared before.
static Codes findOuterGhosts(const std::string &Text, size_t Begin,
                             const llvm::StringSet<> &Globals,
                             const LangOptions &Language) {
  Lexer Raw(SourceLocation(), Language, Text.data(), Text.data(),
            Text.data() + Text.size());
  std::vector<StringRef> InScope; // An empty name starts a block.
  llvm::SetVector<StringRef> Found;
  for (Token Tok; Raw.LexFromRawLexer(Tok), Tok.isNot(tok::eof);) {
    const StringRef Name =
        Tok.is(tok::raw_identifier) ? Tok.getRawIdentifier() : "";
    const bool IsGhost = compat::startsWith(Name, "__transver_") &&
                         *Raw.getBufferLocation() != '(' &&
                         !Globals.contains(Name);
    if (Raw.getBufferLocation() > Text.data() + Begin) {
      if (IsGhost && llvm::is_contained(InScope, Name))
        Found.insert(Name);
    } else if (IsGhost || Tok.is(tok::l_brace)) {
      InScope.push_back(Name);
    } else if (Tok.is(tok::r_brace)) {
      while (!InScope.empty() && !InScope.back().empty())
        InScope.pop_back();
      InScope.resize(InScope.size() - !InScope.empty());
    }
  }
  return Codes(Found.begin(), Found.end());
}

void extendAssignsClauses(UnitWeave &Unit) {
  if (!Unit.Tokens.HasContracts)
    return;
  // Only the printed code shows all ghosts, temporaries included.
  std::string Text;
  std::vector<size_t> Offsets;
  PrintOptions Print;
  Print.Offsets = &Offsets;
  printUnit(Text, Unit.Tokens, Unit.Edits, Print);
  const llvm::StringSet<> Globals = Unit.Shared.names();
  const auto OffsetOf = [&](SourceLocation Loc) {
    return Offsets[Unit.Tokens.indexOf(Loc)];
  };
  for (const FunctionDecl *F : definedFunctions(Unit.Context))
    forEachIn(F->getBody(), [&](const Stmt *Loop) {
      const std::optional<TokenRange> Assigns = clauseOf(Loop, "assigns", Unit);
      if (!Assigns)
        return;
      const size_t Start = OffsetOf(F->getBody()->getBeginLoc()),
                   Begin = OffsetOf(Loop->getBeginLoc()),
                   End = std::min(OffsetOf(Loop->getEndLoc()),
                                  OffsetOf(F->getBody()->getEndLoc()));
      if (Begin == NotPrinted || Start == NotPrinted)
        return;
      const Codes Ghosts =
          findOuterGhosts(Text.substr(Start, End - Start), Begin - Start,
                          Globals, Unit.Context.getLangOpts());
      if (!Ghosts.empty())
        Unit.Edits.insertAfter(
            Assigns->Begin - 1,
            c::quote(Assigns->empty() ? "$0" : "$0; ", c::list(Ghosts)));
    });
}

} // namespace transver
