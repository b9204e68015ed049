//===- BufferBoundsCalls.cpp - Buffer bounds transfer of calls ------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/BufferBoundsState.h"
#include "support/Formats.h"

using namespace clang;

namespace transver::bounds {

/// Returns true if \p Call is an sprintf-like call that may fail, for example
/// when it converts wide characters.
static bool mayFail(const CallExpr &Call) {
  const FunctionDecl *F = Call.getDirectCallee();
  if (!F->getName().contains("printf"))
    return false;
  const auto IsWide = [](const Expr *E) {
    const QualType T = E->getType();
    return T->isPointerType() && !T->getPointeeType()->isCharType();
  };
  return printfMayWriteOrFail(Call) ||
         llvm::any_of(llvm::drop_begin(Call.arguments(),
                                       Call.getDirectCallee()->getNumParams()),
                      IsWide);
}

void Transfer::call(const CallExpr &Call) {
  for (const VarDecl *V : Values.trackedGlobals())
    if (const int Row = Vars.rowOf(V); Row >= 0 && Values.mayChange(Call, *V))
      setNumber(Row, nullptr);
  const FunctionDecl *F = libraryCallee(Call);
  if (!F) {
    const FunctionDecl *Callee = Call.getDirectCallee();
    if (!Callee || !Callee->hasBody() || Vars.Rules.KeepsBuffers ||
        Vars.Rules.MayWrite.count(Callee->getCanonicalDecl()))
      overwrite({});
    if (!Callee || !Callee->hasBody() ||
        Vars.Rules.MayFree.count(Callee->getCanonicalDecl()))
      release();
    return;
  }
  switch (externalOf(*F)) {
  case External::Pure:
  case External::Fresh:
  case External::NoReturn:
  case External::Allocates:
    return;
  case External::Output: // `%n` writes to memory.
    if (Vars.Rules.KeepsBuffers || outputMayWrite(Call))
      overwrite({});
    return;
  default:
    break;
  }
  // For a library function, MayFree and MayWrite account for the functions of
  // the program that it may call back.
  if (mayRelease(*F) || Vars.Rules.MayFree.count(F->getCanonicalDecl()))
    release();
  if (Vars.Rules.KeepsBuffers ||
      Vars.Rules.MayWrite.count(F->getCanonicalDecl()))
    overwrite({});
  for (unsigned I = 0; I < Call.getNumArgs(); ++I) {
    const Expr *Argument = Call.getArg(I);
    if (const VarDecl *V = addressedVariable(Argument)) {
      if (const int Row = Vars.rowOf(V); Row >= 0)
        setNumber(Row, nullptr);
      if (const auto Found = Vars.ColumnOf.find(V);
          Found != Vars.ColumnOf.end() && V->getType()->isPointerType())
        To.clear(Found->second);
    }
    const QualType T = I < F->getNumParams() ? F->getParamDecl(I)->getType()
                                             : Argument->getType();
    // Even a const struct may contain pointers to writable memory.
    if (!T->isPointerType() || (T->getPointeeType().isConstQualified() &&
                                !T->getPointeeType()->isRecordType()))
      continue;
    if (T->isFunctionPointerType()) { // The callback may do anything.
      overwrite({});
      release();
      continue;
    }
    // No string lies in a tracked variable.
    if (Values.slotOf(addressedVariable(Argument)) >= 0 ||
        has(*F, Trait::SplitsString))
      continue;
    // An object other than a string may contain pointers through which the
    // callee writes.
    const bool WritesOnlyThere = has(*F, Trait::WritesBytes) ||
                                 has(*F, Trait::CopiesPrefix) ||
                                 asPointer(Argument, Context)
                                     ->getType()
                                     ->getPointeeType()
                                     ->isArithmeticType();
    overwrite(WritesOnlyThere ? N.pointerInfo(Argument).Base : BaseObject());
  }
  // After `strtol(s, &end, ...)`, `end` points into the string `s`.
  if (const VarDecl *End = endPointerVariable(Call);
      End && Values.setsEndPointer(Call, N.V))
    if (const auto Found = Vars.ColumnOf.find(End);
        Found != Vars.ColumnOf.end()) {
      To.clear(Found->second);
      if (!Vars.mentionsInnerScope(Call.getArg(0)) &&
          implies(N.relationAt(Call.getArg(0), nullptr), AtMostLength)) {
        To.cell(Zero, Found->second) = AtMostLength;
        To.cell(Flags, Found->second) = N.flagsOf(Call.getArg(0));
      }
    }
  const int Column = Call.getNumArgs()
                         ? Vars.columnOf(asPointer(Call.getArg(0), Context))
                         : -1;
  if (Column < 0 || mayFail(Call))
    return;
  const bool HasSize = Call.getNumArgs() > 1 &&
                       Call.getArg(1)->getType()->isIntegralOrEnumerationType();
  const uint64_t Length = N.lengthAfter(Call);
  if (Length != Extent::Unbounded ||
      (has(*F, Trait::WritesString) &&
       (!HasSize || N.range(Call.getArg(1)).Low > 0))) {
    addTerminator(Column, Length);
    const bool IsNew =
        has(*F, Trait::WritesString) && !has(*F, Trait::AppendsString);
    if (IsNew || (has(*F, Trait::AppendsString) &&
                  implies(N.S.cell(Flags, Column), IsInitialized)))
      To.cell(Flags, Column) |= IsInitialized;
    else
      To.cell(Flags, Column) &= ~IsInitialized;
  }
}

} // namespace transver::bounds
