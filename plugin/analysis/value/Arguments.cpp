//===- Arguments.cpp - Writes to the program's arguments ------------------===//
// SPDX-License-Identifier: Apache-2.0

#include "analysis/value/Arguments.h"
#include "analysis/effects/PointsTo.h"
#include "analysis/value/IntervalTransfer.h"
#include "analysis/value/MemoryFacts.h"
#include "support/Formats.h"
#include "support/Library.h"
#include "support/ModelCode.h"
#include "support/Types.h"
#include "support/ast/Children.h"
#include "support/ast/Visitor.h"

using namespace clang;

namespace transver {
namespace {

bool isCharPointer(QualType T) {
  return T->isPointerType() && T->getPointeeType()->isCharType();
}

/// Returns true if characters may be written through a pointer of type \p T.
bool isWritableBuffer(QualType T) {
  return (T->isVoidPointerType() || isCharPointer(T)) &&
         !T->getPointeeType().isConstQualified();
}

/// Returns the lvalue that \p S writes, unless it only stores a null terminator.
const Expr *targetOfNonTerminator(const Stmt *S, const ASTContext &Context) {
  const auto *B = dyn_cast<BinaryOperator>(S);
  Expr::EvalResult Value;
  return B && B->getOpcode() == BO_Assign &&
                 B->getLHS()->getType()->isCharType() &&
                 B->getRHS()->EvaluateAsInt(Value, Context) &&
                 Value.Val.getInt() == 0
             ? nullptr
             : targetOf(S);
}

class CharacterWriteFinder : public UserCodeVisitor {
public:
  explicit CharacterWriteFinder(const ASTContext &Context) : Context(Context) {}

