//===- EntryExit.cpp - Sites at function entry, return and program end ----===//
// SPDX-License-Identifier: Apache-2.0

#include "shared/code/Fixed.h"
#include "support/ModelCode.h"
#include "weave/ghost/AssignedFlags.h"
#include "weave/ghost/Shadows.h"
#include "weave/place/FunctionWeave.h"
#include "clang/AST/Attr.h"

using namespace clang;

namespace transver {
namespace {

constexpr c::Fixed EndOfParts{
#include "transver/end-of-parts.inc"
};

/// In a separately compiled program, arranges for the function \p End, which
/// performs the end-of-program check of the site \p S, to be called by
/// whichever translation unit is finalized last. Shared libraries are finalized
/// after their users.
void weavePartEnd(FunctionWeave &W, const Site &S, const Code &End,
                  bool HasQuickExit) {
  UnitWeave &Unit = W.Unit;
  const std::string Stem = Unit.Automata[S.Automaton]->Name;
  SmallVector<c::Substitution, 8> Substitutions = {
      {"END", End},
      {"UNITS", Unit.Fresh.fresh(Stem + "_units")},
      {"OFMAIN", Unit.Fresh.fresh(Stem + "_end_of_main")}};
  Unit.Shared.line(EndOfParts.lines("variables", Substitutions));
  Codes Steps;
  if (W.F.isMain())
    Steps.push_back(c::assign(Substitutions[2].second, End));
  if (HasQuickExit) {
    if (!llvm::is_contained(Unit.End.Registers, "at_quick_exit"))
      Unit.End.Registers.push_back("at_quick_exit");
    Steps.push_back(
        c::call("at_quick_exit",
                Unit.Shared.function(Stem + "_quick_end", "void", "void",
                                     EndOfParts.body("quick", Substitutions))));
  }
  Substitutions.append({{"MORE", c::statement(c::sequence(Steps))},
                        {"FIRST", Unit.Fresh.fresh(Stem + "_begin")},
                        {"LAST", Unit.Fresh.fresh(Stem + "_end")}});
  Unit.Shared.line(EndOfParts.lines("count", Substitutions));
}

} // namespace

Codes weaveProgramEnd(FunctionWeave &W, ArrayRef<Site> AtEnd) {
  UnitWeave &Unit = W.Unit;
  const TranslationUnitDecl &All = *W.Context.getTranslationUnitDecl();
  const auto HasQuickExit = [&] {
    return llvm::any_of(lookupGlobal("quick_exit", W.Context),
                        [](const NamedDecl *D) { return D->isReferenced(); });
  };
  const auto AsFunction = [&](ArrayRef<Code> Steps) {
    return Unit.Shared.function("end", "void", "void",
                                c::braces(c::sequence(Steps)));
  };
  Codes Steps;
  for (const Site &S : AtEnd)
    for (const Code &Step : W.Write.statements(&S))
      if (Unit.Opts.IsPart)
        weavePartEnd(W, S, AsFunction(Step), HasQuickExit());
      else
        Steps.push_back(Step);
  if (llvm::is_contained(Unit.Opts.LastCalls, &W.F)) {
    Unit.Shared.line(c::statements(
        "__attribute__((unused)) static void $0$1(void) $2", AfterLastCall,
        W.F.getName(), c::braces(c::sequence(Steps))));
    return {};
  }
  if (Steps.empty())
    return {};
  if (Unit.Opts.Others == OtherUnits::Linked)
    Unit.Gaps.push_back(
        {W.F.getBeginLoc(),
         "the last check is an exit handler, which some verifiers do not run",
         "use your verifier's profile, such as 'profile=cbmc'"});
  const Code End = AsFunction(Steps);
  // Destructors run after atexit handlers, and the one with the lowest priority
  // that programs may use, 101, runs last.
  if (llvm::any_of(All.decls(),
                   [](const Decl *D) { return D->hasAttr<DestructorAttr>(); }))
    Unit.Shared.line(c::statements(
        "__attribute__((destructor(101))) static void $0(void) { $1(); }",
        Unit.Fresh.fresh("at_end"), End));
  else
    Unit.End.Registers.push_back("atexit");
  if (HasQuickExit())
    Unit.End.Registers.push_back("at_quick_exit");
  // Register the end-of-program check at the very start of `main`, because the
  // exit handler that is registered first runs last.
  Codes Lines;
  for (const std::string &Register : Unit.End.Registers) {
    const Code Call = c::call(Register, End);
    Lines.push_back(c::statement(
        Unit.End.CountsMain
            ? c::when(c::quote("$0 == 1", Unit.End.MainDepth), Call)
            : Call));
  }
  return Lines;
}

bool weaveEntry(FunctionWeave &W, const CompoundStmt *Body, Codes First) {
  UnitWeave &Unit = W.Unit;
  const auto Insert = [&](ArrayRef<Code> Lines) {
    for (const Code &Line : Lines)
      Unit.Edits.insertLineAfter(Unit.Tokens.indexOf(Body->getLBracLoc()),
                                 Line);
  };
  if (Unit.Shadow)
    Insert(Unit.Shadow->Lines.AtEntry);
  if (Unit.Flags)
    Insert(Unit.Flags->declarations());
  First.append(W.Write.statements(W.Sites.OnEntry));
  // C89 does not allow a statement before a declaration, so open a new block.
  const bool NeedsBlock = !First.empty() && !W.Context.getLangOpts().C99 &&
                          !Body->body_empty() &&
                          isa<DeclStmt>(Body->body_front());
  if (NeedsBlock)
    First.push_back("{");
  Insert(First);
  return NeedsBlock;
}

void weaveReturn(FunctionWeave &W, const ReturnStmt *S, bool IsPure,
                 Frame &Fr) {
  const SiteList Sites = W.Sites.OnReturn.lookup(S);
  if (IsPure || Sites.empty())
    return Fr.Before.append(W.Write.statements(Sites));
  // Produces `return (t = value, action(), t);`.
  const Expr *Value = S->getRetValue();
  const TokenRange R = W.Unit.RangeOf.of(Value);
  Form F{{c::tokens(R)}, {}};
  if (!Value->getType()->isVoidType()) {
    const HeldValue K =
        W.Temps.keep(Value, Value->getType(), {&Fr, false, true});
    F = {{K.store(c::tokens(R))}, K.Value};
    if (W.Unit.isForReader() && !Fr.IsValue && !K.IsPointer) {
      // Produces `t = value; action(); return t;`.
      W.Unit.Edits.replace({R.Begin - 1, R.End}, F.Steps[0]);
      W.Program.Captured[Value->IgnoreParenImpCasts()].Text = K.Value;
      Fr.After.append(W.Write.statements(Sites));
      return Fr.After.push_back(c::statements("return $0;", K.Value));
    }
  }
  F.Steps.append(W.Write.calls(Sites, "T", [&](const Expr *E) {
    return E->IgnoreParenImpCasts() == Value->IgnoreParenImpCasts() &&
                   !F.Value.empty()
               ? F.Value
               : W.Program.textOf(E);
  }));
  W.Unit.Edits.replace(R, c::parens(F.whole()));
}

} // namespace transver
