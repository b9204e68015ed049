//===- Annotations.cpp - Finding the user's clauses -----------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "passes/induction/LoopAnnotations.h"
#include "passes/modular/Candidates.h"
#include "shared/sketch/LoopClauses.h"
#include "support/ast/Children.h"
#include "support/source/CBMCDialect.h"

using namespace clang;

namespace transver::modular {

Annotations::Annotations(const Options &Opts, const TokenBuffer &Tokens,
                         ASTContext &Context)
    : Opts(Opts), Tokens(Tokens), Context(Context),
      Outcomes(Opts.Candidates.size(), {NoPlaceForCandidate, false}) {}

std::vector<Annotations::Given>
Annotations::findInComments(SourceLocation Loop) const {
  const SourceManager &SM = Context.getSourceManager();
  const auto [File, Offset] = SM.getDecomposedExpansionLoc(Loop);
  const StringRef Before = SM.getBufferData(File).take_front(Offset);
  std::vector<Given> All;
  for (const LoopClause &Each : findLoopClauses(Before))
    All.push_back({Each.IsVariant, Each.Text.str(),
                   SM.getComposedLoc(File, Each.Text.data() - Before.data())});
  return All;
}

std::vector<Annotations::Given>
Annotations::findInContract(const Stmt &Loop) const {
  std::vector<Given> All;
  if (!Tokens.HasContracts || !loopBody(&Loop))
    return All;
  // findClause() yields the last clause of a kind, so each call starts before the previous one.
  for (const bool IsMeasure : {false, true})
    for (TokenIndex At = Tokens.indexOf(loopBody(&Loop)->getBeginLoc());
         const auto Range =
             findClause(Tokens, At, IsMeasure ? "decreases" : "loop_invariant");
         At = Range->Begin - 2) {
      TokenIndex Begin = Range->Begin;
      int Depth = 0;
      for (TokenIndex I = Begin; I <= Range->End; ++I) {
        Depth += Tokens[I].is(tok::l_paren) - Tokens[I].is(tok::r_paren);
        if (I == Range->End || (!Depth && Tokens[I].is(tok::comma)))
          All.push_back({IsMeasure, Tokens.text({Begin, I}),
                         Tokens[Begin].getLocation()}),
              Begin = I + 1;
      }
    }
  return All;
}

std::string Annotations::add(Function &F, Cycle *To, const Given &G,
                             Clause::Source From) {
  Expected<Clause> C =
      translateClause(G.Text, G.IsMeasure, F, To && To->Head ? To : nullptr,
                      Tokens.preprocessor());
  if (!C)
    return toString(C.takeError());
  C->From = From;
  C->At = G.At;
  C->IsChosen = From == Clause::Option;
  (G.IsMeasure      ? To->Measures
   : To && To->Head ? To->Invariants
                    : F.Requires)
      .push_back(std::move(*C));
  return "";
}

void Annotations::addOptions(Function &F, Cycle &To) {
  const PresumedLoc At = Context.getSourceManager().getPresumedLoc(To.At);
  for (size_t I = 0; I < Opts.Candidates.size(); ++I) {
    auto &[Problem, IsUsed] = Outcomes[I];
    Expected<Candidate> C = parseCandidate(Opts.Candidates[I]);
    if (!C) {
      Problem = toString(C.takeError());
    } else if (C->appliesAt(At.getFilename(), At.getLine())) {
      // The callers of an open function are unknown, so they assert no invariant.
      const std::string Own =
          !To.Head && !C->IsRanking && F.IsOpen
              ? "the function is checked for all arguments"
              : add(F, &To, {C->IsRanking, C->Text.str(), {}}, Clause::Option);
      IsUsed |= Own.empty();
      if (!Own.empty())
        Problem = Own;
    }
  }
}

void Annotations::addTo(Function &F) {
  F.Requires.clear();
  F.Recursion.Measures.clear();
  if (F.IsOpaque)
    return;
  for (Cycle &L : F.Loops) {
    L.Invariants.clear();
    L.Measures.clear();
    if (L.IsIrregular)
      continue;
    addOptions(F, L);
    const bool HasRanking = !L.Measures.empty();
    std::vector<Given> All = findInComments(L.At);
    llvm::append_range(All, findInContract(*L.Head));
    for (const Given &G : All)
      if (!(G.IsMeasure && HasRanking))
        if (std::string Problem = add(F, &L, G, Clause::Annotation);
            !Problem.empty())
          Ignored[G.At] = std::move(Problem);
  }
  if (F.IsRecursive)
    addOptions(F, F.Recursion);
  for (const StatedPrecondition &Stated : Opts.Preconditions)
    if (const FunctionDecl *Owner = declarationFor(Stated, Context);
        Owner && Owner->getDefinition() == &F.Decl &&
        llvm::equal(llvm::map_range(Owner->parameters(),
                                    std::mem_fn(&NamedDecl::getDeclName)),
                    llvm::map_range(F.Decl.parameters(),
                                    std::mem_fn(&NamedDecl::getDeclName))))
      // Doing without a precondition is safe, and most speak of memory.
      add(F, nullptr, {false, Stated.Condition, Stated.At}, Clause::Option);
}

bool Annotations::report() const {
  DiagnosticsEngine &Diags = Context.getDiagnostics();
  for (const auto &[At, Problem] : Ignored)
    if (!Opts.IsQuiet && Opts.Warns)
      advise(Diags, DiagnosticsEngine::Warning, At,
             "transver: this clause is ignored: " + Problem);
  for (size_t I = 0; I < Outcomes.size(); ++I)
    if (!Outcomes[I].second)
      errorAt(Diags, {}, "candidate '%0': %1")
          << Opts.Candidates[I] << Outcomes[I].first;
  return !Diags.hasErrorOccurred();
}

} // namespace transver::modular