  bool VisitStmt(Stmt *S) override {
    const Expr *Target = targetOfNonTerminator(S, Context);
    Writes |= isa<AtomicExpr>(S) || (Target && isIndirectCharacter(Target));
    return !Writes;
  }
  bool VisitCastExpr(CastExpr *E) override {
    // A character pointer that is cast to another type may be written through
    // unnoticed.
    const QualType To = E->getType(), From = E->getSubExpr()->getType();
    EscapingCasts +=
        isCharPointer(From) && !isCharPointer(To) && To->isPointerType();
    Writes |=
        isCharPointer(From) && To->isIntegerType() && !To->isBooleanType();
    return !Writes;
  }
  bool VisitCallExpr(CallExpr *E) override {
    const FunctionDecl *F = E->getDirectCallee();
    if (F && hasOwnBody(*F))
      return true;
    // Known variadic functions other than scanf() only read their variable
    // arguments.
    const bool ReadsRest = F && F->isVariadic() && isKnown(F->getName()) &&
                           !has(*F, Trait::TakesScanfFormat);
    Writes |=
        ReadsRest && E->getNumArgs() > F->getNumParams() && printfMayWrite(*E);
    for (unsigned I = 0; I < E->getNumArgs(); ++I) {
      const Expr *Argument = E->getArg(I);
      if (const auto *Cast = dyn_cast<CastExpr>(Argument);
          Cast && F && isCharPointer(Cast->getSubExpr()->getType()) &&
          Cast->getType()->isVoidPointerType())
        // Undo the count in VisitCastExpr(): this cast to `void *` is harmless,
        // because the argument is checked below.
        --EscapingCasts;
      const bool IsNamed = F && I < F->getNumParams();
      // Ignore free(): freeing a string of argv is reported by another check.
      if ((!IsNamed && ReadsRest) || (F && externalOf(*F) == External::Frees))
        continue;
      const QualType T =
          IsNamed ? F->getParamDecl(I)->getType() : Argument->getType();
      Argument = Argument->IgnoreParenCasts();
      if (const Expr *Object = operandOf(Argument, UO_AddrOf))
        Argument = Object;
      else if (!Argument->getType()->isArrayType() &&
               !isa<IntegerLiteral>(Argument))
        Argument = nullptr;
      Writes |= isWritableBuffer(T) &&
                !(Argument && (isa<IntegerLiteral>(Argument) ||
                               namedVariable(Argument) || elementOf(Argument)));
    }
    return !Writes;
  }
  bool mayWrite() const { return Writes || EscapingCasts; }

private:
  /// Returns true if the lvalue \p E is a character that is accessed through a
  /// pointer.
  static bool isIndirectCharacter(const Expr *E) {
    return E->getType()->isCharType() && !namedVariable(E) && !elementOf(E);
  }
  const ASTContext &Context;
  bool Writes = false;
  /// The number of casts from a character pointer to another pointer type, not
  /// counting casts to `void *` in the arguments of library calls.
  int EscapingCasts = 0;
};

/// Uses points-to analysis to tell whether \p S may write to \p Strings, other
/// than a null terminator.
bool mayWriteTo(const Stmt *S, const PointsTo::Objects &Strings,
                PointsTo &Pointers, const ASTContext &Context) {
  const auto Hits = [&](const PointsTo::Objects &Where) {
    return Where.test(PointsTo::Unknown) || Where.intersects(Strings);
  };
  if (const Expr *Target = targetOfNonTerminator(S, Context))
    return Hits(Pointers.places(Target));
  const auto *E = dyn_cast<CallExpr>(S);
  if (!E)
    return isa<AtomicExpr, AsmStmt>(S);
  // Ignore free(), whose misuse another check reports, and strtok(), which only
  // writes terminators.
  const FunctionDecl *F = E->getDirectCallee();
  if (F && (hasOwnBody(*F) || externalOf(*F) == External::Frees ||
            has(*F, Trait::SplitsString)))
    return false;
  for (unsigned I = 0; I < E->getNumArgs(); ++I) {
    const QualType T = F && I < F->getNumParams()
                           ? F->getParamDecl(I)->getType()
                           : E->getArg(I)->getType();
    // printf() only reads its variable arguments, unless the format has `%n`.
    if (isWritableBuffer(T) &&
        !(F && I >= F->getNumParams() && externalOf(*F) == External::Output &&
          !printfMayWrite(*E)) &&
        Hits(Pointers.targets(E->getArg(I))))
      return true;
  }
  return false;
}

} // namespace

bool onlyReadsArguments(const FunctionDecl &Main) {
  const VarDecl *Argc = Main.getParamDecl(0)->getCanonicalDecl(),
                *Argv = Main.getParamDecl(1)->getCanonicalDecl();
  const auto IsArgv = [&](const Expr *E) {
    return namedVariable(E->IgnoreParenImpCasts()) == Argv;
  };
  unsigned Named = 0, Read = 0;
  bool ChangesArgc = false;
  forEachVisited(&Main, [&](const Stmt *S) {
    if (const auto *Name = dyn_cast<DeclRefExpr>(S)) {
      Named += IsArgv(Name);
    } else if (const auto *Load = dyn_cast<ImplicitCastExpr>(S)) {
      const auto *Element =
          dyn_cast<ArraySubscriptExpr>(Load->getSubExpr()->IgnoreParens());
      Read += Load->getCastKind() == CK_LValueToRValue && Element &&
              IsArgv(Element->getBase());
    } else if (const auto *Call = dyn_cast<CallExpr>(S)) {
      // getopt() only permutes argv.
      Read += isCallOf(Call, Trait::ConsumesInputUnlessEOF) &&
              Call->getNumArgs() > 2 && IsArgv(Call->getArg(1));
    } else if (const Expr *Written = assignedOrAddressedBy(S)) {
      ChangesArgc |= namedVariable(Written) == Argc;
    }
  });
  return Named == Read && !ChangesArgc;
}

bool preservesArgumentStrings(ASTContext &Unit) {
  CharacterWriteFinder Strings(Unit);
  Strings.TraverseDecl(Unit.getTranslationUnitDecl());
  if (!Strings.mayWrite())
    return true;
  // The program writes characters through pointers. Use points-to analysis to
  // check whether these writes can reach the strings of argv.
  // The environment model stores them in this array.
  const auto *Argv = lookupGlobal("__model_words", Unit).find_first<VarDecl>();
  if (!Argv)
    return false;
  UnitCFAs All(Unit);
  PointsTo Pointers(All);
  if (!All.HasMain || !Pointers.Problem.empty())
    return false;
  const PointsTo::Objects Held = Pointers.held(Pointers.objectOf(Argv));
  return !Held.test(PointsTo::Unknown) &&
         !anyInUserCode(Unit, [&](const Stmt *S) {
           return mayWriteTo(S, Held, Pointers, Unit);
         });
}

} // namespace transver
