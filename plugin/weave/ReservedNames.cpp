//===- ReservedNames.cpp - The names that verifiers interpret -------------===//
// SPDX-License-Identifier: Apache-2.0

#include "weave/ReservedNames.h"
#include "output/Boilerplate.h"
#include "weave/discharge/SiteKinds.h"

using namespace clang;

namespace transver {

/// Puts AssertionMarker before the first function of the main file from which
/// on a macro can follow each call of the C library's assertion function with
/// `abort()`.
static void markAssertions(UnitWeave &Unit) {
  const TokenBuffer &Tokens = Unit.Tokens;
  const FunctionDecl *F = functionNamed("__assert_fail", Unit.Context),
                     *Abort = functionNamed("abort", Unit.Context);
  if (!F || !F->isReferenced() || F->hasBody() ||
      (Abort && !Abort->getBuiltinID()) ||
      !F->getMostRecentDecl()->getLexicalDeclContext()->isTranslationUnit())
    return;
  const SourceManager &SM = Unit.Context.getSourceManager();
  TokenIndex At = Tokens.indexOf(F->getMostRecentDecl()->getLocation());
  while (++At < Tokens.size())
    if (nameOf(Tokens[At]) == F->getIdentifier() &&
        SM.isWrittenInMainFile(SM.getExpansionLoc(Tokens[At].getLocation())))
      break;
  if (At >= Tokens.size())
    return;
  for (const Decl *D : Unit.Context.getTranslationUnitDecl()->decls())
    if (const TokenRange R = Tokens.rangeOf(D->getSourceRange());
        R.Begin <= At && At < R.End) {
      const TokenIndex Begin = findExternalDeclStart(Tokens, R.Begin);
      if (!Abort ||
          Tokens.indexOf(Abort->getFirstDecl()->getLocation()) > Begin)
        Unit.Edits.insertLine(Begin, "extern void abort(void);");
      return Unit.Edits.insertLine(Begin, AssertionMarker);
    }
}

/// Returns true if the input declares ReachError as a function without
/// parameters and does not define it, so that the instrumentation can call it
/// to report an error.
static bool hasUsableErrorFunction(const ASTContext &Context) {
  const DeclContextLookupResult Found = lookupGlobal(ReachError, Context);
  return !Found.empty() && llvm::all_of(Found, [](const NamedDecl *D) {
    const auto *F = dyn_cast<FunctionDecl>(D);
    return F && !F->getNumParams() && !F->isVariadic() && !F->hasBody();
  });
}

bool renameReservedNames(UnitWeave &Unit, std::vector<std::string> &Epilogue) {
  ASTContext &Context = Unit.Context;
  const Options &Opts = Unit.Opts;
  const bool IsNative = Unit.isNative();
  // System headers that stay includes adapt to each front end themselves.
  const bool IncludesSystemHeaders =
      Opts.IsReadable &&
      llvm::any_of(Unit.Tokens.events(), [&](const LayoutEvent &E) {
        const SourceManager &SM = Context.getSourceManager();
        return E.FileKind != SrcMgr::C_User &&
               SM.getIncludeLoc(SM.getFileID(E.Where)).isValid();
      });
  if (!IncludesSystemHeaders &&
      (!IsNative || (Opts.Emit == EmitKind::Text && !Opts.IsPart)))
    renameForeignKeywords(Context, Unit.Tokens, Unit.Fresh, Unit.Edits);
  bool KeepsError = !IsNative && forbidsCallsOf(Unit.Automata, ReachError) &&
                    hasUsableErrorFunction(Context);
  // Even a unit that needs nothing else may take its error function from another.
  const bool HasWeakStubs = Opts.IsPart || Unit.IsOpen ||
                            (Opts.Others == OtherUnits::Linked && !KeepsError &&
                             hasUsableErrorFunction(Context));
  // A task of the competition asserts only to implement its own reach_error. In
  // an over-approximation, a valid assertion could fail.
  const bool KeepsAssertions = Opts.definesError() &&
                               !Opts.Question.OverApproximates &&
                               !definesFunction(Context, ReachError);
  if (KeepsAssertions && Opts.mayUseMacros())
    markAssertions(Unit);
  renameOwnErrors(Context, Unit.Tokens, Unit.Fresh, IsNative, HasWeakStubs,
                  KeepsAssertions,
                  KeepsError ? StringRef(ReachError) : StringRef(), Unit.Edits,
                  Epilogue, Unit.isForReader());
  return KeepsError;
}

Codes declarePrimitives(const UnitWeave &Unit, bool KeepsError) {
  const ASTContext &Context = Unit.Context;
  Codes Lines;
  const auto Declare = [&](StringRef Name, QualType Result,
                           QualType Parameter) {
    Lines.push_back(prototype(Name, Result, Parameter, Unit.Fresh, Context));
  };
  if (KeepsError && Unit.Prims.isUsed(c::UsesError))
    Declare(ReachError, Context.VoidTy, Context.VoidTy);
  else if (!Unit.isNative() && Unit.Prims.isUsed(c::UsesError))
    Lines.push_back(c::statements("extern void $0(void);", ReachError));
  if (Unit.Opts.NamesViolations && Unit.Prims.isUsed(c::UsesError))
    Lines.push_back(MacroPlaceholders);
  for (const std::string &Name : Unit.End.Registers)
    Lines.push_back(c::statements("extern int $0(void (*)(void));", Name));
  if (Unit.Prims.isUsed(c::UsesAssume))
    Declare("__VERIFIER_assume", Context.VoidTy, Context.IntTy);
  if (!Unit.isNative() && Unit.Prims.isUsed(c::UsesChoice))
    Declare("__VERIFIER_nondet_bool", Context.BoolTy, Context.VoidTy);
  if (Unit.Prims.isUsed(c::UsesNumber))
    Declare("__VERIFIER_nondet_ulong", Context.UnsignedLongTy, Context.VoidTy);
  return Lines;
}

} // namespace transver
