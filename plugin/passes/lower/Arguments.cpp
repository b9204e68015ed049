//===- Arguments.cpp - Surplus and missing call arguments -----------------===//
// SPDX-License-Identifier: Apache-2.0
//
// A function defined as `int f() { ... }` may be called with arguments, which
// compilers accept and verifiers reject. The surplus arguments are removed, and
// their side effects move before the call: `(i++, f())`.
//
// Conversely, no sanitizer detects `va_arg` past the last argument. To confirm
// such a violation by execution, every variadic call gets two sentinel
// arguments, an integer and a double, since the two kinds may be passed in
// different registers. A `va_arg` that would read a sentinel crashes.
//
//===----------------------------------------------------------------------===//

#include "passes/lower/Pass.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/ast/Visitor.h"
#include "weave/discharge/AutomatonQueries.h"

using namespace clang;

namespace transver {
namespace {

/// Drops the argument of a thread whose start routine has no parameter.
void wrapStartRoutine(LoweredUnit &Unit, const Expr &Routine) {
  const auto *F = dyn_cast_or_null<FunctionDecl>(
      Routine.IgnoreParenCasts()->getReferencedDeclOfCallee());
  F = F ? F->getDefinition() : nullptr;
  if (!F || F->getNumParams() || !F->getReturnType()->isVoidPointerType() ||
      Unit.rangeOf(Routine).empty())
    return;
  const std::string Name = Unit.Fresh.fresh("routine");
  Unit.Prologue.push_back(c::statements("static void *$0(void *);", Name));
  Unit.Epilogue.push_back(
      c::statements("static void *$0(void *__transver_unused) { return $1(); }",
                    Name, F->getName()));
  Unit.Edits.replace(Unit.rangeOf(Routine), Name);
}

void dropArguments(LoweredUnit &Unit, const CallExpr &Call) {
  const FunctionDecl *Callee = Call.getDirectCallee(), *Definition = nullptr;
  if (Callee && !Callee->hasBody() && has(*Callee, Trait::StartsThreads) &&
      Call.getNumArgs() == 4)
    wrapStartRoutine(Unit, *Call.getArg(2));
  if (!Callee || !Callee->hasBody(Definition) || Definition->isVariadic() ||
      Call.getNumArgs() <= Definition->getNumParams())
    return;
  const unsigned Taken = Definition->getNumParams();
  const TokenRange All = Unit.rangeOf(Call),
                   Last = Taken ? Unit.rangeOf(*Call.getArg(Taken - 1))
                                : Unit.rangeOf(*Call.getCallee());
  if (All.empty() || Last.empty())
    return;
  Codes Steps;
  for (unsigned I = Taken; I < Call.getNumArgs(); ++I)
    if (TokenRange Argument = Unit.rangeOf(*Call.getArg(I));
        !Argument.empty() && Call.getArg(I)->HasSideEffects(Unit.Context))
      Steps.push_back(c::quote("(void)($0)", c::tokens(Argument)));
  // If no argument remains, keep the opening parenthesis as well.
  Steps.push_back(c::quote("$0)", c::tokens({All.Begin, Last.End + !Taken})));
  Unit.Edits.replace(All, c::parens(c::list(Steps)));
}

/// Collects the variadic calls whose callee may be defined by the program.
struct VariadicCalls : UserCodeVisitor {
  bool VisitCallExpr(CallExpr *Call) override {
    const FunctionDecl *F = Call->getDirectCallee();
    const QualType Callee = Call->getCallee()->getType()->getPointeeType();
    const auto *Typed =
        Callee.isNull() ? nullptr : Callee->getAs<FunctionProtoType>();
    if (Typed && Typed->isVariadic() && Call->getNumArgs() &&
        (!F || hasOwnBody(*F)))
      Calls.insert(Call);
    return true;
  }
  llvm::SetVector<const CallExpr *> Calls;
};

} // namespace

bool usesVAArg(ASTContext &Context) { return !collectVAArgs(Context).empty(); }

void guardVAArgs(LoweredUnit &Unit) {
  const Code Whole = "0x6585a49c3e7b1d2full",
             Floating = "0x1.5a49c3e7b1d2fp+601";
  VariadicCalls Found;
  Found.TraverseDecl(Unit.Context.getTranslationUnitDecl());
  for (const CallExpr *Call : Found.Calls)
    if (const TokenRange Range = Unit.rangeOf(*Call); !Range.empty())
      Unit.Edits.replace({Range.End - 1, Range.End},
                         c::quote(", $0, $1)", Whole, Floating));
  for (const VAArgExpr *E : collectVAArgs(Unit.Context)) {
    const QualType T = E->getType();
    const TokenRange All = Unit.rangeOf(*E),
                     List = Unit.rangeOf(*E->getSubExpr());
    if (All.empty() || List.empty() || !T->isScalarType() ||
        T->isAnyComplexType() || Unit.Context.getTypeSize(T) > 64 ||
        E->getSubExpr()->HasSideEffects(Unit.Context))
      continue;
    const bool IsFloating = T->isFloatingType();
    Unit.Edits.replace(
        All,
        c::quote(
            "({ __builtin_va_list $0; __builtin_va_copy($0, $1); "
            "if (__builtin_va_arg($0, $2) == $3) *(volatile char *)$4; $5; })",
            Unit.Fresh.fresh("next"), Unit.Tokens.text(List),
            IsFloating ? "double" : "unsigned long long",
            IsFloating ? Floating : Whole, NoArgument, c::tokens(All)));
  }
}

void dropSurplusArguments(LoweredUnit &Unit) {
  forEachVisited(Unit.Context.getTranslationUnitDecl(), [&](const Stmt *S) {
    if (const auto *Call = dyn_cast<CallExpr>(S))
      dropArguments(Unit, *Call);
  });
}

} // namespace transver
